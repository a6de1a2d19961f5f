//! etcd's moves: a command of a client, and the timeout of a member. All else follows by itself.

use system_api::whiteboard::{Timing, WhiteboardSpec};
use system_api::{Button, NodeConditions};

/// See [`Timing::ends_wait`].
const ENDS_WAIT: &[&str] = &[
    "lease_expired owner",
    "write_rejected",
    "ended ending=session_expired holder=true",
    "ended ending=key_lost",
    "ended ending=report_failed",
    "!applied succeeded=false bug=failed-txn-revision",
    "applied deposed",
    "leases_restarted held=true",
    "failed unknown=true",
    "!watch_requested bug=resume-from-now",
    "watch_requested resumed=true",
    "watch_sent response=compacted",
    "exited",
    "blocked",
    "!waiting bug=watch-from-now",
    "!waiting bug=herd",
    "waiting",
    "!acquired bug=no-recheck",
    "acquired",
    "watch_received response=events",
    "watch_opened",
    "woken",
];

pub(crate) const WHITEBOARD: WhiteboardSpec = WhiteboardSpec {
    moves: &[
        Button::new("timeout {node}", "", "").first_for_others("Time out"),
        Button::PUT,
        Button::GET,
        Button::only_first("campaign", "c", "Campaign"),
        Button::only_first("release", "c", "Resign"),
    ],
    election_timer: Some("election"),
    timing: Some(Timing::new(&[ENDS_WAIT, raft_view::ENDS_WAIT])),
    goals: &[
        NodeConditions { prefixes: &["s"], examples: &["leads"] },
        NodeConditions { prefixes: &["c"], examples: &["holds", "waits"] },
    ],
    ..WhiteboardSpec::PLAIN
};
