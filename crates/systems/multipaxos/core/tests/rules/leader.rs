//! How a new leader takes over, and how leaders replace each other.

use std::rc::Rc;

use paxos::Ballot;
use protocol::{Micros, NodeId};
use synod_multipaxos::{Message, Note, Promise, Proposal, Role, Slot, Value, ValueSource};

use crate::checks::violation;
use crate::net::{Net, cluster, put};

fn ballot(round: u32, server: u8) -> Ballot {
    Ballot { round, proposer: NodeId(server) }
}

fn members(server: u8) -> Value {
    Value::Members([NodeId(server)].into_iter().collect())
}

fn proposal(slot: u64, ballot: Ballot, value: Value) -> Proposal {
    Proposal { slot: Slot(slot), ballot, value }
}

/// What a server has proposed so far: slots, values and where they come from.
fn proposed(net: &Net, server: &str) -> Vec<(u64, Value, ValueSource)> {
    let proposed = net.notes.iter().filter_map(|(_, node, note)| match note {
        Note::Proposed { proposal, source } if *node == net.id(server) => {
            Some((proposal.slot.0, proposal.value.clone(), *source))
        }
        _ => None,
    });
    proposed.collect()
}

#[test]
fn one_prepare_covers_all_slots() {
    let mut net = Net::new(cluster(3));
    net.elect("s1");
    for client in ["c1", "c2", "c3"] {
        net.submit(client, "s1", put("x", client));
        // s1 and s2 accept it, and s2 learns that it is chosen only for the first slot.
        net.deliver_in_order("s1>s2 s2>s1");
    }
    net.in_flight.clear();
    let before = net.sent.len();
    net.start_ballot("s2");
    let prepares = net.sent[before..].iter().map(|packet| packet.message.clone());
    let request = Message::Prepare { ballot: ballot(2, 1), from: Slot(1) };
    assert_eq!(prepares.collect::<Vec<_>>(), [request.clone(), request], "one for each peer");
    net.deliver_in_order("s2>s1");
    let Some(Message::Promise(promise)) = net.messages_between("s1", "s2").pop() else {
        panic!("s1 promises");
    };
    let slots: Vec<u64> = promise.accepted.iter().map(|proposal| proposal.slot.0).collect();
    assert_eq!(slots, [1, 2, 3], "it reports every accepted proposal");
    let request = Message::Prepare { ballot: ballot(3, 1), from: Slot(3) };
    net.inject("s2", "s1", request);
    let Some(Message::Promise(promise)) = net.messages_between("s1", "s2").pop() else {
        panic!("s1 promises");
    };
    assert_eq!(promise.accepted.len(), 1, "only from the requested slot on");
}

/// The example of the paper, with smaller numbers: the new leader gets reports for slots 1 and 4.
#[test]
fn new_leader_reproposes_and_fills_gaps() {
    let mut net = Net::new(synod_multipaxos::Config { window: 10, ..cluster(5) });
    net.start_ballot("s1");
    net.start_ballot("s1");
    net.start_ballot("s1");
    let current = ballot(3, 0);
    let report = |accepted: &[Proposal]| {
        Message::Promise(Promise {
            ballot: current,
            compacted: Slot(0),
            accepted: Rc::from(accepted),
        })
    };
    let (low, high) = (ballot(1, 1), ballot(2, 2));
    let from_s2 = [proposal(1, low, members(1)), proposal(4, high, members(4))];
    net.inject("s2", "s1", report(&from_s2));
    assert!(matches!(net.server("s1").role(), Role::Preparing(_)), "two promises are no quorum");
    net.inject("s2", "s1", report(&from_s2));
    assert!(matches!(net.server("s1").role(), Role::Preparing(_)), "a repeated one counts once");
    net.inject("s3", "s1", report(&[proposal(1, high, members(2))]));
    let reported = |acceptor, ballot| ValueSource::Reported { acceptor: NodeId(acceptor), ballot };
    let expected = [
        (1, members(2), reported(2, high)),
        (2, Value::NoOp, ValueSource::Gap),
        (3, Value::NoOp, ValueSource::Gap),
        (4, members(4), reported(1, high)),
    ];
    assert_eq!(proposed(&net, "s1"), expected);
    net.submit("c1", "s1", put("x", "1"));
    let proposed = proposed(&net, "s1");
    let (slot, _, source) = proposed.last().expect("the leader has proposed");
    assert_eq!((*slot, *source), (5, ValueSource::Queue), "new commands come after that");
}

#[test]
fn leader_and_acceptor_ballots_are_separate() {
    let mut net = Net::new(cluster(3));
    net.elect("s1");
    net.start_ballot("s2");
    net.deliver_in_order("s2>s1");
    assert_eq!(net.server("s1").acceptor().promised(), Some(ballot(2, 1)));
    assert_eq!(net.server("s1").role().ballot(), Some(ballot(1, 0)));
    net.submit("c1", "s1", put("x", "1"));
    let Some(Message::Accept(proposal)) = net.messages_between("s1", "s3").pop() else {
        panic!("s1 proposes");
    };
    assert_eq!(proposal.ballot, ballot(1, 0), "it does not use what its acceptor has promised");
    assert!(!net.is_leader("s1"), "its own acceptor refuses the ballot");
}

#[test]
fn ballot_is_durable_and_never_reused() {
    let mut net = Net::new(cluster(3));
    let before = net.sent.len();
    net.stall_disk("s1");
    net.start_ballot("s1");
    assert_eq!(net.sent.len(), before);
    net.sync("s1");
    net.power_cycle("s1");
    net.start_ballot("s1");
    assert_eq!(net.server("s1").role().ballot(), Some(ballot(2, 0)));
}

#[test]
fn crashed_leader_rejoins_as_follower() {
    let mut net = Net::new(cluster(3));
    net.run(Micros::from_millis(1_000));
    let leader = |net: &Net| {
        let is_leader = |server: &&str| net.node(*server).is_some() && net.is_leader(server);
        ["s1", "s2", "s3"].into_iter().filter(is_leader).collect::<Vec<_>>()
    };
    let [first] = leader(&net)[..] else { panic!("one server leads") };
    let ballots = |net: &Net| {
        net.notes.iter().filter(|(.., note)| matches!(note, Note::Prepared { .. })).count()
    };
    let before = ballots(&net);
    net.run(Micros::from_millis(2_000));
    assert_eq!(ballots(&net), before, "heartbeats prevent new ballots");
    net.lose_power(first);
    net.run(Micros::from_millis(1_000));
    let [second] = leader(&net)[..] else { panic!("one server leads") };
    net.boot(first);
    net.run(Micros::from_millis(1_000));
    assert_eq!(leader(&net), [second]);
    assert_eq!(*net.server(first).role(), Role::Following { leader: Some(net.id(second)) });
    assert_eq!(violation(&net), None);
}
