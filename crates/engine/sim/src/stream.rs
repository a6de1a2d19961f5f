//! Streams: messages between two nodes arrive in order and once, or the stream breaks.
//!
//! A stream breaks when a message would have arrived but is lost, the link is cut or the receiver
//! is down. It also breaks when a message is duplicated, or when the user drops, replays or swaps
//! one. Then all messages in flight on it are lost, in both directions, and each endpoint that used
//! it detects the break independently ([`Input::Closed`]). Messages that an endpoint sends before
//! that are lost too. Those it sends afterwards open the next stream. An endpoint detects a break
//! before it receives anything on the next stream.
//!
//! There is one stream between two nodes at a time, so message IDs need no stream number.
//!
//! Not covered: half-closed streams, and limits on messages in flight. A cut between two silent
//! nodes has no effect until a message is due.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};

use protocol::{Digest, Input, Micros, NodeId, NodeSet};
use rpds::RedBlackTreeSet;

use crate::event_queue::Scheduled;
use crate::fault::Fault;
use crate::packet::{Packet, PacketId, PacketState};
use crate::random::{Purpose, draw};
use crate::shared_queue::SharedQueue;
use crate::system::{Event, Link, LossReason, System};
use crate::world::World;

/// The state of all streams. Empty if all links are datagrams.
#[derive(Clone, Debug, Default)]
pub(crate) struct Streams {
    /// The messages in flight from one node to another, in order.
    queues: BTreeMap<(NodeId, NodeId), SharedQueue<PacketId>>,
    /// Messages that were due before an earlier one of their stream, with their due times.
    blocked: RedBlackTreeSet<(Micros, PacketId)>,
    /// The endpoints, with their peers, that have sent or received on the current stream.
    participants: BTreeSet<(NodeId, NodeId)>,
    /// The endpoints, with their peers, whose stream is broken, and when each will detect it.
    pending_disconnects: BTreeMap<(NodeId, NodeId), Micros>,
    /// The number of breaks so far, which makes each random draw distinct.
    breaks: u64,
}

impl Streams {
    fn is_unused(&self) -> bool {
        self.participants.is_empty()
            && self.pending_disconnects.is_empty()
            && self.queues.is_empty()
    }

    /// The endpoints that have yet to detect a break, with their peers.
    pub(crate) fn pending_disconnects(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.pending_disconnects.keys().copied()
    }
}

impl<S: System> World<S> {
    /// Whether these nodes talk over a connection, which any loss breaks.
    pub fn is_stream(&self, one: NodeId, other: NodeId) -> bool {
        self.has_streams && one != other && S::link(&self.config, one, other) == Link::Stream
    }

    /// The time by which all messages now on streams between these nodes have arrived, and the
    /// nodes have detected all breaks. `None` if nothing is in flight. Held messages have no
    /// arrival time, and do not count.
    pub fn streams_drained_at(&self, nodes: NodeSet) -> Option<Micros> {
        let between = |(from, to): &(NodeId, NodeId)| nodes.contains(*from) && nodes.contains(*to);
        let queues = self.streams.queues.iter().filter(|(link, _)| between(link));
        let arrivals =
            queues.flat_map(|(_, queue)| queue.iter()).filter_map(|id| self.packets.get(*id));
        let arrivals = arrivals.filter(|packet| packet.state == PacketState::InFlight);
        let pending_disconnects =
            self.streams.pending_disconnects.iter().filter(|(link, _)| between(link));
        arrivals.map(|packet| packet.due).chain(pending_disconnects.map(|(_, due)| *due)).max()
    }

    /// Whether the message is the next of its stream. A datagram always is.
    pub(crate) fn is_next_in_stream(&self, id: PacketId) -> bool {
        let queue = self.streams.queues.get(&(id.from(), id.to()));
        let may_pass =
            |packet: &Packet<_>| S::is_session_heartbeat(&self.config, id, &packet.message);
        queue.and_then(SharedQueue::front).is_none_or(|first| *first == id)
            || self.active_faults.is_whiteboard && self.packets.get(id).is_some_and(may_pass)
    }

    /// Registers a message that is sent on a stream. Returns false if it is lost, because the
    /// stream is broken and the sender has yet to detect that.
    pub(crate) fn join_stream(&mut self, id: PacketId) -> bool {
        if !self.is_stream(id.from(), id.to()) {
            return true;
        }
        if self.streams.pending_disconnects.contains_key(&(id.from(), id.to())) {
            return false;
        }
        self.streams.participants.insert((id.from(), id.to()));
        true
    }

    pub(crate) fn mark_lost(&mut self, id: PacketId) {
        if let Some(packet) = self.packets.get_mut(id) {
            packet.will_be_lost = true;
        }
    }

    /// Appends a message to its stream and returns its arrival time, which never precedes that of
    /// the previous message.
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

    /// Blocks a message that is due before an earlier one of its stream. Returns whether it did.
    pub(crate) fn block_if_out_of_order(&mut self, id: PacketId) -> bool {
        if self.is_next_in_stream(id) {
            return false;
        }
        self.queue.pop();
        self.set_state(id, PacketState::Waiting);
        self.streams.blocked.insert_mut((self.packets[id].due, id));
        true
    }

    /// Like [`Self::undo_cpu_lookahead`], for messages that were blocked on their stream.
    pub(crate) fn undo_stream_lookahead(&mut self, now: Micros) {
        while let Some((due, id)) = self.streams.blocked.last().copied().filter(|it| now < it.0) {
            self.streams.blocked.remove_mut(&(due, id));
            self.set_state(id, PacketState::InFlight);
            self.queue.push(due, Scheduled::Deliver(id));
        }
    }

    /// Removes a message from its stream. If the next one was blocked, it arrives now.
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
            packet.state = PacketState::InFlight;
            packet.due = packet.due.max(now);
            let due = packet.due;
            self.queue.push(due, Scheduled::Deliver(next));
        }
    }

    /// Handles the arrival of a stream message. If it is lost, the stream breaks. Returns whether
    /// the receiver must first be notified that the previous stream broke.
    pub(crate) fn arrive_by_stream(
        &mut self,
        id: PacketId,
        lost: Option<LossReason>,
        events: &mut Vec<Event<S::Node>>,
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
        self.streams.pending_disconnects.contains_key(&(id.to(), id.from()))
    }

    /// Drops everything in flight between two nodes. Each endpoint detects the break independently.
    pub(crate) fn break_stream(
        &mut self,
        one: NodeId,
        other: NodeId,
        events: &mut Vec<Event<S::Node>>,
    ) {
        self.streams.breaks += 1;
        for link in [(one, other), (other, one)] {
            for packet in self.streams.queues.remove(&link).unwrap_or_default().iter().copied() {
                if let Some(lost) = self.packets.remove(packet) {
                    self.streams.blocked.remove_mut(&(lost.due, packet));
                    events.push(Event::Lost { packet, reason: LossReason::Broken });
                }
            }
        }
        for (endpoint, peer) in [(one, other), (other, one)] {
            let was_participant = self.streams.participants.remove(&(endpoint, peer));
            if !was_participant || !self.hosts[endpoint].is_up() {
                continue;
            }
            let due = Micros(self.now.0 + self.detection_delay_us(endpoint, peer));
            self.streams.pending_disconnects.insert((endpoint, peer), due);
            self.queue.push(due, Scheduled::DetectDisconnect(endpoint, peer));
        }
    }

    /// The time that an endpoint takes to detect a break: the latency of a message from its peer.
    fn detection_delay_us(&self, endpoint: NodeId, peer: NodeId) -> u64 {
        let id = PacketId::new(peer, endpoint, 0);
        let bits = draw(self.setup.seed, Purpose::BreakDetection, id.packed(), self.streams.breaks);
        self.delay(id).draw(bits)
    }

    pub(crate) fn break_streams_of(&mut self, node: NodeId, events: &mut Vec<Event<S::Node>>) {
        if self.streams.is_unused() {
            return;
        }
        self.streams.pending_disconnects.retain(|(endpoint, _), _| *endpoint != node);
        self.streams.participants.retain(|(endpoint, _)| *endpoint != node);
        for peer in self.hosts.ids() {
            if self.is_stream(node, peer) {
                self.break_stream(node, peer, events);
            }
        }
    }

    /// Breaks the stream if a fault targets one of its messages, and returns whether it did. The
    /// fault then has no other effect.
    pub(crate) fn break_stream_on_fault(
        &mut self,
        fault: &Fault,
        events: &mut Vec<Event<S::Node>>,
    ) -> bool {
        let (Fault::Drop(id) | Fault::Duplicate(id) | Fault::Replay(id, _) | Fault::Swap(id, _)) =
            fault
        else {
            return false;
        };
        let breaks = self.is_stream(id.from(), id.to());
        if breaks {
            self.break_stream(id.from(), id.to(), events);
        }
        breaks
    }

    /// When this endpoint will detect that its stream is broken.
    pub fn disconnect_due(&self, endpoint: NodeId, peer: NodeId) -> Option<Micros> {
        self.streams.pending_disconnects.get(&(endpoint, peer)).copied()
    }

    /// Postpones the detection of a break until at least `at`, and returns its new time.
    pub(crate) fn postpone_disconnect(
        &mut self,
        endpoint: NodeId,
        peer: NodeId,
        at: Micros,
    ) -> Option<Micros> {
        let due = self.streams.pending_disconnects.get_mut(&(endpoint, peer))?;
        *due = (*due).max(at);
        Some(*due)
    }

    /// Notifies an endpoint that its stream is broken. Its sends that wait for the disk are lost.
    pub(crate) fn notify_disconnect(
        &mut self,
        endpoint: NodeId,
        peer: NodeId,
        events: &mut Vec<Event<S::Node>>,
    ) {
        self.streams.pending_disconnects.remove(&(endpoint, peer));
        self.hosts[endpoint].outbox.retain(|outgoing| outgoing.to != peer);
        let cause = Digest::of([endpoint.0.into(), peer.0.into(), self.now.0]).value();
        self.step_process(endpoint, Input::Closed { peer }, cause, events);
    }

    /// Hashes the order of messages on streams, and the endpoints that have yet to detect a break.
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
        self.streams.pending_disconnects().for_each(|endpoint| endpoint.hash(hasher));
    }
}
