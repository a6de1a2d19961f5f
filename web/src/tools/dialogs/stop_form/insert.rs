//! Inserts a caption, a question and its answer, or a task into the script at the playhead.

use catalog::decks::{seek_action, seek_time};
use playback::{OpensAt, Seek};
use run_format::check::{clean_text, validate};
use run_format::solution::{answer_points, last_question, reveal_point};
use run_format::{Action, Authorship, SavedRun, Solution, Trigger, normalize};
use scene::Window;
use view_model::ActionStatus;

use crate::pane::run::Run;
use crate::session::Session;
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::NewStop;

/// The most steps within an instant.
const STEPS_MAX: u32 = 100_000;
const TASK: &str = Action::TASK_PREFIX;

/// Where a new stop goes.
#[derive(Clone, Copy)]
struct Place {
    /// Its index in the script.
    index: usize,
    at_us: u64,
}

impl NewStop {
    /// Adds it to the active run. Returns whether it did.
    pub(crate) fn add_to(&self, session: &mut Session, fx: &mut Effects) -> bool {
        let Some(run) = fx.report(self.added_to(&session.runs.active.run)) else { return false };
        session.record_change();
        session.load_script(run, fx);
        fx.push(Effect::CloseDialog);
        // Space must resume playback, not press the button that has just appeared.
        fx.push(Effect::FocusAfterRender("stage"));
        true
    }

    /// The same run with this stop, and waiting at it. The error is a message for the user.
    fn added_to(&self, run: &Run) -> Result<Run, String> {
        if let Some(error) = run.code_error() {
            return Err(error);
        }
        let mut saved = run.simulation.save(OpensAt::Start);
        let answer_at = self.answer_at.filter(|_| !self.question.trim().is_empty());
        let mut place = place(run, &saved, answer_at)?;
        let actions = scripted_stops(self, place.at_us)?;
        match generated_stop_here(run).filter(|_| actions[0].question.is_empty()) {
            // A second stop would have the same picture.
            Some(generated) => {
                place = generated;
                let stop = &mut saved.script[place.index];
                stop.caption.clone_from(&actions[0].caption);
                stop.authorship = Authorship::Own;
                validate(&saved).map_err(|error| error.to_string())?;
            }
            None => insert(&mut saved, place, actions, answer_at)?,
        }

        let mut longer = Run { edited: run.edited.clone(), ..Run::open(saved, run.origin)? };
        let simulation = &mut longer.simulation;
        *simulation.added_stops_mut() = run.simulation.added_stops().to_vec();
        simulation.added_stops_mut().push(place.at_us);
        // The run gets there unseen, or the picture would pass through its start.
        seek_action(simulation, place.index, place.at_us);
        Ok(longer)
    }
}

/// The stop at the playhead, if Synod has written its caption.
fn generated_stop_here(run: &Run) -> Option<Place> {
    let index = run.simulation.frame(Window::default()).scripted_stop?;
    let stop = &run.simulation.script().actions()[index];
    let at_us = run.simulation.position().at_us;
    (stop.is_generated() && stop.question.is_empty()).then_some(Place { index, at_us })
}

/// The place at the playhead, or at the stop before it if this one is to show the answer.
fn place(run: &Run, saved: &SavedRun, answer_at: Option<usize>) -> Result<Place, String> {
    let mut copy = Run::open(saved.clone(), run.origin)?.simulation;
    let here = run.simulation.frame(Window::default()).scripted_stop;
    let mut at_us = run.simulation.position().at_us;
    let mut after = here;
    if let Some(index) = here.filter(|_| here == answer_at) {
        seek_action(&mut copy, index, at_us);
        copy.seek(Seek::PreviousStop, STEPS_MAX);
        at_us = copy.position().at_us;
        after = copy.frame(Window::default()).scripted_stop;
    }
    // Actions of one time happen in the order of the script, so this one precedes a fault that was
    // entered at the same stop. An intervention has no place in that order.
    if let Some(index) = after
        && saved.script[index].at_us() == Some(at_us)
        && saved.interventions.iter().all(|intervention| intervention.at_us != at_us)
    {
        return Ok(Place { index: index + 1, at_us });
    }
    // One microsecond later, every event of this instant has happened. The stop goes below
    // the actions up to there, so that it delays no condition.
    seek_time(&mut copy, at_us);
    let script = copy.frame(Window::default()).script;
    let past = script.iter().take_while(|action| {
        matches!(action.state, ActionStatus::Done(_) | ActionStatus::Refused(_))
    });
    Ok(Place { index: past.count(), at_us: at_us + 1 })
}

/// The actions of the form: a stop, and for a task also its goal.
fn scripted_stops(pause: &NewStop, at_us: u64) -> Result<Vec<Action>, String> {
    let [caption, question] = [&pause.caption, &pause.question].map(|it| clean_text(it));
    let (solution, goal) = (solution(pause)?, normalize::condition(&pause.goal));
    let asked = |question, solution| Action {
        question,
        solution,
        ..Action::new(Trigger::At(at_us), "", "")
    };
    let captioned =
        |trigger, text| Action { scripted_stop: true, ..Action::new(trigger, "", text) };
    match [caption.is_empty(), question.is_empty()] {
        [false, true] if solution.is_empty() && goal.is_empty() => {
            Ok(vec![captioned(Trigger::At(at_us), &caption)])
        }
        [true, false] if !goal.is_empty() && solution.choices.is_empty() => {
            let task = format!("{TASK}{}", question.strip_prefix(TASK).unwrap_or(&question));
            let trigger = Trigger::When(goal);
            Ok(vec![asked(task, solution), captioned(trigger, "The goal is reached.")])
        }
        [true, false] if !goal.is_empty() => {
            Err("A challenge has no choices. Remove them".to_owned())
        }
        [true, false] if question.starts_with(TASK) || !solution.hints.is_empty() => {
            Err("Enter the condition that solves the challenge".to_owned())
        }
        [true, false] if solution.explanation().is_some() => Ok(vec![asked(question, solution)]),
        _ => Err("Enter either a caption, or a question and its answer".to_owned()),
    }
}

fn solution(pause: &NewStop) -> Result<Solution, String> {
    let typed: Vec<String> = pause.choices.iter().map(|it| clean_text(it)).collect();
    let choices: Vec<String> = typed.iter().filter(|it| !it.is_empty()).cloned().collect();
    let correct = choices.iter().position(|it| Some(it) == typed.get(pause.correct));
    if correct.is_none() && !choices.is_empty() {
        return Err("Mark the correct choice".to_owned());
    }
    let [answer, hint] = [&pause.answer, &pause.hint].map(|it| clean_text(it));
    let hints = Vec::from_iter(Some(hint).filter(|hint| !hint.is_empty()));
    Ok(Solution { answer, choices, correct, hints, ..Solution::default() })
}

/// Puts these actions into the script. `answer_at` is the index that the stop with the answer has
/// without them.
fn insert(
    run: &mut SavedRun,
    Place { index, at_us }: Place,
    actions: Vec<Action>,
    answer_at: Option<usize>,
) -> Result<(), String> {
    let is_task = actions[0].is_task();
    if is_task && run.suspension.is_some() {
        return Err("A challenge cannot be added while the script is suspended".to_owned());
    }
    // Its goal waits for all actions above it, and holds up the conditions below it.
    if is_task && index < run.script.len() {
        return Err("A challenge must come after the last action of the script".to_owned());
    }
    if !actions[0].question.is_empty() {
        take_answer_stop(&mut run.script, index);
    }
    run.script.splice(index..index, actions);
    if let Some(chosen) = answer_at.filter(|_| !is_task) {
        for stop in answer_points(&run.script, index).collect::<Vec<_>>() {
            let action = &mut run.script[stop];
            // A stop that has nothing but an answer would be empty without it.
            if !action.caption.is_empty() {
                action.solution.reveals = stop == chosen + 1;
            }
        }
    }
    if is_task {
        // Its solution needs time to take effect. A run that is long already has slow timers.
        run.until_us = run.length_us().max(at_us + at_us.max(SavedRun::DEFAULT_UNTIL_US));
    } else if run.until_us != 0 {
        run.until_us = run.until_us.max(at_us + 1);
    }
    if let Some(suspension) = &mut run.suspension {
        suspension.kept_us.push(at_us);
    }
    validate(run).map_err(|error| error.to_string())
}

/// Prepares a script for a question at this index. The answer to the question before it has to come
/// before it, which may be too early.
fn take_answer_stop(script: &mut [Action], index: usize) {
    let Some(earlier) = index.checked_sub(1).and_then(|last| last_question(script, last)) else {
        return;
    };
    let Some(answer) = reveal_point(script, earlier).filter(|answer| index <= *answer) else {
        return;
    };
    // A stop that has nothing but an answer would be empty without it.
    script[answer].solution.reveals &= script[answer].caption.is_empty();
    script[earlier].authorship = Authorship::Unchecked;
}
