//! Model checks of PBFT.

use system_api::{ModelChecking, Search};

use crate::system::Pbft;

/// Two clients, and an equivocating primary.
const EQUIVOCATION: Search = Search {
    settings: &[("clients", "2"), ("think", "off")],
    timeouts: &[("lie", 1)],
    workload: &["s1 byzantine equivocate", "c1 put x 1", "c2 put x 2"],
    ..Search::PLAIN
};

const MODEL_CHECKS: &[Search] = &[
    EQUIVOCATION,
    Search {
        flaw: "too-few-replicas",
        settings: &[("clients", "2"), ("think", "off"), ("replicas", "3")],
        ..EQUIVOCATION
    },
    Search { flaw: "primary-prepares", ..EQUIVOCATION },
    Search {
        flaw: "second-proposal",
        workload: &["s1 byzantine equivocate with s2 s3 s4", "c1 put x 1", "c2 put x 2"],
        ..EQUIVOCATION
    },
    Search {
        flaw: "first-reply",
        settings: &[("think", "off")],
        timeouts: &[],
        workload: &["s1 byzantine wrong-reply", "c1 get x"],
        ..EQUIVOCATION
    },
    Search {
        flaw: "no-watermarks",
        settings: &[("think", "off"), ("checkpoint", "1"), ("window", "1")],
        timeouts: &[],
        workload: &["s2 byzantine wrong-sequence", "c1 get x"],
        ..EQUIVOCATION
    },
];

impl ModelChecking for Pbft {
    fn searches(&self) -> &'static [Search] {
        MODEL_CHECKS
    }
}
