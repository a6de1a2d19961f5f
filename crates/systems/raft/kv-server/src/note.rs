//! Notes: typed records of what a node did and why, from which the event log is written.

use kv_store::{Answer, ClientNote, ReadMode, Request, Serial, ShortString};
use protocol::NodeId;
use raft::Index;

/// An action of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// An action of a server's Raft layer.
    Raft(raft::Note),
    /// An action of a server's key-value layer.
    Server(ServerNote),
    /// An action of a client.
    Client(ClientNote),
}

/// An action of a server's key-value layer.
#[expect(missing_docs, reason = "each variant documents its fields")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerNote {
    /// Appended a request to the log.
    Accepted { request: Request, index: Index },
    /// Redirected a client, because this server is not the leader (thesis §6.2).
    Redirected { client: NodeId, leader: Option<NodeId> },
    /// Rejected a request during a leadership transfer (thesis §3.10).
    Transferring { client: NodeId },
    /// Applied an entry (Raft §5.3).
    Applied { index: Index, request: Option<Request> },
    /// Skipped an entry, because it is a duplicate or its session has expired (thesis §6.3).
    Filtered { request: Request, index: Index, answer: Answer },
    /// Replied to a client after applying its request (Raft figure 2).
    Answered { request: Request, answer: Answer },
    /// Served a read without a log entry, with entries up to `index` applied (thesis §6.4).
    Read { client: NodeId, serial: Serial, key: ShortString, mode: ReadMode, index: Index },
    /// Replied that the outcome of a request is unknown.
    GaveUp { client: NodeId, index: Index },
}

impl From<raft::Note> for Note {
    fn from(note: raft::Note) -> Self {
        Self::Raft(note)
    }
}

impl From<ClientNote> for Note {
    fn from(note: ClientNote) -> Self {
        Self::Client(note)
    }
}
