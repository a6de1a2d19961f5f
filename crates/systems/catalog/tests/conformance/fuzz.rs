//! Fuzz runs of a correct system violate no invariant, seldom need an excuse, and replay from their
//! links. Each run is played once for all of that.

use playback::Seek;
use run_format::link;
use system_api::SystemEntry;
use test_tier::{is_long, pick};
use verify::fuzz::{FuzzRun, Report};

use super::excuses::ExcusedRuns;
use crate::harness::{Sim, assert_all_systems};

/// Which fuzz runs of a system are played, and what is expected of them.
#[derive(Clone, Copy)]
struct Plan {
    /// How many of the first seeds the default tier plays. The share of excused runs has a limit,
    /// so a system with many among its first seeds needs more.
    seeds: u64,
    /// A later seed that the default tier needs to reach the last coverage goal.
    rare_seed: Option<u64>,
    /// How many of the first seeds are replayed from their links, with their event logs.
    replayed_seeds: u64,
    /// Whether every key event of a node in those logs cites a rule.
    cites_rules: bool,
    coverage: Coverage,
}

/// What the runs of a system must reach between them.
#[derive(Clone, Copy)]
enum Coverage {
    /// Nothing, because `crates/cli/tests/fuzz.rs` has a larger sample of this system.
    Unchecked,
    /// Every coverage goal.
    Goals,
    /// In the long tier, every kind of fault but one that the system's fuzzer never injects.
    /// `crates/cli/tests/results.rs` requires the goals of a larger sample.
    Faults { except: Option<&'static str> },
}

fn plan(entry: &SystemEntry) -> Plan {
    let usual = Plan {
        seeds: 25,
        rare_seed: None,
        replayed_seeds: 0,
        cites_rules: false,
        coverage: Coverage::Faults { except: None },
    };
    match entry.name {
        "paxos" => usual,
        "raft" | "zookeeper" => Plan { coverage: Coverage::Unchecked, ..usual },
        "etcd" => Plan { replayed_seeds: pick(1, 5), ..usual },
        "redis" | "pbft" => Plan { replayed_seeds: pick(2, 20), ..usual },
        "registry" => Plan { seeds: 40, rare_seed: Some(215), coverage: Coverage::Goals, ..usual },
        "multipaxos" => {
            // The fuzzer changes the membership only with single commands.
            let except = Some("conflicting commands to two successive leaders");
            let coverage = Coverage::Faults { except };
            Plan { seeds: 40, replayed_seeds: pick(4, 40), cites_rules: true, coverage, ..usual }
        }
        other => panic!("add a row for {other} to `plan` in {}, such as `usual`", file!()),
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn fuzz_runs_pass_and_replay() {
    assert_all_systems(|entry| {
        let plan = plan(entry);
        let seeds = (0..pick(plan.seeds, 600)).chain(pick(plan.rare_seed, None));
        let fuzzer = entry.fuzz.expect("every system is fuzzed");
        let mut report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
        let mut excused = ExcusedRuns::new(entry);
        for seed in seeds {
            let outcome = (fuzzer.run)(seed, None);
            assert_eq!(outcome.failure, None, "{} seed {seed}", entry.name);
            report.add(&outcome);
            excused.add(&outcome);
            if seed < plan.replayed_seeds {
                assert_replays_with_complete_sentences(&outcome, plan);
            }
        }
        [excused.problems(), missed_coverage(entry, plan.coverage, &report)].concat()
    });
}

/// A message for each goal or fault that these runs should have reached, and have not.
fn missed_coverage(entry: &SystemEntry, coverage: Coverage, report: &Report) -> Vec<String> {
    let fuzzer = entry.fuzz.expect("every system is fuzzed");
    let mut missing = report.missing(&fuzzer);
    match coverage {
        Coverage::Goals => missing.retain(|name| fuzzer.coverage_goals.contains(name)),
        Coverage::Faults { except } if is_long() => {
            missing.retain(|name| !fuzzer.coverage_goals.contains(name));
            if except.is_some() {
                assert_eq!(missing.pop(), except, "{}", entry.name);
            }
        }
        Coverage::Faults { .. } | Coverage::Unchecked => missing.clear(),
    }
    missing.iter().map(|name| format!("{} never reaches {name}", entry.name)).collect()
}

fn assert_replays_with_complete_sentences(outcome: &FuzzRun, plan: Plan) {
    let mut sim = Sim::played(&link::decode(&link::encode(&outcome.run)).unwrap());
    for line in sim.0.event_log(100_000).lines {
        assert!(!line.text.contains(['{', '}']), "{}", line.text);
        let needs_rule = plan.cites_rules && line.is_key_event && !line.node.is_empty();
        assert!(!needs_rule || !line.rule.is_empty(), "{}", line.text);
    }
    sim.seek(Seek::AfterStep(outcome.steps / 3));
    sim.seek(Seek::AfterStep(outcome.steps));
    let expected = format!("{:016x}", outcome.digest.value());
    let system = &outcome.run.system;
    assert_eq!(sim.frame().position.digest, expected, "{system} seed {}", outcome.seed);
}

#[test]
#[ignore = "slow: plays many seeds"]
fn seed_determines_run() {
    for entry in test_tier::share(synod_catalog::SYSTEMS, 3, 0) {
        let [one, repeated, other] = [3, 3, 4].map(|seed| (entry.fuzz.unwrap().run)(seed, None));
        assert!(one == repeated && one.digest != other.digest, "{}", entry.name);
    }
}
