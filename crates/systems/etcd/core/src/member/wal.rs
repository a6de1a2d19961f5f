//! A slow write-ahead log blocks Raft.
//!
//! etcd's Raft loop waits for each fsync and sends nothing meanwhile, not even heartbeats, while
//! lease timers and client connections keep running. Here Raft blocks once a write has taken longer
//! than a tick. Faster writes run in parallel with Raft, as in the Raft thesis §10.2.1.

use std::hash::{Hash, Hasher};

use protocol::{Effects, Input, Micros, NodeId, Now, WriteId};

use super::{Member, MemberNote};
use crate::message::Message;

/// The maximum number of messages queued while Raft is blocked. Further ones are dropped.
const BACKLOG_MAX: usize = 64;

/// The sync state of a member's write-ahead log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Wal {
    synced: WriteId,
    /// The write whose fsync is awaited, and when it was issued.
    in_flight: Option<(WriteId, Micros)>,
    /// The queued messages; `Some` while Raft is blocked.
    backlog: Option<Vec<(NodeId, Message)>>,
}

impl Wal {
    pub(super) const fn is_blocked(&self) -> bool {
        self.backlog.is_some()
    }

    pub(super) fn hash_state(&self, hasher: &mut impl Hasher) {
        let Self { synced: _, in_flight, backlog } = self;
        (in_flight.map(|(_, since)| since), backlog).hash(hasher);
    }

    pub(super) fn defer(&mut self, from: NodeId, message: Message) {
        if let Some(backlog) = self.backlog.as_mut().filter(|it| it.len() < BACKLOG_MAX) {
            backlog.push((from, message));
        }
    }

    pub(super) fn on_write(&mut self, last: WriteId, now: Micros) {
        if self.synced < last {
            self.in_flight.get_or_insert((last, now));
        }
    }

    pub(super) fn on_synced(&mut self, write: WriteId) {
        self.synced = write;
        self.in_flight.take_if(|(awaited, _)| *awaited <= write);
    }
}

impl Member {
    /// Whether Raft is blocked on a slow disk.
    pub const fn is_blocked(&self) -> bool {
        self.wal.is_blocked()
    }

    pub(super) fn block_if_stalled(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let tick = self.config.raft.heartbeat;
        if !self.is_blocked()
            && self.wal.in_flight.is_some_and(|(_, since)| since.0 + tick.0 < now.0)
        {
            self.wal.backlog = Some(Vec::new());
            out.note(MemberNote::Blocked);
        }
    }

    pub(super) fn on_synced(&mut self, now: Now, write: WriteId, out: &mut impl Effects<Self>) {
        self.wal.on_synced(write);
        let backlog = if self.wal.in_flight.is_none() { self.wal.backlog.take() } else { None };
        if backlog.is_some() {
            out.note(MemberNote::Unblocked);
        }
        self.driver.step(now, Input::Synced(write), out);
        for (from, message) in backlog.into_iter().flatten() {
            self.handle_events(now.monotonic, out);
            self.receive(now, from, message, out);
        }
    }
}
