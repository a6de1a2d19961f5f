//! Plays a slide without a browser, from pause point to pause point at the speed Auto.

use lab::{
    AtPausePoints, Companion, Frame, InvariantState, NextPausePoint, Pace, PlanState, Simulation,
    Stop, Travel, Warning, Window,
};
use run_format::duration::show_us;
use run_format::{Action, Expect, SavedRun, Trigger};

use super::Runs;

const FRAME_MS: u32 = 50;
/// How long the speaker talks at a pause point: longer than any caption takes to read.
const TALK_MS: u32 = 30_000;
/// A step that plays for longer than this is finished by seeking.
const STEP_MS_MAX: u32 = 600_000;
/// How many steps to look ahead for the next pause point.
const STEPS_AHEAD: u32 = 200_000;
/// The length of a run that sets none.
const UNTIL_US: u64 = 10_000_000;

/// The way to one pause point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The caption or question there.
    pub text: String,
    /// Its simulated time, in microseconds.
    pub at_us: u64,
    /// The longest time for which the run plays on the way without stopping, in milliseconds.
    pub plays_ms: u32,
}

/// The result of playing a slide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rehearsal {
    /// The pause points that were reached.
    pub steps: Vec<Step>,
    /// What differs from the plan; empty if the slide works.
    pub problems: Vec<String>,
    /// The digest at the end of the first run.
    pub digest: String,
}

/// How many pause points a run has reached, and how many it has.
pub fn pause_points_reached(frame: &Frame) -> (usize, usize) {
    let points = || frame.plan.iter().enumerate().filter(|(_, plan)| plan.pause_point);
    let done = points().filter(|(_, plan)| matches!(plan.state, PlanState::Done(_))).count();
    // A pause point with a question is not done while the run waits at it.
    let here = frame.pause_point.map_or(0, |at| points().filter(|(index, _)| *index <= at).count());
    (done.max(here), points().count())
}

/// Seeks forward to the pause point of this number, counted from 1, or to the last one that the run
/// reaches. It gives up at one that is very far ahead, so that the page stays responsive.
pub fn seek_pause_point(lab: &mut dyn Simulation, number: usize) {
    while pause_points_reached(&lab.frame(Window::default())).0 < number
        && matches!(lab.next_pause_point(STEPS_AHEAD), NextPausePoint::At(_))
    {
        if !matches!(seek(lab, Travel::NextPausePoint), Stop::PausePoint | Stop::Violation) {
            return;
        }
    }
}

/// Seeks to a time, through any violation.
pub fn seek_time(lab: &mut dyn Simulation, at_us: u64) {
    while seek(lab, Travel::To(at_us)) == Stop::Violation {}
}

fn has_next(lab: &mut dyn Simulation) -> bool {
    matches!(lab.next_pause_point(STEPS_AHEAD), NextPausePoint::At(_) | NextPausePoint::Far)
}

fn seek(lab: &mut dyn Simulation, travel: Travel) -> Stop {
    let mut stops = std::iter::repeat_with(|| lab.travel(travel, STEPS_AHEAD).stop);
    stops.find(|stop| *stop != Stop::Budget).unwrap_or(Stop::Reached)
}

/// Plays the runs of a slide from this time to their end.
pub fn rehearse(runs: &Runs, start_us: u64) -> Result<Rehearsal, String> {
    let (mut lab, mut beside) = runs.open()?;
    let mut skipped = 0;
    if start_us != 0 {
        std::iter::once(&mut lab)
            .chain(&mut beside)
            .for_each(|it| seek_time(it.as_mut(), start_us));
        skipped = pause_points_reached(&lab.frame(Window::default())).0;
    }
    let ahead = if beside.is_some() { Pace::STEPS_AHEAD_OF_TWO } else { Pace::STEPS_AHEAD };
    let mut pace = Pace::new(lab.as_mut(), 0.0, ahead);
    let mut other_pace = beside.as_mut().map(|lab| Pace::new(lab.as_mut(), 0.0, ahead));
    let (mut steps, mut now_ms, mut plays_ms) = (Vec::new(), 0.0, 0);
    while has_next(lab.as_mut()) {
        now_ms += f64::from(TALK_MS);
        let stopped = (FRAME_MS..STEP_MS_MAX).step_by(FRAME_MS as usize).find_map(|passed_ms| {
            now_ms += f64::from(FRAME_MS);
            let both = other_pace.as_mut().zip(beside.as_mut());
            let companion = both.map(|(pace, lab)| Companion { pace, lab: lab.as_mut() });
            let (times, pause) = ((now_ms, f64::from(FRAME_MS)), AtPausePoints::Pause);
            let stop = pace.advance(lab.as_mut(), companion, times, pause, &mut || true)?;
            Some((passed_ms, stop))
        });
        let (passed_ms, stop) =
            stopped.unwrap_or_else(|| (STEP_MS_MAX, seek(lab.as_mut(), Travel::NextPausePoint)));
        plays_ms = plays_ms.max(passed_ms);
        let frame = lab.frame(Window::default());
        let is_new = skipped + steps.len() < pause_points_reached(&frame).0;
        if let Some(plan) = frame.pause_point.filter(|_| is_new).map(|at| &frame.plan[at]) {
            let text = if plan.ask.is_empty() { &plan.caption } else { &plan.ask }.clone();
            let plays_ms = std::mem::take(&mut plays_ms);
            steps.push(Step { text, at_us: frame.position.at_us, plays_ms });
        } else if !matches!(stop, Stop::Violation | Stop::PausePoint) {
            break;
        }
    }
    let mut problems = finish(lab.as_mut(), &runs.first);
    if let Some((lab, run)) = beside.as_mut().zip(runs.second.as_ref()) {
        problems.extend(finish(lab.as_mut(), run).iter().map(|it| format!("Second run: {it}")));
    }
    Ok(Rehearsal { steps, problems, digest: lab.position().digest })
}

/// Plays a run to its end, and lists what differs from its plan.
fn finish(lab: &mut dyn Simulation, run: &SavedRun) -> Vec<String> {
    let until_us = if run.until_us == 0 { UNTIL_US } else { run.until_us };
    let end_us = until_us.max(lab.position().at_us);
    seek_time(lab, end_us);
    let frame = lab.frame(Window::default());
    // What follows a task happens only if the audience solves it.
    let planned = run.script.iter().position(Action::is_task).map_or(usize::MAX, |at| at + 1);
    let plan = frame.plan.iter().zip(&run.script).take(planned);
    let missed = plan.filter_map(|(plan, action)| {
        let (trigger, end) = (&plan.trigger, show_us(end_us));
        match (&plan.state, &action.trigger) {
            (PlanState::Done(_), _) => None,
            (PlanState::Refused(why), _) => Some(format!("The action {trigger} is refused: {why}")),
            (PlanState::Ahead, Trigger::At(_)) => Some(format!(
                "The action {trigger} comes after the end of the run at {end}. Set `until` to a later time"
            )),
            (PlanState::Ahead | PlanState::Waits(_), _) => Some(format!(
                "The action {trigger} does not happen before the run ends at {end}. If it needs more time, set `until`"
            )),
        }
    });
    let violated = frame.invariants.iter().filter(|it| it.state == InvariantState::Violated);
    let violated: Vec<&str> = violated.map(|it| it.name.as_str()).collect();
    let verdict = match &run.expect {
        Some(Expect::Breaks(name)) => (!violated.iter().any(|it| it.eq_ignore_ascii_case(name)))
            .then(|| format!("Expected a violation of {name}, but it holds")),
        Some(Expect::Holds) | None => {
            (!violated.is_empty()).then(|| format!("Invariant violated: {}", violated.join(", ")))
        }
    };
    let mut problems: Vec<String> = missed.chain(verdict).collect();
    if problems.is_empty() && run.expect.is_some() {
        let unknown = lab.warnings().into_iter().filter(Warning::fails_expectation);
        problems.extend(unknown.map(|warning| warning.message));
    }
    problems
}
