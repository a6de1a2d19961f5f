//! The bugs that can be injected: the faulty behaviour, the source of the disabled rule, and
//! the invariants that it violates.

use view_model::Flaw;

/// All bugs, in the order of the menu; `docs/results/bugs/raft.md` has a row for each.
pub(crate) const BUGS: &[Flaw] = &[
    Flaw {
        name: "vote-not-durable",
        label: "Vote before fsync",
        instead: "A server sends its vote before the vote is on disk.",
        cost: "After a power loss it forgets the vote and votes again, so one term has two leaders.",
        source: "Raft Figure 2; Raft thesis §3.8",
        breaks: &["One vote per term", "Election Safety"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "old-term-commit",
        label: "Commit old-term entries by counting replicas",
        instead: "A leader commits any entry that a majority stores, whatever its term.",
        cost: "A server without that entry can still be elected and overwrite it, as in Figure 8 of the paper.",
        source: "Raft §5.4.2, Figure 8",
        breaks: &["Leader Completeness", "State Machine Safety", "Committed stays committed"],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "commit-past-match",
        label: "Commit beyond the matched prefix",
        instead: "A follower commits up to the end of its log, although AppendEntries matched only part of it.",
        cost: "It commits a stale entry that conflicts with the leader's log.",
        source: "Raft Figure 2, AppendEntries step 5",
        breaks: &["Committed stays committed", "State Machine Safety", "Durable before committed"],
        needs: &[("max-inflight", "4")],
        searched: true,
    },
    Flaw {
        name: "longer-log-only",
        label: "Compare logs by length only",
        instead: "A voter compares the lengths of the logs and ignores the terms of their last entries.",
        cost: "A server with many uncommitted entries is elected and overwrites committed ones.",
        source: "Raft §5.4.1",
        breaks: &["Leader Completeness", "State Machine Safety", "Committed stays committed"],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "truncate-always",
        label: "Truncate the log on every AppendEntries",
        instead: "A follower deletes everything after the received entries, even without a conflict.",
        cost: "A delayed message deletes entries that the follower has already acknowledged.",
        source: "Raft Figure 2, AppendEntries step 3",
        breaks: &["Committed stays committed", "Durable before committed", "Leader Completeness"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "half-quorum",
        label: "Quorum of half the servers",
        instead: "Half of the servers, rounded down, count as a majority.",
        cost: "Two such quorums need not intersect, so one term can have two leaders.",
        source: "Raft §5.2, §5.3",
        breaks: &["Election Safety", "Durable before committed"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "vote-cleared",
        label: "Clear votedFor when stepping down",
        instead: "A server that steps down forgets its vote, although the term is unchanged.",
        cost: "It votes again in the same term, which can elect two leaders.",
        source: "Raft Figure 2; CCF issue 5891",
        breaks: &["One vote per term", "Election Safety"],
        needs: &[("pre-vote", "on")],
        searched: true,
    },
    Flaw {
        name: "votes-counted-twice",
        label: "Count duplicate votes",
        instead: "A candidate counts every reply, even a second one from the same server.",
        cost: "A duplicated message elects a leader without a majority.",
        source: "Raft §5.2",
        breaks: &["Election Safety", "Leader Completeness"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "old-append-reply",
        label: "Accept replies from an old term",
        instead: "A leader counts replies to AppendEntries that it sent in an earlier term.",
        cost: "It counts replicas that have since been overwritten, and commits without a majority.",
        source: "Raft §5.1, §5.3",
        breaks: &["Durable before committed", "Leader Completeness", "State Machine Safety"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "fixed-timeout",
        label: "Fixed election timeout",
        instead: "All servers use the same election timeout, without randomization.",
        cost: "Split votes repeat, and the livelock prevents any leader from being elected.",
        source: "Raft §5.2, §9.3",
        breaks: &["Progress"],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "learner-refuses-vote",
        label: "Learners refuse to vote",
        instead: "A server that considers itself a learner denies every vote.",
        cost: "It may have been promoted without knowing it. If its vote is needed, no leader is elected.",
        source: "etcd, campaign_learner_must_vote",
        breaks: &["Progress"],
        needs: &[("spare", "1")],
        searched: false,
    },
    Flaw {
        name: "no-check-quorum",
        label: "Leader stickiness without CheckQuorum",
        instead: "A leader stays although no majority replies, and its followers ignore candidates.",
        cost: "In an asymmetric partition, the leader can neither commit nor be replaced.",
        source: "Raft thesis §6.2",
        breaks: &["Progress"],
        needs: &[("ignore-candidates", "on"), ("step-down", "on")],
        searched: false,
    },
    Flaw {
        name: "repeat-applied",
        label: "No duplicate detection",
        instead: "A request that appears twice in the log is applied twice, even with a session.",
        cost: "A client retries after a lost reply, and its request takes effect twice.",
        source: "Raft thesis §6.3",
        breaks: &["Exactly once"],
        needs: &[("sessions", "on")],
        searched: false,
    },
    Flaw {
        name: "change-without-own-commit",
        label: "Change membership before the first commit",
        instead: "A new leader changes the membership before it has committed an entry in its term.",
        cost: "An earlier leader's change can resurface, and the two quorums do not intersect.",
        source: "Raft thesis §4.1, erratum",
        breaks: &[
            "Leader Completeness",
            "State Machine Safety",
            "Committed stays committed",
            "Durable before committed",
            "Election Safety",
        ],
        needs: &[("spare", "1")],
        searched: false,
    },
    Flaw {
        name: "union-majority",
        label: "Single majority in joint consensus",
        instead: "In a joint configuration, a majority of all old and new servers combined is a quorum.",
        cost: "A majority of the old servers can make a conflicting decision at the same time.",
        source: "Raft §6",
        breaks: &["Election Safety", "Durable before committed", "Leader Completeness"],
        needs: &[("spare", "2")],
        searched: false,
    },
    Flaw {
        name: "pre-vote-counted",
        label: "Count a pre-vote as a vote",
        instead: "A candidate counts granted pre-votes as real votes.",
        cost: "A server may grant many pre-votes, so two candidates can both reach a majority.",
        source: "Raft thesis §9.6",
        breaks: &["Election Safety", "Leader Completeness"],
        needs: &[("pre-vote", "on")],
        searched: true,
    },
    Flaw {
        name: "read-without-own-commit",
        label: "Serve reads before the first commit",
        instead: "A new leader serves reads before it has committed an entry in its term.",
        cost: "Its commit index may be out of date, so it returns stale data.",
        source: "Raft thesis §6.4",
        breaks: &["Fresh reads"],
        needs: &[("reads", "read-index")],
        searched: false,
    },
    Flaw {
        name: "lease-without-drift",
        label: "Leases ignore clock drift",
        instead: "A lease lasts a full election timeout, as if all clocks ran at the same rate.",
        cost: "A leader with a slow clock serves stale reads after another leader has committed a write.",
        source: "Raft thesis §6.4.1",
        breaks: &["Fresh reads"],
        needs: &[("ignore-candidates", "on"), ("reads", "lease")],
        searched: false,
    },
    Flaw {
        name: "suffix-dropped",
        label: "InstallSnapshot always discards the log",
        instead: "A follower discards its whole log, even the entries that follow the snapshot.",
        cost: "Entries that the follower has acknowledged are lost.",
        source: "Raft §7, Figure 13",
        breaks: &["Durable before committed", "Leader Completeness", "Committed stays committed"],
        needs: &[("snapshot-count", "2")],
        searched: false,
    },
    Flaw {
        name: "sessions-not-saved",
        label: "Snapshots omit sessions",
        instead: "A snapshot contains the keys and values, but not the client sessions.",
        cost: "A server restored from it treats requests differently from the others, and the state machines diverge.",
        source: "Raft thesis §6.3",
        breaks: &["State Machine Safety"],
        needs: &[("snapshot-count", "2"), ("sessions", "on")],
        searched: false,
    },
    Flaw {
        name: "ack-before-disk",
        label: "Acknowledge entries before fsync",
        instead: "A follower acknowledges entries before they are on disk.",
        cost: "After a power loss, a committed entry may be on too few disks, and a later leader may lack it.",
        source: "Raft Figure 2, §5.3",
        breaks: &["Durable before committed"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "answer-before-commit",
        label: "Reply before commit",
        instead: "A leader replies to a client as soon as the request is in its own log.",
        cost: "If that leader fails, its successor may lack an acknowledged write.",
        source: "Raft Figure 2, §5.3",
        breaks: &["No lost writes"],
        needs: &[],
        searched: true,
    },
];

/// The core's variant for each of [`BUGS`], in the same order; `None` for the bug in the store.
pub(crate) const CORE_BUGS: &[Option<raft::Bug>] = &[
    Some(raft::Bug::VoteNotDurable),
    Some(raft::Bug::OldTermCommit),
    Some(raft::Bug::CommitPastMatch),
    Some(raft::Bug::LongerLogOnly),
    Some(raft::Bug::TruncateAlways),
    Some(raft::Bug::HalfQuorum),
    Some(raft::Bug::VoteCleared),
    Some(raft::Bug::VotesCountedTwice),
    Some(raft::Bug::OldAppendReply),
    Some(raft::Bug::FixedTimeout),
    Some(raft::Bug::LearnerRefusesVote),
    Some(raft::Bug::NoCheckQuorum),
    None,
    Some(raft::Bug::ChangeBeforeFirstCommit),
    Some(raft::Bug::UnionMajority),
    Some(raft::Bug::PreVoteCounted),
    Some(raft::Bug::ReadBeforeFirstCommit),
    Some(raft::Bug::LeaseWithoutDrift),
    Some(raft::Bug::SuffixDropped),
    Some(raft::Bug::SessionsNotSaved),
    Some(raft::Bug::AckBeforeDisk),
    Some(raft::Bug::ReplyBeforeCommit),
];

/// The notes that each bug affects. See [`Sentences::of_flaws`](system_api::Sentences::of_flaws).
pub(crate) const AFFECTED_NOTES: &[(&str, &[&str])] = &[
    ("vote-not-durable", &["granted_vote"]),
    ("old-term-commit", &["committed"]),
    ("commit-past-match", &["learned_commit"]),
    ("longer-log-only", &["granted_vote"]),
    ("truncate-always", &["stored dropped_from"]),
    ("half-quorum", &["counted_vote", "counted_pre_vote", "won", "committed", "lost_quorum"]),
    ("vote-cleared", &["stepped_down led=false", "granted_vote"]),
    ("votes-counted-twice", &["counted_vote", "won"]),
    ("old-append-reply", &["matched", "committed"]),
    ("fixed-timeout", &["campaigned", "pre_campaigned"]),
    ("learner-refuses-vote", &["refused_vote"]),
    ("change-without-own-commit", &["appended_configuration"]),
    ("union-majority", &["counted_vote", "won", "committed"]),
    ("pre-vote-counted", &["counted_vote", "won", "committed"]),
    ("read-without-own-commit", &["read_ready"]),
    ("lease-without-drift", &["read_ready"]),
    ("suffix-dropped", &["installed_snapshot"]),
    ("sessions-not-saved", &["saved_snapshot"]),
    ("ack-before-disk", &["stored"]),
    ("answer-before-commit", &["accepted", "answered", "heard"]),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::ClusterConfig;

    #[test]
    fn bugs_name_known_invariants() {
        assert_eq!(BUGS.len(), CORE_BUGS.len());
        let config = ClusterConfig::new(3, 1).with_workload(|workload| {
            (workload.sessions, workload.reads) = (true, kv_server::How::ReadIndex);
        });
        let monitors = crate::invariants::all(&config);
        // Fuzz runs check one more property.
        let mut invariants = vec![verify::fuzz::PROGRESS];
        invariants.extend(monitors.iter().map(|monitor| monitor.property().name));
        for (at, bug) in BUGS.iter().enumerate() {
            assert!(BUGS[..at].iter().all(|other| other.name != bug.name), "{}", bug.name);
            assert!(bug.breaks.iter().all(|invariant| invariants.contains(invariant)), "{bug:?}");
            assert!(bug.instead.ends_with('.') && bug.cost.ends_with('.'), "{bug:?}");
        }
    }
}
