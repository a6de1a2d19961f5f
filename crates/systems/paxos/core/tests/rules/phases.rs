//! The two phases of a ballot.

use std::hash::{DefaultHasher, Hasher};
use std::rc::Rc;

use protocol::{Effect, EffectList, Effects, Input, Micros, NodeId, Now, Process, WriteId};
use synod_paxos::{Command, Config, Disk, Message, Node, Note, Output, Record, ValueSource};

use crate::net::{Net, ballot, id, proposal, separate_roles, value};

fn accepts(net: &Net, from: &str, to: &str) -> Vec<Message> {
    let is_accept = |message: &Message| matches!(message, Message::Accept(_));
    net.messages_between(from, to).into_iter().filter(is_accept).collect()
}

#[test]
fn promises_only_higher_ballots() {
    let mut net = Net::new(separate_roles());
    let (x, y) = (proposal(2, "p1", "x"), proposal(3, "p1", "y"));
    let promise = |round, accepted| Message::Promise { ballot: ballot(round, "p2"), accepted };
    net.inject("p2", "a1", Message::Prepare(ballot(1, "p2")));
    net.inject("p2", "a1", Message::Prepare(ballot(1, "p2")));
    assert_eq!(net.messages_between("a1", "p2"), [promise(1, None)], "a ballot is promised once");
    net.inject("p1", "a1", Message::Accept(x));
    net.inject("p1", "a1", Message::Accept(y));
    net.inject("p2", "a1", Message::Prepare(ballot(2, "p2")));
    let refusal = Message::Refused { ballot: ballot(2, "p2"), promised: ballot(3, "p1") };
    assert_eq!(net.messages_between("a1", "p2").last(), Some(&refusal));
    net.inject("p2", "a1", Message::Prepare(ballot(3, "p2")));
    assert_eq!(net.messages_between("a1", "p2").last(), Some(&promise(3, Some(y))));
}

#[test]
fn acceptor_replies_wait_for_fsync() {
    let mut net = Net::new(separate_roles());
    for request in [Message::Prepare(ballot(1, "p1")), Message::Accept(proposal(1, "p1", "x"))] {
        let before = net.sent.len();
        net.stall_disk(id("a1"));
        net.inject("p1", "a1", request);
        assert_eq!(net.sent.len(), before, "the record of {request:?} is not on disk yet");
        net.power_cycle("a1");
        assert_eq!(net.sent.len(), before, "the power loss discards the reply");
        assert!(net.server("a1").acceptor().is_some_and(|acceptor| acceptor.accepted().is_none()));
        net.stall_disk(id("a1"));
        net.inject("p1", "a1", request);
        net.sync(id("a1"));
        assert!(before < net.sent.len());
    }
    net.power_cycle("a1");
    let accepted = net.server("a1").acceptor().unwrap().accepted();
    assert_eq!(accepted, Some(proposal(1, "p1", "x")), "the acceptance survives a restart");
}

#[test]
fn promises_count_only_for_current_ballot() {
    let mut net = Net::new(separate_roles());
    net.propose("c1", "p1", "x");
    let promise = |round| Message::Promise { ballot: ballot(round, "p1"), accepted: None };
    net.inject("a1", "p1", promise(1));
    net.inject("a1", "p1", promise(1));
    assert!(accepts(&net, "p1", "a1").is_empty(), "a repeated promise counts once");
    let refusal = Message::Refused { ballot: ballot(1, "p1"), promised: ballot(1, "p2") };
    net.inject("a2", "p1", refusal);
    net.inject("a3", "p1", promise(1));
    net.inject("a3", "p1", promise(2));
    assert!(accepts(&net, "p1", "a1").is_empty(), "a promise for an earlier ballot does not count");
    net.inject("a1", "p1", promise(2));
    net.inject("a2", "p1", promise(2));
    assert_eq!(accepts(&net, "p1", "a1"), [Message::Accept(proposal(2, "p1", "x"))], "sent once");
}

#[test]
fn proposes_highest_reported_value() {
    for (first, second, chosen, from) in [
        (None, None, "x", None),
        (Some(proposal(2, "p2", "y")), None, "y", Some("a1")),
        (Some(proposal(2, "p2", "y")), Some(proposal(3, "p2", "z")), "z", Some("a2")),
        (Some(proposal(3, "p2", "z")), Some(proposal(2, "p2", "y")), "z", Some("a1")),
    ] {
        let mut net = Net::new(separate_roles());
        (0..4).for_each(|_| net.step(id("p1"), Input::Command(Command::Ballot)));
        net.propose("c1", "p1", "x");
        for (acceptor, accepted) in [("a1", first), ("a2", second)] {
            let promise = Message::Promise { ballot: ballot(4, "p1"), accepted };
            net.inject(acceptor, "p1", promise);
        }
        assert_eq!(accepts(&net, "p1", "a3"), [Message::Accept(proposal(4, "p1", chosen))]);
        let source = net.notes.iter().find_map(|(.., note)| match note {
            Note::Proposed { source, .. } => Some(*source),
            _ => None,
        });
        match source.expect("the proposer notes its source") {
            ValueSource::Own => assert_eq!(from, None),
            ValueSource::Reported { acceptor, instead_of, .. } => {
                assert_eq!((from.map(id), instead_of), (Some(acceptor), Some(value("x"))));
            }
        }
    }
}

#[test]
fn proposes_nothing_without_value() {
    let mut net = Net::new(separate_roles());
    net.step(id("p1"), Input::Command(Command::Ballot));
    net.deliver_all();
    assert!(accepts(&net, "p1", "a1").is_empty());
    net.propose("c1", "p1", "x");
    net.deliver_all();
    assert_eq!(net.learned(), [value("x")].into(), "a value that comes later gets a new ballot");
}

#[test]
fn accepting_implies_promising() {
    let mut net = Net::new(separate_roles());
    net.inject("p2", "a1", Message::Accept(proposal(5, "p2", "y")));
    let promised = ballot(5, "p2");
    for (request, refused) in [
        (Message::Prepare(ballot(5, "p1")), ballot(5, "p1")),
        (Message::Accept(proposal(4, "p1", "x")), ballot(4, "p1")),
    ] {
        net.inject("p1", "a1", request);
        let refusal = Message::Refused { ballot: refused, promised };
        assert_eq!(net.messages_between("a1", "p1").last(), Some(&refusal));
    }
    net.power_cycle("a1");
    assert_eq!(net.server("a1").acceptor().unwrap().promised(), Some(promised));
}

#[test]
fn phases_may_use_different_quorums() {
    let mut net = Net::new(separate_roles());
    net.propose("c1", "p1", "x");
    net.deliver_in_order("p1>a1 p1>a2 a1>p1 a2>p1");
    net.in_flight
        .retain(|packet| packet.to != id("a3") || matches!(packet.message, Message::Accept(_)));
    net.deliver_in_order("p1>a2 p1>a3 a2>l1 a3>l1");
    assert_eq!(net.server("l1").learner().unwrap().chosen(), Some(value("x")));
}

/// A proposer, an acceptor and a learner on one machine follow the same rules as on three.
#[test]
fn loopback_waits_for_fsync() {
    let config = Rc::new(Config::paper([NodeId(0)]));
    let mut node = Node::boot(config, NodeId(0), &Disk::default());
    let mut last_write = WriteId(0);
    let request = Input::Message { from: NodeId(1), message: Message::Propose(value("x")) };
    let synced = |write| Input::Synced(WriteId(write));
    for (input, record, learns) in [
        (Input::Start, None, false),
        (request, Some(Record::Round(1)), false),
        (synced(1), Some(Record::Promised(ballot(1, "p1"))), false),
        (synced(2), Some(Record::Accepted(proposal(1, "p1", "x"))), false),
        (synced(3), None, true),
    ] {
        let mut out = EffectList::after(last_write);
        node.step(Now { monotonic: Micros(0), wall: Micros(0) }, input, &mut out);
        last_write = out.last_write();
        let written = out.list.iter().find_map(|effect| match effect {
            Effect::Persist(_, record) => Some(*record),
            _ => None,
        });
        assert_eq!(written, record);
        assert_eq!(out.list.contains(&Effect::Output(Output::Learned(value("x")))), learns);
    }
}

#[test]
fn state_hash_ignores_write_ids() {
    let after = |last_write| {
        let mut node = Node::boot(Rc::new(Config::paper([NodeId(0)])), NodeId(0), &Disk::default());
        let mut out = EffectList::after(WriteId(last_write));
        for input in [Input::Start, Input::Command(Command::Ballot)] {
            node.step(Now { monotonic: Micros(0), wall: Micros(0) }, input, &mut out);
        }
        let mut hasher = DefaultHasher::new();
        node.hash_state(&mut hasher);
        (node, hasher.finish())
    };
    let ((one, one_hash), (other, other_hash)) = (after(0), after(9));
    assert_ne!(one, other);
    assert_eq!(one_hash, other_hash);
}
