//! Messages from one role of a server to another. Each waits for the writes before it, like those
//! to other servers.

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

use protocol::WriteId;

use crate::message::Message;

/// The messages of a server to itself, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Loopback {
    waiting: VecDeque<(WriteId, Message)>,
    synced: WriteId,
}

impl Loopback {
    /// Records that every write up to and including this one is durable.
    pub(crate) const fn synced(&mut self, write: WriteId) {
        self.synced = write;
    }

    pub(crate) fn send_after(&mut self, write: WriteId, message: Message) {
        self.waiting.push_back((write, message));
    }

    /// The next message that may be delivered.
    pub(crate) fn deliver(&mut self) -> Option<Message> {
        let synced = self.synced;
        self.waiting.pop_front_if(|(write, _)| *write <= synced).map(|(_, message)| message)
    }

    /// Hashes the messages without their write ids.
    pub(crate) fn hash_state(&self, hasher: &mut impl Hasher) {
        let Self { waiting, synced: _ } = self;
        waiting.iter().for_each(|(_, message)| message.hash(hasher));
    }
}
