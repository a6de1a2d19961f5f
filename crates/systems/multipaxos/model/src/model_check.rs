//! Model checks of Multi-Paxos.

use multipaxos::Bug;
use system_api::{CheckPreset, ModelChecking};
use verify::model_check::Disks;

use crate::system::{MultiPaxos, core_config};

/// Two servers start a ballot, and each has a client that writes.
const TWO_LEADERS: CheckPreset = CheckPreset {
    settings: &[("clients", "2"), ("think", "off")],
    workload: &["s1 prepare", "c1 put x 1 to s1", "s2 prepare", "c2 put x 2 to s2"],
    ..CheckPreset::DEFAULT
};

/// Bounds for violations that are about twenty steps deep.
const DEEP: CheckPreset = CheckPreset { disks: Disks::Fast, ..TWO_LEADERS };

const MODEL_CHECKS: &[CheckPreset] = &[
    TWO_LEADERS,
    CheckPreset { bug: "acceptor-forgets", crashes: 1, ..TWO_LEADERS },
    CheckPreset { bug: "reports-ignored", ..DEEP },
    CheckPreset {
        bug: "lowest-report",
        workload: &[
            "s1 prepare",
            "c1 put x 1 to s1",
            "s2 prepare",
            "c2 put x 2 to s2",
            "s2 prepare",
        ],
        ..DEEP
    },
    CheckPreset {
        bug: "checkpoint-ignored",
        settings: &[("clients", "2"), ("think", "off"), ("checkpoint", "1")],
        ..DEEP
    },
    CheckPreset {
        bug: "repeats-executed",
        duplicates: 1,
        workload: &["s1 prepare", "c1 append x a to s1"],
        ..DEEP
    },
    CheckPreset {
        bug: "lease-broken",
        settings: &[("clients", "2"), ("think", "off"), ("reads", "lease")],
        workload: &["s1 prepare", "s2 prepare", "c2 put x 2 to s2", "c1 get x to s1"],
        ..DEEP
    },
    CheckPreset {
        bug: "members-at-once",
        workload: &["s1 prepare", "s1 members s1", "s2 prepare", "c2 put x 2 to s2"],
        ..DEEP
    },
];

impl ModelChecking for MultiPaxos {
    fn presets(&self) -> &'static [CheckPreset] {
        MODEL_CHECKS
    }

    /// An acceptor that grants leases promises nothing for some time after it starts.
    fn needs_clock(&self, config: &system_api::Config) -> Option<&'static str> {
        let config = core_config(config);
        (config.lease.is_some() && config.bug != Some(Bug::LeaseIgnored)).then_some(
            "Setting “reads”: a lease runs by the clock, which a model check does not advance",
        )
    }
}
