//! Model checks of Paxos.

use system_api::{ModelChecking, Search};
use verify::search::Disks;

use crate::system::Paxos;

/// Two clients propose different values, through two proposers.
const TWO_BALLOTS: Search = Search {
    settings: &[("clients", "2"), ("think", "off"), ("learning", "asking")],
    workload: &["c1 propose x to s1", "c2 propose y to s2"],
    ..Search::PLAIN
};

/// Only a third ballot can receive reports of two values, which tests the rule for choosing between
/// them. The state limit is high enough to complete this check.
const THREE_BALLOTS: Search = Search {
    disks: Disks::Fast,
    workload: &["c1 propose x to s1", "c2 propose y to s2", "s2 prepare"],
    states: 13_000_000,
    ..TWO_BALLOTS
};

const MODEL_CHECKS: &[Search] = &[
    THREE_BALLOTS,
    Search { flaw: "lowest-report", ..THREE_BALLOTS },
    Search {
        flaw: "accept-without-promise",
        workload: &["c1 propose x to s1", "c2 propose y to s2", "s1 prepare"],
        ..THREE_BALLOTS
    },
    Search { flaw: "prepare-not-promised", ..TWO_BALLOTS },
    Search { flaw: "reports-ignored", ..TWO_BALLOTS },
    Search { flaw: "acceptor-forgets", crashes: 1, ..TWO_BALLOTS },
    Search { flaw: "ballots-collide", ..TWO_BALLOTS },
    Search {
        flaw: "ballots-mixed",
        settings: &[("clients", "2"), ("think", "off")],
        timeouts: &[("ballot", 1)],
        ..TWO_BALLOTS
    },
];

impl ModelChecking for Paxos {
    fn searches(&self) -> &'static [Search] {
        MODEL_CHECKS
    }
}
