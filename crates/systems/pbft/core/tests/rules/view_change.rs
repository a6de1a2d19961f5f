//! View changes.

use protocol::{Micros, NodeId};
use synod_pbft::{
    Awaited, Behaviour, Config, Digest, Proposal, Rejection, SeqNo, View, ViewChangeReason,
};

use crate::net::{Command, Message, Net, Note};
use crate::register::Operation::Add;

fn start_view_change(net: &mut Net, replicas: &[u8]) {
    replicas.iter().for_each(|replica| net.command(*replica, Command::ChangeView));
}

/// The proposals of the first NEW-VIEW that this replica sent.
fn new_view_proposals(net: &Net, replica: u8) -> Vec<Proposal> {
    let proposals = net.notes_of(replica).find_map(|note| match note {
        Note::SentNewView { proposals, .. } => Some(proposals.clone()),
        _ => None,
    });
    proposals.expect("the replica has sent NEW-VIEW")
}

#[test]
fn backups_replace_silent_primary() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.make_byzantine(0, Behaviour::Silent);
    net.submit(0, Add(1));
    // The client broadcasts its request after 600 ms. Then the backups wait for 500 ms.
    net.run_ms(1_100);
    assert_eq!(net.replica(1).view(), View(0));
    net.run_ms(100);
    assert!((1..4).all(|replica| net.replica(replica).view() == View(1)));
    let timed_out = |note: &Note| {
        let reason =
            ViewChangeReason::TimedOut(Awaited::Request(NodeId(4), synod_pbft::Timestamp(1)));
        matches!(note, Note::StartedViewChange { reason: actual, .. } if *actual == reason)
    };
    assert!(net.notes_of(2).any(timed_out));
    assert_eq!(net.results(0), [1]);
    assert_eq!(net.client(0).primary(), NodeId(1), "the client learns the new primary");
}

#[test]
fn replica_in_view_change_advances_only_by_checkpoints() {
    let mut net =
        Net::new(Config { checkpoint_interval: 2, window: 4, ..Config::with_defaults(4, 1) });
    start_view_change(&mut net, &[3]);
    net.execute(0, Add(1));
    net.run_ms(300);
    assert_eq!(net.replica(3).state().executed, SeqNo(0));
    net.execute(0, Add(1));
    net.run_ms(300);
    assert_eq!(net.replica(3).state().executed, SeqNo(2));
    assert_eq!((net.replica(3).view(), net.replica(0).view()), (View(1), View(0)));
}

#[test]
fn prepared_request_keeps_its_number() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.drop_filter = Box::new(|packet| matches!(packet.message, Message::Commit(_)));
    net.submit(0, Add(1));
    net.run_ms(50);
    let (_, before) = net.replica(3).log().next().expect("the request is in the log");
    net.drop_filter = Box::new(|_| false);
    start_view_change(&mut net, &[1, 2, 3]);
    net.run_ms(100);
    let before = before.proposal.expect("the proposal is accepted");
    assert_eq!(new_view_proposals(&net, 1), [Proposal { view: View(1), ..before }]);
    assert_eq!(net.results(0), [1]);
}

#[test]
fn gap_gets_null_request() {
    let mut net = Net::new(Config::with_defaults(4, 2));
    net.drop_filter = Box::new(|packet| match &packet.message {
        Message::Prepare(prepare) => prepare.0.number == SeqNo(1),
        _ => false,
    });
    net.submit(0, Add(1));
    net.submit(1, Add(2));
    net.run_ms(50);
    net.drop_filter = Box::new(|_| false);
    start_view_change(&mut net, &[1, 2, 3]);
    net.run_ms(100);
    let proposals = new_view_proposals(&net, 1);
    assert_eq!(proposals.len(), 2);
    assert_eq!(proposals[0].digest, Digest::NULL);
    assert!(net.notes_of(3).any(|note| *note == Note::ExecutedNull { number: SeqNo(1) }));
    assert_eq!((net.results(0), net.results(1)), (vec![3], vec![2]), "the first request runs last");
}

#[test]
fn rejects_invalid_new_view() {
    for (loses_commits, reason) in
        [(true, Rejection::WrongProposals), (false, Rejection::TooFewViewChanges)]
    {
        let mut net = Net::new(Config::with_defaults(4, 1));
        net.make_byzantine(1, Behaviour::InvalidNewView);
        if loses_commits {
            net.drop_filter = Box::new(|packet| matches!(packet.message, Message::Commit(_)));
            net.submit(0, Add(1));
            net.run_ms(50);
            net.drop_filter = Box::new(|_| false);
        }
        start_view_change(&mut net, &[0, 2, 3]);
        net.run_ms(100);
        let rejected = Note::Rejected { from: NodeId(1), reason };
        assert!(net.notes_of(2).any(|note| *note == rejected), "{reason:?}");
        net.run_ms(600);
        assert!(net.replica(2).is_active() && net.replica(2).view() == View(2));
        assert_eq!(net.execute(0, Add(1)), 1 + u64::from(loses_commits));
    }
}

#[test]
fn view_change_does_not_reexecute() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.execute(0, Add(1));
    net.run_ms(100);
    start_view_change(&mut net, &[0, 1, 2, 3]);
    net.run_ms(100);
    assert_eq!(new_view_proposals(&net, 1).len(), 1, "the request is proposed again");
    assert!((0..4).all(|replica| net.replica(replica).state().service.0 == 1));
}

#[test]
fn joins_after_f_plus_1_votes() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    start_view_change(&mut net, &[3, 3, 3]);
    net.run_ms(100);
    assert_eq!(net.replica(0).view(), View(0));
    start_view_change(&mut net, &[2]);
    net.run_ms(100);
    // The others have voted for views 1 and 3, so replica 0 joins the lower one.
    let joined = |note: &Note| match note {
        Note::StartedViewChange { view, reason: ViewChangeReason::Joined(signers), .. } => {
            *view == View(1) && signers.count() == 2
        }
        _ => false,
    };
    assert!(net.notes_of(0).any(joined));
}

#[test]
fn lone_view_change_has_no_effect() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    start_view_change(&mut net, &[3]);
    net.run_ms(20_000);
    assert_eq!((net.replica(3).view(), net.replica(3).awaited()), (View(1), None));
    assert_eq!(net.execute(0, Add(1)), 1);
    assert!((0..3).all(|replica| net.replica(replica).view() == View(0)));
}

#[test]
fn timeout_doubles_with_each_view() {
    let mut net = Net::new(Config::with_defaults(4, 1));
    net.drop_filter = Box::new(|packet| matches!(packet.message, Message::NewView(_)));
    start_view_change(&mut net, &[0, 1, 2, 3]);
    net.run_ms(4_000);
    let view_change_ms = |(time, node, note): &(Micros, NodeId, Note)| {
        let is_match = *node == NodeId(0) && matches!(note, Note::StartedViewChange { .. });
        is_match.then_some(time.0 / 1_000)
    };
    let times: Vec<u64> = net.notes.iter().filter_map(view_change_ms).collect();
    let timeouts: Vec<u64> = times.windows(2).map(|pair| (pair[1] - pair[0]) / 100).collect();
    assert_eq!(timeouts, [5, 10, 20], "in tenths of a second: {times:?}");
}

#[test]
fn skips_f_faulty_primaries() {
    let mut net = Net::new(Config::with_defaults(7, 1));
    [0, 1].iter().for_each(|id| net.make_byzantine(*id, Behaviour::Silent));
    assert_eq!(net.execute(0, Add(1)), 1);
    assert!((2..7).all(|replica| net.replica(replica).view() == View(2)));
}
