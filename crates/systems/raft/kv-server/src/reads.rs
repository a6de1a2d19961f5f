//! Serves reads that bypass the log (thesis §6.4).

use kv_store::{Outcome, ReadMode, Serial, ShortString};
use protocol::{Effects, NodeId, Now};
use raft::ReadId;

use crate::message::Message;
use crate::node::Node;
use crate::note::{Note, ServerNote};
use crate::server::Server;

/// A read that a client waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PendingRead {
    pub(crate) client: NodeId,
    pub(crate) serial: Serial,
    pub(crate) key: ShortString,
}

impl PendingRead {
    /// A unique id, because no client uses a serial number twice, even after a crash.
    fn id(self) -> ReadId {
        ReadId(u64::from(self.client.0) << 32 | u64::from(self.serial.0))
    }

    /// Redirects the client, which can safely retry the read.
    pub(crate) fn refuse(self, leader: Option<NodeId>, out: &mut impl Effects<Node>) {
        let Self { client, serial, key: _ } = self;
        out.note(Note::Server(ServerNote::Redirected { client, leader }));
        out.send_immediately(
            client,
            Message::Reply { serial, outcome: Outcome::NotLeader(leader) },
        );
    }
}

impl Server {
    /// Serves a read now or as soon as it is allowed, or redirects the client.
    pub(crate) fn read(
        &mut self,
        now: Now,
        pending: PendingRead,
        mode: ReadMode,
        out: &mut impl Effects<Node>,
    ) {
        match mode {
            ReadMode::Local => self.serve_read(pending, mode, out),
            ReadMode::Lease if self.raft().has_lease(now) => self.serve_read(pending, mode, out),
            ReadMode::Lease if !self.raft().is_leader() => {
                pending.refuse(self.raft().leader(), out);
            }
            // Without a lease, a leader falls back to ReadIndex. Log reads arrive as ordinary
            // requests.
            ReadMode::Lease | ReadMode::ReadIndex | ReadMode::Log => {
                self.driver.read(now, pending.id(), pending, out);
                self.handle_events(out);
            }
        }
    }

    pub(crate) fn serve_read(
        &self,
        read: PendingRead,
        mode: ReadMode,
        out: &mut impl Effects<Node>,
    ) {
        let PendingRead { client, serial, key } = read;
        let index = self.applied();
        out.note(Note::Server(ServerNote::Read { client, serial, key, mode, index }));
        let value = self.machine().read(key);
        // Applied entries are committed, so the reply need not wait for this disk.
        out.send_immediately(
            client,
            Message::Reply { serial, outcome: Outcome::Read { value, mode } },
        );
    }

    /// Rejects all pending reads after losing leadership.
    pub(crate) fn refuse_reads(&mut self, out: &mut impl Effects<Node>) {
        let reads: Vec<PendingRead> = self.driver.reads().map(|(_, read)| *read).collect();
        for read in reads {
            self.driver.cancel_read(read.id());
            read.refuse(None, out);
        }
    }
}
