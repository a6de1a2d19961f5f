//! Gives a slide the faults and requests of its author as lines of its script, with their stops.

use run_format::deck::{Content, Slide, StripLane};
use run_format::{Action, Detail, SavedRun, Suspension, Trigger};

const SECOND_RUN: &str = "Second run: ";
/// It is not written again after a change of the run, so it says nothing that could become false.
const OPENING: &str = "This is the cluster before we do anything to it.";

/// Writes the interventions of a slide's own runs into their scripts: see [`playback::record`].
/// `before` are the runs that the slide had. The error is a message for the user.
pub fn record(
    slide: &mut Slide,
    before: Option<&(SavedRun, Option<SavedRun>)>,
) -> Result<(), String> {
    let Content::Run(runs) = &mut slide.content else { return Ok(()) };
    let (first, second) = &mut **runs;
    let recorded = record_run(first, before.map(|(first, _)| first))?;
    let old_first = std::mem::replace(first, recorded);
    if let Some(second) = second {
        // A second run that has just been opened has its script from the first.
        let before = before.map(|(first, second)| second.as_ref().unwrap_or(first));
        let recorded = record_run(second, before)?;
        repeat_stops(first, &old_first, &recorded, second);
        *second = recorded;
    }
    if old_first.suspension.is_some() && first.suspension.is_none() {
        if !starts_in_mid_story(first, slide.start_us) {
            add_opening(first, &old_first, slide.start_us);
        }
        // An outcome has a strip, which a stop of a script shows only if its slide asks for it.
        slide.strip.get_or_insert(StripLane::Main);
    }
    Ok(())
}

/// Like [`record`], for a new slide with the run of a playground, in which nothing is suspended.
pub fn record_free_run(slide: &mut Slide) -> Result<(), String> {
    let mut ready_us = 0;
    for run in slide.own_runs_mut() {
        let entry = crate::require_system(&run.system)?;
        ready_us = entry.system.spec().playground.map_or(0, |playground| playground.ready_us);
        entry.title.clone_into(&mut run.title);
        if crate::open(run)?.faults().membership().is_some() {
            run.presentation.hide.get_or_insert_default().push(Detail::Spares);
        }
        let kept_us = run.script.iter().filter_map(Action::at_us).collect();
        run.suspension = run.interventions.first().map(|first| Suspension {
            at_us: first.at_us,
            nth: first.nth,
            // A caption at the time of a fault is always from before it.
            scripted_stops: u16::MAX,
            kept_us,
        });
    }
    record(slide, None)?;
    // The audience need not watch the cluster start, unless the author has acted by then.
    let script = slide.own_runs_mut().flat_map(|run| &run.script);
    let stops_us = script.filter(|action| action.is_stop()).filter_map(Action::at_us);
    let first_stop_us = stops_us.min().unwrap_or(u64::MAX);
    slide.start_us = ready_us.min(first_stop_us.saturating_sub(1));
    Ok(())
}

/// Whether something has been done to the cluster before this start, apart from setting it up.
fn starts_in_mid_story(run: &SavedRun, start_us: u64) -> bool {
    let playground = crate::find(&run.system).and_then(|entry| entry.system.spec().playground);
    let ready_us = playground.map_or(0, |playground| playground.ready_us);
    let commands = run.script.iter().filter(|action| !action.command().is_empty());
    commands.filter_map(Action::at_us).any(|at_us| (ready_us..start_us).contains(&at_us))
}

/// Adds a stop before the first new command, if the slide would otherwise open with that command.
fn add_opening(run: &mut SavedRun, old: &SavedRun, start_us: u64) {
    let is_new_command = |action: &Action| {
        !action.command().is_empty() && !action.is_generated() && !old.script.contains(action)
    };
    let mut before_stops = run.script.iter().take_while(|action| !action.is_stop());
    if let Some(index) = before_stops.position(is_new_command)
        && let Some(at_us) = run.script[index].at_us()
        && start_us < at_us
    {
        let mut stop = playback::generated_stop(at_us, OPENING);
        stop.trigger = Trigger::At(at_us);
        // It is about all nodes, so none is dimmed.
        stop.presentation.focus = Some(Vec::new());
        run.script.insert(index, stop);
    }
}

fn record_run(run: &SavedRun, before: Option<&SavedRun>) -> Result<SavedRun, String> {
    let system = crate::require_system(&run.system)?.system;
    playback::record(system, run, before).map_err(|error| error.to_string())
}

/// Repeats the generated stops of a comparison's second run in its first, because a talk waits only at
/// the stops of that one.
fn repeat_stops(
    first: &mut SavedRun,
    old_first: &SavedRun,
    second: &SavedRun,
    old_second: &SavedRun,
) {
    let is_stop = |action: &&Action| action.is_generated() && action.scripted_stop;
    for stop in old_second.script.iter().filter(is_stop).filter(|stop| !has_stop(second, stop)) {
        let copy = labelled(stop);
        first.script.retain(|action| !is_same_stop(action, &copy));
    }
    for stop in second.script.iter().filter(is_stop) {
        let copy = labelled(stop);
        // The author may have dropped or reworded the copy of an older stop.
        let is_wanted = !has_stop(old_second, stop) || has_stop(old_first, &copy);
        if let Some(at_us) = stop.at_us()
            && is_wanted
            && !has_stop(first, stop)
            && !has_stop(first, &copy)
        {
            // An open action holds up the conditions below it, so the stop goes below all of them.
            let is_earlier = |action: &Action| action.at_us().is_none_or(|own_us| own_us <= at_us);
            let index = first.script.iter().rposition(is_earlier).map_or(0, |last| last + 1);
            first.script.insert(index, copy);
            first.until_us = first.until_us.max(at_us + 1);
        }
    }
}

fn labelled(stop: &Action) -> Action {
    let copy = playback::generated_stop(0, &format!("{SECOND_RUN}{}", stop.caption));
    Action { trigger: stop.trigger.clone(), ..copy }
}

fn has_stop(run: &SavedRun, stop: &Action) -> bool {
    run.script.iter().any(|action| is_same_stop(action, stop))
}

fn is_same_stop(one: &Action, other: &Action) -> bool {
    (&one.trigger, &one.caption) == (&other.trigger, &other.caption)
}
