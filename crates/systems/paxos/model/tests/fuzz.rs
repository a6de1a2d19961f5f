//! Fuzz runs of the correct system violate no invariant.

use synod_paxos_model::ENTRY;
use verify::fuzz::Report;

#[test]
fn fuzzing_is_safe_and_covers_goals() {
    let fuzzer = ENTRY.fuzz.expect("Paxos is fuzzed");
    let mut report = Report::new(fuzzer.goals, fuzzer.stalls);
    for seed in 0..test_tier::pick(200, 3_000) {
        let outcome = (fuzzer.run)(seed, None);
        assert_eq!(outcome.failure, None, "seed {seed}");
        report.add(&outcome);
    }
    if test_tier::is_long() {
        assert_eq!(report.missing(&fuzzer), [""; 0]);
    }
}
