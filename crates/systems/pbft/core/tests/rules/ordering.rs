//! The three phases: pre-prepare, prepare and commit.

use protocol::{NodeId, NodeSet};
use synod_pbft::{Behaviour, Config, Phase, Rejection, SeqNo, SlotStatus};

use crate::net::{Message, Net, Note};
use crate::register::Operation::Add;

fn slot_status(net: &Net, replica: u8, number: u64) -> SlotStatus {
    net.replica(replica).slot_status(SeqNo(number)).expect("the number is in the log")
}

fn nodes(nodes: &[u8]) -> NodeSet {
    nodes.iter().copied().map(NodeId).collect()
}

/// The reasons for which replica 1 rejects the proposals of a primary with this behaviour.
fn rejections(behaviour: Behaviour) -> Vec<Rejection> {
    let mut net = Net::new(Config::with_defaults(4, 2));
    net.make_byzantine(0, behaviour);
    net.submit(0, Add(1));
    net.submit(1, Add(2));
    net.run_ms(300);
    let rejection = |note: &Note| match note {
        Note::Rejected { reason, .. } => Some(*reason),
        _ => None,
    };
    net.notes_of(1).filter_map(rejection).collect()
}

#[test]
fn backup_validates_pre_prepare() {
    let is_out_of_window = |reason: &Rejection| matches!(reason, Rejection::OutsideWatermarks(_));
    assert!(rejections(Behaviour::WrongSequence).iter().any(is_out_of_window));
    assert!(rejections(Behaviour::WrongDigest).contains(&Rejection::InvalidProposal));
    let wrong_view = rejections(Behaviour::WrongView);
    assert!(wrong_view.iter().any(|reason| matches!(reason, Rejection::WrongView(_))));
    // Replica 1 receives both proposals, although it follows the protocol.
    let both = rejections(Behaviour::Equivocate(nodes(&[1])));
    assert!(both.iter().any(|reason| matches!(reason, Rejection::ConflictingDigest { .. })));
}

#[test]
fn prepared_needs_2f_prepares() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.drop_filter = Box::new(|packet| {
        matches!(packet.message, Message::Prepare(_)) && packet.from != NodeId(1)
    });
    net.submit(0, Add(1));
    net.run_ms(100);
    assert_eq!(slot_status(&net, 0, 1).phase, Phase::PrePrepared, "one backup is not enough");
    assert_eq!(slot_status(&net, 0, 1).prepares, nodes(&[1]));
    assert_eq!(slot_status(&net, 2, 1).phase, Phase::Prepared);
    assert_eq!(slot_status(&net, 2, 1).prepares, nodes(&[1, 2]), "its own PREPARE counts");
}

#[test]
fn committed_needs_quorum_of_commits() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.drop_filter =
        Box::new(|packet| matches!(packet.message, Message::Commit(_)) && 2 <= packet.from.0);
    net.submit(0, Add(1));
    net.run_ms(100);
    assert_eq!(slot_status(&net, 1, 1).phase, Phase::Prepared);
    assert_eq!(slot_status(&net, 1, 1).commits, nodes(&[0, 1]));
    assert_eq!(slot_status(&net, 2, 1).phase, Phase::Executed);
    assert_eq!(slot_status(&net, 2, 1).commits, nodes(&[0, 1, 2]));
}

#[test]
fn votes_before_pre_prepare_are_kept() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.drop_filter = Box::new(|packet| {
        matches!(packet.message, Message::PrePrepare(_)) && packet.to == NodeId(3)
    });
    assert_eq!(net.execute(0, Add(1)), 1);
    net.run_ms(20);
    assert_eq!(slot_status(&net, 3, 1).phase, Phase::Empty);
    net.drop_filter = Box::new(|_| false);
    net.submit(0, Add(1));
    net.run_ms(300);
    assert_eq!(slot_status(&net, 3, 1).phase, Phase::Executed, "the proposal was retransmitted");
}

#[test]
fn executes_in_sequence_order() {
    let mut net = Net::new(Config::with_defaults(4, 2));
    net.drop_filter = Box::new(|packet| {
        let is_first = |message: &Message| match message {
            Message::PrePrepare(proposed) => proposed.proposal().number == SeqNo(1),
            _ => false,
        };
        packet.to == NodeId(3) && is_first(&packet.message)
    });
    net.submit(0, Add(1));
    net.submit(1, Add(2));
    net.run_ms(100);
    assert_eq!(slot_status(&net, 3, 2).phase, Phase::Committed);
    assert_eq!(net.replica(3).state().service.0, 0);
    let blocked = Note::BlockedByGap { number: SeqNo(2), missing: SeqNo(1) };
    assert!(net.notes_of(3).any(|note| *note == blocked));
    net.drop_filter = Box::new(|_| false);
    net.run_ms(300);
    assert_eq!(net.replica(3).state(), net.replica(0).state());
}
