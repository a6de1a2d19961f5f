//! The bugs that can be injected: the faulty behaviour, the source of the disabled rule, and
//! the invariants that it violates.

use view_model::Bug;

/// All bugs, in the order of the menu; `crates/cli/tests/bugs/raft.md` has a row for each.
pub(crate) const BUGS: &[Bug] = &[
    Bug {
        name: "vote-not-durable",
        label: "Vote before fsync",
        behaviour: "A server sends its vote before the vote is on disk.",
        harm: "After a power loss it forgets the vote and votes again, so one term has two leaders.",
        source: "Raft Figure 2; Raft thesis §3.8",
        violates: &["One vote per term", "Election Safety"],
        needs: &[],
        found_by_model_check: true,
    },
    Bug {
        name: "old-term-commit",
        label: "Commit old-term entries by counting replicas",
        behaviour: "A leader commits any entry that a majority stores, whatever its term.",
        harm: "A server without that entry can still be elected and overwrite it, as in Figure 8 of the paper.",
        source: "Raft §5.4.2, Figure 8",
        violates: &["Leader Completeness", "State Machine Safety", "Committed stays committed"],
        needs: &[],
        found_by_model_check: false,
    },
    Bug {
        name: "commit-past-match",
        label: "Commit beyond the matched prefix",
        behaviour: "A follower commits up to the end of its log, although AppendEntries matched only part of it.",
        harm: "It commits a stale entry that conflicts with the leader's log.",
        source: "Raft Figure 2, AppendEntries step 5",
        violates: &[
            "Committed stays committed",
            "State Machine Safety",
            "Durable before committed",
        ],
        needs: &[("max-inflight", "4")],
        found_by_model_check: true,
    },
    Bug {
        name: "longer-log-only",
        label: "Compare logs by length only",
        behaviour: "A voter compares the lengths of the logs and ignores the terms of their last entries.",
        harm: "A server with many uncommitted entries is elected and overwrites committed ones.",
        source: "Raft §5.4.1",
        violates: &["Leader Completeness", "State Machine Safety", "Committed stays committed"],
        needs: &[],
        found_by_model_check: false,
    },
    Bug {
        name: "truncate-always",
        label: "Truncate the log on every AppendEntries",
        behaviour: "A follower deletes everything after the received entries, even without a conflict.",
        harm: "A delayed message deletes entries that the follower has already acknowledged.",
        source: "Raft Figure 2, AppendEntries step 3",
        violates: &["Committed stays committed", "Durable before committed", "Leader Completeness"],
        needs: &[],
        found_by_model_check: true,
    },
    Bug {
        name: "half-quorum",
        label: "Quorum of half the servers",
        behaviour: "Half of the servers, rounded down, count as a majority.",
        harm: "Two such quorums need not intersect, so one term can have two leaders.",
        source: "Raft §5.2, §5.3",
        violates: &["Election Safety", "Durable before committed"],
        needs: &[],
        found_by_model_check: true,
    },
    Bug {
        name: "vote-cleared",
        label: "Clear votedFor when stepping down",
        behaviour: "A server that steps down forgets its vote, although the term is unchanged.",
        harm: "It votes again in the same term, which can elect two leaders.",
        source: "Raft Figure 2; CCF issue 5891",
        violates: &["One vote per term", "Election Safety"],
        needs: &[("pre-vote", "on")],
        found_by_model_check: true,
    },
    Bug {
        name: "votes-counted-twice",
        label: "Count duplicate votes",
        behaviour: "A candidate counts every reply, even a second one from the same server.",
        harm: "A duplicated message elects a leader without a majority.",
        source: "Raft §5.2",
        violates: &["Election Safety", "Leader Completeness"],
        needs: &[],
        found_by_model_check: true,
    },
    Bug {
        name: "old-append-reply",
        label: "Accept replies from an old term",
        behaviour: "A leader counts replies to AppendEntries that it sent in an earlier term.",
        harm: "It counts replicas that have since been overwritten, and commits without a majority.",
        source: "Raft §5.1, §5.3",
        violates: &["Durable before committed", "Leader Completeness", "State Machine Safety"],
        needs: &[],
        found_by_model_check: true,
    },
    Bug {
        name: "fixed-timeout",
        label: "Fixed election timeout",
        behaviour: "All servers use the same election timeout, without randomization.",
        harm: "Split votes repeat, and the livelock prevents any leader from being elected.",
        source: "Raft §5.2, §9.3",
        violates: &["Progress"],
        needs: &[],
        found_by_model_check: false,
    },
    Bug {
        name: "learner-refuses-vote",
        label: "Learners refuse to vote",
        behaviour: "A server that considers itself a learner denies every vote.",
        harm: "It may have been promoted without knowing it. If its vote is needed, no leader is elected.",
        source: "etcd, campaign_learner_must_vote",
        violates: &["Progress"],
        needs: &[("spare", "1")],
        found_by_model_check: false,
    },
    Bug {
        name: "no-check-quorum",
        label: "Leader stickiness without CheckQuorum",
        behaviour: "A leader stays although no majority replies, and its followers ignore candidates.",
        harm: "In an asymmetric partition, the leader can neither commit nor be replaced.",
        source: "Raft thesis §6.2",
        violates: &["Progress"],
        needs: &[("ignore-candidates", "on"), ("step-down", "on")],
        found_by_model_check: false,
    },
    Bug {
        name: "repeat-applied",
        label: "No duplicate detection",
        behaviour: "A request that appears twice in the log is applied twice, even with a session.",
        harm: "A client retries after a lost reply, and its request takes effect twice.",
        source: "Raft thesis §6.3",
        violates: &["Exactly once"],
        needs: &[("sessions", "on")],
        found_by_model_check: false,
    },
    Bug {
        name: "change-without-own-commit",
        label: "Change membership before the first commit",
        behaviour: "A new leader changes the membership before it has committed an entry in its term.",
        harm: "An earlier leader's change can resurface, and the two quorums do not intersect.",
        source: "Raft thesis §4.1, erratum",
        violates: &[
            "Leader Completeness",
            "State Machine Safety",
            "Committed stays committed",
            "Durable before committed",
            "Election Safety",
        ],
        needs: &[("spare", "1")],
        found_by_model_check: false,
    },
    Bug {
        name: "union-majority",
        label: "Single majority in joint consensus",
        behaviour: "In a joint configuration, a majority of all old and new servers combined is a quorum.",
        harm: "A majority of the old servers can make a conflicting decision at the same time.",
        source: "Raft §6",
        violates: &["Election Safety", "Durable before committed", "Leader Completeness"],
        needs: &[("spare", "2")],
        found_by_model_check: false,
    },
    Bug {
        name: "pre-vote-counted",
        label: "Count a pre-vote as a vote",
        behaviour: "A candidate counts granted pre-votes as real votes.",
        harm: "A server may grant many pre-votes, so two candidates can both reach a majority.",
        source: "Raft thesis §9.6",
        violates: &["Election Safety", "Leader Completeness"],
        needs: &[("pre-vote", "on")],
        found_by_model_check: true,
    },
    Bug {
        name: "read-without-own-commit",
        label: "Serve reads before the first commit",
        behaviour: "A new leader serves reads before it has committed an entry in its term.",
        harm: "Its commit index may be out of date, so it returns stale data.",
        source: "Raft thesis §6.4",
        violates: &["Fresh reads"],
        needs: &[("reads", "read-index")],
        found_by_model_check: false,
    },
    Bug {
        name: "lease-without-drift",
        label: "Leases ignore clock drift",
        behaviour: "A lease lasts a full election timeout, as if all clocks ran at the same rate.",
        harm: "A leader with a slow clock serves stale reads after another leader has committed a write.",
        source: "Raft thesis §6.4.1",
        violates: &["Fresh reads"],
        needs: &[("ignore-candidates", "on"), ("reads", "lease")],
        found_by_model_check: false,
    },
    Bug {
        name: "suffix-dropped",
        label: "InstallSnapshot always discards the log",
        behaviour: "A follower discards its whole log, even the entries that follow the snapshot.",
        harm: "Entries that the follower has acknowledged are lost.",
        source: "Raft §7, Figure 13",
        violates: &["Durable before committed", "Leader Completeness", "Committed stays committed"],
        needs: &[("snapshot-count", "2")],
        found_by_model_check: false,
    },
    Bug {
        name: "sessions-not-saved",
        label: "Snapshots omit sessions",
        behaviour: "A snapshot contains the keys and values, but not the client sessions.",
        harm: "A server restored from it treats requests differently from the others, and the state machines diverge.",
        source: "Raft thesis §6.3",
        violates: &["State Machine Safety"],
        needs: &[("snapshot-count", "2"), ("sessions", "on")],
        found_by_model_check: false,
    },
    Bug {
        name: "ack-before-disk",
        label: "Acknowledge entries before fsync",
        behaviour: "A follower acknowledges entries before they are on disk.",
        harm: "After a power loss, a committed entry may be on too few disks, and a later leader may lack it.",
        source: "Raft Figure 2, §5.3",
        violates: &["Durable before committed"],
        needs: &[],
        found_by_model_check: true,
    },
    Bug {
        name: "answer-before-commit",
        label: "Reply before commit",
        behaviour: "A leader replies to a client as soon as the request is in its own log.",
        harm: "If that leader fails, its successor may lack an acknowledged write.",
        source: "Raft Figure 2, §5.3",
        violates: &["No lost writes"],
        needs: &[],
        found_by_model_check: true,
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

/// The event log entries that each bug affects, by their stored trace codes.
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
            (workload.sessions, workload.reads) = (true, kv_server::ReadMode::ReadIndex);
        });
        let monitors = crate::invariants::all(&config);
        // Fuzz runs check one more property.
        let mut invariants = vec![verify::fuzz::PROGRESS];
        invariants.extend(monitors.iter().map(|monitor| monitor.property().name));
        for (at, bug) in BUGS.iter().enumerate() {
            assert!(BUGS[..at].iter().all(|other| other.name != bug.name), "{}", bug.name);
            assert!(bug.violates.iter().all(|invariant| invariants.contains(invariant)), "{bug:?}");
            assert!(bug.behaviour.ends_with('.') && bug.harm.ends_with('.'), "{bug:?}");
        }
    }
}
