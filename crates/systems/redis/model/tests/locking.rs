//! The client's lock algorithm.

use crate::harness::TestRun;

#[test]
fn only_blocking_acquire_retries() {
    let mut sim = TestRun::new("");
    assert_eq!(sim.inject("c1 acquire; c2 try-acquire").wait(3_000).logged("c2 requests"), 1);
    assert_eq!(sim.inject("c2 acquire 3s").wait(2_900).logged("c2 stops trying"), 0);
    assert_eq!(sim.wait(200).logged("c2 stops trying"), 1);
    assert!((4..=7).contains(&sim.logged("c2 requests")));
}

#[test]
fn tokens_are_unique_across_restarts() {
    let mut sim = TestRun::new("");
    let tokens =
        ["c2 acquire", "c2 release; c2 acquire", "c2 release; crash c2; restart c2; c2 acquire"]
            .map(|actions| sim.inject(actions).cli("GET lock"));
    assert_eq!(tokens, ["\"c2-1\"", "\"c2-2\"", "\"c2-100000001\""]);
}

#[test]
fn validity_subtracts_elapsed_time_and_drift() {
    let mut sim = TestRun::new("deployment=redlock");
    let sent_us = sim.inject("crash s1; crash s2; slow s3 100").0.position().at_us;
    let client = sim.inject("c1 acquire").wait(300).actor("c1");
    assert_eq!(client.tally, Some(scene::Tally::new("locks", 3, 5, 3)));
    assert_eq!(client.gauge.unwrap().due_us, sent_us + 10_000_000 - 100_000 - 2_000);
}

#[test]
fn failed_attempt_releases_all_masters() {
    let mut sim = TestRun::new("deployment=redlock servers=3");
    sim.inject("pause s2; pause s3; c2 try-acquire").wait(1_000).inject("resume s2; resume s3");
    assert_eq!([sim.logged("grants the lock"), sim.logged("deletes the lock")], [3, 3]);
    assert_eq!(sim.logged("c2 acquires"), 0);
}

#[test]
fn extend_resets_ttl_or_reports_loss() {
    let mut sim = TestRun::new("");
    sim.inject("c2 acquire").wait(4_000).inject("c2 extend");
    assert_eq!(sim.cli("TTL lock"), "(integer) 10");
    assert_eq!(sim.inject("jump s1 1min").actor("c2").role, "thinks it holds the lock");
    assert_eq!(sim.inject("c2 extend").logged("c2 learns that it has lost the lock"), 1);
}

#[test]
fn renewal_limit_frees_orphaned_lock() {
    let mut sim = TestRun::new("watchdog=on max-renewals=2 bug=orphan-watchdog");
    assert_eq!(sim.inject("c2 acquire; c2 interrupt").wait(20_000).cli("GET lock"), "(nil)");
    assert_eq!((sim.logged("c2 extends"), sim.frame().violation), (2, None));
}

#[test]
fn all_five_workers_acquire_lock() {
    assert_eq!(TestRun::scenario("five-workers").logged("db1 accepts"), 5);
}
