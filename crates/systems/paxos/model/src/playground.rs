//! The free run of the playground, and the first actions of each kind of node.

use system_api::{Playground, Verb};

pub(crate) const PLAYGROUND: Playground = Playground {
    settings: &[("roles", "apart"), ("think", "off")],
    join: None,
    ready_us: 10_000,
    slowdown: 60,
    suggestion: "Select c1 and propose a value. Then let c2 propose another.",
    sizes: &[("servers", "acceptor"), ("clients", "client")],
    deployment: None,
    traffic: None,
    example: "pizza",
    verbs: &[Verb::new("c", "Propose", "{node} propose {value}")],
};
