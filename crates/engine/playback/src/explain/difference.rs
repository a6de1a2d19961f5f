//! Finds the step at which two runs of one system diverge.

use serde::Serialize;

use crate::input::control::{Seek, StopReason};
use crate::simulation::Simulation;

/// The first step at which two runs differ.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Difference {
    /// Its number in both runs.
    pub step: u64,
    /// When it happens, in microseconds: the earlier of the two times.
    pub at_us: u64,
    /// What happens in each of them.
    pub sentences: [String; 2],
}

/// The number of steps between two comparisons of the digests.
const STRIDE: u64 = 1_000;

/// Plays both runs, at most this many steps, and finds the first step that differs. Their playheads
/// end there.
pub fn first_difference(mut runs: [&mut Simulation; 2], steps_max: u64) -> Option<Difference> {
    let mut boundaries = (1..=steps_max.div_ceil(STRIDE)).map(|nth| (nth * STRIDE).min(steps_max));
    let mut different = boundaries.find(|step| !are_equal(&mut runs, *step))?;
    let mut equal = (different - 1) / STRIDE * STRIDE;
    while equal + 1 < different {
        let middle = equal.midpoint(different);
        if are_equal(&mut runs, middle) {
            equal = middle;
        } else {
            different = middle;
        }
    }
    let steps = runs.map(|run| {
        seek_step(run, equal);
        run.seek(Seek::Step, 1);
        (run.position().at_us, run.captions().step_narration().headline.to_string())
    });
    let at_us = steps.iter().map(|(at_us, _)| *at_us).min()?;
    Some(Difference { step: different, at_us, sentences: steps.map(|(_, sentence)| sentence) })
}

/// Whether both runs have the same digest after this step.
fn are_equal(runs: &mut [&mut Simulation; 2], step: u64) -> bool {
    runs.iter_mut().for_each(|run| seek_step(run, step));
    runs[0].position().digest == runs[1].position().digest
}

/// Seeks to this step, or to the end of the run if that is earlier.
fn seek_step(run: &mut Simulation, step: u64) {
    let steps = u32::try_from(STRIDE).expect("a stride is short");
    while run.position().step != step {
        // A seek also stops at a new violation, so it may take several calls.
        let before = run.position().step;
        let result = run.seek(Seek::AfterStep(step), steps);
        if result.stop == StopReason::Idle || run.position().step == before {
            return;
        }
    }
}
