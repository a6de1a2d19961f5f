//! A deck whose slides name files with code and problems plays as it did in its release.
//!
//! A line of the fixture has the `files` of a lesson in JavaScript, the exit `status` and the
//! `digests` of `synod run` for its `deck.toml`, and the keys of the `steps` of its exercise.

use run_format::deck;

use super::in_process::slide_digest;
use super::{
    assert_equal_results, deck_result, expected, fixtures, folder_of, named, sample, text,
};
use crate::common::synod;

pub(super) const LESSONS_C3476A0C: &str = include_str!("c3476a0c-lessons.jsonl");

#[test]
#[ignore = "slow: rehearses a deck with code"]
fn decks_with_code_keep_their_digests() {
    // It has the most slides, and some of them have `edits`.
    assert_equal_results(sample(fixtures(LESSONS_C3476A0C), &["atomic-commit"]), |lesson| {
        let run = folder_of("lessons", lesson).synod("run deck.toml --json");
        [expected(lesson), deck_result(&run)]
    });
}

/// The other lessons open, and play a slide that edits its code or has a problem of its own.
#[test]
#[ignore = "slow: plays slides with code"]
fn slides_with_code_keep_their_digests() {
    for (name, id) in
        [("time-and-order", "naive-snapshot"), ("replication", "stale-read"), ("gossip", "or-set")]
    {
        let lesson = named(LESSONS_C3476A0C, name);
        let files = &lesson["files"];
        let deck =
            deck::read_with(text(files, "deck.toml"), &|file| Ok(text(files, file).to_owned()));
        let deck = deck.unwrap();
        let index = deck.ids().iter().position(|other| other == id).unwrap();
        assert_eq!(slide_digest(&deck.slides[index]), expected(&lesson)[1][index], "{name}/{id}");
    }
}

/// Links name a step by its key, and browsers store drafts under it.
#[test]
#[ignore = "slow: starts the command for every step"]
fn steps_of_lessons_keep_their_keys() {
    for lesson in fixtures(LESSONS_C3476A0C) {
        for key in lesson["steps"].as_array().unwrap() {
            synod(&["exercises", key.as_str().unwrap()], "").assert_status(0);
        }
    }
}
