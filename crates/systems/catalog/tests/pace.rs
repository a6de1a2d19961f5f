//! The automatic playback speed, tested without a browser.

use std::collections::BTreeSet;

use playback::{AtStops, Pace, Simulation, StopReason};
use run_format::{Action, SavedRun, Setting, file};
use scene::Window;
use synod_catalog::SYSTEMS;

use crate::harness::Sim;

const FRAME_MS: f64 = 1_000.0 / 60.0;

/// Simulates a user who watches a run.
struct Viewer {
    sim: Simulation,
    pace: Pace,
    now_ms: f64,
    /// Each sentence, and for how long it was shown.
    sentences: Vec<(String, f64)>,
}

impl Viewer {
    fn new(run: &SavedRun) -> Self {
        let mut sim = Sim::open(run).0;
        let pace = Pace::new(&mut sim, 0.0, Pace::STEPS_AHEAD);
        Self { sim, pace, now_ms: 0.0, sentences: Vec::new() }
    }

    fn play_frame(&mut self) -> Option<StopReason> {
        self.now_ms += FRAME_MS;
        let frame = (self.now_ms, FRAME_MS);
        self.pace.advance(&mut self.sim, None, frame, AtStops::Continue, &mut || true)
    }

    /// Watches until this simulated time.
    fn watch(&mut self, until_us: u64) {
        while self.sim.position().at_us < until_us {
            let stop = self.play_frame();
            let headline = &self.pace.narration().headline.to_string();
            match self.sentences.last_mut().filter(|(last, _)| last == headline) {
                Some((_, shown_ms)) => *shown_ms += FRAME_MS,
                None => self.sentences.push((headline.clone(), FRAME_MS)),
            }
            if stop == Some(StopReason::Idle) {
                break;
            }
        }
    }
}

fn scenarios() -> impl Iterator<Item = SavedRun> {
    let all = SYSTEMS.iter().flat_map(|entry| entry.scenarios);
    let runs = all.map(|scenario| file::read(scenario.toml).expect("a built-in scenario is valid"));
    // A task is an exercise that waits for user input.
    runs.filter(|run| !run.script.iter().any(Action::is_task))
}

#[test]
#[ignore = "slow: plays runs frame by frame"]
fn captions_last_their_reading_time() {
    let mut too_long = Vec::new();
    for run in test_tier::share(scenarios(), 4, 0) {
        let mut viewer = Viewer::new(&run);
        viewer.watch(run.until_us);
        let script = viewer.sim.frame(Window::default()).script;
        let captions: Vec<&str> =
            script.iter().map(|it| &*it.caption).filter(|it| !it.is_empty()).collect();
        // The last one is still being read when the scenario ends.
        for caption in &captions[..captions.len() - 1] {
            let characters = u32::try_from(caption.chars().count()).unwrap();
            let needed_ms = (f64::from(characters) / 15.0 * 1_000.0).max(1_500.0);
            let shown = viewer.sentences.iter().find(|(headline, _)| headline == caption);
            let shown_ms = shown.map_or(0.0, |(_, shown_ms)| *shown_ms);
            assert!(
                needed_ms - 2.0 * FRAME_MS <= shown_ms,
                "{}: {shown_ms:.0} of {needed_ms:.0} ms: {caption}",
                run.title
            );
        }
        if 180_000.0 <= viewer.now_ms {
            too_long.push(format!("{} takes {:.0} ms", run.title, viewer.now_ms));
        }
    }
    assert!(too_long.is_empty(), "{too_long:#?}");
}

#[test]
fn first_election_playback_is_bounded() {
    let mut viewer = Viewer::new(&(SYSTEMS[0].default_run)());
    viewer.watch(1_000_000);
    let until_commit = viewer.sentences.iter().take_while(|(text, _)| !text.contains("commits"));
    let first_commit = viewer.sentences.iter().find(|(text, _)| text.contains("commits"));
    let elapsed_ms: f64 = until_commit.chain(first_commit).map(|(_, shown_ms)| shown_ms).sum();
    assert!((10_000.0..15_000.0).contains(&elapsed_ms), "{elapsed_ms:.0} ms");
}

/// Commits follow each other faster than their narration is read.
#[test]
#[ignore = "slow: plays runs frame by frame"]
fn home_page_narrates_latest_commit() {
    let mut viewer = Viewer::new(&(SYSTEMS[0].default_run)());
    let mut commits = BTreeSet::new();
    while viewer.now_ms < 60_000.0 {
        viewer.play_frame();
        let shown = viewer.pace.narration();
        if shown.headline.contains("commits entry") {
            assert_eq!(*shown, viewer.sim.captions().narration(), "at {:.0} ms", viewer.now_ms);
            commits.insert(shown.headline.to_string());
        }
    }
    assert!(10 < commits.len(), "{commits:#?}");
}

#[test]
#[ignore = "slow: plays runs frame by frame"]
fn narration_catches_up_once_read() {
    for entry in SYSTEMS {
        let mut viewer = Viewer::new(&(entry.default_run)());
        while viewer.now_ms < test_tier::pick(20_000.0, 60_000.0) {
            let was_read = viewer.pace.is_read(viewer.now_ms);
            let before = viewer.pace.narration().clone();
            viewer.play_frame();
            let shown = viewer.pace.narration();
            let latest = viewer.sim.captions().narration();
            // Long after an event only the state is narrated, while the pace keeps the event too.
            let has_state = shown.rule.ends_with(latest.headline.as_str());
            if was_read && shown.headline == before.headline && !has_state {
                assert_eq!(*shown, latest, "{} at {:.0} ms", entry.name, viewer.now_ms);
            }
        }
    }
}

#[test]
fn automatic_pace_speeds_through_idle_time() {
    let mut run = (SYSTEMS[0].default_run)();
    run.config.retain(|setting| setting.key != "clients");
    run.config.push(Setting { key: "clients".to_owned(), value: "0".to_owned() });
    let mut viewer = Viewer::new(&run);
    viewer.watch(2_000_000);
    let start_ms = viewer.now_ms;
    viewer.watch(62_000_000);
    let elapsed_ms = viewer.now_ms - start_ms;
    assert!((2_000.0..10_000.0).contains(&elapsed_ms), "{elapsed_ms:.0} ms");
}

#[test]
#[ignore = "slow: plays runs frame by frame"]
fn pace_does_not_change_digest() {
    for run in scenarios().step_by(test_tier::pick(21, 7)) {
        let mut viewer = Viewer::new(&run);
        viewer.watch(run.until_us);
        let position = viewer.sim.position();
        let reference = Sim::played(&SavedRun { until_us: position.at_us, ..run.clone() });
        assert_eq!(position.digest, reference.0.position().digest, "{}", run.title);
    }
}
