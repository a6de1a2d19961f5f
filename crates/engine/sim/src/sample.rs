//! A sample of the messages in flight, whose size and cost do not depend on the length of a
//! backlog.

use protocol::NodeId;

use crate::packet::{Packet, PacketId, PacketState};
use crate::system::{MessageOf, System};
use crate::world::World;

/// The messages from one node to another: the oldest, the newest, and all that are held.
#[derive(Debug)]
pub struct LinkSample<'a, M> {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sampled messages, in order of ID.
    pub packets: Vec<(PacketId, &'a Packet<M>)>,
    /// The number of messages between the oldest and the newest that are omitted.
    pub omitted: usize,
}

impl<S: System> World<S> {
    /// A sample has this many of the oldest messages of its link, and as many of the newest.
    pub const SAMPLE_END: usize = 16;

    /// A sample of each link that has messages, in order of sender and receiver.
    pub fn link_samples(&self) -> impl Iterator<Item = LinkSample<'_, MessageOf<S>>> {
        self.reads.network();
        self.packets.links().into_iter().map(|(from, to)| self.link_sample(from, to))
    }

    /// The messages of all [`Self::link_samples`]. Views use these instead of [`Self::packets`].
    pub fn sampled_packets(&self) -> impl Iterator<Item = (PacketId, &Packet<MessageOf<S>>)> {
        self.link_samples().flat_map(|sample| sample.packets)
    }

    /// A sample of the messages from one node to another.
    pub fn link_sample(&self, from: NodeId, to: NodeId) -> LinkSample<'_, MessageOf<S>> {
        self.reads.network();
        let mut ids = self.packets.ends_of_link(from, to, Self::SAMPLE_END);
        let held = self.held.iter().filter(|id| (id.from(), id.to()) == (from, to));
        for id in held.filter(|id| self.is_held(**id)) {
            if let Err(index) = ids.binary_search(id) {
                ids.insert(index, *id);
            }
        }
        let omitted = self.packets.count_on_link(from, to) - ids.len();
        let packets = ids.into_iter().map(|id| (id, &self.packets[id])).collect();
        LinkSample { from, to, packets, omitted }
    }

    pub(crate) fn hold(&mut self, id: PacketId) {
        let mut held = std::mem::take(&mut self.held);
        held.retain(|id| self.is_held(*id));
        held.push(id);
        self.held = held;
        self.set_state(id, PacketState::Held(self.now));
    }

    fn is_held(&self, id: PacketId) -> bool {
        self.packet(id).is_some_and(|packet| matches!(packet.state, PacketState::Held(_)))
    }
}

impl<M> LinkSample<'_, M> {
    /// The number of all messages on the link.
    pub const fn total(&self) -> usize {
        self.packets.len() + self.omitted
    }
}
