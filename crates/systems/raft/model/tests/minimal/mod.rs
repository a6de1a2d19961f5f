//! Compares shrunk runs with hand-written minimal scripts. Most injected bugs have a script in which
//! every step is needed. After `synod shrink`, a fuzz run is at most 20% longer.
//!
//! Stalls (`stalls.rs`) and leases (`leases.rs`) need time to pass. Their scripts are compared with
//! shrunk fuzz runs, by the number of interventions.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

mod leases;
pub(crate) mod model_checked;
mod scripts;
mod stalls;

use expect_test::expect_file;
use model_checked::{FAST, SLOW};
use playback::{Seek, StopReason};
use run_format::{ClockMode, Intervention, SavedRun, link};
use scripts::SCRIPTS;
use synod_raft_model::{ENTRY, MODEL_CHECKER, RaftKv};
use system_api::Cluster;
use verify::{NamedSystem, SystemUnderTest};

use crate::common::{open, settings, without_bug};

/// Runs with random faults: bug, invariant and link.
const LONG_RUNS: &str = include_str!("../../../../../cli/tests/long_runs.tsv");
/// The same runs after shrinking: bug and link. To regenerate them, run
/// `UPDATE_EXPECT=1 cargo xtask test --long minimal::`.
const SHORT_RUNS: &str = include_str!("short_runs.tsv");
/// The bugs whose runs shrink within a second or two.
const QUICK: [&str; 1] = ["half-quorum"];

/// A script as a run with a stopped clock, and the invariant that it violates.
struct MinimalRun {
    bug: &'static str,
    invariant: &'static str,
    run: SavedRun,
}

/// All scripts. Two scripts for the same bug violate different invariants.
fn minimal_runs() -> Vec<MinimalRun> {
    let checked = FAST.iter().chain(SLOW).map(|(bug, invariant, steps)| {
        let (run, _) = (MODEL_CHECKER.defaults)(Some(bug));
        MinimalRun { bug, invariant, run: with_steps(&run, &steps.concat()) }
    });
    let others = SCRIPTS.iter().map(|script| {
        let config = settings(script.settings.iter().chain(&[(run_format::BUG_KEY, script.bug)]));
        let run = with_steps(&SavedRun { config, ..SavedRun::new("raft") }, &script.steps.concat());
        MinimalRun { bug: script.bug, invariant: script.invariant, run }
    });
    checked.chain(others).collect()
}

/// The run with these steps, after every node has started.
pub(crate) fn with_steps(run: &SavedRun, steps: &[&str]) -> SavedRun {
    let config = Cluster::read(RaftKv::SYSTEM, run).unwrap();
    let nodes = u32::from(<Cluster as sim::System>::nodes(&config));
    let intervention = |(nth, command): (u32, &&str)| Intervention {
        at_us: 0,
        nth,
        command: (*command).to_owned(),
    };
    let interventions = (nodes..).zip(steps).map(intervention).collect();
    SavedRun { clock: ClockMode::Stopped, interventions, ..run.clone() }
}

/// Interventions at these times, in milliseconds.
fn timed(commands: &[(u64, &str)]) -> Vec<Intervention> {
    let at = |(ms, command): &(u64, &str)| Intervention {
        at_us: ms * 1_000,
        nth: 0,
        command: (*command).to_owned(),
    };
    commands.iter().map(at).collect()
}

/// Plays a run as the page does, and returns the first invariant that is violated.
fn first_violation(run: &SavedRun) -> Option<String> {
    let mut sim = open(run);
    while sim.seek(Seek::To(60_000_000), 100_000).stop == StopReason::StepLimit {}
    sim.frame(scene::Window::default()).violation.map(|violation| violation.invariant)
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn scripts_are_minimal_counterexamples() {
    for MinimalRun { bug, invariant, run } in minimal_runs() {
        let spec = ENTRY.bugs.iter().find(|spec| spec.name == bug).unwrap();
        assert!(spec.violates.contains(&invariant), "{bug}: {invariant}");
        assert_eq!(first_violation(&run).as_deref(), Some(invariant), "{bug}");
        for index in 0..run.interventions.len() {
            let mut shorter = run.clone();
            let step = shorter.interventions.remove(index);
            let violated = first_violation(&shorter);
            assert_ne!(violated.as_deref(), Some(invariant), "{bug} without {}", step.command);
        }
        assert_eq!(first_violation(&without_bug(run)), None, "without {bug}");
    }
}

#[test]
fn shrunk_runs_are_near_minimal() {
    let minimal_runs = minimal_runs();
    for MinimalRun { bug, .. } in &minimal_runs {
        let line = SHORT_RUNS.lines().find(|line| line.split('\t').next() == Some(bug));
        let short = link::decode(line.unwrap().split('\t').nth(1).unwrap()).unwrap();
        assert_eq!(short.clock, ClockMode::Stopped, "{bug}");
        let invariant = first_violation(&short).unwrap();
        let minimal = minimal_runs
            .iter()
            .find(|minimal| minimal.bug == *bug && minimal.invariant == invariant);
        let minimum =
            minimal.unwrap_or_else(|| panic!("{bug}: {invariant}")).run.interventions.len();
        let steps = short.interventions.len();
        assert!(5 * steps <= 6 * minimum, "{bug}: {steps} steps, and {minimum} by hand");
    }
}

/// Shrinking every run takes minutes, so the default tier shrinks only the quick ones.
#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn shrinking_matches_recorded_runs() {
    let shrunk = |line: &str| {
        let (bug, _) = line.split_once('\t').unwrap();
        if !test_tier::is_long() && !QUICK.contains(&bug) {
            return format!("{line}\n");
        }
        let (invariant, long) = long_run(bug);
        let short = (MODEL_CHECKER.shrink)(&long).unwrap();
        assert_eq!(short.invariant, invariant, "{bug}");
        format!("{bug}\t#{}\n", link::encode(&short.run))
    };
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/minimal/short_runs.tsv");
    expect_file![path].assert_eq(&SHORT_RUNS.lines().map(shrunk).collect::<String>());
}

/// The long run for a bug, and the invariant that it violates.
fn long_run(bug: &str) -> (String, SavedRun) {
    let parts = |line: &str| line.split('\t').map(str::to_owned).collect::<Vec<String>>();
    let line = LONG_RUNS.lines().map(parts).find(|line| line[0] == bug).unwrap();
    (line[1].clone(), link::decode(&line[2]).unwrap())
}
