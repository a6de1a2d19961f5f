//! The messages between servers and clients.

use std::rc::Rc;

use kv_store::{Outcome, ReadMode, Request, Serial, ShortString};
use protocol::{Canonical, Digest};

/// A message on the network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A Raft message between two servers.
    Raft(raft::Message<Request>),
    /// A client's request that goes through the log.
    Request(Request),
    /// A client's read that bypasses the log (thesis §6.4).
    Read {
        /// The serial number of the request.
        serial: Serial,
        /// The key to read.
        key: ShortString,
        /// The read mode.
        mode: ReadMode,
    },
    /// A server's reply to a client.
    Reply {
        /// The serial number of the request.
        serial: Serial,
        /// The result.
        outcome: Outcome,
    },
}

impl From<raft::Message<Request>> for Message {
    fn from(message: raft::Message<Request>) -> Self {
        Self::Raft(message)
    }
}

impl From<kv_store::Message> for Message {
    fn from(message: kv_store::Message) -> Self {
        match message {
            kv_store::Message::Request(request) => Self::Request(request),
            kv_store::Message::Read { serial, key, mode } => Self::Read { serial, key, mode },
            kv_store::Message::Reply { serial, outcome } => Self::Reply { serial, outcome },
        }
    }
}

impl Canonical for Message {
    fn canonical(&self, digest: &mut Digest) {
        let message = match *self {
            Self::Raft(ref message) => return digest.variant(1, message),
            Self::Request(ref request) => kv_store::Message::Request(Rc::clone(request)),
            Self::Read { serial, key, mode } => kv_store::Message::Read { serial, key, mode },
            Self::Reply { serial, outcome } => kv_store::Message::Reply { serial, outcome },
        };
        message.canonical(digest);
    }
}
