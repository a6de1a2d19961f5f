//! The free run of the playground, and the first actions of each kind of node.

use system_api::{Playground, Verb};

pub(crate) const PLAYGROUND: Playground = Playground {
    settings: &[("think", "off")],
    join: None,
    ready_us: 2_000_000,
    slowdown: 4,
    suggestion: "Let c1 acquire the lock, and pause it once it has it. Can c2 get the lock too?",
    sizes: &[("clients", "client")],
    deployment: Some("deployment"),
    traffic: Some(("think", "2s")),
    example: "",
    verbs: &[
        Verb::new("c", "Acquire", "{node} acquire"),
        Verb::new("c", "Release", "{node} release"),
    ],
};
