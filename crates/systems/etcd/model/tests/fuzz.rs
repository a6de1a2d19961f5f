//! Fuzz runs cause no unexpected violations, and can be replayed from their links.

use playback::{Seek, Simulation, StopReason};
use run_format::link;
use scene::Window;
use synod_etcd_model::ENTRY;
use verify::fuzz::Report;

#[test]
fn fuzzing_finds_no_unexpected_violation() {
    let fuzzer = ENTRY.fuzz.unwrap();
    let mut report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
    for seed in 0..test_tier::pick(200, 20_000) {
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
    for seed in 0..5 {
        let outcome = (ENTRY.fuzz.unwrap().run)(seed, None);
        let saved = link::decode(&link::encode(&outcome.run)).unwrap();
        let mut replay = Simulation::open(ENTRY.system, &saved).unwrap();
        while replay.seek(Seek::AfterStep(outcome.steps), u32::MAX).stop == StopReason::Violation {}
        let digest = replay.frame(Window::default()).position.digest;
        assert_eq!(digest, format!("{:016x}", outcome.digest.value()), "seed {seed}");
    }
}
