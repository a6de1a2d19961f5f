//! Typed notes of what servers and clients did, and why.

use protocol::NodeId;
use zab::Zxid;

use crate::code::Code;
use crate::lock::LockKind;
use crate::op::{Op, Outcome, WatchEvent};
use crate::path::Path;
use crate::tree::SessionId;
use crate::txn::{Cxid, Transaction};
use std::rc::Rc;

/// Something a node did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// A note of a server's Zab part.
    Zab(zab::Note),
    /// A note of a server's ZooKeeper part.
    Server(ServerNote),
    /// A note of a client.
    Client(ClientNote),
}

/// Something a server did.
#[expect(missing_docs, reason = "the fields are said by the line of their variant")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerNote {
    /// It does not serve, so it sends a client away.
    NotServing { client: NodeId },
    /// It is behind a client, so it sends the client away ("client must try another server").
    BehindClient { client: NodeId, last_zxid: Zxid, applied: Zxid },
    /// It asked the leader for a new session, with a timeout within bounds.
    Opening { client: NodeId, session: SessionId, requested_ms: u64, timeout_ms: u64 },
    /// It accepted a client with an existing session.
    Revalidated { client: NodeId, session: SessionId },
    /// The session that a client presented has ended.
    RevalidationFailed { client: NodeId, session: SessionId },
    /// The password is wrong.
    WrongPassword { client: NodeId, session: SessionId },
    /// It forwarded a write to its leader.
    Forwarded { session: SessionId, cxid: Cxid, leader: NodeId },
    /// As leader, it turned a write into a transaction (`PrepRequestProcessor`).
    Prepared { zxid: Zxid, txn: Transaction },
    /// As leader it received no heartbeat of a session for its timeout, rounded up to ticks.
    Expired { session: SessionId },
    /// It ended a session by its own clock, because a rule is switched off.
    ExpiredLocally { session: SessionId },
    /// It applied a transaction.
    Applied { zxid: Zxid, txn: Transaction, outcome: Outcome },
    /// It notified a client of a change that the client watches, before the client can see that
    /// change.
    Notified { client: NodeId, event: WatchEvent },
    /// It answered a read from its own tree, which may be old.
    Read { client: NodeId, cxid: Cxid, zxid: Zxid },
    /// It answered a client.
    Replied { client: NodeId, cxid: Cxid },
    /// A session has moved to another server, so it closes the client's connection here.
    SessionMoved { client: NodeId, session: SessionId },
    /// It closes a client's connection.
    Disconnected { client: NodeId },
    /// As leader, it deletes an empty container or a node whose TTL has expired
    /// (`ContainerManager`).
    Reaped { path: Path },
}

/// Something a client did.
#[expect(missing_docs, reason = "the fields are said by the line of their variant")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientNote {
    /// It asks a server to serve it.
    Connecting { server: NodeId, session: Option<SessionId> },
    /// It is served.
    Connected { server: NodeId, session: SessionId, timeout_ms: u64 },
    /// It lost its server. Its pending requests may have been done or not.
    Suspended { server: NodeId, reason: DisconnectReason },
    /// It learned that its session has ended.
    SessionExpired { session: SessionId },
    /// It abandoned its session without closing it; the session remains until its timeout.
    AbandonedSession { session: SessionId },
    /// It closed its session.
    Closed { session: SessionId },
    /// It sent a request.
    Sent { cxid: Cxid, op: Rc<Op> },
    /// It got a result. `typed` is the operation, unless a recipe asked for it.
    Completed { cxid: Cxid, outcome: Outcome, user_op: Option<Rc<Op>> },
    /// It received a watch event.
    WatchFired { watcher: Rc<str>, event: WatchEvent },
    /// It set its watches again after a reconnection (`SetWatches`).
    RestoredWatches { last_zxid: Zxid },
    /// It looks by GUID for a node that it may have created before its connection broke.
    SearchedByGuid { guid: Rc<str> },
    /// It found that node.
    FoundByGuid { path: Path },
    /// It watches this node, which is before its own, and no other.
    WatchesPredecessor { own_path: Path, predecessor: Path, lock_kind: LockKind },
    /// Its node belongs to another session, so it does not count.
    WrongOwner { path: Path },
    /// It leads or holds the lock, because no node before its own blocks it.
    StartedActing { path: Path, session: SessionId },
    /// It stops acting.
    StoppedActing { reason: Code },
    /// It left the election or the lock.
    Released { path: Path },
    /// It took an element out of a queue.
    Dequeued { path: Path, data: Rc<str> },
    /// It passed a barrier, which is gone.
    PassedBarrier { path: Path },
    /// Its group has this many members.
    Members { path: Path, count: u32 },
}

/// How a client lost its server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DisconnectReason {
    /// It received nothing for two thirds of its timeout.
    ReadTimeout,
    /// The stream broke, or either side closed it.
    Closed,
    /// The server did not accept it in time.
    ConnectTimeout,
    /// The server refused it: the server has no leader, is behind the client, or is not there.
    Refused,
}

impl From<zab::Note> for Note {
    fn from(note: zab::Note) -> Self {
        Self::Zab(note)
    }
}
