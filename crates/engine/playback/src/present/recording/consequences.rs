//! The stops that tell a command of a slide: its consequences, and the reply if it is a request.

use run_format::check::{TEXT_MAX, clean_text};
use run_format::{Action, Authorship, DisplayNames, Intervention, SavedRun, Suspension, Trigger};
use system_api::SystemRef;
use view_model::{Finding, LaneClaim, Narration, NarrationKind, Outcome};

use super::is_own_command;
use crate::input::control::Seek;
use crate::input::error::OpenError;
use crate::observe::request::RequestStatus;
use crate::simulation::Simulation;
use crate::timeline::moves::MoveKind;

/// The times after a request at which its reply is looked for, in microseconds. After the last, a stop
/// says what the client waits for.
const REPLY_WAITS_US: [u64; 4] = [100_000, 400_000, 1_600_000, 6_400_000];

/// A stop with Synod's words, after everything that happens at this time.
pub fn generated_stop(at_us: u64, text: &str) -> Action {
    let action = Action::new(Trigger::At(Trigger::after_instant_us(at_us)), "", &caption(text));
    Action { scripted_stop: true, authorship: Authorship::Generated, ..action }
}

/// As many whole sentences of a text as a caption has room for.
fn caption(text: &str) -> String {
    let text = clean_text(text);
    let Some((end, _)) = text.char_indices().nth(TEXT_MAX) else { return text };
    let end = text[..end].rfind(". ").map_or(end, |stop| stop + 1);
    text[..end].trim_end().to_owned()
}

/// The stops of the commands with which the script ends, in order of time. `requests` are those that
/// a lesson sends later. None if the last command is not possible.
pub(super) fn of_last_commands(
    system: SystemRef,
    run: SavedRun,
    requests: Vec<Action>,
) -> Result<Option<Vec<Action>>, OpenError> {
    let (at_us, what_if) = as_what_if(run, requests);
    let mut simulation = Simulation::open(system, &what_if)?;
    simulation.seek_through_violations(Seek::To(at_us));
    let run = &simulation.timeline().playhead().run;
    if run.skipped().last().is_some_and(|skipped| skipped.index + 1 == what_if.interventions.len())
    {
        return Ok(None);
    }
    if simulation.is_on_whiteboard() {
        return Ok(Some(stop_of_move(&mut simulation).into_iter().collect()));
    }
    while !simulation.plan_consequences(u32::MAX) {}

    let planned = simulation.consequences().stops().captions();
    let outcome = simulation.consequences().outcome();
    let mut stops: Vec<Action> = planned
        .map(|(at, narration)| match outcome {
            Some(outcome) if narration.kind == NarrationKind::Outcome => summary(at.0, outcome),
            Some(_) | None => generated_stop(at.0, &narration.headline),
        })
        .collect();
    // The stop of the command itself follows it at once, before anything else at that time.
    if let Some(first) =
        stops.first_mut().filter(|first| first.at_us() == Some(Trigger::after_instant_us(at_us)))
    {
        first.trigger = Trigger::At(at_us);
    }
    let outcome = outcome.cloned();
    if let Some((reply_us, reply)) = reply(&mut simulation, at_us) {
        if outcome.as_ref().is_some_and(|outcome| adds_nothing_to(&reply, outcome)) {
            stops.pop();
        }
        if !outcome.is_some_and(|outcome| has_note_for(&reply, &outcome)) {
            let stop = generated_stop(reply_us, &reply.text);
            let index = stops.partition_point(|earlier| earlier.at_us() <= stop.at_us());
            stops.insert(index, stop);
        }
    }
    Ok(Some(stops))
}

/// The stop at the end of the move that has just begun. Going to the whiteboard needs none.
fn stop_of_move(simulation: &mut Simulation) -> Option<Action> {
    simulation.finish_move();
    let made =
        simulation.timeline().current_move().filter(|made| made.kind != MoveKind::Opening)?;
    let Narration { headline, detail, .. } = &made.narration;
    Some(generated_stop(made.last.at.0, &format!("{headline} {detail}")))
}

/// The stop of an outcome. A key note has had a stop of its own, so it is not quoted again.
fn summary(at_us: u64, outcome: &Outcome) -> Action {
    let Narration { headline, detail, .. } = outcome.narration();
    let mut notes = outcome.findings.iter().filter_map(Finding::note);
    let is_repeated = notes.any(|note| note.past.clone().finished() == detail);
    generated_stop(at_us, &if is_repeated { headline } else { outcome.text() })
}

/// The same run, in which the last commands of the script are a user's, with their time.
fn as_what_if(mut run: SavedRun, requests: Vec<Action>) -> (u64, SavedRun) {
    let at_us = run.script.last().and_then(Action::at_us).expect("the script ends with a command");
    let is_simultaneous = |action: &&Action| action.at_us() == Some(at_us);
    let last = run.script.iter().rev().take_while(is_simultaneous);
    let count = last.take_while(|action| is_own_command(action)).count();
    let commands = run.script.split_off(run.script.len() - count);

    let earlier = run.script.iter().filter(is_simultaneous);
    let steps_before = earlier.filter(|action| !action.command().is_empty()).count();
    let nth = u32::try_from(steps_before).expect("a script has few actions");
    run.interventions.retain(|intervention| intervention.at_us < at_us);
    for (command, nth) in commands.into_iter().zip(nth..) {
        run.interventions.push(Intervention { at_us, nth, command: command.statement });
    }
    run.suspension = Some(Suspension { at_us, nth, scripted_stops: u16::MAX, kept_us: Vec::new() });
    run.script.extend(requests);
    // The stops are stored with ids.
    run.names = DisplayNames::default();
    (at_us, run)
}

/// The reply to the last command with the time of its stop, if that command is a client's request.
fn reply(simulation: &mut Simulation, sent_us: u64) -> Option<(u64, RequestStatus)> {
    let mut waiting = None;
    for wait_us in REPLY_WAITS_US {
        simulation.seek_through_violations(Seek::To(sent_us + wait_us));
        let status = simulation.request()?;
        if let Some(ended_us) = status.ended_us {
            return Some((ended_us, status));
        }
        waiting = Some((sent_us + wait_us, status));
    }
    waiting
}

/// Whether the outcome of a request says only that the cluster stays as it is, or repeats the reply.
fn adds_nothing_to(reply: &RequestStatus, outcome: &Outcome) -> bool {
    if outcome.changes_nothing() || outcome.own_sentence.as_ref() == Some(&reply.text) {
        return true;
    }
    let has_failed = reply.ended_us.is_some() && !reply.has_succeeded;
    let is_one_failure = matches!(
        &outcome.claims()[..],
        [(_, LaneClaim::Failed(requests, _))] if requests.failed() == 1
    );
    has_failed && is_one_failure && outcome.lasting.is_none()
}

/// Whether a key note has a stop at the reply, and so tells in better words what the client has noted.
fn has_note_for(reply: &RequestStatus, outcome: &Outcome) -> bool {
    let mut notes = outcome.findings.iter().filter(|finding| finding.note().is_some());
    !reply.has_result && notes.any(|note| Some(note.at_us) == reply.ended_us)
}
