//! Bugs that can be injected, one at a time, to show why each rule is needed.

/// An injected bug: a rule of Raft that the cluster violates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// A vote is sent before it is durable (figure 2; thesis §3.8).
    VoteNotDurable,
    /// A leader commits entries of earlier terms by counting replicas (§5.4.2, figure 8).
    OldTermCommit,
    /// A follower adopts the leader's commit index up to the end of its log, instead of up to the
    /// last entry that the message matched (figure 2, `AppendEntries` step 5).
    CommitPastMatch,
    /// The longer log counts as more up to date, regardless of terms (§5.4.1).
    LongerLogOnly,
    /// A follower drops everything after the entries of a message, conflict or not (figure 2,
    /// `AppendEntries` step 3).
    TruncateAlways,
    /// Half of the servers, rounded down, count as a majority (§5.2, §5.3).
    HalfQuorum,
    /// A server that steps down within a term forgets its vote (figure 2).
    VoteCleared,
    /// A duplicate reply counts as another vote (§5.2).
    VotesCountedTwice,
    /// A leader accepts replies from an earlier term (§5.1).
    OldAppendReply,
    /// A snapshot replaces the whole log, including entries that follow it (§7, figure 13 step 6).
    SuffixDropped,
    /// A leader changes the membership before it has committed an entry of its own term (erratum to
    /// thesis §4.1).
    ChangeBeforeFirstCommit,
    /// While a configuration is joint, a majority of all its servers together is enough (§6).
    UnionMajority,
    /// A candidate counts pre-votes as votes (thesis §9.6).
    PreVoteCounted,
    /// A learner refuses its vote, though it may have been promoted without knowing (etcd).
    LearnerRefusesVote,
    /// Election timeouts are not randomised (§5.2, §9.3).
    FixedTimeout,
    /// A leader does not step down when it loses its quorum (thesis §6.2).
    NoCheckQuorum,
    /// A leader uses its commit index as the read index before it has committed an entry of its own
    /// term (thesis §6.4).
    ReadBeforeFirstCommit,
    /// Leases ignore clock drift (thesis §6.4.1).
    LeaseWithoutDrift,
    /// Snapshots omit client sessions (thesis §6.3).
    SessionsNotSaved,
    /// A follower acknowledges entries that are not on its disk yet (§5.3, figure 2).
    AckBeforeDisk,
    /// A leader replies to a client after appending the request, instead of after applying it
    /// (figure 2).
    ReplyBeforeCommit,
    /// A voter does not compare the candidate's log with its own (§5.4.1).
    LogsNotCompared,
    /// A server votes for every candidate of a term, not only for the first (§5.2).
    SecondVote,
    /// A follower accepts `AppendEntries` from an earlier term (figure 2, `AppendEntries` step 1).
    OldTermAppend,
    /// A follower ignores the term of the entry before the new ones (figure 2, `AppendEntries` step
    /// 2). It still rejects entries that would leave a gap, which a log cannot have.
    PreviousUnchecked,
    /// The current term is kept only in memory, so a server restarts in term 0 (figure 2).
    TermNotSaved,
}
