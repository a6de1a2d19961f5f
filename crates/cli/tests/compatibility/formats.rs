//! One small stored link of each format opens. These tests are quick in any build.
//!
//! `4b165c9d-embeds.jsonl` has the `link` in the snippet that Share gave, and the `moment` on screen.
//! `e56ef81f9-changes.jsonl` has the `link` that Share gave, and the `digest` on screen.

use catalog::decks::SlideRun;
use catalog::links::{Link, LinkContent};
use run_format::SavedRun;
use serde_json::Value;

use super::exercises::LINKED_594F76A2;
use super::in_process::{linked_runs, moment, open_at_moment};
use super::playgrounds::PLAYGROUNDS_4B165C9D;
use super::scripted_stops::{CHANGES_594F76A2, STOPS_C90AD958};
use super::talks::TALKS_594F76A2;
use super::{
    SCENARIOS_6C36164C, SCENARIOS_C6335CA, SHARED_4B165C9D, SHARED_C3476A0C, SHARED_E56EF81F9,
    assert_equal_results, deck_result, expected, fixtures, named, play, text,
};
use crate::common::synod;

pub(super) const EMBEDS_4B165C9D: &str = include_str!("4b165c9d-embeds.jsonl");
pub(super) const CHANGES_E56EF81F9: &str = include_str!("e56ef81f9-changes.jsonl");

/// The link of a fixture, which must have this part.
#[track_caller]
fn link_with<'a>(fixture: &'a Value, part: &str) -> &'a str {
    let link = text(fixture, "link");
    assert!(link.contains(part), "{link} lacks {part}");
    link
}

/// The first run of a link, saved at the moment that the link names.
fn run_at_moment(link: &str) -> SavedRun {
    let content = Link::parse(link).content;
    if let LinkContent::Deck(deck) = content {
        let slide = SlideRun::find(&deck.checked().unwrap(), &deck.place).unwrap();
        slide.first_at_stop().unwrap()
    } else if let LinkContent::Scenario(scenario) = content {
        scenario.runs_at_stop().unwrap().first
    } else {
        linked_runs(link).remove(0)
    }
}

#[test]
fn run_links_play() {
    for (format, file, name) in [
        ("#s=1.", PLAYGROUNDS_4B165C9D, "paxos-changed"),
        ("#s=2.", SCENARIOS_C6335CA, "two-phases"),
        ("#s=3.", SCENARIOS_6C36164C, "two-phases"),
        ("#s=5.", SHARED_4B165C9D, "playground-renamed"),
        ("#s=6.", SHARED_E56EF81F9, "own-challenge"),
    ] {
        let fixture = named(file, name);
        assert_eq!(play(link_with(&fixture, format)), expected(&fixture), "{format}");
    }
}

/// Playing it would start the JavaScript engine for each node.
#[test]
fn link_with_a_problem_opens() {
    let fixture = named(SHARED_C3476A0C, "level");
    let show = |source: &str| synod(&["show", "-"], source).assert_status(0).stdout;
    let file = show(link_with(&fixture, "#s=4."));
    assert!(file.contains("Monotonic Level"), "{file}");
    assert_eq!(file, show(text(&fixture, "file")));
}

#[test]
fn comparison_link_plays() {
    let fixture = named(SCENARIOS_C6335CA, "leader-dies-twice");
    assert_eq!(play(link_with(&fixture, "&with=2.")), expected(&fixture));
}

#[test]
fn deck_link_plays() {
    let fixture = named(TALKS_594F76A2, "fault-in-a-new-run");
    let run = synod(&["run", "-", "--json"], link_with(&fixture, "#d=1."));
    assert_eq!(deck_result(&run), expected(&fixture));
}

#[test]
fn exercise_link_opens() {
    let fixture = named(LINKED_594F76A2, "tickets");
    let output = synod(&["exercises", link_with(&fixture, "#exercise=1.")], "");
    assert_eq!(output.stdout, fixture["starter"]);
}

#[test]
fn link_to_a_changed_slide_plays() {
    let fixture = named(CHANGES_594F76A2, "between-stops");
    assert_eq!(play(link_with(&fixture, "&then=1.")), expected(&fixture));
}

#[test]
fn link_to_a_changed_scenario_opens_at_its_moment() {
    let mut links = fixtures(STOPS_C90AD958).filter(|line| line["link"].is_string());
    let fixture = links.find(|line| line["scenario"] == "two-phases").unwrap();
    let run = run_at_moment(link_with(&fixture, "&then=1."));
    assert_eq!(moment(&open_at_moment(&run)), fixture["moment"]);
}

/// Whether `heard by` was data in `&then=` depends on the script of the run that the link names.
#[test]
fn changes_keep_their_moves_and_their_data() {
    assert_equal_results(fixtures(CHANGES_E56EF81F9), |fixture| {
        let run = run_at_moment(link_with(fixture, "&then=1."));
        [fixture["digest"].clone(), open_at_moment(&run).position().digest.into()]
    });
}

/// Only the page reads `&arrows=stops`, which must not disturb the parameters before it.
#[test]
fn links_of_embeds_open_at_their_moments() {
    assert_equal_results(fixtures(EMBEDS_4B165C9D), |fixture| {
        let run = run_at_moment(link_with(fixture, "&arrows=stops"));
        [fixture["moment"].clone(), moment(&open_at_moment(&run))]
    });
}
