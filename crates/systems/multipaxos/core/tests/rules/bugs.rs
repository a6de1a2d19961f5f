//! Each bug violates a property, under a schedule that is safe without it.

use kv_store::{Operation, ReadMode, Workload};
use protocol::{Input, Micros, NodeId};
use synod_multipaxos::{Bug, Command, Config, LeaseConfig, Message, Slot, Value};

use crate::checks::{chosen, violation};
use crate::net::{Net, cluster, get, put, string};

/// Asserts that a schedule is safe without the bug and unsafe with it.
fn assert_only_bug_violates(bug: Bug, config: &Config, schedule: impl Fn(&mut Net)) {
    for bug in [None, Some(bug)] {
        let mut net = Net::new(Config { bug, ..config.clone() });
        schedule(&mut net);
        let violation = violation(&net);
        assert_eq!(violation.is_some(), bug.is_some(), "{bug:?}: {violation:?}");
        let two_values = chosen(&net).is_err();
        let expected =
            bug.is_some_and(|bug| !matches!(bug, Bug::DuplicatesExecuted | Bug::LeaseIgnored));
        assert_eq!(two_values, expected, "{bug:?}");
    }
}

#[test]
fn broken_promises_violate_agreement() {
    for bug in [Bug::PrepareNotPromised, Bug::BallotsCollide] {
        assert_only_bug_violates(bug, &cluster(3), |net| {
            net.start_ballot("s1");
            net.deliver_in_order("s1>s3 s3>s1");
            net.start_ballot("s2");
            net.deliver_in_order("s2>s3 s3>s2");
            net.submit("c1", "s1", put("x", "1"));
            net.deliver_in_order("s1>s3 s3>s1");
            net.submit("c2", "s2", put("x", "2"));
            net.deliver_in_order("s2>s3 s3>s2");
        });
    }
}

#[test]
fn forgetting_accepted_values_violates_agreement() {
    for bug in [Bug::ReportsIgnored, Bug::AcceptorForgets] {
        assert_only_bug_violates(bug, &cluster(3), |net| {
            net.start_ballot("s1");
            net.deliver_in_order("s1>s3 s3>s1");
            net.submit("c1", "s1", put("x", "1"));
            net.deliver_in_order("s1>s3 s3>s1");
            if bug == Bug::AcceptorForgets {
                net.power_cycle("s3");
            }
            net.start_ballot("s2");
            net.deliver_in_order("s2>s3 s3>s2");
            net.submit("c2", "s2", put("x", "2"));
            net.deliver_in_order("s2>s3 s3>s2");
        });
    }
}

/// s1 accepts x=1 alone. Then x=2 is chosen by s2 and s3. The next ballot of s1 gets reports of
/// both.
#[test]
fn adopting_lowest_ballot_violates_agreement() {
    assert_only_bug_violates(Bug::LowestReport, &cluster(3), |net| {
        net.start_ballot("s1");
        net.deliver_in_order("s1>s3 s3>s1");
        net.submit("c1", "s1", put("x", "1"));
        net.start_ballot("s2");
        net.deliver_in_order("s2>s3 s3>s2");
        net.submit("c2", "s2", put("x", "2"));
        net.deliver_in_order("s2>s3 s3>s2");
        net.start_ballot("s1");
        net.deliver_in_order("s1>s3 s3>s1 s1>s3 s3>s1");
    });
}

/// s3 has compacted slots 1 and 2, and s2 has never received them.
#[test]
fn ignored_checkpoint_violates_agreement() {
    let config = Config { checkpoint_every: Some(2), ..cluster(3) };
    assert_only_bug_violates(Bug::CheckpointIgnored, &config, |net| {
        net.start_ballot("s1");
        net.deliver_in_order("s1>s3 s3>s1");
        for client in ["c1", "c2"] {
            net.submit(client, "s1", put("x", client));
            net.deliver_in_order("s1>s3 s3>s1 s1>s3");
        }
        net.start_ballot("s2");
        net.deliver_in_order("s2>s3 s3>s2");
        net.submit("c3", "s2", put("x", "2"));
        net.deliver_in_order("s2>s3 s3>s2");
    });
}

#[test]
fn duplicate_execution_violates_linearizability() {
    assert_only_bug_violates(Bug::DuplicatesExecuted, &cluster(3), |net| {
        net.elect("s1");
        let append = Operation::Append { key: string("x"), value: string("a") };
        net.submit("c1", "s1", append);
        let request = net.sent.iter().find(|packet| packet.from == net.id("c1")).cloned();
        net.deliver_all();
        net.deliver(request.expect("the request was sent"));
        net.deliver_all();
        net.submit("c2", "s1", get("x"));
        net.deliver_all();
    });
}

/// s1 leads with a lease. Another leader writes, and s1 reads before its lease ends.
#[test]
fn broken_lease_allows_stale_read() {
    let lease = LeaseConfig { length: Micros::from_millis(100), drift_permille: 0 };
    let config = cluster(3);
    let workload = Workload { reads: ReadMode::Lease, ..(*config.workload).clone() };
    let config = Config { lease: Some(lease), workload: workload.into(), ..config };
    assert_only_bug_violates(Bug::LeaseIgnored, &config, |net| {
        net.run(lease.length);
        net.in_flight.clear();
        net.elect("s1");
        net.start_ballot("s2");
        net.deliver_in_order("s2>s3 s3>s2");
        net.submit("c2", "s2", put("x", "2"));
        net.deliver_in_order("s2>s3 s3>s2 s2>c2");
        net.submit("c1", "s1", get("x"));
        net.deliver_in_order("s1>c1");
    });
}

/// Slot 2 is chosen by s1 and s2. Then s5 learns that s3, s4 and s5 are the new members, and
/// proposes a no-op for slot 2.
#[test]
fn immediate_reconfiguration_violates_agreement() {
    let config = Config { members: (0..3).map(NodeId).collect(), ..cluster(5) };
    assert_only_bug_violates(Bug::ImmediateReconfiguration, &config, |net| {
        net.start_ballot("s1");
        net.deliver_in_order("s1>s2 s2>s1");
        let members = (2..5).map(NodeId).collect();
        net.step("s1", Input::Command(Command::Members(members)));
        net.submit("c1", "s1", put("x", "1"));
        net.deliver_in_order("s1>s2 s2>s1  s1>s2 s1>s2 s2>s1");
        net.inject("s1", "s5", Message::Chosen([(Slot(1), Value::Members(members))].into()));
        net.start_ballot("s5");
        net.deliver_in_order("s5>s4 s4>s5 s5>s4 s4>s5");
    });
}
