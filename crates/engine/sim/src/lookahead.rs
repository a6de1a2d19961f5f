//! Undoes a look-ahead. To find the next due step, the world moves arrivals into the queues at
//! which they will wait. If the user picks an earlier step instead, they must go back.
//!
//! Invariant: what a step does depends on the steps before it, and never on how far the world
//! looked ahead between them.

use protocol::Micros;

use crate::event_queue::Scheduled;
use crate::packet::PacketState;
use crate::system::System;
use crate::world::World;

impl<S: System> World<S> {
    /// Moves everything after `now` back to the event queue, because a step happens now.
    pub(crate) fn undo_lookahead(&mut self, now: Micros) {
        self.undo_cpu_lookahead(now);
        self.undo_clog_lookahead(now);
        self.undo_stream_lookahead(now);
        self.undo_backlog_lookahead(now);
    }

    /// Like [`Self::undo_cpu_lookahead`], for clogs.
    fn undo_clog_lookahead(&mut self, now: Micros) {
        while let Some(id) = self.clogged.back().copied() {
            match self.packets.get_mut(id).filter(|packet| packet.state == PacketState::Waiting) {
                Some(packet) if packet.due <= now => return,
                Some(packet) => {
                    packet.state = PacketState::InFlight;
                    self.queue.push(packet.due, Scheduled::Deliver(id));
                }
                None => {}
            }
            self.clogged.pop_back_if(|_| true);
        }
    }

    /// Like [`Self::undo_cpu_lookahead`], for the backlogs of paused hosts.
    fn undo_backlog_lookahead(&mut self, now: Micros) {
        for node in self.hosts.ids() {
            while let Some(bits) = self.hosts[node].backlog.back().copied() {
                let due = Scheduled::unpacked(bits);
                let Some(later) = self.arrival_time(due).filter(|later| now < *later) else {
                    break;
                };
                if let Scheduled::Deliver(id) = due {
                    self.set_state(id, PacketState::InFlight);
                }
                self.queue.push(later, due);
                self.hosts[node].backlog.pop_back_if(|_| true);
            }
        }
    }

    /// The arrival time of a backlog item. `None` for a start, or if the item no longer exists.
    fn arrival_time(&self, due: Scheduled) -> Option<Micros> {
        let host = &self.hosts[due.node()];
        match due {
            Scheduled::Start(_) => None,
            Scheduled::Deliver(id) => {
                let packet = self.packets.get(id)?;
                (packet.state == PacketState::Waiting).then_some(packet.due)
            }
            Scheduled::Sync(_) => Some(host.syncing?.due),
            Scheduled::Expire(_, generation) => {
                Some(host.timers.iter().find(|armed| armed.generation == generation)?.due)
            }
            Scheduled::DetectDisconnect(endpoint, peer) => self.disconnect_due(endpoint, peer),
        }
    }
}
