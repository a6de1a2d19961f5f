//! A healthy majority commits something new, unless its settings permit a stall. Fuzzing finds a
//! liveness bug, diagnoses the stall, and shrinks the run.

use protocol::Micros;
use run_format::{Intervention, SavedRun, link};
use synod_raft_model::{FUZZER, stall};
use system_api::Cluster;
use verify::fuzz::{FuzzRun, Fuzzable, PROGRESS, Report};

use crate::common::{start, without_bug};

const BUG: &str = "truncate-always";

/// The first runs in which this bug stalls a majority before any other violation.
fn stalled(count: usize) -> Vec<FuzzRun> {
    // The search starts at the first such seed.
    let seeds = (43..2_000).map(|seed| (FUZZER.run)(seed, Some(BUG)));
    let stalled = seeds.filter(|outcome| {
        outcome.failure.as_ref().is_some_and(|found| found.invariant == PROGRESS)
    });
    stalled.take(count).collect()
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn liveness_bug_is_found_and_shrunk() {
    let count = test_tier::pick(1, 3);
    let outcomes = stalled(count);
    assert_eq!(outcomes.len(), count);
    for outcome in outcomes {
        let found = outcome.failure.expect("the run stalls");
        let text = link::encode(&outcome.run);
        assert!(text.len() < link::LINK_MAX, "{} characters", text.len());
        let run = link::decode(&format!("#{text}")).expect("a fuzz run's link is valid");
        assert_eq!(run, outcome.run);
        let (short, shrunk_stall) = (FUZZER.shrink)(&run, PROGRESS);
        let shrunk_stall = shrunk_stall.expect("the stall replays from the link");
        assert!(found.stall.is_some(), "the stall is diagnosed");
        assert_eq!(shrunk_stall.stall, found.stall, "for the same reason");
        assert!(2 * short.interventions.len() < run.interventions.len());
        assert_eq!((FUZZER.shrink)(&short, PROGRESS), (short.clone(), Some(shrunk_stall)));
        let correct = without_bug(short);
        assert_eq!((FUZZER.shrink)(&correct, PROGRESS), (correct, None), "seed {}", outcome.seed);
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn correct_runs_report_no_stall() {
    for seed in 0..test_tier::pick(10, 40) {
        let run = (FUZZER.run)(seed, None).run;
        assert_eq!((FUZZER.shrink)(&run, PROGRESS), (run, None), "seed {seed}");
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn stalls_are_reproducible() {
    let mut report = Report::new(FUZZER.coverage_goals, stall::CAUSES);
    // The default tier has only seeds that stall.
    for seed in test_tier::pick(vec![37, 49, 93], (0..400).collect()) {
        let outcome = (FUZZER.run)(seed, None);
        report.add(&outcome);
        assert!((FUZZER.run)(seed, None) == outcome, "seed {seed}");
    }
    assert_eq!(report.failed, 0);
    assert!(report.stalls.iter().any(|stall| stall.times > 0), "some do not recover");
}

/// Whether the run commits something new in this interval.
fn makes_progress(saved: &SavedRun, from_us: u64, until_us: u64) -> bool {
    let (mut run, script) = start(saved);
    let mut events = Vec::new();
    while run.step(&script, Micros(from_us), &mut events).is_some() {}
    let mut work = <Cluster as Fuzzable>::Tracker::default();
    let mut makes_progress = false;
    while run.step(&script, Micros(until_us), &mut events).is_some() {
        makes_progress |=
            Cluster::track_progress(&mut work, run.world(), protocol::NodeSet::default(), &events);
    }
    makes_progress
}

/// Found by fuzz runs: without the disruptive server, the same majority works.
#[test]
#[ignore = "slow: plays many seeds"]
fn isolating_disruptive_server_restores_progress() {
    for (seed, server, from_us, until_us) in
        [(507_091, "s1", 1_012_558, 3_012_558), (53_176, "s1", 4_041_555, 6_041_555)]
    {
        let outcome = (FUZZER.run)(seed, None);
        assert_eq!(stall_causes(&outcome), ["disruptive removed server"], "seed {seed}");
        let mut run = outcome.run;
        assert!(!makes_progress(&run, from_us, until_us), "seed {seed}");
        let index = run.interventions.iter().take_while(|it| it.at_us <= from_us).count();
        let command = format!("isolate {server}");
        run.interventions.insert(index, Intervention { at_us: from_us, nth: 0, command });
        assert!(makes_progress(&run, from_us, until_us), "seed {seed} without {server}");
    }
}

/// The causes of its stalls.
fn stall_causes(outcome: &FuzzRun) -> Vec<&'static str> {
    assert_eq!(outcome.failure, None, "seed {}", outcome.seed);
    let mut report = Report::new(FUZZER.coverage_goals, stall::CAUSES);
    report.add(outcome);
    let counts = report.stalls.iter().zip(stall::CAUSES);
    counts.filter(|(count, _)| count.times > 0).map(|(_, description)| description.name).collect()
}

/// Found by fuzz runs.
#[test]
#[ignore = "slow: plays many seeds"]
fn regression_seeds_have_expected_causes() {
    for (seed, cause) in [
        (56_681, "overwritten configuration"),
        (1_040, "no requests reach the leader"),
        (146_279, "leader partly connected"),
        (57_456, "quorum lost by reconfiguration"),
        (507_091, "disruptive removed server"),
    ] {
        assert_eq!(stall_causes(&(FUZZER.run)(seed, None)), [cause], "seed {seed}");
    }
}

/// Found by fuzz runs: only removed servers or learners had the entries that the voters needed.
#[test]
#[ignore = "slow: plays many seeds"]
fn non_voter_with_longest_log_unblocks_election() {
    for seed in [49_776, 66_932, 72_870, 502_118, 504_544, 515_281, 519_120, 758_532] {
        assert_eq!(stall_causes(&(FUZZER.run)(seed, None)), [""; 0], "seed {seed}");
    }
}
