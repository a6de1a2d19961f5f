//! Checkpoints, watermarks and state transfer.

use protocol::{Input, NodeId};
use synod_pbft::{Behaviour, Config, Phase, SeqNo};

use crate::net::{Message, Net, Note};
use crate::register::Operation::Add;

fn config() -> Config {
    Config { checkpoint_interval: 2, window: 4, ..Config::with_defaults(4, 3) }
}

#[test]
fn stable_checkpoint_advances_watermarks() {
    let mut net = Net::new(config());
    net.execute(0, Add(1));
    net.run_ms(100);
    assert_eq!(net.replica(1).watermarks(), (SeqNo(0), SeqNo(4)));
    assert_eq!(net.replica(1).log().count(), 1);
    net.execute(0, Add(1));
    net.run_ms(100);
    assert_eq!(net.replica(1).watermarks(), (SeqNo(2), SeqNo(6)));
    assert_eq!(net.replica(1).log().count(), 0, "the log is discarded");
    assert!(3 <= net.replica(1).stable().proof.len());
}

#[test]
fn wrong_checkpoint_does_not_count() {
    let mut net = Net::new(config());
    net.make_byzantine(2, Behaviour::WrongCheckpoint);
    net.drop_filter = Box::new(|packet| packet.from == NodeId(3));
    net.execute(0, Add(1));
    net.execute(0, Add(1));
    net.run_ms(100);
    assert_eq!(net.replica(1).stable().number, SeqNo(0), "two of three agree");
    net.drop_filter = Box::new(|_| false);
    net.execute(0, Add(1));
    net.execute(0, Add(1));
    net.run_ms(100);
    assert_eq!(net.replica(1).stable().number, SeqNo(4));
}

#[test]
fn primary_waits_at_high_watermark() {
    let mut net = Net::new(Config { checkpoint_interval: 4, ..config() });
    net.drop_filter = Box::new(|packet| matches!(packet.message, Message::Checkpoint(_)));
    (1..=4).for_each(|sum| assert_eq!(net.execute(0, Add(1)), sum));
    net.submit(0, Add(1));
    net.run_ms(50);
    assert!(net.notes_of(0).any(|note| *note == Note::ReachedWatermark { high: SeqNo(4) }));
    assert_eq!(net.replica(0).state().executed, SeqNo(4));
    net.drop_filter = Box::new(|_| false);
    net.run_ms(2_000);
    assert_eq!(net.results(0).len(), 5, "checkpoints are retransmitted");
}

#[test]
fn lagging_replica_gets_state_transfer() {
    let mut net = Net::new(config());
    net.drop_filter = Box::new(|packet| packet.to == NodeId(3));
    (0..5).for_each(|_| _ = net.execute(0, Add(1)));
    assert_eq!(net.replica(3).state().executed, SeqNo(0));
    net.drop_filter = Box::new(|_| false);
    // The corrupt state from replica 1 is rejected.
    net.make_byzantine(1, Behaviour::WrongCheckpoint);
    net.execute(0, Add(1));
    net.run_ms(500);
    assert!(net.notes_of(3).any(|note| matches!(note, Note::InstalledState { .. })));
    assert_eq!(net.replica(3).state(), net.replica(0).state());
}

#[test]
fn votes_survive_restart() {
    let mut net = Net::new(config());
    net.drop_filter = Box::new(|packet| matches!(packet.message, Message::Commit(_)));
    net.submit(0, Add(1));
    net.run_ms(100);
    let log = |net: &Net| net.replica(1).log().collect::<Vec<_>>();
    let before = log(&net);
    net.lose_power(NodeId(1));
    net.boot(NodeId(1));
    assert_eq!(log(&net)[0].1.proposal, before[0].1.proposal);
    assert_eq!(log(&net)[0].1.phase, Phase::Prepared);
    net.drop_filter = Box::new(|_| false);
    net.run_ms(400);
    assert_eq!(net.results(0), [1]);
    // All lose power at once.
    (0..4).for_each(|replica| net.lose_power(NodeId(replica)));
    (0..4).for_each(|replica| net.boot(NodeId(replica)));
    net.step(NodeId(4), Input::Start);
    assert_eq!(net.execute(1, Add(1)), 2);
}
