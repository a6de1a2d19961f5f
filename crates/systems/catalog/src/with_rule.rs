//! Turns the example of a bug into the same faults on the correct protocol.
//!
//! The result is an ordinary run, so links, files and talks need to know nothing about it. Its
//! `config` names the removed bug. It has two stops: where the rule acts, and how the run ends.

mod decision;

use playback::{AppliedRule, OpensAt, Simulation};
use run_format::check::TEXT_MAX;
use run_format::{Action, Detail, Presentation, SavedRun, Trigger};
use scene::Window;
use system_api::{REMOVED_BUG_KEY, SystemEntry};
use view_model::{ActionStatus, Bug, Frame, InvariantState, InvariantStatus, ScriptAction};

use crate::decks::{Runs, seek_time};
use crate::settings::{remove_bug, set};

const OPENING: &str = "The same faults, now with the rule.";

/// The faults and requests of a run with a bug, on the correct protocol. The error is a message for
/// the user.
pub fn with_rule(example: &SavedRun) -> Result<SavedRun, String> {
    let mut broken = played(example)?;
    let broken_end = broken.frame(Window::default());
    let bug = broken_end.bug.ok_or("This run has no injected bug")?;
    // Opening a run gives each command an action of its own, as the statuses have it.
    let script = broken.save(OpensAt::Start).script;
    let hide = last_hide(example);
    let mut run = SavedRun {
        title: format!("Without the bug “{}”", bug.label),
        about: String::new(),
        questions: Vec::new(),
        source: bug.source.to_owned(),
        expect: None,
        until_us: example.length_us(),
        script: script.iter().map(|action| without_words(action, hide.as_deref())).collect(),
        presentation: Presentation { focus: None, hide },
        ..example.clone()
    };
    remove_bug(&mut run, bug);
    set(&mut run, REMOVED_BUG_KEY, bug.name);
    let mut correct = make_playable(&mut run, &broken_end.script)?;
    drop_idle_actions(&mut run.script);

    let decision = decision::find(&mut correct, &mut broken, bug)
        .ok_or("The rule makes no difference in this run")?;
    let stop_us = Trigger::after_instant_us(decision.at_us);
    let opening_us = first_caption_us(&broken_end.script).min(decision.at_us.saturating_sub(1));
    let end_us = Trigger::after_instant_us(run.until_us.max(stop_us));
    run.until_us = end_us + 1;
    // A condition waits for all actions above it, so the captions go last.
    run.script.extend([
        Action::new(Trigger::At(opening_us), "", OPENING),
        stop(stop_us, &decision.caption),
        stop(end_us, &ending(&correct, &broken_end)),
    ]);
    Ok(run)
}

/// The rule to show at the two stops of a run that [`with_rule`] has made, with the line lit that
/// the bug changes. None anywhere else.
pub fn acting_rule(
    entry: &SystemEntry,
    run: &SavedRun,
    simulation: &Simulation,
) -> Option<AppliedRule> {
    let bug = removed_bug(entry, run)?;
    let stops = simulation.stops();
    stops.here?;
    let example = Runs::of_scenario(crate::bug_example(entry, bug)?).first;
    let decision = decision::find(&mut played(run).ok()?, &mut played(&example).ok()?, bug)?;
    if stops.reached > 1 {
        // The last caption is about the rule as such, and not about one node's use of it.
        let mut rule = decision.rule?.rule;
        for line in &mut rule.lines {
            line.is_reported = line.changed_by.contains(&bug.name);
            line.values.clear();
        }
        return Some(AppliedRule { node: String::new(), rule });
    }
    // With another seed or setting, the rule may act at another time.
    let is_here = Trigger::is_same_instant(decision.at_us, simulation.position().at_us);
    decision.rule.filter(|_| is_here)
}

/// The bug whose example [`with_rule`] has turned into this run, if it has.
pub fn removed_bug(entry: &SystemEntry, run: &SavedRun) -> Option<&'static Bug> {
    match run.config.iter().find(|setting| setting.key == REMOVED_BUG_KEY) {
        Some(setting) => entry.bugs.iter().find(|bug| bug.name == setting.value),
        None => removed_bug_in_1_6(entry, &run.title),
    }
}

/// Release 1.6 named the bug only in the title. `tests/with_rule/labels-1.6.tsv` has its labels, so
/// a test fails if one is reworded and its old wording is not added here.
fn removed_bug_in_1_6(entry: &SystemEntry, title: &str) -> Option<&'static Bug> {
    let label = title.strip_prefix("Without the bug “")?.strip_suffix('”')?;
    entry.bugs.iter().find(|bug| bug.label == label)
}

/// Makes a run of [`with_rule`] an ordinary one, whose title does not say that it has no bug.
pub fn forget_removed_bug(entry: &SystemEntry, run: &mut SavedRun) {
    if removed_bug(entry, run).is_some() {
        run.title.clear();
        run.config.retain(|setting| setting.key != REMOVED_BUG_KEY);
    }
}

/// The run at its end.
pub(crate) fn played(run: &SavedRun) -> Result<Simulation, String> {
    let mut simulation = crate::open(run)?;
    seek_time(&mut simulation, run.length_us());
    Ok(simulation)
}

/// What the example hides in the end, once it has shown all that matters.
fn last_hide(example: &SavedRun) -> Option<Vec<Detail>> {
    // What a question hides is its answer.
    let actions = example.script.iter().filter(|action| action.question.is_empty());
    let mut presentations = actions.map(|action| &action.presentation).rev();
    let last = presentations.find_map(|presentation| presentation.hide.clone());
    let mut hide = last.or_else(|| example.presentation.hide.clone())?;
    hide.retain(|detail| *detail != Detail::Bug);
    Some(hide)
}

/// The action without its caption, its question and its stop.
fn without_words(action: &Action, hide: Option<&[Detail]>) -> Action {
    if action.command().is_empty() {
        idle(action.trigger.clone(), hide)
    } else {
        Action::new(action.trigger.clone(), action.command(), "")
    }
}

/// An action that only takes its turn. It has to do something, so it hides what is hidden anyway.
fn idle(trigger: Trigger, hide: Option<&[Detail]>) -> Action {
    let hide = Some(hide.unwrap_or_default().to_vec());
    Action { presentation: Presentation { focus: None, hide }, ..Action::new(trigger, "", "") }
}

/// Changes the script until all of its actions happen, and returns the run at its end. An action
/// whose condition needs the bug gets the time that it had in the example. A command that is
/// impossible without the bug is left out, and the description says so.
fn make_playable(run: &mut SavedRun, in_example: &[ScriptAction]) -> Result<Simulation, String> {
    let mut left_out = Vec::new();
    loop {
        let simulation = played(run)?;
        let statuses = simulation.frame(Window::default()).script;
        let Some(index) = statuses.iter().position(|status| done_us(status).is_none()) else {
            if !left_out.is_empty() {
                let commands = left_out.join(", ");
                run.about = shortened(&format!("With the rule, this cannot happen: {commands}."));
            }
            return Ok(simulation);
        };
        let action = &mut run.script[index];
        let after_us = done_us(&in_example[index]).map(Trigger::after_instant_us);
        let example_us = after_us.unwrap_or(u64::MAX).min(run.until_us);
        let is_due = statuses[index].state != ActionStatus::Pending;
        if is_due && !action.command().is_empty() {
            left_out.push(action.statement.clone());
            *action = idle(action.trigger.clone(), run.presentation.hide.as_deref());
        } else if action.trigger != Trigger::At(example_us) {
            action.trigger = Trigger::At(example_us);
        } else {
            return Err("The script of this run does not play without the bug".to_owned());
        }
    }
}

/// Removes the actions that do nothing, unless a condition below them has to wait for them.
fn drop_idle_actions(script: &mut Vec<Action>) {
    let mut is_awaited = false;
    for index in (0..script.len()).rev() {
        let action = &script[index];
        if is_awaited || !action.command().is_empty() {
            is_awaited |= action.at_us().is_none();
        } else {
            script.remove(index);
        }
    }
}

/// When the example has finished setting up, and begins to tell its story.
fn first_caption_us(script: &[ScriptAction]) -> u64 {
    let shown = script.iter().filter(|action| action.scripted_stop || !action.caption.is_empty());
    shown.filter_map(done_us).min().unwrap_or(0)
}

/// When an action has happened, if it has.
pub(crate) const fn done_us(action: &ScriptAction) -> Option<u64> {
    if let ActionStatus::Done(at_us) = action.state { Some(at_us) } else { None }
}

fn stop(at_us: u64, caption: &str) -> Action {
    Action { scripted_stop: true, ..Action::new(Trigger::At(at_us), "", &shortened(caption)) }
}

pub(crate) fn shortened(text: &str) -> String {
    if text.chars().count() <= TEXT_MAX {
        return text.to_owned();
    }
    text.chars().take(TEXT_MAX - 1).chain(['…']).collect()
}

/// What the rule has protected, and where the run stands at its end if there is room for that.
fn ending(correct: &Simulation, broken_end: &Frame) -> String {
    let verdict = verdict(&correct.frame(Window::default()), broken_end);
    let whole = format!("{verdict} {}", correct.status().text());
    if whole.chars().count() <= TEXT_MAX { whole } else { verdict }
}

fn verdict(end: &Frame, broken_end: &Frame) -> String {
    let is_violated = |status: &&InvariantStatus| status.state == InvariantState::Violated;
    let violated = end.invariants.iter().filter(is_violated);
    let names: Vec<String> = violated.map(|status| format!("“{}”", status.name)).collect();
    if !names.is_empty() {
        let names = names.join(" and ");
        return format!("Every invariant holds but {names}, which this rule cannot keep.");
    }
    let broken = broken_end.reported.as_ref().map(|violation| &violation.invariant);
    match end.invariants.iter().find(|status| Some(&status.name) == broken) {
        Some(kept) => format!("This time “{}” holds. {}.", kept.name, kept.statement),
        None => "No invariant is violated.".to_owned(),
    }
}
