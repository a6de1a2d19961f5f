//! A deck whose slides name files with code and problems plays as it did in its release.
//!
//! A line of the fixture has the `files` of a lesson in JavaScript, the exit `status` and the
//! `digests` of `synod run` for its `deck.toml`, and the keys of the `steps` of its exercise.

use super::{assert_equal_results, deck_result, expected, fixtures, folder_of};
use crate::common::synod;

pub(super) const LESSONS_C3476A0C: &str = include_str!("c3476a0c-lessons.jsonl");

#[test]
fn decks_with_code_keep_their_digests() {
    assert_equal_results(fixtures(LESSONS_C3476A0C), |lesson| {
        let run = folder_of("lessons", lesson).synod("run deck.toml --json");
        [expected(lesson), deck_result(&run)]
    });
}

/// Links name a step by its key, and browsers store drafts under it.
#[test]
fn steps_of_lessons_keep_their_keys() {
    for lesson in fixtures(LESSONS_C3476A0C) {
        for key in lesson["steps"].as_array().unwrap() {
            synod(&["exercises", key.as_str().unwrap()], "").assert_status(0);
        }
    }
}
