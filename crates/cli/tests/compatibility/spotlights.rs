//! Every slide of a released deck passes `synod run`, and so finds the names in its `focus`.
//!
//! `e56ef81f9-spotlights.jsonl` has a deck for each release from 1.0 to 2.0, as 2.0 saved it without
//! its prose. It holds the slides of that release's lessons whose `focus` or `hide` has a new name.
//!
//! A name in `focus` is stored. If a test fails here because a label has been reworded, add its old
//! words to `crates/engine/run-format/src/old_words.rs`.

use catalog::decks::{self, Runs};
use serde_json::json;

use super::in_process::linked_deck;
use super::{assert_equal_results, fixtures, text};

pub(super) const SPOTLIGHTS_E56EF81F9: &str = include_str!("e56ef81f9-spotlights.jsonl");

#[test]
#[ignore = "slow: rehearses every slide of every stored deck"]
fn released_decks_play_as_planned() {
    let mut played = 0;
    assert_equal_results(super::decks().chain(fixtures(SPOTLIGHTS_E56EF81F9)), |fixture| {
        let deck = linked_deck(text(fixture, "file"));
        let mut problems = Vec::new();
        for (slide, id) in deck.slides.iter().zip(deck.ids()) {
            let Some(runs) = Runs::of(slide).unwrap() else { continue };
            let dry_run = decks::dry_run(&runs, slide.start_us).unwrap();
            problems.extend(dry_run.problems.iter().map(|problem| format!("{id}: {problem}")));
            played += 1;
        }
        [json!([]), json!(problems)]
    });
    assert!(played > 200, "{played}");
}
