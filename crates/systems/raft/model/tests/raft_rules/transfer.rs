//! Leadership transfer (thesis §3.10). Tests that follow one of etcd's give its name.

use protocol::{Effect, Input, Micros, NodeId};
use raft::{
    Activation, Change, ChangeRefusal, Message, Note, RequestVote, Role, Term, TimeoutNow, Timer,
    TransferRefusal,
};

use crate::raft_rules::test_server::{
    Op, Server, TestServer, append, at, candidacy, matched, notes, sends,
};

fn timeout_now(term: u64) -> Message<Op> {
    Message::TimeoutNow(TimeoutNow { term: Term(term) })
}

fn leader() -> TestServer {
    let mut leader = TestServer::with(3, 1, &[1], |config| config.ignore_candidates = true);
    leader.elect();
    leader.receive(1, matched(2, 2));
    leader
}

fn transfer(node: &mut TestServer, to: u8) -> Vec<Effect<Server>> {
    node.call(|server, out| server.transfer(NodeId(to), out)).1
}

fn timeout_now_targets(effects: &[Effect<Server>]) -> Vec<u8> {
    let sent = sends(effects).into_iter().filter(|(_, message, _)| *message == timeout_now(2));
    sent.map(|(to, ..)| to.0).collect()
}

/// `TestLeaderTransferToUpToDateNode`.
#[test]
fn up_to_date_target_gets_timeout_now() {
    let mut leader = leader();
    let effects = transfer(&mut leader, 1);
    assert_eq!(timeout_now_targets(&effects), [1]);
    let timer =
        |effect: &Effect<_>| matches!(effect, Effect::SetTimer { timer: Timer::Transfer, .. });
    assert!(effects.iter().any(timer));
}

/// `TestLeaderTransferToSlowFollower`.
#[test]
fn lagging_target_catches_up_first() {
    let mut leader = leader();
    assert_eq!(timeout_now_targets(&transfer(&mut leader, 2)), [0_u8; 0]);
    assert_eq!(timeout_now_targets(&leader.receive(2, matched(2, 1))), [0_u8; 0]);
    assert_eq!(timeout_now_targets(&leader.receive(2, matched(2, 2))), [2]);
    assert_eq!(timeout_now_targets(&leader.receive(2, matched(2, 2))), [0_u8; 0], "once");
}

/// `TestLeaderTransferToSelf`, `TestLeaderTransferToNonExistingNode`,
/// `TestLeaderTransferToLearner`.
#[test]
fn rejects_invalid_transfer_target() {
    for (to, reason) in [
        (0, TransferRefusal::TargetIsLeader),
        (8, TransferRefusal::NonVoter),
        (3, TransferRefusal::NonVoter),
    ] {
        let mut leader = leader();
        leader.call(|server, out| server.change(Change::AddLearner(NodeId(3)), out)).0.unwrap();
        let effects = transfer(&mut leader, to);
        assert_eq!(notes(&effects), [Note::RefusedTransfer { to: NodeId(to), reason }]);
    }
    let mut follower = TestServer::with(3, 1, &[1], |_| {});
    let reason = TransferRefusal::NotLeader;
    let effects = transfer(&mut follower, 1);
    assert_eq!(notes(&effects), [Note::RefusedTransfer { to: NodeId(1), reason }]);
}

/// `TestLeaderTransferIgnoreProposal`, `TestLeaderTransferTimeout`.
#[test]
fn transfer_blocks_proposals_until_timeout() {
    let mut leader = leader();
    transfer(&mut leader, 2);
    leader.step(Input::Command(Micros(7)));
    let refused = leader.call(|server, out| server.change(Change::Remove(NodeId(1)), out)).0.err();
    assert_eq!((refused, leader.terms().len()), (Some(ChangeRefusal::Transferring), 2));
    let effects = leader.step(Input::Timer(Timer::Transfer));
    assert_eq!(notes(&effects), [Note::TransferAborted { to: NodeId(2) }]);
    leader.step(Input::Command(Micros(7)));
    assert_eq!(leader.terms().len(), 3);
}

/// `TestLeaderTransferSecondTransferToAnotherNode`, `TestLeaderTransferSecondTransferToSameNode`.
#[test]
fn new_transfer_aborts_previous() {
    let mut leader = leader();
    transfer(&mut leader, 2);
    let (to, reason) = (NodeId(2), TransferRefusal::InProgress);
    assert_eq!(notes(&transfer(&mut leader, 2)), [Note::RefusedTransfer { to, reason }]);
    let effects = transfer(&mut leader, 1);
    assert!(notes(&effects).contains(&Note::TransferAborted { to }));
    assert_eq!(timeout_now_targets(&effects), [1]);
    assert_eq!(timeout_now_targets(&leader.receive(2, matched(2, 2))), [0_u8; 0]);
}

/// `TestLeaderTransferRemoveNode`.
#[test]
fn rejects_transfer_to_removed_server() {
    let mut leader = leader();
    leader.receive(2, matched(2, 2));
    leader.call(|server, out| server.change(Change::Remove(NodeId(2)), out)).0.unwrap();
    let reason = TransferRefusal::NonVoter;
    assert_eq!(notes(&transfer(&mut leader, 2)), [Note::RefusedTransfer { to: NodeId(2), reason }]);
}

#[test]
fn removing_target_aborts_transfer() {
    // The change is appended before the transfer begins, and takes effect after that.
    let mut leader = TestServer::with(3, 1, &[1], |config| config.activation = Activation::OnApply);
    leader.elect();
    leader.receive(1, matched(2, 2));
    leader.call(|server, out| server.change(Change::Remove(NodeId(2)), out)).0.unwrap();
    leader.sync();
    transfer(&mut leader, 2);
    let effects = leader.receive(1, matched(2, 3));
    assert!(notes(&effects).contains(&Note::TransferAborted { to: NodeId(2) }), "{effects:?}");
    assert!(effects.contains(&Effect::CancelTimer(Timer::Transfer)));
}

/// etcd's `confchange_v2_replace_leader`; thesis §4.2.2.
#[test]
fn removed_leader_completes_or_aborts_transfer() {
    for (caught_up, to) in [(true, 1), (false, 2)] {
        let mut leader = TestServer::with(4, 1, &[1], |_| {});
        leader.elect();
        leader.receive(1, matched(2, 2));
        leader.receive(2, matched(2, 2));
        leader.call(|server, out| server.change(Change::Remove(NodeId(0)), out)).0.unwrap();
        leader.sync();
        transfer(&mut leader, to);
        leader.receive(3, matched(2, 3));
        let effects = leader.receive(1, matched(2, 3));
        assert!(notes(&effects).contains(&Note::LeftCluster { term: Term(2) }));
        assert_eq!(timeout_now_targets(&effects), if caught_up { vec![1] } else { vec![] });
        let aborted = Note::TransferAborted { to: NodeId(to) };
        assert_eq!(notes(&effects).contains(&aborted), !caught_up, "{effects:?}");
    }
}

/// `TestLeaderTransferReceiveHigherTermVote`.
#[test]
fn higher_term_cancels_transfer() {
    let mut leader = leader();
    transfer(&mut leader, 2);
    let effects = leader.receive(1, append(9, at(0, 0), &[], 0));
    assert!(effects.contains(&Effect::CancelTimer(Timer::Transfer)), "{effects:?}");
    assert_eq!(*leader.server.role(), Role::Follower);
}

#[test]
fn timeout_now_skips_pre_vote() {
    let mut target = TestServer::with(3, 2, &[1, 2], |config| {
        (config.pre_vote, config.ignore_candidates) = (true, true);
    });
    target.receive(1, append(2, at(2, 2), &[], 2));
    let effects = target.receive(1, timeout_now(2));
    let request = Message::RequestVote(RequestVote { transfer: true, ..candidacy(3, at(2, 2)) });
    assert!(sends(&effects).iter().all(|(_, message, _)| *message == request), "{effects:?}");
    assert!(matches!(target.server.role(), Role::Candidate { .. }));
    let mut late = TestServer::with(3, 3, &[1, 2], |_| {});
    late.receive(1, timeout_now(2));
    assert_eq!(*late.server.role(), Role::Follower, "the term is stale");
}

/// `TestDisruptiveFollower`, thesis §4.2.3: voters with an active leader ignore any other
/// candidate.
#[test]
fn transfer_overrides_leader_stickiness() {
    for (transfer, term) in [(false, 2), (true, 3)] {
        let mut voter = TestServer::with(3, 2, &[1, 2], |config| config.ignore_candidates = true);
        voter.receive(1, append(2, at(2, 2), &[], 2));
        voter.receive(2, Message::RequestVote(RequestVote { transfer, ..candidacy(3, at(2, 2)) }));
        assert_eq!(voter.server.term(), Term(term), "{transfer}");
    }
}
