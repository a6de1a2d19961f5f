//! A link keeps the given state that `20e97747` read from it, although files are read more freely.
//! A file in a notation of the manual keeps the state that `7d0a0f5b` read from it. Any other is
//! read as its author meant it, or has a question.
//!
//! A line of `7d0a0f5b-given-states.jsonl` has a `file`, the `rows` that `synod show` wrote for it, and
//! the `status` and `digests` of `synod run`. `in_manual` tells whether it has a notation of the
//! manual, and only one meaning.

use catalog::playground::given;
use run_format::given::EMPTY_ROW;
use run_format::{FileError, SavedRun};
use serde_json::{Value, json};

use super::in_process::{linked_runs, play};
use super::{SHARED_20E97747, assert_equal_results, expected, fixtures, named, text};
use crate::common::synod;

pub(super) const GIVEN_STATES_7D0A0F5B: &str = include_str!("7d0a0f5b-given-states.jsonl");

/// Its file now means three servers, as its author meant it. Its link still has four.
pub(super) const TRAILING_COMMA: &str = "given-trailing-comma";

/// The rows as that release wrote them: a whole ballot had the proposer with which it is played.
fn released_rows(run: &SavedRun) -> Vec<String> {
    let as_released = |row: &str| match row.split_once(' ') {
        Some((ballot, value)) if run.system == "paxos" && !ballot.contains('.') => {
            format!("{ballot}.1 {value}")
        }
        Some(_) | None => row.to_owned(),
    };
    given::rows(run).into_iter().map(as_released).collect()
}

#[test]
fn links_keep_their_digests_through_a_file() {
    assert_equal_results(fixtures(SHARED_20E97747), |fixture| {
        [expected(fixture), play(&synod(&["show", text(fixture, "link")], "").stdout)]
    });
}

#[test]
fn file_with_a_trailing_comma_keeps_its_servers() {
    let run = synod(&["run", "-", "--json"], text(&named(SHARED_20E97747, TRAILING_COMMA), "file"));
    assert_eq!(run.json()["prediction"]["candidates"].as_array().unwrap().len(), 3);
}

#[test]
fn files_keep_their_rows_and_digests() {
    let in_manual = fixtures(GIVEN_STATES_7D0A0F5B).filter(|fixture| fixture["in_manual"] == true);
    assert_equal_results(in_manual, |fixture| {
        let file = text(fixture, "file");
        let runs = linked_runs(file);
        // `synod show` writes a dash for an empty row.
        let rows = released_rows(&runs[0]).into_iter();
        let rows: Vec<String> =
            rows.map(|row| if row.is_empty() { EMPTY_ROW.to_owned() } else { row }).collect();
        [json!([fixture["rows"], expected(fixture)]), json!([rows, play(file)])]
    });
}

/// The rows of the files that were misread, and now are read rightly.
const CORRECTED: &[(&str, &str)] = &[
    ("range", "1 1 2, 1 1 2, 1 1, 1 1, 1 1"),
    ("shared-row", "1 1 2, 1 1 2, 1 1"),
    ("value-first", "1.1 8, -, 2.1 5"),
    ("unknown-corner", "1 2, 1"),
];

#[test]
fn other_files_are_read_rightly_or_have_a_question() {
    let others = fixtures(GIVEN_STATES_7D0A0F5B).filter(|fixture| fixture["in_manual"] == false);
    let read = |fixture: &Value| match run_format::file::read(text(fixture, "file")) {
        Ok(run) => Some(released_rows(&run).join(", ")),
        Err(FileError::Doubt { .. }) => None,
        Err(error) => panic!("{error}"),
    };
    assert_equal_results(others.filter(|fixture| read(fixture).is_some()), |fixture| {
        let released: Vec<String> = serde_json::from_value(fixture["rows"].clone()).unwrap();
        let corrected = CORRECTED.iter().find(|(name, _)| fixture["name"] == *name);
        [
            json!(corrected.map_or(released.join(", "), |(_, rows)| (*rows).to_owned())),
            json!(read(fixture)),
        ]
    });
}
