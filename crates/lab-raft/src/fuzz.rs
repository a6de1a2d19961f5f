//! Raft for the fuzzer: random settings, client requests, decisive events and coverage goals.

#![expect(clippy::wildcard_enum_match_arm, reason = "a few of many events matter here")]

pub(crate) mod members;

use kv::{How, Note};
use protocol::{Micros, NodeId, NodeSet, SortedMap, Span};
use raft::{Index, Note as Raft, Term};
use sim::saved::{SavedRun, Setting};
use sim::{Choice, Event, World};
use verify::Rng;
use verify::fuzz::{self, Diagnosis, FaultProfile, Fuzzed, Fuzzer};

use crate::config::ClusterConfig;
use crate::coverage::{self, CoverageTracker};
use crate::kinds;
use crate::stall::{self, ProgressTracker};
use crate::system::{Cluster, servers};

/// The fuzzer for this system.
pub const FUZZER: Fuzzer = Fuzzer::of::<Cluster>(coverage::NAMES, stall::CARDS);

/// The first entry of each term that is not a no-op and was appended since this value was created.
#[derive(Debug, Default)]
pub struct Fresh(SortedMap<Term, Index>);

impl Fuzzed for Cluster {
    type CoverageTracker = CoverageTracker;
    type ProgressTracker = ProgressTracker;
    type Work = Fresh;

    /// Leases expire by the clock, and a stall is defined by its length. Nothing else needs time.
    fn varies((): (), invariant: &str) -> bool {
        invariant == fuzz::PROGRESS || invariant == "Fresh reads"
    }

    fn lab((): ()) -> &'static str {
        "raft"
    }

    fn coverage_goals(_: &ClusterConfig) -> &'static [&'static str] {
        coverage::NAMES
    }

    fn stall_causes(_: &ClusterConfig) -> &'static [fuzz::StallCause] {
        stall::CARDS
    }

    fn draw((): (), rng: &mut Rng, profile: FaultProfile) -> Vec<Setting> {
        let mut settings = Vec::new();
        let mut set = |key: &str, value: &str| {
            settings.push(Setting { key: key.to_owned(), value: value.to_owned() });
        };
        let servers = match profile {
            FaultProfile::Uniform => "5",
            FaultProfile::Swarm => rng.one(["3", "3", "5", "5", "7", "1", "2", "4"]),
            FaultProfile::Hard | FaultProfile::LeaderChanges => {
                rng.one(["3", "3", "5", "5", "5", "4"])
            }
        };
        set("servers", servers);
        set("clients", &rng.between(1, 3).to_string());
        let timers = match profile {
            FaultProfile::Uniform => "paper",
            FaultProfile::Swarm | FaultProfile::Hard | FaultProfile::LeaderChanges => {
                rng.one(["paper", "paper", "paper", "raftscope", "raftscope", "etcd"])
            }
        };
        set("timers", timers);
        set("noop", if rng.permille(500) { "on" } else { "off" });
        let batch = match profile {
            FaultProfile::Uniform => 8,
            FaultProfile::Swarm => rng.doubled(1, 5),
            FaultProfile::Hard | FaultProfile::LeaderChanges => rng.between(1, 2),
        };
        set("batch", &batch.to_string());
        if profile != FaultProfile::Uniform {
            // Both prevent elections, so they are rarer where leader changes are wanted.
            let often = if profile == FaultProfile::LeaderChanges { 120 } else { 350 };
            set("pre-vote", if rng.permille(often) { "on" } else { "off" });
            set("check-quorum", if rng.permille(often) { "on" } else { "off" });
            set("sessions", if rng.permille(500) { "on" } else { "off" });
            set("max-inflight", rng.one(["off", "off", "off", "1", "2", "4", "16"]));
        }
        let think = match rng.below(6) {
            0 => "off".to_owned(),
            _ => format!("{}ms", rng.doubled(4, 6)),
        };
        set("think", &think);
        let timeout_ms = match profile {
            FaultProfile::Uniform | FaultProfile::Swarm => rng.between(50, 400),
            FaultProfile::Hard | FaultProfile::LeaderChanges => rng.between(8, 200),
        };
        set("timeout", &format!("{timeout_ms}ms"));
        settings
    }

    fn draw_more((): (), rng: &mut Rng, run: &mut SavedRun) {
        members::draw_more(rng, run);
    }

    fn kinds(config: &ClusterConfig) -> &'static [&'static str] {
        if members::has_more(config) { kinds::ALL } else { kinds::FUZZED }
    }

    fn servers(config: &ClusterConfig) -> u8 {
        config.servers
    }

    fn election(config: &ClusterConfig) -> Span {
        config.store.raft.election
    }

    /// Ten election timeouts (`ValuesNotStuck` of Vanlightly's specification, bounded), plus the
    /// time that a client may need to try every server without success, since some may be down permanently.
    fn progress_bound(config: &ClusterConfig) -> Micros {
        Micros(10 * config.store.raft.election.max.0 + stall::search(config).0)
    }

    fn leaders(world: &World<Self>) -> NodeSet {
        servers(world).filter(|(_, server)| server.raft().leads()).map(|(node, _)| node).collect()
    }

    fn deciding(world: &World<Self>) -> Box<dyn Fn(NodeSet) -> bool> {
        let all = members::in_force(world);
        Box::new(move |servers| members::decides(&all, servers))
    }

    fn order(world: &World<Self>, rng: &mut Rng, server: Option<NodeId>) -> Option<String> {
        members::order(world, rng, server)
    }

    fn rival_orders(
        world: &World<Self>,
        rng: &mut Rng,
        servers: [NodeId; 2],
    ) -> Option<(NodeId, [String; 2])> {
        members::rival_orders(world, rng, servers)
    }

    fn campaign(world: &World<Self>, server: NodeId) -> String {
        format!("timeout {} election", world.name(server))
    }

    fn request(world: &World<Self>, rng: &mut Rng, server: Option<NodeId>) -> Option<String> {
        let config = world.config();
        let client = u8::try_from(rng.below(u64::from(config.clients.max(1)))).ok()?;
        let name = world.name(NodeId(config.servers + client));
        let number = rng.below(1_000);
        let key = rng.one(["x", "y", "z"]);
        // Reads without the log are requested more often.
        let reads = config.store.workload.reads != How::Log && rng.permille(400);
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

    fn is_decisive(event: &Event<Self::Node>) -> bool {
        let Event::Note { note: Note::Raft(note), .. } = event else { return false };
        matches!(
            note,
            Raft::Won { .. }
                | Raft::Campaigned { .. }
                | Raft::Granted { .. }
                | Raft::SteppedDown { led: true, .. }
                | Raft::Committed { .. }
                | Raft::NotCommitted { .. }
                | Raft::AppendedConfiguration { .. }
                | Raft::InForce { .. }
                | Raft::SentTimeoutNow { .. }
                | Raft::Stored { dropped_from: Some(_), .. }
        )
    }

    fn look(
        tracker: &mut CoverageTracker,
        world: &World<Self>,
        events: &[Event<Self::Node>],
        see: &mut dyn FnMut(usize),
    ) {
        tracker.look(world, events, &mut |goal| see(goal as usize));
    }

    fn look_before(world: &World<Self>, choice: &Choice<Self::Node>, see: &mut dyn FnMut(usize)) {
        coverage::look_before(world, choice, &mut |goal| see(goal as usize));
    }

    fn works(_: &World<Self>, work: &mut Fresh, events: &[Event<Self::Node>]) -> bool {
        events.iter().any(|event| {
            let Event::Note { note: Note::Raft(note), .. } = event else { return false };
            match note {
                // No-ops do not count, because a new leader appends them by itself.
                Raft::Appended { at, noop: false } => {
                    if !work.0.contains(at.term) {
                        work.0.insert(at.term, at.index);
                    }
                    false
                }
                Raft::Committed { at, .. } => {
                    work.0.get(at.term).is_some_and(|first| *first <= at.index)
                }
                _ => false,
            }
        })
    }

    fn attend(
        progress: &mut ProgressTracker,
        world: &World<Self>,
        core: NodeSet,
        events: &[Event<Self::Node>],
    ) {
        progress.attend(world, core, events);
    }

    fn diagnose(progress: &ProgressTracker, world: &World<Self>, core: NodeSet) -> Diagnosis {
        let stall = progress.facts(world, core).stall();
        Diagnosis { stall: stall as usize, expected: stall.expected(world.config()) }
    }
}
