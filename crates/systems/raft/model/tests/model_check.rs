//! Model checking: state counts are pinned, the correct system has no violation, and each bug's
//! counterexample is found, shrunk, and replayed from its link.
//! The counts and findings depend on the run and its bounds alone.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use std::hash::Hasher;

use playback::{Seek, Simulation, StopReason};
use protocol::{Micros, NodeId};
use run_format::{Action, Network, SavedRun, Trigger, link};
use sim::{Choice, Event, Fault, FixedHasher, PacketId, Step, World};
use synod_raft_model::{ENTRY, MODEL_CHECKER, RaftKv};
use system_api::{Cluster, Node};
use verify::model_check::{
    Bounds, CheckOutcome, CheckProgress, Counterexample, Timeouts, WalkConfig,
};
use verify::{Monitor, NamedSystem, SystemUnderTest};

use crate::common::s1_timeout;
use crate::minimal::model_checked::{FAST, SLOW};
use crate::minimal::with_steps;

/// Runs a model check to its end, `slice` states at a time.
fn model_check(
    run: &SavedRun,
    bounds: &Bounds,
    slice: u64,
) -> (CheckProgress, Option<Counterexample>) {
    let mut checker = (MODEL_CHECKER.start)(run, bounds).unwrap();
    loop {
        let progress = checker.advance(slice);
        if progress.end.is_some() {
            return (progress, checker.counterexample().cloned());
        }
    }
}

/// States, steps, depth, frontier size, and the reason for stopping.
fn counts(progress: CheckProgress) -> (u64, u64, u32, u64, Option<CheckOutcome>) {
    let CheckProgress { states, steps, depth, frontier, end } = progress;
    (states, steps, depth, frontier, end)
}

/// One election, one heartbeat, one entry, one crash and one lost message.
fn with_faults(depth: u32) -> (SavedRun, Bounds) {
    let (run, defaults) = (MODEL_CHECKER.defaults)(None);
    let each = [("election".to_owned(), 1), ("heartbeat".to_owned(), 1)];
    let timeouts = Timeouts::Each(each.to_vec());
    (run, Bounds { crashes: 1, drops: 1, timeouts, depth, ..defaults })
}

#[test]
#[ignore = "slow: explores many states"]
fn fault_free_check_is_complete() {
    let (run, bounds) = (MODEL_CHECKER.defaults)(None);
    let complete = (8_329, 26_550, 24, 0, Some(CheckOutcome::Complete));
    for slice in [1, 777, u64::MAX] {
        let (progress, found) = model_check(&run, &bounds, slice);
        assert_eq!((counts(progress), found), (complete, None), "in slices of {slice}");
    }
}

/// The complete check takes minutes, so the default tier limits its depth.
#[test]
#[ignore = "slow: explores many states"]
fn crash_and_loss_violate_nothing() {
    let (depth, expected) = if test_tier::is_long() {
        (1_000, (6_270_987, 35_506_947, 32, 0, Some(CheckOutcome::Complete)))
    } else {
        (13, (145_143, 560_220, 13, 67_473, Some(CheckOutcome::DepthLimit)))
    };
    let (run, bounds) = with_faults(depth);
    let (progress, found) = model_check(&run, &bounds, 100_000);
    assert_eq!((counts(progress), found), (expected, None));
}

#[test]
#[ignore = "slow: explores many states"]
fn state_limit_is_reported() {
    let (run, bounds) = with_faults(1_000);
    let (progress, found) = model_check(&run, &Bounds { states: 5_000, ..bounds }, 999);
    assert_eq!((progress.states, found), (5_000, None));
    assert_eq!(progress.end, Some(CheckOutcome::StateLimit));
    assert!(0 < progress.frontier && progress.frontier < progress.states);
}

fn with_bug(bug: &str) -> (SavedRun, Bounds) {
    (MODEL_CHECKER.defaults)(Some(bug))
}

/// Plays a run as the page does. Returns the first invariant that is violated, and after how many
/// steps.
fn violation(run: &SavedRun) -> Option<(String, u64)> {
    let mut sim = Simulation::open(ENTRY.system, run).unwrap();
    let stop = sim.seek(Seek::To(60_000_000), 1_000_000).stop;
    let violation = sim.frame(scene::Window::default()).violation?;
    assert_eq!(stop, StopReason::Violation);
    Some((violation.invariant, violation.step))
}

#[test]
#[ignore = "slow: explores many states"]
fn presets_find_bugs_without_a_script() {
    let is_scripted = |name| FAST.iter().chain(SLOW).any(|(bug, ..)| *bug == name);
    for bug in ENTRY.bugs.iter().filter(|bug| bug.found_by_model_check && !is_scripted(bug.name)) {
        let (run, bounds) = with_bug(bug.name);
        let found = model_check(&run, &bounds, 10_000).1.expect(bug.name);
        assert!(bug.violates.contains(&found.invariant), "{}: {}", bug.name, found.invariant);
    }
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn counterexamples_are_minimal_and_replay() {
    let slow = SLOW.iter().filter(|_| test_tier::is_long());
    for (bug, invariant, minimal) in test_tier::share(FAST.iter().chain(slow), 2, 0) {
        let (run, bounds) = with_bug(bug);
        let minimal = &minimal.concat();
        let nodes = if *bug == "votes-counted-twice" { NODES + 1 } else { NODES };
        let (progress, found) = model_check(&run, &bounds, 10_000);
        assert_eq!(progress.end, Some(CheckOutcome::Violation), "{bug}");
        let found = found.unwrap();
        assert_eq!(found.invariant, *invariant, "{bug}");
        let spec = ENTRY.bugs.iter().find(|known| known.name == *bug).unwrap();
        assert!(spec.violates.contains(&found.invariant), "{bug}");
        let linked = link::decode(&link::encode(&found.run)).unwrap();
        assert_eq!(linked, found.run);
        let steps = found.run.interventions.len() as u64;
        assert_eq!(violation(&linked), Some(((*invariant).to_owned(), nodes + steps)), "{bug}");
        let scripted = violation(&with_steps(&run, minimal)).map(|violation| violation.0);
        assert_eq!(scripted.as_deref(), Some(*invariant), "{bug}");
        assert_eq!(steps, minimal.len() as u64, "{bug}: {:?}", found.run.interventions);
    }
}

/// Three servers and a client start before the first chosen step.
const NODES: u64 = 4;

/// "One vote per term" is violated earlier, but this check looks only for two leaders.
#[test]
#[ignore = "slow: explores many states"]
fn volatile_vote_elects_two_leaders() {
    let (run, bounds) = with_bug("vote-not-durable");
    let invariant = "Election Safety";
    let (progress, found) =
        model_check(&run, &Bounds { invariant: Some(invariant.to_owned()), ..bounds }, 10_000);
    let found = found.unwrap();
    assert_eq!((progress.states, progress.depth, found.invariant), (28_397, 8, invariant));
    assert_eq!(found.run.interventions.len(), 8, "{:?}", found.run.interventions);
    let mut sim = Simulation::open(ENTRY.system, &found.run).unwrap();
    while sim.seek(Seek::To(1_000_000), 1_000).stop == StopReason::Violation {}
    let frame = sim.frame(scene::Window::default());
    let violated = |invariant: &&view_model::InvariantStatus| {
        invariant.state == view_model::InvariantState::Violated
    };
    let mut violated = frame.invariants.iter().filter(violated);
    assert!(violated.any(|status| status.name == invariant), "{:?}", frame.invariants);
}

#[test]
#[ignore = "slow: explores many states"]
fn random_walk_finds_deep_violation() {
    // Shrinking searches the neighbours of a run, which takes a minute for the longer counterexample.
    let bug = test_tier::pick("half-quorum", "truncate-always");
    let (run, bounds) = with_bug(bug);
    let each = [("election".to_owned(), 4), ("heartbeat".to_owned(), 4)];
    let timeouts = Timeouts::Each(each.to_vec());
    let bounds = Bounds { timeouts, crashes: 2, drops: 2, duplicates: 2, ..bounds };
    let walk = WalkConfig { seed: 1, walks: 5_000, steps: 300 };
    let found = (MODEL_CHECKER.walk)(&run, &bounds, walk).unwrap().expect("a walk finds it");
    let short = (MODEL_CHECKER.shrink)(&found.run).unwrap();
    let (_, invariant, minimal) = FAST.iter().find(|(name, ..)| *name == bug).unwrap();
    assert_eq!((found.invariant, short.invariant), (*invariant, *invariant));
    let (before, after) = (found.run.interventions.len(), short.run.interventions.len());
    let minimum = minimal.concat().len();
    assert!(after < before && 5 * after <= 6 * minimum, "{before} steps became {after}");
    assert_eq!(short.steps_before, before as u64);
    let repeated = violation(&short.run).map(|violation| violation.0);
    assert_eq!(repeated.as_deref(), Some(found.invariant));
    let repeated = (MODEL_CHECKER.shrink)(&short.run).unwrap();
    assert_eq!(repeated.run, short.run, "shrinking is idempotent");
    for index in 0..after {
        let mut run = short.run.clone();
        run.interventions.remove(index);
        assert_eq!(violation(&run), None, "without {}", short.run.interventions[index].command);
    }
}

#[test]
#[ignore = "slow: explores many states"]
fn correct_runs_have_no_counterexample() {
    let (run, bounds) = with_faults(1_000);
    let prefix = with_steps(&run, &["timeout s1 election", "sync s1"]);
    assert_eq!((MODEL_CHECKER.shrink)(&prefix), None);
    let walk = WalkConfig { seed: 7, walks: 500, steps: 200 };
    let bounds = Bounds { crashes: 3, drops: 3, duplicates: 3, ..bounds };
    let bounds = Bounds { timeouts: Timeouts::Any(6), ..bounds };
    assert_eq!((MODEL_CHECKER.walk)(&run, &bounds, walk), Ok(None));
}

/// In the prefix, s2 votes and loses power. That crash does not count against the bound of zero.
#[test]
#[ignore = "slow: explores many states"]
fn check_starts_from_run_prefix() {
    let (run, defaults) = with_bug("vote-not-durable");
    let (invariant, minimal) = (FAST[0].1, &FAST[0].2.concat());
    let start = with_steps(&run, &minimal[..3]);
    let bounds = Bounds { crashes: 0, timeouts: Timeouts::Any(1), ..defaults };
    let (progress, found) = model_check(&start, &bounds, 1);
    let found = found.unwrap();
    assert_eq!((found.invariant, progress.depth), (invariant, 2));
    assert_eq!(found.run, with_steps(&run, minimal), "the prefix, then the counterexample");
    assert_eq!(violation(&found.run), Some((invariant.to_owned(), NODES + 5)));
    let repeated = model_check(&run, &bounds, 1_000);
    assert_eq!(repeated.1, None, "there is no violation without the prefix");

    let walk = WalkConfig { seed: 1, walks: 100, steps: 50 };
    let walked = (MODEL_CHECKER.walk)(&start, &bounds, walk).unwrap().expect("two steps suffice");
    assert_eq!(walked.run.interventions[..3], start.interventions);
    assert_eq!(violation(&walked.run).map(|violation| violation.0).as_deref(), Some(invariant));
    let short = (MODEL_CHECKER.shrink)(&walked.run).unwrap();
    assert_eq!(short.run.interventions.len(), minimal.len(), "the prefix is shrunk too");
}

#[test]
fn invalid_prefix_is_rejected() {
    let (run, bounds) = with_bug("vote-not-durable");
    let error = |run: &SavedRun| {
        (MODEL_CHECKER.start)(run, &bounds).err().map_or(String::new(), |error| error.to_string())
    };
    let (invariant, minimal) = (FAST[0].1, &FAST[0].2.concat());
    let start = with_steps(&run, &minimal[..3]);
    assert_eq!(error(&start), "");
    let running_clock = SavedRun { clock: run_format::ClockMode::Running, ..start.clone() };
    let mut early = start.clone();
    early.interventions[0].nth = 3;
    let action = Action::new(Trigger::At(0), "crash s3", "");
    let scripted = SavedRun { script: vec![action], ..start };
    for run in [running_clock, early, scripted] {
        assert!(error(&run).contains("a stopped clock and no script"), "{}", error(&run));
    }
    let violated = error(&with_steps(&run, minimal));
    assert!(violated.contains("“timeout s2 election”: "), "{violated}");
    assert!(violated.contains("is already violated there: "), "{violated}");
    assert!(violated.contains(invariant), "{violated}");
    for (command, part) in [
        ("deliver s1>s2#1", "“deliver s1>s2#1”: "),
        ("crash leader", "“crash leader”: waits for a leader"),
        ("sing", "“sing”: "),
        ("loss 10", "random message loss"),
    ] {
        let error = error(&with_steps(&run, &[command]));
        assert!(error.contains(part), "{command}: {error}");
    }
}

#[test]
fn invalid_bounds_are_rejected() {
    let (run, defaults) = (MODEL_CHECKER.defaults)(None);
    let error = |run: &SavedRun, bounds: &Bounds| {
        (MODEL_CHECKER.start)(run, bounds).err().map_or(String::new(), |error| error.to_string())
    };
    let lossy = SavedRun { network: Network { loss_permille: 1, ..run.network }, ..run.clone() };
    assert!(error(&lossy, &defaults).contains("random message loss"));
    let unknown_invariant = Bounds { invariant: Some("Kindness".to_owned()), ..defaults.clone() };
    assert!(error(&run, &unknown_invariant).contains("Kindness"));
    for command in ["c1 sing", "crash s1"] {
        let bounds = Bounds { workload: vec![command.to_owned()], ..defaults.clone() };
        assert!(!error(&run, &bounds).is_empty(), "{command}");
    }
}

/// A world with monitors, as in a model check.
struct MonitoredWorld {
    world: World<Cluster>,
    monitors: Vec<Box<dyn Monitor<Cluster>>>,
}

impl MonitoredWorld {
    fn new() -> Self {
        let (run, _) = with_bug("vote-not-durable");
        let config = Cluster::read(RaftKv::SYSTEM, &run).unwrap();
        let monitors = Cluster::monitors(&config);
        let mut monitored = Self { world: World::new(config, run.setup()), monitors };
        (0..4).for_each(|node| monitored.apply(Choice::Start(NodeId(node))));
        monitored
    }

    fn apply(&mut self, choice: Choice<Node>) {
        let mut events: Vec<Event<Node>> = Vec::new();
        self.world.apply(&Step { at: Micros(0), choice }, &mut events).unwrap();
        for monitor in &mut self.monitors {
            assert_eq!(monitor.observe(&self.world, &events), None);
        }
    }

    fn monitor_hash(&self) -> u64 {
        let mut hasher = FixedHasher::default();
        self.monitors.iter().for_each(|monitor| monitor.hash_state(&mut hasher));
        hasher.finish()
    }
}

/// A vote that was sent and lost is nowhere in the world, but a second one would be a violation.
#[test]
fn monitor_state_distinguishes_equal_worlds() {
    let (mut voted, mut not_voted) = (MonitoredWorld::new(), MonitoredWorld::new());
    let packet = |from, to| PacketId::new(NodeId(from), NodeId(to), 1);
    for monitored in [&mut voted, &mut not_voted] {
        monitored.apply(s1_timeout(&monitored.world));
    }
    voted.apply(Choice::Deliver(packet(0, 1)));
    voted.apply(Choice::Fault(Box::new(Fault::Drop(packet(1, 0)))));
    not_voted.apply(Choice::Fault(Box::new(Fault::Drop(packet(0, 1)))));
    for monitored in [&mut voted, &mut not_voted] {
        monitored.apply(Choice::Fault(Box::new(Fault::PowerLoss(NodeId(1)))));
        monitored.apply(Choice::Fault(Box::new(Fault::Restart(NodeId(1)))));
    }
    assert_eq!(voted.world.fingerprint(), not_voted.world.fingerprint());
    assert_ne!(voted.monitor_hash(), not_voted.monitor_hash());
}
