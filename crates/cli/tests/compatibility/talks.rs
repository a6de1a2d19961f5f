//! A talk that the editor of a release has saved keeps its stops.
//!
//! A line of the fixture is a deck, with the `stops` that the page showed on each slide for
//! `&stop=1`, `&stop=2` and so on. A stop has its time, its digest, and its question or caption in
//! the file. A generated stop has `null` there, because its wording may change.

use catalog::decks::Runs;
use catalog::decks::stops::Walk;
use run_format::deck::{self, Slide};
use serde_json::{Value, json};

use super::corrections::GENERATED_STOPS;
use super::{assert_equal_results, fixtures, text};

pub(super) const TALKS_594F76A2: &str = include_str!("594f76a2-talks.jsonl");

/// Each recorded slide, whose `name` is `TALK/SLIDE`.
fn slides() -> Vec<Value> {
    let mut slides = Vec::new();
    for talk in fixtures(TALKS_594F76A2) {
        for (id, stops) in talk["stops"].as_object().unwrap() {
            let name = format!("{}/{id}", text(&talk, "name"));
            slides.push(json!({ "name": name, "id": id, "stops": stops, "file": talk["file"] }));
        }
    }
    slides
}

fn current_stops(slide: &Slide) -> Vec<Value> {
    let mut walk = Walk::open(&Runs::of(slide).unwrap().unwrap()).unwrap();
    walk.start_at(slide.start_us);
    let mut stops = Vec::new();
    while let Some(stop) = walk.next_stop() {
        let action = stop.action;
        let words = if action.question.is_empty() { action.caption } else { action.question };
        let written = stop.index.is_some().then_some(words);
        stops.push(json!([stop.at_us, walk.first.position().digest, written]));
    }
    stops
}

/// The written stops, and the times of the generated ones.
fn split(stops: &[Value]) -> (Vec<&Value>, Vec<u64>) {
    let (generated, written): (Vec<_>, _) = stops.iter().partition(|stop| stop[2].is_null());
    (written, generated.iter().map(|stop| stop[0].as_u64().unwrap()).collect())
}

#[test]
fn saved_talks_keep_their_stops() {
    assert_equal_results(slides().into_iter(), |fixture| {
        let deck = deck::read(text(fixture, "file")).unwrap();
        let index = deck.ids().iter().position(|id| id == text(fixture, "id")).unwrap();
        let current = current_stops(&deck.slides[index]);
        let released = fixture["stops"].as_array().unwrap();
        match GENERATED_STOPS.iter().find(|pinned| fixture["name"] == pinned.slide) {
            // No correction may touch what the author has written.
            Some(pinned) => [json!((split(released).0, pinned.times_us)), json!(split(&current))],
            None => [json!(released), json!(current)],
        }
    });
}

#[test]
fn stop_corrections_refer_to_released_slides() {
    for pinned in GENERATED_STOPS {
        let slide = slides().into_iter().find(|slide| slide["name"] == pinned.slide).unwrap();
        let (_, released_us) = split(slide["stops"].as_array().unwrap());
        assert_ne!(released_us, pinned.times_us, "{}", pinned.reason);
    }
}
