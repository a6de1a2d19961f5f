//! Notes: structured log events that record what a node did, for captions, traces and invariants.

use fenced_storage::{Outcome, Write};
use protocol::{Micros, NodeId};

use crate::bytes::Bytes;
use crate::client::EndReason;
use crate::keyspace::Entry;
use crate::reply::Reply;

/// A note of any node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// A note of a server.
    Server(ServerNote),
    /// A note of a Sentinel.
    Sentinel(SentinelNote),
    /// A note of a client.
    Client(ClientNote),
    /// The storage accepted or rejected a write.
    Storage(Write, Outcome),
}

/// A note of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerNote {
    /// The server created the lock key.
    Granted(Entry),
    /// The server refused this client, because the lock key exists.
    Denied(NodeId, Entry),
    /// A command changed or deleted the lock key.
    Changed {
        /// The sender.
        client: NodeId,
        /// The entry before.
        old: Entry,
        /// The entry after.
        new: Option<Entry>,
        /// Whether the command compared the token.
        compared: bool,
        /// Whether the user typed the command.
        from_console: bool,
    },
    /// A script of this client found another token, and changed nothing.
    TokenMismatch(NodeId, Entry),
    /// The lock key expired.
    Expired(Entry),
    /// The server issued a fencing token to this client.
    FenceIssued(NodeId, u64),
    /// The server rejected a write of this client with this error.
    Rejected(NodeId, &'static str),
    /// The server replied to this client's `WAIT` with the number of replicas that acknowledged.
    Waited(NodeId, u64),
    /// The master's stream set or deleted the lock key.
    Replicated(Option<Entry>),
    /// The server became a replica of this master, or was promoted (`None`).
    RoleChanged(Option<NodeId>),
    /// The server replaced its dataset with the master's.
    Resynced {
        /// The master.
        master: NodeId,
        /// How many local writes the master does not have.
        discarded: u64,
    },
    /// The server dropped a replica that stopped acknowledging.
    ReplicaDropped(NodeId),
    /// The server restarted.
    Restarted {
        /// How many keys the server recovered.
        keys: u64,
        /// How long the server refuses connections.
        delay: Option<Micros>,
    },
    /// The restart delay ended.
    DelayEnded,
}

/// A note of a Sentinel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SentinelNote {
    /// This master is subjectively down.
    Sdown(NodeId),
    /// This master replies again.
    Reachable(NodeId),
    /// This master is objectively down, as reported by this many Sentinels.
    Odown(NodeId, u64),
    /// The Sentinel asks for votes in this epoch.
    Campaigned(u64),
    /// The Sentinel voted in this epoch for this candidate.
    Voted(u64, NodeId),
    /// The Sentinel won this epoch and promotes this replica, if it can reach one.
    Elected(u64, Option<NodeId>),
    /// The failover of this epoch timed out.
    Aborted(u64),
    /// The Sentinel adopted the configuration of this epoch, with this master.
    Switched(u64, NodeId),
}

/// A note of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientNote {
    /// The client starts the attempt with this number and this token.
    Attempting(u64, Bytes),
    /// The client holds the lock.
    Acquired {
        /// The number of servers that granted the lock.
        servers: u64,
        /// The validity time.
        validity: Micros,
        /// The fencing token.
        fence: Option<u64>,
    },
    /// The client requests an extension.
    Extending,
    /// The client holds the lock for this much longer.
    Extended(Micros),
    /// The extension got too few confirmations. The old validity time still applies.
    NotExtended,
    /// The client writes to the storage, with this fencing token.
    Writing(Option<u64>),
    /// The worker has finished the attempt.
    Ended(EndReason),
    /// A Sentinel named a new master.
    Redirected(NodeId),
    /// The console printed the reply to this command.
    Printed(Vec<Bytes>, Reply),
}

impl From<ServerNote> for Note {
    fn from(note: ServerNote) -> Self {
        Self::Server(note)
    }
}

impl From<SentinelNote> for Note {
    fn from(note: SentinelNote) -> Self {
        Self::Sentinel(note)
    }
}

impl From<ClientNote> for Note {
    fn from(note: ClientNote) -> Self {
        Self::Client(note)
    }
}
