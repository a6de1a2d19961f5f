//! Fuzz runs find no unexpected violation, and replay from their links.

use playback::{Seek, StopReason};
use run_format::link;
use synod_redis_model::ENTRY;
use verify::fuzz::Report;

use crate::harness::TestRun;

#[test]
fn fuzz_passes_and_meets_coverage() {
    let fuzzer = ENTRY.fuzz.unwrap();
    let mut report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
    for seed in 0..test_tier::pick(300, 20_000) {
        let outcome = (fuzzer.run)(seed, None);
        assert_eq!(outcome.failure, None, "seed {seed}");
        report.add(&outcome);
    }
    if test_tier::is_long() {
        assert_eq!(report.missing(&fuzzer), [""; 0]);
    }
}

#[test]
fn fuzz_run_replays_from_link() {
    for seed in 0..20 {
        let outcome = (ENTRY.fuzz.unwrap().run)(seed, None);
        let mut sim = TestRun::at_end(&link::decode(&link::encode(&outcome.run)).unwrap());
        assert_eq!(sim.logged("{"), 0, "seed {seed}");
        for step in [outcome.steps / 3, outcome.steps] {
            while sim.0.seek(Seek::AfterStep(step), u32::MAX).stop == StopReason::Violation {}
        }
        let expected = format!("{:016x}", outcome.digest.value());
        assert_eq!(sim.frame().position.digest, expected, "seed {seed}");
    }
}
