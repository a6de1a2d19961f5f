//! Fuzz runs of the correct system violate no invariant.

use synod_paxos_model::ENTRY;
use verify::fuzz::Report;

#[test]
fn fuzzing_passes_and_meets_coverage() {
    let fuzzer = ENTRY.fuzz.expect("Paxos is fuzzed");
    let mut report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
    for seed in 0..test_tier::pick(200, 3_000) {
        let outcome = (fuzzer.run)(seed, None);
        assert_eq!(outcome.failure, None, "seed {seed}");
        report.add(&outcome);
    }
    if test_tier::is_long() {
        assert_eq!(report.missing(&fuzzer), [""; 0]);
    }
}
