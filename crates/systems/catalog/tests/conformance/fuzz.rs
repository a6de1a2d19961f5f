//! Fuzz runs of a correct system violate no invariant, and replay from their links. Raft and
//! ZooKeeper have stricter tests of their own.

use playback::Seek;
use run_format::link;
use test_tier::{is_long, pick};
use verify::fuzz::Report;

use crate::harness::{Sim, assert_all_systems};

#[test]
fn fuzzing_passes_and_meets_coverage() {
    assert_all_systems(|entry| {
        let seeds = match entry.name {
            "raft" | "zookeeper" => return Vec::new(),
            "etcd" => pick(50, 20_000),
            "redis" | "registry" => pick(300, 20_000),
            _ => pick(50, 3_000),
        };
        let fuzzer = entry.fuzz.expect("every system is fuzzed");
        let mut report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
        for outcome in (0..seeds).map(|seed| (fuzzer.run)(seed, None)) {
            assert_eq!(outcome.failure, None, "{} seed {}", entry.name, outcome.seed);
            report.add(&outcome);
        }
        let mut missing = report.missing(&fuzzer);
        match entry.name {
            "registry" => missing.retain(|it| fuzzer.coverage_goals.contains(it)),
            _ if !is_long() => missing.clear(),
            // The fuzzer changes the membership only with single commands.
            "multipaxos" => {
                assert_eq!(missing.pop(), Some("conflicting commands to two successive leaders"));
            }
            _ => {}
        }
        missing.iter().map(|goal| format!("{} never reaches {goal}", entry.name)).collect()
    });
}

#[test]
fn seed_determines_run() {
    for entry in synod_catalog::SYSTEMS {
        let [one, repeated, other] = [3, 3, 4].map(|seed| (entry.fuzz.unwrap().run)(seed, None));
        assert!(one == repeated && one.digest != other.digest, "{}", entry.name);
    }
}

#[test]
fn fuzz_runs_replay_with_complete_sentences() {
    for (name, seeds) in [("etcd", 5), ("redis", 20), ("pbft", 20), ("multipaxos", 40)] {
        let fuzzer = synod_catalog::find(name).unwrap().fuzz.unwrap();
        for outcome in (0..seeds).map(|seed| (fuzzer.run)(seed, None)) {
            let mut sim = Sim::played(&link::decode(&link::encode(&outcome.run)).unwrap());
            for line in sim.0.event_log(100_000).lines {
                assert!(!line.text.contains(['{', '}']), "{}", line.text);
                let needs_rule = name == "multipaxos" && line.is_key_event && !line.node.is_empty();
                assert!(!needs_rule || !line.rule.is_empty(), "{}", line.text);
            }
            sim.seek(Seek::AfterStep(outcome.steps / 3));
            sim.seek(Seek::AfterStep(outcome.steps));
            let expected = format!("{:016x}", outcome.digest.value());
            assert_eq!(sim.frame().position.digest, expected, "{name} seed {}", outcome.seed);
        }
    }
}
