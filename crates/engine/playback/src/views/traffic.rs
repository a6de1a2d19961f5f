//! The messages of a scene. A backlog is listed as a few messages and a count, so that the cost and
//! the size of a frame do not depend on how long a fault has lasted.

use run_format::ClockMode;
use scene::geometry::elapsed;
use scene::{Backlog, Delivery, Dropped, Packet};
use sim::{LinkSample, PacketId, PacketState, World, fault_syntax};
use system_api::{Cluster, Message};

use super::Picture;

/// The most queued messages that are listed for a link while the clock runs.
const QUEUED_MAX: usize = 5;
/// A dropped message leaves its mark for this many times its latency.
const DROP_MARK_LATENCIES: u64 = 3;

impl Picture<'_> {
    /// The messages to draw, and the counts of the others.
    pub(super) fn traffic(&self) -> (Vec<Packet>, Vec<Backlog>) {
        if self.world.is_whiteboard() {
            return (self.flights(), Vec::new());
        }
        // With a stopped clock, the user chooses among the messages that wait.
        let queued_max = if self.clock == ClockMode::Stopped { usize::MAX } else { QUEUED_MAX };
        let (mut packets, mut backlogs) = (Vec::new(), Vec::new());
        for sample in self.world.link_samples() {
            let mut queued = 0;
            for (id, packet) in &sample.packets {
                let delivery = self.delivery(packet);
                queued += usize::from(delivery == Delivery::Queued);
                if delivery != Delivery::Queued || queued <= queued_max {
                    packets.push(self.packet(*id, packet, delivery));
                }
            }
            let (from, to) = (sample.from.0, sample.to.0);
            let unlisted_queued = queued.saturating_sub(queued_max);
            let count = sample.omitted + unlisted_queued;
            if 0 < count {
                let delivery = self.unlisted_delivery(&sample, unlisted_queued);
                backlogs.push(Backlog { from, to, count, delivery });
            }
        }
        (packets, backlogs)
    }

    /// The messages of the move that plays. All others are late, and are not drawn.
    fn flights(&self) -> Vec<Packet> {
        let mut packets = Vec::new();
        for flight in self.run.open_move().map_or(&[][..], |open| &open.flights) {
            if let Some(packet) = self.world.packet(flight.id) {
                let drawn = self.packet(flight.id, packet, Delivery::InFlight);
                packets.push(Packet {
                    sent_us: flight.departs.0,
                    due_us: flight.arrives.0,
                    ..drawn
                });
            }
        }
        packets
    }

    /// The place of a message that a fault has dropped a moment ago.
    pub(super) fn dropped(&self) -> Option<Dropped> {
        let packet = self.world.last_drop()?;
        if packet.at.0 + DROP_MARK_LATENCIES * packet.latency.0 < self.at.0 {
            return None;
        }
        let progress = elapsed(0, packet.latency.0, packet.travelled.0);
        Some(Dropped { from: packet.id.from().0, to: packet.id.to().0, progress })
    }

    /// The messages that a sample omits have the state of those on both sides of the gap.
    fn unlisted_delivery(
        &self,
        sample: &LinkSample<'_, Message>,
        unlisted_queued: usize,
    ) -> Option<Delivery> {
        if sample.omitted == 0 {
            return Some(Delivery::Queued);
        }
        let end = World::<Cluster>::SAMPLE_END;
        let sides = [end - 1, sample.packets.len() - end];
        match sides.map(|at| self.delivery(sample.packets[at].1)) {
            [Delivery::Queued, Delivery::Queued] => Some(Delivery::Queued),
            [older, newer] => (older.is_moving() && newer.is_moving() && unlisted_queued == 0)
                .then_some(Delivery::InFlight),
        }
    }

    fn delivery(&self, packet: &sim::Packet<Message>) -> Delivery {
        match packet.state {
            // With a stopped clock, every message waits at its receiver.
            PacketState::InFlight if self.clock == ClockMode::Stopped => Delivery::Queued,
            PacketState::InFlight if packet.will_be_lost => Delivery::Lost,
            PacketState::InFlight => Delivery::InFlight,
            PacketState::Held(_) => Delivery::Held,
            PacketState::Waiting if self.at < packet.due => Delivery::InFlight,
            PacketState::Waiting => Delivery::Queued,
        }
    }

    fn packet(&self, id: PacketId, packet: &sim::Packet<Message>, delivery: Delivery) -> Packet {
        let view = self.system.message_view(&packet.message);
        Packet {
            id: fault_syntax::show_packet(id, &|node| self.world.name(node)),
            from: id.from().0,
            to: id.to().0,
            sent_us: packet.sent.0,
            due_us: packet.due.0,
            letter: view.letter,
            kind: view.kind,
            tone: view.tone,
            label: view.label,
            detail: view.tag.detail().to_owned(),
            tag: view.tag.into(),
            delivery,
        }
    }
}
