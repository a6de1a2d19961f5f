//! Undoes the look-ahead for the next due step, when another step comes first.
//!
//! Invariant: what a step does depends on the steps before it, and never on how far the world
//! looked ahead between them.

use protocol::Micros;

use crate::due::Due;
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
                    self.queue.push(packet.due, Due::Deliver(id));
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
                let due = Due::unpacked(bits);
                let Some(later) = self.arrival_time(due).filter(|later| now < *later) else {
                    break;
                };
                if let Due::Deliver(id) = due {
                    self.set_state(id, PacketState::InFlight);
                }
                self.queue.push(later, due);
                self.hosts[node].backlog.pop_back_if(|_| true);
            }
        }
    }

    /// The arrival time of a backlog item. `None` for a start, or if the item no longer exists.
    fn arrival_time(&self, due: Due) -> Option<Micros> {
        let host = &self.hosts[due.node()];
        match due {
            Due::Start(_) => None,
            Due::Deliver(id) => {
                let packet = self.packets.get(id)?;
                (packet.state == PacketState::Waiting).then_some(packet.due)
            }
            Due::Sync(_) => Some(host.syncing?.due),
            Due::Expire(_, generation) => {
                Some(host.timers.iter().find(|armed| armed.generation == generation)?.due)
            }
            Due::Close(end, peer) => self.closes_at(end, peer),
        }
    }
}
