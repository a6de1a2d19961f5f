//! Shrinks a run that violates a property: removes interventions, many at a time and then few, as
//! long as the same property is violated first (delta debugging, Zeller and Hildebrandt 2002). Then
//! it tries other seeds and times (`perturb.rs`).

use run_format::{Intervention, SavedRun, Setting};

use super::perturb::{Timing, perturb};
use super::replay::first_failure;
use super::{FaultProfile, FuzzFailure, Fuzzable, PROGRESS};
use crate::ddmin::ddmin;
use crate::rng::Rng;

/// Removes every intervention that the violation does not need. Returns the run and its violation.
/// A run that does not violate this property is returned unchanged, without a violation.
pub fn shrink<S: Fuzzable>(
    system: S::SystemRef,
    run: &SavedRun,
    invariant: &str,
) -> (SavedRun, Option<FuzzFailure>) {
    let replay = move |run: &SavedRun, invariant: &str, steps_max| {
        first_failure::<S>(system, run, invariant, steps_max)
    };
    let draw = move |rng: &mut Rng| S::draw_run(system, rng, FaultProfile::Swarm).config;
    let mut oracle = Oracle::new(invariant, &replay, &draw);
    let Some(failure) = oracle.test(run, u64::MAX) else { return (run.clone(), None) };
    // A stall must keep its cause, since another cause would be another failure. It need not keep
    // its phase: a stall that nothing excuses is a violation whether a majority or everything is
    // repaired.
    oracle.stall = failure.stall;
    let mut failing = Failing::new(run.clone(), failure).ddmin(&oracle);
    if S::shrinks_timing(system, invariant) {
        // A stall shows at the end of a run, so the timing must be fixed.
        let timing = if invariant == PROGRESS { Timing::Fixed } else { Timing::Free };
        loop {
            let before = failing.size();
            failing = perturb(&failing, &oracle, timing);
            // With fixed times, each round makes few attempts. It ends when a round finds nothing,
            // since the next one would repeat the same attempts.
            if timing == Timing::Free || failing.size() == before {
                break;
            }
        }
    }
    // Truncating a run at its stall may move the stall to an earlier time, so repeat this until
    // nothing changes.
    while let Some(failure) = oracle.test(&failing.run, u64::MAX) {
        let is_same = failure == failing.failure;
        failing = Failing::new(failing.run, failure);
        if is_same {
            break;
        }
    }
    (failing.run, Some(failing.failure))
}

/// A run up to its violation, and the violation.
#[derive(Clone)]
pub(super) struct Failing {
    pub(super) run: SavedRun,
    pub(super) failure: FuzzFailure,
}

impl Failing {
    /// Truncates the run at the violation.
    pub(super) fn new(run: SavedRun, failure: FuzzFailure) -> Self {
        let mut run = SavedRun { until_us: failure.at.0, ..run };
        run.interventions.retain(|intervention| intervention.at_us <= failure.at.0);
        Self { run, failure }
    }

    /// The size of the run, ordered by interventions and then by steps.
    pub(super) fn size(&self) -> (usize, u64) {
        (self.run.interventions.len(), self.failure.step)
    }

    /// The smaller of both runs; this one if their sizes are equal.
    pub(super) fn or_smaller(self, other: Self) -> Self {
        if other.size() < self.size() { other } else { self }
    }

    /// Removes every intervention that the violation does not need.
    pub(super) fn ddmin(self, oracle: &Oracle<'_>) -> Self {
        let Self { run, mut failure } = self;
        let mut test = |interventions: &[Intervention]| {
            let interventions = interventions.to_vec();
            let without = SavedRun { interventions, until_us: failure.at.0, ..run.clone() };
            failure = oracle.test(&without, u64::MAX)?;
            Some(Self::new(without, failure.clone()).run.interventions)
        };
        let mut interventions = run.interventions.clone();
        // Removing some interventions may make whole ranges removable, so repeat until nothing
        // changes.
        let mut before = usize::MAX;
        while interventions.len() < before {
            before = interventions.len();
            interventions = ddmin(interventions, &mut test);
        }
        Self::new(SavedRun { interventions, ..run }, failure)
    }
}

/// Replays a run up to its first violation, if there is one within the step limit.
type Replay = dyn Fn(&SavedRun, &str, u64) -> Option<FuzzFailure>;

type DrawSettings = dyn Fn(&mut Rng) -> Vec<Setting>;

/// Decides whether a run violates a property.
pub(super) struct Oracle<'a> {
    invariant: &'a str,
    /// The required cause of a stall, if any. Another cause would be another failure.
    stall: Option<usize>,
    replay: &'a Replay,
    draw: &'a DrawSettings,
}

impl<'a> Oracle<'a> {
    /// An oracle that replays runs and draws settings with these functions.
    pub(super) const fn new(
        invariant: &'a str,
        replay: &'a Replay,
        draw: &'a DrawSettings,
    ) -> Self {
        Self { invariant, stall: None, replay, draw }
    }

    pub(super) fn settings(&self, rng: &mut Rng) -> Vec<Setting> {
        (self.draw)(rng)
    }

    /// The violation, if there is one within `steps_max` steps and this property is violated first.
    pub(super) fn test(&self, run: &SavedRun, steps_max: u64) -> Option<FuzzFailure> {
        let failure = (self.replay)(run, self.invariant, steps_max)?;
        let is_same = self.stall.is_none() || self.stall == failure.stall;
        (failure.invariant == self.invariant && is_same).then_some(failure)
    }
}
