//! How long the single server keeps a critical instance (`deregister-after`).

use crate::simulation::TestSimulation;

/// Whether r1 still lists i3 this many minutes after its crash.
fn is_kept(limit: &str, minutes: u64) -> bool {
    let slow =
        "heartbeat=20s ttl=60s eviction-interval=20s poll-interval=5min request-interval=off";
    let mut run = TestSimulation::new(&format!("{slow} deregister-after={limit}"));
    run.act("crash i3", minutes * 60_000).line("r1").contains("i3")
}

#[test]
fn deregister_after_off_keeps_instance() {
    assert!(is_kept("off", 300));
}

#[test]
fn deregister_after_supports_hours() {
    assert!(is_kept("2h", 120));
    assert!(!is_kept("2h", 123));
}
