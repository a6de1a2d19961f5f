//! A link keeps the given state that `20e97747` read from it, although files are read more freely.
//! A file keeps the state that `7d0a0f5b` read from it, even if that is not what its author meant.
//!
//! A line of `7d0a0f5b-given-states.jsonl` has a `file`, the `rows` that `synod show` wrote for it, and
//! the `status` and `digests` of `synod run`. `in_manual` tells whether it has a notation of the
//! manual, and only one meaning.

use catalog::playground::given;
use run_format::given::EMPTY_ROW;
use serde_json::json;

use super::in_process::{linked_runs, play};
use super::{SHARED_20E97747, assert_equal_results, expected, fixtures, named, text};
use crate::common::synod;

pub(super) const GIVEN_STATES_7D0A0F5B: &str = include_str!("7d0a0f5b-given-states.jsonl");

/// Its file now means three servers, as its author meant it. Its link still has four.
pub(super) const TRAILING_COMMA: &str = "given-trailing-comma";

#[test]
fn links_keep_their_digests_through_a_file() {
    assert_equal_results(fixtures(SHARED_20E97747), |fixture| {
        [expected(fixture), play(&synod(&["show", text(fixture, "link")], "").stdout)]
    });
}

#[test]
fn file_with_a_trailing_comma_opens_with_a_warning() {
    let run = synod(&["run", "-", "--json"], text(&named(SHARED_20E97747, TRAILING_COMMA), "file"));
    assert_eq!(run.json()["prediction"]["candidates"].as_array().unwrap().len(), 3);
    assert!(run.stderr.contains("a dash after the last comma"), "{}", run.stderr);
}

#[test]
fn files_keep_their_rows_and_digests() {
    assert_equal_results(fixtures(GIVEN_STATES_7D0A0F5B), |fixture| {
        let file = text(fixture, "file");
        let runs = linked_runs(file);
        // `synod show` writes a dash for an empty row.
        let rows = given::rows(&runs[0]).into_iter();
        let rows: Vec<&str> =
            rows.map(|row| if row.is_empty() { EMPTY_ROW } else { row }).collect();
        [json!([fixture["rows"], expected(fixture)]), json!([rows, play(file)])]
    });
}

#[test]
fn only_doubtful_files_have_a_warning_with_their_line() {
    assert_equal_results(fixtures(GIVEN_STATES_7D0A0F5B), |fixture| {
        let warnings = run_format::file::warnings(text(fixture, "file"));
        assert!(warnings.iter().all(|warning| warning.contains("`, line ")), "{warnings:?}");
        [fixture["in_manual"].clone(), json!(warnings.is_empty())]
    });
}
