//! How a proposer chooses its ballots.

use protocol::{Input, NodeId};
use synod_paxos::{Ballot, Command, Message};

use crate::net::{Net, ballot, id, separate_roles};

/// The ballots that a proposer has asked an acceptor to promise.
fn prepared(net: &Net, proposer: &str) -> Vec<Ballot> {
    let ballot = |message| if let Message::Prepare(it) = message { Some(it) } else { None };
    net.messages_between(proposer, "a1").into_iter().filter_map(ballot).collect()
}

#[test]
fn ballots_are_never_reused() {
    let mut net = Net::new(separate_roles());
    for proposer in ["p1", "p2", "p1", "p1", "p2"] {
        net.step(id(proposer), Input::Command(Command::Ballot));
        net.power_cycle("p1");
    }
    assert_eq!(prepared(&net, "p1"), [1, 2, 3].map(|round| ballot(round, "p1")));
    assert_eq!(prepared(&net, "p2"), [1, 2].map(|round| ballot(round, "p2")));
}

#[test]
fn prepare_waits_for_fsync() {
    let mut net = Net::new(separate_roles());
    net.stall_disk(id("p1"));
    net.step(id("p1"), Input::Command(Command::Ballot));
    assert!(net.sent.is_empty());
    net.sync(id("p1"));
    assert_eq!(prepared(&net, "p1"), [ballot(1, "p1")]);
}

#[test]
fn refused_proposer_retries_above_promised_ballot() {
    let mut net = Net::new(separate_roles());
    (0..7).for_each(|_| net.step(id("p2"), Input::Command(Command::Ballot)));
    net.deliver_in_order("p2>a1");
    net.propose("c1", "p1", "x");
    net.deliver_in_order("p1>a1");
    let (refused, promised) = (ballot(1, "p1"), ballot(7, "p2"));
    assert_eq!(net.messages_between("a1", "p1"), [Message::Refused { ballot: refused, promised }]);
    net.deliver_in_order("a1>p1");
    assert_eq!(prepared(&net, "p1"), [refused, ballot(8, "p1")]);
}

#[test]
fn lost_refusals_only_delay_progress() {
    let mut net = Net::new(separate_roles());
    net.step(id("p2"), Input::Command(Command::Ballot));
    net.deliver_in_order("p2>a1 p2>a2 p2>a3");
    net.propose("c1", "p1", "x");
    net.deliver_in_order("p1>a1 p1>a2 p1>a3");
    net.in_flight.retain(|packet| packet.to != NodeId(0));
    net.run(protocol::Micros::from_millis(1_000));
    assert_eq!(net.learned().len(), 1, "its ballot times out, and a later one succeeds");
}
