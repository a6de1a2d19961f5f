//! Fuzz runs are reproducible, from their seed and from their link.

use protocol::Micros;
use run_format::{SavedRun, Setting, link};
use synod_raft_model::{ClusterConfig, FUZZER, coverage, stall};
use system_api::Cluster;
use verify::Run;
use verify::fuzz::Report;

use crate::common::start;

const SEEDS: u64 = 60;

/// Plays a run from its link to its end.
fn replay(saved: &SavedRun) -> Run<Cluster> {
    let text = link::encode(saved);
    assert!(text.len() < link::LINK_MAX, "{} characters", text.len());
    let saved = link::decode(&format!("#{text}")).expect("a fuzz run's link is valid");
    let (mut run, script) = start(&saved);
    let mut events = Vec::new();
    while run.step(&script, Micros(saved.until_us), &mut events).is_some() {}
    run
}

#[test]
#[ignore = "slow: plays many seeds"]
fn fuzz_runs_replay_from_links() {
    for seed in 0..test_tier::pick(12, SEEDS) {
        let outcome = (FUZZER.run)(seed, None);
        let replayed = replay(&outcome.run);
        assert_eq!(replayed.skipped(), &[], "seed {seed}");
        assert_eq!(replayed.world().digest(), outcome.digest, "seed {seed}");
        assert_eq!(replayed.world().steps(), outcome.steps, "seed {seed}");
    }
}

/// No seed draws these settings, because recorded seeds must keep their runs.
#[test]
#[ignore = "slow: plays many seeds"]
fn paper_rules_survive_the_faults_of_fuzz_runs() {
    let seeds = test_tier::pick(200, 5_000);
    let mut changed = 0;
    for seed in 0..seeds {
        let outcome = (FUZZER.run)(seed, None);
        let mut saved = outcome.run;
        for (key, value) in [("sessions", "implicit"), ("backtrack", "entry")] {
            saved.config.retain(|setting| setting.key != key);
            saved.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
        }
        let replayed = replay(&saved);
        let unexpected = replayed.violations().iter().find(|violation| !violation.is_expected());
        assert_eq!(unexpected.map(|violation| violation.invariant.name), None, "seed {seed}");
        changed += u64::from(replayed.world().digest() != outcome.digest);
    }
    assert!(changed > seeds / 2, "the settings have changed only {changed} runs");
}

/// The majority that phase 2 heals is no longer a quorum when the liveness check starts.
#[test]
fn fuzzer_tolerates_quorum_loss_by_reconfiguration() {
    assert_eq!((FUZZER.run)(708, None).failure, None);
}

/// Found by a fuzz run: a leader accepted one copy of a request, restarted, and refused the other.
#[test]
fn rejected_request_may_apply_via_duplicate() {
    assert_eq!((FUZZER.run)(289_615, None).failure, None);
}

#[test]
#[ignore = "slow: plays many seeds"]
fn report_is_order_independent() {
    let outcomes: Vec<_> = (0..20).map(|seed| (FUZZER.run)(seed, None)).collect();
    let report = |order: &mut dyn Iterator<Item = usize>| {
        let mut report = Report::new(coverage::NAMES, stall::CAUSES);
        order.for_each(|nth| report.add(&outcomes[nth]));
        report
    };
    let forward = report(&mut (0..20));
    assert_eq!(forward, report(&mut (0..20).rev()));
    assert_eq!((forward.runs, forward.failed), (20, 0));
    let steps: u64 = outcomes.iter().map(|outcome| outcome.steps).sum();
    assert_eq!(forward.steps, steps);
}

#[test]
fn shrinking_preserves_violation() {
    let seeds = (0..).map(|seed| (FUZZER.run)(seed, Some("half-quorum")));
    let failing = seeds.filter(|outcome| outcome.failure.is_some()).take(3);
    for outcome in failing {
        let invariant = outcome.failure.expect("the run has a violation").invariant;
        let (short, found) = (FUZZER.shrink)(&outcome.run, invariant);
        let replayed = replay(&short);
        assert!(short.interventions.len() < outcome.run.interventions.len());
        assert_eq!(replayed.violations()[0].invariant.name, invariant);
        assert_eq!(found.map(|found| found.step), Some(replayed.violations()[0].step));
        for index in 0..short.interventions.len() {
            let mut shorter = short.clone();
            shorter.interventions.remove(index);
            let violations = replay(&shorter).violations().to_vec();
            let still_violates =
                violations.first().is_some_and(|violation| violation.invariant.name == invariant);
            assert!(!still_violates, "intervention {index} is not needed");
        }
    }
    let correct = (FUZZER.run)(0, None).run;
    assert_eq!((FUZZER.shrink)(&correct, "Election Safety"), (correct, None));
}

#[test]
#[ignore = "slow: plays many seeds"]
fn faults_are_tolerable_and_healed() {
    let mut lost_disks = 0;
    for seed in 0..SEEDS {
        let replayed = replay(&(FUZZER.run)(seed, None).run);
        let (world, faults) = (replayed.world(), replayed.world().active_faults());
        let lost = world.hosts().filter(|(_, host)| host.lost_disk.is_some()).count();
        let servers = usize::from(ClusterConfig::of(world.config()).servers);
        assert!(lost == 0 || 2 * lost < servers, "seed {seed}");
        lost_disks += lost;
        for (node, host) in world.hosts() {
            assert_eq!(host.is_up(), host.lost_disk.is_none(), "seed {seed}, {node:?}");
            assert!(!host.paused && host.clocks.drift_ppm == 0 && host.clocks.skew_us == 0);
        }
        assert!(
            !faults.has_link_faults() && faults.selective_losses.is_empty(),
            "seed {seed}: {faults:?}"
        );
        assert!(faults.duplication.is_none() && faults.slow_nodes.iter().next().is_none());
        assert!(faults.delays.iter().next().is_none() && faults.slow_disks.iter().next().is_none());
        assert_eq!(world.setup().network.loss_permille, 0, "seed {seed}");
    }
    assert!(lost_disks > 0, "some runs lose a disk permanently");
}
