//! Membership: changes by one server, joint configurations, learners and removed servers (Raft §6,
//! thesis §4, etcd's `confchange`).

use std::rc::Rc;

use protocol::{Effect, Input, NodeId, NodeSet, WriteId};
use raft::{
    Activation, Append, Bug, Change, ChangeError, ChangeRefusal, Config, Configuration, Disk,
    Entry, Index, Message, Note, Position, Raft, RequestVote, Role, Term, Timer, VoteReply,
};

use crate::raft_rules::test_server::{
    Noop, Op, Server, TestServer, append, at, candidacy, matched, notes, request_vote, sends,
    vote_granted, write_to,
};

fn set(nodes: &[u8]) -> NodeSet {
    nodes.iter().copied().map(NodeId).collect()
}

fn voter_config(nodes: &[u8]) -> Configuration {
    Configuration::from_voters(set(nodes).iter())
}

fn change(node: &mut TestServer, change: Change) -> Result<Position, ChangeRefusal> {
    node.call(|server, out| server.change(change, out)).0
}

fn new_leader(activation: Activation, servers: u8, bug: Option<Bug>) -> TestServer {
    let mut leader = TestServer::with(servers, 1, &[1], |config| {
        (config.activation, config.bug) = (activation, bug);
    });
    leader.elect();
    leader
}

/// A leader of term 2 whose no-op is committed. Its log has entries of terms 1 and 2.
fn leader(activation: Activation, servers: u8) -> TestServer {
    let mut leader = new_leader(activation, servers, None);
    (1..servers).for_each(|peer| drop(leader.receive(peer, matched(2, 2))));
    assert_eq!(leader.commit(), 2);
    leader
}

fn recipients(effects: &[Effect<Server>]) -> Vec<u8> {
    sends(effects).iter().map(|(to, ..)| to.0).collect()
}

/// An `AppendEntries` with one configuration entry.
fn append_config(
    term: u64,
    previous: Position,
    configuration: Configuration,
    commit: u64,
) -> Message<Op> {
    let entry = Entry { configuration: Some(Rc::new(configuration)), ..Entry::noop(Term(term)) };
    let (term, entries, commit) = (Term(term), [entry].into_iter().collect(), Index(commit));
    Message::Append(Append { term, previous, entries, commit })
}

#[test]
fn configuration_activates_on_append_or_apply() {
    for (activation, voters_before_commit) in [(Activation::OnAppend, 4), (Activation::OnApply, 3)]
    {
        let mut leader = leader(activation, 3);
        assert_eq!(change(&mut leader, Change::Add(NodeId(3))), Ok(at(2, 3)));
        let voters = |node: &TestServer| node.server.configuration().voters().count();
        assert_eq!(voters(&leader), voters_before_commit, "{activation:?}");
        leader.sync();
        leader.receive(1, matched(2, 3));
        let committed = if activation == Activation::OnApply { 3 } else { 2 };
        assert_eq!(leader.commit(), committed, "two of three, or of four");
        leader.receive(2, matched(2, 3));
        assert_eq!((leader.commit(), voters(&leader)), (3, 4), "{activation:?}");
        let effects = leader.step(Input::Timer(Timer::Heartbeat));
        assert_eq!(recipients(&effects), [1, 2, 3]);
    }
}

#[test]
fn truncation_reverts_follower_configuration() {
    let mut follower = TestServer::new(3, Noop::On, 1, &[1]);
    follower.receive(1, append_config(1, at(1, 1), voter_config(&[0, 1, 2, 3]), 0));
    assert_eq!(*follower.server.configuration(), voter_config(&[0, 1, 2, 3]));
    follower.receive(2, append(2, at(1, 1), &[2], 0));
    assert_eq!(*follower.server.configuration(), voter_config(&[0, 1, 2]), "its entry is gone");
}

#[test]
fn rejects_concurrent_or_early_change() {
    let mut leader = new_leader(Activation::OnAppend, 3, None);
    let add = Change::Add(NodeId(3));
    assert_eq!(change(&mut leader, add), Err(ChangeRefusal::NoCommitInTerm));
    leader.receive(1, matched(2, 2));
    assert!(change(&mut leader, add).is_ok());
    assert_eq!(change(&mut leader, Change::Remove(NodeId(1))), Err(ChangeRefusal::Pending));
    let mut follower = TestServer::new(3, Noop::On, 1, &[1]);
    assert_eq!(change(&mut follower, add), Err(ChangeRefusal::NotLeader));
    for (activation, bug) in
        [(Activation::OnApply, None), (Activation::OnAppend, Some(Bug::ChangeBeforeFirstCommit))]
    {
        let mut leader = new_leader(activation, 3, bug);
        assert!(change(&mut leader, add).is_ok(), "{activation:?} {bug:?}");
    }
}

#[test]
fn invalid_change_appends_nothing() {
    let mut leader = leader(Activation::OnAppend, 3);
    for (requested, error) in [
        (Change::Add(NodeId(1)), ChangeError::Unchanged),
        (Change::Remove(NodeId(7)), ChangeError::NotMember),
    ] {
        assert_eq!(change(&mut leader, requested), Err(ChangeRefusal::Invalid(error)));
    }
    assert_eq!(leader.terms().len(), 2);
}

#[test]
fn joint_commit_needs_both_majorities() {
    for bug in [None, Some(Bug::UnionMajority)] {
        let mut leader = new_leader(Activation::OnAppend, 3, bug);
        leader.receive(1, matched(2, 2));
        let (voters, learners) = (set(&[0, 3, 4, 5, 6]), NodeSet::default());
        change(&mut leader, Change::Replace { voters, learners }).unwrap();
        assert!(leader.server.configuration().is_joint());
        leader.sync();
        for peer in [3, 4, 5] {
            leader.receive(peer, matched(2, 3));
        }
        let commit = if bug.is_none() { 2 } else { 3 };
        assert_eq!(leader.commit(), commit, "four of five, but one of three");
        leader.receive(1, matched(2, 3));
        assert_eq!(leader.commit(), 3);
        assert_eq!(*leader.server.configuration(), voter_config(&[0, 3, 4, 5, 6]), "not joint");
        assert_eq!(leader.terms().len(), 4);
        let result = change(&mut leader, Change::Add(NodeId(1)));
        assert_eq!(result, Err(ChangeRefusal::Pending));
    }
}

#[test]
fn joint_election_needs_both_majorities() {
    let joint = voter_config(&[0, 1, 2])
        .apply(Change::Replace { voters: set(&[0, 3, 4]), learners: NodeSet::default() })
        .unwrap();
    let mut candidate = TestServer::new(3, Noop::On, 1, &[1]);
    candidate.receive(1, append_config(1, at(1, 1), joint, 0));
    candidate.time_out();
    candidate.sync();
    candidate.receive(3, vote_granted(2));
    candidate.receive(4, vote_granted(2));
    assert!(!candidate.server.is_leader(), "all new ones, and one of three old ones");
    candidate.receive(1, vote_granted(2));
    assert!(candidate.server.is_leader());
}

#[test]
fn removed_leader_steps_down_after_commit() {
    for activation in [Activation::OnAppend, Activation::OnApply] {
        let mut leader = leader(activation, 3);
        change(&mut leader, Change::Remove(NodeId(0))).unwrap();
        leader.sync();
        leader.receive(1, matched(2, 3));
        if activation == Activation::OnAppend {
            assert_eq!((leader.commit(), leader.server.is_leader()), (2, true), "one of two");
            let effects = leader.receive(2, matched(2, 3));
            assert!(notes(&effects).contains(&Note::LeftCluster { term: Term(2) }));
            let sent = sends(&effects).into_iter().filter(|(_, message, _)| {
                matches!(message, Message::Append(append) if append.commit == Index(3))
            });
            assert_eq!(sent.count(), 2, "the commit index is sent before stepping down");
            assert_eq!((leader.commit(), leader.server.role()), (3, &Role::Follower));
        } else {
            assert_eq!((leader.commit(), leader.server.is_leader()), (3, true), "two of three");
            assert_eq!(leader.terms(), [1, 2, 2, 2], "an extra entry announces the commit");
            let left = Note::LeftCluster { term: Term(2) };
            leader.sync();
            leader.receive(2, matched(2, 3));
            let effects = leader.receive(1, matched(2, 4));
            assert!(leader.server.is_leader() && !notes(&effects).contains(&left), "one of two");
            let effects = leader.receive(2, matched(2, 4));
            assert!(notes(&effects).contains(&left));
            assert_eq!((leader.commit(), leader.server.role()), (4, &Role::Follower));
        }
    }
}

/// A removed leader accepts requests until it steps down, including one to add it again.
#[test]
fn re_added_leader_stays() {
    let mut leader = leader(Activation::OnApply, 3);
    change(&mut leader, Change::Remove(NodeId(0))).unwrap();
    leader.sync();
    leader.receive(1, matched(2, 3));
    change(&mut leader, Change::Add(NodeId(0))).unwrap();
    assert_eq!(leader.terms().len(), 5);
    leader.sync();
    [1, 2].into_iter().for_each(|peer| drop(leader.receive(peer, matched(2, 5))));
    assert_eq!(*leader.server.configuration(), voter_config(&[0, 1, 2]));
    assert!(leader.server.is_leader());
}

#[test]
fn learner_replicates_without_counting() {
    let mut leader = leader(Activation::OnAppend, 3);
    change(&mut leader, Change::AddLearner(NodeId(3))).unwrap();
    leader.sync();
    let effects = leader.step(Input::Timer(Timer::Heartbeat));
    assert_eq!(recipients(&effects), [1, 2, 3]);
    leader.receive(3, matched(2, 3));
    assert_eq!(leader.commit(), 2, "a learner does not count");
    leader.receive(1, matched(2, 3));
    assert_eq!(leader.commit(), 3);
}

/// etcd's `readyPercentThreshold`.
#[test]
fn promotion_requires_caught_up_learner() {
    let mut leader = TestServer::with(3, 1, &[1; 18], |_| {});
    leader.elect();
    leader.receive(1, matched(2, 19));
    change(&mut leader, Change::AddLearner(NodeId(3))).unwrap();
    leader.sync();
    leader.receive(1, matched(2, 20));
    let promote = Change::Promote(NodeId(3));
    leader.receive(3, matched(2, 17));
    assert_eq!(change(&mut leader, promote), Err(ChangeRefusal::LearnerBehind));
    leader.receive(3, matched(2, 18));
    assert!(change(&mut leader, promote).is_ok());
    assert!(leader.server.configuration().is_voter(NodeId(3)));
}

/// etcd's `campaign_learner_must_vote`.
#[test]
fn learner_votes_but_never_campaigns() {
    for (bug, granted) in [(None, true), (Some(Bug::LearnerRefusesVote), false)] {
        let mut learner = TestServer::with(3, 1, &[1], |config| config.bug = bug);
        let configuration = voter_config(&[1, 2]).apply(Change::AddLearner(NodeId(0))).unwrap();
        learner.receive(1, append_config(1, at(1, 1), configuration, 2));
        let effects = learner.receive(2, request_vote(2, at(1, 2)));
        let vote = Message::VoteReply(VoteReply { term: Term(2), granted });
        assert_eq!(sends(&effects)[0].1, vote);
        learner.time_out();
        assert_eq!(*learner.server.role(), Role::Follower);
    }
}

/// Found by a fuzz run: a leader that a joint configuration turns into a learner may be the only
/// server with that entry (thesis §4.2.2).
#[test]
fn demoted_voter_campaigns_until_committed() {
    for (commit, needed) in [(1, true), (2, false)] {
        let mut demoted = TestServer::with(3, 1, &[1], |_| {});
        let configuration = voter_config(&[1, 2]).apply(Change::AddLearner(NodeId(0))).unwrap();
        demoted.receive(1, append_config(1, at(1, 1), configuration, commit));
        demoted.time_out();
        assert_eq!(matches!(demoted.server.role(), Role::Candidate { .. }), needed, "{commit}");
    }
}

/// Server 0, which is not a voter by the last configuration in its log.
fn non_voter(configuration: Configuration, set: impl Fn(&mut Config)) -> TestServer {
    let mut node = TestServer::with(3, 1, &[1], set);
    node.receive(1, append_config(1, at(1, 1), configuration, 2));
    node.wait_ms(150);
    node
}

/// Server 0 after its removal is committed.
fn removed() -> TestServer {
    non_voter(voter_config(&[1, 2]), |config| config.activation = Activation::OnApply)
}

/// Found by a fuzz run: only a removed server, or only a learner, had an entry that every winner
/// needs, and it did not campaign.
#[test]
fn required_non_voter_campaigns_once() {
    let left = voter_config(&[1, 2]);
    let with_learner = left.apply(Change::AddLearner(NodeId(0))).unwrap();
    for (activation, configuration, pre_vote) in [
        (Activation::OnApply, left, false),
        (Activation::OnApply, with_learner, false),
        (Activation::OnApply, left, true),
        (Activation::OnAppend, with_learner, false),
        (Activation::OnAppend, with_learner, true),
    ] {
        let mut server = non_voter(configuration, |config| {
            (config.activation, config.pre_vote, config.noop) = (activation, pre_vote, false);
        });
        let effects = if pre_vote {
            server.receive(1, Message::PreVote(candidacy(2, at(1, 1))))
        } else {
            server.receive(1, request_vote(2, at(1, 1)))
        };
        assert!(notes(&effects).contains(&Note::NeededForElection { candidate: NodeId(1) }));
        let mut requests = server.time_out();
        let mut term = server.server.term().0;
        if pre_vote {
            assert_eq!(recipients(&requests), [1, 2], "the pre-vote comes first");
            let granted = VoteReply { term: Term(term + 1), granted: true };
            server.receive(1, Message::PreVoteReply(granted));
            assert!(matches!(server.server.role(), Role::PreCandidate { .. }), "one of two");
            requests = server.receive(2, Message::PreVoteReply(granted));
            term += 1;
        }
        assert_eq!(recipients(&requests), [1, 2], "{activation:?} {configuration:?} {pre_vote}");
        server.sync();
        server.receive(1, vote_granted(term));
        assert!(!server.server.is_leader(), "its own vote does not count");
        server.receive(2, vote_granted(term));
        assert!(server.server.is_leader());
        if activation == Activation::OnApply {
            assert_eq!(server.terms(), [1, 1, term], "it needs an entry to commit before leaving");
            server.sync();
            server.receive(1, matched(term, 3));
            let effects = server.receive(2, matched(term, 3));
            assert!(notes(&effects).contains(&Note::LeftCluster { term: Term(term) }));
        }
    }
    let mut learner = non_voter(with_learner, |_| {});
    let uncounted = RequestVote { receiver_is_voter: false, ..candidacy(2, at(1, 1)) };
    learner.receive(1, Message::RequestVote(uncounted));
    assert!(recipients(&learner.time_out()).is_empty(), "its vote is not needed");
    let mut former_voter = removed();
    former_voter.receive(1, request_vote(2, at(1, 1)));
    assert_eq!(recipients(&former_voter.time_out()), [1, 2]);
    assert!(recipients(&former_voter.time_out()).is_empty());
    former_voter.receive(2, request_vote(4, at(1, 1)));
    assert_eq!(recipients(&former_voter.time_out()), [1, 2], "once per request");
}

#[test]
fn unneeded_non_voter_does_not_campaign() {
    for (case, next_message, campaigns) in [
        ("nothing else", None, true),
        ("a leader makes contact", Some((2, append(2, at(1, 2), &[], 2))), false),
        ("an up-to-date candidate appears", Some((2, request_vote(3, at(1, 2)))), false),
        ("another stale candidate appears", Some((2, request_vote(3, at(1, 1)))), true),
    ] {
        let mut server = removed();
        server.receive(1, request_vote(2, at(1, 1)));
        next_message.into_iter().for_each(|(from, message)| drop(server.receive(from, message)));
        let effects = server.time_out();
        assert_eq!(!recipients(&effects).is_empty(), campaigns, "{case}");
    }
    let mut server = removed();
    let effects = server.receive(7, request_vote(2, at(1, 1)));
    let needed = Note::NeededForElection { candidate: NodeId(7) };
    assert!(!notes(&effects).contains(&needed), "server 7 is not a voter");
    assert!(recipients(&server.time_out()).is_empty());
}

#[test]
fn spare_server_waits_for_configuration() {
    let mut spare =
        TestServer::with(3, 0, &[], |config| config.members = vec![NodeId(1), NodeId(2)]);
    let effects = spare.time_out();
    assert!(sends(&effects).is_empty() && spare.server.configuration().is_empty());
    spare.receive(1, append_config(2, at(0, 0), voter_config(&[0, 1, 2]), 0));
    spare.time_out();
    assert!(matches!(spare.server.role(), Role::Candidate { .. }));
}

/// Thesis §4.2.2; `RaftConsensus::startNewElection` of `LogCabin`.
#[test]
fn removed_server_campaigns_until_committed() {
    for activation in [Activation::OnAppend, Activation::OnApply] {
        for (commit, campaigns) in [(1, true), (2, false)] {
            let mut removed = TestServer::with(3, 1, &[1], |config| config.activation = activation);
            removed.receive(1, append_config(1, at(1, 1), voter_config(&[1, 2]), commit));
            let effects = removed.time_out();
            let expected = if campaigns { vec![1, 2] } else { vec![] };
            assert_eq!(recipients(&effects), expected, "{activation:?} {commit}");
        }
    }
}

/// Thesis §4.2.3.
#[test]
fn pre_vote_alone_allows_disruption() {
    for (pre_vote, ignore, disrupted) in
        [(false, false, true), (true, false, true), (true, true, false), (false, true, false)]
    {
        let mut member = TestServer::with(3, 1, &[1], |config| {
            (config.pre_vote, config.ignore_candidates) = (pre_vote, ignore);
        });
        member.receive(1, append(1, at(1, 1), &[], 1));
        member.receive(2, request_vote(7, at(1, 9)));
        assert_eq!(member.server.term() == Term(7), disrupted, "{pre_vote} {ignore}");
    }
}

#[test]
fn ignores_replies_from_removed_servers() {
    let mut leader = leader(Activation::OnAppend, 3);
    change(&mut leader, Change::Remove(NodeId(2))).unwrap();
    let effects = leader.receive(2, matched(2, 2));
    assert!(matches!(notes(&effects)[..], [Note::IgnoredReply { from: NodeId(2), .. }]));
}

/// Found by random faults: a restart forgets the commit index, but not the applied membership.
#[test]
fn applied_configuration_survives_restart() {
    let mut disk = Disk::<Op>::default();
    let mut server = TestServer::with(3, 1, &[], |config| config.activation = Activation::OnApply);
    for message in [
        append_config(1, at(0, 0), voter_config(&[0, 1, 2, 3]), 0),
        append(1, at(1, 1), &[1], 2),
        append_config(1, at(1, 2), voter_config(&[0, 1, 2, 3, 4]), 2),
    ] {
        write_to(&mut disk, server.receive(1, message));
    }
    let config = Rc::new(server.server.config().clone());
    let restarted = Raft::boot(config, NodeId(0), &disk);
    assert_eq!((restarted.commit(), restarted.log().len()), (Index(0), 3));
    assert_eq!(*restarted.configuration(), voter_config(&[0, 1, 2, 3]), "the last applied one");
    // Found by a fuzz run: servers that store later entries must learn that this one is committed.
    // Otherwise the old configuration elects a leader without all new voters.
    let mut restarted = TestServer { server: restarted, now: server.now, last_write: WriteId(0) };
    restarted.step(Input::Start);
    assert_eq!(restarted.commit(), 2);
    let mut sent = restarted.time_out();
    sent.extend(restarted.sync());
    for voter in [1, 2] {
        sent.extend(restarted.receive(voter, vote_granted(restarted.server.term().0)));
    }
    let appends = sends(&sent).into_iter().filter_map(|(_, message, _)| match message {
        Message::Append(append) => Some(append.commit),
        _ => None,
    });
    assert_eq!(appends.collect::<Vec<_>>(), [Index(2); 3]);
}

/// A leader appends no configuration before the last one is committed. So all but the last in a log
/// are committed, even if power was lost before that was saved.
#[test]
fn restart_commits_all_but_last_configuration() {
    let (first, second) = (voter_config(&[0, 1, 2, 3]), voter_config(&[0, 1, 2, 3, 4]));
    let noop = || Entry::noop(Term(1));
    let config_entry = |it: Configuration| Entry { configuration: Some(Rc::new(it)), ..noop() };
    let logs = [
        (vec![noop()], 0, voter_config(&[0, 1, 2])),
        (vec![noop(), config_entry(first)], 0, voter_config(&[0, 1, 2])),
        (vec![noop(), config_entry(first), noop(), config_entry(second)], 2, first),
    ];
    for (log, commit, active) in logs {
        let mut disk = Disk::<Op> { term: Term(1), ..Disk::default() };
        log.into_iter().for_each(|entry| disk.log.push(entry));
        let mut config = Config::paper((0..3).map(NodeId).collect());
        config.activation = Activation::OnApply;
        let server = Raft::boot(Rc::new(config), NodeId(0), &disk);
        assert_eq!(server.membership().committed(), Index(commit));
        assert_eq!(*server.configuration(), active);
        let mut node = TestServer::with(3, 0, &[], |_| {});
        node.server = server;
        node.step(Input::Start);
        assert_eq!(node.commit(), commit, "the commit index is restored");
    }
}
