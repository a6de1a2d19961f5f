//! The rules of Raft that can be switched off: the behaviour instead, the source of each rule, and
//! the invariants that break.

use lab::Flaw;

/// All flaws, in the order of the menu; `docs/flaws.md` has a row for each.
pub(crate) const FLAWS: &[Flaw] = &[
    Flaw {
        name: "vote-not-durable",
        label: "Vote before it is on disk",
        instead: "A server tells its vote at once, while the disk still writes it.",
        cost: "After a power loss it does not know that it voted and votes again: two leaders in one term.",
        source: "Raft figure 2, thesis 3.8",
        breaks: &["One vote per term", "Election Safety"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "old-term-commit",
        label: "Commit old terms by counting",
        instead: "A leader commits an entry as soon as a majority has it, of whatever term it is.",
        cost: "A later leader without that entry can still win and replace it: figure 8 of the paper.",
        source: "Raft 5.4.2, figure 8",
        breaks: &["Leader Completeness", "State Machine Safety", "Committed stays committed"],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "commit-past-match",
        label: "Commit what was not compared",
        instead: "A follower commits up to the end of its log, though the message confirmed less of it.",
        cost: "It commits an old entry of its own where the leader has another one.",
        source: "Raft figure 2, AppendEntries step 5",
        breaks: &["Committed stays committed", "State Machine Safety", "Durable before committed"],
        needs: &[("max-inflight", "4")],
        searched: true,
    },
    Flaw {
        name: "longer-log-only",
        label: "The longer log wins votes",
        instead: "A voter compares only how long the logs are, and not the terms of their last entries.",
        cost: "A server with many entries that nobody committed wins, and overwrites committed ones.",
        source: "Raft 5.4.1",
        breaks: &["Leader Completeness", "State Machine Safety", "Committed stays committed"],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "truncate-always",
        label: "Drop the log after every message",
        instead: "A follower drops whatever follows the entries of a message, though nothing conflicts.",
        cost: "A message that comes late takes back entries that the follower has acknowledged.",
        source: "Raft figure 2, AppendEntries step 3",
        breaks: &["Committed stays committed", "Durable before committed", "Leader Completeness"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "half-quorum",
        label: "Half is enough",
        instead: "Half of the servers, rounded down, count as a majority.",
        cost: "Two such halves need not share a server: two leaders in one term.",
        source: "Raft 5.2, 5.3",
        breaks: &["Election Safety", "Durable before committed"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "vote-cleared",
        label: "Forget the vote when stepping down",
        instead: "A server that steps down forgets whom it voted for, though the term is the same.",
        cost: "It votes a second time in that term: two leaders.",
        source: "Raft figure 2; CCF issue 5891",
        breaks: &["One vote per term", "Election Safety"],
        needs: &[("pre-vote", "on")],
        searched: true,
    },
    Flaw {
        name: "votes-counted-twice",
        label: "Count a vote twice",
        instead: "A candidate counts every answer, also a second one of the same server.",
        cost: "A message that the network duplicates makes a leader without a majority.",
        source: "Raft 5.2",
        breaks: &["Election Safety", "Leader Completeness"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "old-append-reply",
        label: "Believe answers of an old term",
        instead: "A leader counts answers to messages that it sent in an earlier term.",
        cost: "It counts copies that a follower has replaced since, and commits what no majority has.",
        source: "Raft 5.1, 5.3",
        breaks: &["Durable before committed", "Leader Completeness", "State Machine Safety"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "fixed-timeout",
        label: "Wait equally long",
        instead: "Every server waits for a leader exactly as long as every other, each time.",
        cost: "Servers ask for votes at the same time again and again, and nobody wins.",
        source: "Raft 5.2, 9.3",
        breaks: &["Progress"],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "learner-refuses-vote",
        label: "Learners do not vote",
        instead: "A server that takes itself for a learner refuses its vote to whoever asks.",
        cost: "It may have been promoted without knowing; where its vote is needed, nobody wins.",
        source: "etcd, campaign_learner_must_vote",
        breaks: &["Progress"],
        needs: &[("spare", "1")],
        searched: false,
    },
    Flaw {
        name: "no-check-quorum",
        label: "Lead without a majority",
        instead: "A leader goes on though no majority answers it, and servers that hear it ignore candidates.",
        cost: "Servers that hear it follow it, it hears nobody, and nothing gets done.",
        source: "Thesis 6.2",
        breaks: &["Progress"],
        needs: &[("ignore-candidates", "on"), ("step-down", "on")],
        searched: false,
    },
    Flaw {
        name: "repeat-applied",
        label: "Apply a repeated request again",
        instead: "A request that stands in the log again is applied again, session or not.",
        cost: "A client whose answer was lost asks again, and its request takes effect twice.",
        source: "Thesis 6.3",
        breaks: &["Exactly once"],
        needs: &[("sessions", "on")],
        searched: false,
    },
    Flaw {
        name: "change-without-own-commit",
        label: "Change members before an own entry",
        instead: "A new leader changes the membership before it has committed an entry of its own term.",
        cost: "A change of an earlier leader may come back: two majorities share no server.",
        source: "Erratum to thesis 4.1",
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
        label: "One majority of old and new",
        instead: "While two configurations decide, a majority of all their servers together is enough.",
        cost: "The old servers alone can decide something else at the same time.",
        source: "Raft 6",
        breaks: &["Election Safety", "Durable before committed", "Leader Completeness"],
        needs: &[("spare", "2")],
        searched: false,
    },
    Flaw {
        name: "pre-vote-counted",
        label: "Count a pre-vote as a vote",
        instead: "A candidate counts servers that only said that they would vote.",
        cost: "Such an answer is no promise: two candidates can have the same one.",
        source: "Thesis 9.6",
        breaks: &["Election Safety", "Leader Completeness"],
        needs: &[("pre-vote", "on")],
        searched: true,
    },
    Flaw {
        name: "read-without-own-commit",
        label: "Read before an own entry",
        instead: "A new leader answers reads before it has committed an entry of its own term.",
        cost: "It does not know yet what is committed, and reads something old.",
        source: "Thesis 6.4",
        breaks: &["Fresh reads"],
        needs: &[("reads", "read-index")],
        searched: false,
    },
    Flaw {
        name: "lease-without-drift",
        label: "Leases by perfect clocks",
        instead: "A lease lasts as long as an election timeout, as if all clocks ran alike.",
        cost: "Where the leader's clock is slow, another one is elected and writes, and it still answers reads.",
        source: "Thesis 6.4.1",
        breaks: &["Fresh reads"],
        needs: &[("ignore-candidates", "on"), ("reads", "lease")],
        searched: false,
    },
    Flaw {
        name: "suffix-dropped",
        label: "A snapshot replaces every log",
        instead: "A snapshot takes the place of a log that has its last entry, and of what follows.",
        cost: "Entries that the follower has acknowledged are gone.",
        source: "Raft 7, figure 13",
        breaks: &["Durable before committed", "Leader Completeness", "Committed stays committed"],
        needs: &[("snapshot-count", "2")],
        searched: false,
    },
    Flaw {
        name: "sessions-not-saved",
        label: "Snapshots without sessions",
        instead: "A snapshot holds the keys and values, and no sessions.",
        cost: "A server that began from one does not know what was done already, and does something else than the others.",
        source: "Thesis 6.3",
        breaks: &["State Machine Safety"],
        needs: &[("snapshot-count", "2"), ("sessions", "on")],
        searched: false,
    },
    Flaw {
        name: "ack-before-disk",
        label: "Acknowledge entries before they are on disk",
        instead: "A follower acknowledges entries while its disk still writes them.",
        cost: "If the power fails, a committed entry may be on too few disks, and a later leader lacks it.",
        source: "Raft figure 2, 5.3",
        breaks: &["Durable before committed"],
        needs: &[],
        searched: true,
    },
    Flaw {
        name: "answer-before-commit",
        label: "Answer before a majority has it",
        instead: "A leader answers a client as soon as the request is in its own log.",
        cost: "If that leader fails, the next one may not have the write that the client was told is done.",
        source: "Raft figure 2, 5.3",
        breaks: &["Acknowledged writes last"],
        needs: &[],
        searched: true,
    },
];

/// The name of each of [`FLAWS`] in the core, in the same order; none for the flaw of the store,
/// which is not in Raft.
pub(crate) const KINDS: &[Option<raft::Flaw>] = &[
    Some(raft::Flaw::VoteNotDurable),
    Some(raft::Flaw::OldTermCommit),
    Some(raft::Flaw::CommitPastMatch),
    Some(raft::Flaw::LongerLogOnly),
    Some(raft::Flaw::TruncateAlways),
    Some(raft::Flaw::HalfQuorum),
    Some(raft::Flaw::VoteCleared),
    Some(raft::Flaw::VotesCountedTwice),
    Some(raft::Flaw::OldAppendReply),
    Some(raft::Flaw::FixedTimeout),
    Some(raft::Flaw::LearnerRefuses),
    Some(raft::Flaw::NoCheckQuorum),
    None,
    Some(raft::Flaw::ChangeWithoutOwnCommit),
    Some(raft::Flaw::UnionMajority),
    Some(raft::Flaw::PreVoteCounted),
    Some(raft::Flaw::ReadWithoutOwnCommit),
    Some(raft::Flaw::LeaseWithoutDrift),
    Some(raft::Flaw::SuffixDropped),
    Some(raft::Flaw::SessionsNotSaved),
    Some(raft::Flaw::AckBeforeDisk),
    Some(raft::Flaw::AnswerBeforeCommit),
];

/// The notes that show each flaw at work. See [`Sentences::of_flaws`](lab::kit::Sentences::of_flaws).
pub(crate) const SHOW: &[(&str, &[&str])] = &[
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
    fn every_rule_of_the_core_has_its_card_and_names_promises_that_exist() {
        assert_eq!(FLAWS.len(), KINDS.len());
        let config = ClusterConfig::new(3, 1).with_workload(|workload| {
            (workload.sessions, workload.reads) = (true, kv::How::ReadIndex);
        });
        let monitors = crate::monitors::all(&config);
        // Fuzz runs check one more property.
        let mut invariants = vec![verify::fuzz::PROGRESS];
        invariants.extend(monitors.iter().map(|monitor| monitor.property().name));
        for (at, flaw) in FLAWS.iter().enumerate() {
            assert!(FLAWS[..at].iter().all(|other| other.name != flaw.name), "{}", flaw.name);
            assert!(flaw.breaks.iter().all(|invariant| invariants.contains(invariant)), "{flaw:?}");
            assert!(flaw.instead.ends_with('.') && flaw.cost.ends_with('.'), "{flaw:?}");
        }
    }
}
