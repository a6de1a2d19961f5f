//! The fuzzer's settings, workload and Byzantine faults for PBFT.
//! The strings in `FUZZ` are stored names: setting keys, and trace codes of events to cover.

use pbft::View;
use protocol::{Micros, NodeId, NodeSet, Span};
use sim::World;
use system_api::{Cluster, FuzzSpec, Fuzzing};
use verify::Rng;
use verify::fuzz::StallCause;

use crate::behaviours;
use crate::system::{Pbft, core_config};

/// The replicas that may be Byzantine in a fuzz run. The set is fixed, because a replica that was
/// Byzantine once counts as faulty for the rest of the run.
fn may_be_byzantine(world: &World<Cluster>) -> NodeSet {
    let config = core_config(world.config());
    let first = world.setup().seed;
    (first..first + config.faults_max()).map(|view| config.primary(View(view))).collect()
}

pub(crate) const FUZZ: FuzzSpec = FuzzSpec {
    settings: &[
        ("replicas", &["4", "4", "4", "5", "7"]),
        ("clients", &["1", "2", "3"]),
        ("checkpoint", &["1", "2", "5", "10"]),
        ("window", &["1", "2"]),
        ("view-change-timeout", &["100ms", "200ms", "500ms"]),
        ("status", &["50ms", "150ms"]),
        ("think", &["50ms", "500ms"]),
        ("timeout", &["200ms", "600ms", "2s"]),
    ],
    coverage_goals: &[
        "restarted",
        "refused-digest",
        "refused-number",
        "repeated-reply",
        "waits-for-lower",
        "skipped-repeated",
        "executed-nothing",
        "reached-watermark",
        "stable",
        "took-state",
        "lost-patience",
        "joined",
        "entered-view",
        "asked-all",
    ],
    stall_causes: &[StallCause {
        name: "no answer",
        description: "no request completes, although at most f replicas are Byzantine or down",
        source: "Castro and Liskov §3, §4.5.2",
    }],
    requests: &["put x 1", "append x 2", "get x", "cas x 1 3", "delete x"],
    ..FuzzSpec::DEFAULT
};

impl Fuzzing for Pbft {
    fn fuzz_spec(&self) -> &'static FuzzSpec {
        &FUZZ
    }

    fn election_timeout(&self, config: &system_api::Config) -> Span {
        // The fuzzer waits ten times the maximum. After many failed view changes, f + 1 views may
        // each last 1024 times the minimum.
        let min = core_config(config).request_timeout;
        Span { min, max: Micros(500 * min.0) }
    }

    /// A correct replica suspects its primary only when this timer expires.
    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String {
        format!("timeout {} view", world.name(server))
    }

    fn admin_command(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        _: Option<NodeId>,
    ) -> Option<String> {
        let byzantine: Vec<NodeId> = may_be_byzantine(world).iter().collect();
        let name = |node| world.name(node);
        let replica = name(rng.pick(&byzantine)?);
        let command = rng.pick(behaviours::COMMANDS)?.command;
        let colluders: Vec<String> = byzantine.iter().copied().map(name).collect();
        let command = command.replace("together", &format!("with {}", colluders.join(" ")));
        Some(format!("{replica} {command}"))
    }

    /// A fuzz run has at most f Byzantine replicas, unless an injected bug adds one.
    fn guarantees_linearizability(&self, _: &system_api::Config) -> bool {
        true
    }
}

/// A quorum of the replicas that stay correct in a fuzz run.
pub(crate) fn quorums(world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
    let config = core_config(world.config());
    vec![(config.replicas().without(may_be_byzantine(world)), config.quorum())]
}
