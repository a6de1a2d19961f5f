//! Tells the author what a change of a slide's run has taken from it, or has put in doubt.

use run_format::deck::Slide;
use run_format::{Action, Authorship, SavedRun, Trigger};

use crate::workspace::SlideRuns;

/// The notice about a change from one version of the slide with this index to the next, if the author
/// should know of anything.
pub(super) fn notice(index: usize, before: &Slide, after: &Slide) -> Option<String> {
    let (old_first, old_second) = SlideRuns::of(before)?.runs;
    let (new_first, new_second) = SlideRuns::of(after)?.runs;
    let loss = if old_first.system != new_first.system {
        (!is_untouched(&old_first)).then(|| "its run of the other system".to_owned())
    } else if before.slider.is_some() && after.slider.is_none() {
        Some("its slider".to_owned())
    } else if old_second.is_some() && new_second.is_none() {
        Some("its second run".to_owned())
    } else {
        lost_commands(&old_first, &new_first).or_else(|| lost_lesson(&old_first, &new_first))
    };
    let has_unchecked_captions = unchecked(&old_first) < unchecked(&new_first);
    let number = index + 1;
    Some(match (loss, has_unchecked_captions) {
        (None, false) => return None,
        (Some(loss), false) => format!("Slide {number} has lost {loss}. Ctrl+Z takes that back"),
        (None, true) => format!(
            "Your later words on slide {number} may no longer be true. Check them under “All slides”"
        ),
        (Some(loss), true) => format!(
            "Slide {number} has lost {loss}, and your later words may no longer be true. Check them under “All slides”, or press Ctrl+Z"
        ),
    })
}

/// Whether a run is its system's default, apart from its settings.
fn is_untouched(run: &SavedRun) -> bool {
    let default = catalog::require_system(&run.system).map(|system| (system.default_run)());
    run.interventions.is_empty()
        && run.program.is_none()
        && default.is_ok_and(|default| default.script == run.script)
}

fn unchecked(run: &SavedRun) -> usize {
    run.script.iter().filter(|action| action.authorship == Authorship::Unchecked).count()
}

/// The author's faults and requests that are gone, in quotes.
fn lost_commands(before: &SavedRun, after: &SavedRun) -> Option<String> {
    let mut remaining = own_commands(after);
    let mut lost = Vec::new();
    for (command, at_us) in own_commands(before) {
        // A recording gives a time to a condition, and may move a command behind its instant.
        let is_same = |(other, other_us): &(&str, Option<u64>)| {
            *other == command
                && at_us.zip(*other_us).is_none_or(|(old, new)| Trigger::is_same_instant(old, new))
        };
        match remaining.iter().position(is_same) {
            Some(index) => _ = remaining.remove(index),
            None => lost.push(format!("“{command}”")),
        }
    }
    (!lost.is_empty()).then(|| lost.join(", "))
}

/// The author's faults and requests, with their times.
fn own_commands(run: &SavedRun) -> Vec<(&str, Option<u64>)> {
    let mut commands = Vec::new();
    for action in &run.script {
        if !action.is_generated() && !action.command().is_empty() {
            commands.push((action.command(), action.at_us()));
        }
    }
    for intervention in &run.interventions {
        commands.push((&intervention.command, Some(intervention.at_us)));
    }
    commands
}

/// The part of a lesson that a fault has cut off. Synod's own stops have a time and only a caption.
fn lost_lesson(before: &SavedRun, after: &SavedRun) -> Option<String> {
    let is_lost = |action: &&Action| {
        let stays = |other: &Action| {
            (other.command(), &other.question) == (action.command(), &action.question)
                && (!action.command().is_empty() || other.caption == action.caption)
        };
        action.is_generated() && !after.script.iter().any(stays)
    };
    let mut lost = before.script.iter().filter(is_lost);
    if let Some(fault) = lost.clone().find(|action| !action.command().is_empty()) {
        return Some(format!("“{}” and the rest of its script", fault.command()));
    }
    lost.any(|action| action.at_us().is_none() || !action.question.is_empty())
        .then(|| "the rest of its script".to_owned())
}
