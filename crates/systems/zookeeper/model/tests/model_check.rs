//! Model checks: their state counts are pinned, a correct ensemble has no violation, and the
//! violation that an injected bug causes is found and replays from its link.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use std::collections::BTreeSet;
use std::hash::Hasher;

use playback::{Seek, Simulation, StopReason};
use protocol::NodeId;
use run_format::{ClockMode, Intervention, SavedRun, Setting, link};
use sim::{Choice, Fault, FixedHasher, Step, World};
use synod_zookeeper_model::{ENTRY, MODEL_CHECKER, ZooKeeper};
use system_api::{Cluster, Node};
use verify::model_check::{Bounds, CheckOutcome, CheckProgress, Counterexample, Timeouts};
use verify::{Monitor, SystemUnderTest};

/// Runs a model check to its end.
fn model_check(run: &SavedRun, bounds: &Bounds) -> (CheckProgress, Option<Counterexample>) {
    let mut checker = (MODEL_CHECKER.start)(run, bounds).unwrap();
    loop {
        let progress = checker.advance(10_000);
        if progress.end.is_some() {
            return (progress, checker.counterexample().cloned());
        }
    }
}

/// States, steps, depth, states not yet explored, and the end.
fn counts(progress: CheckProgress) -> (u64, u64, u32, u64, Option<CheckOutcome>) {
    let CheckProgress { states, steps, depth, frontier, end } = progress;
    (states, steps, depth, frontier, end)
}

/// The long tier of the catalog completes this check.
#[test]
#[ignore = "slow: explores many states"]
fn election_and_write_are_safe() {
    let (run, defaults) = (MODEL_CHECKER.defaults)(None);
    let (progress, found) = model_check(&run, &Bounds { depth: 9, ..defaults });
    let expected = (19_547, 68_523, 9, 8_966, Some(CheckOutcome::DepthLimit));
    assert_eq!((counts(progress), found), (expected, None));
}

#[test]
#[ignore = "slow: explores many states"]
fn crash_and_two_writes_are_safe() {
    let (run, defaults) = (MODEL_CHECKER.defaults)(None);
    let workload = ["c1 create /a", "c1 create /b"].map(str::to_owned).to_vec();
    let (depth, states, expected) = if test_tier::is_long() {
        (1_000, 2_000_000, (2_000_000, 9_101_058, 15, 661_363, Some(CheckOutcome::StateLimit)))
    } else {
        (8, 10_000_000, (47_615, 163_153, 8, 26_404, Some(CheckOutcome::DepthLimit)))
    };
    let bounds = Bounds { crashes: 1, workload, depth, states, ..defaults };
    let (progress, found) = model_check(&run, &bounds);
    assert_eq!((counts(progress), found), (expected, None));
}

/// Steps to an established ensemble: s3 leads s1 and s2, and c1 has an open session at s1. No
/// message is in flight, and no disk write is pending.
const ESTABLISHED: &[&str] = &[
    // All votes are delivered, including those that switch to s3.
    "deliver s1>s2#1",
    "deliver s1>s3#1",
    "deliver s2>s1#1",
    "deliver s1>s2#2",
    "deliver s1>s3#2",
    "deliver s2>s3#1",
    "deliver s3>s1#1",
    "deliver s1>s2#3",
    "deliver s1>s3#3",
    "deliver s2>s1#2",
    "deliver s2>s3#2",
    "deliver s3>s2#1",
    "timeout s3 finalize",
    "timeout s2 finalize",
    // s2 follows s3, which proposes an epoch; both have that on disk.
    "deliver s2>s3#3",
    "sync s3",
    "deliver s3>s2#2",
    "sync s2",
    "deliver s2>s3#4",
    // s2 receives the history of s3 and acknowledges it. So s3 is established.
    "deliver s3>s2#3",
    "deliver s3>s2#4",
    "sync s2",
    "deliver s2>s3#5",
    "sync s3",
    "deliver s3>s2#5",
    // s1 joins later.
    "timeout s1 finalize",
    "deliver s1>s3#4",
    "deliver s3>s1#2",
    "sync s1",
    "deliver s1>s3#5",
    "deliver s3>s1#3",
    "deliver s3>s1#4",
    "sync s1",
    "deliver s1>s3#6",
    "deliver s3>s1#5",
    // c1 opens a session at s1; all of them have that on disk, and have applied it.
    "deliver c1>s1#1",
    "deliver s1>s3#7",
    "deliver s3>s1#6",
    "deliver s3>s2#6",
    "sync s1",
    "deliver s1>s3#8",
    "sync s2",
    "deliver s2>s3#6",
    "deliver s3>s1#7",
    "deliver s1>c1#1",
    "deliver s3>s2#7",
    "sync s3",
];

/// A model check that starts from the established ensemble, with two writes, up to `crashes`
/// crashes, one more election, and optionally an injected bug.
fn established(bug: Option<&str>, crashes: u8) -> (SavedRun, Bounds) {
    let (mut run, defaults) = (MODEL_CHECKER.defaults)(None);
    let bug = bug.map(|bug| Setting { key: run_format::BUG_KEY.to_owned(), value: bug.to_owned() });
    run.config.extend(bug);
    let workload = ["c1 create /a", "c1 create -s /n-"].map(str::to_owned).to_vec();
    let timeouts = Timeouts::Each(vec![("finalize".to_owned(), 2)]);
    (with_steps(&run, ESTABLISHED), Bounds { crashes, workload, timeouts, ..defaults })
}

#[test]
#[ignore = "slow: explores many states"]
fn established_ensemble_is_safe() {
    let (run, bounds) = established(None, 0);
    let (progress, found) = model_check(&run, &bounds);
    let complete = (1_665, 5_279, 26, 0, Some(CheckOutcome::Complete));
    assert_eq!((counts(progress), found), (complete, None));
}

#[test]
#[ignore = "slow: explores many states"]
fn established_ensemble_survives_crash() {
    let (run, defaults) = established(None, 1);
    let (depth, states, expected) = if test_tier::is_long() {
        (1_000, 2_000_000, (2_000_000, 7_750_319, 18, 823_503, Some(CheckOutcome::StateLimit)))
    } else {
        (10, 10_000_000, (24_496, 72_611, 10, 12_445, Some(CheckOutcome::DepthLimit)))
    };
    let (progress, found) = model_check(&run, &Bounds { depth, states, ..defaults });
    assert_eq!((counts(progress), found), (expected, None));
}

/// Further steps: c1 requests both writes, and s3 proposes them.
const PROPOSED: &[&str] = &[
    "c1 create /a",
    "c1 create -s /n-",
    "deliver c1>s1#2",
    "deliver c1>s1#3",
    "deliver s1>s3#9",
    "deliver s1>s3#10",
];

/// With the proposals already sent, the same number of states reaches further: to a leader that
/// crashes while its proposals are being acknowledged.
#[test]
#[ignore = "slow: explores many states"]
fn proposed_writes_survive_crash() {
    let (run, defaults) = established(None, 1);
    let run = with_steps(&run, &[ESTABLISHED, PROPOSED].concat());
    let (depth, states, expected) = if test_tier::is_long() {
        (1_000, 2_000_000, (2_000_000, 7_196_268, 16, 869_382, Some(CheckOutcome::StateLimit)))
    } else {
        (8, 10_000_000, (19_840, 50_562, 8, 10_937, Some(CheckOutcome::DepthLimit)))
    };
    let bounds = Bounds { depth, states, workload: Vec::new(), ..defaults };
    let (progress, found) = model_check(&run, &bounds);
    assert_eq!((counts(progress), found), (expected, None));
}

/// The bug gives the second write a wrong number, which is detected only once the write is
/// committed. With a crash, this lies within the states that the check above explores.
#[test]
fn model_check_reaches_second_commit() {
    let crashes = u8::from(test_tier::is_long());
    let (run, bounds) = established(Some("global-sequence"), crashes);
    let (progress, found) = model_check(&run, &bounds);
    let found = found.unwrap();
    let states = if test_tier::is_long() { 195_917 } else { 588 };
    let actual = (found.invariant, progress.states, progress.depth);
    assert_eq!(actual, ("Sequence numbers", states, 14));
    let steps: Vec<&str> = found.run.interventions.iter().map(|step| &*step.command).collect();
    let (before, path) = steps.split_at(ESTABLISHED.len());
    assert_eq!((before, path.len()), (ESTABLISHED, 14));
    let decoded = link::decode(&link::encode(&found.run)).unwrap();
    assert_eq!(violation(&decoded), Some(("Sequence numbers".to_owned(), found.message)));
    let (correct, _) = established(None, crashes);
    assert_eq!(violation(&with_steps(&correct, &steps)), None);
}

/// All possible next steps. They must be those of the model checker, but the code is independent.
fn enabled_steps(state: &State, bounds: &Bounds) -> Vec<(Choice<Node>, UsedBounds)> {
    let State { world, used, .. } = state;
    let mut steps = Vec::new();
    for choice in world.enabled() {
        match choice {
            Choice::Expire(_, timer) if timer.name() == "finalize" => {
                let used = UsedBounds { elections: used.elections + 1, ..*used };
                steps.extend((used.elections <= 2).then_some((choice, used)));
            }
            Choice::Expire(..) => {}
            Choice::Start(_)
            | Choice::Deliver(_)
            | Choice::Sync(_)
            | Choice::DetectDisconnect(..)
            | Choice::Command(..)
            | Choice::Fault(_) => steps.push((choice, *used)),
        }
    }
    if let Some(command) = bounds.workload.get(used.requests) {
        let choice = Cluster::choice(world, command).unwrap();
        let used = UsedBounds { requests: used.requests + 1, ..*used };
        steps.extend(world.check(&choice).is_ok().then_some((choice, used)));
    }
    for node in (0..3).map(NodeId) {
        let fault = |fault: fn(NodeId) -> Fault| Choice::Fault(Box::new(fault(node)));
        let host = world.host(node).unwrap();
        if host.can_restart() {
            steps.push((fault(Fault::Restart), *used));
        }
        if host.is_up() && used.crashes < bounds.crashes {
            let used = UsedBounds { crashes: used.crashes + 1, ..*used };
            steps.push((fault(Fault::Crash), used));
            steps.extend((!host.written.is_empty()).then_some((fault(Fault::PowerLoss), used)));
        }
    }
    steps
}

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct UsedBounds {
    elections: u8,
    requests: usize,
    crashes: u8,
}

/// A state of an ensemble with its monitors.
#[derive(Clone)]
struct State {
    world: World<Cluster>,
    monitors: Vec<Box<dyn Monitor<Cluster>>>,
    used: UsedBounds,
}

impl State {
    fn new(run: &SavedRun) -> Self {
        let config = Cluster::read(&ZooKeeper, run).unwrap();
        let monitors = Cluster::monitors(&config);
        let mut state =
            Self { world: World::new(config, run.setup()), monitors, used: UsedBounds::default() };
        (0..4).for_each(|node| state.apply(Choice::Start(NodeId(node))));
        for step in &run.interventions {
            state.apply(Cluster::choice(&state.world, &step.command).unwrap());
        }
        state
    }

    fn apply(&mut self, choice: Choice<Node>) {
        let mut events = Vec::new();
        self.world.apply(&Step { at: self.world.now(), choice }, &mut events).unwrap();
        for monitor in &mut self.monitors {
            assert_eq!(monitor.observe(&self.world, &events), None);
        }
    }

    fn key(&self) -> (u64, u64, UsedBounds) {
        let mut hasher = FixedHasher::default();
        self.monitors.iter().for_each(|monitor| monitor.hash_state(&mut hasher));
        (self.world.fingerprint(), hasher.finish(), self.used)
    }

    /// How many of the two writes the most advanced running server has applied.
    fn applied(&self) -> usize {
        let server = |node| self.world.process(NodeId(node))?.get::<zookeeper::Node>().server();
        let servers = (0..3).filter_map(server);
        let count = |server: &zookeeper::Server| {
            let paths = ["/a", "/n-0000000001"].map(zookeeper::Path::new);
            paths.iter().filter(|path| server.tree().get(path).is_some()).count()
        };
        servers.map(count).max().unwrap_or_default()
    }
}

/// The number of states within `depth` steps, and how many of them have at least one write, and
/// both writes, applied by some server.
fn applied(run: &SavedRun, bounds: &Bounds, depth: u32) -> [u64; 3] {
    let initial = State::new(run);
    let mut visited = BTreeSet::from([initial.key()]);
    let mut layer = vec![initial];
    let mut counts = [1, 0, 0];
    for _ in 0..depth {
        let mut next = Vec::new();
        for state in &layer {
            for (choice, used) in enabled_steps(state, bounds) {
                let mut child = State { used, ..state.clone() };
                child.apply(choice);
                if visited.insert(child.key()) {
                    (0..=child.applied()).for_each(|writes| counts[writes] += 1);
                    next.push(child);
                }
            }
        }
        layer = next;
    }
    counts
}

/// Counts the same states with an independent breadth-first search.
#[test]
#[ignore = "slow: explores many states"]
fn counts_states_with_applied_writes() {
    let (run, bounds) = established(None, 0);
    assert_eq!(applied(&run, &bounds, 30), [1_665, 1_424, 397]);
    let (run, bounds) = established(None, 1);
    let depth = if test_tier::is_long() { 14 } else { 9 };
    let expected = if test_tier::is_long() { [317_948, 6_637, 2] } else { [12_051, 54, 0] };
    assert_eq!(applied(&run, &bounds, depth), expected);
    let run = with_steps(&run, &[ESTABLISHED, PROPOSED].concat());
    let depth = if test_tier::is_long() { 12 } else { 7 };
    let expected = if test_tier::is_long() { [323_893, 12_128, 325] } else { [8_903, 205, 0] };
    assert_eq!(applied(&run, &Bounds { workload: Vec::new(), ..bounds }, depth), expected);
}

/// The fewest steps that trigger each bug, written by hand, with the violated invariant.
/// `minimal_scripts.rs` has scripts with a running clock.
const MINIMAL_SCRIPTS: &[(&str, &str, &[&str])] = &[
    (
        "global-sequence",
        "Sequence numbers",
        &[
            // s1 alone elects itself, and leads once the new epoch is on disk.
            "timeout s1 finalize",
            "sync s1",
            // c1 opens a session.
            "deliver c1>s1#1",
            "sync s1",
            "deliver s1>c1#1",
            // The root has a child, which is not sequential; so its next one is the second.
            "c1 create /a",
            "deliver c1>s1#2",
            "c1 create -s /n-",
            "deliver c1>s1#3",
            // The disk begins the second write once the first is done.
            "sync s1",
            "sync s1",
        ],
    ),
    (
        "ack-before-disk",
        "Durable on a quorum",
        &[
            // s1 receives s2's vote for itself, adopts it, and notifies s2.
            "deliver s2>s1#1",
            "deliver s1>s2#1",
            "deliver s1>s2#2",
            "timeout s1 finalize",
            "timeout s2 finalize",
            // s1 follows s2, which proposes an epoch; both have that on disk.
            "deliver s1>s2#3",
            "sync s2",
            "deliver s2>s1#2",
            "sync s1",
            "deliver s1>s2#4",
            // s1 receives the history of s2 and acknowledges it.
            "deliver s2>s1#3",
            "deliver s2>s1#4",
            "deliver s1>s2#5",
            "deliver s2>s1#5",
            // A session is a transaction, which neither has on disk when both have acknowledged it.
            "deliver c1>s1#1",
            "deliver s1>s2#6",
            "deliver s2>s1#6",
            "deliver s1>s2#7",
        ],
    ),
];

/// The run with a stopped clock and these steps, once servers and client have started.
fn with_steps(run: &SavedRun, commands: &[&str]) -> SavedRun {
    let servers = run.config.iter().find(|setting| setting.key == "servers").unwrap();
    let start_steps = servers.value.parse::<u32>().unwrap() + 1;
    let intervention = |(index, command): (u32, &&str)| Intervention {
        at_us: 0,
        nth: index,
        command: (*command).to_owned(),
    };
    let interventions = (start_steps..).zip(commands).map(intervention).collect();
    SavedRun { clock: ClockMode::Stopped, interventions, ..run.clone() }
}

/// Plays a run as the page does. Returns the first violated invariant and its description.
fn violation(run: &SavedRun) -> Option<(String, String)> {
    let mut simulation = Simulation::open(ENTRY.system, run).unwrap();
    let stop = simulation.seek(Seek::To(60_000_000), 1_000_000).stop;
    let violation = simulation.frame(scene::Window::default()).violation?;
    assert_eq!(stop, StopReason::Violation);
    Some((violation.invariant, violation.evidence.to_string()))
}

#[test]
fn minimal_scripts_require_bug() {
    for (bug, invariant, steps) in MINIMAL_SCRIPTS {
        let violated = |run: &SavedRun| violation(run).map(|(invariant, _)| invariant);
        let (run, _) = (MODEL_CHECKER.defaults)(Some(bug));
        assert_eq!(violated(&with_steps(&run, steps)).as_deref(), Some(*invariant), "{bug}");
        for index in 0..steps.len() {
            let without = [&steps[..index], &steps[index + 1..]].concat();
            let found = violated(&with_steps(&run, &without));
            assert_eq!(found, None, "{bug} without {}", steps[index]);
        }
        let mut correct = run;
        correct.config.retain(|setting| setting.key != run_format::BUG_KEY);
        assert_eq!(violated(&with_steps(&correct, steps)), None, "{bug}");
    }
}

#[test]
#[ignore = "slow: explores many states"]
fn finds_shortest_replayable_counterexamples() {
    for (bug, invariant, minimal) in MINIMAL_SCRIPTS {
        let (run, bounds) = (MODEL_CHECKER.defaults)(Some(bug));
        let (progress, found) = model_check(&run, &bounds);
        let found = found.unwrap_or_else(|| panic!("{bug}: {progress:?}"));
        let steps = found.run.interventions.len();
        assert_eq!((found.invariant, steps), (*invariant, minimal.len()), "{bug}");
        let decoded = link::decode(&link::encode(&found.run)).unwrap();
        let expected = Some(((*invariant).to_owned(), found.message));
        assert_eq!(violation(&decoded), expected, "{bug}");
    }
}
