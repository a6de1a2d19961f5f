//! Reads without the log (thesis §6.4).

use std::hash::{DefaultHasher, Hasher};

use protocol::{Effect, Input, NodeId};
use raft::{
    Bug, Change, Confirm, Index, Message, Output, ReadId, ReadIndexReply, ReadIndexRequest, Role,
    Term, Timer, VoteReply,
};

use crate::raft_rules::test_server::{
    Op, Server, TestServer, append, at, matched, request_vote, sends,
};

const READ: ReadId = ReadId(7);

fn read(node: &mut TestServer) -> Vec<Effect<Server>> {
    let now = node.now;
    node.call(|server, out| server.read_index(now, READ, out)).1
}

fn confirmed(round: u64) -> Message<Op> {
    Message::Confirmed(Confirm { term: Term(2), round })
}

fn ready(effects: &[Effect<Server>]) -> Option<Index> {
    effects.iter().find_map(|effect| match effect {
        Effect::Output(Output::ReadReady { read: READ, index }) => Some(*index),
        _ => None,
    })
}

fn rounds(effects: &[Effect<Server>]) -> Vec<u64> {
    let to_1 = sends(effects).into_iter().filter(|(to, ..)| *to == NodeId(1));
    to_1.filter_map(|(_, message, _)| match message {
        Message::Confirm(confirm) => Some(confirm.round),
        _ => None,
    })
    .collect()
}

/// A leader of term 2 of five servers whose no-op is committed.
fn leader(bug: Option<Bug>, drift_permille: Option<u64>) -> TestServer {
    let mut leader = TestServer::with(5, 1, &[1], |config| {
        (config.bug, config.lease_drift_permille) = (bug, drift_permille);
        config.ignore_candidates = drift_permille.is_some();
    });
    leader.wait_ms(1_000);
    leader.elect();
    leader.receive(1, matched(2, 2));
    leader.receive(2, matched(2, 2));
    assert_eq!(leader.commit(), 2);
    leader
}

/// etcd's `TestReadOnlyOptionSafe`.
#[test]
fn read_index_waits_for_quorum() {
    let mut leader = leader(None, None);
    let effects = read(&mut leader);
    assert_eq!((rounds(&effects), ready(&effects)), (vec![1], None));
    assert_eq!(ready(&leader.receive(1, confirmed(1))), None);
    assert_eq!(ready(&leader.receive(1, confirmed(1))), None, "the same server again");
    assert_eq!(ready(&leader.receive(2, confirmed(1))), Some(Index(2)));
    let effects = read(&mut leader);
    assert_eq!(rounds(&effects), [2], "no number is used twice");
    for peer in [1, 2, 3, 4] {
        assert_eq!(ready(&leader.receive(peer, confirmed(1))), None, "that round is older");
    }
    leader.receive(3, confirmed(2));
    assert_eq!(ready(&leader.receive(4, confirmed(2))), Some(Index(2)));
}

/// etcd's `TestReadOnlyForNewLeader`.
#[test]
fn read_waits_for_first_commit() {
    for (bug, read_index) in [(None, None), (Some(Bug::ReadBeforeFirstCommit), Some(Index(0)))] {
        let mut leader = TestServer::with(3, 1, &[1], |config| config.bug = bug);
        leader.elect();
        read(&mut leader);
        assert_eq!(ready(&leader.receive(1, confirmed(1))), read_index, "{bug:?}");
        if bug.is_none() {
            let effects = leader.receive(1, matched(2, 2));
            assert_eq!(rounds(&effects), [1], "at once, not with the next heartbeat");
            assert_eq!(ready(&leader.receive(1, confirmed(1))), Some(Index(2)));
        }
    }
}

#[test]
fn heartbeat_retries_read_confirmation() {
    let mut leader = leader(None, None);
    read(&mut leader);
    let effects = leader.step(Input::Timer(Timer::Heartbeat));
    assert_eq!(rounds(&effects), [2]);
    leader.receive(1, confirmed(2));
    assert_eq!(ready(&leader.receive(2, confirmed(2))), Some(Index(2)), "a later round counts too");
    assert!(rounds(&leader.step(Input::Timer(Timer::Heartbeat))).is_empty());
}

#[test]
fn follower_requests_read_index() {
    let mut follower = TestServer::with(3, 2, &[1], |_| {});
    let refused = Effect::Output(Output::ReadRefused { read: READ });
    assert!(read(&mut follower).contains(&refused), "no leader is known");
    follower.receive(1, append(2, at(1, 1), &[], 0));
    let request = Message::ReadIndex(ReadIndexRequest { term: Term(2), read: READ });
    assert_eq!(sends(&read(&mut follower))[0].1, request);
    let mut leader = leader(None, None);
    let effects = leader.receive(3, request);
    assert_eq!((rounds(&effects), ready(&effects)), (vec![1], None));
    leader.receive(1, confirmed(1));
    let effects = leader.receive(2, confirmed(1));
    let reply = ReadIndexReply { term: Term(2), read: READ, index: Index(2) };
    let reply: Message<Op> = Message::ReadIndexReply(reply);
    assert_eq!(sends(&effects)[0].1, reply);
    assert_eq!(ready(&follower.receive(1, reply)), Some(Index(2)));
}

#[test]
fn confirms_only_current_term() {
    let mut follower = TestServer::with(3, 2, &[1], |_| {});
    let confirm = |term| Message::Confirm(Confirm { term: Term(term), round: 4 });
    let effects = follower.receive(1, confirm(2));
    assert_eq!(sends(&effects)[0].1, confirmed(4));
    assert_eq!(follower.server.leader(), Some(NodeId(1)));
    assert!(sends(&follower.receive(1, confirm(1))).is_empty());
}

/// etcd's `TestReadOnlyOptionLease`, with the bound that etcd leaves to its users.
#[test]
fn lease_duration_accounts_for_drift() {
    for (bug, lasts_ms) in [(None, 120), (Some(Bug::LeaseWithoutDrift), 150)] {
        let mut leader = leader(bug, Some(250));
        let has_lease = |leader: &TestServer| leader.server.has_lease(leader.now);
        leader.step(Input::Timer(Timer::Heartbeat));
        leader.wait_ms(10);
        leader.receive(1, confirmed(1));
        assert!(!has_lease(&leader), "one of four others");
        leader.receive(2, confirmed(1));
        assert!(has_lease(&leader));
        leader.wait_ms(lasts_ms - 11);
        assert!(has_lease(&leader), "from the beginning of the round");
        leader.wait_ms(1);
        assert!(!has_lease(&leader), "{bug:?}");
    }
}

/// Thesis §6.4.1: the transfer target may campaign late, and voters with an active leader accept
/// it.
#[test]
fn timeout_now_forfeits_lease() {
    let mut leader = leader(None, Some(100));
    let state_hash = |leader: &TestServer| {
        let mut hasher = DefaultHasher::new();
        leader.server.hash_state(&mut hasher);
        hasher.finish()
    };
    leader.step(Input::Timer(Timer::Heartbeat));
    leader.receive(1, confirmed(1));
    leader.receive(2, confirmed(1));
    assert!(leader.server.has_lease(leader.now));
    leader.call(|server, out| server.transfer(NodeId(3), out));
    assert!(!leader.server.has_lease(leader.now));
    leader.step(Input::Timer(Timer::Transfer));
    assert!(leader.server.has_lease(leader.now), "TimeoutNow was not sent");
    let before = state_hash(&leader);
    leader.call(|server, out| server.transfer(NodeId(1), out));
    leader.step(Input::Timer(Timer::Transfer));
    assert!(!leader.server.has_lease(leader.now), "TimeoutNow may still arrive");
    assert_ne!(state_hash(&leader), before, "so a model check keeps the two states apart");
}

#[test]
fn restarted_server_waits_out_lease() {
    for (drift, waited_ms, participates) in
        [(None, 0, true), (Some(100), 329, false), (Some(100), 330, true)]
    {
        let mut server = TestServer::with(3, 1, &[1], |config| {
            (config.lease_drift_permille, config.ignore_candidates) = (drift, true);
        });
        server.wait_ms(waited_ms);
        let replies = sends(&server.clone().receive(1, request_vote(2, at(1, 1)))).len();
        assert_eq!(replies, usize::from(participates), "{drift:?} after {waited_ms} ms");
        server.time_out();
        let campaigns = matches!(server.server.role(), Role::Candidate { .. });
        assert_eq!(campaigns, participates, "{drift:?} after {waited_ms} ms");
    }
}

#[test]
fn read_quorum_uses_active_configuration() {
    let mut leader = leader(None, None);
    leader.call(|server, out| server.change(Change::Remove(NodeId(4)), out)).0.unwrap();
    read(&mut leader);
    leader.receive(4, confirmed(1));
    assert_eq!(ready(&leader.receive(1, confirmed(1))), None, "two of four");
    assert_eq!(ready(&leader.receive(2, confirmed(1))), Some(Index(2)));
}

/// Found by a fuzz run: a lease relies on every server that acknowledges the leader. None of them
/// may vote, not even for itself, whatever later term it learns of.
#[test]
fn lease_blocks_all_votes() {
    for (drift, abstains) in [(Some(100), true), (None, false)] {
        let follower = || {
            let mut follower = TestServer::with(3, 1, &[1], |config| {
                (config.ignore_candidates, config.lease_drift_permille) = (true, drift);
            });
            follower.wait_ms(400);
            follower.receive(1, append(1, at(1, 1), &[], 0));
            follower
        };
        let mut early = follower();
        early.time_out();
        assert_eq!(*early.server.role() == Role::Follower, abstains, "{drift:?}");
        let mut voter = follower();
        let refused = Message::VoteReply(VoteReply { term: Term(2), granted: false });
        voter.receive(2, refused);
        voter.receive(2, request_vote(3, at(1, 1)));
        assert_eq!(voter.server.voted_for().is_none(), abstains, "{drift:?}");
        voter.wait_ms(150);
        voter.receive(2, request_vote(3, at(1, 1)));
        assert_eq!(voter.server.voted_for(), Some(NodeId(2)));
    }
}
