//! Fuzz runs of a correct system violate no invariant, seldom need an excuse, and replay from their
//! links. Each run is played once for all of that. Raft and ZooKeeper have stricter tests of their own.

use playback::Seek;
use run_format::link;
use system_api::SystemEntry;
use test_tier::{is_long, pick};
use verify::fuzz::{Outcome, Report};

use super::excuses::ExcusedRuns;
use crate::harness::{Sim, assert_all_systems};

#[test]
#[ignore = "slow: plays many seeds"]
fn fuzz_runs_pass_and_replay() {
    assert_all_systems(|entry| {
        // The last of the registry's goals needs this seed.
        let rare_seed = (entry.name == "registry" && !is_long()).then_some(215);
        // The share of excused runs has a limit, and these two have many among their first seeds.
        let count = if matches!(entry.name, "multipaxos" | "registry") { 40 } else { 25 };
        let seeds = (0..pick(count, 600)).chain(rare_seed);
        let replayed_seeds = match entry.name {
            "etcd" => pick(1, 5),
            "redis" | "pbft" => pick(2, 20),
            "multipaxos" => pick(4, 40),
            _ => 0,
        };
        let fuzzer = entry.fuzz.expect("every system is fuzzed");
        let mut report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
        let mut excused = ExcusedRuns::new(entry);
        for seed in seeds {
            let outcome = (fuzzer.run)(seed, None);
            assert_eq!(outcome.failure, None, "{} seed {seed}", entry.name);
            report.add(&outcome);
            excused.add(&outcome);
            if seed < replayed_seeds {
                assert_replays_with_complete_sentences(entry.name, &outcome);
            }
        }
        [excused.problems(), missed_goals(entry, &report)].concat()
    });
}

/// A message for each coverage goal that these runs should have reached, and have not.
fn missed_goals(entry: &SystemEntry, report: &Report) -> Vec<String> {
    let fuzzer = entry.fuzz.expect("every system is fuzzed");
    let mut missing = report.missing(&fuzzer);
    match entry.name {
        "raft" | "zookeeper" => missing.clear(),
        "registry" => missing.retain(|goal| fuzzer.coverage_goals.contains(goal)),
        _ if !is_long() => missing.clear(),
        _ => {
            // `crates/cli/tests/results.rs` requires these goals of a larger sample.
            missing.retain(|goal| !fuzzer.coverage_goals.contains(goal));
            // The fuzzer changes the membership only with single commands.
            if entry.name == "multipaxos" {
                assert_eq!(missing.pop(), Some("conflicting commands to two successive leaders"));
            }
        }
    }
    missing.iter().map(|goal| format!("{} never reaches {goal}", entry.name)).collect()
}

fn assert_replays_with_complete_sentences(system: &str, outcome: &Outcome) {
    let mut sim = Sim::played(&link::decode(&link::encode(&outcome.run)).unwrap());
    for line in sim.0.event_log(100_000).lines {
        assert!(!line.text.contains(['{', '}']), "{}", line.text);
        let needs_rule = system == "multipaxos" && line.is_key_event && !line.node.is_empty();
        assert!(!needs_rule || !line.rule.is_empty(), "{}", line.text);
    }
    sim.seek(Seek::AfterStep(outcome.steps / 3));
    sim.seek(Seek::AfterStep(outcome.steps));
    let expected = format!("{:016x}", outcome.digest.value());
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
