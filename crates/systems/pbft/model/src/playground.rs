//! The free run of the playground, and the first actions of each kind of node.

use system_api::{Playground, Verb};

pub(crate) const PLAYGROUND: Playground = Playground {
    settings: &[("think", "off")],
    join: None,
    ready_us: 10_000,
    slowdown: 60,
    suggestion: "Make a replica lie, and let c1 read. Of four, two liars can fool c1, if their replies come first.",
    sizes: &[("replicas", "replica"), ("clients", "client")],
    deployment: None,
    traffic: Some(("think", "100ms")),
    example: "x = 7",
    verbs: &[
        Verb::new("c", "Write", "{node} put {key} {value}"),
        Verb::new("c", "Read", "{node} get {key}"),
        Verb::new("s", "Lie", "{node} byzantine wrong-reply"),
        Verb::new("s", "Stop lying", "{node} honest"),
    ],
};
