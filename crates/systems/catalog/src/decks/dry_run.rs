//! A dry run plays a slide without a browser, from stop to stop at automatic speed.
//! A stop is a scripted action at which playback waits for the presenter.

use playback::{AtStops, NextStop, Pace, PairedRun, Seek, Simulation, StopReason};
use run_format::duration::show_us;
use run_format::{Expect, Focus, SavedRun};
use scene::Window;
use view_model::{ActionStatus, Frame, InvariantState};

use super::Runs;
use crate::verdict::{self, Required};

const FRAME_MS: u32 = 50;
/// A step that plays for longer than this is finished by seeking.
const STEP_MS_MAX: u32 = 600_000;
/// How many steps to look ahead for the next stop.
pub(super) const LOOKAHEAD_STEPS: u32 = 200_000;

/// The playback up to one stop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlideStep {
    /// The caption or question at the stop.
    pub text: String,
    /// The simulated time of the stop, in microseconds.
    pub at_us: u64,
    /// The longest uninterrupted playback since the previous stop, in milliseconds.
    pub playback_ms: u32,
}

/// The result of playing a slide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DryRun {
    /// The stops that were reached.
    pub steps: Vec<SlideStep>,
    /// Deviations from the script; empty if the slide works.
    pub problems: Vec<String>,
    /// The digest at the end of the first run.
    pub digest: String,
}

/// How many stops a run has reached, and how many it has.
pub fn scripted_stops_reached(frame: &Frame) -> (usize, usize) {
    let points = || frame.script.iter().enumerate().filter(|(_, status)| status.scripted_stop);
    let done = points().filter(|(_, status)| matches!(status.state, ActionStatus::Done(_))).count();
    // A stop with a question is not done while the run waits at it.
    let current =
        frame.scripted_stop.map_or(0, |at| points().filter(|(index, _)| *index <= at).count());
    (done.max(current), points().count())
}

/// Seeks forward to the stop of this number, counted from 1, or to the last reachable one.
/// Stops early if the next one is very far ahead, so that the page stays responsive.
pub fn seek_scripted_stop(sim: &mut Simulation, number: usize) {
    seek_stops_while(sim, |frame| scripted_stops_reached(frame).0 < number);
}

/// Seeks from stop to stop while a condition holds, and the next one is within reach.
pub(super) fn seek_stops_while(sim: &mut Simulation, goes_on: impl Fn(&Frame) -> bool) {
    while goes_on(&sim.frame(Window::default()))
        && matches!(sim.next_scripted_stop(LOOKAHEAD_STEPS), NextStop::At(_))
    {
        let stop = seek(sim, Seek::NextStop);
        if !matches!(stop, StopReason::ScriptedStop | StopReason::Violation) {
            return;
        }
    }
}

/// Seeks to a time, through any violation.
pub fn seek_time(sim: &mut Simulation, at_us: u64) {
    sim.seek_through_violations(Seek::To(at_us));
}

/// Seeks from the start of a run to the stop with this index in its script, which is at this
/// time. A seek to that time would pass it, if anything follows it within its instant.
pub fn seek_action(sim: &mut Simulation, index: usize, at_us: u64) {
    if let Some(before_us) = at_us.checked_sub(1) {
        seek_time(sim, before_us);
    }
    seek_stops_while(sim, |frame| frame.scripted_stop != Some(index));
}

fn has_next(sim: &mut Simulation) -> bool {
    let next = sim.next_scripted_stop(LOOKAHEAD_STEPS);
    matches!(next, NextStop::At(_) | NextStop::BeyondLimit)
}

pub(super) fn seek(sim: &mut Simulation, target: Seek) -> StopReason {
    let mut stops = std::iter::repeat_with(|| sim.seek(target, LOOKAHEAD_STEPS).stop);
    stops.find(|stop| *stop != StopReason::StepLimit).unwrap_or(StopReason::Reached)
}

/// Plays the runs of a slide from this time to their end.
pub fn dry_run(runs: &Runs, start_us: u64) -> Result<DryRun, String> {
    let (mut sim, mut second) = runs.open()?;
    let mut skipped = 0;
    if start_us != 0 {
        let both = std::iter::once(&mut sim).chain(&mut second);
        both.for_each(|it| seek_time(it, start_us));
        skipped = scripted_stops_reached(&sim.frame(Window::default())).0;
    }
    let lookahead = if second.is_some() { Pace::STEPS_AHEAD_OF_TWO } else { Pace::STEPS_AHEAD };
    let mut pace = Pace::new(&mut sim, 0.0, lookahead);
    let mut second_pace = second.as_mut().map(|sim| Pace::new(sim, 0.0, lookahead));
    let (mut steps, mut now_ms, mut playback_ms) = (Vec::new(), 0.0, 0);
    let mut problems = Vec::new();
    while has_next(&mut sim) {
        pace.end_way();
        let stopped = (FRAME_MS..STEP_MS_MAX).step_by(FRAME_MS as usize).find_map(|elapsed_ms| {
            now_ms += f64::from(FRAME_MS);
            let both = second_pace.as_mut().zip(second.as_mut());
            let mut paired = both.map(|(pace, simulation)| PairedRun { pace, simulation });
            pace.head_for_stop(&sim, paired.as_mut(), now_ms);
            let (times, pause) = ((now_ms, f64::from(FRAME_MS)), AtStops::Pause);
            let stop = pace.advance(&mut sim, paired, times, pause, &mut || true)?;
            Some((elapsed_ms, stop))
        });
        let (elapsed_ms, stop) =
            stopped.unwrap_or_else(|| (STEP_MS_MAX, seek(&mut sim, Seek::NextStop)));
        playback_ms = playback_ms.max(elapsed_ms);
        let frame = sim.frame(Window::default());
        let is_new = skipped + steps.len() < scripted_stops_reached(&frame).0;
        if let Some(status) = frame.scripted_stop.filter(|_| is_new).map(|at| &frame.script[at]) {
            let text =
                if status.question.is_empty() { &status.caption } else { &status.question }.clone();
            problems.extend(check_focus(&sim, second.as_ref()));
            let playback_ms = std::mem::take(&mut playback_ms);
            steps.push(SlideStep { text, at_us: frame.position.at_us, playback_ms });
        } else if !matches!(stop, StopReason::Violation | StopReason::ScriptedStop) {
            break;
        }
    }
    problems.extend(check_to_end(&mut sim, &runs.first));
    problems.extend(super::tasks::fault_of_solution(&runs.first));
    if let Some((sim, run)) = second.as_mut().zip(runs.second.as_ref()) {
        problems.extend(check_to_end(sim, run).iter().map(|it| format!("Second run: {it}")));
    }
    Ok(DryRun { steps, problems, digest: sim.position().digest })
}

/// Reports a name in the `focus` at the playhead that neither picture has.
fn check_focus(sim: &Simulation, second: Option<&Simulation>) -> Option<String> {
    let cue = sim.captions().cue()?;
    let unmatched = |sim: &Simulation| cue.unmatched(&sim.scene(Window::default()));
    let is_missing = |name: &&Focus| second.is_none_or(|it| unmatched(it).contains(name));
    let (name, at) = (unmatched(sim).into_iter().find(is_missing)?, show_us(sim.position().at_us));
    Some(format!("The stop at {at} has `{name}` in `focus`, but its picture does not"))
}

/// Plays a run to its end, and lists the deviations from its script and its `expect`.
fn check_to_end(sim: &mut Simulation, run: &SavedRun) -> Vec<String> {
    let end_us = run.length_us().max(sim.position().at_us);
    seek_time(sim, end_us);
    let frame = sim.frame(Window::default());
    let mut problems = verdict::omissions(sim, run, &frame, Required::AllActions);
    problems.extend(verdict::missed_violation(run, &frame));
    let violated = frame.invariants.iter().filter(|it| it.state == InvariantState::Violated);
    let violated: Vec<&str> = violated.map(|it| it.name.as_str()).collect();
    if !violated.is_empty() && !matches!(run.expect, Some(Expect::Violates(_))) {
        problems.push(format!("Invariant violated: {}", violated.join(", ")));
    }
    problems
}

/// Goes to the first caption or question of a run that was just opened.
pub fn seek_first_caption(simulation: &mut Simulation, saved: &SavedRun) {
    let first = saved.script.iter().position(|it| it.is_stop() || !it.caption.is_empty());
    let Some(index) = first else { return };
    if saved.script[index].is_stop() {
        return seek_scripted_stop(simulation, 1);
    }
    simulation.seek(Seek::Until(playback::TargetEvent::Action(index), saved.until_us), u32::MAX);
    // A caption without a command takes no step, so the seek may have gone on to the next one.
    if let ActionStatus::Done(at_us) = simulation.frame(Window::default()).script[index].state
        && at_us < simulation.position().at_us
    {
        seek_time(simulation, at_us);
    }
}
