//! Model checks of PBFT.

use system_api::{CheckPreset, ModelChecking};

use crate::system::Pbft;

/// Two clients, and an equivocating primary.
const EQUIVOCATION: CheckPreset = CheckPreset {
    settings: &[("clients", "2"), ("think", "off")],
    timeouts: &[("lie", 1)],
    workload: &["s1 byzantine equivocate", "c1 put x 1", "c2 put x 2"],
    ..CheckPreset::DEFAULT
};

const MODEL_CHECKS: &[CheckPreset] = &[
    EQUIVOCATION,
    CheckPreset {
        bug: "too-few-replicas",
        settings: &[("clients", "2"), ("think", "off"), ("replicas", "3")],
        ..EQUIVOCATION
    },
    CheckPreset { bug: "primary-prepares", ..EQUIVOCATION },
    CheckPreset {
        bug: "second-proposal",
        workload: &["s1 byzantine equivocate with s2 s3 s4", "c1 put x 1", "c2 put x 2"],
        ..EQUIVOCATION
    },
    CheckPreset {
        bug: "first-reply",
        settings: &[("think", "off")],
        timeouts: &[],
        workload: &["s1 byzantine wrong-reply", "c1 get x"],
        ..EQUIVOCATION
    },
    CheckPreset {
        bug: "no-watermarks",
        settings: &[("think", "off"), ("checkpoint", "1"), ("window", "1")],
        timeouts: &[],
        workload: &["s2 byzantine wrong-sequence", "c1 get x"],
        ..EQUIVOCATION
    },
];

impl ModelChecking for Pbft {
    fn presets(&self) -> &'static [CheckPreset] {
        MODEL_CHECKS
    }
}
