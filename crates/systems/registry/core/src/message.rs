//! The messages between nodes. Each is a separate HTTP message, so they can be lost or reordered.

use std::rc::Rc;

use crate::config::ServiceId;
use crate::listing::{Listing, Registration};

/// An instance's update to the registry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    /// Add the instance, or replace an earlier incarnation.
    Register,
    /// Renew its lease.
    Heartbeat,
    /// Remove it.
    Deregister,
}

/// The registry's response to an [`Operation`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The update was applied.
    Accepted,
    /// The instance is not registered (404).
    Unknown,
    /// This incarnation has deregistered, or a later one has registered (409).
    Outdated,
}

/// An instance's response to a request or a health check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    /// 200.
    Ok,
    /// 500: the instance is failing.
    Error,
    /// 503: the instance is still starting.
    Starting,
    /// The connection is refused: the process is stopped.
    Refused,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Instance to server: a registration, heartbeat or deregistration.
    Update(Operation, Rc<Registration>),
    /// Server to instance: the result of an update.
    UpdateReply(Operation, Rc<Registration>, Outcome),
    /// Peer to peer: an update that the sender accepted. It has no reply.
    Replicate(Operation, Rc<Registration>),
    /// Peer to peer: a restarted peer requests a copy of the registry.
    Sync,
    /// Peer to peer: the copy of the registry.
    SyncReply(Vec<Rc<Registration>>),
    /// Caller to server: a query for the instances of a service.
    Discover {
        /// Identifies the reply.
        query: u64,
        /// The service.
        service: ServiceId,
        /// For a blocking query, the caller's index. The server waits until its own index differs.
        index: Option<u64>,
    },
    /// Server to caller: the reply to this query.
    Instances(u64, Listing),
    /// Server to caller: the server has restarted, and rejects this query (503).
    NotReady(u64),
    /// Server to instance: the health check with this number.
    Check(u64),
    /// Instance to server: the result of that health check.
    CheckReply(u64, Status),
    /// Caller to instance: the attempt with this number, to the service with this name.
    Request(u64, Rc<str>),
    /// Instance to caller: the response to that attempt.
    Response(u64, Status),
    /// An etcd message between members, or between a member and a client. It needs a stream link.
    Etcd(etcd::Message),
}
