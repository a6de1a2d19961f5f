//! `synod run --seeds`: the same run with other seeds, each with a verdict of its own.

use catalog::verdict::RunVerdict;
use catalog::{PlayedSeed, Seeds};
use run_format::SavedRun;

use crate::limits::batch::Jobs;
use crate::reports::run_result::{RunResult, SeedViolation};

/// Plays the seeds from 1 to `count` as far as the run of a result, and adds what they show.
/// `written` is the run before `--until` has moved its end.
pub(super) fn add_to(
    result: &mut RunResult,
    saved: &SavedRun,
    written: &SavedRun,
    count: Option<usize>,
) {
    // If the run has reached the memory limit, so would the others.
    let (Some(count), None) = (count, result.stopped_at) else { return };
    let until_us = result.frame.position.at_us;
    let seeds = Seeds::new(&SavedRun { until_us, ..saved.clone() }, None, count);
    let play = |index| {
        let played = seeds.play_to_end(index);
        let measurements = played.measurements();
        let PlayedSeed { seed, simulation, frame } = played;
        let verdict = super::verdict(&simulation, written, &frame, None);
        (measurements, seed, verdict, frame.violation.map(|violation| violation.invariant))
    };

    let mut outcomes = Vec::new();
    for (index, (measurements, seed, verdict, invariant)) in Jobs::default().play_all(count, play) {
        outcomes.push((index, measurements));
        match (verdict, invariant) {
            (RunVerdict::Violated, Some(invariant)) => {
                result.seed_violations.push(SeedViolation { seed, invariant });
                result.verdict = RunVerdict::Violated;
            }
            (RunVerdict::NoVerdict(reason), _) if result.verdict == RunVerdict::Holds => {
                result.verdict = RunVerdict::NoVerdict(format!("With --seed {seed}: {reason}"));
            }
            _ => {}
        }
    }
    result.spreads = Some((count, seeds.spreads(&outcomes).remove(0)));
}
