//! Where the playhead of a run stands in its script.

use view_model::{ActionStatus, Frame, ScriptAction};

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
