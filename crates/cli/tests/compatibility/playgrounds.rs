//! A shared playground keeps its settings and its run, whatever a new playground starts with.
//!
//! For each system `4b165c9d` has the `link` that Share gave for its playground as it opened, and
//! one after some use. A line has the `settings` that the page listed, the `file`, and the exit
//! `status` and the `digests` of `synod run`. `later` has a time after the shared moment, and the
//! digest there. `8b373b7d`, whose playgrounds start differently, has only the links after some use.

use catalog::decks::seek_time;
use catalog::links::{Link, LinkContent};
use serde_json::{Value, json};

use super::corrections::current_digest;
use super::in_process::{linked_runs, open_at_moment, play};
use super::{assert_equal_results, expected, fixtures, text};
use crate::common::open;

pub(super) const PLAYGROUNDS_4B165C9D: &str = include_str!("4b165c9d-playgrounds.jsonl");
pub(super) const PLAYGROUNDS_8B373B7D: &str = include_str!("8b373b7d-playgrounds.jsonl");
/// For each `system`, the `ids` that `&try=` took.
pub(super) const EXPERIMENTS_7D0A0F5B: &str = include_str!("7d0a0f5b-experiments.jsonl");

pub(super) fn all() -> impl Iterator<Item = Value> {
    [PLAYGROUNDS_4B165C9D, PLAYGROUNDS_8B373B7D].into_iter().flat_map(fixtures)
}

#[test]
fn playgrounds_keep_their_settings() {
    for fixture in all() {
        let (name, link) = (text(&fixture, "name"), text(&fixture, "link"));
        let sim = open(&linked_runs(link)[0]);
        assert!(Link::parse(link).options.playground, "{name}");
        // A later version may have more settings.
        let settings = sim.setup().settings();
        for (key, released) in fixture["settings"].as_object().unwrap() {
            let key = match key.as_str() {
                "flaw" => "bug",
                "patience" => "view-change-timeout",
                unchanged => unchanged,
            };
            let current = settings.iter().find(|form| form.key == key);
            assert_eq!(current.map(|form| form.value.as_str()), released.as_str(), "{name}: {key}");
        }
    }
}

#[test]
fn playgrounds_keep_their_digests() {
    assert_equal_results(all(), |fixture| [expected(fixture), play(text(fixture, "link"))]);
}

/// The page plays on from the shared moment, into timeouts that had not yet mattered.
#[test]
fn playgrounds_go_on_as_they_did() {
    assert_equal_results(all(), |fixture| {
        let (at_us, digest): (u64, String) =
            serde_json::from_value(fixture["later"].clone()).unwrap();
        let mut sim = open_at_moment(&linked_runs(text(fixture, "link"))[0]);
        seek_time(&mut sim, at_us);
        [json!(current_digest(&digest)), json!(sim.position().digest)]
    });
}

#[test]
fn experiments_keep_their_ids() {
    for fixture in fixtures(EXPERIMENTS_7D0A0F5B) {
        let system = text(&fixture, "system");
        for id in fixture["ids"].as_array().unwrap().iter().filter_map(Value::as_str) {
            let link = Link::parse(&format!("#play={system}&try={id}"));
            let LinkContent::Playground(name, Some(linked)) = link.content else { panic!("{id}") };
            let playground = catalog::find(&name).unwrap().system.spec().playground.unwrap();
            let mut experiments = playground.experiments.iter();
            assert!(experiments.any(|experiment| experiment.id == linked), "{system}: {id}");
        }
    }
}

/// Such a link opens the playground as it is today.
#[test]
fn playgrounds_keep_their_names() {
    for name in ["raft", "paxos", "multipaxos", "pbft", "zookeeper", "etcd", "redis", "registry"] {
        let link = Link::parse(&format!("#play={name}"));
        let LinkContent::Playground(linked, _) = link.content else { panic!("{name}") };
        assert_eq!(catalog::playground::listing(&linked).unwrap().name, name);
    }
}
