//! Asynchronous replication, on the master and on the replica. Every connection starts with a full
//! resynchronisation.

use protocol::{Effects, Micros, NodeId, NodeSet, Now};

use super::{Dataset, Server};
use crate::keyspace::Change;
use crate::message::Message;
use crate::node::{Node, Record};
use crate::note::ServerNote;

/// A replica with this many unacknowledged messages is dropped. This models `repl-timeout` and the
/// output buffer limit.
const UNACKNOWLEDGED_MAX: u8 = 60;

/// A replica's link to its master.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Upstream {
    /// The replica connects at the next ping interval.
    Down,
    /// The replica waits for the dataset.
    Syncing,
    /// The replica receives the master's writes.
    Up,
}

/// A master's view of a replica.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Replica {
    /// The last acknowledged offset, and when it arrived.
    pub(super) acknowledged: Option<(u64, Micros)>,
    unacknowledged: u8,
}

impl Server {
    /// The server's master, or `None` if the server is a master.
    pub fn master(&self) -> Option<NodeId> {
        self.upstream.map(|(master, _)| master)
    }

    /// The replicas that have acknowledged within `min-replicas-max-lag`.
    pub fn good_replicas(&self, now: Now) -> NodeSet {
        let is_recent = |(_, at): (u64, Micros)| now.monotonic.0 <= at.0 + self.config.max_lag.0;
        let good = self.replicas.iter().filter(|(_, it)| it.acknowledged.is_some_and(is_recent));
        good.map(|(id, _)| id).collect()
    }

    /// `REPLICAOF`. The old data stays until the new master's arrives.
    pub(super) fn set_master(&mut self, master: Option<NodeId>, out: &mut impl Effects<Node>) {
        if master == self.master() {
            return;
        }
        self.upstream = master.map(|master| (master, Upstream::Down));
        self.replication_id += 1;
        self.config_write = out.persist(Record::Master(master.unwrap_or(self.id)));
        out.note(ServerNote::RoleChanged(master).into());
        for replica in std::mem::take(&mut self.replicas).keys() {
            self.send(replica, Message::Disconnect, out);
        }
        self.unblock_waiters(out);
        self.connect(out);
    }

    pub(super) fn on_closed(&mut self, peer: NodeId) {
        self.replicas.remove(peer);
        if self.master() == Some(peer) {
            self.upstream = Some((peer, Upstream::Down));
        }
        self.abandon_waiters(peer);
    }

    pub(super) fn accept_replica(&mut self, replica: NodeId, out: &mut impl Effects<Node>) {
        if self.is_in_restart_delay || self.upstream.is_some() {
            return self.send(replica, Message::Disconnect, out);
        }
        self.replicas.insert(replica, Replica::default());
        self.send(replica, Message::FullResync(self.data.clone()), out);
    }

    /// Sends a write to the replicas. The reply to the client does not wait for them.
    pub(super) fn propagate(&mut self, changes: &[Change], out: &mut impl Effects<Node>) {
        for to in self.replicas.keys().collect::<NodeSet>().iter() {
            let replica = self.replicas.entry(to);
            replica.unacknowledged += 1;
            let message = if replica.unacknowledged <= UNACKNOWLEDGED_MAX {
                Message::Replicate { changes: changes.to_vec(), id: self.replication_id }
            } else {
                self.replicas.remove(to);
                out.note(ServerNote::ReplicaDropped(to).into());
                Message::Disconnect
            };
            self.send(to, message, out);
        }
    }

    pub(super) fn on_ack(
        &mut self,
        now: Now,
        from: NodeId,
        offset: u64,
        out: &mut impl Effects<Node>,
    ) {
        if let Some(replica) = self.replicas.get_mut(from) {
            replica.acknowledged = Some((offset, now.monotonic));
            replica.unacknowledged = replica.unacknowledged.saturating_sub(1);
            self.reply_to_waiters(now, None, out);
        }
    }

    pub(super) fn connect(&mut self, out: &mut impl Effects<Node>) {
        if let Some((master, Upstream::Down)) = self.upstream {
            self.upstream = Some((master, Upstream::Syncing));
            self.send(master, Message::Sync, out);
        }
    }

    /// Replaces the dataset, even with an older or an empty one.
    pub(super) fn resync(&mut self, master: NodeId, data: Dataset, out: &mut impl Effects<Node>) {
        if self.master() != Some(master) {
            return;
        }
        let discarded = self.data.history.missing_from(&data.history);
        self.upstream = Some((master, Upstream::Up));
        self.append(Record::Rewrite(data.clone()), out);
        self.data = data;
        out.note(ServerNote::Resynced { master, discarded }.into());
        self.send(master, Message::Ack(self.data.history.offset()), out);
    }

    pub(super) fn replicate(
        &mut self,
        master: NodeId,
        id: u64,
        changes: &[Change],
        out: &mut impl Effects<Node>,
    ) {
        if self.upstream != Some((master, Upstream::Up)) {
            return;
        }
        let old = self.data.keys.lock().cloned();
        self.commit(id, changes, out);
        if old.as_ref() != self.data.keys.lock() {
            out.note(ServerNote::Replicated(self.data.keys.lock().cloned()).into());
        }
        self.send(master, Message::Ack(self.data.history.offset()), out);
    }
}
