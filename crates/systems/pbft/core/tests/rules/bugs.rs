//! Each injected bug violates a property, in a schedule that is safe without it.

use protocol::{Micros, NodeId, NodeSet, Span};
use synod_pbft::{Behaviour, Bug, Config, SeqNo};

use crate::net::{Command, Message, Net};
use crate::properties::violation;
use crate::register::Operation::{Add, Swap};

fn config(bug: Option<Bug>) -> Config {
    Config { bug, checkpoint_interval: 2, window: 4, ..Config::with_defaults(4, 2) }
}

/// Two clients send requests while the first primary is Byzantine.
fn run_with_primary(config: Config, behaviour: Behaviour) -> Net {
    let mut net = Net::new(config);
    net.make_byzantine(0, behaviour);
    net.race_clients(300);
    net
}

#[test]
fn three_replicas_tolerate_no_fault() {
    let equivocate = Behaviour::Equivocate(NodeSet::default());
    let three = Config { replicas: 3, ..config(Some(Bug::TooFewReplicas)) };
    assert_eq!(three.faults_max(), 1);
    assert_eq!(violation(&run_with_primary(three, equivocate)), Some("two requests are committed"));
    assert_eq!(violation(&run_with_primary(config(None), equivocate)), None);
}

#[test]
fn counting_primary_prepare_breaks_safety() {
    let run =
        |bug| violation(&run_with_primary(config(bug), Behaviour::Equivocate(NodeSet::default())));
    assert_eq!(run(Some(Bug::PrimaryPrepares)), Some("two requests are prepared in one view"));
    assert_eq!(run(None), None);
}

/// The primary sends both proposals to every backup.
#[test]
#[ignore = "slow: plays long or many runs"]
fn second_proposal_breaks_safety() {
    let finds_violation = |bug| {
        (0..50).any(|seed| {
            let mut net = Net::new(config(bug));
            net.reseed(seed);
            net.latency = Span { min: Micros::from_millis(1), max: Micros::from_millis(30) };
            let backups = [1, 2, 3].map(NodeId).into_iter().collect();
            net.make_byzantine(0, Behaviour::Equivocate(backups));
            net.race_clients(1_000);
            violation(&net).is_some()
        })
    };
    assert!(finds_violation(Some(Bug::SecondProposal)));
    assert!(!finds_violation(None));
}

#[test]
fn too_many_faults_break_agreement() {
    let run = |bug| {
        let mut net = Net::new(Config { replicas: 7, ..config(bug) });
        net.race_clients(300);
        violation(&net)
    };
    assert_eq!(run(Some(Bug::TooManyFaults)), Some("two requests are committed"));
    assert_eq!(run(None), None);
}

#[test]
fn reproposing_lowest_view_breaks_agreement() {
    let run = |bug| {
        let mut net = Net::new(config(bug));
        // The request of the first client prepares at replica 3 only. Replica 1 never receives it.
        let is_first = |message: &Message| match message {
            Message::Request(request) => request.signer() == NodeId(4),
            Message::PrePrepare(_) => true,
            _ => false,
        };
        net.drop_filter = Box::new(move |packet| match &packet.message {
            Message::Prepare(_) => packet.to != NodeId(3),
            message => packet.to == NodeId(1) && is_first(message),
        });
        net.submit(0, Add(1));
        net.run_ms(50);
        // In view 1, without replica 3, only replica 1 executes the second client's request.
        net.drop_filter = Box::new(move |packet| match &packet.message {
            _ if packet.from == NodeId(3) || packet.to == NodeId(3) => true,
            Message::Commit(_) => packet.to != NodeId(1),
            Message::Request(request) => request.signer() == NodeId(4),
            _ => false,
        });
        (0..3).for_each(|replica| net.command(replica, Command::ChangeView));
        net.run_ms(50);
        net.submit(1, Swap(5));
        net.run_ms(100);
        assert_eq!(net.replica(1).state().executed, SeqNo(1));
        // View 2 begins without replica 1.
        net.drop_filter = Box::new(|packet| packet.from == NodeId(1) || packet.to == NodeId(1));
        [0, 2].iter().for_each(|replica| net.command(*replica, Command::ChangeView));
        net.run_ms(150);
        assert_eq!(net.replica(3).state().executed, SeqNo(2));
        violation(&net)
    };
    assert_eq!(run(Some(Bug::LowestView)), Some("two requests are committed"));
    assert_eq!(run(None), None);
}

#[test]
fn out_of_order_execution_diverges() {
    let run = |bug| {
        let mut net = Net::new(config(bug));
        net.drop_filter = Box::new(|packet| match &packet.message {
            Message::PrePrepare(proposed) => {
                packet.to == NodeId(3) && proposed.proposal().number == SeqNo(1)
            }
            _ => false,
        });
        net.race_clients(100);
        violation(&net)
    };
    assert_eq!(run(Some(Bug::OutOfOrder)), Some("two states at one checkpoint"));
    assert_eq!(run(None), None);
}

#[test]
fn first_reply_may_be_wrong() {
    let run = |bug| {
        let mut net = Net::new(config(bug));
        net.make_byzantine(0, Behaviour::WrongReply);
        net.drop_filter = Box::new(|packet| {
            matches!(packet.message, Message::Reply(_)) && packet.from != NodeId(0)
        });
        net.submit(0, Add(1));
        net.run_ms(100);
        violation(&net)
    };
    assert_eq!(run(Some(Bug::FirstReply)), Some("a client accepts a wrong result"));
    assert_eq!(run(None), None);
}

/// Without watermarks a Byzantine replica fills the logs with numbers that are never executed.
#[test]
fn logs_overflow_without_watermarks() {
    let run = |bug| {
        let mut net = run_with_primary(config(bug), Behaviour::WrongSequence);
        net.run_ms(3_000);
        assert_eq!((net.results(0).len(), net.results(1).len()), (1, 1));
        let (low, window) = (net.replica(1).stable().number, net.config.window);
        net.replica(1).log().any(|(number, _)| low.0 + window < number.0)
    };
    assert!(run(Some(Bug::NoWatermarks)));
    assert!(!run(None));
}
