//! The fuzzer: one run per seed, with every property checked. The seed determines everything about
//! the run, even the distributions (swarm testing, Groce et al. 2012): which faults occur, how
//! often and how long, and the cluster, network, disks and clients.
//!
//! A run has three phases. Phase 1 injects any fault that the system must tolerate: any crash, cut
//! or delay, but a majority of disks always survives. Phase 2 repairs a majority and leaves the
//! rest broken. New work must complete in time, unless the settings excuse the stall. Phase 3
//! repairs everything. New work must complete in time, and only [`StallExcuse::Always`] still excuses
//! a stall. A stall that is blamed on servers outside the majority must end once they are isolated.
//!
//! A *stall* is a wait for new work that exceeds its time limit. An *excuse* is a broken assumption
//! that explains a stall or a violation, which is then expected and not a bug.
//!
//! Invariant: everything that a fuzz run does to the system is recorded as interventions, so every
//! violation replays from the link of its run.

use protocol::{Digest, Micros, NodeId, NodeSet, Span};
use run_format::{SavedRun, Setting};
use sim::{Event, World};

use crate::linearizability::HasHistory;
use crate::rng::Rng;
use crate::run::Violation;
use crate::script::{NamedSystem, SystemUnderTest};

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
pub use driver::{run, run_with};
pub use injector::FaultWithRepair;
pub use liveness::StallCause;
pub use replay::{Stall, stall_at_end};
pub use shrink::shrink;

/// What the fuzzer needs from a system in order to generate runs and to check their progress.
pub trait Fuzzable: SystemUnderTest + HasHistory {
    /// The state that the coverage and progress hooks keep between steps.
    type Tracker: Clone + Default;

    /// The constants of the runs with this configuration.
    fn params(config: &Self::Config) -> FuzzParams;
    /// Whether violations of this property depend on the clock. The shrinker then also tries other
    /// seeds and times, whereas other runs are shrunk step by step ([`crate::model_check`]).
    fn shrinks_timing(system: Self::SystemRef, invariant: &str) -> bool;
    /// An empty run of the system, with random settings.
    fn draw_run(system: Self::SystemRef, rng: &mut Rng, profile: FaultProfile) -> SavedRun;
    /// Enables optional features at random. Only some runs call it, with a separate generator.
    fn draw_optional(system: Self::SystemRef, rng: &mut Rng, run: &mut SavedRun);

    /// The servers that consider themselves leaders.
    fn leaders(world: &World<Self>) -> NodeSet;
    /// A predicate that tests whether a set of servers is a quorum in every active configuration.
    fn quorum_test(world: &World<Self>) -> Box<dyn Fn(NodeSet) -> bool>;
    /// Whether to aim faults right after this event, such as an election or a commit.
    fn is_fault_trigger(event: &Event<Self::Node>) -> bool;

    /// The command that makes this server start an election.
    fn campaign(world: &World<Self>, server: NodeId) -> String;
    /// A random client request, addressed to `server` if there is one.
    fn request(world: &World<Self>, rng: &mut Rng, server: Option<NodeId>) -> Option<String>;
    /// A random administrative command, for `server` or else for a leader.
    fn admin_command(world: &World<Self>, rng: &mut Rng, server: Option<NodeId>) -> Option<String>;
    /// A follower of the first server, and conflicting administrative commands for both servers.
    fn conflicting_commands(
        world: &World<Self>,
        rng: &mut Rng,
        servers: [NodeId; 2],
    ) -> Option<(NodeId, [String; 2])>;
    /// The fault with this index in [`FuzzParams::custom_faults`], if it is possible now.
    fn custom_fault(world: &World<Self>, rng: &mut Rng, index: usize) -> Option<FaultWithRepair>;

    /// Calls `on_goal` with the index of each coverage goal that the last step reached.
    fn cover_step(
        tracker: &mut Self::Tracker,
        world: &World<Self>,
        events: &[Event<Self::Node>],
        on_goal: &mut dyn FnMut(usize),
    );
    /// Like [`Self::cover_step`], for a choice that is about to be applied.
    fn cover_choice(
        world: &World<Self>,
        choice: &sim::Choice<Self::Node>,
        on_goal: &mut dyn FnMut(usize),
    );
    /// Records a step while `majority` is healthy. Returns whether the step completed work that
    /// started after the tracker was created.
    fn track_progress(
        tracker: &mut Self::Tracker,
        world: &World<Self>,
        majority: NodeSet,
        events: &[Event<Self::Node>],
    ) -> bool;
    /// Explains why the healthy `majority` completed no work in time.
    fn diagnose(tracker: &Self::Tracker, world: &World<Self>, majority: NodeSet) -> Diagnosis;
}

/// The constants of a fuzz run.
#[derive(Clone, Copy, Debug)]
pub struct FuzzParams {
    /// The coverage goals: rare states that some run must reach ("sometimes" assertions).
    pub coverage_goals: &'static [&'static str],
    /// The known causes of a stall while a majority is healthy.
    pub stall_causes: &'static [StallCause],
    /// The names of the faults that only this system has.
    pub custom_faults: &'static [&'static str],
    /// The message kinds that a fault can drop by name.
    pub message_kinds: &'static [&'static str],
    /// The number of interventions at which phase 1 stops, so that the run fits into a link.
    pub faults_max: usize,
    /// How long a server waits for a leader.
    pub election_timeout: Span,
    /// The time limit for new work once everything is repaired.
    pub recovery_limit: Micros,
}

/// The cause of a stall, and whether the settings of the run excuse it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    /// The index of the cause in [`FuzzParams::stall_causes`].
    pub stall: usize,
    /// When the stall is excused.
    pub excuse: StallExcuse,
}

/// The condition under which a stall is not a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StallExcuse {
    /// Never.
    Never,
    /// While a faulty server outside the healthy majority interferes. One of its messages must have
    /// arrived during the stall, and the stall must end once all outside servers are isolated.
    DisruptiveServer,
    /// While a fault outside the healthy majority lasts.
    UnhealedFault,
    /// Even when everything is healthy.
    Always,
}

/// Which faults a random run injects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultProfile {
    /// Every kind of fault, at default strengths.
    Uniform,
    /// Some kinds, at random strengths.
    Swarm,
    /// Faults that lead to rare states: leaders partitioned with clients, forced elections, late
    /// messages.
    Targeted,
    /// The same few servers become leader repeatedly, each time with only some of the followers.
    LeaderChanges,
}

/// The result of a fuzz run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FuzzRun {
    /// The seed.
    pub seed: u64,
    /// The run, up to the violation if there is one.
    pub run: SavedRun,
    /// The number of steps.
    pub steps: u64,
    /// The duration in simulated time.
    pub duration: Micros,
    /// The digest of everything that happened in it.
    pub digest: Digest,
    /// The violations and stalls that a broken assumption explains. They do not end the run.
    pub excuses: Vec<Excuse>,
    /// How many client operations were checked for linearizability at the end of the run.
    pub checked_operations: usize,
    /// The first unexpected violation, if there is one.
    pub failure: Option<FuzzFailure>,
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
pub struct FuzzFailure {
    /// The name of the violated property.
    pub invariant: &'static str,
    /// A description of the violation.
    pub message: String,
    /// The time of the violation.
    pub at: Micros,
    /// The number of steps up to then.
    pub step: u64,
    /// For a stall, the index of its cause in [`FuzzParams::stall_causes`].
    pub stall: Option<usize>,
}

impl FuzzFailure {
    fn new(invariant: &'static str, message: impl Into<String>, at: Micros, step: u64) -> Self {
        Self { invariant, message: message.into(), at, step, stall: None }
    }

    fn of(violation: &Violation) -> Self {
        Self::new(violation.invariant.name, &*violation.message, violation.at, violation.step)
    }
}

/// The liveness property: while a majority is healthy, new work completes. Only fuzz runs check it,
/// since it requires a run in which a majority was repaired.
pub const PROGRESS: &str = "Progress";

/// Linearizability of the client history. Fuzz runs check it when a run is over.
pub const LINEARIZABILITY: &str = "Linearizability";

/// Executes the run of a seed with fixed settings, or says what is wrong with them.
pub type RunWith =
    fn(seed: u64, bug: Option<&str>, settings: &[Setting]) -> Result<FuzzRun, String>;

/// The fuzzing functions of a system.
#[derive(Clone, Copy, Debug)]
pub struct Fuzzer {
    /// Executes the run of a seed, with an injected bug if one is named.
    pub run: fn(seed: u64, bug: Option<&str>) -> FuzzRun,
    /// See [`run_with`].
    pub run_with: RunWith,
    /// Shrinks a run that violates this property.
    pub shrink: fn(run: &SavedRun, invariant: &str) -> (SavedRun, Option<FuzzFailure>),
    /// See [`Fuzzable::shrinks_timing`].
    pub shrinks_timing: fn(invariant: &str) -> bool,
    /// See [`FuzzParams::coverage_goals`].
    pub coverage_goals: &'static [&'static str],
    /// See [`FuzzParams::stall_causes`].
    pub stall_causes: &'static [StallCause],
    /// Whether the system has administrative commands. If not, a report does not list them as
    /// missing.
    pub has_admin_commands: bool,
    /// The injected bugs that no fault profile aims at. Only the model checker finds them.
    pub unreachable_bugs: &'static [&'static str],
}

impl Fuzzer {
    /// The fuzzing functions of this system, which has these coverage goals and stall causes.
    pub const fn of<N: NamedSystem<Runtime: Fuzzable>>(
        coverage_goals: &'static [&'static str],
        stall_causes: &'static [StallCause],
    ) -> Self {
        Self {
            run: |seed, bug| run::<N::Runtime>(N::SYSTEM, seed, bug),
            run_with: |seed, bug, settings| run_with::<N::Runtime>(N::SYSTEM, seed, bug, settings),
            shrink: |run, invariant| shrink::<N::Runtime>(N::SYSTEM, run, invariant),
            shrinks_timing: |invariant| N::Runtime::shrinks_timing(N::SYSTEM, invariant),
            coverage_goals,
            stall_causes,
            has_admin_commands: false,
            unreachable_bugs: &[],
        }
    }
}
