//! Makes the slide that continues the run of another.
//!
//! Invariant: it has the same run, and none of the other's words.

use std::collections::BTreeSet;

use run_format::deck::Slide;
use run_format::{Action, SavedRun};

use super::{Walk, drop_stops, editable};
use crate::decks::Runs;

/// The slide that starts where this one ends, with its title, names and faults, and without any stop.
/// The error is a message for the user.
pub fn continuation(slide: &Slide) -> Result<Slide, String> {
    let Slide { content, view, table, presentation, strip, code, .. } = editable(slide)?;
    let mut next = Slide { view, table, presentation, strip, code, ..content.into() };
    next.start_us = end_us(&next)?.max(slide.start_us) + 1;
    let first_us = first_moment_us(&next);
    for run in next.own_runs_mut() {
        drop_words(run);
        run.until_us = run.length_us().max(first_us + 1);
    }
    Ok(next)
}

/// The earliest time at which a slide can get a fault. The start itself would pass its stops.
pub const fn first_moment_us(slide: &Slide) -> u64 {
    slide.start_us + 1
}

/// The time of the last stop of a slide, or of a command whose stops were dropped.
fn end_us(slide: &Slide) -> Result<u64, String> {
    let runs = Runs::of(slide)?.ok_or("a title card has no run")?;
    let mut walk = Walk::open(&runs)?;
    let stops_us = std::iter::from_fn(|| walk.next_stop()).map(|stop| stop.at_us);
    let commands = runs.first.script.iter().filter(|action| !action.command().is_empty());
    let faults_us = runs.first.interventions.iter().map(|fault| fault.at_us);
    Ok(stops_us.chain(commands.filter_map(Action::at_us)).chain(faults_us).max().unwrap_or(0))
}

/// A caption needs no stop to be shown, and would last into the new slide.
fn drop_words(run: &mut SavedRun) {
    let has_words = |index: &usize| {
        let action = &run.script[*index];
        action.is_stop() || !action.caption.is_empty()
    };
    let with_words: BTreeSet<usize> = (0..run.script.len()).filter(has_words).collect();
    drop_stops(run, &with_words);
    run.about.clear();
    run.questions.clear();
}
