//! Raft for the fuzzer: random settings, client requests, events that trigger faults and coverage
//! goals.

mod features;

use kv_server::ReadMode;
use protocol::{Micros, NodeId, NodeSet, SortedMap, Span};
use raft::{Index, Term};
use raft_view::HasRaft;
use run_format::{SavedRun, Setting};
use sim::{Choice, Event, World};
use system_api::{AnyState, Cluster, Config, FuzzSpec, Fuzzing, Node, Note, notes};
use verify::Rng;
use verify::fuzz::{self, Diagnosis, FaultProfile, Fuzzer};

use crate::config::ClusterConfig;
use crate::coverage::{self, CoverageTracker};
use crate::kinds;
use crate::stall::{self, ProgressTracker};
use crate::system::RaftKv;

const FUZZ: FuzzSpec = FuzzSpec {
    coverage_goals: coverage::NAMES,
    stall_causes: stall::CAUSES,
    // Leases expire by the clock, and a stall is defined by its length. Nothing else needs time.
    shrinks_timing: |invariant| invariant == fuzz::PROGRESS || invariant == "Fresh reads",
    ..FuzzSpec::DEFAULT
};

/// The fuzzer for this system.
pub const FUZZER: Fuzzer = Fuzzer {
    has_admin_commands: true,
    ..Fuzzer::of::<RaftKv>(FUZZ.coverage_goals, FUZZ.stall_causes)
};

/// The first entry of each term, other than a no-op, that was appended since tracking began.
#[derive(Clone, Debug, Default)]
struct FirstNewEntries(SortedMap<Term, Index>);

impl Fuzzing for RaftKv {
    fn fuzz_spec(&self) -> &'static FuzzSpec {
        &FUZZ
    }

    fn draw(&self, rng: &mut Rng, profile: FaultProfile) -> Vec<Setting> {
        let mut settings = Vec::new();
        let mut set = |key: &str, value: &str| {
            settings.push(Setting { key: key.to_owned(), value: value.to_owned() });
        };
        let servers = match profile {
            FaultProfile::Uniform => "5",
            FaultProfile::Swarm => rng.choose(["3", "3", "5", "5", "7", "1", "2", "4"]),
            FaultProfile::Targeted | FaultProfile::LeaderChanges => {
                rng.choose(["3", "3", "5", "5", "5", "4"])
            }
        };
        set("servers", servers);
        set("clients", &rng.between(1, 3).to_string());
        let timers = match profile {
            FaultProfile::Uniform => "paper",
            FaultProfile::Swarm | FaultProfile::Targeted | FaultProfile::LeaderChanges => {
                rng.choose(["paper", "paper", "paper", "raftscope", "raftscope", "etcd"])
            }
        };
        set("timers", timers);
        set("noop", if rng.permille(500) { "on" } else { "off" });
        let batch = match profile {
            FaultProfile::Uniform => 8,
            FaultProfile::Swarm => rng.log_uniform(1, 5),
            FaultProfile::Targeted | FaultProfile::LeaderChanges => rng.between(1, 2),
        };
        set("batch", &batch.to_string());
        if profile != FaultProfile::Uniform {
            // Both prevent elections, so they are rarer where leader changes are wanted.
            let permille = if profile == FaultProfile::LeaderChanges { 120 } else { 350 };
            set("pre-vote", if rng.permille(permille) { "on" } else { "off" });
            set("check-quorum", if rng.permille(permille) { "on" } else { "off" });
            set("sessions", if rng.permille(500) { "on" } else { "off" });
            set("max-inflight", rng.choose(["off", "off", "off", "1", "2", "4", "16"]));
        }
        let think = match rng.below(6) {
            0 => "off".to_owned(),
            _ => format!("{}ms", rng.log_uniform(4, 6)),
        };
        set("think", &think);
        let timeout_ms = match profile {
            FaultProfile::Uniform | FaultProfile::Swarm => rng.between(50, 400),
            FaultProfile::Targeted | FaultProfile::LeaderChanges => rng.between(8, 200),
        };
        set("timeout", &format!("{timeout_ms}ms"));
        settings
    }

    fn draw_optional(&self, rng: &mut Rng, run: &mut SavedRun) {
        features::draw_optional(rng, run);
    }

    fn fuzzed_kinds(&self, config: &Config) -> &'static [&'static str] {
        if features::uses_optional(ClusterConfig::of(config)) { kinds::ALL } else { kinds::FUZZED }
    }

    fn election_timeout(&self, config: &Config) -> Span {
        Self::raft_config(config).election
    }

    /// Ten election timeouts (a bounded `ValuesNotStuck` from Vanlightly's specification), plus the
    /// time that a client may need to try every server, since some may be down permanently.
    fn recovery_limit(&self, config: &Config) -> Micros {
        let config = ClusterConfig::of(config);
        Micros(10 * config.store.raft.election.max.0 + stall::client_retry_time(config).0)
    }

    fn quorum_test(&self, world: &World<Cluster>) -> Box<dyn Fn(NodeSet) -> bool> {
        raft_view::quorum_test::<Self>(world)
    }

    fn admin_command(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        server: Option<NodeId>,
    ) -> Option<String> {
        raft_view::random_admin_command::<Self>(world, rng, server)
    }

    fn conflicting_commands(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        servers: [NodeId; 2],
    ) -> Option<(NodeId, [String; 2])> {
        raft_view::conflicting_admin_commands::<Self>(world, rng, servers)
    }

    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String {
        format!("timeout {} election", world.name(server))
    }

    fn fuzz_request(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        server: Option<NodeId>,
    ) -> Option<String> {
        let config = ClusterConfig::of(world.config());
        let client = u8::try_from(rng.below(u64::from(config.clients.max(1)))).ok()?;
        let name = world.name(NodeId(config.servers + client));
        let number = rng.below(1_000);
        let key = rng.choose(["x", "y", "z"]);
        // Reads without the log are requested more often.
        let reads = config.store.workload.reads != ReadMode::Log && rng.permille(400);
        let operation = match rng.below(8) {
            _ if reads => format!("get {key}"),
            0 => format!("get {key}"),
            1 => format!("delete {key}"),
            3 => format!("append {key} {}", number % 10),
            2 => format!("cas {key} {} {number}", rng.below(1_000)),
            _ => format!("put {key} {number}"),
        };
        let to = server.map_or(String::new(), |server| format!(" to {}", world.name(server)));
        Some(format!("{name} {operation}{to}"))
    }

    fn is_fault_trigger(&self, note: &Note) -> bool {
        Self::raft_note(note.get()).is_some_and(raft_view::is_fault_trigger)
    }

    fn cover_step(
        &self,
        tracker: &mut AnyState,
        world: &World<Cluster>,
        events: &[Event<Node>],
        report: &mut dyn FnMut(usize),
    ) {
        tracker
            .get_mut::<CoverageTracker>()
            .observe(world, events, &mut |goal| report(goal as usize));
    }

    fn cover_choice(
        &self,
        world: &World<Cluster>,
        choice: &Choice<Node>,
        report: &mut dyn FnMut(usize),
    ) {
        coverage::observe_before(world, choice, &mut |goal| report(goal as usize));
    }

    fn makes_progress(
        &self,
        work: &mut AnyState,
        _: &World<Cluster>,
        events: &[Event<Node>],
    ) -> bool {
        let FirstNewEntries(first) = work.get_mut();
        notes(events).filter_map(|(_, note)| Self::raft_note(note)).any(|note| {
            // No-ops do not count, because a new leader appends them by itself.
            if let raft::Note::Appended { at, noop: false } = note
                && !first.contains(at.term)
            {
                first.insert(at.term, at.index);
            }
            let raft::Note::Committed { at, .. } = note else { return false };
            first.get(at.term).is_some_and(|first| *first <= at.index)
        })
    }

    fn track_stall(
        &self,
        progress: &mut AnyState,
        world: &World<Cluster>,
        majority: NodeSet,
        events: &[Event<Node>],
    ) {
        progress.get_mut::<ProgressTracker>().observe(world, majority, events);
    }

    fn diagnose(
        &self,
        progress: &AnyState,
        world: &World<Cluster>,
        majority: NodeSet,
    ) -> Diagnosis {
        let stall =
            progress.get().unwrap_or(&ProgressTracker::default()).facts(world, majority).stall();
        Diagnosis { stall: stall as usize, excuse: stall.expected_in(world) }
    }

    /// Without sessions, a request that the network duplicates is applied twice (Raft thesis §6.3).
    /// Local reads may be stale.
    fn guarantees_linearizability(&self, config: &Config) -> bool {
        let workload = &ClusterConfig::of(config).store.workload;
        workload.sessions && workload.reads != kv_server::ReadMode::Local
    }
}
