//! Inserts a caption, or a question and its answer, into the script at the playhead.

use playback::{OpensAt, Seek, Simulation, StopReason};
use run_format::check::{clean_text, validate};
use run_format::duration::parse_us;
use run_format::{Action, SavedRun, Trigger};
use scene::Window;
use view_model::ActionStatus;

use super::Workspace;
use crate::app::effect::{Effect, Effects};
use crate::app::player::Mode;
use crate::intent::NewPausePoint;

/// The most steps from a question to its answer.
const STEPS_MAX: u32 = 100_000;

impl Workspace {
    pub(crate) fn add_pause(&mut self, pause: &NewPausePoint, fx: &mut Effects) {
        // One microsecond later, every event of the current instant has happened.
        let at_us = self.session.at_us() + 1;
        let simulation = &mut self.session.runs.active.run.simulation;
        match fx.report(pause_points(pause, at_us).and_then(|it| insert(simulation, it))) {
            // Inserting has moved the playhead.
            None => self.session.seek(Seek::To(at_us - 1), fx),
            Some(saved) => {
                if self.reopen(saved, fx) {
                    (self.session.player.mode, self.session.player.stops_at_pause_points) =
                        (Mode::Paused, true);
                    self.session.seek(Seek::To(at_us), fx);
                    fx.notify("Pause point added");
                    fx.push(Effect::CloseDialog);
                    // Space must resume playback, not press the button that has just appeared.
                    fx.push(Effect::FocusAfterRender("stage"));
                }
            }
        }
    }
}

/// The pause points of the form with their times, earliest first.
fn pause_points(pause: &NewPausePoint, at_us: u64) -> Result<Vec<(u64, Action)>, String> {
    let [caption, question, answer] =
        [&pause.caption, &pause.question, &pause.answer].map(|it| clean_text(it));
    let captioned = |at_us, text: &str| {
        (at_us, Action { pause_point: true, ..Action::new(Trigger::At(at_us), "", text) })
    };
    match [&caption, &question, &answer].map(String::is_empty) {
        [false, true, true] => Ok(vec![captioned(at_us, &caption)]),
        [true, false, false] => {
            let delay_us =
                parse_us(pause.answer_after.trim()).map_err(|error| error.to_string())?;
            let question = Action { question, ..Action::new(Trigger::At(at_us), "", "") };
            Ok(vec![(at_us, question), captioned(at_us.saturating_add(delay_us.max(1)), &answer)])
        }
        _ => Err("Enter either a caption, or a question and its answer".to_owned()),
    }
}

/// The run with these actions in its script. Each is inserted before the first action that is still
/// pending at its time, so that it delays no condition.
fn insert(simulation: &mut Simulation, actions: Vec<(u64, Action)>) -> Result<SavedRun, String> {
    let mut saved = simulation.save(OpensAt::Start);
    for (inserted, (at_us, action)) in actions.into_iter().enumerate() {
        let mut stops = std::iter::repeat_with(|| simulation.seek(Seek::To(at_us), STEPS_MAX).stop);
        if stops.find(|stop| *stop != StopReason::Violation) == Some(StopReason::StepLimit) {
            return Err("The answer is too far ahead. Enter a shorter time".to_owned());
        }
        let script = simulation.frame(Window::default()).script;
        let past = script
            .iter()
            .take_while(|it| matches!(it.state, ActionStatus::Done(_) | ActionStatus::Refused(_)));
        saved.script.insert(past.count() + inserted, action);
        if saved.until_us != 0 {
            saved.until_us = saved.until_us.max(at_us);
        }
    }
    validate(&saved).map_err(|error| error.to_string())?;
    Ok(saved)
}
