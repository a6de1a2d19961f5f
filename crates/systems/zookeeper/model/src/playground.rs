//! The free run of the playground, and the first actions of each kind of node.

use system_api::{Playground, Verb};

pub(crate) const PLAYGROUND: Playground = Playground {
    settings: &[],
    join: Some("elect /election"),
    ready_us: 3_000_000,
    slowdown: 30,
    suggestion: "Select the leading candidate and crash it. Who leads next?",
    sizes: &[("servers", "server"), ("clients", "candidate")],
    deployment: None,
    traffic: None,
    example: "/x = 7",
    verbs: &[
        Verb::new("c", "Create", "{node} create {key} {value}"),
        Verb::new("c", "Write", "{node} set {key} {value}"),
        Verb::new("c", "Watch", "{node} get -w {key}"),
    ],
};
