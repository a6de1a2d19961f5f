//! Failure detection, elections and promotion.

use crate::harness::TestRun;

#[test]
fn single_sentinel_reaches_only_sdown() {
    let mut sim = TestRun::new("deployment=sentinel");
    sim.inject("cut s1 sen1").wait(30_000);
    assert_eq!([sim.logged("(SDOWN)"), sim.logged("(ODOWN)")], [1, 0]);
}

#[test]
fn failover_requires_sentinel_majority() {
    let mut sim = TestRun::new("deployment=sentinel quorum=1");
    sim.inject("crash sen2; crash sen3; crash s1").wait(30_000);
    assert_eq!([sim.logged("(ODOWN)"), sim.logged("becomes a master")], [1, 0]);
    assert_eq!(sim.inject("restart sen2").wait(30_000).logged("becomes a master"), 1);
}

#[test]
fn promotes_replica_with_highest_offset() {
    let mut sim = TestRun::new("deployment=sentinel");
    sim.inject("cut s1 s2; c1 SET a 1; crash s1").wait(20_000).inject("restart s1").wait(20_000);
    let roles = ["s1", "s2", "s3"].map(|name| sim.actor(name).role);
    assert_eq!(roles, ["Replica of s3", "Replica of s3", "Master"]);
    assert_eq!(sim.cli("-h s2 GET a"), "\"1\"");
    sim.inject("power off s3; restart s3; c2 acquire").wait(2_000);
    assert_eq!(sim.actor("s3").headline, "lock = c2");
}

#[test]
fn min_replicas_limits_split_brain_write_loss() {
    assert_eq!(
        &*TestRun::scenario("split-brain").actor("s1").caption,
        "lost 7 writes · orders = 1"
    );
    assert_eq!(
        &*TestRun::scenario("min-replicas").actor("s1").caption,
        "lost 1 write · orders = 1"
    );
}

#[test]
fn promotion_reply_waits_for_fsync() {
    let mut sim = TestRun::new("deployment=sentinel persistence=off");
    assert_eq!(sim.inject("fsync s2 constant 1s").cli("-h s2 REPLICAOF NO ONE"), "");
    assert_eq!(sim.wait(1_000).output(), "OK");
    assert_eq!(sim.inject("power off s2; restart s2").actor("s2").role, "Master");
}
