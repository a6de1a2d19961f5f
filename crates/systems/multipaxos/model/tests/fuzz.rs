//! Fuzz runs of the correct system violate no invariant, and every note has a complete sentence.

use playback::{Seek, Simulation, StopReason};
use synod_multipaxos_model::ENTRY;
use verify::fuzz::Report;

#[test]
fn fuzzing_passes_and_meets_coverage() {
    let fuzzer = ENTRY.fuzz.expect("Multi-Paxos is fuzzed");
    let mut report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
    for seed in 0..test_tier::pick(200, 3_000) {
        let outcome = (fuzzer.run)(seed, None);
        assert_eq!(outcome.failure, None, "seed {seed}");
        report.add(&outcome);
    }
    if test_tier::is_long() {
        // The fuzzer changes the membership only with single commands.
        let missing = ["conflicting commands to two successive leaders"];
        assert_eq!(report.missing(&fuzzer), missing);
    }
}

#[test]
fn event_log_sentences_are_complete() {
    let fuzzer = ENTRY.fuzz.expect("Multi-Paxos is fuzzed");
    for seed in 0..40 {
        let run = (fuzzer.run)(seed, None).run;
        let mut sim = Simulation::open(ENTRY.system, &run).expect("a fuzz run is valid");
        while sim.seek(Seek::To(run.until_us), u32::MAX).stop == StopReason::Violation {}
        for line in sim.event_log(100_000).lines {
            assert!(!line.text.contains(['{', '}']), "{}", line.text);
            let is_by_a_node = line.node.starts_with(['s', 'c']);
            assert!(!line.is_key_event || !is_by_a_node || !line.rule.is_empty(), "{}", line.text);
        }
    }
}
