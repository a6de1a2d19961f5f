//! A violation is marked as expected only if the run breaks an assumption. Unexpected violations
//! come from the injected bugs, which `crates/cli/tests/bugs/etcd.md` lists.

use super::TestCluster;

const PAUSED_HOLDER: &str = "c1 acquire; c2 acquire; pause c1";

#[test]
fn fencing_protects_storage_from_paused_holder() {
    for (storage, expected) in [
        ("fenced", &[("Mutual Exclusion", true)][..]),
        ("unfenced", &[("Mutual Exclusion", true), ("No Stale Write", true)]),
    ] {
        let mut test = TestCluster::new(&format!("session-ttl=2 work=100ms storage={storage}"));
        test.act(PAUSED_HOLDER).wait(3_000).act("resume c1");
        assert_eq!(test.violations(), expected);
    }
}

#[test]
fn skipped_key_check_admits_second_holder() {
    for (settings, expected) in [
        ("", &[][..]),
        ("bug=no-recheck", &[("Lock Ownership", false), ("Mutual Exclusion", false)]),
    ] {
        let mut test = TestCluster::new(settings);
        test.act("c1 acquire; c2 acquire; c3 lease revoke 4; c3 acquire; c1 release");
        assert_eq!(test.violations(), expected);
    }
}

#[test]
fn clock_faults_explain_early_expiry() {
    for fault in ["drift s1 100000", "timeout s1 lease"] {
        let mut test = TestCluster::new("");
        test.act("c1 lease grant 5").act(fault).wait(5_000);
        assert_eq!(test.violations(), [("Lease Duration", true)], "{fault}");
    }
}

#[test]
fn manual_put_explains_orphaned_lock() {
    let mut test = TestCluster::new("session-ttl=2");
    test.act("c1 acquire; c1 put lock/2 v; crash c1").wait(3_000);
    assert_eq!(test.violations(), [("No Orphaned Lock", true)]);
}
