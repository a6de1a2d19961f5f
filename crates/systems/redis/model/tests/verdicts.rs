//! An expected violation names the assumption that failed, and unrelated faults do not mask a bug.

use view_model::InvariantState;

use crate::harness::TestRun;

fn broken_assumption(sim: &mut TestRun) -> Option<String> {
    sim.frame().violation.expect("an invariant is violated").broken_assumption
}

#[test]
fn expected_violation_names_broken_assumption() {
    for (slug, expected) in [
        ("paused-holder", "c1 was paused"),
        ("redlock-pause", "c1 was paused"),
        ("redlock-clock-jump", "s3's clock jumped"),
        ("redlock-restart", "s3 lost a write in a restart"),
        ("empty-master", "s1 lost a write in a restart"),
        ("failover-loses-lock", "no failover"),
        ("fence-goes-back", "INCR returned 33 to c2 after it had returned 33 to c1"),
    ] {
        let invariants = TestRun::scenario(slug).frame().invariants;
        let broken: String = invariants.into_iter().filter_map(|it| it.broken_assumption).collect();
        assert!(broken.contains(expected), "{slug}: {broken}");
    }
}

#[test]
fn tolerates_drift_within_allowance() {
    let contend = |ppm: i32| {
        let mut sim = TestRun::new("retry-delay=10ms");
        sim.inject(&format!("drift c1 {ppm}; c1 acquire; c2 acquire")).wait(12_000);
        sim
    };
    assert_eq!(contend(-10_000).frame().violation, None);
    assert!(broken_assumption(&mut contend(-50_000)).unwrap().contains("c1's clock ran slow"));
}

#[test]
fn tolerates_constant_clock_offset() {
    let mut sim = TestRun::new("deployment=redlock servers=3 retry-delay=50ms");
    sim.inject("skew s1 10min; skew s2 -10min; c1 acquire; c2 acquire").wait(12_000);
    assert_eq!((sim.logged("acquires the lock"), sim.frame().violation), (2, None));
}

#[test]
fn earlier_fault_does_not_mask_bug() {
    let mut sim = TestRun::new("persistence=off restart-delay=11s bug=no-restart-delay");
    sim.inject("c1 acquire; jump s1 1min; c2 acquire");
    assert!(broken_assumption(&mut sim).is_some());
    sim.inject("c1 release; crash s1; restart s1; c1 acquire");
    assert_eq!(broken_assumption(&mut sim), None);
}

#[test]
fn del_by_other_client_violates_ownership() {
    assert_eq!(TestRun::new("").inject("c1 acquire; c1 DEL lock").frame().violation, None);
    let broken = broken_assumption(TestRun::new("").inject("c1 acquire; c2 DEL lock"));
    assert!(broken.unwrap().contains("c2 changed the key from its console"));
}

#[test]
fn fencing_rejects_delayed_write() {
    for (fencing, expected) in [("off", &["No Stale Write"][..]), ("on", &[])] {
        let mut sim = TestRun::new(&format!("fencing={fencing}"));
        sim.inject("c1 acquire; clog c1 db1; c1 write").wait(1_000);
        let invariants = sim.inject("c2 acquire; c2 write; unclog c1 db1").frame().invariants;
        let violated = invariants.iter().filter(|it| it.state == InvariantState::Violated);
        assert_eq!(violated.map(|it| &it.name).collect::<Vec<_>>(), expected);
    }
}

#[test]
fn scene_shows_lock_violations() {
    let mut sim = TestRun::scenario("redlock-clock-jump");
    assert_eq!(["c1", "c2"].map(|name| sim.actor(name).alert), ["two holders"; 2]);
    assert_eq!(TestRun::scenario("paused-holder").actor("db1").alert, "stale write");
    let frame = TestRun::scenario("paused-holder").frame();
    assert_eq!(
        [frame.violation, frame.reported].map(|it| it.unwrap().invariant),
        ["Mutual Exclusion", "No Stale Write"]
    );
    let fenced = TestRun::scenario("fencing-token").actor("db1");
    assert_eq!([fenced.headline, fenced.alert], ["last write: c2", ""]);
}

#[test]
fn exclusion_violation_names_fault() {
    for (settings, faults, expected) in [
        ("", "wipe db1; return db1; jump s1 1min", "s1's clock jumped"),
        ("", "c1 PEXPIRE lock 20000; jump s1 1min", "s1's clock jumped"),
        ("", "c1 PEXPIRE lock 1", "c1 changed the key"),
        (
            "persistence=always",
            "fsync s1 constant 1s; c1 extend; power off s1; fsync s1 normal; restart s1; jump s1 1min",
            "s1's clock jumped",
        ),
        ("persistence=always", "wipe s1; return s1", "s1 lost a write"),
        ("expiry-clock=monotonic", "jump s1 1min; crash s1; restart s1", "s1's clock jumped"),
        ("expiry-clock=monotonic", "jump s1 1min; timeout s1 expiry", "s1 freed the lock"),
        (
            "deployment=redlock servers=3",
            "jump s1 1min; crash s1; power off s2; restart s2; power off s3; restart s3",
            "s2 lost a write",
        ),
        ("deployment=sentinel", "skew s2 1min; crash s1", "s2's clock was ahead"),
    ] {
        let mut sim = TestRun::new(settings);
        sim.inject("c1 acquire").inject(faults).inject("c2 acquire").wait(9_000);
        let broken = broken_assumption(&mut sim).unwrap_or_default();
        assert!(broken.contains(expected), "{faults}: {broken}");
    }
}

#[test]
fn blames_restart_not_earlier_failover() {
    let mut sim = TestRun::new("deployment=sentinel persistence=off ttl=1min");
    sim.inject("c1 acquire; crash s1").wait(10_000).inject("crash s2; restart s2; c2 acquire");
    assert!(broken_assumption(sim.wait(5_000)).unwrap().contains("s2 lost a write"));
}
