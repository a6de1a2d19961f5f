//! Streams: messages between two nodes arrive in order and once, or the stream breaks.
//!
//! A stream breaks when a message would have arrived but is lost, the link is cut or the receiver
//! is down. It also breaks when a message is duplicated, or when a person drops, replays or
//! exchanges one. Then all messages in flight on it are lost, in both directions, and each end that
//! used it learns of the break at a time of its own ([`Input::Closed`]). Messages that an end sends
//! before that are lost too. Those it sends afterwards open the next stream. An end learns of a
//! break before it receives anything on the next stream.
//!
//! There is one stream between two nodes at a time, so the names of messages need no number for it.
//!
//! Left out: half-closed streams, and limits on messages in flight. A cut between two silent nodes
//! has no effect until a message is due.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};

use protocol::{Canonical, Input, Micros, NodeId, NodeSet, Process};
use rpds::RedBlackTreeSet;

use crate::due::Due;
use crate::engine::Engine;
use crate::fault::Fault;
use crate::packet::{PacketId, PacketState};
use crate::random::{Purpose, draw};
use crate::shared_queue::SharedQueue;
use crate::system::{Event, Link, Loss};

/// The state of all streams. Empty if all links are datagrams.
#[derive(Clone, Debug, Default)]
pub(crate) struct Streams {
    /// The messages in flight from one node to another, in order.
    queues: BTreeMap<(NodeId, NodeId), SharedQueue<PacketId>>,
    /// Messages that were due before their turn, and wait for it, with that time.
    blocked: RedBlackTreeSet<(Micros, PacketId)>,
    /// An end and its peer, if the end has sent or heard something on the present stream.
    participants: BTreeSet<(NodeId, NodeId)>,
    /// An end and its peer whose stream is broken, and when the end will learn of it.
    closing: BTreeMap<(NodeId, NodeId), Micros>,
    /// How many streams have broken, so that every draw has a cause of its own.
    breaks: u64,
}

impl Streams {
    /// Is no stream open or broken?
    fn is_unused(&self) -> bool {
        self.participants.is_empty() && self.closing.is_empty() && self.queues.is_empty()
    }

    /// The ends that have yet to learn of a break, with their peers.
    pub(crate) fn closing(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.closing.keys().copied()
    }
}

impl<P: Process> Engine<P> {
    pub(crate) fn is_stream(&self, one: NodeId, other: NodeId) -> bool {
        self.has_streams && one != other && self.hooks.link(one, other) == Link::Stream
    }

    /// When all messages now in flight on streams between these nodes have arrived, and the nodes
    /// have learned of all breaks. Later messages arrive later. None if nothing is in flight.
    /// Messages that a person holds have no time, and do not count.
    pub fn streams_drained_at(&self, nodes: NodeSet) -> Option<Micros> {
        let between = |(from, to): &(NodeId, NodeId)| nodes.contains(*from) && nodes.contains(*to);
        let queues = self.streams.queues.iter().filter(|(link, _)| between(link));
        let arrivals =
            queues.flat_map(|(_, queue)| queue.iter()).filter_map(|id| self.packets.get(*id));
        let arrivals = arrivals.filter(|packet| packet.state == PacketState::Flying);
        let closing = self.streams.closing.iter().filter(|(link, _)| between(link));
        arrivals.map(|packet| packet.due).chain(closing.map(|(_, due)| *due)).max()
    }

    /// Is this message the next of its stream? A datagram always is.
    pub(crate) fn is_next_in_stream(&self, id: PacketId) -> bool {
        let queue = self.streams.queues.get(&(id.from(), id.to()));
        queue.and_then(SharedQueue::front).is_none_or(|first| *first == id)
    }

    /// Registers a message that leaves on a stream. Returns false if it is lost, because the stream
    /// is broken and the sender has yet to learn of it.
    pub(crate) fn join_stream(&mut self, id: PacketId) -> bool {
        if !self.is_stream(id.from(), id.to()) {
            return true;
        }
        if self.streams.closing.contains_key(&(id.from(), id.to())) {
            return false;
        }
        self.streams.participants.insert((id.from(), id.to()));
        true
    }

    /// Does this message break its stream? One that would arrive twice does, and is lost.
    pub(crate) fn duplicate_breaks_stream(&self, id: PacketId, duplicate: Option<Micros>) -> bool {
        duplicate.is_some() && self.is_stream(id.from(), id.to())
    }

    pub(crate) fn mark_lost(&mut self, id: PacketId) {
        if let Some(packet) = self.packets.get_mut(id) {
            packet.will_be_lost = true;
        }
    }

    /// Adds a message to its stream and returns its time: it never overtakes the one before it.
    pub(crate) fn push_to_stream(&mut self, id: PacketId, due: Micros) -> Micros {
        if !self.is_stream(id.from(), id.to()) {
            return due;
        }
        let queue = self.streams.queues.entry((id.from(), id.to())).or_default();
        let before = queue.back().and_then(|last| self.packets.get(*last));
        let due = before.map_or(due, |before| due.max(before.due));
        queue.push_back(id);
        due
    }

    /// Lets a message that is due before its turn wait for it. Returns whether it does.
    pub(crate) fn block_if_out_of_order(&mut self, id: PacketId) -> bool {
        if self.is_next_in_stream(id) {
            return false;
        }
        self.queue.pop();
        self.set_state(id, PacketState::Waiting);
        self.streams.blocked.insert_mut((self.packets[id].due, id));
        true
    }

    /// Like [`Self::take_back_lines`], for messages that came before their turn.
    pub(crate) fn undo_stream_lookahead(&mut self, now: Micros) {
        while let Some((due, id)) = self.streams.blocked.last().copied().filter(|it| now < it.0) {
            self.streams.blocked.remove_mut(&(due, id));
            self.set_state(id, PacketState::Flying);
            self.queue.push(due, Due::Deliver(id));
        }
    }

    /// Takes a message off its stream. If the next one has waited for its turn, it arrives now.
    fn leave_stream(&mut self, id: PacketId) {
        let Some(queue) = self.streams.queues.get_mut(&(id.from(), id.to())) else { return };
        if queue.pop_front_if(|first| *first == id).is_none() {
            queue.retain(|other| *other != id);
        }
        let next = queue.front().copied();
        if queue.is_empty() {
            self.streams.queues.remove(&(id.from(), id.to()));
        }
        let Some(next) = next.filter(|_| !self.streams.blocked.is_empty()) else { return };
        let now = self.now;
        if let Some(packet) = self.packets.get_mut(next)
            && self.streams.blocked.remove_mut(&(packet.due, next))
        {
            packet.state = PacketState::Flying;
            packet.due = packet.due.max(now);
            let due = packet.due;
            self.queue.push(due, Due::Deliver(next));
        }
    }

    /// A message of a stream arrives. If it is lost, the stream breaks. Returns whether the
    /// receiver must first learn that the stream before has broken.
    pub(crate) fn arrive_by_stream(
        &mut self,
        id: PacketId,
        lost: Option<Loss>,
        events: &mut Vec<Event<P>>,
    ) -> bool {
        if !self.is_stream(id.from(), id.to()) {
            return false;
        }
        self.leave_stream(id);
        if lost.is_some() {
            self.break_stream(id.from(), id.to(), events);
            return false;
        }
        self.streams.participants.insert((id.to(), id.from()));
        self.streams.closing.contains_key(&(id.to(), id.from()))
    }

    /// Loses everything in flight between two nodes. Each end learns of it at a time of its own.
    pub(crate) fn break_stream(&mut self, one: NodeId, other: NodeId, events: &mut Vec<Event<P>>) {
        self.streams.breaks += 1;
        for link in [(one, other), (other, one)] {
            for packet in self.streams.queues.remove(&link).unwrap_or_default().iter().copied() {
                if let Some(lost) = self.packets.remove(packet) {
                    self.streams.blocked.remove_mut(&(lost.due, packet));
                    events.push(Event::Lost { packet, why: Loss::Broken });
                }
            }
        }
        for (end, peer) in [(one, other), (other, one)] {
            let took_part = self.streams.participants.remove(&(end, peer));
            if !took_part || !self.hosts[usize::from(end.0)].is_up() {
                continue;
            }
            let due = Micros(self.now.0 + self.detection_delay_us(end, peer));
            self.streams.closing.insert((end, peer), due);
            self.queue.push(due, Due::Close(end, peer));
        }
    }

    /// How long an end takes to notice: as long as a message from the other end would.
    fn detection_delay_us(&self, end: NodeId, peer: NodeId) -> u64 {
        let id = PacketId::new(peer, end, 0);
        let bits = draw(self.setup.seed, Purpose::BreakDetection, id.packed(), self.streams.breaks);
        self.delay(id).draw(bits)
    }

    /// Breaks the streams of a node that has lost its memory.
    pub(crate) fn break_streams_of(&mut self, node: NodeId, events: &mut Vec<Event<P>>) {
        if self.streams.is_unused() {
            return;
        }
        self.streams.closing.retain(|(end, _), _| *end != node);
        self.streams.participants.retain(|(end, _)| *end != node);
        for peer in (0..self.hosts.len()).filter_map(|at| u8::try_from(at).ok()).map(NodeId) {
            if self.is_stream(node, peer) {
                self.break_stream(node, peer, events);
            }
        }
    }

    /// Breaks the stream if a fault changes one of its messages: that is all the fault then does.
    pub(crate) fn break_stream_on_fault(
        &mut self,
        fault: &Fault,
        events: &mut Vec<Event<P>>,
    ) -> bool {
        let id = if let Fault::Drop(id) | Fault::Duplicate(id) = fault {
            *id
        } else if let Fault::Replay(id, _) | Fault::Swap(id, _) = fault {
            *id
        } else {
            return false;
        };
        let breaks = self.is_stream(id.from(), id.to());
        if breaks {
            self.break_stream(id.from(), id.to(), events);
        }
        breaks
    }

    /// When this end will learn that its stream is broken.
    pub(crate) fn closes_at(&self, end: NodeId, peer: NodeId) -> Option<Micros> {
        self.streams.closing.get(&(end, peer)).copied()
    }

    /// Lets an end learn of a break no earlier than `at`, and returns when it will.
    pub(crate) fn postpone_close(
        &mut self,
        end: NodeId,
        peer: NodeId,
        at: Micros,
    ) -> Option<Micros> {
        let due = self.streams.closing.get_mut(&(end, peer))?;
        *due = (*due).max(at);
        Some(*due)
    }

    /// Tells an end that its stream is broken. Its sends that wait for the disk are lost with it.
    pub(crate) fn close(&mut self, end: NodeId, peer: NodeId, events: &mut Vec<Event<P>>) {
        self.streams.closing.remove(&(end, peer));
        self.hosts[usize::from(end.0)].outbox.retain(|outgoing| outgoing.to != peer);
        let mut digest = protocol::Digest::default();
        [end, peer].iter().for_each(|node| node.canonical(&mut digest));
        digest.word(self.now.0);
        self.step_process(end, Input::Closed { peer }, digest.value(), events);
    }

    /// Hashes the order on streams, and the ends that have yet to learn of a break.
    pub(crate) fn fingerprint_streams(&self, hasher: &mut impl Hasher) {
        if self.streams.is_unused() {
            return;
        }
        for (link, queue) in &self.streams.queues {
            link.hash(hasher);
            for packet in queue.iter().filter_map(|id| self.packets.get(*id)) {
                packet.message.hash(hasher);
            }
        }
        self.streams.participants.hash(hasher);
        self.streams.closing().for_each(|end| end.hash(hasher));
    }
}
