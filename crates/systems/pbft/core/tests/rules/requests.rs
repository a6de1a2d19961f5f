//! Requests, replies and authentication.

use protocol::{Input, Micros, NodeId};
use synod_pbft::{Awaited, Behaviour, Config, Phase, Rejection, View};

use crate::net::{Command, Message, Net, Note, Packet};
use crate::register::Operation::{Add, Time};

#[test]
fn primary_rotates_with_view() {
    let config = Config::with_defaults(7, 1);
    let primaries: Vec<u8> = (5..9).map(|view| config.primary(View(view)).0).collect();
    assert_eq!(primaries, [5, 6, 0, 1]);
    assert_eq!((config.quorum(), config.weak_quorum()), (5, 3));
}

#[test]
fn duplicate_request_executes_once() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.drop_filter = Box::new(|packet| matches!(packet.message, Message::Reply(_)));
    net.submit(0, Add(1));
    net.run_ms(500);
    assert!(net.results(0).is_empty());
    assert_eq!(net.replica(0).state().service.0, 1);
    net.drop_filter = Box::new(|_| false);
    net.run_ms(200);
    assert_eq!(net.results(0), [1]);
    assert!(net.notes_of(2).any(|note| matches!(note, Note::ResentReply { .. })));
    assert_eq!(net.execute(0, Add(1)), 2);
}

#[test]
fn backups_relay_request_to_primary() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    let client = net.client_id(0);
    net.drop_filter = Box::new(move |packet| packet.from == client && packet.to == NodeId(0));
    net.submit(0, Add(1));
    net.run_ms(605);
    assert!(net.replica(1).awaited().is_none(), "the backup has not received the request yet");
    net.run_ms(10);
    assert!(matches!(net.replica(1).awaited(), Some(Awaited::Request(..))), "its timer runs");
    net.run_ms(100);
    assert_eq!((net.results(0), net.replica(1).view()), (vec![1], View(0)));
}

#[test]
fn client_needs_matching_replies() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.make_byzantine(1, Behaviour::WrongReply);
    net.drop_filter =
        Box::new(|packet| matches!(packet.message, Message::Reply(_)) && 2 <= packet.from.0);
    net.submit(0, Add(1));
    net.run_ms(100);
    assert!(net.results(0).is_empty(), "the two replies differ");
    assert_eq!(net.client(0).replies().len(), 2);
    net.drop_filter = Box::new(|_| false);
    net.run_ms(1_000);
    assert_eq!(net.results(0), [1]);
}

#[test]
fn execution_time_is_monotonic() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    (0..4).for_each(|replica| {
        net.skew(replica, Micros::from_millis(100_000 / (u64::from(replica) + 1)));
    });
    let first = net.execute(0, Time);
    assert!(100_000_000 < first, "the primary's clock is used");
    (0..3).for_each(|replica| net.command(replica, Command::ChangeView));
    net.run_ms(100);
    assert_eq!(net.replica(3).view(), View(1));
    assert_eq!(net.execute(0, Time), first + 1, "the clock of the next primary is behind");
    net.run_ms(100);
    assert!((0..4).all(|replica| net.replica(replica).state() == net.replica(0).state()));
}

#[test]
fn rejects_impersonators_and_non_members() {
    let rejected = |net: &Net, reason: Rejection| {
        let expected = |note: &Note| matches!(note, Note::Rejected { reason: actual, .. } if *actual == reason);
        net.notes_of(1).any(expected)
    };
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.make_byzantine(3, Behaviour::Impersonate);
    assert_eq!(net.execute(0, Add(1)), 1);
    assert!(rejected(&net, Rejection::InvalidSignature));

    // In a larger cluster node 4 is a replica. Here it is a client.
    let mut larger = Net::new(Config::with_defaults(5, 1));
    larger.command(4, Command::ChangeView);
    let Packet { from, to, message, .. } = larger.in_flight.pop().expect("a VIEW-CHANGE was sent");
    assert_eq!(from, NodeId(4));
    net.step(NodeId(1), Input::Message { from, message });
    assert!(rejected(&net, Rejection::NotMember), "{to:?}");
}

#[test]
fn keeps_votes_for_future_views() {
    let mut net = Net::new(Config::with_defaults(4, 2));
    // Replica 3 misses NEW-VIEW until it requests retransmission.
    net.drop_filter = Box::new(|packet| {
        matches!(packet.message, Message::NewView(_) | Message::PrePrepare(_))
            && packet.to == NodeId(3)
    });
    (0..3).for_each(|replica| net.command(replica, Command::ChangeView));
    net.run_ms(50);
    assert_eq!(net.execute(0, Add(1)), 1);
    let (_, status) = net.replica(3).log().next().expect("the log has votes");
    assert_eq!(status.phase, Phase::Empty);
    net.drop_filter = Box::new(|_| false);
    net.run_ms(1_000);
    assert_eq!(net.replica(3).state(), net.replica(0).state());
}
