//! A fuzz run replays from its link, and ends with its faults healed. A shrunk one replays with the
//! same violation. These checks need many seeds, so only Raft and ZooKeeper have them.

use protocol::Micros;
use run_format::{SavedRun, link};
use sim::World;
use system_api::{Cluster, SystemEntry};
use verify::Run;
use verify::fuzz::PROGRESS;

/// Where the replay of a fuzz run stops.
#[derive(Clone, Copy)]
enum End {
    /// At the end time in its link.
    Time,
    /// After as many steps as the fuzzer took. More may be due in the same microsecond.
    LastStep,
}

/// Plays a run from its link to its end.
fn replay(entry: &SystemEntry, saved: &SavedRun) -> Run<Cluster> {
    replay_steps(entry, saved, u64::MAX)
}

/// Plays a run from its link, for at most this many steps.
fn replay_steps(entry: &SystemEntry, saved: &SavedRun, steps: u64) -> Run<Cluster> {
    let text = link::encode(saved);
    assert!(text.len() < link::LINK_MAX, "{} characters", text.len());
    let saved = link::decode(&format!("#{text}")).expect("a fuzz run's link is valid");
    let (mut run, script) = Run::open(entry.system, &saved).expect("a fuzz run is valid");
    let mut events = Vec::new();
    while run.world().steps() < steps
        && run.step(&script, Micros(saved.until_us), &mut events).is_some()
    {}
    run
}

fn assert_runs_replay_and_heal(entry: &SystemEntry, end: End) {
    let fuzzer = entry.fuzz.expect("every system is fuzzed");
    let mut has_lost_disk = false;
    for seed in 0..60 {
        let outcome = (fuzzer.run)(seed, None);
        let replayed = match end {
            End::Time => replay(entry, &outcome.run),
            End::LastStep => replay_steps(entry, &outcome.run, outcome.steps),
        };
        let world = replayed.world();
        assert_eq!(replayed.skipped(), &[], "seed {seed}");
        assert_eq!(world.steps(), outcome.steps, "seed {seed}");
        assert_eq!(world.digest(), outcome.digest, "seed {seed}");
        assert_healed(world, seed);

        // A lost disk is the one fault that is never healed, so a majority must keep theirs.
        let members = entry.system.members(world.config());
        let lost = world
            .hosts()
            .filter(|(node, host)| members.contains(*node) && host.lost_disk.is_some())
            .count() as u64;
        assert!(2 * lost < members.count(), "seed {seed}");
        has_lost_disk |= lost > 0;
    }
    assert!(has_lost_disk, "some runs lose a disk permanently");
}

fn assert_healed(world: &World<Cluster>, seed: u64) {
    for (node, host) in world.hosts() {
        assert_eq!(host.is_up(), host.lost_disk.is_none(), "seed {seed}, {node:?}");
        assert!(!host.paused && host.clocks.drift_ppm == 0 && host.clocks.skew_us == 0);
    }
    let faults = world.active_faults();
    assert!(
        !faults.has_link_faults() && faults.selective_losses.is_empty(),
        "seed {seed}: {faults:?}"
    );
    assert!(faults.duplication.is_none() && faults.slow_nodes.iter().next().is_none());
    assert!(faults.delays.iter().next().is_none() && faults.slow_disks.iter().next().is_none());
    assert_eq!(world.setup().network.loss_permille, 0, "seed {seed}");
}

#[test]
#[ignore = "slow: plays many seeds"]
fn raft_runs_replay_and_heal() {
    assert_runs_replay_and_heal(&raft_model::ENTRY, End::Time);
}

#[test]
#[ignore = "slow: plays many seeds"]
fn zookeeper_runs_replay_and_heal() {
    assert_runs_replay_and_heal(&zookeeper_model::ENTRY, End::LastStep);
}

/// Shrinks the first three runs that fail with this injected bug.
fn assert_shrinking_preserves_violation(entry: &SystemEntry, bug: &str) {
    let fuzzer = entry.fuzz.expect("every system is fuzzed");
    let outcomes = (0..).map(|seed| (fuzzer.run)(seed, Some(bug)));
    for outcome in outcomes.filter(|outcome| outcome.failure.is_some()).take(3) {
        let invariant = outcome.failure.expect("the run has a violation").invariant;
        let (shrunk, found) = (fuzzer.shrink)(&outcome.run, invariant);
        assert!(shrunk.interventions.len() < outcome.run.interventions.len());
        let replayed = replay(entry, &shrunk);
        assert_eq!(replayed.violations()[0].invariant.name, invariant);
        assert_eq!(found.map(|found| found.step), Some(replayed.violations()[0].step));

        // The violation needs every intervention that is left, and the bug.
        for index in 0..shrunk.interventions.len() {
            let mut shorter = shrunk.clone();
            shorter.interventions.remove(index);
            let replayed = replay(entry, &shorter);
            let violated = replayed.violations().first().map(|first| first.invariant.name);
            assert_ne!(violated, Some(invariant), "intervention {index} is not needed");
        }
        let mut correct = shrunk;
        correct.config.retain(|setting| setting.key != run_format::BUG_KEY);
        assert_eq!(replay(entry, &correct).violations(), &[], "without the bug");
    }
}

#[test]
fn shrinking_preserves_raft_violation() {
    assert_shrinking_preserves_violation(&raft_model::ENTRY, "half-quorum");
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn shrinking_preserves_zookeeper_violation() {
    assert_shrinking_preserves_violation(&zookeeper_model::ENTRY, "ack-before-disk");
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn shrinking_ignores_correct_runs() {
    for (fuzzer, property, seeds) in
        [(raft_model::FUZZER, "Election Safety", 0..1), (zookeeper_model::FUZZER, PROGRESS, 0..20)]
    {
        for seed in seeds {
            let run = (fuzzer.run)(seed, None).run;
            assert_eq!((fuzzer.shrink)(&run, property), (run, None), "{property}, seed {seed}");
        }
    }
}
