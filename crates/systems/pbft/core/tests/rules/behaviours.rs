//! Each Byzantine behaviour, and what two colluding replicas can do.

use protocol::{NodeId, NodeSet};
use synod_pbft::{Behaviour, Config, SeqNo, View};

use crate::net::{Command, Message, Net, Node, Note};
use crate::properties::violation;
use crate::register::Operation::{Add, Swap};

pub(crate) fn behaviours(colluders: NodeSet) -> [Behaviour; 15] {
    [
        Behaviour::Silent,
        Behaviour::Omit([NodeId(0), NodeId(2)].into_iter().collect()),
        Behaviour::Delay,
        Behaviour::Equivocate(colluders),
        Behaviour::Twins,
        Behaviour::WrongDigest,
        Behaviour::WrongSequence,
        Behaviour::WrongView,
        Behaviour::Impersonate,
        Behaviour::Replay,
        Behaviour::InvalidCertificate,
        Behaviour::StaleViewChange,
        Behaviour::InvalidNewView,
        Behaviour::WrongCheckpoint,
        Behaviour::WrongReply,
    ]
}

#[test]
fn one_byzantine_replica_is_tolerated() {
    for behaviour in behaviours(NodeSet::default()) {
        let mut net = Net::new(Config { checkpoint_interval: 2, ..Config::with_defaults(4, 2) });
        // Replica 1 is a backup at first, and the primary of the next view.
        net.make_byzantine(1, behaviour);
        net.execute(0, Add(1));
        net.execute(1, Swap(5));
        [0, 2].iter().for_each(|replica| net.command(*replica, Command::ChangeView));
        net.run_ms(100);
        net.submit(0, Add(1));
        net.submit(1, Add(1));
        net.run_ms(5_000);
        assert_eq!(violation(&net), None, "{behaviour:?}");
        assert_eq!((net.results(0).len(), net.results(1).len()), (2, 2), "{behaviour:?}");
        let is_deviation =
            |note: &Note| matches!(note, Note::Deviated { .. } | Note::Delaying { .. });
        assert!(net.notes_of(1).any(is_deviation), "{behaviour:?} never deviates");
    }
}

#[test]
fn slow_primary_avoids_view_change() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.make_byzantine(0, Behaviour::Delay);
    for sum in 1..=5 {
        assert_eq!(net.execute(0, Add(1)), sum);
        net.run_ms(1_000);
    }
    assert!((0..4).all(|replica| net.replica(replica).view() == View(0)));
}

#[test]
fn honest_command_flushes_delayed_messages() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.make_byzantine(0, Behaviour::Delay);
    net.submit(0, Add(1));
    net.run_ms(100);
    assert!(net.results(0).is_empty());
    net.command(0, Command::Honest);
    net.run_ms(100);
    assert_eq!(net.results(0), [1], "the delayed messages are sent");
}

/// Makes these replicas equivocate while two clients send requests.
fn collude(config: Config, byzantine: &[u8]) -> Net {
    let mut net = Net::new(config);
    let colluders = byzantine.iter().copied().map(NodeId).collect();
    byzantine.iter().for_each(|id| net.make_byzantine(*id, Behaviour::Equivocate(colluders)));
    net.race_clients(100);
    net
}

/// Replica 0 must have sent a different digest for sequence number 1 to each half.
fn assert_halves_disagree(net: &Net) {
    let adversary = net.node(NodeId(0)).and_then(Node::adversary).expect("node 0 is a replica");
    let sent = adversary.sent().find(|(position, _)| *position == (View(0), SeqNo(1)));
    let (_, sent) = sent.expect("replica 0 equivocated");
    let sent: Vec<NodeSet> = sent.values().copied().collect();
    let halves: [NodeSet; 2] =
        [[NodeId(1)].into_iter().collect(), [NodeId(2), NodeId(3)].into_iter().collect()];
    assert!(sent.len() == 2 && halves.iter().all(|half| sent.contains(half)), "{sent:?}");
    assert_eq!(violation(net), None);
}

#[test]
fn equivocation_splits_backups() {
    assert_halves_disagree(&collude(Config::with_defaults(4, 2), &[0]));
}

/// Each twin serves one client, and gives its request the next number.
#[test]
fn twins_attack_splits_backups() {
    let mut net = Net::new(Config::with_defaults(4, 2));
    net.make_byzantine(0, Behaviour::Twins);
    net.race_clients(100);
    assert_halves_disagree(&net);
    net.command(0, Command::Honest);
    net.run_ms(5_000);
    assert_eq!((net.results(0).len(), net.results(1).len()), (1, 1));
    assert_eq!(violation(&net), None);
}

#[test]
fn f_plus_1_colluders_break_agreement() {
    for (replicas, byzantine) in [(4, &[0, 1][..]), (7, &[0, 2, 5])] {
        let config = Config::with_defaults(replicas, 2);
        let tolerated = collude(config.clone(), &byzantine[1..]);
        assert_eq!(violation(&tolerated), None, "of {replicas}");
        let net = collude(config, byzantine);
        assert_eq!(violation(&net), Some("two requests are committed"), "of {replicas}");
    }
}

#[test]
fn two_wrong_replies_deceive_client() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    [2, 3].iter().for_each(|id| net.make_byzantine(*id, Behaviour::WrongReply));
    net.drop_filter =
        Box::new(|packet| matches!(packet.message, Message::Reply(_)) && packet.from == NodeId(0));
    assert_eq!(net.execute(0, Add(1)), 1_000_001);
    assert_eq!(violation(&net), Some("a client accepts a wrong result"));
}
