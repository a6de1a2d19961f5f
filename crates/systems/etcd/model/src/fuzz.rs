//! Fuzz runs: workloads, recipes and membership changes, with timers short enough for faults to
//! outlast an election and a lease.

mod liveness;

use liveness::LivenessCheck;
use protocol::{Micros, NodeId, NodeSet, Span};
use raft::Change;
use run_format::Setting;
use sim::World;
use system_api::{AnyState, Cluster, Events, FuzzSpec, Fuzzing};
use verify::Rng;
use verify::fuzz::{Diagnosis, FaultProfile, FaultWithRepair, Fuzzer};

use crate::nodes::{self, Nodes};
use crate::system::Etcd;

pub(crate) const FUZZER: Fuzzer = Fuzzer::of::<Etcd>(FUZZ.coverage_goals, FUZZ.stall_causes);

type Choices = &'static [(&'static str, &'static [&'static str])];

const WORKLOAD: Choices = &[("think", &["50ms", "200ms"]), ("workload", &["kv", "mixed", "mixed"])];
const CONTENTION: Choices = &[
    ("recipe", &["lock", "lock", "election"]),
    ("contention", &["queue", "queue", "single-key"]),
    ("work", &["20ms", "200ms", "2s"]),
    ("report-interval", &["off", "off", "300ms"]),
    ("storage", &["none", "unfenced", "fenced"]),
    ("think", &["off", "off", "500ms"]),
    ("workload", &["mixed"]),
];
const DISCOVERY: Choices =
    &[("recipe", &["discovery"]), ("list-consistency", &["linearizable", "serializable"])];

const FUZZ: FuzzSpec = FuzzSpec {
    settings: &[
        ("servers", &["1", "2", "3", "3", "3", "3", "3", "5"]),
        ("spare", &["0", "0", "0", "1"]),
        ("clients", &["2", "3", "3"]),
        ("heartbeat-interval", &["30ms"]),
        ("election-timeout", &["150ms", "150ms", "300ms"]),
        ("pre-vote", &["on", "on", "off"]),
        ("snapshot-count", &["4", "20", "100000"]),
        ("auto-compaction-retention", &["off", "off", "3", "20"]),
        ("lease-checkpoint-interval", &["off", "1s"]),
        ("watch-progress-notify-interval", &["500ms"]),
        ("timeout", &["300ms", "1s", "1s", "6s"]),
        ("failover-after", &["150ms", "300ms"]),
        ("recipe-delay", &["20ms", "200ms"]),
        ("session-ttl", &["1", "1", "2"]),
        ("require-leader", &["on", "off"]),
    ],
    coverage_goals: &[
        "forwarded_proposal",
        "dropped_proposal",
        "forwarded_request",
        "awaits_leader",
        "blocked",
        "leases_restarted",
        "lease_renewed",
        "lease_expired",
        "lease_lost",
        "failed",
        "failed_over",
        "write_rejected",
        "woken",
        "proclaimed",
        "observed",
        "forgotten",
    ],
    stall_causes: liveness::STALLS,
    requests: &[
        "put x 1",
        "get x",
        "del x",
        "get x --prefix --consistency=s",
        "lease grant 2",
        "watch x",
        "interrupt",
        "release",
        "write",
        "observe",
        "register",
        "deregister",
    ],
    faults: &["client pause", "client isolation", "leader's disk hangs"],
    faults_max: 300,
    shrinks_timing: |_| true,
};

impl Fuzzing for Etcd {
    fn fuzz_spec(&self) -> &'static FuzzSpec {
        &FUZZ
    }

    /// Extends the timeout, because recovery may have to wait for client timeouts and lease expiry.
    fn election_timeout(&self, config: &system_api::Config) -> Span {
        let config = nodes::core_config(config);
        let Span { min, max } = config.member.raft.election;
        Span { min, max: max.max(config.client.timeout).max(Micros(config.app.ttl * 1_000_000)) }
    }

    fn draw(&self, rng: &mut Rng, _: FaultProfile) -> Vec<Setting> {
        let profile = rng.choose([WORKLOAD, WORKLOAD, CONTENTION, CONTENTION, DISCOVERY]);
        let mut settings = system_api::draw_settings(profile.iter().chain(FUZZ.settings), rng);
        // With etcd's 5 s, nearly every membership change would be rejected.
        settings.push(Setting { key: "health-interval".to_owned(), value: "30ms".to_owned() });
        settings
    }

    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String {
        format!("timeout {} election", world.name(server))
    }

    fn quorum_test(&self, world: &World<Cluster>) -> Box<dyn Fn(NodeSet) -> bool> {
        raft_view::quorum_test::<Self>(world)
    }

    /// A leadership transfer, or a membership change after which a majority still has its disks.
    fn admin_command(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        _: Option<NodeId>,
    ) -> Option<String> {
        let (_, leader) = raft_view::leader::<Self>(world)?;
        let (_, current) = leader.membership().latest();
        let ids = world.etcd().member.ids();
        let node = rng.pick(&ids.iter().collect::<Vec<_>>())?;
        let (name, id) = (world.name(node), node.0 + 1);
        let add = format!("member add {name} --peer-urls=http://{name}:2380");
        let (change, command) = match (current.members().contains(node), rng.below(3)) {
            (false, 0) => (Some(Change::AddLearner(node)), format!("{add} --learner")),
            (false, _) => (Some(Change::Add(node)), add),
            (true, 0) => (Some(Change::Remove(node)), format!("member remove {id}")),
            (true, _) if current.is_voter(node) => (None, format!("move-leader {id}")),
            (true, _) => (Some(Change::Promote(node)), format!("member promote {id}")),
        };
        let next = change.map_or(Ok(current), |change| current.apply(change)).ok()?;
        let with_disks = ids.iter().filter(|id| world.host_of(*id).lost_disk.is_none()).collect();
        let client = system_api::pick_node(world, rng, world.etcd().client_ids())?;
        raft_view::is_quorum_in_all(&[next], with_disks).then(|| format!("{client} {command}"))
    }

    /// A request to a specific member is always a put, which the liveness check waits for.
    fn fuzz_request(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        server: Option<NodeId>,
    ) -> Option<String> {
        let client = system_api::pick_node(world, rng, world.etcd().client_ids())?;
        Some(match server.filter(|server| world.etcd().member.ids().contains(*server)) {
            Some(member) => format!("{client} put x 2 --endpoints={}:2379", world.name(member)),
            None if rng.permille(500) => format!("{client} put x 3"),
            None => format!("{client} {}", rng.pick(FUZZ.requests)?),
        })
    }

    fn fault(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        index: usize,
    ) -> Option<FaultWithRepair> {
        let client = system_api::pick_node(world, rng, world.etcd().client_ids())?;
        let ms = rng.between(1, 3_000 * world.etcd().app.ttl);
        let (now, repair) = match FUZZ.faults[index] {
            "client pause" => (vec![format!("pause {client}")], format!("resume {client}")),
            "client isolation" => {
                (vec![format!("isolate {client}")], format!("reconnect {client}"))
            }
            _ => {
                let leader = world.name(raft_view::leader::<Self>(world)?.0);
                let write = format!("{client} put x 4 --endpoints={leader}:2379");
                let hang = format!("fsync {leader} constant {ms}ms");
                (vec![hang, write], format!("fsync {leader} normal"))
            }
        };
        Some(FaultWithRepair { now, later: vec![(ms * 1_000, repair)] })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "few events are good moments for a fault")]
    fn is_fault_trigger(&self, note: &system_api::Note) -> bool {
        use etcd::{AppNote, MemberNote, Note};
        match note.get() {
            Note::Member(MemberNote::Raft(note)) => raft_view::is_fault_trigger(note),
            note => matches!(
                note,
                Note::Member(MemberNote::Expired(_))
                    | Note::App(AppNote::Waiting { .. } | AppNote::Acquired { .. })
            ),
        }
    }

    fn makes_progress(&self, work: &mut AnyState, world: &World<Cluster>, events: &Events) -> bool {
        let liveness = work.get_mut::<LivenessCheck>();
        liveness.observe(world, events);
        liveness.has_passed(world)
    }

    fn track_stall(
        &self,
        tracker: &mut AnyState,
        world: &World<Cluster>,
        _: NodeSet,
        events: &Events,
    ) {
        tracker.get_mut::<LivenessCheck>().observe(world, events);
    }

    fn diagnose(&self, tracker: &AnyState, world: &World<Cluster>, majority: NodeSet) -> Diagnosis {
        tracker.get().unwrap_or(&LivenessCheck::default()).diagnose(world, majority)
    }

    fn guarantees_linearizability(&self, _: &system_api::Config) -> bool {
        true
    }
}
