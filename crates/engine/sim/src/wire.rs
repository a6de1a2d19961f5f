//! Sends messages: draws their latency, and whether they are lost or duplicated.

use protocol::{Canonical, Micros, NodeId};

use crate::delay::Delay;
use crate::event_queue::Scheduled;
use crate::packet::{Packet, PacketId, PacketState};
use crate::random::{Purpose, draw, up_to};
use crate::system::{Event, LossReason, MessageOf, System};
use crate::world::World;

impl<S: System> World<S> {
    pub(crate) fn transmit(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: MessageOf<S>,
        events: &mut Vec<Event<S::Node>>,
    ) {
        let link = usize::from(from.0) * self.hosts.len() + usize::from(to.0);
        self.sent[link] += 1;
        let id = PacketId::new(from, to, self.sent[link]);
        self.digest.word(id.packed());
        message.canonical(&mut self.digest);
        if !self.join_stream(id) {
            events.push(Event::Lost { packet: id, reason: LossReason::Broken });
            return;
        }
        if self.packets.has_backlog(from, to) && self.packets.len() >= Self::PACKETS_MAX {
            events.push(Event::Lost { packet: id, reason: LossReason::Overflow });
            if self.is_stream(from, to) {
                self.break_stream(from, to, events);
            }
            return;
        }
        let duplicate = self.draw_duplicate(id);
        // A duplicated message breaks its stream, and is lost.
        if duplicate.is_some() && self.is_stream(from, to) {
            self.put_in_flight(id, message, Micros(0), events);
            self.mark_lost(id);
            return;
        }
        let copy = duplicate.map(|extra| (extra, message.clone()));
        self.put_in_flight(id, message, Micros(0), events);
        if let Some((extra, message)) = copy {
            self.put_in_flight(id.with_copy(1), message, extra, events);
        }
    }

    /// How much later a copy of this message arrives, if there is one.
    fn draw_duplicate(&self, id: PacketId) -> Option<Micros> {
        let (permille, extra) = self.active_faults.duplication?;
        let bits = |purpose| draw(self.setup.seed, purpose, id.packed(), 0);
        let duplicate = up_to(999, bits(Purpose::Duplicate)) < u64::from(permille);
        duplicate.then(|| Micros(extra.draw(bits(Purpose::DuplicateDelay))))
    }

    /// Puts a message in flight, with `extra` added to its latency.
    pub(crate) fn put_in_flight(
        &mut self,
        id: PacketId,
        message: MessageOf<S>,
        extra: Micros,
        events: &mut Vec<Event<S::Node>>,
    ) {
        let seed = self.setup.seed;
        let delay = self.delay(id);
        let delay_us = delay.draw(draw(seed, Purpose::Delay, id.packed(), 0));
        let due = Micros(self.now.0 + delay_us + extra.0);
        let loss = u64::from(self.setup.network.loss_permille);
        let will_be_lost = loss > 0 && up_to(999, draw(seed, Purpose::Loss, id.packed(), 0)) < loss
            || self.is_selectively_lost(id, &message);
        let due = self.push_to_stream(id, due);
        let state = PacketState::InFlight;
        let packet = Packet { message, sent: self.now, due, will_be_lost, state };
        self.packets.insert(id, packet);
        self.queue.push(due, Scheduled::Deliver(id));
        events.push(Event::Sent(id));
    }

    pub(crate) fn delay(&self, id: PacketId) -> Delay {
        let default = self.setup.network.delay;
        if self.fault_free {
            return default;
        }
        let delay = self.active_faults.delay(id.from(), id.to()).unwrap_or(default);
        delay.scaled(self.active_faults.slowdown(id.from(), id.to()))
    }

    fn is_selectively_lost(&self, id: PacketId, message: &MessageOf<S>) -> bool {
        if self.active_faults.selective_losses.is_empty() {
            return false;
        }
        let permille = self.active_faults.loss_permille(S::kind(message), id.from(), id.to());
        let bits = draw(self.setup.seed, Purpose::KindLoss, id.packed(), 0);
        up_to(999, bits) < u64::from(permille)
    }
}
