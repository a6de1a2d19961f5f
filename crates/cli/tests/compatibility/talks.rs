//! A talk that the editor of a release has saved keeps its stops.
//!
//! A line of the fixture is a deck, with the `stops` that the page showed on each slide for
//! `&stop=1`, `&stop=2` and so on. A stop has its time, its digest, and its question or caption in
//! the file. A generated stop has `null` there, because its wording may change.
//!
//! Since `4b165c9d` a line also has the display `names` and the `tables` that the page showed, each
//! by the id of its slide.

use catalog::decks::Runs;
use catalog::decks::stops::Walk;
use run_format::deck::{self, Card, ConceptFigure, Content, Deck, Slide, StopRef};
use serde_json::{Value, json};

use super::corrections::GENERATED_STOPS;
use super::in_process::{linked_deck, names};
use super::{assert_equal_results, fixtures, named, text};

pub(super) const TALKS_594F76A2: &str = include_str!("594f76a2-talks.jsonl");
pub(super) const TALKS_4B165C9D: &str = include_str!("4b165c9d-talks.jsonl");

pub(super) fn all() -> impl Iterator<Item = Value> {
    [TALKS_594F76A2, TALKS_4B165C9D].into_iter().flat_map(fixtures)
}

/// Each recorded slide, whose `name` is `TALK/SLIDE`.
fn slides() -> Vec<Value> {
    let mut slides = Vec::new();
    for talk in all() {
        for (id, stops) in talk["stops"].as_object().unwrap() {
            let name = format!("{}/{id}", text(&talk, "name"));
            slides.push(json!({ "name": name, "id": id, "stops": stops, "file": talk["file"] }));
        }
    }
    slides
}

fn slide<'a>(deck: &'a Deck, id: &str) -> &'a Slide {
    let index = deck.ids().iter().position(|other| other == id).expect(id);
    &deck.slides[index]
}

fn card<'a>(deck: &'a Deck, id: &str) -> &'a Card {
    let Content::Card(card) = &slide(deck, id).content else { panic!("{id} is no card") };
    card
}

fn current_stops(slide: &Slide) -> Vec<Value> {
    let runs = Runs::of(slide).unwrap().unwrap();
    let mut walk = Walk::open(&runs).unwrap();
    walk.start_at(slide.start_us);
    let mut stops = Vec::new();
    while let Some(stop) = walk.next_stop() {
        // The stop's own caption has display names where the file has ids.
        let written = stop.index.map(|index| {
            let action = &runs.first.script[index];
            if action.question.is_empty() { &action.caption } else { &action.question }
        });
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
#[ignore = "slow: generates the stops of every slide"]
fn saved_talks_keep_their_stops() {
    assert_equal_results(slides().into_iter(), |fixture| {
        let deck = deck::read(text(fixture, "file")).unwrap();
        let current = current_stops(slide(&deck, text(fixture, "id")));
        let released = fixture["stops"].as_array().unwrap();
        match GENERATED_STOPS.iter().find(|pinned| fixture["name"] == pinned.slide) {
            // No correction may touch what the author has written.
            Some(pinned) => [json!((split(released).0, pinned.times_us)), json!(split(&current))],
            None => [json!(released), json!(current)],
        }
    });
}

#[test]
fn saved_talks_keep_their_names_and_tables() {
    for talk in fixtures(TALKS_4B165C9D) {
        for source in ["link", "file"] {
            let deck = linked_deck(text(&talk, source));
            for (id, shown) in talk["names"].as_object().unwrap() {
                let run = Runs::of(slide(&deck, id)).unwrap().unwrap().first;
                assert_eq!(&names(&run), shown, "{id} in the {source}");
            }
            for (id, shown) in talk["tables"].as_object().unwrap() {
                assert_eq!(&json!(card(&deck, id).rows), shown, "{id} in the {source}");
            }
        }
    }
}

#[test]
fn cards_keep_their_picture_figure_and_playground() {
    for source in ["link", "file"] {
        let deck = linked_deck(text(&named(TALKS_4B165C9D, "names-and-table"), source));
        let picture = StopRef { slide: "raft".to_owned(), stop: 2 };
        assert_eq!(card(&deck, "what-we-saw").picture, Some(picture));

        let deck = linked_deck(text(&named(TALKS_4B165C9D, "named-scenario-and-cards"), source));
        assert_eq!(card(&deck, "three-roles").figure, Some(ConceptFigure::RaftRoles));
        assert_eq!(card(&deck, "try-it").playground, "raft");
    }
}

#[test]
fn stop_corrections_refer_to_released_slides() {
    for pinned in GENERATED_STOPS {
        let slide = slides().into_iter().find(|slide| slide["name"] == pinned.slide).unwrap();
        let (_, released_us) = split(slide["stops"].as_array().unwrap());
        assert_ne!(released_us, pinned.times_us, "{}", pinned.reason);
    }
}
