//! Whether a run that has been played did what its author asked for.

use playback::Simulation;
use run_format::duration::show_us;
use run_format::{Action, Expect, SavedRun, Trigger};
use view_model::{ActionStatus, Frame, InvariantState, Warning};

/// The most actions that a verdict names. The plan in the report has all of them.
const REASONS_MAX: usize = 3;

/// What a run amounts to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunVerdict {
    /// It did all that it was asked, and no invariant is violated.
    Holds,
    /// An invariant is violated. That is a finding, whatever became of the rest of the script.
    Violated,
    /// The violation that it expects has not happened.
    Unexpected,
    /// It did not do all that it was asked, so it shows nothing by holding. The reason is a
    /// sentence without its full stop.
    NoVerdict(String),
}

impl RunVerdict {
    /// The verdict on a run, up to its frame at the playhead.
    pub fn of(sim: &Simulation, run: &SavedRun, frame: &Frame) -> Self {
        if frame.violation.is_some() {
            return Self::Violated;
        }
        // A caption may well wait for what need not happen. Only `expect` says that it has to come.
        let required = if run.expect.is_some() { Required::AllActions } else { Required::Commands };
        let reasons = omissions(sim, run, frame, required);
        if !reasons.is_empty() {
            return Self::NoVerdict(reasons[..reasons.len().min(REASONS_MAX)].join(". "));
        }
        // With `expect`, its author has said what the run shows.
        if run.program.is_some()
            && run.expect.is_none()
            && javascript_model::has_answered_nothing(sim.whiteboard().world())
        {
            let reason = "No request has been answered, so there was nothing to check";
            return Self::NoVerdict(reason.to_owned());
        }
        match missed_violation(run, frame) {
            None => Self::Holds,
            Some(_) if has_ended(run, frame) => Self::Unexpected,
            Some(message) => Self::NoVerdict(format!("{message}. The run has not reached its end")),
        }
    }
}

/// Which actions of a script have to happen.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Required {
    Commands,
    /// Also those that only show something.
    AllActions,
}

/// The parts of a script that did not happen.
pub(crate) fn omissions(
    sim: &Simulation,
    run: &SavedRun,
    frame: &Frame,
    required: Required,
) -> Vec<String> {
    // A warning has the cause, of which an action that waits for ever is only the effect.
    let warnings = sim.setup().warnings().into_iter().filter(Warning::withholds_verdict);
    let mut omissions: Vec<String> = warnings.map(|warning| warning.message).collect();
    if !omissions.is_empty() {
        return omissions;
    }
    // Opening the run has given each command an action of its own, as the frame has.
    let script = sim.script().actions();
    // What follows a task happens only if the audience solves it.
    let count = script.iter().position(Action::is_task).map_or(usize::MAX, |at| at + 1);
    let end_us = frame.position.at_us;
    let end = show_us(end_us);
    let is_at_shared_moment =
        run.until_us == 0 && run.position.is_some_and(|shared| shared.at_us == end_us);
    let mut is_cut_off = is_at_shared_moment || !has_ended(run, frame);
    for (status, action) in frame.script.iter().zip(script).take(count) {
        // `--until` may also end a run after its own end, and before this action.
        is_cut_off |= run.length_us() < end_us && action.at_us() > Some(end_us);
        if required == Required::Commands && action.command().is_empty() {
            continue;
        }
        let fate = match (&status.state, &action.trigger) {
            (ActionStatus::Done(_) | ActionStatus::Suspended, _) => continue,
            (ActionStatus::Refused(error), _) => format!("is refused: {error}"),
            _ if is_cut_off => continue,
            (ActionStatus::Pending, Trigger::At(_)) => {
                format!("comes after the end of the run at {end}. Set `until` to a later time")
            }
            (ActionStatus::Pending | ActionStatus::Waiting(_), _) => format!(
                "does not happen before the run ends at {end}. If it needs more time, set `until`"
            ),
        };
        // Many actions may follow at once, so their trigger would not tell them apart.
        let follows_at_once =
            matches!(&action.trigger, Trigger::When(when) if when == Trigger::IMMEDIATELY);
        if follows_at_once && !action.command().is_empty() {
            omissions.push(format!("The action “{}” {fate}", action.command()));
        } else {
            omissions.push(format!("The action {} {fate}", status.trigger));
        }
    }
    omissions
}

/// A message if the run expects a violation that it does not have.
pub fn missed_violation(run: &SavedRun, frame: &Frame) -> Option<String> {
    // Whoever has suspended the script has asked for another run than its author.
    let (Some(Expect::Violates(name)), None) = (&run.expect, &run.suspension) else { return None };
    let mut violated = frame.invariants.iter().filter(|it| it.state == InvariantState::Violated);
    if violated.any(|invariant| invariant.name.eq_ignore_ascii_case(name)) {
        return None;
    }
    Some(format!("Expected a violation of {name}, but it holds"))
}

/// A shared moment or `--until` may end a run before its script has had its time.
fn has_ended(run: &SavedRun, frame: &Frame) -> bool {
    run.length_us() <= frame.position.at_us
}
