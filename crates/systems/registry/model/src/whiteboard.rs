//! The registry's moves: what an instance or a caller does. All else follows by itself.

use system_api::whiteboard::{Timing, WhiteboardSpec};
use system_api::{Button, NodeConditions};

/// See [`Timing::ends_wait`].
const ENDS_WAIT: &[&str] = &[
    "!health cause=ttl bug=wall-clock-expiry",
    "health health=critical",
    "!removed why=expired bug=wall-clock-expiry",
    "!removed why=expired bug=no-self-preservation",
    "removed why=expired",
    "removed why=deregistered",
    "preserved",
    "leases-extended",
    "behaves behaviour=failing",
    "behaves behaviour=hanging",
    "ejected",
    "forgotten",
    "read-refused",
    "registry-unavailable",
    "!listed bug=merge-lists",
    "listed removed",
    "listed added",
    "!failed bug=ignore-health",
    "failed",
    "!added bug=heartbeat-resurrects",
    "!added bug=initially-passing",
    "added",
    "succeeded outlives_registry=true",
    "no-instance",
    "restarted",
    "renewed is_failing=true",
];

pub(crate) const WHITEBOARD: WhiteboardSpec = WhiteboardSpec {
    moves: &[
        Button::only_first("register", "i", "Register"),
        Button::only_first("deregister", "i", "Deregister"),
        Button::only_first("fail", "i", "Fail"),
        Button::only_first("recover", "i", "Recover"),
        Button::only_first("request", "c", "Send a request"),
    ],
    timing: Some(Timing::new(&[ENDS_WAIT, raft_view::ENDS_WAIT])),
    goals: &[
        NodeConditions { prefixes: &["r"], examples: &["critical i1", "lacks i1"] },
        NodeConditions { prefixes: &["c"], examples: &["avoids i1", "ejects i1"] },
    ],
    ..WhiteboardSpec::PLAIN
};
