//! Where the playhead of a run stands in its script.

use catalog::decks::pause_points_reached;
use playback::NextPausePoint;
use run_format::{Arrangement, Trigger};
use view_model::{ActionStatus, Frame, ScriptAction, TaskState};

use super::Pane;

/// How many steps the page looks ahead for the next pause point.
const LOOKAHEAD_STEPS: u32 = 4_000;

impl Pane {
    pub(crate) fn find_next_pause_point(&self) -> NextPausePoint {
        self.run.simulation.next_pause_point(LOOKAHEAD_STEPS)
    }

    /// The time of the next stop in microseconds, if that is a generated one.
    pub(crate) fn next_generated_stop_us(&self) -> Option<u64> {
        self.run.simulation.next_generated_stop_us(LOOKAHEAD_STEPS)
    }

    pub(crate) fn has_open_task(&self) -> bool {
        open_task(&self.data.frame).is_some()
    }

    pub(crate) fn task_state(&self) -> Option<TaskState> {
        self.run.simulation.script().task().map(|task| task.state)
    }

    /// Whether the script has a pause point that only a return to it can reach.
    pub(crate) fn has_suspended_pause_point(&self) -> bool {
        let script = &self.data.frame.script;
        script.iter().any(|action| action.pause_point && action.state == ActionStatus::Suspended)
    }

    pub(crate) fn has_pause_points(&self) -> bool {
        let frame = &self.data.frame;
        frame.what_if.is_some() || frame.script.iter().any(|action| action.pause_point)
    }

    pub(crate) fn pause_points_passed(&self) -> usize {
        pause_points_reached(&self.data.frame).0
    }

    /// The arrangements that the script has chosen so far. One at time 0 applies from the start.
    pub(crate) fn scripted_arrangements(&self) -> impl Iterator<Item = Arrangement> {
        let script = self.run.saved.script.iter().zip(&self.data.frame.script);
        let done = script.filter(|(action, status)| {
            matches!(status.state, ActionStatus::Done(_)) || action.trigger == Trigger::At(0)
        });
        done.filter_map(|(action, _)| action.view())
    }
}

/// The question at the playhead.
pub(crate) fn question(frame: &Frame) -> Option<&str> {
    frame
        .pause_point
        .map(|at| frame.script[at].question.as_str())
        .filter(|question| !question.is_empty())
}

/// The task that the user is solving: that of the last pause point reached, if it sets one.
pub(crate) fn open_task(frame: &Frame) -> Option<&str> {
    let last =
        frame.script.iter().filter(|it| it.pause_point).take_while(|it| is_done(it)).last()?;
    last.is_task.then_some(&last.question)
}

const fn is_done(action: &ScriptAction) -> bool {
    matches!(action.state, ActionStatus::Done(_))
}
