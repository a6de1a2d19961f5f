//! Every scenario is a test: it plays to its end, invariants hold or break as expected, all its
//! actions happen, and its story is the recorded one. `UPDATE=1` records the stories again.

use std::fmt::Write;
use std::path::PathBuf;

use lab::kit::Cluster;
use lab::{InvariantState, PlanState, RunController, Scenario, Simulation, Stop, Travel};
use saved::{Action, Expect, duration::show_us, file, link};
use synod_lab_raft::{RaftKv, SCENARIOS};
use verify::Named;

use crate::common::next_pause_point;

/// The scenarios that play by themselves. A task waits for the reader.
fn told() -> impl Iterator<Item = &'static Scenario> {
    let is_task =
        |toml| file::read(toml).expect("the file is valid").script.iter().any(Action::is_task);
    SCENARIOS.iter().filter(move |scenario| !is_task(scenario.toml))
}

fn story_of(toml: &str) -> String {
    let run = file::read(toml).expect("the file is valid");
    assert_eq!(link::decode(&link::encode(&run)).as_ref(), Ok(&run), "a link holds it all");
    assert!(run.until_us > 0, "a scenario says how long it is");
    let mut lab = RunController::<Cluster>::open_as(RaftKv::WHICH, &run).expect("the run is valid");
    while matches!(lab.travel(Travel::To(run.until_us), 1_000).stop, Stop::Budget | Stop::Violation)
    {
    }
    let frame = lab.frame(lab::Window::default());
    let broken: Vec<&str> = frame
        .invariants
        .iter()
        .filter(|invariant| invariant.state == InvariantState::Violated)
        .map(|invariant| &*invariant.name)
        .collect();
    match run.expect.as_ref().expect("a scenario says what it expects of the invariants") {
        Expect::Holds => assert!(broken.is_empty(), "{broken:?}"),
        Expect::Breaks(invariant) => assert!(broken.contains(&&**invariant), "{broken:?}"),
    }
    assert!(frame.skipped.is_empty(), "{:?}", frame.skipped);
    for action in &frame.plan {
        assert!(matches!(action.state, PlanState::Done(_)), "{action:?}");
    }
    let mut text = String::new();
    for line in lab.story(10_000).lines.iter().filter(|line| line.meaningful) {
        let (at, who) = (show_us(line.at_us), &line.who);
        writeln!(text, "{at} {who} {}", line.text).expect("a text can be written to");
    }
    writeln!(text, "digest {}", lab.position().digest).expect("a text can be written to");
    text
}

#[test]
fn every_scenario_plays_to_its_end_and_tells_its_story() {
    for scenario in told() {
        let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("scenarios");
        let path = folder.join(format!("{}.story", scenario.slug));
        let story = story_of(scenario.toml);
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(&path, &story).unwrap();
        }
        let recorded = std::fs::read_to_string(&path).unwrap();
        assert_eq!(story, recorded, "{}: read the difference", scenario.slug);
    }
}

#[test]
fn every_scenario_can_be_taught_with() {
    for scenario in SCENARIOS {
        let run = file::read(scenario.toml).expect("the file is valid");
        let slug = scenario.slug;
        assert!(!run.title.is_empty() && !run.about.is_empty() && !run.source.is_empty(), "{slug}");
        assert!((2..=4).contains(&run.questions.len()), "{slug}");
        assert!(run.script.iter().filter(|action| action.is_pause_point()).count() >= 2, "{slug}");
        assert!(run.script.iter().any(|action| !action.ask.is_empty()), "{slug} asks something");
        let length = link::encode(&run).len();
        assert!(length <= 4_000, "{slug}: a link of {length} characters is cut by some messengers");
    }
}

/// Reaches the pause points by playing, and by going from one to the next.
#[test]
fn every_scenario_pauses_at_its_pause_points_in_order() {
    for scenario in told() {
        let run = file::read(scenario.toml).expect("the file is valid");
        let planned: Vec<usize> =
            (0..run.script.len()).filter(|number| run.script[*number].is_pause_point()).collect();
        let open =
            || RunController::<Cluster>::open_as(RaftKv::WHICH, &run).expect("the run is valid");
        let (mut played, mut paged) = (open(), open());
        let mut reached = Vec::new();
        loop {
            match played.advance(run.until_us, 1_000).stop {
                Stop::PausePoint => reached.push(
                    played.frame(lab::Window::default()).pause_point.expect("it stands at one"),
                ),
                // A violation and what the script says about it are one stop.
                Stop::Violation => reached.extend(played.frame(lab::Window::default()).pause_point),
                Stop::Budget => {}
                Stop::Reached | Stop::Quiet | Stop::TimedOut => break,
            }
        }
        assert_eq!(reached, planned, "{}", scenario.slug);
        for number in planned {
            assert!(next_pause_point(&mut paged), "{}", scenario.slug);
            assert_eq!(
                paged.frame(lab::Window::default()).pause_point,
                Some(number),
                "{}",
                scenario.slug
            );
        }
    }
}

/// A violation due to a broken assumption is told from one due to a switched-off rule.
#[test]
fn a_violation_names_the_assumption_that_the_run_did_not_keep() {
    for scenario in SCENARIOS {
        let run = file::read(scenario.toml).expect("the file is valid");
        let mut lab =
            RunController::<Cluster>::open_as(RaftKv::WHICH, &run).expect("the run is valid");
        while lab.travel(Travel::To(run.until_us), 1_000).stop != Stop::Reached {}
        let frame = lab.frame(lab::Window::default());
        let beyond = frame.violation.and_then(|violation| violation.broken_assumption);
        let part = match scenario.slug {
            "stale-lease" => Some("where leases allow 1.0%"),
            "returned-server" => Some("s2 rejoined under its old name"),
            _ => None,
        };
        assert_eq!(beyond.is_some(), part.is_some(), "{}: {beyond:?}", scenario.slug);
        assert!(beyond.unwrap_or_default().contains(part.unwrap_or_default()), "{}", scenario.slug);
    }
}

#[test]
fn every_scenario_file_is_in_the_list() {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("scenarios");
    let mut files: Vec<String> = std::fs::read_dir(folder)
        .unwrap()
        .filter_map(|entry| {
            entry
                .unwrap()
                .file_name()
                .into_string()
                .unwrap()
                .strip_suffix(".toml")
                .map(str::to_owned)
        })
        .collect();
    files.sort();
    let mut listed: Vec<&str> = SCENARIOS.iter().map(|scenario| scenario.slug).collect();
    listed.sort_unstable();
    assert_eq!(files, listed);
}
