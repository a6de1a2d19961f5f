//! Every built-in scenario is a test: all its actions execute, and its `expect` is met.

use std::collections::BTreeSet;

use playback::{Seek, Simulation, StopReason};
use run_format::{Action, Expect, SavedRun, file, link};
use scene::Window;
use synod_catalog::SYSTEMS;
use view_model::{ActionStatus, Frame, InvariantState};

use crate::harness::{Sim, model_folder};

/// The systems that have a scenario for each of their injected bugs.
const ALL_BUGS_SHOWN: [&str; 6] = ["etcd", "paxos", "multipaxos", "pbft", "redis", "registry"];

/// The scenarios of all systems, each with its slug.
fn scenarios() -> impl Iterator<Item = (&'static str, SavedRun)> {
    let all = SYSTEMS.iter().flat_map(|entry| entry.scenarios);
    all.map(|scenario| (scenario.slug, file::read(scenario.toml).expect(scenario.slug)))
}

/// The scenarios that need no user input. `tasks.rs` tests the others.
fn automatic() -> impl Iterator<Item = (&'static str, SavedRun)> {
    scenarios().filter(|(_, run)| !run.script.iter().any(Action::is_task))
}

fn played(run: &SavedRun) -> Frame {
    Sim::played(run).frame()
}

fn violated(frame: &Frame) -> Vec<&str> {
    let violated = frame.invariants.iter().filter(|it| it.state == InvariantState::Violated);
    violated.map(|it| it.name.as_str()).collect()
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn scenarios_meet_expectations() {
    for (slug, run) in automatic() {
        assert!(run.until_us > 0, "{slug} needs `until`");
        let frame = played(&run);
        assert!(frame.skipped.is_empty(), "{slug}: {:?}", frame.skipped);
        for action in &frame.script {
            assert!(matches!(action.state, ActionStatus::Done(_)), "{slug}: {action:?}");
        }
        let violated = violated(&frame);
        match run.expect.expect("a scenario needs `expect`") {
            Expect::Holds => assert_eq!(violated, [""; 0], "{slug}"),
            Expect::Violates(name) => assert!(violated.contains(&&*name), "{slug}: {violated:?}"),
        }
    }
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn scenarios_have_teaching_material() {
    for (slug, run) in scenarios() {
        let has_texts = [&run.title, &run.about, &run.source].iter().all(|it| !it.is_empty());
        assert!(has_texts, "{slug} needs `title`, `about` and `source`");
        assert!((2..=4).contains(&run.questions.len()), "{slug} needs 2 to 4 `questions`");
        let scripted_stops = run.script.iter().filter(|action| action.is_stop());
        assert!(2 <= scripted_stops.count(), "{slug} needs two stops");
        assert!(run.script.iter().any(|it| !it.question.is_empty()), "{slug} needs an `ask`");
        let link = link::encode(&run);
        assert!(link.len() <= 4_000, "{slug}: some messengers cut a link of this length");
        assert_eq!(link::decode(&link), Ok(run), "{slug}: the link must round-trip");
    }
}

/// The scripted stop at which a run has stopped. A violation and its caption are one stop.
fn scripted_stop(sim: &mut Simulation, stop: StopReason) -> Option<usize> {
    let is_pause = matches!(stop, StopReason::ScriptedStop | StopReason::Violation);
    is_pause.then(|| sim.frame(Window::default()).scripted_stop).flatten()
}

/// Reaches the stops by playing, and by jumping from one to the next.
#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn stops_occur_in_order() {
    for (slug, run) in test_tier::share(automatic(), 4, 1) {
        let expected: Vec<usize> =
            (0..run.script.len()).filter(|index| run.script[*index].is_stop()).collect();
        let reached = |next: &dyn Fn(&mut Simulation) -> StopReason, limit: usize| {
            let (mut sim, mut reached) = (Sim::open(&run).0, Vec::new());
            while reached.len() < limit {
                let stop = next(&mut sim);
                if matches!(stop, StopReason::Reached | StopReason::Idle | StopReason::TimedOut) {
                    break;
                }
                reached.extend(scripted_stop(&mut sim, stop));
            }
            reached
        };
        let played = reached(&|sim| sim.advance(run.until_us, 1_000).stop, usize::MAX);
        assert_eq!(played, expected, "{slug}, playing");
        let jumped = reached(&|sim| sim.seek(Seek::NextStop, 1_000).stop, expected.len());
        assert_eq!(jumped, expected, "{slug}, jumping");
    }
}

/// An action at time zero comes before the nodes start, when they have no role or state to show.
#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn nodes_start_before_first_stop() {
    let mut checked = 0;
    for (slug, run) in automatic() {
        let mut sim = Sim::open(&run).0;
        if sim.seek(Seek::NextStop, u32::MAX).stop == StopReason::ScriptedStop {
            let nodes = sim.frame(Window::default()).scene.actors.len();
            assert!(nodes as u64 <= sim.position().step, "{slug}");
            checked += 1;
        }
    }
    assert!(0 < checked, "no scenario reaches a stop");
}

#[test]
fn every_scenario_file_is_listed() {
    for entry in SYSTEMS {
        let files = std::fs::read_dir(model_folder(entry.name).join("scenarios")).unwrap();
        let names = files.map(|file| file.unwrap().file_name().into_string().unwrap());
        let slugs: BTreeSet<String> =
            names.filter_map(|name| name.strip_suffix(".toml").map(str::to_owned)).collect();
        let mut listed: Vec<&str> = entry.scenarios.iter().map(|it| it.slug).collect();
        listed.sort_unstable();
        assert_eq!(Vec::from_iter(slugs), listed, "{}", entry.name);
    }
}

#[test]
fn bug_scenarios_expect_declared_violation() {
    for (slug, run) in automatic() {
        let Some(setting) = run.config.iter().find(|it| it.key == run_format::BUG_KEY) else {
            continue;
        };
        let mut bugs = synod_catalog::find(&run.system).unwrap().bugs.iter();
        let declared = bugs.find(|bug| bug.name == setting.value).expect(slug).violates;
        match &run.expect {
            Some(Expect::Violates(name)) => {
                assert!(declared.contains(&&**name), "{slug}: {declared:?}");
            }
            // Some bugs of Raft only stop progress, which no invariant notices.
            Some(Expect::Holds) | None => assert_eq!(run.system, "raft", "{slug} violates nothing"),
        }
    }
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn violations_disappear_without_bug() {
    for name in ALL_BUGS_SHOWN {
        let entry = synod_catalog::find(name).expect("the system is in the catalog");
        for bug in entry.bugs {
            let mut runs = entry.scenarios.iter().map(|it| file::read(it.toml).unwrap());
            let has_bug = |run: &SavedRun| run.config.iter().any(|it| it.value == bug.name);
            let mut run = runs.find(has_bug).expect("every bug has a scenario");
            let first = played(&run).violation.map(|violation| violation.invariant);
            let is_named = first.as_ref().is_some_and(|first| bug.violates.contains(&&**first));
            assert!(is_named, "{}: {first:?}", bug.name);
            // PBFT with three replicas tolerates no Byzantine fault, with or without the bug.
            let is_needed =
                |key: &str| name == "pbft" && bug.needs.iter().any(|(needed, _)| *needed == key);
            run.config
                .retain(|setting| setting.key != run_format::BUG_KEY && !is_needed(&setting.key));
            // Fencing protects the data from a paused holder, but there are still two holders.
            let remaining: &[&str] =
                if bug.name == "fence-unchecked" { &["Mutual Exclusion"] } else { &[] };
            assert_eq!(violated(&played(&run)), remaining, "without {}", bug.name);
        }
    }
}
