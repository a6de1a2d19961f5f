//! Expiry, persistence and replication.

use crate::harness::TestRun;

#[test]
fn persistence_mode_determines_data_loss() {
    for (persistence, fault, after_ms, keys) in [
        ("off", "crash", 2_000, 0),
        ("everysec", "crash", 0, 1),
        ("everysec", "power off", 900, 0),
        ("everysec", "power off", 1_100, 1),
        ("always", "power off", 0, 1),
    ] {
        let mut sim = TestRun::new(&format!("persistence={persistence}"));
        assert_eq!(sim.cli("SET a 1"), "OK");
        sim.wait(after_ms).inject(&format!("{fault} s1; restart s1"));
        assert_eq!(sim.cli("EXISTS a"), format!("(integer) {keys}"), "{persistence} {fault}");
    }
}

#[test]
fn only_appendfsync_always_delays_reply() {
    for (persistence, output) in [("everysec", "OK"), ("always", "")] {
        let mut sim = TestRun::new(&format!("persistence={persistence}"));
        assert_eq!(sim.inject("fsync s1 constant 1s").cli("SET a 1"), output);
        assert_eq!(sim.wait(1_000).output(), "OK");
    }
}

#[test]
fn ttl_follows_wall_clock() {
    let mut sim = TestRun::new("");
    assert_eq!(sim.inject("c1 SET a 1 EX 100; jump s1 30s").cli("TTL a"), "(integer) 70");
    assert_eq!(sim.inject("jump s1 -60s").cli("TTL a"), "(integer) 130");
    sim.inject("crash s1").wait(10_000).inject("restart s1");
    assert_eq!(sim.cli("TTL a"), "(integer) 120");
    assert_eq!(sim.inject("jump s1 2min; jump s1 -2min").cli("TTL a"), "(integer) -2");
}

#[test]
fn key_expires_after_last_millisecond() {
    for (after_ms, ttl) in [(90, "(integer) 0"), (91, "(integer) -2")] {
        assert_eq!(TestRun::new("").inject("c1 SET a 1 PX 100").wait(after_ms).cli("PTTL a"), ttl);
    }
}

#[test]
fn replica_keeps_expired_key_until_promoted() {
    let mut sim = TestRun::new("deployment=sentinel");
    sim.inject("c1 SET a 1 PX 100; cut s1 s2").wait(200);
    assert_eq!(sim.cli("-h s2 GET a"), "(nil)");
    assert_eq!(sim.cli("-h s2 DBSIZE"), "(integer) 1");
    assert_eq!(sim.cli("-h s3 DBSIZE"), "(integer) 0");
    assert!(sim.cli("-h s2 DEL a").starts_with("(error) READONLY"));
    assert_eq!(sim.inject("c1 -h s2 REPLICAOF NO ONE").cli("-h s2 DBSIZE"), "(integer) 0");
}

#[test]
fn wait_counts_replicas_without_rollback() {
    let mut sim = TestRun::new("deployment=sentinel");
    assert_eq!(sim.inject("pause s3; c1 SET a 1").cli("WAIT 2 500"), "");
    assert_eq!(sim.wait(500).output(), "(integer) 1");
    assert_eq!(sim.cli("GET a"), "\"1\"");
    assert_eq!(sim.inject("c1 WAIT 2 0").wait(5_000).output(), "");
    assert_eq!(sim.inject("resume s3").output(), "(integer) 2");
}

#[test]
fn lagging_replicas_block_writes() {
    let mut sim = TestRun::new("deployment=sentinel servers=2 min-replicas-to-write=1");
    assert_eq!(sim.inject("pause s2").wait(9_000).cli("SET a 1"), "OK");
    assert!(sim.wait(2_000).cli("SET a 2").starts_with("(error) NOREPLICAS"));
    assert_eq!(sim.cli("GET a"), "\"1\"");
    assert_eq!(sim.wait(60_000).logged("s1 disconnects s2"), 1);
    assert_eq!(sim.inject("resume s2").wait(2_000).cli("SET a 3"), "OK");
}
