//! Messages between servers and clients.

use std::rc::Rc;

use protocol::{Canonical, Digest};
use zab::{Connection, Epoch, Zxid};

use crate::op::{Op, Outcome, WatchEvent, digest_outcome};
use crate::tree::{SessionId, Tree};
use crate::txn::{Cxid, Transaction};

/// Zab messages with the transactions and snapshots of ZooKeeper.
pub type ZabMessage = zab::Message<Transaction, Rc<Tree>>;

/// Any message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Between servers: Zab.
    Zab(ZabMessage),
    /// Between a leader and a learner: everything else, in the order of their stream.
    Between {
        /// The epoch. Messages of other epochs are ignored.
        epoch: Epoch,
        /// The packet.
        packet: Between,
    },
    /// From a client.
    ToServer {
        /// The client's connection.
        connection: Connection,
        /// The packet.
        packet: ToServer,
    },
    /// To a client.
    ToClient {
        /// The client's connection.
        connection: Connection,
        /// The packet.
        packet: ToClient,
    },
}

/// Packets about clients, between a learner and its leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Between {
    /// REQUEST: a write.
    Request(Request),
    /// SYNC: asks for an answer after everything that is committed by now.
    Sync {
        /// The session.
        session: SessionId,
        /// Number of the request.
        cxid: Cxid,
    },
    /// Answer to SYNC: everything committed by then was sent before this.
    Synced {
        /// The session.
        session: SessionId,
        /// Number of the request.
        cxid: Cxid,
    },
    /// REVALIDATE: a client has connected with this session.
    Revalidate {
        /// The session.
        session: SessionId,
    },
    /// Answer to REVALIDATE.
    Revalidated {
        /// The session.
        session: SessionId,
        /// Its timeout, or none if it has expired.
        timeout_ms: Option<u64>,
    },
    /// Answer to PING: these sessions were active.
    Touch(Rc<[SessionId]>),
}

/// A write on its way to the leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The session.
    pub session: SessionId,
    /// Number of the request.
    pub cxid: Cxid,
    /// The request.
    pub kind: RequestKind,
}

/// A request to the leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RequestKind {
    /// A new session.
    CreateSession {
        /// Its timeout.
        timeout_ms: u64,
    },
    /// A write of a client.
    Write(Rc<Op>),
}

/// Packets from a client to a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ToServer {
    /// A request to connect (`ConnectRequest`).
    Connect {
        /// Its session and password, or none for a new session.
        session: Option<(SessionId, Password)>,
        /// The timeout that it asks for.
        timeout_ms: u64,
        /// The client has seen all transactions up to this one.
        last_zxid: Zxid,
    },
    /// A request.
    Request {
        /// Number of the request.
        cxid: Cxid,
        /// The operation.
        op: Rc<Op>,
    },
    /// A heartbeat.
    Ping,
    /// The client closes the connection.
    Close,
}

/// Packets from a server to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ToClient {
    /// Answer to a request to connect (`ConnectResponse`).
    Connected {
        /// Session, password and timeout, or none if the session has ended.
        session: Option<(SessionId, Password, u64)>,
    },
    /// The answer to a request.
    Reply {
        /// Number of the request.
        cxid: Cxid,
        /// The server had applied all transactions up to this one.
        zxid: Zxid,
        /// The result.
        outcome: Outcome,
    },
    /// A watch event.
    Notify(WatchEvent),
    /// Answer to a ping.
    Pong,
    /// The server closes the connection, or refuses to serve.
    Close,
}

/// Proves that a client owns a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Password(pub u64);

impl Password {
    /// The password of a session. Every server can compute it, and no client can guess it
    /// (`ZooKeeperServer.generatePasswd`).
    pub const fn generate(session: SessionId) -> Self {
        let mixed = (session.0 ^ 0xb341_5c00_ba5e).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        Self(mixed ^ (mixed >> 29))
    }
}

impl Message {
    /// Its kind, as one short word.
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Zab(message) => message.kind(),
            Self::Between { packet, .. } => match packet {
                Between::Request(_) => "forward",
                Between::Sync { .. } | Between::Synced { .. } => "sync",
                Between::Revalidate { .. } | Between::Revalidated { .. } => "revalidate",
                Between::Touch(_) => "touch",
            },
            Self::ToServer { packet, .. } => match packet {
                ToServer::Connect { .. } => "connect",
                ToServer::Request { .. } => "request",
                ToServer::Ping => "heartbeat",
                ToServer::Close => "hangup",
            },
            Self::ToClient { packet, .. } => match packet {
                ToClient::Connected { .. } => "connect",
                ToClient::Reply { .. } => "reply",
                ToClient::Notify(_) => "watch",
                ToClient::Pong => "heartbeat",
                ToClient::Close => "hangup",
            },
        }
    }

    /// All kinds.
    pub const KINDS: &[&str] = &[
        "notification",
        "followerinfo",
        "ackepoch",
        "ack",
        "pong",
        "close",
        "leaderinfo",
        "diff",
        "trunc",
        "snap",
        "proposal",
        "commit",
        "inform",
        "newleader",
        "uptodate",
        "ping",
        "forward",
        "sync",
        "revalidate",
        "touch",
        "connect",
        "request",
        "heartbeat",
        "hangup",
        "reply",
        "watch",
    ];
}

impl From<ZabMessage> for Message {
    fn from(message: ZabMessage) -> Self {
        Self::Zab(message)
    }
}

impl Canonical for Request {
    fn canonical(&self, digest: &mut Digest) {
        self.session.canonical(digest);
        self.cxid.canonical(digest);
        match &self.kind {
            RequestKind::CreateSession { timeout_ms } => {
                digest.word(1);
                digest.word(*timeout_ms);
            }
            RequestKind::Write(op) => {
                digest.word(2);
                op.canonical(digest);
            }
        }
    }
}

impl Canonical for Between {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Request(request) => {
                digest.word(1);
                request.canonical(digest);
            }
            Self::Sync { session, cxid } => {
                digest.word(2);
                session.canonical(digest);
                cxid.canonical(digest);
            }
            Self::Synced { session, cxid } => {
                digest.word(3);
                session.canonical(digest);
                cxid.canonical(digest);
            }
            Self::Revalidate { session } => {
                digest.word(4);
                session.canonical(digest);
            }
            Self::Revalidated { session, timeout_ms } => {
                digest.word(5);
                session.canonical(digest);
                digest.word(timeout_ms.map_or(0, |ms| ms + 1));
            }
            Self::Touch(sessions) => {
                digest.word(6);
                digest.word(sessions.len() as u64);
                sessions.iter().for_each(|session| session.canonical(digest));
            }
        }
    }
}

impl Canonical for ToServer {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Connect { session, timeout_ms, last_zxid } => {
                digest.word(1);
                let (session, password) = session.unwrap_or((SessionId(0), Password(0)));
                session.canonical(digest);
                digest.word(password.0);
                digest.word(*timeout_ms);
                last_zxid.canonical(digest);
            }
            Self::Request { cxid, op } => {
                digest.word(2);
                cxid.canonical(digest);
                op.canonical(digest);
            }
            Self::Ping => digest.word(3),
            Self::Close => digest.word(4),
        }
    }
}

impl Canonical for ToClient {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Connected { session } => {
                digest.word(1);
                let (session, password, ms) = session.unwrap_or((SessionId(0), Password(0), 0));
                session.canonical(digest);
                digest.word(password.0);
                digest.word(ms);
            }
            Self::Reply { cxid, zxid, outcome } => {
                digest.word(2);
                cxid.canonical(digest);
                zxid.canonical(digest);
                digest_outcome(outcome, digest);
            }
            Self::Notify(event) => {
                digest.word(3);
                event.canonical(digest);
            }
            Self::Pong => digest.word(4),
            Self::Close => digest.word(5),
        }
    }
}

impl Canonical for Message {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Zab(message) => {
                digest.word(1);
                message.canonical(digest);
            }
            Self::Between { epoch, packet } => {
                digest.word(2);
                epoch.canonical(digest);
                packet.canonical(digest);
            }
            Self::ToServer { connection, packet } => {
                digest.word(3);
                connection.canonical(digest);
                packet.canonical(digest);
            }
            Self::ToClient { connection, packet } => {
                digest.word(4);
                connection.canonical(digest);
                packet.canonical(digest);
            }
        }
    }
}
