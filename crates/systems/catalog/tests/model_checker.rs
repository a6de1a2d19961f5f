//! Model checks of all systems. `docs/results/model-checking.md` has the state counts of the defaults.

use playback::{Seek, Simulation, StopReason};
use scene::Window;
use synod_catalog::{SYSTEMS, find};
use test_tier::pick;
use verify::model_check::{
    Bounds, BoundsError, CheckOutcome, CheckProgress, Counterexample, Disks, Exploration, Timeouts,
    WalkConfig,
};

fn finish(started: Result<Exploration, BoundsError>) -> (CheckProgress, Option<Counterexample>) {
    let mut check = started.expect("the bounds are valid");
    (check.advance(u64::MAX), check.counterexample().cloned())
}

/// For each system with a model checker, the number of states in a model that can be checked
/// completely. That is the default model, unless commands are given: they replace its workload, and
/// disks are then fast.
const COMPLETE: &[(&str, &[&str], u64)] = &[
    ("raft", &[], 8_329),
    ("zookeeper", &[], 2_075_470),
    ("paxos", &[], 12_832_583),
    ("multipaxos", &["s1 prepare", "c1 put x 1 to s1", "s2 prepare"], 2_597_818),
    ("pbft", &["s4 byzantine silent", "c1 put x 1"], 83_962),
    ("etcd", &[], 3_968),
    ("redis", &[], 96_657),
    ("registry", &[], 10_065),
];

/// The default tier stops each check after 10,000 states. So does the long tier for a default model,
/// which `crates/cli/tests/results.rs` checks to its end.
#[test]
#[ignore = "slow: explores many states"]
fn complete_check_finds_no_violation() {
    for entry in SYSTEMS.iter().filter(|entry| entry.model_check.is_some()) {
        let is_listed = COMPLETE.iter().any(|it| it.0 == entry.name);
        assert!(is_listed, "add the state count of {} to `COMPLETE` in {}", entry.name, file!());
    }
    for &(name, commands, total) in COMPLETE {
        let checker = find(name).unwrap().model_check.expect(name);
        let (run, mut bounds) = (checker.defaults)(None);
        if !commands.is_empty() {
            bounds.workload = commands.iter().map(ToString::to_string).collect();
            bounds.disks = Disks::Fast;
        }
        if commands.is_empty() || !test_tier::is_long() {
            bounds.states = 10_000;
        }
        let (progress, found) = finish((checker.start)(&run, &bounds));
        let end =
            if total < bounds.states { CheckOutcome::Complete } else { CheckOutcome::StateLimit };
        let expected = (total.min(bounds.states), Some(end), None);
        assert_eq!((progress.states, progress.end, found), expected, "{name}");
    }
}

/// Raft and ZooKeeper compare their findings with scripts, in their own tests.
#[test]
#[ignore = "slow: explores many states"]
fn counterexamples_replay() {
    for entry in ["paxos", "multipaxos", "pbft"].map(|name| find(name).unwrap()) {
        let checker = entry.model_check.unwrap();
        assert!(entry.name == "pbft" || entry.bugs.iter().all(|bug| bug.found_by_model_check));
        let bugs = entry.bugs.iter().filter(|bug| bug.found_by_model_check);
        // The fuzzer misses `ballot-reused`, so both tiers search for it here.
        let is_sampled = |nth: usize, name: &str| pick(nth == 0 || name == "ballot-reused", true);
        for (_, bug) in bugs.enumerate().filter(|(nth, bug)| is_sampled(*nth, bug.name)) {
            let name = (entry.name, bug.name);
            let (run, bounds) = (checker.defaults)(Some(bug.name));
            let (_, found) = finish((checker.start)(&run, &bounds));
            let Counterexample { invariant, mut run, .. } = found.expect(bug.name);
            assert!(bug.violates.contains(&invariant), "{name:?}: {invariant}");

            let mut sim = Simulation::open(entry.system, &run).unwrap();
            assert_eq!(sim.seek(Seek::To(1), u32::MAX).stop, StopReason::Violation, "{name:?}");
            let violation = sim.frame(Window::default()).violation.unwrap();
            assert_eq!(violation.invariant, invariant, "{name:?}");

            // One bug of PBFT is its number of replicas.
            run.config.retain(|setting| !matches!(&*setting.key, run_format::BUG_KEY | "replicas"));
            let stop = Simulation::open(entry.system, &run)
                .map(|mut sim| sim.seek(Seek::To(1), u32::MAX).stop);
            assert_ne!(stop.ok(), Some(StopReason::Violation), "{name:?} without the bug");
        }
    }
}

#[test]
#[ignore = "slow: explores many states"]
fn step_cache_does_not_change_results() {
    for entry in SYSTEMS {
        let Some(checker) = entry.model_check else { continue };
        let bugs =
            entry.bugs.iter().filter(|bug| bug.found_by_model_check).map(|bug| Some(bug.name));
        for bug in bugs.chain([None]) {
            let (run, defaults) = (checker.defaults)(bug);
            let states = if bug.is_some() { pick(60, 3_000) } else { pick(600, 20_000) };
            let defaults = Bounds { states, ..defaults };
            let timeouts = Timeouts::Any(2);
            let faulty =
                Bounds { crashes: 1, drops: 1, duplicates: 2, timeouts, ..defaults.clone() };
            let fast = Bounds { crashes: 1, disks: Disks::Fast, ..defaults.clone() };
            for bounds in [defaults, faulty, fast] {
                let [cached, uncached] = [checker.start, checker.start_uncached]
                    .map(|begin| finish(begin(&run, &bounds)));
                assert_eq!(cached, uncached, "{} {bug:?} {bounds:?}", entry.name);
                assert!(bug.is_some() || uncached.1.is_none(), "{}: {uncached:?}", entry.name);
            }
        }
    }
}

#[test]
#[ignore = "slow: explores many states"]
fn merged_states_have_equal_successors() {
    let mut compared = 0;
    for entry in SYSTEMS {
        let Some(checker) = entry.model_check else { continue };
        for bug in entry.bugs.iter().map(|bug| Some(bug.name)).chain([None]) {
            let (run, defaults) = (checker.defaults)(bug);
            let walks = if bug.is_some() { pick(4, 500) } else { pick(50, 5_000) };
            let timeouts = Timeouts::Any(3);
            let faulty = Bounds { crashes: 1, duplicates: 1, timeouts, ..defaults.clone() };
            for bounds in [defaults, faulty] {
                let walk = WalkConfig { seed: 1, walks, steps: 60 };
                let merges =
                    (checker.check_merges)(&run, &bounds, walk).expect("the bounds are valid");
                assert_eq!(merges.unsound, None, "{} {bug:?} {bounds:?}", entry.name);
                compared += merges.sound;
            }
        }
    }
    assert!(100 < compared, "only {compared} pairs were compared");
}

#[test]
#[ignore = "slow: explores many states"]
fn instant_fsync_still_finds_power_loss_bug() {
    let checker = find("raft").unwrap().model_check.unwrap();
    let check = |bug, disks| {
        let (run, defaults) = (checker.defaults)(bug);
        finish((checker.start)(&run, &Bounds { disks, ..defaults }))
    };
    let [(any, _), (fast, _)] = [Disks::Any, Disks::Fast].map(|disks| check(None, disks));
    assert_eq!((any.end, fast.end), (Some(CheckOutcome::Complete), Some(CheckOutcome::Complete)));
    assert!(fast.states < any.states, "{fast:?}");
    assert_eq!(check(Some("vote-not-durable"), Disks::Fast).0.end, Some(CheckOutcome::Violation));
}

#[test]
fn rejects_multipaxos_leases() {
    let checker = find("multipaxos").unwrap().model_check.unwrap();
    let (mut run, bounds) = (checker.defaults)(Some("lease-broken"));
    run.config.retain(|setting| setting.key != run_format::BUG_KEY);
    let reason = (checker.start)(&run, &bounds).err().unwrap().to_string();
    assert!(reason.contains("a lease runs by the clock"), "{reason}");
}
