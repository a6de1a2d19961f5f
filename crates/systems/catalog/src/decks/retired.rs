//! The slides that have left the built-in decks.
//!
//! Invariant: a link to a slide keeps its run and its moment. So a slide whose run, start or
//! stops have to change gets a new id, and the old one moves to its deck's file in `retired/`.
//! There, a line `# before = "id"` above it names the current slide that it precedes. A link to it
//! opens its deck with that slide put back.

use run_format::deck::{self, Deck, Slide};

use super::{BuiltIn, DeckFile};
use crate::lessons;

/// The deck and the id of each retired slide.
pub(super) const IDS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/retired_ids.rs"));

/// Only old links need these, so the page fetches them late.
fn files() -> Option<&'static [DeckFile]> {
    system_api::in_part!(
        tools,
        fn retired_slides() -> &'static [DeckFile] {
            include!(concat!(env!("OUT_DIR"), "/retired.rs"))
        }
    )
}

/// A slide that has left its deck.
struct Retired {
    slide: Slide,
    /// The id of the current slide that it precedes.
    before: &'static str,
}

/// Puts the slide with this id back into the deck of a lesson, if it has left that deck.
pub(super) fn restore(lesson: &BuiltIn, id: &str, deck: &mut Deck) {
    // Most links name a current slide, and need not wait for another file to be parsed.
    if !lesson.has_retired(id) {
        return;
    }
    let has_id = |retired: &Retired| retired.slide.id.eq_ignore_ascii_case(id);
    if let Some(retired) = read(lesson).into_iter().find(has_id) {
        insert(retired, deck);
    }
}

/// Puts back every slide that has left the deck of a lesson.
pub(super) fn restore_all(lesson: &BuiltIn, deck: &mut Deck) {
    for retired in read(lesson) {
        insert(retired, deck);
    }
}

fn insert(Retired { slide, before }: Retired, deck: &mut Deck) {
    let Some(index) = deck.slides.iter().position(|current| current.id == before) else {
        panic!("the retired slide {} precedes {before}, which its deck lacks", slide.id);
    };
    deck.slides.insert(index, slide);
}

fn read(lesson: &BuiltIn) -> Vec<Retired> {
    let text = lesson.text_in(files());
    if text.is_empty() {
        return Vec::new();
    }
    let name = lesson.name;
    let deck = deck::read_with(text, &|file| lessons::file(name, file));
    let slides = deck.unwrap_or_else(|error| panic!("retired/{name}.toml: {error}")).slides;
    let places = text.lines().filter_map(|line| line.strip_prefix("# before = "));
    let places: Vec<&str> = places.map(|id| id.trim_matches('"')).collect();
    assert_eq!(places.len(), slides.len(), "each slide of retired/{name}.toml states its place");
    slides.into_iter().zip(places).map(|(slide, before)| Retired { slide, before }).collect()
}
