//! The stops that tell a command of a slide: its consequences, and the reply if it is a request.

use run_format::check::{TEXT_MAX, clean_text};
use run_format::{Action, Authorship, DisplayNames, Intervention, SavedRun, Suspension, Trigger};
use system_api::SystemRef;
use view_model::{Finding, Narration, NarrationKind, Outcome};

use super::is_own_command;
use crate::input::control::Seek;
use crate::input::error::OpenError;
use crate::simulation::Simulation;

/// The times after a request at which its reply is looked for, in microseconds. After the last, a stop
/// says what the client waits for.
const REPLY_WAITS_US: [u64; 4] = [100_000, 400_000, 1_600_000, 6_400_000];

/// A stop with Synod's words, after everything that happens at this time.
pub fn generated_stop(at_us: u64, text: &str) -> Action {
    let action = Action::new(Trigger::At(Trigger::after_instant_us(at_us)), "", &caption(text));
    Action { pause_point: true, authorship: Authorship::Generated, ..action }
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
    let changes_nothing = outcome.is_some_and(|outcome| outcome.changes_nothing());
    if let Some(reply) = reply(&mut simulation, at_us) {
        // That the cluster stays as it is, is no outcome of a request. Its reply is.
        if changes_nothing {
            stops.pop();
        }
        let index = stops.partition_point(|stop| stop.at_us() <= reply.at_us());
        stops.insert(index, reply);
    }
    Ok(Some(stops))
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
    run.suspension = Some(Suspension { at_us, nth, pause_points: u16::MAX, kept_us: Vec::new() });
    run.script.extend(requests);
    // The stops are stored with ids.
    run.names = DisplayNames::default();
    (at_us, run)
}

/// The stop with the reply to the last command, if that is a client's request.
fn reply(simulation: &mut Simulation, sent_us: u64) -> Option<Action> {
    let mut stop = None;
    for wait_us in REPLY_WAITS_US {
        simulation.seek_through_violations(Seek::To(sent_us + wait_us));
        let status = simulation.request()?;
        stop = Some(generated_stop(status.ended_us.unwrap_or(sent_us + wait_us), &status.text));
        if status.ended_us.is_some() {
            break;
        }
    }
    stop
}
