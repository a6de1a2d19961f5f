//! Model checks of ZooKeeper.
//!
//! Time does not pass in a model check, so no session or heartbeat times out. Fuzz runs test the
//! rules that need a clock.

use system_api::{ModelChecking, Search};

use crate::system::ZooKeeper;

/// One election, one write and no faults.
const BASELINE: Search = Search {
    settings: &[("servers", "3"), ("clients", "1")],
    timeouts: &[("finalize", 3)],
    workload: &["c1 create /a"],
    ..Search::PLAIN
};

const MODEL_CHECKS: &[Search] = &[
    BASELINE,
    Search { flaw: "ack-before-disk", workload: &[], ..BASELINE },
    Search {
        flaw: "global-sequence",
        settings: &[("servers", "1"), ("clients", "1")],
        timeouts: &[("finalize", 1)],
        workload: &["c1 create /a", "c1 create -s /n-"],
        ..BASELINE
    },
];

impl ModelChecking for ZooKeeper {
    fn searches(&self) -> &'static [Search] {
        MODEL_CHECKS
    }
}
