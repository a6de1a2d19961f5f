//! The messages between clients and replicas. Each is signed by the node that it is from (4).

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
    /// A client asks for an operation, or a backup relays that to the primary (4.1).
    Request(Rc<Signed<Request<S::Operation>>>),
    /// The primary proposes a request under a sequence number (4.2).
    PrePrepare(SignedProposal<S::Operation>),
    /// A backup has accepted this proposal (4.2).
    Prepare(Signed<Prepare>),
    /// The proposal is prepared at this replica (4.2).
    Commit(Signed<Commit>),
    /// A replica answers a client (4.1).
    Reply(Signed<Reply<S::Output>>),
    /// A replica has taken a checkpoint (4.3).
    Checkpoint(Signed<Checkpoint>),
    /// A replica wants to move to the next view (4.4).
    ViewChange(Rc<Signed<ViewChange<S::Operation>>>),
    /// The primary of a view begins it (4.4).
    NewView(Rc<Signed<NewView<S::Operation>>>),
    /// A replica makes no progress, and says how far it is.
    Status(Signed<Status>),
    /// The answer to one that is behind the last stable checkpoint: the proof of that, and the
    /// state (4.3). The proof is signed, so the message need not be.
    State(Rc<StableCheckpoint>, Rc<State<S>>),
}

/// A request. The client is the one that has signed it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request<O> {
    /// Its id, for display.
    pub id: RequestId,
    /// Grows from request to request of a client.
    pub timestamp: Timestamp,
    /// What the client wants.
    pub operation: O,
}

/// What is executed under one sequence number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry<O> {
    /// The request.
    pub request: Rc<Signed<Request<O>>>,
    /// The time at which it is executed, which the primary has chosen for all replicas (4.6).
    pub time: Micros,
}

/// A place in the order of requests, and the digest of the entry that is proposed for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    /// The view.
    pub view: View,
    /// The sequence number.
    pub number: SeqNo,
    /// The digest of the entry, or [`Digest::NULL`].
    pub digest: Digest,
}

/// The primary proposes this.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PrePrepare(pub Proposal);

/// A backup has accepted this.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Prepare(pub Proposal);

/// This is prepared at a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Commit(pub Proposal);

/// A pre-prepare message and the entry that it is about.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SignedProposal<O> {
    /// The signed part.
    pub pre_prepare: Signed<PrePrepare>,
    /// The entry. None for a null request (4.4).
    pub entry: Option<Rc<Entry<O>>>,
}

/// A reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reply<A> {
    /// The id of the request, for display.
    pub id: RequestId,
    /// The view of the replica, by which the client knows the primary.
    pub view: View,
    /// The client.
    pub client: NodeId,
    /// The timestamp of its request.
    pub timestamp: Timestamp,
    /// The answer of the service.
    pub result: A,
}

/// The digest of a state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Checkpoint {
    /// The sequence number of the last request that is in it.
    pub number: SeqNo,
    /// Its digest.
    pub digest: Digest,
}

/// How far a replica is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Status {
    /// Its view, or the one that it wants to move to.
    pub view: View,
    /// Has this view begun for it?
    pub is_active: bool,
    /// Its last stable checkpoint.
    pub stable: SeqNo,
    /// The last request that it has executed.
    pub executed: SeqNo,
}

impl<O> Entry<O> {
    /// The digest by which PRE-PREPARE, PREPARE and COMMIT refer to it.
    pub(crate) fn digest(&self) -> Digest {
        Digest::of_request(self.request.id, self)
    }
}

impl<O> SignedProposal<O> {
    /// The place and the digest.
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
