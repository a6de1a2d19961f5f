//! The messages between clients and replicas. Each is signed by its sender (§4).

use std::rc::Rc;

use protocol::{Canonical, Micros, NodeId};

use crate::authentication::{Digest, Signed};
use crate::encode::{Encode, Encoder};
use crate::ids::{RequestId, SeqNo, Timestamp, View};
use crate::new_view::{NewView, ViewChange};
use crate::proof::StableCheckpoint;
use crate::service::Service;
use crate::state::State;

/// A message on the network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message<S: Service> {
    /// A client requests an operation, or a backup relays that request to the primary (§4.1).
    Request(Rc<Signed<Request<S::Operation>>>),
    /// The primary proposes a request under a sequence number (§4.2).
    PrePrepare(SignedProposal<S::Operation>),
    /// A backup has accepted this proposal (§4.2).
    Prepare(Signed<Prepare>),
    /// The proposal is prepared at this replica (§4.2).
    Commit(Signed<Commit>),
    /// A replica sends a result to a client (§4.1).
    Reply(Signed<Reply<S::Output>>),
    /// A replica has taken a checkpoint (§4.3).
    Checkpoint(Signed<Checkpoint>),
    /// A replica votes to move to a later view (§4.4).
    ViewChange(Rc<Signed<ViewChange<S::Operation>>>),
    /// The primary starts its view (§4.4).
    NewView(Rc<Signed<NewView<S::Operation>>>),
    /// A stalled replica reports its progress, which requests retransmission.
    Status(Signed<Status>),
    /// State transfer to a replica that is behind the last stable checkpoint (§4.3). The
    /// checkpoint's proof is signed, so the message need not be.
    State(Rc<StableCheckpoint>, Rc<State<S>>),
}

/// A client's request. The signer identifies the client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request<O> {
    /// An id for display.
    pub id: RequestId,
    /// Increases with each request of a client.
    pub timestamp: Timestamp,
    /// The operation to execute.
    pub operation: O,
}

/// The log entry for one sequence number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry<O> {
    /// The request.
    pub request: Rc<Signed<Request<O>>>,
    /// The execution time, which the primary chooses for all replicas (§4.6).
    pub time: Micros,
}

/// A view, a sequence number, and the digest of the entry proposed for them: ⟨v, n, d⟩.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    /// The view.
    pub view: View,
    /// The sequence number.
    pub number: SeqNo,
    /// The digest of the entry, or [`Digest::NULL`].
    pub digest: Digest,
}

/// The body of a PRE-PREPARE.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PrePrepare(pub Proposal);

/// The body of a PREPARE.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Prepare(pub Proposal);

/// The body of a COMMIT.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Commit(pub Proposal);

/// A signed PRE-PREPARE with its piggybacked entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SignedProposal<O> {
    /// The signed part.
    pub pre_prepare: Signed<PrePrepare>,
    /// The entry. None for a null request (§4.4).
    pub entry: Option<Rc<Entry<O>>>,
}

/// A reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reply<A> {
    /// The id of the request, for display.
    pub id: RequestId,
    /// The replica's view, from which the client learns the primary.
    pub view: View,
    /// The client.
    pub client: NodeId,
    /// The timestamp of the request.
    pub timestamp: Timestamp,
    /// The result of the operation.
    pub result: A,
}

/// The body of a CHECKPOINT.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Checkpoint {
    /// The sequence number of the last request reflected in the state.
    pub number: SeqNo,
    /// The digest of the state.
    pub digest: Digest,
}

/// A replica's progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Status {
    /// The replica's view, or the one that it is changing to.
    pub view: View,
    /// Whether the replica has entered that view.
    pub is_active: bool,
    /// The last stable checkpoint.
    pub stable: SeqNo,
    /// The sequence number of the last executed request.
    pub executed: SeqNo,
}

impl<O> Entry<O> {
    /// The digest by which PRE-PREPARE, PREPARE and COMMIT refer to it.
    pub(crate) fn digest(&self) -> Digest {
        Digest::of_request(self.request.id, self)
    }
}

impl<O> SignedProposal<O> {
    /// The view, the sequence number and the digest.
    pub fn proposal(&self) -> Proposal {
        self.pre_prepare.0
    }
}

impl From<Prepare> for Proposal {
    fn from(prepare: Prepare) -> Self {
        prepare.0
    }
}

impl From<Commit> for Proposal {
    fn from(commit: Commit) -> Self {
        commit.0
    }
}

impl<O: Encode> Encode for Request<O> {
    fn encode(&self, sink: &mut impl Encoder) {
        (1, self.timestamp, &self.operation).encode(sink);
    }
}

impl<O> Encode for Entry<O> {
    fn encode(&self, sink: &mut impl Encoder) {
        (&self.request, self.time).encode(sink);
    }
}

impl Encode for Proposal {
    fn encode(&self, sink: &mut impl Encoder) {
        (self.view, self.number, self.digest).encode(sink);
    }
}

impl Encode for PrePrepare {
    fn encode(&self, sink: &mut impl Encoder) {
        (2, self.0).encode(sink);
    }
}

impl Encode for Prepare {
    fn encode(&self, sink: &mut impl Encoder) {
        (3, self.0).encode(sink);
    }
}

impl Encode for Commit {
    fn encode(&self, sink: &mut impl Encoder) {
        (4, self.0).encode(sink);
    }
}

impl<O> Encode for SignedProposal<O> {
    fn encode(&self, sink: &mut impl Encoder) {
        (&self.pre_prepare, &self.entry).encode(sink);
    }
}

impl<A: Encode> Encode for Reply<A> {
    fn encode(&self, sink: &mut impl Encoder) {
        (5, self.view, (self.client, self.timestamp), &self.result).encode(sink);
    }
}

impl Encode for Checkpoint {
    fn encode(&self, sink: &mut impl Encoder) {
        (6, self.number, self.digest).encode(sink);
    }
}

impl Encode for Status {
    fn encode(&self, sink: &mut impl Encoder) {
        (7, (self.view, u64::from(self.is_active)), self.stable, self.executed).encode(sink);
    }
}

impl<S: Service> Canonical for Message<S> {
    fn canonical(&self, digest: &mut protocol::Digest) {
        match self {
            Self::Request(request) => (1, request).encode(digest),
            Self::PrePrepare(proposed) => (2, proposed).encode(digest),
            Self::Prepare(prepare) => (3, prepare).encode(digest),
            Self::Commit(commit) => (4, commit).encode(digest),
            Self::Reply(reply) => (5, reply).encode(digest),
            Self::Checkpoint(checkpoint) => (6, checkpoint).encode(digest),
            Self::ViewChange(view_change) => (7, view_change).encode(digest),
            Self::NewView(new_view) => (8, new_view).encode(digest),
            Self::Status(status) => (9, status).encode(digest),
            Self::State(stable, state) => (10, stable, state).encode(digest),
        }
    }
}
