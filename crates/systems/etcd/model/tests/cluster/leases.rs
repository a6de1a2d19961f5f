//! Leases: expiry, renewal, leader changes and checkpoints.

use etcd::Response;

use super::TestCluster;

/// The first entry is the leader's no-op, so the lease has the id 2.
fn with_lease(settings: &str, ttl: u64) -> TestCluster {
    let mut test = TestCluster::new(settings);
    test.act(&format!("c2 lease grant {ttl}; c2 put a 1 --lease=2"));
    test
}

/// The remaining and the granted TTL, in seconds.
fn time_to_live(test: &mut TestCluster) -> (u64, u64) {
    let result = test.act("c3 lease timetolive 2").result();
    let Some(Ok(Response::LeaseTimeToLive(Some(lease)))) = result else { panic!("{result:?}") };
    (lease.remaining, lease.granted)
}

#[test]
fn lease_expires_after_minimum_ttl() {
    let mut test = with_lease("", 1);
    assert_eq!(time_to_live(&mut test), (1, 2));
    assert!(test.wait(1_850).get("c3 get a").is_some());
    assert!(test.wait(150).get("c3 get a").is_none());
}

#[test]
fn keep_alive_is_forwarded_not_logged() {
    let mut test = with_lease("", 2);
    assert!(test.act("c2 lease keep-alive 2").wait(10_000).get("c3 get a").is_some());
    assert_eq!(test.member(1).raft().log().len(), 3);
    assert!(test.act("crash c2").wait(2_000).get("c3 get a").is_none());
}

#[test]
fn new_leader_restores_ttl_or_checkpoint() {
    for (settings, seconds) in [("", 10), ("lease-checkpoint-interval=3s", 4)] {
        let mut test = with_lease(settings, 10);
        assert_eq!(time_to_live(test.wait(6_500)), (3, 10));
        assert_eq!(time_to_live(test.act("c1 move-leader 2")), (seconds, 10));
    }
}

#[test]
fn renewal_clears_checkpoint() {
    let mut test = with_lease("lease-checkpoint-interval=3s", 10);
    test.wait(6_500).act("c2 lease keep-alive --once 2; c1 move-leader 2");
    assert_eq!(time_to_live(&mut test), (10, 10));
}

#[test]
fn deposed_leader_revokes_only_with_bug() {
    for (settings, violations) in
        [("", &[][..]), ("bug=deposed-revokes", &[("Lease Duration", false)])]
    {
        let mut test = with_lease(settings, 5);
        test.act("c2 lease keep-alive 2; fsync s1 constant 10s; c1 put b 1; fsync s1 normal");
        assert_eq!(test.wait(11_000).get("c3 get a").is_some(), violations.is_empty());
        assert_eq!(test.violations(), violations);
    }
}
