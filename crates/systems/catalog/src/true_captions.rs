//! Ends the written captions of a run where a changed setting makes it differ from the run that they
//! were written for.

use playback::OpensAt;
use run_format::solution::reveal_point;
use run_format::{Action, Presentation, SavedRun, Trigger};
use scene::Window;

use crate::decks::seek_time;
use crate::with_rule::{done_us, played};

/// Removes the captions, questions and stops of `changed` that are not about what `written` does at
/// that moment. Both runs must have the same script. Returns whether it has removed any.
pub fn keep_true_captions(written: &SavedRun, changed: &mut SavedRun) -> bool {
    if !written.script.iter().any(has_words) {
        return false;
    }
    let (Ok(mut before), Ok(mut after), Ok(whole)) =
        (crate::open(written), crate::open(changed), played(written))
    else {
        return false;
    };
    // Opening a run gives each command an action of its own, as the statuses have it.
    let mut script = after.save(OpensAt::Start).script;
    let statuses = whole.frame(Window::default()).script;
    let time_of = |index: usize| done_us(statuses.get(index)?);

    let captioned = (0..script.len()).filter(|index| has_words(&script[*index]));
    let mut times: Vec<u64> = captioned.filter_map(time_of).collect();
    times.sort_unstable();
    let first_difference = times.into_iter().find(|at_us| {
        // A caption comes after the steps of its instant.
        seek_time(&mut before, at_us + 1);
        seek_time(&mut after, at_us + 1);
        before.position().digest != after.position().digest
    });
    let Some(differs_us) = first_difference else { return false };

    let is_true = |index: usize| time_of(index).is_some_and(|at_us| at_us < differs_us);
    let is_kept = |index: usize| match script[index].question.as_str() {
        "" => is_true(index),
        // An answer is about what follows its question.
        _ => is_true(index) && reveal_point(&script, index).is_none_or(is_true),
    };
    let removed: Vec<usize> = (0..script.len()).filter(|index| !is_kept(*index)).collect();
    for index in removed {
        let action = &mut script[index];
        // It stays, because the conditions below wait for it. Any detail may matter from here on.
        let presentation = Presentation { focus: None, hide: Some(Vec::new()) };
        let silent = Action::new(action.trigger.clone(), &action.statement, "");
        *action = Action { presentation, ..silent };
    }
    changed.script = script;
    changed.about.clear();
    changed.questions.clear();
    changed.expect = None;
    true
}

/// Gives a story a stop at its violation, if that comes after its last stop. Without one, it would
/// end on invariants that hold.
pub fn stop_at_violation(run: &mut SavedRun) {
    let silent_stop =
        |at_us| Action { scripted_stop: true, ..Action::new(Trigger::At(at_us), "", "") };
    // That of an earlier bug is no longer true.
    run.script.pop_if(|last| last.at_us().is_some_and(|at_us| *last == silent_stop(at_us)));
    let Ok(whole) = played(run) else { return };
    let frame = whole.frame(Window::default());
    let Some(violation) = &frame.violation else { return };
    let is_later = |status: &_| done_us(status).is_some_and(|at_us| violation.at_us <= at_us);
    if frame.script.iter().any(|status| status.scripted_stop && is_later(status)) {
        return;
    }
    // Opening a run gives each command an action of its own, as the statuses have it.
    run.script = whole.save(OpensAt::Start).script;
    // A new action between two others could delay the second, so an existing one is used if possible.
    if let Some(next) = frame.script.iter().position(is_later) {
        run.script[next].scripted_stop = true;
    } else {
        // What never happens would hold up the stop, which comes after the steps of its instant.
        run.script.truncate(frame.script.iter().take_while(|it| done_us(it).is_some()).count());
        run.script.push(silent_stop(violation.at_us + 1));
    }
}

fn has_words(action: &Action) -> bool {
    !action.caption.is_empty() || !action.question.is_empty()
}
