//! Every scenario and comparison of release `c6335ca` plays as it did in that release, unless it
//! is listed as corrected.
//!
//! `compatibility/c6335ca.jsonl` was written by that release's `synod`. Each line has a scenario's
//! `name`, its `file` (`synod scenarios NAME`), its `link` (`synod link`), and the exit `status` and
//! `digests` of `synod run`; a comparison has two digests. Nothing rewrites it: if a test
//! here fails, fix the code.

use serde_json::{Value, json};

use crate::common::synod;

const FIXTURES: &str = include_str!("compatibility/c6335ca.jsonl");

/// The scenarios that a correction has changed, each with its digest now and the reason.
const CORRECTED: &[(&str, &str, &str)] = &[
    ("new-members", "780fe237bd847a01", MEMBERS_ON_DISK),
    ("members-at-once", "7f48331277764423", MEMBERS_ON_DISK),
];

/// In the release, members that restarted had forgotten the change, and needed the retired ones.
pub(crate) const MEMBERS_ON_DISK: &str =
    "a Multi-Paxos server saves a checkpoint when new members take over";

/// Runs the link or file that `source` returns for each fixture, and compares the results.
fn assert_results_unchanged(source: impl Fn(&Value) -> String) {
    let mut differences = Vec::new();
    for line in FIXTURES.lines() {
        let fixture: Value = serde_json::from_str(line).unwrap();
        let run = synod(&["run", "-"], &source(&fixture));
        let digests: Vec<&str> =
            run.out.lines().filter_map(|line| line.strip_prefix("Digest ")).collect();
        let actual = json!([run.status, digests]);
        let corrected = CORRECTED.iter().find(|(name, ..)| fixture["name"] == *name);
        let digests =
            corrected.map_or(fixture["digests"].clone(), |(_, digest, _)| json!([digest]));
        let expected = json!([fixture["status"], digests]);
        if actual != expected {
            let name = &fixture["name"];
            differences.push(format!("{name}: expected {expected}, got {actual} {}", run.err));
        }
    }
    assert!(differences.is_empty(), "\n{}\n", differences.join("\n"));
}

#[test]
fn released_links_keep_their_digests() {
    assert_results_unchanged(|fixture| fixture["link"].as_str().unwrap().to_owned());
}

#[test]
fn released_files_keep_their_digests() {
    assert_results_unchanged(|fixture| fixture["file"].as_str().unwrap().to_owned());
}

#[test]
fn built_in_scenarios_keep_their_names_and_digests() {
    assert_results_unchanged(|fixture| {
        synod(&["scenarios", fixture["name"].as_str().unwrap()], "").out
    });
}

/// Guards against a search and replace that changes the code and the fixtures alike.
#[test]
fn the_fixtures_are_unmodified() {
    let lines: Vec<&str> = FIXTURES.lines().collect();
    assert_eq!((lines.len(), crc32fast::hash(lines.concat().as_bytes())), (112, 0x390a_a557));
}
