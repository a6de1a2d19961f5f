//! Every stored run opens and reaches its digest, without the cost of the command.
//!
//! `synod run` starts a second process, and plays its run again for the digest of the link, for the
//! replies and for the summary. These tests play it once.

use std::collections::BTreeSet;

use catalog::decks::{Runs, seek_time};
use catalog::links::{Link, LinkContent, Links};
use catalog::user_node::ends_without_verdict;
use catalog::verdict::RunVerdict;
use playback::{Seek, Simulation};
use run_format::deck::{self, Deck, Slide};
use run_format::{SavedRun, pair};
use scene::Window;
use serde_json::{Value, json};
use view_model::Frame;

use super::{
    SHARED_4B165C9D, assert_equal_results, decks, expected, fixtures, is_uncorrected, scenarios,
    shared_runs, text,
};

fn open(run: &SavedRun) -> Simulation {
    catalog::user_node::install_engine(javascript_engine::execute);
    crate::common::open(run)
}

/// The run that a link or a file holds, and the second run of a comparison.
pub(super) fn linked_runs(source: &str) -> Vec<SavedRun> {
    let LinkContent::Runs(runs) = Link::parse_file(source).content else { panic!("{source}") };
    let mut both = vec![runs.first];
    both.extend(runs.second.transpose().unwrap());
    both
}

/// The deck that a link or a file opens.
pub(super) fn linked_deck(source: &str) -> Deck {
    catalog::user_node::install_engine(javascript_engine::execute);
    let LinkContent::Deck(linked) = Link::parse(source).content else { panic!("{source}") };
    linked.checked().unwrap()
}

/// The display names of a run, by id.
pub(super) fn names(run: &SavedRun) -> Value {
    run.names.iter().collect()
}

/// The time and the digest at the playhead.
pub(super) fn moment(sim: &Simulation) -> Value {
    json!([sim.position().at_us, sim.position().digest])
}

/// Opens a run at its shared moment.
pub(super) fn open_at_moment(run: &SavedRun) -> Simulation {
    let mut sim = open(run);
    sim.seek_through_violations(Seek::SavedPosition);
    sim
}

/// Plays a run as far as `synod run` does: to `until`, or else to its shared moment.
fn play_to_end(run: &SavedRun) -> Simulation {
    match run.position {
        Some(_) if run.until_us == 0 => open_at_moment(run),
        Some(shared) if shared.at_us <= run.until_us => {
            // The digest of the shared moment is compared only if the run stops there.
            let mut sim = open_at_moment(run);
            seek_time(&mut sim, run.until_us);
            sim
        }
        Some(_) | None => {
            let mut sim = open(run);
            seek_time(&mut sim, run.length_us());
            sim
        }
    }
}

/// The exit status that `synod run` has for a link or a file, and the last frame of each run.
fn last_frames(source: &str) -> (u8, Vec<Frame>) {
    let mut status = 0;
    let mut frames = Vec::new();
    for run in linked_runs(source) {
        let sim = play_to_end(&run);
        let frame = sim.frame(Window::default());
        let at_us = frame.position.at_us;
        status = status.max(match RunVerdict::of(&sim, &run, &frame) {
            RunVerdict::Holds => 0,
            RunVerdict::Violated if run.program.is_some() && ends_without_verdict(&run, at_us) => 2,
            RunVerdict::Violated | RunVerdict::Unexpected => 1,
            RunVerdict::NoVerdict(_) => 2,
        });
        frames.push(frame);
    }
    (status, frames)
}

fn digests(frames: &[Frame]) -> Vec<&String> {
    frames.iter().map(|frame| &frame.position.digest).collect()
}

/// Like [`super::play`].
pub(super) fn play(source: &str) -> Value {
    let (status, frames) = last_frames(source);
    json!([status, digests(&frames)])
}

/// The digest at the end of a slide's first run, or `null` for a card.
pub(super) fn slide_digest(slide: &Slide) -> Value {
    let Some(runs) = Runs::of(slide).unwrap() else { return Value::Null };
    let mut sim = open(&runs.first);
    seek_time(&mut sim, runs.first.length_us());
    json!(sim.position().digest)
}

/// The file that this version writes for a link or a file.
fn written(source: &str) -> String {
    if deck::is_deck(source) || source.starts_with("#d=") {
        return deck::write(&linked_deck(source));
    }
    let runs = linked_runs(source);
    pair::write_optional(&runs[0], runs.get(1))
}

/// Most runs are in several releases. Each is played once, from the oldest link that holds it.
#[test]
#[ignore = "slow: plays every released scenario"]
fn scenario_links_keep_their_digests() {
    let mut seen = BTreeSet::new();
    let distinct = scenarios().filter(|fixture| seen.insert(fixture["digests"].to_string()));
    assert_equal_results(distinct, |fixture| [expected(fixture), play(text(fixture, "link"))]);
}

/// Every stored link and file is read. The files need not be played, because their links are.
#[test]
#[ignore = "slow: reads every stored link and file"]
fn files_hold_the_runs_of_their_links() {
    let shared = shared_runs().filter(|run| run["name"] != super::given_states::TRAILING_COMMA);
    let all = scenarios().chain(shared).chain(decks());
    assert_equal_results(all.chain(super::playgrounds::all()), |fixture| {
        ["link", "file"].map(|field| json!(written(text(fixture, field))))
    });
}

#[test]
#[ignore = "slow: plays runs with code"]
fn shared_links_keep_their_digests_and_moments() {
    assert_equal_results(shared_runs(), |fixture| {
        let link = text(fixture, "link");
        let (status, frames) = last_frames(link);
        if is_uncorrected(fixture) {
            assert_eq!(frames[0].divergence, None, "{}", fixture["name"]);
            let at_end = Links::default().divergence(&Link::parse(link));
            assert_eq!(at_end, None, "{}", fixture["name"]);
        }
        [expected(fixture), json!([status, digests(&frames)])]
    });
}

#[test]
fn shared_links_keep_their_names() {
    assert_equal_results(fixtures(SHARED_4B165C9D), |fixture| {
        let runs = linked_runs(text(fixture, "link"));
        [fixture["names"].clone(), runs.iter().map(names).collect()]
    });
}

#[test]
#[ignore = "slow: plays every slide of every stored deck"]
fn slides_of_decks_keep_their_digests() {
    assert_equal_results(decks(), |fixture| {
        let deck = linked_deck(text(fixture, "link"));
        [expected(fixture)[1].clone(), deck.slides.iter().map(slide_digest).collect()]
    });
}
