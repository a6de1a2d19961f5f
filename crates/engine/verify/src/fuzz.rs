//! Fuzz runs: one run per seed, with every property checked. The seed determines everything about
//! the run, even the distributions (swarm testing, Groce et al. 2012): which faults occur, how
//! often and how long, and the cluster, network, disks and clients.
//!
//! A run has three phases. Phase 1 injects any fault that the system must tolerate: any crash, cut
//! or delay, but a majority of disks always survives. Phase 2 repairs a majority and leaves the
//! rest broken. New work must complete in time, unless the settings excuse the stall. Phase 3
//! repairs everything. New work must complete in time, and only [`Expected::Always`] still excuses
//! a stall. A stall that is blamed on servers outside the majority must end once they are isolated.
//!
//! Invariant: everything that a fuzz run does to the system is recorded as interventions, so every
//! violation replays from the link of its run.

use protocol::{Digest, Micros, NodeId, NodeSet, Span, majority};
use run_format::{SavedRun, Setting};
use sim::{Event, World};

use crate::linear::HasHistory;
use crate::plan::{Named, Subject};
use crate::rng::Rng;

mod count;
mod driver;
mod fault_kind;
mod fault_profile;
mod healthy;
mod history_check;
mod injector;
mod liveness;
mod perturb;
mod replay;
mod shrink;
mod simplify;

pub use count::{Count, Counts, Report};
pub use driver::run;
pub use injector::FaultWithRepair;
pub use liveness::StallCause;
pub use replay::{Stall, stall_at_end};
pub use shrink::shrink;

/// A system that can be fuzzed.
pub trait Fuzzed: Subject + HasHistory {
    /// True if servers take orders. Otherwise [`Fuzzed::admin_command`] and [`Fuzzed::conflicting_commands`] return
    /// none, and a report does not list orders as missing.
    const ORDERS: bool = true;
    /// State for recognising the coverage goals.
    type CoverageTracker: Clone + Default;
    /// State for telling new work from old.
    type Work: Default;
    /// State for diagnosing a stall.
    type ProgressTracker: Default;

    /// True if runs that violate this property are also shrunk by trying other seeds and times,
    /// once nothing more can be removed. This is for properties that need the clock. Other runs are
    /// shrunk step by step ([`crate::search`]).
    fn varies(_system: Self::SystemRef, _invariant: &str) -> bool {
        false
    }
    /// Phase 1 injects no more faults once a run has this many interventions, so that it fits into
    /// a link.
    fn faults_max(_config: &Self::Config) -> usize {
        400
    }

    /// Its name in saved runs: `raft`.
    fn lab(system: Self::SystemRef) -> &'static str;
    /// The names of the rare states that fuzz runs must reach: the "sometimes" assertions beside
    /// the invariants.
    fn coverage_goals(config: &Self::Config) -> &'static [&'static str];
    /// The known causes of a stall while a majority is healthy.
    fn stall_causes(config: &Self::Config) -> &'static [StallCause];
    /// Draws the settings of a run.
    fn draw(system: Self::SystemRef, rng: &mut Rng, profile: FaultProfile) -> Vec<Setting>;
    /// Draws settings of optional features. It is called for some runs only, so that the others
    /// stay as they were before these features existed.
    fn draw_optional(_system: Self::SystemRef, _rng: &mut Rng, _run: &mut SavedRun) {}
    /// The message kinds that a fault can drop by name.
    fn kinds(config: &Self::Config) -> &'static [&'static str];
    /// The number of servers. They are the first nodes.
    fn servers(config: &Self::Config) -> u8;
    /// How long a server waits for a leader.
    fn election(config: &Self::Config) -> Span;
    /// The time limit for new work once everything is repaired.
    fn progress_bound(config: &Self::Config) -> Micros;
    /// The servers that believe that they lead.
    fn leaders(world: &World<Self>) -> NodeSet;
    /// Returns a predicate for sets of servers that can decide without all others: a majority, in
    /// each configuration that may be in force.
    fn quorum_test(world: &World<Self>) -> Box<dyn Fn(NodeSet) -> bool> {
        let servers = Self::servers(world.config());
        let needed = majority(u64::from(servers));
        Box::new(move |nodes| needed <= nodes.iter().filter(|node| node.0 < servers).count() as u64)
    }
    /// A command with an order, such as a membership change, to this server or else to a leader.
    /// Afterwards enough members must still have their disks.
    fn admin_command(
        _world: &World<Self>,
        _rng: &mut Rng,
        _server: Option<NodeId>,
    ) -> Option<String> {
        None
    }
    /// Orders to two servers that then decide without each other if a rule is broken, and the other
    /// server that the first one needs for that.
    fn conflicting_commands(
        _world: &World<Self>,
        _rng: &mut Rng,
        _servers: [NodeId; 2],
    ) -> Option<(NodeId, [String; 2])> {
        None
    }
    /// The names of the faults that only this system has.
    fn own_faults(_: &Self::Config) -> &'static [&'static str] {
        &[]
    }
    /// The fault with this index in [`Fuzzed::own_faults`]; none if it makes no sense now.
    fn custom_fault(_: &World<Self>, _: &mut Rng, _index: usize) -> Option<FaultWithRepair> {
        None
    }
    /// The command that expires the election timer of this server now.
    fn campaign(world: &World<Self>, server: NodeId) -> String;
    /// The command for a client request, to this server if one is named.
    fn request(world: &World<Self>, rng: &mut Rng, server: Option<NodeId>) -> Option<String>;
    /// True for a decisive event, such as an election or a commitment.
    fn is_decisive(event: &Event<Self::Node>) -> bool;
    /// Looks for coverage goals after a step. Calls `see` with the index of each reached goal in
    /// [`Fuzzed::coverage_goals`].
    fn cover_step(
        tracker: &mut Self::CoverageTracker,
        world: &World<Self>,
        events: &[Event<Self::Node>],
        on_goal: &mut dyn FnMut(usize),
    );
    /// Looks for coverage goals in the world before this choice changes it.
    fn cover_choice(
        world: &World<Self>,
        choice: &sim::Choice<Self::Node>,
        on_goal: &mut dyn FnMut(usize),
    );
    /// True if this step completed work that began after `work` was created.
    fn works(world: &World<Self>, work: &mut Self::Work, events: &[Event<Self::Node>]) -> bool;
    /// Records a step for [`Fuzzed::diagnose`], while this majority is healthy.
    fn attend(
        progress: &mut Self::ProgressTracker,
        world: &World<Self>,
        majority: NodeSet,
        events: &[Event<Self::Node>],
    );
    /// Explains why no new work completed in time while this majority was healthy.
    fn diagnose(
        progress: &Self::ProgressTracker,
        world: &World<Self>,
        majority: NodeSet,
    ) -> Diagnosis;
}

/// The cause of a stall, and whether the settings of the run excuse it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    /// The index of the cause in [`Fuzzed::stall_causes`].
    pub stall: usize,
    /// When the settings excuse it, so that it is no violation.
    pub expected: Expected,
}

/// When a stall is excused, so that it is no violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    /// Never.
    Never,
    /// While a faulty server outside the healthy majority interferes. One of its messages must have
    /// arrived during the stall, and the stall must end once all outside servers are isolated.
    WhileDisturbed,
    /// While something outside the healthy majority is broken.
    WhileBroken,
    /// Even when everything is healthy.
    Always,
}

/// Which faults a random run injects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultProfile {
    /// Every kind of fault, at usual strengths.
    Uniform,
    /// Some kinds, at random strengths.
    Swarm,
    /// Faults that lead to rare states: leaders cut off with clients, forced elections, late
    /// messages.
    Hard,
    /// The same few servers become leader again and again, each time followed by only some of the
    /// others.
    LeaderChanges,
}

/// The result of a fuzz run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The seed.
    pub seed: u64,
    /// The run, up to the violation if there is one.
    pub run: SavedRun,
    /// How many steps it had.
    pub steps: u64,
    /// Its duration in simulated time.
    pub lasted: Micros,
    /// The digest of everything that happened in it.
    pub digest: Digest,
    /// The violations and stalls that a broken assumption explains. The run went on.
    pub expected: Vec<Excuse>,
    /// How many client operations were checked for linearizability at the end of the run.
    pub checked_operations: usize,
    /// The first unexpected violation, if there is one.
    pub found: Option<Found>,
    /// How often each fault, coverage goal and excused stall occurred.
    pub counts: Counts,
}

/// A violation or a stall that a broken assumption explains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Excuse {
    /// The name of the violated property; [`PROGRESS`] for a stall.
    pub invariant: &'static str,
    /// For a stall, the name of its cause.
    pub stall: Option<&'static str>,
    /// The broken assumption, in a sentence.
    pub reason: String,
    /// The time of the violation, or the end of the wait for progress.
    pub at: Micros,
}

/// A violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The name of the violated property.
    pub invariant: &'static str,
    /// A description of the violation.
    pub words: String,
    /// The time of the violation.
    pub at: Micros,
    /// The number of steps up to then.
    pub step: u64,
    /// For a stall, the index of its cause in [`Fuzzed::stall_causes`].
    pub stall: Option<usize>,
}

/// The liveness property: while a majority is healthy, new work completes. Only fuzz runs check it,
/// since it takes a run in which a majority was repaired.
pub const PROGRESS: &str = "Progress";

/// Linearizability of the client history. Fuzz runs check it when a run is over.
pub const LINEARIZABILITY: &str = "Linearizability";

/// The fuzzing functions of a system.
#[derive(Clone, Copy, Debug)]
pub struct Fuzzer {
    /// Plays the run of a seed; with a flaw, if one is named.
    pub play: fn(seed: u64, flaw: Option<&str>) -> Outcome,
    /// Shrinks a run that violates this property.
    pub shrink: fn(run: &SavedRun, invariant: &str) -> (SavedRun, Option<Found>),
    /// See [`Fuzzed::varies`].
    pub varies: fn(invariant: &str) -> bool,
    /// See [`Fuzzed::coverage_goals`].
    pub goals: &'static [&'static str],
    /// See [`Fuzzed::stall_causes`].
    pub stalls: &'static [StallCause],
    /// See [`Fuzzed::ORDERS`].
    pub orders: bool,
}

impl Fuzzer {
    /// The fuzzing functions of this system, which has these coverage goals and stall causes.
    pub const fn of<N: Named<Subject: Fuzzed>>(
        goals: &'static [&'static str],
        stalls: &'static [StallCause],
    ) -> Self {
        Self {
            play: |seed, bug| run::<N::Subject>(N::WHICH, seed, bug),
            shrink: |run, invariant| shrink::<N::Subject>(N::WHICH, run, invariant),
            varies: |invariant| N::Subject::varies(N::WHICH, invariant),
            goals,
            stalls,
            orders: N::Subject::ORDERS,
        }
    }
}
