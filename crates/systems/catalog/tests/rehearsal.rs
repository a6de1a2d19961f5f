//! Plays every built-in deck as a lecturer would: each slide follows its script, no step is too long
//! to watch, and the deck takes as long as it says.

use run_format::deck::{Deck, Slide};
use synod_catalog::decks::{Runs, SlideStep, dry_run};

use crate::harness::course;

/// How long an audience waits from one stop to the next, apart from reading.
const STEP_MS_MAX: u32 = 4_500;
const CHARACTERS_PER_S: usize = 15;

/// The time that a lecturer is assumed to spend on each kind of stop, in seconds.
const CAPTION_S: u32 = 10;
const QUESTION_S: u32 = 60;
const TASK_S: u32 = 150;
const CARD_S: u32 = 45;
const SLIDER_S: u32 = 45;
/// The duration of a deck that states none, as the guide gives it.
const DEFAULT_MINUTES: u32 = 20;

/// The time to read those captions of a slide at which it does not stop.
fn reading_ms(runs: &Runs) -> u32 {
    let passing = runs.first.script.iter().filter(|action| !action.is_stop());
    let characters: usize = passing.map(|action| action.caption.chars().count()).sum();
    u32::try_from(characters * 1_000 / CHARACTERS_PER_S).unwrap()
}

/// The playback time of a slide's steps plus the assumed time for talking, in seconds.
fn estimate_s(slide: &Slide, runs: &Runs, steps: &[SlideStep]) -> u32 {
    let talk_s = |text: &str| match runs
        .first
        .script
        .iter()
        .find(|action| action.shown_question() == text)
    {
        Some(action) if action.is_task() => TASK_S,
        Some(_) => QUESTION_S,
        None => CAPTION_S,
    };
    let stops_s: u32 = steps.iter().map(|step| step.playback_ms / 1_000 + talk_s(&step.text)).sum();
    stops_s + slide.slider.as_ref().map_or(0, |_| SLIDER_S)
}

fn stated_minutes(deck: &Deck) -> u32 {
    let minutes = |text: &str| text.split_once(" minutes")?.0.rsplit(' ').next()?.parse().ok();
    minutes(&deck.title).or_else(|| minutes(&deck.about)).unwrap_or(DEFAULT_MINUTES)
}

/// What goes wrong in a talk with this deck.
fn rehearse(deck: &Deck) -> Vec<String> {
    let mut problems = Vec::new();
    let mut total_s = 0;
    for slide in &deck.slides {
        let Some(runs) = Runs::of(slide).unwrap() else {
            total_s += CARD_S;
            continue;
        };
        let played = dry_run(&runs, slide.start_us).unwrap();
        assert!(!played.steps.is_empty(), "{} has no stop", slide.id);
        total_s += estimate_s(slide, &runs, &played.steps);
        let limit_ms = STEP_MS_MAX + reading_ms(&runs);
        let long = played.steps.iter().filter(|step| limit_ms < step.playback_ms);
        let found = long.map(|step| format!("{step:?}")).chain(played.problems);
        problems.extend(found.map(|problem| format!("{}: {problem}", slide.id)));
    }
    let minutes = total_s / 60;
    if 4 < minutes.abs_diff(stated_minutes(deck)) {
        problems.push(format!("it takes {minutes} min"));
    }
    problems
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn decks_follow_their_scripts_in_their_stated_time() {
    let mut problems = Vec::new();
    for built_in in course() {
        let found = rehearse(&built_in.deck()).into_iter();
        problems.extend(found.map(|problem| format!("{}, {problem}", built_in.name)));
    }
    assert!(problems.is_empty(), "{problems:#?}");
}
