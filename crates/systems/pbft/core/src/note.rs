//! Notes about each action of a node and its reason. The page puts them into words, with the
//! section of the paper.

use protocol::{Micros, NodeId, NodeSet};

use crate::authentication::Digest;
use crate::behaviour::Behaviour;
use crate::ids::{SeqNo, Timestamp, View};
use crate::message::{Message, Proposal};
use crate::service::Service;
use crate::timers::Awaited;

/// Something a node did.
#[expect(missing_docs, reason = "the fields are said by the line of their variant")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note<S: Service> {
    /// A replica started with this on its disk.
    Started { view: View, executed: SeqNo },
    /// A replica dropped a message (4.2).
    Rejected { from: NodeId, reason: RejectReason },

    /// A replica took a client's request, and waits until it is executed (4.4).
    ReceivedRequest { client: NodeId, timestamp: Timestamp },
    /// A backup sent a client's request on to the primary (4.1).
    Relayed { client: NodeId, timestamp: Timestamp, primary: NodeId },
    /// A replica had executed the request already, and sent its reply again (4.1).
    ResentReply { client: NodeId, timestamp: Timestamp },
    /// The primary gave a request a sequence number, and chose the time of its execution (4.2,
    /// 4.6).
    Proposed { proposal: Proposal, client: NodeId, timestamp: Timestamp, time: Micros },
    /// The primary has used all numbers up to this one, the high watermark. Requests wait for the
    /// next stable checkpoint (4.3).
    ReachedWatermark { high: SeqNo },
    /// A backup accepted a proposal (4.2).
    Accepted { proposal: Proposal },
    /// A replica counted a prepare (4.2).
    CountedPrepare { from: NodeId, proposal: Proposal, have: u64, need: u64 },
    /// These backups have accepted the proposal, so it is prepared (4.2).
    Prepared { proposal: Proposal, signers: NodeSet },
    /// A replica counted a commit (4.2).
    CountedCommit { from: NodeId, proposal: Proposal, have: u64, need: u64 },
    /// The proposal is prepared at these replicas, so it is committed (4.2).
    Committed { proposal: Proposal, signers: NodeSet },
    /// A request is committed, but lower numbers are missing (4.2).
    BlockedByGap { number: SeqNo, missing: SeqNo },
    /// A replica executed a request, and replied to the client (4.2).
    Executed {
        number: SeqNo,
        client: NodeId,
        timestamp: Timestamp,
        operation: S::Operation,
        result: S::Output,
    },
    /// A number holds the null request, which does nothing (4.4).
    ExecutedNull { number: SeqNo },
    /// A number holds a request that is executed already, so nothing is done (4.1).
    SkippedDuplicate { number: SeqNo, client: NodeId, timestamp: Timestamp },

    /// A replica took a checkpoint (4.3).
    TookCheckpoint { number: SeqNo, digest: Digest },
    /// A replica counted a checkpoint (4.3).
    CountedCheckpoint { from: NodeId, number: SeqNo, digest: Digest, have: u64, need: u64 },
    /// A checkpoint is stable, because these replicas have the same state. Everything up to it is
    /// discarded (4.3).
    Stable { number: SeqNo, signers: NodeSet },
    /// A quorum has another state than this replica, which must have failed.
    Diverged { number: SeqNo, own_digest: Digest, stable: Digest },
    /// A replica sent its state to one that is behind the last stable checkpoint (4.3).
    SentState { to: NodeId, number: SeqNo },
    /// A replica took over a state that a quorum has signed (4.3).
    InstalledState { from: NodeId, number: SeqNo },
    /// A replica made no progress, and asked the others for what it misses.
    RequestedRetransmission { view: View, executed: SeqNo },

    /// A replica wants to move to this view, and shows these requests as prepared (4.4).
    StartedViewChange {
        view: View,
        reason: ViewChangeReason,
        stable: SeqNo,
        prepared: Vec<Proposal>,
    },
    /// A replica counted a view change (4.4).
    CountedViewChange { from: NodeId, view: View, have: u64, need: u64 },
    /// The primary began a view: by the view changes of these replicas, after this stable
    /// checkpoint, and with these proposals (4.4).
    SentNewView { view: View, signers: NodeSet, stable: SeqNo, proposals: Vec<Proposal> },
    /// A backup computed the same proposals and entered the view (4.4).
    EnteredView { view: View, primary: NodeId, proposals: Vec<Proposal> },

    /// A client sent a request to the primary (4.1).
    SentRequest { timestamp: Timestamp, primary: NodeId },
    /// A client got no answer in time, and asked all replicas (4.1).
    BroadcastRequest { timestamp: Timestamp },
    /// A client counted a reply; `have` replicas agree with it (4.1).
    CountedReply { from: NodeId, result: S::Output, have: u64, need: u64 },
    /// A client accepted an answer, because these replicas gave it (4.1).
    AcceptedResult { result: S::Output, signers: NodeSet },
    /// A client still waits for an answer, so it sends no other request.
    QueueFull { timestamp: Timestamp },

    /// A replica became Byzantine.
    BecameByzantine { behaviour: Behaviour },
    /// A replica follows the protocol again.
    BecameHonest,
    /// A slow replica keeps its messages back for this time.
    Delaying { delay: Micros },
    /// A Byzantine replica ignores a request of a client that it censors.
    Censored { client: NodeId, timestamp: Timestamp },
    /// A Byzantine replica sent one message in place of the correct one. Either may be absent.
    Deviated { to: NodeId, correct: Option<Box<Message<S>>>, sent: Option<Box<Message<S>>> },
}

/// Why a replica dropped a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RejectReason {
    /// Its sender has no part in this.
    NotMember,
    /// Who it claims to be from has not signed it.
    InvalidSignature,
    /// It is no proposal of the primary for a client's request.
    InvalidProposal,
    /// It belongs to another view (4.2).
    WrongView(View),
    /// Its sequence number is not between the watermarks (4.2).
    OutsideWatermarks(SeqNo),
    /// The replica has accepted another digest for the same view and number (4.2).
    ConflictingDigest {
        /// What it has accepted.
        accepted: Proposal,
        /// What it refuses.
        rejected: Digest,
    },
    /// It proves less than it claims.
    InvalidProof,
    /// A new view has too few valid view changes (4.4).
    TooFewViewChanges,
    /// A new view proposes something else than what follows from its view changes (4.4).
    WrongProposals,
    /// A state is not the one that a quorum has signed (4.3).
    WrongState,
}

/// Why a replica wants another view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViewChangeReason {
    /// It has waited too long for this (4.4).
    TimedOut(Awaited),
    /// These replicas want it, and at least one of them is correct (4.5.2).
    Joined(NodeSet),
    /// A person ordered it.
    Commanded,
    /// It wanted the view before it restarted.
    Restarted,
}
