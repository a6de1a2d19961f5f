//! Model checks of Paxos.

use system_api::{CheckPreset, ModelChecking};
use verify::model_check::Disks;

use crate::system::Paxos;

/// Two clients propose different values, through two proposers.
const TWO_BALLOTS: CheckPreset = CheckPreset {
    settings: &[("clients", "2"), ("think", "off"), ("learning", "asking")],
    workload: &["c1 propose x to s1", "c2 propose y to s2"],
    ..CheckPreset::DEFAULT
};

/// Only a third ballot can receive reports of two values, which tests the rule for choosing between
/// them. The state limit is high enough to complete this check.
const THREE_BALLOTS: CheckPreset = CheckPreset {
    disks: Disks::Fast,
    workload: &["c1 propose x to s1", "c2 propose y to s2", "s2 prepare"],
    states: 13_000_000,
    ..TWO_BALLOTS
};

const MODEL_CHECKS: &[CheckPreset] = &[
    THREE_BALLOTS,
    CheckPreset { bug: "lowest-report", ..THREE_BALLOTS },
    CheckPreset {
        bug: "accept-without-promise",
        workload: &["c1 propose x to s1", "c2 propose y to s2", "s1 prepare"],
        ..THREE_BALLOTS
    },
    CheckPreset { bug: "prepare-not-promised", ..TWO_BALLOTS },
    CheckPreset { bug: "reports-ignored", ..TWO_BALLOTS },
    CheckPreset { bug: "acceptor-forgets", crashes: 1, ..TWO_BALLOTS },
    CheckPreset { bug: "ballots-collide", ..TWO_BALLOTS },
    CheckPreset {
        bug: "ballots-mixed",
        settings: &[("clients", "2"), ("think", "off")],
        timeouts: &[("ballot", 1)],
        ..TWO_BALLOTS
    },
    CheckPreset {
        bug: "ballot-reused",
        disks: Disks::Fast,
        workload: &["c1 propose x to s1", "c2 propose y to s1"],
        crashes: 1,
        duplicates: 1,
        ..TWO_BALLOTS
    },
];

impl ModelChecking for Paxos {
    fn presets(&self) -> &'static [CheckPreset] {
        MODEL_CHECKS
    }
}
