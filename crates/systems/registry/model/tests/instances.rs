//! The life cycle of an instance, on every backend.

use registry::InstanceNote;

use crate::deployment::{BACKENDS, Deployment};

#[test]
fn callers_find_instances_of_their_service() {
    for backend in BACKENDS {
        let run = Deployment::new(&format!("{backend} instances=5 services=orders,orders/v2"));
        assert_eq!(run.table("r1"), "i1 i2 i3 i4 i5", "{backend}");
        assert_eq!([run.targets("c1"), run.targets("c2")], ["i1 i3 i5", "i2 i4"], "{backend}");
        assert_eq!((run.failed, run.violations()), (0, vec![]), "{backend}");
    }
}

#[test]
fn draining_makes_rolling_deploy_lossless() {
    for backend in BACKENDS {
        let mut run = Deployment::new(&format!("{backend} spares=1 startup=2s"));
        run.act("i4 register version=2 zone=b; i1 deregister").wait(10_000);
        assert_eq!(run.failed, 0, "{backend}");
        assert_eq!(run.targets("c1"), "i2 i3 i4", "{backend}");
        let new = run.node("r1").rows().pop().unwrap().endpoint.registration;
        assert_eq!((&*new.address, &*new.metadata), ("10.0.0.4:8080", "version=2 zone=b"));

        let mut run = Deployment::new(&format!("{backend} drain=off poll-interval=30s"));
        assert!(run.wait(30_000).act("i1 deregister").wait(30_000).failed > 0, "{backend}");
    }
}

#[test]
fn evicted_instance_reregisters() {
    for backend in BACKENDS {
        let mut run = Deployment::new(backend);
        assert_eq!(run.act("pause i2").wait(12_000).table("r1"), "i1 i3", "{backend}");
        assert_eq!(run.act("resume i2").wait(6_000).targets("c1"), "i1 i2 i3", "{backend}");
        assert!(run.has_note(InstanceNote::NotRegistered), "{backend}");
    }
}

#[test]
fn restarted_instance_replaces_its_entry() {
    for backend in BACKENDS {
        let mut run = Deployment::new(backend);
        run.act("crash i1; restart i1").wait(10_000);
        assert_eq!(run.node("r1").rows()[0].endpoint.registration.incarnation.boot, 2, "{backend}");
        assert_eq!((run.failed, run.violations()), (0, vec![]), "{backend}");
    }
}

#[test]
fn lease_tolerates_two_lost_heartbeats() {
    for (lost_ms, is_expired) in [(2_000, false), (4_000, true)] {
        let mut run = Deployment::new("ttl=3500ms eviction-interval=100ms");
        run.act("cut i1 r1").wait(lost_ms).act("heal all").wait(3_000);
        assert_eq!(!run.violations().is_empty(), is_expired, "{lost_ms} ms");
    }
}
