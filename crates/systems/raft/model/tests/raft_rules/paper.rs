//! The core rules of the paper: elections, replication and commitment (Raft §5).

use std::rc::Rc;

use protocol::{Effect, Input, Micros, NodeId, Process};
use raft::{
    AppendReply, AppendResult, Disk, IgnoreReason, Index, Message, NotLeader, Note, Output, Raft,
    Record, Role, Term, Timer, VoteReply,
};

use crate::raft_rules::test_server::{
    Noop, Op, Server, TestServer, append, at, entries, matched, notes, refused, request_vote,
    sends, vote_granted, writes,
};

#[test]
fn replies_wait_for_fsync() {
    let mut voter = TestServer::new(3, Noop::On, 1, &[1]);
    let effects = voter.receive(1, request_vote(2, at(1, 1)));
    let [(_, Message::VoteReply(VoteReply { granted: true, .. }), Some(after))] =
        &sends(&effects)[..]
    else {
        panic!("{effects:?}");
    };
    assert_eq!(writes(&effects).last(), Some(after));
    assert_eq!(voter.server.voted_for(), Some(NodeId(1)));
    let effects = voter.receive(1, append(2, at(1, 1), &[2], 0));
    let [(_, Message::AppendReply(_), Some(after))] = &sends(&effects)[..] else {
        panic!("{effects:?}");
    };
    assert_eq!(writes(&effects), [*after]);
}

#[test]
fn candidacy_waits_for_fsync() {
    let mut candidate = TestServer::new(3, Noop::On, 1, &[]);
    let effects = candidate.time_out();
    assert!(sends(&effects).iter().all(|(.., after)| *after == Some(candidate.last_write)));
    assert!(candidate.votes().is_empty());
    candidate.sync();
    assert!(candidate.votes().contains(NodeId(0)));
    candidate.receive(1, vote_granted(2));
    assert!(candidate.server.is_leader());
}

#[test]
fn duplicate_vote_counts_once() {
    let mut candidate = TestServer::new(5, Noop::On, 1, &[]);
    candidate.time_out();
    candidate.sync();
    for _ in 0..3 {
        candidate.receive(1, vote_granted(2));
    }
    assert!(!candidate.server.is_leader());
    candidate.receive(2, vote_granted(2));
    assert!(candidate.server.is_leader());
}

#[test]
fn stepping_down_keeps_vote() {
    let mut candidate = TestServer::new(3, Noop::On, 1, &[]);
    candidate.time_out();
    candidate.receive(1, append(2, at(0, 0), &[], 0));
    assert_eq!(*candidate.server.role(), Role::Follower);
    assert_eq!(candidate.server.voted_for(), Some(NodeId(0)));
    let effects = candidate.receive(2, request_vote(2, at(9, 9)));
    let sent = sends(&effects);
    let denied = Message::VoteReply(VoteReply { term: Term(2), granted: false });
    assert_eq!(sent[0].1, denied, "it has voted in this term");
}

#[test]
fn higher_term_resets_vote_and_leader() {
    let mut leader = TestServer::leader(3, Noop::On, 1, &[]);
    leader.receive(1, refused(7, 0, at(0, 0)));
    assert_eq!(*leader.server.role(), Role::Follower);
    assert_eq!((leader.server.term(), leader.server.voted_for()), (Term(7), None));
    assert_eq!(leader.server.leader(), None);
}

#[test]
fn reordered_appends_converge() {
    let messages = [
        append(3, at(1, 1), &[], 0),
        append(3, at(1, 1), &[3], 1),
        append(3, at(3, 2), &[3, 3], 2),
        append(3, at(1, 1), &[3, 3, 3], 3),
    ];
    let pick = |number: usize, digit: u32| number / messages.len().pow(digit) % messages.len();
    for number in 0..messages.len().pow(5) {
        let mut follower = TestServer::new(3, Noop::On, 1, &[1, 2, 2, 2]);
        let mut best = 0;
        for digit in 0..5 {
            follower.receive(1, messages[pick(number, digit)].clone());
            let leader = TestServer::new(3, Noop::On, 1, &[1, 3, 3, 3]);
            let matching = follower.server.log().common_prefix_len(leader.server.log());
            assert!(matching >= best, "order {number} lost entry {best}");
            assert!(follower.commit() <= matching, "order {number} committed a conflicting entry");
            best = matching;
        }
        follower.receive(1, messages[3].clone());
        assert_eq!(follower.terms(), [1, 3, 3, 3], "order {number}");
        assert_eq!(follower.commit(), 3);
    }
}

#[test]
fn follower_commits_only_matched_prefix() {
    for (previous, new, commit, expected) in [
        (at(1, 1), &[][..], 3, 1),
        (at(1, 1), &[3], 3, 2),
        (at(1, 1), &[3, 3], 3, 3),
        (at(1, 1), &[3, 3, 3], 3, 3),
        (at(0, 0), &[], 3, 0),
    ] {
        let mut follower = TestServer::new(3, Noop::On, 2, &[1, 2]);
        follower.receive(1, append(3, previous, new, commit));
        assert_eq!(follower.commit(), expected, "after {previous:?} {new:?}");
    }
}

#[test]
fn commit_index_never_decreases() {
    let mut follower = TestServer::new(3, Noop::On, 1, &[1, 1]);
    follower.receive(1, append(1, at(1, 2), &[], 2));
    follower.receive(1, append(1, at(1, 1), &[], 1));
    assert_eq!(follower.commit(), 2);
}

#[test]
fn stale_replies_leave_progress_unchanged() {
    let mut leader = TestServer::leader(3, Noop::On, 2, &[1, 1, 2]);
    let progress_of = |leader: &TestServer| match leader.server.role() {
        Role::Leader { progress, .. } => progress[NodeId(1)].clone(),
        other => panic!("{other:?}"),
    };
    let ignored =
        |reason| move |note: &Note| *note == Note::IgnoredReply { from: NodeId(1), reason };
    let effects = leader.receive(1, matched(2, 4));
    assert!(notes(&effects).iter().any(ignored(IgnoreReason::OldTerm)), "of the term before");
    assert_eq!(progress_of(&leader).matched(), Index(0));
    leader.receive(1, refused(3, 3, at(1, 2)));
    assert_eq!(progress_of(&leader).next(), Index(3));
    leader.receive(1, matched(3, 4));
    let known = (progress_of(&leader).next(), progress_of(&leader).matched());
    assert_eq!(known, (Index(5), Index(4)));
    for late in [refused(3, 3, at(1, 2)), refused(3, 2, at(0, 0)), matched(3, 2), matched(2, 1)] {
        leader.receive(1, late.clone());
        let progress = progress_of(&leader);
        assert_eq!((progress.next(), progress.matched()), known, "{late:?}");
    }
    let effects = leader.receive(1, refused(3, 3, at(1, 2)));
    assert!(notes(&effects).iter().any(ignored(IgnoreReason::Stale)));
}

#[test]
fn old_entry_commits_only_indirectly() {
    let mut leader = TestServer::leader(3, Noop::Off, 3, &[1, 2]);
    let effects = leader.receive(1, matched(4, 2));
    let not_committed = Note::NotCommitted { at: at(2, 2), replicas: 2, term: Term(4) };
    assert!(notes(&effects).contains(&not_committed), "figure 8: {effects:?}");
    leader.receive(2, matched(4, 2));
    assert_eq!(leader.commit(), 0, "not even when everyone has it");
    leader.step(Input::Command(Micros(7)));
    leader.receive(1, matched(4, 3));
    assert_eq!(leader.commit(), 0, "two have it, one of them not on disk");
    let effects = leader.sync();
    let outputs = effects.iter().filter(|effect| matches!(effect, Effect::Output(_))).count();
    assert_eq!((leader.commit(), outputs), (3, 3));
}

#[test]
fn new_leader_appends_noop_if_enabled() {
    for (noop, expected) in [(Noop::On, &[1, 2][..]), (Noop::Off, &[1])] {
        let leader = TestServer::leader(3, noop, 1, &[1]);
        assert_eq!(leader.terms(), expected, "{noop:?}");
        assert!(leader.server.log().get(2).is_none_or(|entry| entry.op.is_none()));
    }
}

/// Figure 7: the leader of term 8, and its followers a to f. A probe is an append that is refused.
#[test]
fn probes_once_per_conflicting_term() {
    let leader_log = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
    let cases: [(char, &[u64], u64); 6] = [
        ('a', &[1, 1, 1, 4, 4, 5, 5, 6, 6], 1),
        ('b', &[1, 1, 1, 4], 1),
        ('c', &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], 0),
        ('d', &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], 0),
        ('e', &[1, 1, 1, 4, 4, 4, 4], 1),
        ('f', &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], 1),
    ];
    for (name, log, expected) in cases {
        let mut leader = TestServer::leader(2, Noop::Off, 7, &leader_log);
        let mut follower = TestServer::new(2, Noop::Off, 7, log);
        let mut wire = sends(&leader.step(Input::Timer(Timer::Heartbeat)));
        let mut probes = 0;
        while let Some((_, message, _)) = wire.pop() {
            let replies = sends(&follower.receive(1, message));
            let (_, reply, _) = replies.into_iter().next().expect("every append gets a reply");
            if let Message::AppendReply(AppendReply { result, .. }) = &reply {
                probes += u64::from(matches!(result, AppendResult::Refused { .. }));
            }
            wire = sends(&leader.receive(1, reply));
        }
        assert_eq!(probes, expected, "{name}");
        let common = follower.server.log().common_prefix_len(leader.server.log());
        assert_eq!(common, 10, "{name} has what the leader has");
    }
}

#[test]
fn rejection_names_current_leader() {
    let mut follower = TestServer::new(3, Noop::On, 1, &[]);
    let refusal = |follower: &mut TestServer| {
        let effects = follower.step(Input::Command(Micros(1)));
        effects.into_iter().find_map(|effect| match effect {
            Effect::Output(Output::NotLeader(NotLeader { leader })) => Some(leader),
            _ => None,
        })
    };
    assert_eq!(refusal(&mut follower), Some(None));
    follower.receive(2, append(1, at(0, 0), &[], 0));
    assert_eq!(refusal(&mut follower), Some(Some(NodeId(2))));
    follower.receive(1, request_vote(2, at(0, 0)));
    assert_eq!(refusal(&mut follower), Some(None), "a new term");
    follower.receive(1, append(2, at(0, 0), &[], 0));
    follower.time_out();
    assert_eq!(refusal(&mut follower), Some(None), "its own candidacy");
}

#[test]
fn deposed_leader_notifies_caller() {
    let mut leader = TestServer::leader(3, Noop::On, 1, &[]);
    leader.step(Input::Command(Micros(7)));
    let effects = leader.receive(1, append(9, at(0, 0), &[], 0));
    let deposed = Effect::Output(Output::Deposed { term: Term(2) });
    assert!(effects.contains(&deposed), "{effects:?}");
}

#[test]
fn late_fsync_does_not_cover_replaced_entries() {
    let mut server = TestServer::leader(3, Noop::Off, 1, &[1]);
    server.step(Input::Command(Micros(7)));
    let first = server.last_write;
    server.receive(1, append(3, at(1, 1), &[3], 0));
    assert_eq!((server.terms(), server.server.durable()), (vec![1, 3], Index(1)));
    server.step(Input::Synced(first));
    assert_eq!(server.server.durable(), Index(1), "the old second entry became durable");
    server.sync();
    assert_eq!(server.server.durable(), Index(2));
}

#[test]
fn boots_from_written_records() {
    let mut disk = Disk::<Op>::default();
    Server::write(&mut disk, Record::Vote { term: Term(4), voted_for: Some(NodeId(2)) });
    let new = |terms: &[u64]| entries(terms).into_iter().collect();
    Server::write(&mut disk, Record::Entries { kept: Index(0), entries: new(&[1, 2, 2]) });
    Server::write(&mut disk, Record::Entries { kept: Index(1), entries: new(&[4]) });
    let config = TestServer::new(3, Noop::On, 0, &[]).server.config().clone();
    let server = Raft::boot(Rc::new(config), NodeId(0), &disk);
    assert_eq!((server.term(), server.voted_for()), (Term(4), Some(NodeId(2))));
    assert_eq!((server.log().len(), server.commit(), server.durable()), (2, Index(0), Index(2)));
    assert_eq!(*server.role(), Role::Follower);
}
