//! The timing of Sentinels, compared with measurements of Redis 7.0.15.

use crate::harness::{TestRun, saved_run};

fn seeded(settings: &str) -> impl Iterator<Item = TestRun> {
    (0..test_tier::pick(5, 50)).map(move |seed| {
        let mut run = saved_run(&format!("deployment=sentinel {settings}"));
        run.seed = seed;
        TestRun::at_ms(&run, 2_000 + seed % 5 * 2_000)
    })
}

/// Waits until this text appears again in the event log, and returns the time, rounded up to
/// `step_ms`.
fn ms_until(sim: &mut TestRun, text: &str, step_ms: u64) -> u64 {
    let before = sim.logged(text);
    let steps = (1..=1_000).find(|_| before < sim.wait(step_ms).logged(text));
    steps.expect(text) * step_ms
}

#[test]
fn election_follows_odown_within_a_tick() {
    for mut sim in seeded("") {
        ms_until(sim.inject("crash s1"), "(ODOWN)", 10);
        assert_ne!(sim.wait(100).logged("asks for votes"), 0);
    }
}

/// Measured: 10.1 s after a pause, and 10.4 s after a crash.
#[test]
#[ignore = "slow: plays long or many runs"]
fn old_master_writable_for_ten_seconds() {
    for (fault, repair) in [
        ("pause s1", "resume s1"),
        ("clog s1", "unclog s1"),
        ("isolate s1", "reconnect s1"),
        ("crash s1", "restart s1"),
    ] {
        for mut sim in seeded("servers=2") {
            sim.inject(fault).wait(20_000).inject(repair).wait(9_500);
            assert_eq!(sim.cli("-h s1 SET x 1"), "OK", "{fault}");
            assert!(sim.wait(2_000).cli("-h s1 SET x 2").contains("READONLY"), "{fault}");
        }
    }
}

/// Up to 10 s until the next `INFO`, then 20 s and `down-after`. Measured: 26.2 s.
#[test]
fn demoted_master_is_sdown_after_grace_period() {
    for mut sim in seeded("") {
        let ms = ms_until(sim.inject("c1 -h s1 REPLICAOF s2 6379"), "(SDOWN)", 500);
        assert!((23_000..=35_000).contains(&ms), "{ms}");
        assert_eq!(sim.wait(20_000).logged("becomes a master"), 1);
    }
}

/// One `INFO` reveals the wrong master, and the first after `failover-timeout` corrects it.
/// Measured with a timeout of 15 s: 23.4 s.
#[test]
#[ignore = "slow: plays long or many runs"]
fn misconfigured_replica_is_fixed_after_timeout() {
    for (timeout, range) in [("15s", 20_000..=32_000), ("45s", 50_000..=62_000)] {
        for mut sim in seeded(&format!("failover-timeout={timeout}")) {
            sim.inject("c1 -h s3 REPLICAOF s2 6379");
            let ms = ms_until(&mut sim, "s3 becomes a replica of s1", 500);
            assert!(range.contains(&ms), "{timeout}: {ms}");
        }
    }
}
