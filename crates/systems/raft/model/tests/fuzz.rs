//! Fuzz runs under the paper's rules, seeds that once failed, and the report of many runs.

use protocol::Micros;
use run_format::{SavedRun, Setting, link};
use synod_raft_model::{ENTRY, FUZZER, coverage, stall};
use system_api::Cluster;
use verify::Run;
use verify::fuzz::Report;

use crate::common::start;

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

/// A fuzz run ends at its first violation, but the playground goes on from there.
#[test]
#[ignore = "slow: plays many seeds"]
fn servers_with_a_bug_run_on_after_a_violation() {
    let mut violated = 0;
    for seed in 0..test_tier::pick(4, 300) {
        let correct = (FUZZER.run)(seed, None).run;
        for bug in ENTRY.bugs {
            let mut saved = correct.clone();
            let key = run_format::BUG_KEY.to_owned();
            saved.config.push(Setting { key, value: bug.name.to_owned() });
            violated += replay(&saved).violations().len();
        }
    }
    assert!(0 < violated, "no run went past a violation");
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
