//! Fuzz runs replay from their links with the same result.

use protocol::Micros;
use run_format::{SavedRun, link};
use synod_zookeeper_model::{FUZZER, ZooKeeper};
use system_api::Cluster;
use verify::Run;
use verify::fuzz::{Outcome, PROGRESS, Report};

const SEEDS: u64 = 60;

/// Replays a run from its link, for this many steps.
fn replay(saved: &SavedRun, steps: u64) -> Run<Cluster> {
    let text = link::encode(saved);
    assert!(text.len() < link::LINK_MAX, "{} characters", text.len());
    let saved = link::decode(&format!("#{text}")).expect("the fuzzer's link is valid");
    let (mut run, script) =
        Run::<Cluster>::open(&ZooKeeper, &saved).expect("the settings are valid");
    let mut events = Vec::new();
    while run.world().steps() < steps
        && run.step(&script, Micros(saved.until_us), &mut events).is_some()
    {}
    run
}

fn replay_outcome(outcome: &Outcome) -> Run<Cluster> {
    replay(&outcome.run, outcome.steps)
}

#[test]
#[ignore = "slow: plays many seeds"]
fn fuzz_runs_replay_from_links() {
    for seed in 0..SEEDS {
        let outcome = (FUZZER.run)(seed, None);
        let replayed = replay_outcome(&outcome);
        assert_eq!(replayed.skipped(), &[], "seed {seed}");
        assert_eq!(replayed.world().digest(), outcome.digest, "seed {seed}");
        assert_eq!(replayed.world().steps(), outcome.steps, "seed {seed}");
    }
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn shrinking_preserves_violation() {
    let seeds = (0..).map(|seed| (FUZZER.run)(seed, Some("ack-before-disk")));
    let failing = seeds.filter(|outcome| outcome.failure.is_some()).take(3);
    for outcome in failing {
        let invariant = outcome.failure.expect("the run has a violation").invariant;
        let (shrunk, found) = (FUZZER.shrink)(&outcome.run, invariant);
        let replayed = replay(&shrunk, u64::MAX);
        assert!(shrunk.interventions.len() < outcome.run.interventions.len());
        assert_eq!(replayed.violations()[0].invariant.name, invariant);
        assert_eq!(found.map(|found| found.step), Some(replayed.violations()[0].step));
        let mut correct = shrunk;
        correct.config.retain(|setting| setting.key != run_format::BUG_KEY);
        assert_eq!(replay(&correct, u64::MAX).violations(), &[], "without the bug");
    }
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn shrinking_ignores_runs_without_stall() {
    for seed in 0..20 {
        let run = (FUZZER.run)(seed, None).run;
        assert_eq!((FUZZER.shrink)(&run, PROGRESS), (run, None), "seed {seed}");
    }
}

/// A server outside the healthy quorum resends its vote as often as the others, but a second
/// earlier. The healthy server that receives it never resends its own, until all faults are healed.
#[test]
fn vote_resend_blocked_by_faulty_server_is_expected() {
    let outcome = (FUZZER.run)(1_191_902, None);
    assert_eq!(outcome.failure, None);
    let mut report = Report::new(FUZZER.coverage_goals, FUZZER.stall_causes);
    report.add(&outcome);
    let counts = report.stalls.iter().zip(FUZZER.stall_causes);
    let causes: Vec<_> =
        counts.filter(|(count, _)| count.times > 0).map(|(_, it)| it.name).collect();
    assert_eq!(causes, ["vote resend suppressed"]);
}

#[test]
#[ignore = "slow: plays many seeds"]
fn faults_are_tolerable_and_healed() {
    let mut lost_disks = 0;
    for seed in 0..SEEDS {
        let replayed = replay_outcome(&(FUZZER.run)(seed, None));
        let (world, faults) = (replayed.world(), replayed.world().active_faults());
        let voters = world.config().nodes::<zookeeper::Config>().zab.voters;
        let lost = |node: &protocol::NodeId| {
            world.host(*node).is_some_and(|host| host.lost_disk.is_some())
        };
        let lost = voters.iter().filter(lost).count() as u64;
        assert!(lost == 0 || 2 * lost < voters.count(), "seed {seed}");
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
        assert_eq!(world.setup().network.loss_permille, 0, "seed {seed}");
    }
    assert!(lost_disks > 0, "some disks are lost permanently");
}
