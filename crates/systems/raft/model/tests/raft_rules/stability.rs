//! Pre-vote, check-quorum, leader stickiness and flow control.

use protocol::{Effect, Input, NodeId};
use raft::{Flow, Index, Message, Note, Position, RequestVote, Role, Term, Timer, VoteReply};

use crate::raft_rules::test_server::{
    Op, Server, TestServer, append, at, candidacy, matched, notes, refused, request_vote, sends,
    vote_granted, writes,
};

fn pre_vote_granted(term: u64) -> Message<Op> {
    Message::PreVoteReply(VoteReply { term: Term(term), granted: true })
}

fn pre_vote_denied(term: u64) -> Message<Op> {
    Message::PreVoteReply(VoteReply { term: Term(term), granted: false })
}

#[test]
fn pre_vote_keeps_term_and_vote() {
    let mut server = TestServer::with(3, 4, &[], |config| config.pre_vote = true);
    let effects = server.time_out();
    assert!(writes(&effects).is_empty() && server.server.term() == Term(4), "{effects:?}");
    assert!(sends(&effects).iter().all(|(_, message, _)| matches!(
        message,
        Message::PreVote(RequestVote { term: Term(5), .. })
    )));
    server.receive(1, pre_vote_granted(5));
    assert!(matches!(server.server.role(), Role::Candidate { .. }), "two of three would vote");
    assert_eq!((server.server.term(), server.server.voted_for()), (Term(5), Some(NodeId(0))));
}

#[test]
fn ignores_unrelated_pre_vote_replies() {
    for reply in [pre_vote_granted(6), pre_vote_granted(4), pre_vote_denied(4), vote_granted(4)] {
        let mut server = TestServer::with(3, 4, &[], |config| config.pre_vote = true);
        server.time_out();
        server.receive(1, reply.clone());
        assert!(matches!(server.server.role(), Role::PreCandidate { .. }), "{reply:?}");
        assert_eq!(server.server.term(), Term(4), "{reply:?}");
    }
}

#[test]
fn denied_pre_vote_propagates_higher_term() {
    let mut server = TestServer::with(3, 4, &[], |config| config.pre_vote = true);
    server.time_out();
    server.receive(1, pre_vote_denied(9));
    assert_eq!((server.server.term(), server.server.role()), (Term(9), &Role::Follower));
}

fn pre_vote(term: u64, last: Position) -> Message<Op> {
    Message::PreVote(candidacy(term, last))
}

/// Thesis §9.6: it is granted if the vote itself would be.
#[test]
fn same_term_pre_vote_respects_vote() {
    for (voted_for, expected) in
        [(None, pre_vote_granted(4)), (Some(1), pre_vote_granted(4)), (Some(2), pre_vote_denied(4))]
    {
        let mut server = TestServer::with(3, 4, &[], |config| config.pre_vote = true);
        voted_for
            .into_iter()
            .for_each(|other| drop(server.receive(other, request_vote(4, at(0, 0)))));
        let effects = server.receive(1, pre_vote(4, at(0, 0)));
        assert_eq!(sends(&effects)[0].1, expected, "{voted_for:?}");
        assert_eq!(server.server.voted_for(), voted_for.map(NodeId));
    }
}

#[test]
fn pre_vote_checks_term_log_and_leader() {
    let (short, long) = (|term| pre_vote(term, at(1, 1)), |term| pre_vote(term, at(2, 2)));
    for (contact_ms_ago, request, expected) in [
        (None, long(5), pre_vote_granted(5)),
        (None, long(3), pre_vote_denied(4)),
        (None, short(5), pre_vote_denied(4)),
        (Some(100), long(5), pre_vote_denied(4)),
        (Some(150), long(5), pre_vote_granted(5)),
    ] {
        let mut server = TestServer::with(3, 4, &[1, 2], |config| config.pre_vote = true);
        if let Some(ms) = contact_ms_ago {
            server.receive(2, append(4, at(2, 2), &[], 0));
            server.wait_ms(ms);
        }
        let effects = server.receive(1, request.clone());
        let [(_, reply, _)] = &sends(&effects)[..] else { panic!("{effects:?}") };
        assert_eq!(*reply, expected, "{request:?} after {contact_ms_ago:?}");
        assert_eq!((server.server.term(), writes(&effects).len()), (Term(4), 0));
        let timer = |effect: &Effect<_>| matches!(effect, Effect::SetTimer { .. });
        assert!(!effects.iter().any(timer), "it changes nothing");
    }
}

#[test]
fn sticky_follower_ignores_candidates() {
    for (ignore, ms, term) in [(true, 149, 4), (true, 150, 9), (false, 0, 9)] {
        let mut server = TestServer::with(3, 4, &[], |config| config.ignore_candidates = ignore);
        server.receive(2, append(4, at(0, 0), &[], 0));
        server.wait_ms(ms);
        server.receive(1, request_vote(9, at(0, 0)));
        assert_eq!(server.server.term(), Term(term), "{ignore} after {ms} ms");
    }
}

#[test]
fn check_quorum_deposes_isolated_leader() {
    let mut leader = TestServer::with(5, 1, &[], |config| config.step_down = true);
    leader.elect();
    let last = leader.server.log().len();
    leader.receive(1, matched(2, last));
    leader.receive(2, matched(2, last));
    leader.step(Input::Timer(Timer::Quorum));
    assert!(leader.server.is_leader(), "three of five, itself included");
    leader.receive(1, matched(2, last));
    let effects = leader.step(Input::Timer(Timer::Quorum));
    let lost = Note::LostQuorum { term: Term(2), have: 2, need: 3 };
    assert!(notes(&effects).contains(&lost), "{effects:?}");
    let (role, leader, term) = (leader.server.role(), leader.server.leader(), leader.server.term());
    assert_eq!((role, leader, term), (&Role::Follower, None, Term(2)));
    assert!(effects.contains(&Effect::CancelTimer(Timer::Heartbeat)));
}

fn flow(node: &TestServer, peer: u8) -> (u64, Flow) {
    let Role::Leader { progress, .. } = node.server.role() else { panic!("expected a leader") };
    let progress = &progress[NodeId(peer)];
    (progress.next().0, progress.flow().clone())
}

/// The entries that it sent to server 1: after which index, and how many.
fn sent_to_1(effects: &[Effect<Server>]) -> Vec<(u64, u64)> {
    let sent = sends(effects).into_iter().filter(|(to, ..)| *to == NodeId(1));
    sent.filter_map(|(_, message, _)| match message {
        Message::Append(append) => Some((append.previous.index.0, append.entries.len())),
        _ => None,
    })
    .collect()
}

/// A leader with three entries of term 1 and a no-op of term 2, a batch size of 1 and a window of
/// 2.
fn windowed() -> TestServer {
    let mut leader = TestServer::with(3, 1, &[1, 1, 1], |config| {
        (config.inflight, config.batch) = (Some(2), 1);
    });
    leader.elect();
    leader
}

#[test]
fn probes_one_message_at_a_time() {
    let mut leader = windowed();
    assert_eq!(flow(&leader, 1), (4, Flow::Probe));
    let effects = leader.step(Input::Timer(Timer::Heartbeat));
    assert_eq!(sent_to_1(&effects), [(3, 0)], "the probe is in flight, so this is a heartbeat");
    let effects = leader.receive(1, refused(2, 3, at(1, 1)));
    assert_eq!(sent_to_1(&effects), [(1, 1)], "one message, from where the logs may agree");
    assert_eq!(flow(&leader, 1), (2, Flow::Probe));
}

#[test]
fn pipelining_respects_window() {
    let mut leader = windowed();
    leader.receive(1, refused(2, 3, at(0, 0)));
    let effects = leader.receive(1, matched(2, 1));
    assert_eq!(sent_to_1(&effects), [(1, 1), (2, 1)], "two at once");
    let in_flight = vec![Index(2), Index(3)];
    assert_eq!(flow(&leader, 1), (4, Flow::Replicate { in_flight }));
    let effects = leader.receive(1, matched(2, 2));
    assert_eq!(sent_to_1(&effects), [(3, 1)], "an acknowledgement frees a slot");
    let effects = leader.receive(1, matched(2, 1));
    assert_eq!(sent_to_1(&effects), [], "a stale acknowledgement frees none");
}

#[test]
fn heartbeat_rejection_restarts_probing() {
    let mut leader = windowed();
    leader.receive(1, refused(2, 3, at(0, 0)));
    leader.receive(1, matched(2, 1));
    let effects = leader.step(Input::Timer(Timer::Heartbeat));
    assert_eq!(sent_to_1(&effects), [(3, 0)], "the window is full");
    let effects = leader.receive(1, refused(2, 3, at(1, 1)));
    assert_eq!(sent_to_1(&effects), [(1, 1)], "back to what is known to match");
    assert_eq!(flow(&leader, 1), (2, Flow::Probe));
}
