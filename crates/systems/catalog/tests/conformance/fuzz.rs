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
fn fuzz_runs_pass_and_replay() {
    assert_all_systems(|entry| {
        let seeds = match entry.name {
            "etcd" => pick(200, 20_000),
            "redis" | "registry" => pick(300, 20_000),
            _ => pick(200, 3_000),
        };
        let replayed_seeds = match entry.name {
            "etcd" => 5,
            "redis" | "pbft" => 20,
            "multipaxos" => 40,
            _ => 0,
        };
        let fuzzer = entry.fuzz.expect("every system is fuzzed");
        let mut report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
        let mut excused = ExcusedRuns::new(entry);
        for seed in 0..seeds {
            let outcome = (fuzzer.run)(seed, None);
            assert_eq!(outcome.failure, None, "{} seed {seed}", entry.name);
            report.add(&outcome);
            if seed < pick(200, 3_000) {
                excused.add(&outcome);
            }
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
        // The fuzzer changes the membership only with single commands.
        "multipaxos" => {
            assert_eq!(missing.pop(), Some("conflicting commands to two successive leaders"));
        }
        _ => {}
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
fn seed_determines_run() {
    for entry in synod_catalog::SYSTEMS {
        let [one, repeated, other] = [3, 3, 4].map(|seed| (entry.fuzz.unwrap().run)(seed, None));
        assert!(one == repeated && one.digest != other.digest, "{}", entry.name);
    }
}
