//! A violation is marked as expected only if the run breaks an assumption. Unexpected violations
//! come from the injected bugs, which `docs/results/bugs/etcd.md` lists.

use super::Test;

const PAUSED_HOLDER: &str = "c1 acquire; c2 acquire; pause c1";

#[test]
fn a_paused_holder_breaks_mutual_exclusion_and_only_fencing_protects_the_storage() {
    for (storage, expected) in [
        ("fenced", &[("Mutual Exclusion", true)][..]),
        ("unfenced", &[("Mutual Exclusion", true), ("No Stale Write", true)]),
    ] {
        let mut test = Test::new(&format!("session-ttl=2 work=100ms storage={storage}"));
        test.act(PAUSED_HOLDER).wait(3_000).act("resume c1");
        assert_eq!(test.violations(), expected);
    }
}

#[test]
fn a_waiter_without_a_key_becomes_a_second_holder_only_with_the_bug() {
    for (flaw, expected) in [
        ("", &[][..]),
        ("flaw=no-recheck", &[("Lock Ownership", false), ("Mutual Exclusion", false)]),
    ] {
        let mut test = Test::new(flaw);
        test.act("c1 acquire; c2 acquire; c3 lease revoke 4; c3 acquire; c1 release");
        assert_eq!(test.violations(), expected);
    }
}

#[test]
fn a_fast_clock_or_a_forced_timer_explains_an_early_expiry() {
    for fault in ["drift s1 100000", "timeout s1 lease"] {
        let mut test = Test::new("");
        test.act("c1 lease grant 5").act(fault).wait(5_000);
        assert_eq!(test.violations(), [("Lease Duration", true)], "{fault}");
    }
}

#[test]
fn a_put_from_the_console_explains_an_orphaned_lock() {
    let mut test = Test::new("session-ttl=2");
    test.act("c1 acquire; c1 put lock/2 v; crash c1").wait(3_000);
    assert_eq!(test.violations(), [("No Orphaned Lock", true)]);
}
