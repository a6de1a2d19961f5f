//! Fuzz runs of Paxos.

use protocol::{Micros, NodeId, Span};
use sim::World;
use system_api::{Cluster, FuzzSpec, Fuzzing};
use verify::fuzz::StallCause;

use crate::system::{Paxos, core_config};

pub(crate) const FUZZ: FuzzSpec = FuzzSpec {
    settings: &[
        ("servers", &["3", "3", "3", "5", "5", "4", "1", "2"]),
        ("clients", &["1", "2", "3"]),
        ("learning", &["all", "all", "asking"]),
        ("ballot-timeout", &["50ms", "100ms", "200ms"]),
        ("backoff", &["10ms", "50ms"]),
        ("think", &["5ms", "50ms", "500ms", "off"]),
        ("timeout", &["100ms", "300ms"]),
    ],
    // Coverage goals, named by the stored trace codes of notes.
    coverage_goals: &[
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
    ],
    stall_causes: &[StallCause {
        name: "no value",
        description: "no client learns which value is chosen",
        source: "Paxos Made Simple §2.4",
    }],
    requests: &["propose x", "propose y", "propose z"],
    ..FuzzSpec::DEFAULT
};

impl Fuzzing for Paxos {
    fn fuzz_spec(&self) -> &'static FuzzSpec {
        &FUZZ
    }

    fn election_timeout(&self, config: &system_api::Config) -> Span {
        let config = core_config(config);
        let backoff = config.backoff.unwrap_or_default();
        let min = config.ballot_timeout;
        Span { min, max: Micros(2 * min.0 + 8 * backoff.0) }
    }

    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String {
        format!("{} prepare", world.name(server))
    }
}
