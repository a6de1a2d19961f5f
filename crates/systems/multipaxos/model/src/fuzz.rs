//! Fuzz runs of Multi-Paxos.

use multipaxos::{Message, Role, Value};
use protocol::{Micros, NodeId, NodeSet, Span};
use sim::{Event, World};
use system_api::{AnyState, Cluster, FuzzSpec, Fuzzing};
use verify::Rng;
use verify::fuzz::Diagnosis;

use crate::notes::servers;
use crate::panels::highest_proposer;
use crate::stall::{self, Observations};
use crate::system::{MultiPaxos, core_config, disk, server};

pub(crate) const FUZZ: FuzzSpec = FuzzSpec {
    settings: &[
        ("servers", &["3", "3", "3", "5", "5", "4", "1", "2"]),
        ("spare", &["0", "0", "1", "2"]),
        ("clients", &["1", "2", "3"]),
        ("window", &["1", "2", "5", "20"]),
        ("checkpoint", &["off", "5", "20"]),
        ("election-timeout", &["100ms", "150ms", "300ms"]),
        ("reads", &["log", "log", "lease", "local"]),
        // The maximum clock drift that fuzz runs inject.
        ("clock-drift", &["223"]),
        ("think", &["5ms", "50ms", "500ms", "off"]),
        ("timeout", &["100ms", "300ms"]),
        ("sessions", &["off", "on"]),
    ],
    // Coverage goals, named by the stored trace codes of notes.
    coverage_goals: &[
        "restarted",
        "prepared",
        "prepared-late",
        "leads",
        "proposed-reported",
        "proposed-gap",
        "window-full",
        "gave-up",
        "refused-prepare",
        "refused-accept",
        "kept-lease",
        "read",
        "lost-slot",
        "helped",
        "helped-checkpoint",
        "installed-checkpoint",
    ],
    stall_causes: stall::CAUSES,
    requests: &["put x 1", "get x", "append x 2", "cas x 1 2", "delete x"],
    ..FuzzSpec::DEFAULT
};

impl Fuzzing for MultiPaxos {
    fn fuzz_spec(&self) -> &'static FuzzSpec {
        &FUZZ
    }

    fn election_timeout(&self, config: &system_api::Config) -> Span {
        core_config(config).election
    }

    /// A client may time out at every server, and wait up to 32 times its backoff before each.
    fn recovery_limit(&self, config: &system_api::Config) -> Micros {
        let config = core_config(config);
        let attempt = config.workload.timeout.0 + 32 * config.workload.backoff.0;
        Micros(20 * config.election.max.0 + config.servers.count() * attempt)
    }

    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String {
        format!("{} prepare", world.name(server))
    }

    fn track_stall(
        &self,
        state: &mut AnyState,
        world: &World<Cluster>,
        majority: NodeSet,
        events: &[Event<system_api::Node>],
    ) {
        state.get_mut::<Observations>().observe(world, majority, events);
    }

    fn diagnose(&self, state: &AnyState, world: &World<Cluster>, majority: NodeSet) -> Diagnosis {
        state.get::<Observations>().copied().unwrap_or_default().diagnose(world, majority)
    }

    /// Proposes all servers that still have their disks, except a random one. A command for a
    /// given `target` would run later, when more disks may be lost, so there is none.
    fn admin_command(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        target: Option<NodeId>,
    ) -> Option<String> {
        let config = core_config(world.config());
        let (leader, _) = highest_proposer(world).filter(|_| target.is_none())?;
        let has_disk =
            |node: &NodeId| world.host(*node).is_some_and(|host| host.lost_disk.is_none());
        let all: Vec<NodeId> = config.servers.iter().filter(has_disk).collect();
        let removed = rng.pick(&all)?;
        let members: NodeSet = all.into_iter().filter(|node| *node != removed).collect();
        let is_possible = config.servers != config.members && !members.is_empty();
        is_possible.then(|| format!("{} members {}", world.name(leader), servers(members)))
    }

    /// Local reads may be stale, and disjoint quorums may choose two values. The quorums of a
    /// subset of the servers intersect if those of all servers do.
    fn guarantees_linearizability(&self, config: &system_api::Config) -> bool {
        let config = core_config(config);
        config.workload.reads != kv_store::ReadMode::Local
            && config.quorums.intersect(config.servers)
    }
}

/// The members of the next slot, and those of any change that may be chosen already or later.
pub(crate) fn quorums(world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
    let config = core_config(world.config());
    let disks: Vec<_> = config.servers.iter().map(|node| disk(world, node)).collect();
    let saved = disks.iter().map(|disk| &*disk.checkpoint);
    let running: Vec<_> = config.servers.iter().filter_map(|it| server(world, it)).collect();
    let states = saved.chain(running.iter().map(|it| it.replica().state()));
    let latest = states.max_by_key(|state| state.executed()).expect("there is a server");
    let next = latest.members_of(latest.executed().next(), config);

    let executed = latest.executed();
    let on_disk = disks.iter().flat_map(|it| it.acceptor.accepted().after(executed));
    let in_memory = running.iter().flat_map(|it| it.acceptor().accepted().after(executed));
    let accepted = on_disk.chain(in_memory).map(|(_, proposal)| proposal);
    let in_flight = world.packets().filter_map(|(_, packet)| {
        if let Message::Accept(it) = packet.message.get() { Some(it) } else { None }
    });
    let leaders = running.iter().filter_map(|it| match it.role() {
        Role::Leading(leading) => Some(leading),
        Role::Following { .. } | Role::Preparing(_) => None,
    });
    let pending =
        leaders.clone().flat_map(|it| it.in_flight.values().map(|pending| &pending.proposal));
    let all = accepted.chain(in_flight).chain(pending);
    let later = all.filter(|it| latest.executed() < it.slot).map(|it| &it.value);
    let values = later.chain(leaders.flat_map(|it| &it.queue));
    let members = values.filter_map(|value| match value {
        Value::Members(members) => Some(*members),
        Value::NoOp | Value::Request(_) => None,
    });
    let changes = latest.changes().values().copied();
    let all = std::iter::once(next).chain(changes).chain(members);
    all.map(|members| (members, config.quorums.both(members))).collect()
}
