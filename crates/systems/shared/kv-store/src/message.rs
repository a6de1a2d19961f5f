//! The messages between a client and a server.

use protocol::{Canonical, Digest, NodeId};

use crate::ShortString;
use crate::machine::{Answer, SessionId};
use crate::request::{Request, Serial};

/// A message between a client and a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A request that goes through the log.
    Request(Request),
    /// A read that bypasses the log (Raft thesis §6.4).
    Read {
        /// The serial number of the request.
        serial: Serial,
        /// The key to read.
        key: ShortString,
        /// The read mode.
        mode: ReadMode,
    },
    /// A server's reply.
    Reply {
        /// The serial number of the request.
        serial: Serial,
        /// The result.
        outcome: Outcome,
    },
}

/// How a read is served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReadMode {
    /// Through the log, like a write.
    Log,
    /// By a server that has applied the log up to the commit index of its leader (thesis §6.4).
    ReadIndex,
    /// By a leader with a lease: by the clocks, no other leader can exist yet (thesis §6.4.1).
    Lease,
    /// By any server from its own state, which may be stale.
    Local,
}

/// The result of a request, as a server reports it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The request was applied, with this result.
    Applied(Answer),
    /// The value was read without a log entry.
    Read {
        /// The value; none if the key has no value.
        value: Option<ShortString>,
        /// The read mode, which may differ from the requested one.
        mode: ReadMode,
    },
    /// The server is not the leader and did nothing. It names the leader if it knows one (Raft
    /// thesis §6.2).
    NotLeader(Option<NodeId>),
    /// The server lost its leadership after appending the request, which may or may not be applied.
    Unknown,
}

impl ReadMode {
    const fn tag(self) -> u64 {
        match self {
            Self::Log => 1,
            Self::ReadIndex => 2,
            Self::Lease => 3,
            Self::Local => 4,
        }
    }
}

impl Canonical for Message {
    fn canonical(&self, digest: &mut Digest) {
        // Tags 1 and 5 onwards are reserved for the protocol's messages.
        match self {
            Self::Request(request) => {
                digest.variant(2, &(request.serial, request.operation));
                if let Some(SessionId(session)) = request.session {
                    digest.word(session);
                }
            }
            Self::Read { serial, key, mode } => digest.variant(4, &(serial, key, mode.tag())),
            Self::Reply { serial, outcome } => digest.variant(3, &(serial, outcome)),
        }
    }
}

impl Canonical for Outcome {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Applied(answer) => digest.variant(1, answer),
            Self::NotLeader(leader) => {
                digest.word(2);
                digest.word(leader.map_or(0, |node| u64::from(node.0) + 1));
            }
            Self::Read { value, mode } => {
                digest.word(4);
                digest.word(mode.tag());
                if let Some(value) = value {
                    value.canonical(digest);
                }
            }
            Self::Unknown => digest.word(3),
        }
    }
}
