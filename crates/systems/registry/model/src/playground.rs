//! The free run of the playground, and the first actions of each kind of node.

use system_api::{Playground, Verb};

pub(crate) const PLAYGROUND: Playground = Playground {
    settings: &[],
    join: None,
    ready_us: 3_000_000,
    slowdown: 8,
    suggestion: "Select an instance and crash it. How long do the callers keep trying it?",
    sizes: &[("instances", "instance"), ("callers", "caller")],
    deployment: Some("backend"),
    traffic: None,
    example: "",
    verbs: &[
        Verb::new("i", "Deregister", "{node} deregister"),
        Verb::new("i", "Register", "{node} register"),
        Verb::new("i", "Fail", "{node} fail"),
        Verb::new("i", "Recover", "{node} recover"),
        Verb::new("c", "Watch", "{node} watch"),
    ],
};
