//! Random walks: they go further than an exhaustive search, but only along a few paths.

use protocol::Micros;
use run_format::SavedRun;

use super::bounds::{Bounds, BoundsError};
use super::state::{Failure, State};
use super::steps::{self, RecordedStep};
use super::{Counterexample, ModelCheckable, moves};
use crate::Rng;

/// The parameters of random walks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WalkConfig {
    /// The random seed.
    pub seed: u64,
    /// The number of walks, each from the end of the run.
    pub walks: u64,
    /// The number of steps of each walk, unless nothing more can happen.
    pub steps: u32,
}

/// Walks at random, and stops at the first violation.
pub fn walk<S: ModelCheckable>(
    system: S::SystemRef,
    run: &SavedRun,
    bounds: &Bounds,
    walk: WalkConfig,
) -> Result<Option<Counterexample>, BoundsError> {
    let initial = State::<S>::initial(system, run, bounds)?;
    let mut rng = Rng::new(walk.seed);
    for _ in 0..walk.walks {
        if let Some((trace, failure)) = walk_once(&initial, bounds, walk.steps, &mut rng) {
            let commands = steps::commands(&initial, &trace).map(|(_, command)| command);
            let run = steps::continued_run::<S>(run, initial.world.config(), commands);
            let Failure { invariant, message } = failure;
            return Ok(Some(Counterexample { invariant, message, broken_assumption: None, run }));
        }
    }
    Ok(None)
}

fn walk_once<S: ModelCheckable>(
    initial: &State<S>,
    bounds: &Bounds,
    steps: u32,
    rng: &mut Rng,
) -> Option<(Vec<RecordedStep<S>>, Failure)> {
    let (mut state, mut events, mut trace) = (initial.clone(), Vec::new(), Vec::new());
    for _ in 0..steps {
        let moves = moves::all(&state, bounds);
        let nth = usize::try_from(rng.below(moves.len().max(1) as u64)).ok()?;
        let next = moves.get(nth)?;
        trace.push(RecordedStep::of(&state.world, Micros(0), &next.choice));
        if let Err(failure) = state.take_move(next, &mut events) {
            return Some((trace, failure));
        }
    }
    None
}
