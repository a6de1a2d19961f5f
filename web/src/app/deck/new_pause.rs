//! "Add a pause here": a caption, or a question and its answer, at the playhead.

use playback::{OpensAt, Simulation, Stop, Travel};
use run_format::check::{tidy_text, validate};
use run_format::duration::{parse_us, show_us};
use run_format::{Action, SavedRun, Trigger};
use scene::Window;
use view_model::PlanState;

use crate::app::act::text_notice;
use crate::app::{App, Dialog, Notice};
use crate::intent::NewPause;
use crate::ports::document;
use crate::stage::Slot;

/// The most steps from a question to its answer.
const STEPS_MAX: u32 = 100_000;
/// The suggested time to the answer is at least this long, so that the audience sees it develop.
const ANSWER_US_MIN: u64 = 50_000;

impl App {
    /// Opens the form. It suggests showing an answer soon after the next key event.
    pub(in crate::app) fn ask_for_pause(&mut self) {
        self.pause();
        // The first run of a comparison has the captions.
        self.turn_to(Slot::First);
        let lab = &mut self.pane.run.lab;
        let now_us = lab.position().at_us;
        let next_us = lab.outlook(playback::Pace::STEPS_AHEAD).at_us.min(now_us + 60_000_000);
        let after_us =
            next_us.saturating_sub(now_us).next_multiple_of(ANSWER_US_MIN) + ANSWER_US_MIN;
        self.presenting.answer_after = show_us(after_us);
        self.dialog = Some(Dialog::NewPause);
    }

    pub(super) fn add_pause(&mut self, pause: &NewPause) {
        let lab = &mut self.pane.run.lab;
        // One microsecond later, every event of this instant has happened.
        let at_us = lab.position().at_us + 1;
        let changed = actions(pause, at_us).and_then(|actions| with_actions(lab, actions));
        match changed {
            Err(why) => {
                self.go(Travel::To(at_us - 1));
                self.notice = Some(Notice::Text(why.into()));
            }
            Ok(saved) => {
                if self.reopen(saved) {
                    (self.player.playing, self.player.pause_points) = (false, true);
                    self.go(Travel::To(at_us));
                    self.notice = Some(text_notice("Pause point added"));
                    document::close_dialog();
                    // Space must play on, not press the button that has appeared.
                    self.focus.request("stage");
                }
            }
        }
    }
}

/// The pause points of the form with their times, earliest first.
fn actions(pause: &NewPause, at_us: u64) -> Result<Vec<(u64, Action)>, String> {
    let [caption, question, answer] =
        [&pause.caption, &pause.question, &pause.answer].map(|it| tidy_text(it));
    let says = |at_us, text: &str| {
        (at_us, Action { pause_point: true, ..Action::new(Trigger::At(at_us), "", text) })
    };
    match [&caption, &question, &answer].map(String::is_empty) {
        [false, true, true] => Ok(vec![says(at_us, &caption)]),
        [true, false, false] => {
            let after_us = parse_us(pause.answer_after.trim()).map_err(|why| why.to_string())?;
            let asks = Action { ask: question, ..Action::new(Trigger::At(at_us), "", "") };
            Ok(vec![(at_us, asks), says(at_us.saturating_add(after_us.max(1)), &answer)])
        }
        _ => Err("Enter either a caption, or a question and its answer".to_owned()),
    }
}

/// The run with these actions in its script. Each goes before the first action that is still ahead
/// at its time, so it delays no condition.
fn with_actions(lab: &mut Simulation, actions: Vec<(u64, Action)>) -> Result<SavedRun, String> {
    let mut saved = lab.saved(OpensAt::Start);
    for (added, (at_us, action)) in actions.into_iter().enumerate() {
        let mut stops = std::iter::repeat_with(|| lab.travel(Travel::To(at_us), STEPS_MAX).stop);
        if stops.find(|stop| *stop != Stop::Violation) == Some(Stop::Budget) {
            return Err("The answer is too far ahead. Enter a shorter time".to_owned());
        }
        let plan = lab.frame(Window::default()).plan;
        let is_over =
            |it: &&view_model::Plan| matches!(it.state, PlanState::Done(_) | PlanState::Refused(_));
        saved.script.insert(plan.iter().take_while(is_over).count() + added, action);
        if saved.until_us != 0 {
            saved.until_us = saved.until_us.max(at_us);
        }
    }
    validate(&saved).map_err(|why| why.to_string())?;
    Ok(saved)
}
