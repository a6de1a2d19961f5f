//! Notes: structured log events that record what a node did and why.

use protocol::{Micros, NodeId, NodeSet};

use crate::authentication::Digest;
use crate::behaviour::Behaviour;
use crate::ids::{SeqNo, Timestamp, View};
use crate::message::{Message, Proposal};
use crate::service::Service;
use crate::timers::Awaited;

/// An action or a decision of a node.
#[expect(missing_docs, reason = "the variants document their fields")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note<S: Service> {
    /// A replica booted with this state on disk.
    Started { view: View, executed: SeqNo },
    /// A replica dropped a message (§4.2).
    Rejected { from: NodeId, reason: Rejection },

    /// A replica received a client's request, and waits for it to be executed (§4.4).
    ReceivedRequest { client: NodeId, timestamp: Timestamp },
    /// A backup relayed a client's request to the primary (§4.1).
    Relayed { client: NodeId, timestamp: Timestamp, primary: NodeId },
    /// A replica had already executed the request, and resent its reply (§4.1).
    ResentReply { client: NodeId, timestamp: Timestamp },
    /// The primary gave a request a sequence number, and chose the time of its execution (§4.2,
    /// §4.6).
    Proposed { proposal: Proposal, client: NodeId, timestamp: Timestamp, time: Micros },
    /// The primary has used all numbers up to this one, the high watermark. Requests wait for the
    /// next stable checkpoint (§4.3).
    ReachedWatermark { high: SeqNo },
    /// A backup accepted a proposal (§4.2).
    Accepted { proposal: Proposal },
    /// A replica counted a PREPARE (§4.2).
    CountedPrepare { from: NodeId, proposal: Proposal, have: u64, need: u64 },
    /// These backups have accepted the proposal, so it is prepared (§4.2).
    Prepared { proposal: Proposal, signers: NodeSet },
    /// A replica counted a COMMIT (§4.2).
    CountedCommit { from: NodeId, proposal: Proposal, have: u64, need: u64 },
    /// The proposal is prepared at these replicas, so it is committed (§4.2).
    Committed { proposal: Proposal, signers: NodeSet },
    /// A request is committed, but lower numbers are missing (§4.2).
    BlockedByGap { number: SeqNo, missing: SeqNo },
    /// A replica executed a request, and replied to the client (§4.2).
    Executed {
        number: SeqNo,
        client: NodeId,
        timestamp: Timestamp,
        operation: S::Operation,
        result: S::Output,
    },
    /// A sequence number holds the null request, which is a no-op (§4.4).
    ExecutedNull { number: SeqNo },
    /// A sequence number holds a request that was already executed, so it is skipped (§4.1).
    SkippedDuplicate { number: SeqNo, client: NodeId, timestamp: Timestamp },

    /// A replica took a checkpoint (§4.3).
    TookCheckpoint { number: SeqNo, digest: Digest },
    /// A replica counted a CHECKPOINT (§4.3).
    CountedCheckpoint { from: NodeId, number: SeqNo, digest: Digest, have: u64, need: u64 },
    /// A checkpoint is stable, because these replicas have the same state. Everything up to it is
    /// discarded (§4.3).
    Stable { number: SeqNo, signers: NodeSet },
    /// A quorum has a different state from this replica, which must be faulty.
    Diverged { number: SeqNo, own_digest: Digest, stable: Digest },
    /// A replica sent its state to one that is behind the last stable checkpoint (§4.3).
    SentState { to: NodeId, number: SeqNo },
    /// A replica installed a state that a quorum has signed (§4.3).
    InstalledState { from: NodeId, number: SeqNo },
    /// A stalled replica requested retransmission.
    RequestedRetransmission { view: View, executed: SeqNo },

    /// A replica sent VIEW-CHANGE for this view, with these prepared requests (§4.4).
    StartedViewChange {
        view: View,
        reason: ViewChangeReason,
        stable: SeqNo,
        prepared: Vec<Proposal>,
    },
    /// A replica counted a VIEW-CHANGE (§4.4).
    CountedViewChange { from: NodeId, view: View, have: u64, need: u64 },
    /// The primary started a view from the VIEW-CHANGEs of these replicas (§4.4).
    SentNewView { view: View, signers: NodeSet, stable: SeqNo, proposals: Vec<Proposal> },
    /// A backup computed the same proposals and entered the view (§4.4).
    EnteredView { view: View, primary: NodeId, proposals: Vec<Proposal> },

    /// A client sent a request to the primary (§4.1).
    SentRequest { timestamp: Timestamp, primary: NodeId },
    /// A client timed out, and broadcast its request to all replicas (§4.1).
    BroadcastRequest { timestamp: Timestamp },
    /// A client counted a reply; `have` replicas agree with it (§4.1).
    CountedReply { from: NodeId, result: S::Output, have: u64, need: u64 },
    /// A client accepted a result that these replicas sent (§4.1).
    AcceptedResult { result: S::Output, signers: NodeSet },
    /// A client dropped an operation, because its queue is full behind the outstanding request.
    QueueFull { timestamp: Timestamp },

    /// A replica became Byzantine.
    BecameByzantine { behaviour: Behaviour },
    /// A replica follows the protocol again.
    BecameHonest,
    /// A slow Byzantine replica delays its messages.
    Delaying { delay: Micros },
    /// A Byzantine replica ignores a request of a client that it censors.
    Censored { client: NodeId, timestamp: Timestamp },
    /// A Byzantine replica sent one message in place of the correct one. Either may be absent.
    Deviated { to: NodeId, correct: Option<Box<Message<S>>>, sent: Option<Box<Message<S>>> },
}

/// Why a replica dropped a message.
#[expect(missing_docs, reason = "the variants document their fields")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rejection {
    /// The signer is not a client or a replica, as the message requires.
    NotMember,
    /// The signature does not verify.
    InvalidSignature,
    /// The proposal is not from the primary, or its digest is not that of a client's request.
    InvalidProposal,
    /// The proposal is for another view (§4.2).
    WrongView(View),
    /// The sequence number is not between the watermarks (§4.2).
    OutsideWatermarks(SeqNo),
    /// The replica has accepted another digest for the same view and number (§4.2).
    ConflictingDigest { accepted: Proposal, rejected: Digest },
    /// A certificate or a checkpoint proof is invalid.
    InvalidProof,
    /// A NEW-VIEW has too few valid VIEW-CHANGEs (§4.4).
    TooFewViewChanges,
    /// The proposals of a NEW-VIEW do not follow from its VIEW-CHANGEs (§4.4).
    WrongProposals,
    /// A state is not the one that a quorum has signed (§4.3).
    WrongState,
}

/// Why a replica starts a view change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViewChangeReason {
    /// The view-change timer expired (§4.4).
    TimedOut(Awaited),
    /// These replicas have voted for a later view, and at least one of them is correct (§4.5.2).
    Joined(NodeSet),
    /// A user or a script commanded it.
    Commanded,
    /// The replica was changing views before it restarted.
    Restarted,
}
