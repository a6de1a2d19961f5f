//! The free run of the playground, and the first actions of each kind of node.

use system_api::{Playground, Verb};

pub(crate) const PLAYGROUND: Playground = Playground {
    settings: &[("clients", "2")],
    join: None,
    ready_us: 3_000_000,
    slowdown: 40,
    suggestion: "Select c2 and watch x. Then select c1 and write it.",
    sizes: &[("servers", "server"), ("clients", "client")],
    deployment: None,
    traffic: Some(("think", "500ms")),
    example: "x = 7",
    verbs: &[
        Verb::new("c", "Write", "{node} put {key} {value}"),
        Verb::new("c", "Read", "{node} get {key}"),
        Verb::new("c", "Watch", "{node} watch {key}"),
    ],
};
