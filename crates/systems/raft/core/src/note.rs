//! Notes: typed records of what a server did and why, from which the event log is written.

use protocol::{NodeId, NodeSet};

use crate::configuration::Change;
use crate::election::NoCampaignReason;
use crate::numbers::{Index, Position, Term};
use crate::reconfigure::ChangeRefusal;
use crate::transfer::TransferRefusal;

/// An action of a server, which is the subject of each variant's description.
#[expect(missing_docs, reason = "each variant documents its fields")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// Started from its disk (figure 2).
    Started { term: Term, last: Position },
    /// Adopted a higher term (§5.1).
    AdoptedTerm { term: Term, from: NodeId },
    /// Reverted from leader or candidate to follower (§5.1, §5.2).
    SteppedDown { term: Term, was_leader: bool, from: NodeId },
    /// Started an election (§5.2).
    Campaigned { term: Term, last: Position, reason: CampaignReason },
    /// Started a pre-vote for this term (thesis §9.6).
    PreCampaigned { term: Term, last: Position, reason: CampaignReason },
    /// Timed out, but did not campaign because of a lease (thesis §6.4.1).
    SkippedCampaign { reason: NoCampaignReason },
    /// Granted a pre-vote for this term (thesis §9.6).
    GrantedPreVote { candidate: NodeId, term: Term },
    /// Received a pre-vote (thesis §9.6).
    CountedPreVote { voter: NodeId, term: Term, have: u64, need: u64 },
    /// Ignored a candidate, because it has an active leader or has just restarted (thesis §4.2.3,
    /// §6.4.1).
    IgnoredCandidate { candidate: NodeId, leader: Option<NodeId> },
    /// Stepped down, because no majority responded within an election timeout (thesis §6.2).
    LostQuorum { term: Term, have: u64, need: u64 },
    /// Granted its vote (§5.2, §5.4.1).
    GrantedVote { candidate: NodeId, term: Term },
    /// Refused its vote.
    RefusedVote { candidate: NodeId, term: Term, reason: VoteRefusal },
    /// Counted a vote. Its own vote counts once it is durable (§5.2).
    CountedVote { voter: NodeId, term: Term, have: u64, need: u64 },
    /// Was denied a vote.
    VoteDenied { voter: NodeId, term: Term },
    /// Won an election (§5.2).
    WonElection { term: Term, voters: NodeSet, servers: u64 },
    /// Appended an entry (§5.3) or a no-op (§8) as leader.
    Appended { at: Position, noop: bool },
    /// Sent entries to a follower (§5.3).
    Sent { to: NodeId, after: Index, entries: u64 },
    /// Broadcast a heartbeat (§5.2).
    Heartbeat { term: Term },
    /// Stored entries from the leader (§5.3).
    Stored { leader: NodeId, kept: Index, added: u64, dropped_from: Option<Index> },
    /// Received only duplicate entries (figure 2).
    AlreadyStored { leader: NodeId, matched: Index },
    /// Rejected `AppendEntries`.
    RefusedAppend { leader: NodeId, term: Term, reason: AppendRefusal },
    /// Advanced a follower's match index (§5.3).
    Matched { follower: NodeId, matched: Index },
    /// Started pipelining to a follower (etcd's `StateReplicate`).
    Pipelined { follower: NodeId },
    /// Lowered a follower's next index after a rejection (§5.3).
    LoweredNextIndex { follower: NodeId, probed: Index, next: Index },
    /// Ignored a reply.
    IgnoredReply { from: NodeId, reason: IgnoreReason },
    /// Synced its own log up to this index (thesis §10.2.1).
    OwnEntriesDurable { index: Index },
    /// Committed an entry of its current term that a majority stores (§5.3, §5.4.2).
    Committed { at: Position, replicas: u64, servers: u64 },
    /// Did not commit an entry that a majority stores, because it is from an earlier term (§5.4.2).
    NotCommitted { at: Position, replicas: u64, term: Term },
    /// Learned the commit index from the leader (§5.3).
    LearnedCommit { index: Index },
    /// Restored its commit index up to the last applied configuration after a restart (etcd).
    RestoredCommit { index: Index },
    /// Saved a snapshot, and compacted its log up to `start` (§7).
    SavedSnapshot { last: Position, start: Index },
    /// Sent its snapshot to a follower that needs compacted entries (§7).
    SentSnapshot { to: NodeId, last: Position },
    /// Replaced its log with a snapshot (§7).
    InstalledSnapshot { leader: NodeId, last: Position, dropped: u64 },
    /// Kept its log, which already contains the snapshot's last entry, and committed that entry
    /// (§7).
    KeptLog { leader: NodeId, last: Position },
    /// Appended a configuration as leader (§6).
    AppendedConfiguration { at: Position, joint: bool },
    /// Activated another configuration (§6, thesis §4.1).
    ConfigurationActivated { joint: bool, voters: NodeSet, learners: NodeSet },
    /// Rejected a membership change.
    RefusedChange { change: Change, reason: ChangeRefusal },
    /// Stepped down, because it is not a voter in the committed configuration (§6).
    LeftCluster { term: Term },
    /// Found that a candidate needs its vote but lacks its entries. It will campaign despite being
    /// a non-voter, unless a leader contacts it or it grants a vote first (thesis §4.2.2).
    NeededForElection { candidate: NodeId },
    /// Was made the only voter by an operator (etcd's `--force-new-cluster`).
    ForcedNewCluster { at: Position },
    /// Requested the read index from its leader (thesis §6.4).
    RequestedReadIndex { leader: NodeId },
    /// Started a round of leadership confirmation (thesis §6.4).
    StartedRound { round: u64 },
    /// Confirmed its leadership, so a read may be served once `index` is applied (thesis §6.4).
    ReadReady { requester: NodeId, index: Index },
    /// Started a leadership transfer, during which it rejects proposals (thesis §3.10).
    Transferring { to: NodeId },
    /// Sent `TimeoutNow` to the up-to-date transfer target (thesis §3.10).
    SentTimeoutNow { to: NodeId },
    /// Received `TimeoutNow` (thesis §3.10).
    ReceivedTimeoutNow { leader: NodeId, term: Term },
    /// Aborted a leadership transfer (thesis §3.10).
    TransferAborted { to: NodeId },
    /// Rejected a leadership transfer.
    RefusedTransfer { to: NodeId, reason: TransferRefusal },
    /// Rejected a proposal, because it is not the leader (thesis §6.2).
    NotLeading { leader: Option<NodeId> },
}

/// Why a server campaigns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CampaignReason {
    /// The election timer expired (§5.2).
    TimedOut,
    /// The timer expired, and the change that removes it may be uncommitted (thesis §4.2.2).
    Leaving,
    /// The timer expired, and voters need its entries although it is a non-voter (thesis §4.2.2).
    Needed,
    /// A majority granted its pre-vote (thesis §9.6).
    WonPreVote,
    /// The leader sent `TimeoutNow` (thesis §3.10).
    Transfer,
}

/// Why a vote was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteRefusal {
    /// The candidate's term is stale (§5.1).
    OldTerm,
    /// The voter has already voted for this server in this term (§5.2).
    VotedFor(NodeId),
    /// The voter is a learner. This happens only with an injected bug.
    Learner,
    /// The voter has an active leader (thesis §9.6).
    LeaderActive,
    /// The candidate's log is less up to date than the voter's (§5.4.1).
    LogBehind {
        /// The voter's last entry.
        voter_last: Position,
        /// The candidate's last entry.
        candidate_last: Position,
    },
}

/// Why entries were refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AppendRefusal {
    /// The leader's term is stale (§5.1).
    OldTerm,
    /// The receiver is the leader itself.
    ReceiverIsLeader,
    /// The log consistency check failed (§5.3).
    NoMatch {
        /// The entry that precedes the new ones in the leader's log.
        previous: Position,
        /// The term of the follower's entry at that index, if it has one.
        local_term: Option<Term>,
    },
}

/// Why a reply was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IgnoreReason {
    /// The reply is for an earlier term or role (§5.1).
    OldTerm,
    /// A later reply has overtaken this one (§5.3).
    Stale,
    /// The match index exceeds the log, so this server has lost entries since it sent them.
    BeyondLog,
    /// The sender is not in this server's configuration (§6).
    NotMember,
    /// The vote is from a non-voter, such as a learner (thesis §4.2.1).
    NonVoter,
}
