//! Inserts a caption, a question and its answer, or a task into the script at the playhead.

use catalog::decks::seek_time;
use playback::{OpensAt, Seek, Simulation, StopReason};
use run_format::alias::stored_condition;
use run_format::check::{clean_text, validate};
use run_format::duration::parse_us;
use run_format::{Action, SavedRun, Solution, Trigger, normalize};
use scene::Window;
use view_model::ActionStatus;

use crate::pane::run::Run;
use crate::session::Session;
use crate::session::player::Mode;
use crate::ui::effect::{Derived, Effect, Effects};
use crate::ui::intent::NewPausePoint;

/// The most steps from a question to its answer.
const STEPS_MAX: u32 = 100_000;
const TASK: &str = Action::TASK_PREFIX;

impl NewPausePoint {
    /// Adds it to the active run. Returns whether it did.
    pub(crate) fn add_to(&self, session: &mut Session, fx: &mut Effects) -> bool {
        // One microsecond later, every event of the current instant has happened.
        let at_us = session.at_us() + 1;
        let Some(mut run) = fx.report(self.added_to(&mut session.runs.active.run, at_us)) else {
            // Inserting has moved the playhead.
            session.seek(Seek::To(at_us - 1), fx);
            return false;
        };
        // The run gets there unseen, or the picture would pass through its start.
        seek_time(&mut run.simulation, at_us);
        session.record_change();
        session.runs.active.load_script(run);
        session.player.mode = Mode::Paused;
        session.player.stops_at_pause_points = true;
        session.seek(Seek::To(at_us), fx);
        fx.invalidate(Derived::SavedRun);
        fx.invalidate(Derived::Answers);
        fx.push(Effect::CloseDialog);
        // Space must resume playback, not press the button that has just appeared.
        fx.push(Effect::FocusAfterRender("stage"));
        true
    }

    /// The same run with this pause point. The error is a message for the user.
    fn added_to(&self, run: &mut Run, at_us: u64) -> Result<Run, String> {
        if let Some(error) = run.code_error() {
            return Err(error);
        }
        let saved = insert(&mut run.simulation, pause_points(self, at_us)?)?;
        run_format::validate(&saved).map_err(|error| error.to_string())?;
        let mut longer = Run::open(saved, run.origin)?;
        *longer.simulation.added_pause_points_mut() = run.simulation.added_pause_points().to_vec();
        longer.edited = run.edited.take();
        Ok(longer)
    }
}

/// The pause points of the form with their times, earliest first.
fn pause_points(pause: &NewPausePoint, at_us: u64) -> Result<Vec<(u64, Action)>, String> {
    let [caption, question] = [&pause.caption, &pause.question].map(|it| clean_text(it));
    let (solution, goal) = (solution(pause)?, normalize::condition(&pause.goal));
    let asked = |question, solution| {
        (at_us, Action { question, solution, ..Action::new(Trigger::At(at_us), "", "") })
    };
    let captioned = |trigger, text| Action { pause_point: true, ..Action::new(trigger, "", text) };
    match [caption.is_empty(), question.is_empty()] {
        [false, true] if solution.is_empty() && goal.is_empty() => {
            Ok(vec![(at_us, captioned(Trigger::At(at_us), &caption))])
        }
        [true, false] if !goal.is_empty() && solution.choices.is_empty() => {
            let task = format!("{TASK}{}", question.strip_prefix(TASK).unwrap_or(&question));
            let trigger = Trigger::When(stored_condition(&goal).to_owned());
            Ok(vec![asked(task, solution), (at_us, captioned(trigger, "The goal is reached."))])
        }
        [true, false] if !goal.is_empty() => Err("A task has no choices. Remove them".to_owned()),
        [true, false] if question.starts_with(TASK) || !solution.hint.is_empty() => {
            Err("Enter the condition that solves the task".to_owned())
        }
        [true, false] if solution.explanation().is_some() => {
            let delay_us =
                parse_us(pause.answer_after.trim()).map_err(|error| error.to_string())?;
            let answer_us = at_us.saturating_add(delay_us.max(1));
            let mut answer = Action::new(Trigger::At(answer_us), "", "");
            answer.solution.reveals = true;
            Ok(vec![asked(question, solution), (answer_us, answer)])
        }
        _ => Err("Enter either a caption, or a question and its answer".to_owned()),
    }
}

fn solution(pause: &NewPausePoint) -> Result<Solution, String> {
    let typed: Vec<String> = pause.choices.iter().map(|it| clean_text(it)).collect();
    let choices: Vec<String> = typed.iter().filter(|it| !it.is_empty()).cloned().collect();
    let correct = choices.iter().position(|it| Some(it) == typed.get(pause.correct));
    if correct.is_none() && !choices.is_empty() {
        return Err("Mark the correct choice".to_owned());
    }
    let [answer, hint] = [&pause.answer, &pause.hint].map(|it| clean_text(it));
    Ok(Solution { answer, choices, correct, hint, reveals: false })
}

/// The run with these actions in its script. Each is inserted before the first action that is still
/// pending at its time, so that it delays no condition.
fn insert(simulation: &mut Simulation, actions: Vec<(u64, Action)>) -> Result<SavedRun, String> {
    let mut saved = simulation.save(OpensAt::Start);
    let times: Vec<u64> = actions.iter().map(|(at_us, _)| *at_us).collect();
    for (inserted, (at_us, action)) in actions.into_iter().enumerate() {
        let mut stops = std::iter::repeat_with(|| simulation.seek(Seek::To(at_us), STEPS_MAX).stop);
        if stops.find(|stop| *stop != StopReason::Violation) == Some(StopReason::StepLimit) {
            return Err("The answer is too far ahead. Enter a shorter time".to_owned());
        }
        let script = simulation.frame(Window::default()).script;
        let past = script
            .iter()
            .take_while(|it| matches!(it.state, ActionStatus::Done(_) | ActionStatus::Refused(_)));
        let past = past.count();
        if action.is_task() && saved.suspension.is_some() {
            return Err("A task cannot be added while the script is suspended".to_owned());
        }
        // An action with a condition waits for all above it, and holds up the conditions below it.
        if matches!(action.trigger, Trigger::When(_)) && past < script.len() {
            return Err("A task must come after the last action of the script".to_owned());
        }
        saved.script.insert(past + inserted, action);
        if saved.until_us != 0 {
            saved.until_us = saved.until_us.max(at_us);
        }
    }
    saved.suspension.iter_mut().for_each(|it| it.kept_us.extend(&times));
    validate(&saved).map_err(|error| error.to_string())?;
    simulation.added_pause_points_mut().extend(times);
    Ok(saved)
}
