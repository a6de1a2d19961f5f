//! The moves of a Redis lock: a client's next command, and its write to the storage.

use system_api::whiteboard::{Phase, Timing, WhiteboardSpec};
use system_api::{Button, NodeConditions};

/// See [`Timing::ends_wait`].
const ENDS_WAIT: &[&str] = &[
    "restarted keys=0",
    "!restarted bug=no-restart-delay",
    "restarted",
    "expired early=true",
    "!expired bug=wall-clock-expiry",
    "expired",
    "rejected",
    "write-rejected",
    "!deleted client={holder}",
    "!deleted bug=plain-del",
    "!deleted bug=get-then-del",
    "deleted",
    "promoted",
    "odown",
    "ended why=expired",
    "ended why=unreplicated",
    "ended why=too-slow",
    "ended why=write-timed-out",
    "ended why=released",
    "ended why=unavailable",
    "ended why=busy deployment=redlock",
    "ended why=timed-out",
    "!acquired bug=full-validity",
    "acquired",
    "!extended bug=full-validity",
    "extended",
    "resynced loses=true",
    "!write-accepted bug=fence-unchecked",
    "write-accepted",
    "denied",
    "token-mismatch",
    "sdown",
    "elected replica",
    "following",
];

pub(crate) const WHITEBOARD: WhiteboardSpec = WhiteboardSpec {
    phases: &[Phase::new("Send {message}", &["command", "write"])],
    moves: &[
        Button::only_first("try-acquire", "c", "Acquire"),
        Button::only_first("write", "c", "Write"),
        Button::only_first("release", "c", "Release"),
    ],
    timing: Some(Timing::new(&[ENDS_WAIT])),
    refusals: &[("denied", "lock is taken"), ("write-rejected", "old token")],
    goals: &[
        NodeConditions { prefixes: &["c"], examples: &["holds"] },
        NodeConditions { prefixes: &["db"], examples: &["written c1", "written c2"] },
    ],
    ..WhiteboardSpec::PLAIN
};
