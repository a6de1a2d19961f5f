//! Fuzz runs and model checks of Paxos.

use std::rc::Rc;

use lab::fuzz::StallCause;
use lab::kit::{Checked, Search};
use lab::search::Disks;
use paxos::{Config, Node, Phase, Proposer};
use protocol::{Micros, Span};

use crate::system::Paxos;

/// Two clients want two values, through two proposers.
const TWO: Search = Search {
    settings: &[("clients", "2"), ("think", "off"), ("learning", "asking")],
    workload: &["c1 propose x to s1", "c2 propose y to s2"],
    ..Search::PLAIN
};

/// A third ballot is the first that can hear of two values, so two do not test the rule for choosing
/// among them. The states are enough to complete it.
const THREE: Search = Search {
    disks: Disks::Fast,
    workload: &["c1 propose x to s1", "c2 propose y to s2", "s2 prepare"],
    states: 13_000_000,
    ..TWO
};

impl Checked for Paxos {
    const NAME: &'static str = "paxos";
    const DRAWN: &'static [(&'static str, &'static [&'static str])] = &[
        ("servers", &["3", "3", "3", "5", "5", "4", "1", "2"]),
        ("clients", &["1", "2", "3"]),
        ("learning", &["all", "all", "asking"]),
        ("ballot-timeout", &["50ms", "100ms", "200ms"]),
        ("backoff", &["10ms", "50ms"]),
        ("think", &["5ms", "50ms", "500ms", "off"]),
        ("timeout", &["100ms", "300ms"]),
    ];
    const GOALS: &'static [&'static str] = &[
        "restarted",
        "prepared-again",
        "prepared-late",
        "proposed",
        "proposed-reported",
        "proposed-instead",
        "found-nothing",
        "gave-up",
        "promised-reporting",
        "refused-prepare",
        "refused-accept",
        "found-chosen",
        "asked-next-proposer",
        "heard-other",
    ];
    const STALLS: &'static [StallCause] = &[StallCause {
        name: "no value",
        words: "no client hears which value is chosen",
        source: "Paxos Made Simple 2.4",
    }];
    const CAMPAIGN: &'static str = "prepare";
    const REQUESTS: &'static [&'static str] = &["propose x", "propose y", "propose z"];
    const SEARCHES: &'static [Search] = &[
        THREE,
        Search { flaw: "lowest-report", ..THREE },
        Search { flaw: "prepare-not-promised", ..TWO },
        Search { flaw: "reports-ignored", ..TWO },
        Search { flaw: "acceptor-forgets", crashes: 1, ..TWO },
        Search { flaw: "ballots-collide", ..TWO },
        Search {
            flaw: "ballots-mixed",
            settings: &[("clients", "2"), ("think", "off")],
            timeouts: &[("ballot", 1)],
            ..TWO
        },
    ];

    fn patience(config: &Rc<Config>) -> Span {
        let backoff = config.backoff.unwrap_or_default();
        let min = config.ballot_timeout;
        Span { min, max: Micros(2 * min.0 + 8 * backoff.0) }
    }

    fn leads(node: &Node) -> bool {
        let phase = node.server().and_then(|server| server.proposer()).map(Proposer::phase);
        matches!(phase, Some(Phase::Proposing(_)))
    }
}
