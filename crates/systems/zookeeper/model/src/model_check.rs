//! Model checks of ZooKeeper.
//!
//! Time does not pass in a model check, so no session or heartbeat times out. Fuzz runs test the
//! rules that need a clock.

use system_api::{CheckPreset, ModelChecking};

use crate::system::ZooKeeper;

/// One election, one write and no faults.
const BASELINE: CheckPreset = CheckPreset {
    settings: &[("servers", "3"), ("clients", "1")],
    timeouts: &[("finalize", 3)],
    workload: &["c1 create /a"],
    ..CheckPreset::DEFAULT
};

const MODEL_CHECKS: &[CheckPreset] = &[
    BASELINE,
    CheckPreset { bug: "ack-before-disk", workload: &[], ..BASELINE },
    CheckPreset {
        bug: "global-sequence",
        settings: &[("servers", "1"), ("clients", "1")],
        timeouts: &[("finalize", 1)],
        workload: &["c1 create /a", "c1 create -s /n-"],
        ..BASELINE
    },
];

impl ModelChecking for ZooKeeper {
    fn presets(&self) -> &'static [CheckPreset] {
        MODEL_CHECKS
    }
}
