//! The messages between clients, servers, Sentinels and the storage.

use fenced_storage::{Outcome, Write};
use protocol::NodeId;

use crate::bytes::Bytes;
use crate::keyspace::Change;
use crate::reply::Reply;
use crate::server::Dataset;

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A client's command, with its arguments.
    Command(CommandId, Vec<Bytes>),
    /// The server's reply.
    Reply(CommandId, Reply),
    /// A client's write to the storage.
    Write(Write),
    /// The reply to a write to the storage.
    Written(Write, Outcome),

    /// A replica asks for a full resynchronisation.
    Sync,
    /// The master's whole dataset.
    FullResync(Dataset),
    /// The effects of one command. Without any, it is the master's heartbeat.
    Replicate {
        /// The effects.
        changes: Vec<Change>,
        /// The master's replication ID.
        id: u64,
    },
    /// A replica has applied everything up to this offset.
    Ack(u64),
    /// A server refuses or drops a replica.
    Disconnect,

    /// A Sentinel's `PING` and `INFO` in one.
    Ping,
    /// The reply to [`Self::Ping`] and [`Self::ReplicaOf`]; `None` if the connection is refused.
    Pong(Option<Info>),
    /// A Sentinel gives a server a new master, or none to promote it.
    ReplicaOf(Option<NodeId>),
    /// A Sentinel announces its configuration.
    Hello {
        /// The master.
        master: NodeId,
        /// The epoch of the failover that promoted it.
        config_epoch: u64,
        /// The highest epoch that the sender knows.
        current_epoch: u64,
    },
    /// The reply to [`Self::Hello`].
    HelloReply,
    /// `SENTINEL is-master-down-by-addr`.
    IsMasterDown {
        /// The master in question.
        master: NodeId,
        /// The epoch in which the sender asks for a vote, if it does.
        epoch: Option<u64>,
    },
    /// The reply to [`Self::IsMasterDown`].
    MasterState {
        /// The master in question.
        master: NodeId,
        /// Whether the sender considers it down.
        is_down: bool,
        /// The sender's latest vote, if it was asked for one: the epoch and the candidate.
        vote: Option<(u64, NodeId)>,
    },
    /// `SENTINEL get-master-addr-by-name`, from a client.
    GetMaster,
    /// The reply to [`Self::GetMaster`].
    Master(NodeId),
}

/// Matches a reply to its command. A real client does that by their order on the connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CommandId {
    /// Why the client sent the command.
    pub purpose: Purpose,
    /// The client's number for it.
    pub serial: u64,
}

/// Why a client sent a command. It has no effect on what the server does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Purpose {
    /// `SET lock token NX PX ttl`.
    Acquire,
    /// `INCR fence`.
    Fence,
    /// `WAIT`.
    Wait,
    /// Compare and extend.
    Extend,
    /// The `GET` of [`Bug::GetThenDel`](crate::Bug::GetThenDel).
    Check,
    /// Compare and delete, or the `DEL` of an injected bug.
    Release,
    /// The user typed it.
    Console,
}

/// The replication state that a server reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Info {
    /// The server's master, or `None` if the server is a master.
    pub master: Option<NodeId>,
    /// The replication offset.
    pub offset: u64,
}
