//! Notes: typed records of what a node did and why, from which the event log is written.

use protocol::{NodeId, NodeSet};

use crate::ballot::{Ballot, Proposal};
use crate::node::Disk;
use crate::value::Value;

/// Something a node did.
#[expect(missing_docs, reason = "each variant documents its fields")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// A server started from this disk (§2.5).
    Started { disk: Disk, is_acceptor: bool },

    /// A proposer adopted a client's value.
    AdoptedClientValue { client: NodeId, value: Value },
    /// A proposer has a value already. The client will learn which one is chosen.
    KeptValue { client: NodeId, value: Value, own: Value },
    /// A proposer started a ballot and asks for promises (§2.2, phase 1a).
    Prepared { ballot: Ballot, reason: BallotReason },
    /// A proposer counted a promise, and what the acceptor has accepted (§2.2, phase 1b).
    CountedPromise {
        acceptor: NodeId,
        ballot: Ballot,
        accepted: Option<Proposal>,
        have: u64,
        need: u64,
    },
    /// A proposer ignored a reply.
    IgnoredReply { acceptor: NodeId, ballot: Ballot, reason: IgnoreReason },
    /// This quorum promised, so a proposer proposes a value (§2.2, phase 2a).
    Proposed { proposal: Proposal, source: ValueSource, quorum: NodeSet },
    /// This quorum reported no value and the proposer has none, so it stops.
    FoundNothing { ballot: Ballot, quorum: NodeSet },
    /// An acceptor refused a ballot, so its proposer abandons it (§2.2).
    Preempted { ballot: Ballot, acceptor: NodeId, promised: Ballot },
    /// A proposer sent the chosen value to a client or a learner.
    Answered { to: NodeId, value: Value },

    /// An acceptor promised to accept nothing below this ballot, and reported what it has accepted
    /// (§2.2, phase 1b).
    Promised { ballot: Ballot, accepted: Option<Proposal> },
    /// An acceptor refused a promise, because it has promised a higher ballot (§2.2, phase 1b).
    RefusedPrepare { ballot: Ballot, promised: Ballot },
    /// An acceptor ignored a duplicate Prepare (§2.2, phase 1b).
    IgnoredPrepare { ballot: Ballot },
    /// An acceptor accepted a proposal (§2.2, phase 2b). It cannot know whether that is chosen.
    Accepted { proposal: Proposal },
    /// An acceptor refused a proposal, because it has promised a higher ballot (§2.2, phase 2b).
    RefusedAccept { proposal: Proposal, promised: Ballot },

    /// A learner was notified that an acceptor has accepted a proposal (§2.3).
    CountedAccepted { acceptor: NodeId, proposal: Proposal, have: u64, need: u64 },
    /// A learner found a value chosen, because this quorum has accepted it under one ballot (§2.3).
    FoundChosen { proposal: Proposal, quorum: NodeSet },
    /// A learner received the chosen value from another node (§2.3).
    ReceivedChosen { value: Value, from: NodeId },
    /// A learner asked a proposer to find out the chosen value by a ballot (§2.3).
    AskedForBallot { proposer: NodeId },

    /// A client asked a proposer to propose its value.
    AskedToPropose { value: Value, proposer: NodeId },
    /// A client timed out and tried the next proposer.
    AskedNextProposer { value: Value, proposer: NodeId },
    /// A client learned which value is chosen: its own or another one.
    ReceivedReply { own: Value, chosen: Value },
    /// A client dropped a value, because its earlier request is still pending.
    StillPending { own: Value, refused: Value },
}

/// Why a proposer started a ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BallotReason {
    /// This client or learner asked.
    Asked(NodeId),
    /// The user requested it.
    Manual,
    /// The previous ballot was refused.
    Refused,
    /// The previous ballot took too long.
    TimedOut,
}

/// Why a proposer ignores a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IgnoreReason {
    /// The reply is for an earlier ballot.
    OldBallot,
    /// The promise arrived after the quorum was complete.
    HasQuorum,
    /// This acceptor's promise is counted already.
    Duplicate,
}

/// Where a proposed value comes from (§2.2, P2c).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueSource {
    /// The proposer's own value, because no acceptor of the quorum has accepted any.
    Own,
    /// An acceptor reported it with the highest ballot, so it may be chosen.
    Reported {
        /// That acceptor.
        acceptor: NodeId,
        /// The ballot under which it accepted the value.
        ballot: Ballot,
        /// The proposer's own value, which it does not propose.
        instead_of: Option<Value>,
    },
}
