//! Notes about each action of a server and its reason. The page puts them into words, with their
//! source.

use protocol::{NodeId, NodeSet};

use crate::ids::{Epoch, Round, Zxid};
use crate::sync_plan::SyncPlan;
use crate::vote::Vote;

/// Something a server did.
#[expect(missing_docs, reason = "the fields are said by the line of their variant")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// It started from its disk.
    Started { accepted: Epoch, current: Epoch, last: Zxid },
    /// It looks for a leader and votes for itself (`lookForLeader`).
    StartedElection { round: Round, vote: Option<Vote> },
    /// It joined a later round, and forgot the votes of its own (`lookForLeader`).
    JoinedRound { round: Round, from: NodeId, vote: Option<Vote> },
    /// It received a better vote and changed its own (`totalOrderPredicate`).
    ChangedVote { vote: Vote, previous: Option<Vote>, from: NodeId },
    /// It ignored a vote.
    IgnoredVote { from: NodeId, reason: IgnoreReason },
    /// It answered a vote with its own: the other is behind, or looks for a leader that it knows.
    RepliedToVote { to: NodeId },
    /// A quorum has the same vote, and it waits for a better vote (`finalizeWait`).
    ReachedQuorum { vote: Vote, voters: NodeSet, need: u64 },
    /// It sent its vote again after a silence, and will next wait for `next_ms`.
    ResentVote { round: Round, next_ms: u64 },
    /// It won the election, and is to lead.
    Elected { round: Round, voters: NodeSet },
    /// It follows this leader: no better vote came, or a quorum and the leader itself say that it
    /// leads.
    ChoseLeader { leader: NodeId, round: Round, voters: NodeSet },
    /// It asked a leader to take its connection (FOLLOWERINFO; Zab: CEPOCH).
    Connected { leader: NodeId, accepted: Epoch },
    /// A leader refused its connection, perhaps because it does not lead yet.
    ConnectionRefused { leader: NodeId, attempts: u32 },
    /// It proposed an epoch above all that a quorum had accepted (LEADERINFO; Zab: NEWEPOCH).
    ProposedEpoch { epoch: Epoch, quorum: NodeSet },
    /// It accepted an epoch and wrote it to its disk (ACKEPOCH; Zab: ACK-E).
    AcceptedEpoch { epoch: Epoch, leader: NodeId },
    /// It had accepted this epoch before, so its answer does not count for the quorum.
    EpochAlreadyAccepted { epoch: Epoch, leader: NodeId },
    /// It refused a follower that is ahead of it (`waitForEpochAck`).
    RefusedFollower { follower: NodeId, current: Epoch, last: Zxid },
    /// A quorum accepted its epoch, so it sends its learners the history that they lack.
    BeganSynchronisation { epoch: Epoch, last: Zxid, quorum: NodeSet },
    /// It sent a learner the history that it lacks, by this plan (`syncFollower`).
    Synchronised { learner: NodeId, peer_last: Zxid, plan: SyncPlan },
    /// It let a learner keep transactions that it does not have itself; only with `Flaw::NoTrunc`.
    SkippedTrunc { learner: NodeId, peer_last: Zxid },
    /// It dropped transactions that its leader does not have (TRUNC).
    Truncated { to: Zxid, dropped: u64 },
    /// It replaced its own state with its leader's (SNAP).
    InstalledSnapshot { zxid: Zxid },
    /// It acknowledges NEWLEADER, after everything before it and the current epoch are on disk, in
    /// this order (ZOOKEEPER-3911, 4643, 4646, 4785).
    AcknowledgedLeader { leader: NodeId, epoch: Epoch, last: Zxid },
    /// A quorum has its history, so it leads, and that history is committed (`startZkServer`).
    Established { epoch: Epoch, quorum: NodeSet, committed: Zxid },
    /// It is up to date and serves (UPTODATE).
    StartedServing { leader: NodeId, epoch: Epoch, committed: Zxid },
    /// It proposed a transaction.
    Proposed { zxid: Zxid },
    /// It wrote a proposal, and acknowledges it once it is on disk.
    Acknowledged { zxid: Zxid },
    /// It committed a proposal, because a quorum has it (`tryToCommit`).
    Committed { zxid: Zxid, have: u64, need: u64 },
    /// It refused to propose, because it does not lead.
    NotLeading,
    /// It gave up leading or following, and looks for a leader.
    ReturnedToElection { reason: ShutdownReason },
    /// It gave up a learner.
    DroppedLearner { learner: NodeId },
}

/// Why a vote is ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IgnoreReason {
    /// It is of an earlier round.
    StaleRound,
    /// It is from a server that is no voter, or for one.
    NotAVoter,
    /// It came during `finalizeWait`, and is no better.
    NotBetter,
}

/// Why a server stops leading or following.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShutdownReason {
    /// No quorum in `initLimit` ticks, before it was established.
    InitTimeout,
    /// No quorum of live followers within `syncLimit` ticks.
    LostQuorum,
    /// The counter of its epoch is used up (ZOOKEEPER-1277).
    CounterOverflow,
    /// Its leader was silent for too long.
    LeaderTimeout,
    /// The connection to its leader is closed.
    Closed,
    /// The leader's epoch is below one that it accepted.
    StaleEpoch,
    /// The leader refused all its tries to connect.
    ConnectionRefused,
}
