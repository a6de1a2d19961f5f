//! Each injected bug changes a server's behaviour, compared with a correct server.

use protocol::{Effect, NodeId, Span};
use raft::{Bug, Disk, Timer};

use crate::raft_rules::test_server::{
    TestServer, append, at, matched, request_vote, sends, vote_granted, write_to,
};

/// A server in a cluster of this size, in term 1 with this log, without and with the bug.
fn both(servers: u8, log: &[u64], bug: Bug) -> [TestServer; 2] {
    [None, Some(bug)].map(|bug| TestServer::with(servers, 1, log, |config| config.bug = bug))
}

#[test]
fn buggy_voter_replies_before_fsync() {
    let [correct, buggy] = both(3, &[], Bug::VoteNotDurable).map(|mut server| {
        let effects = server.receive(1, request_vote(2, at(0, 0)));
        let (_, _, awaited_write) = sends(&effects).remove(0);
        let waits_for_fsync = awaited_write.is_some();
        server.time_out();
        (waits_for_fsync, server.votes().count())
    });
    assert_eq!((correct, buggy), ((true, 0), (false, 1)));
}

#[test]
fn buggy_leader_commits_old_term_entry() {
    let commit = [None, Some(Bug::OldTermCommit)].map(|bug| {
        let mut leader =
            TestServer::with(3, 1, &[1], |config| (config.noop, config.bug) = (false, bug));
        leader.elect();
        leader.receive(1, matched(2, 1));
        leader.commit()
    });
    assert_eq!(commit, [0, 1]);
}

#[test]
fn unbounded_commit_index_commits_unmatched_entries() {
    let commit = both(3, &[1, 1, 1], Bug::CommitPastMatch).map(|mut server| {
        server.receive(1, append(2, at(1, 1), &[], 3));
        server.commit()
    });
    assert_eq!(commit, [1, 3]);
}

#[test]
fn log_length_comparison_ignores_terms() {
    let granted = both(3, &[1, 2], Bug::LongerLogOnly).map(|mut server| {
        let effects = server.receive(1, request_vote(3, at(1, 5)));
        sends(&effects)[0].1 == vote_granted(3)
    });
    assert_eq!(granted, [false, true]);
}

#[test]
fn unconditional_truncation_drops_valid_suffix() {
    let terms = both(3, &[1, 1, 1], Bug::TruncateAlways).map(|mut server| {
        server.receive(1, append(1, at(1, 1), &[1], 0));
        server.terms().len()
    });
    assert_eq!(terms, [3, 2]);
}

#[test]
fn half_quorum_elects_without_majority() {
    let leads = both(4, &[], Bug::HalfQuorum).map(|mut server| {
        server.time_out();
        server.sync();
        server.receive(1, vote_granted(2));
        server.server.is_leader()
    });
    assert_eq!(leads, [false, true]);
}

#[test]
fn cleared_vote_allows_double_vote() {
    let votes = both(3, &[], Bug::VoteCleared).map(|mut server| {
        server.time_out();
        server.receive(1, append(2, at(0, 0), &[], 0));
        let effects = server.receive(2, request_vote(2, at(0, 0)));
        (sends(&effects)[0].1 == vote_granted(2), server.server.voted_for())
    });
    assert_eq!(votes, [(false, Some(NodeId(0))), (true, Some(NodeId(2)))]);
}

#[test]
fn duplicate_votes_elect_without_majority() {
    let leads = both(5, &[], Bug::VotesCountedTwice).map(|mut server| {
        server.time_out();
        server.sync();
        server.receive(1, vote_granted(2));
        server.receive(1, vote_granted(2));
        server.server.is_leader()
    });
    assert_eq!(leads, [false, true]);
}

#[test]
fn fixed_timeout_is_not_random() {
    let waits = both(3, &[], Bug::FixedTimeout).map(|mut server| {
        let effects = server.time_out();
        let wait = effects.iter().find_map(|effect| match effect {
            Effect::SetTimer { timer: Timer::Election, after, .. } => Some(*after),
            _ => None,
        });
        let election = server.server.config().election;
        (wait == Some(election), wait == Some(Span::exactly(election.min)))
    });
    assert_eq!(waits, [(true, false), (false, true)]);
}

#[test]
fn old_append_reply_advances_commit() {
    let commit = both(3, &[1], Bug::OldAppendReply).map(|mut leader| {
        leader.elect();
        leader.receive(1, matched(1, 2));
        leader.commit()
    });
    assert_eq!(commit, [0, 2]);
}

#[test]
fn voter_without_comparison_elects_shorter_log() {
    let granted = both(3, &[1, 1], Bug::LogsNotCompared).map(|mut server| {
        let effects = server.receive(1, request_vote(2, at(0, 0)));
        sends(&effects)[0].1 == vote_granted(2)
    });
    assert_eq!(granted, [false, true]);
}

#[test]
fn second_candidate_gets_second_vote() {
    let votes = both(3, &[], Bug::SecondVote).map(|mut server| {
        server.receive(1, request_vote(2, at(0, 0)));
        let effects = server.receive(2, request_vote(2, at(0, 0)));
        (sends(&effects)[0].1 == vote_granted(2), server.server.voted_for())
    });
    assert_eq!(votes, [(false, Some(NodeId(1))), (true, Some(NodeId(2)))]);
}

#[test]
fn leader_that_votes_again_sets_no_election_timer() {
    let [_, mut leader] = both(3, &[], Bug::SecondVote);
    leader.elect();
    let effects = leader.receive(1, request_vote(2, at(2, 1)));
    assert_eq!(sends(&effects)[0].1, vote_granted(2));
    assert!(!effects.iter().any(|effect| matches!(effect, Effect::SetTimer { .. })));
}

#[test]
fn deposed_leader_overwrites_later_entry() {
    let terms = both(3, &[1], Bug::OldTermAppend).map(|mut server| {
        server.receive(1, append(2, at(1, 1), &[2], 2));
        server.receive(2, append(1, at(1, 1), &[1], 1));
        server.terms()
    });
    assert_eq!(terms, [[1, 2], [1, 1]]);
}

#[test]
fn unchecked_previous_entry_stays_but_leaves_no_gap() {
    let terms = both(3, &[1, 1], Bug::PreviousUnchecked).map(|mut server| {
        server.receive(1, append(3, at(3, 5), &[3], 0));
        server.receive(1, append(3, at(2, 2), &[3], 0));
        server.terms()
    });
    assert_eq!(terms, [vec![1, 1], vec![1, 1, 3]]);
}

#[test]
fn unsaved_term_is_missing_from_disk() {
    let saved = both(3, &[], Bug::TermNotSaved).map(|mut server| {
        let mut disk = Disk::default();
        write_to(&mut disk, server.receive(1, request_vote(2, at(0, 0))));
        (server.server.term().0, disk.term.0, disk.voted_for)
    });
    assert_eq!(saved, [(2, 2, Some(NodeId(1))), (2, 0, Some(NodeId(1)))]);
}

#[test]
fn bugs_leave_vote_requests_unchanged() {
    for bug in [Bug::HalfQuorum, Bug::LongerLogOnly, Bug::TruncateAlways] {
        let [_, mut server] = both(3, &[1], bug);
        let effects = server.time_out();
        let request = request_vote(2, at(1, 1));
        assert!(sends(&effects).iter().all(|(_, message, _)| *message == request), "{bug:?}");
    }
}
