//! The life cycle of an instance, on every backend.

use registry::InstanceNote;

use crate::deployment::{BACKENDS, Deployment};

#[test]
fn instances_register_and_each_caller_finds_those_of_its_service() {
    for backend in BACKENDS {
        let it = Deployment::new(&format!("{backend} instances=5 services=orders,orders/v2"));
        assert_eq!(it.table("r1"), "i1 i2 i3 i4 i5", "{backend}");
        assert_eq!([it.targets("c1"), it.targets("c2")], ["i1 i3 i5", "i2 i4"], "{backend}");
        assert_eq!((it.failed, it.verdicts()), (0, vec![]), "{backend}");
    }
}

#[test]
fn a_rolling_deploy_fails_no_request_unless_the_drain_is_too_short() {
    for backend in BACKENDS {
        let mut it = Deployment::new(&format!("{backend} spares=1 startup=2s"));
        assert_eq!(
            it.act("i4 register version=2 zone=b; i1 deregister").wait(10_000).failed,
            0,
            "{backend}"
        );
        assert_eq!(it.targets("c1"), "i2 i3 i4", "{backend}");
        let new = it.node("r1").rows().pop().unwrap().endpoint.registration;
        assert_eq!((&*new.address, &*new.metadata), ("10.0.0.4:8080", "version=2 zone=b"));

        let mut it = Deployment::new(&format!("{backend} drain=off poll-interval=30s"));
        assert!(it.wait(30_000).act("i1 deregister").wait(30_000).failed > 0, "{backend}");
    }
}

#[test]
fn an_evicted_instance_registers_again() {
    for backend in BACKENDS {
        let mut it = Deployment::new(backend);
        assert_eq!(it.act("pause i2").wait(12_000).table("r1"), "i1 i3", "{backend}");
        assert_eq!(it.act("resume i2").wait(6_000).targets("c1"), "i1 i2 i3", "{backend}");
        assert!(it.has_noted(InstanceNote::Forgotten), "{backend}");
    }
}

#[test]
fn a_restarted_instance_replaces_its_entry_and_outlives_the_old_lease() {
    for backend in BACKENDS {
        let mut it = Deployment::new(backend);
        it.act("crash i1; restart i1").wait(10_000);
        assert_eq!(it.node("r1").rows()[0].endpoint.registration.incarnation.boot, 2, "{backend}");
        assert_eq!((it.failed, it.verdicts()), (0, vec![]), "{backend}");
    }
}

#[test]
fn a_lease_of_three_and_a_half_intervals_tolerates_two_lost_heartbeats_but_not_four() {
    for (lost_ms, is_expired) in [(2_000, false), (4_000, true)] {
        let mut it = Deployment::new("ttl=3500ms eviction-interval=100ms");
        it.act("cut i1 r1").wait(lost_ms).act("heal all").wait(3_000);
        assert_eq!(!it.verdicts().is_empty(), is_expired, "{lost_ms} ms");
    }
}
