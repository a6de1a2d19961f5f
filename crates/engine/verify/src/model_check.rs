//! Model checker: visits every state that a system can reach within bounds, in any order of events,
//! and checks every property in each (in the manner of TLC and Murphi).
//!
//! The clock is stopped. A message in flight may arrive at any time, a timer that is set may expire
//! at any time, and a disk may finish writing at any time. [`Bounds`] limits how often timers
//! expire and faults happen. The search is breadth-first, so the first violation found is one of
//! the shortest. It becomes a run with a stopped clock, in the commands that a user types. A model
//! check may also start at the end of such a run, which then becomes the prefix of its
//! counterexample.
//!
//! Two states are the same if the fingerprint of the world, the remaining bounds, and the state of
//! every monitor ([`Monitor::hash_state`](crate::Monitor::hash_state)) are the same. Otherwise the
//! second path could lead to a violation that the first one does not.
//!
//! Invariant: the result and every count depend only on the run and the bounds, not on the slices
//! in which a model check advances, nor on the machine.
//!
//! A message that would change nothing is not delivered. It stays in flight, since it may still
//! change something later.
//!
//! Not covered: any other partial order reduction, symmetry reduction, liveness, and rules about
//! elapsed time. While the clock is stopped, every message from the leader is recent, so a lease
//! never expires.

use run_format::SavedRun;
use sim::{Choice, TimerOf, World};

use crate::fuzz::Fuzzable;
use crate::script::{NamedSystem, SystemUnderTest};

mod bounds;
mod cached_space;
mod compact_state;
mod explore;
mod merges;
mod moves;
mod mutate;
mod path;
mod roles;
mod shortest;
mod shrink;
mod state;
mod step_cache;
mod steps;
mod tree;
mod untimed;
mod visited;
mod walk;
mod world_space;

pub use bounds::{Bounds, BoundsError, Disks, Timeouts};
pub use explore::{Exploration, start};
pub use merges::{MergeReport, check_merges};
pub(crate) use roles::tokens;
pub use shrink::{Shrunk, shrink};
pub use walk::{WalkConfig, walk};

/// A system that can be model checked.
pub trait ModelCheckable: SystemUnderTest {
    /// The command for a choice, as a user types it. [`SystemUnderTest::choice`] parses it.
    fn command_for(world: &World<Self>, choice: &Choice<Self::Node>) -> String;
    /// The name of a timer, as in the command that expires it.
    fn timer_name(timer: TimerOf<Self>) -> &'static str;
    /// The names of all timers.
    fn timer_names(config: &Self::Config) -> Vec<&'static str>;
    /// The reason why these settings cannot be model checked, if a rule depends on elapsed time.
    fn needs_clock(_: &Self::Config) -> Option<&'static str> {
        None
    }
    /// The default run and bounds, for the correct system or for one with an injected bug.
    fn defaults(system: Self::SystemRef, bug: Option<&str>) -> (SavedRun, Bounds);
}

/// A system whose runs can be shrunk step by step. Mutation draws commands as the fuzzer does.
pub trait Shrinkable: ModelCheckable + Fuzzable {}

impl<S: ModelCheckable + Fuzzable> Shrinkable for S {}

/// The progress of a model check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CheckProgress {
    /// The number of distinct states visited.
    pub states: u64,
    /// The number of transitions tried.
    pub steps: u64,
    /// The distance from the start to the last layer, in steps.
    pub depth: u32,
    /// The number of visited states that are not expanded yet.
    pub frontier: u64,
    /// The outcome, once the check has ended.
    pub end: Option<CheckOutcome>,
}

/// Why a model check ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckOutcome {
    /// Every state within the bounds was visited, and none violates a property unexpectedly.
    Complete,
    /// A violation was found.
    Violation,
    /// The state limit was reached.
    StateLimit,
    /// The depth limit was reached, and there are deeper states.
    DepthLimit,
}

/// A run that violates a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The name of the violated property.
    pub invariant: &'static str,
    /// A description of the violation.
    pub message: String,
    /// How the run breaks an assumption of that property, if it does. The violation is then expected.
    pub broken_assumption: Option<String>,
    /// The run: its clock is stopped, and its interventions are the steps.
    pub run: SavedRun,
}

/// The violations that are no findings, because their runs break an assumption.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExpectedViolations {
    /// The number of steps of the search that had one.
    pub count: u64,
    /// The first of them, which is one of the shortest.
    pub first: Counterexample,
}

/// The model checking functions of a system.
#[derive(Clone, Copy, Debug)]
pub struct ModelChecker {
    /// The default run and bounds; with an injected bug if one is named.
    pub defaults: fn(bug: Option<&str>) -> (SavedRun, Bounds),
    /// Starts a model check within these bounds at the end of this run, which must have a stopped
    /// clock or no interventions.
    pub start: fn(run: &SavedRun, bounds: &Bounds) -> Result<Exploration, BoundsError>,
    /// Starts the same check without the step cache. It is slower, and has the same results.
    pub start_uncached: fn(run: &SavedRun, bounds: &Bounds) -> Result<Exploration, BoundsError>,
    /// Shrinks a run that violates a property.
    pub shrink: fn(run: &SavedRun) -> Option<Shrunk>,
    /// Walks at random within these bounds, also from the end of this run.
    pub walk: fn(
        run: &SavedRun,
        bounds: &Bounds,
        walk: WalkConfig,
    ) -> Result<Option<Counterexample>, BoundsError>,
    /// Tests on random walks that the states which the checker merges have equal successors.
    pub check_merges:
        fn(run: &SavedRun, bounds: &Bounds, walk: WalkConfig) -> Result<MergeReport, BoundsError>,
}

impl ModelChecker {
    /// The model checking functions of this system.
    pub const fn of<N: NamedSystem<Runtime: Shrinkable>>() -> Self {
        Self {
            defaults: |bug| N::Runtime::defaults(N::SYSTEM, bug),
            start: |run, bounds| explore::start::<N::Runtime>(N::SYSTEM, run, bounds),
            start_uncached: |run, bounds| {
                explore::start_uncached::<N::Runtime>(N::SYSTEM, run, bounds)
            },
            shrink: |run| shrink::<N::Runtime>(N::SYSTEM, run),
            walk: |run, bounds, walks| walk::<N::Runtime>(N::SYSTEM, run, bounds, walks),
            check_merges: |run, bounds, walks| {
                check_merges::<N::Runtime>(N::SYSTEM, run, bounds, walks)
            },
        }
    }
}
