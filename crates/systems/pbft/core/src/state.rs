//! The replicated state: the service, and the bookkeeping that replicas need beside it.

use protocol::{Micros, NodeId, SortedMap};

use crate::authentication::Digest;
use crate::encode::{Encode, Encoder};
use crate::ids::{SeqNo, Timestamp};
use crate::message::Entry;
use crate::service::Service;

/// The state after some number of requests. Replicas that have executed the same requests have
/// equal ones.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State<S: Service> {
    /// The service.
    pub service: S,
    /// The last reply to each client, so that no request is executed twice (§4.1).
    pub last_replies: SortedMap<NodeId, LastReply<S::Output>>,
    /// The time of the last request (§4.6).
    pub time: Micros,
    /// The sequence number of the last request.
    pub executed: SeqNo,
}

/// The last reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LastReply<A> {
    /// The timestamp of the request.
    pub timestamp: Timestamp,
    /// The result of the operation.
    pub result: A,
}

impl<S: Service> State<S> {
    /// Whether this request, or a later one of the same client, has been executed.
    pub(crate) fn has_executed(&self, client: NodeId, timestamp: Timestamp) -> bool {
        self.last_replies.get(client).is_some_and(|last| timestamp <= last.timestamp)
    }

    /// Executes a request.
    pub(crate) fn apply(&mut self, entry: &Entry<S::Operation>) -> S::Output {
        let (client, request) = (entry.request.signer(), &**entry.request);
        // A faulty primary may choose a time in the past. All replicas correct it the same way
        // (§4.6).
        self.time = entry.time.max(Micros(self.time.0.saturating_add(1)));
        let result = self.service.apply(client, &request.operation, self.time);
        let last = LastReply { timestamp: request.timestamp, result: result.clone() };
        self.last_replies.insert(client, last);
        result
    }

    /// The digest of a checkpoint.
    pub(crate) fn digest(&self) -> Digest {
        Digest::of(self)
    }
}

impl<S: Service> Default for State<S> {
    fn default() -> Self {
        Self {
            service: S::default(),
            last_replies: SortedMap::default(),
            time: Micros(0),
            executed: SeqNo(0),
        }
    }
}

impl<A: Encode> Encode for LastReply<A> {
    fn encode(&self, sink: &mut impl Encoder) {
        (self.timestamp, &self.result).encode(sink);
    }
}

impl<S: Service> Encode for State<S> {
    fn encode(&self, sink: &mut impl Encoder) {
        (&self.service, &self.last_replies, self.time, self.executed).encode(sink);
    }
}
