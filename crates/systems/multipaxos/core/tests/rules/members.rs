//! Membership changes, which take effect a window later.

use protocol::{Input, Micros, NodeId, NodeSet};
use synod_multipaxos::{Command, Config, Note, Slot};

use crate::checks::violation;
use crate::net::{Net, cluster, put, string};

fn set(servers: &[u8]) -> NodeSet {
    servers.iter().copied().map(NodeId).collect()
}

fn change(net: &mut Net, leader: &str, members: NodeSet) {
    net.step(leader, Input::Command(Command::Members(members)));
}

#[test]
fn membership_changes_after_alpha_slots() {
    let mut net = Net::new(Config { members: set(&[0, 1, 2]), ..cluster(5) });
    net.elect("s1");
    change(&mut net, "s1", set(&[0, 3, 4]));
    net.deliver_all();
    // The change is in slot 1, and the window has three slots. No-ops fill the log up to slot 4.
    assert_eq!(net.proposed_slots("s1", "s2"), [1, 2, 3]);
    assert_eq!(net.proposed_slots("s1", "s4"), [4]);
    assert_eq!(net.server("s1").members(), set(&[0, 3, 4]));
    net.lose_power("s2");
    net.lose_power("s3");
    net.submit("c1", "s1", put("x", "1"));
    net.deliver_all();
    assert_eq!(net.server("s5").replica().executed(), Slot(5), "the old members are not needed");
    assert_eq!(violation(&net), None);
}

#[test]
fn removed_leader_resigns() {
    let mut net = Net::new(Config { members: set(&[0, 1, 2]), ..cluster(5) });
    net.elect("s1");
    change(&mut net, "s1", set(&[3, 4]));
    net.run(Micros::from_millis(2_000));
    assert!(net.notes.iter().any(|(.., note)| matches!(note, Note::Resigned { .. })));
    assert!(net.is_leader("s4") || net.is_leader("s5"));
    assert_eq!(violation(&net), None);
}

/// All five decide slot 2, and then only s1 and s2. The others are gone when s2 starts again.
#[test]
fn leader_catches_up_without_removed_members() {
    let mut net = Net::new(Config { members: set(&[0, 1, 2]), window: 1, ..cluster(5) });
    net.elect("s1");
    for members in [set(&[0, 1, 2, 3, 4]), set(&[0, 1])] {
        change(&mut net, "s1", members);
        net.deliver_all();
    }
    for server in ["s2", "s3", "s4", "s5"] {
        net.lose_power(server);
    }
    net.boot("s2");
    net.elect("s2");
    net.run(Micros::from_millis(500));
    net.submit("c1", "s2", put("x", "1"));
    net.deliver_all();
    assert_eq!(net.server("s1").replica().state().machine().read(string("x")), Some(string("1")));
    assert_eq!(violation(&net), None);
}

/// s1 has executed slot 1, in which s2, s4 and s5 become the members. s2 has not, and s3 is gone.
#[test]
fn stale_candidate_learns_new_members() {
    let mut net = Net::new(Config { members: set(&[0, 1, 2]), window: 1, ..cluster(5) });
    net.elect("s1");
    change(&mut net, "s1", set(&[1, 3, 4]));
    net.deliver_in_order("s1>s3 s3>s1");
    net.in_flight.clear();
    net.lose_power("s3");
    let executed = |server| net.server(server).replica().executed();
    assert_eq!((executed("s1"), executed("s2")), (Slot(1), Slot(0)));
    net.run(Micros::from_millis(5_000));
    assert!(["s2", "s4", "s5"].iter().any(|server| net.is_leader(server)), "a new member leads");
    assert_eq!(violation(&net), None);
}

#[test]
fn rejects_invalid_membership_change() {
    let mut net = Net::new(cluster(3));
    change(&mut net, "s2", set(&[0]));
    net.elect("s1");
    change(&mut net, "s1", set(&[]));
    change(&mut net, "s1", set(&[0, 9]));
    let refused = net.notes.iter().filter(|(.., note)| matches!(note, Note::RefusedMembers { .. }));
    assert_eq!(refused.count(), 3);
}
