//! BF-1 to BF-3, BF-14 and BF-16: requests, replies, and who may say what.

use protocol::{Input, Micros, NodeId};
use synod_pbft::{Awaited, Behaviour, Config, Phase, RejectReason, View};

use crate::net::{Message, Net, Note, Packet};
use crate::register::Operation::{Add, Time};

#[test]
fn bf1_each_view_has_the_next_replica_as_its_primary() {
    let config = Config::with_defaults(7, 1);
    let primaries: Vec<u8> = (5..9).map(|view| config.primary(View(view)).0).collect();
    assert_eq!(primaries, [5, 6, 0, 1]);
    assert_eq!((config.quorum(), config.weak_quorum()), (5, 3));
}

#[test]
fn bf2_a_request_that_is_sent_again_is_executed_once_and_answered_again() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.loses = Box::new(|packet| matches!(packet.message, Message::Reply(_)));
    net.submit(0, Add(1));
    net.run_ms(500);
    assert!(net.results(0).is_empty());
    assert_eq!(net.replica(0).state().service.0, 1);
    net.loses = Box::new(|_| false);
    net.run_ms(200);
    assert_eq!(net.results(0), [1]);
    assert!(net.notes_of(2).any(|note| matches!(note, Note::ResentReply { .. })));
    assert_eq!(net.execute(0, Add(1)), 2);
}

#[test]
fn bf2_backups_send_a_request_on_to_a_primary_that_has_not_heard_it() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    let client = net.client_id(0);
    net.loses = Box::new(move |packet| packet.from == client && packet.to == NodeId(0));
    net.submit(0, Add(1));
    net.run_ms(605);
    assert!(net.replica(1).awaited().is_none(), "it has heard nothing yet");
    net.run_ms(10);
    assert!(
        matches!(net.replica(1).awaited(), Some(Awaited::Request(..))),
        "it gives the primary time"
    );
    net.run_ms(100);
    assert_eq!((net.results(0), net.replica(1).view()), (vec![1], View(0)));
}

#[test]
fn bf3_a_client_accepts_an_answer_that_two_replicas_give() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.make_byzantine(1, Behaviour::WrongReply);
    net.loses =
        Box::new(|packet| matches!(packet.message, Message::Reply(_)) && 2 <= packet.from.0);
    net.submit(0, Add(1));
    net.run_ms(100);
    assert!(net.results(0).is_empty(), "it has two replies, which differ");
    assert_eq!(net.client(0).replies().len(), 2);
    net.loses = Box::new(|_| false);
    net.run_ms(1_000);
    assert_eq!(net.results(0), [1]);
}

#[test]
fn bf14_the_primary_chooses_the_time_and_it_never_goes_back() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    (0..4).for_each(|replica| {
        net.skew(replica, Micros::from_millis(100_000 / (u64::from(replica) + 1)));
    });
    let first = net.execute(0, Time);
    assert!(100_000_000 < first, "it is the time of the primary");
    (0..3).for_each(|replica| net.command(replica, crate::net::Command::ChangeView));
    net.run_ms(100);
    assert_eq!(net.replica(3).view(), View(1));
    assert_eq!(net.execute(0, Time), first + 1, "the clock of the next primary is behind");
    net.run_ms(100);
    assert!((0..4).all(|replica| net.replica(replica).state() == net.replica(0).state()));
}

#[test]
fn bf16_nobody_speaks_for_another_or_from_outside() {
    let rejected = |net: &Net, reason: RejectReason| {
        let expected = |note: &Note| matches!(note, Note::Rejected { reason: actual, .. } if *actual == reason);
        net.notes_of(1).any(expected)
    };
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.make_byzantine(3, Behaviour::Impersonate);
    assert_eq!(net.execute(0, Add(1)), 1);
    assert!(rejected(&net, RejectReason::InvalidSignature));

    // In a larger cluster node 4 is a replica. Here it is a client.
    let mut larger = Net::new(Config::with_defaults(5, 1));
    larger.command(4, crate::net::Command::ChangeView);
    let Packet { from, to, message, .. } = larger.flying.pop().expect("it has sent a view change");
    assert_eq!(from, NodeId(4));
    net.step(NodeId(1), Input::Message { from, message });
    assert!(rejected(&net, RejectReason::NotMember), "{to:?}");
}

#[test]
fn bf16_votes_for_later_views_are_kept_until_those_begin() {
    let mut net = Net::new(Config::with_defaults(4, 2));
    // Nobody tells replica 3 that a view has begun, until it asks.
    net.loses = Box::new(|packet| {
        matches!(packet.message, Message::NewView(_) | Message::PrePrepare(_))
            && packet.to == NodeId(3)
    });
    (0..3).for_each(|replica| net.command(replica, crate::net::Command::ChangeView));
    net.run_ms(50);
    assert_eq!(net.execute(0, Add(1)), 1);
    let (_, status) = net.replica(3).log().next().expect("it has votes");
    assert_eq!(status.phase, Phase::Empty);
    net.loses = Box::new(|_| false);
    net.run_ms(1_000);
    assert_eq!(net.replica(3).state(), net.replica(0).state());
}
