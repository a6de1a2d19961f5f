//! A world: the state of a simulated cluster, which [`World::apply`] changes one step at a time.
//!
//! Invariant: the result of a step depends only on the world and the step, never on real time,
//! playback speed or rendering.

use std::rc::Rc;

use protocol::{Digest, Micros, NodeId};

use crate::active_faults::ActiveFaults;
use crate::delay::Delay;
use crate::event_queue::{EventQueue, Scheduled};
use crate::host::Host;
use crate::hosts::Hosts;
use crate::packet::{DroppedPacket, Packet, PacketId, Packets};
use crate::reads::ReadLog;
use crate::shared_queue::SharedQueue;
use crate::step_error::StepError;
use crate::stream::Streams;
use crate::system::{Event, Link, MessageOf, Step, System};

/// The network between all nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Network {
    /// The one-way latency.
    pub delay: Delay,
    /// The per-mille rate of lost messages, from 0 to 1000.
    pub loss_permille: u16,
}

/// The parameters of a world, besides the system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setup {
    /// The network.
    pub network: Network,
    /// The fsync latency.
    pub fsync: Delay,
    /// The seed of all random numbers.
    pub seed: u64,
}

/// The state of a simulated cluster. A clone is a checkpoint.
#[derive(Debug)]
pub struct World<S: System> {
    pub(crate) config: Rc<S::Config>,
    pub(crate) has_streams: bool,
    pub(crate) setup: Setup,
    pub(crate) now: Micros,
    pub(crate) nth: u32,
    pub(crate) steps: u64,
    pub(crate) digest: Digest,
    pub(crate) hosts: Hosts<S::Node>,
    pub(crate) packets: Packets<MessageOf<S>>,
    pub(crate) sent: Vec<u32>,
    pub(crate) active_faults: ActiveFaults,
    /// Whether `active_faults` is empty. It is cached so that most steps skip the individual
    /// checks.
    pub(crate) fault_free: bool,
    pub(crate) has_gone_live: bool,
    pub(crate) queue: EventQueue,
    pub(crate) streams: Streams,
    /// Messages that a clog holds back, in the order in which they arrived.
    pub(crate) clogged: SharedQueue<PacketId>,
    /// Messages that the user has held. Some may have been released since.
    pub(crate) held: Vec<PacketId>,
    /// The message that the last step delivered, and the time at which it was sent.
    pub(crate) last_delivery: Option<(PacketId, Micros)>,
    /// Only for the picture: it changes no later step.
    pub(crate) last_drop: Option<DroppedPacket>,
    pub(crate) reads: ReadLog,
}

impl<S: System> World<S> {
    /// With this many messages in flight, further ones are lost if their link has a backlog, as at
    /// a full socket buffer.
    pub const PACKETS_MAX: usize = 100_000;
    /// The longest run: 24 hours.
    pub const TIME_MAX: Micros = Micros(24 * 3_600 * 1_000_000);

    /// A world at time zero, in which every node is about to start.
    pub fn new(config: S::Config, setup: Setup) -> Self {
        let nodes = S::nodes(&config);
        let count = usize::from(nodes);
        let mut queue = EventQueue::default();
        (0..nodes).for_each(|node| queue.push(Micros(0), Scheduled::Start(NodeId(node))));
        let mut pairs = (0..nodes).flat_map(|one| (0..nodes).map(move |other| (one, other)));
        let has_streams = pairs.any(|(one, other)| {
            one != other && S::link(&config, NodeId(one), NodeId(other)) == Link::Stream
        });
        let hosts = Hosts::new(count, S::initial_disks(&config));
        Self {
            config: Rc::new(config),
            has_streams,
            setup,
            now: Micros(0),
            nth: 0,
            steps: 0,
            digest: Digest::default(),
            hosts,
            packets: Packets::default(),
            sent: vec![0; count * count],
            active_faults: ActiveFaults::default(),
            fault_free: true,
            has_gone_live: false,
            queue,
            streams: Streams::default(),
            clogged: SharedQueue::default(),
            held: Vec::new(),
            last_delivery: None,
            last_drop: None,
            reads: ReadLog::default(),
        }
    }

    /// Applies one step, and appends its events. An impossible step changes nothing.
    pub fn apply(
        &mut self,
        step: &Step<S::Node>,
        events: &mut Vec<Event<S::Node>>,
    ) -> Result<(), StepError> {
        self.check_step(step)?;
        // Messages that arrive by then are deferred where necessary, and later ones are put back in
        // flight.
        self.next_due();
        self.undo_lookahead(step.at);
        self.check_in_flight(&step.choice)?;
        self.execute(step, events);
        Ok(())
    }

    /// Applies the step that [`Self::next_due`] has just returned. A due step is always possible,
    /// so nothing is checked.
    pub fn apply_due(&mut self, step: &Step<S::Node>, events: &mut Vec<Event<S::Node>>) {
        debug_assert!(self.now <= step.at && self.check(&step.choice).is_ok(), "{step:?}");
        self.execute(step, events);
    }

    /// The network, the disks and the seed.
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The current time of the run.
    pub const fn now(&self) -> Micros {
        self.now
    }

    /// The number of steps at the current time.
    pub const fn nth(&self) -> u32 {
        self.nth
    }

    /// The total number of steps.
    pub const fn steps(&self) -> u64 {
        self.steps
    }

    /// The digest of everything that has happened.
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// The active faults of links, disks and CPUs.
    pub const fn active_faults(&self) -> &ActiveFaults {
        &self.active_faults
    }

    /// Whether the run is on the [whiteboard](crate::Fault::Whiteboard).
    pub const fn is_whiteboard(&self) -> bool {
        self.active_faults.is_whiteboard
    }

    /// Whether [`crate::Fault::Live`] has started the clock, even if the run began with it stopped.
    pub const fn has_gone_live(&self) -> bool {
        self.has_gone_live
    }

    /// The configuration of the system.
    pub fn config(&self) -> &S::Config {
        &self.config
    }

    /// The name of a node.
    pub fn name(&self, node: NodeId) -> String {
        S::name(&self.config, node)
    }

    /// See [`System::display_name`].
    pub fn display_name(&self, node: NodeId) -> String {
        S::display_name(&self.config, node)
    }

    /// The number of nodes.
    pub const fn node_count(&self) -> usize {
        self.hosts.len()
    }

    /// All hosts, in order of node ID.
    pub fn hosts(&self) -> impl Iterator<Item = (NodeId, &Host<S::Node>)> {
        (0..).map(NodeId).zip(self.hosts.iter()).inspect(|(node, _)| self.reads.host(*node))
    }

    /// The host of a node.
    pub fn host(&self, node: NodeId) -> Option<&Host<S::Node>> {
        self.hosts.get(node).inspect(|_| self.reads.host(node))
    }

    /// The process of a node, if it is up.
    pub fn process(&self, node: NodeId) -> Option<&S::Node> {
        self.host(node)?.process.as_deref()
    }

    /// The messages in flight, in order of ID.
    pub fn packets(&self) -> impl Iterator<Item = (PacketId, &Packet<MessageOf<S>>)> {
        self.reads.network();
        self.packets.iter()
    }

    /// The messages in flight from one node to another, in order of ID.
    pub fn packets_on_link(
        &self,
        from: NodeId,
        to: NodeId,
    ) -> impl Iterator<Item = (PacketId, &Packet<MessageOf<S>>)> {
        self.reads.network();
        self.packets.on_link(from, to)
    }

    /// How many messages a clone of the world copies. It shares the others.
    pub const fn unshared_packets(&self) -> usize {
        self.packets.unshared()
    }

    /// The message with this ID, if it is in flight.
    pub fn packet(&self, id: PacketId) -> Option<&Packet<MessageOf<S>>> {
        self.packets.get(id)
    }

    /// Whether nothing was sent on the link of this message after it.
    pub fn is_last_on_link(&self, id: PacketId) -> bool {
        self.sent[usize::from(id.from().0) * self.hosts.len() + usize::from(id.to().0)] == id.nth()
    }

    /// Whether the message that will get this ID still waits for its sender's disk.
    pub fn is_awaiting_sync(&self, id: PacketId) -> bool {
        let Some(sender) = self.host(id.from()) else { return false };
        let link = usize::from(id.from().0) * self.hosts.len() + usize::from(id.to().0);
        let waiting = sender.pending_sends().filter(|(to, ..)| *to == id.to());
        waiting.zip(1..).any(|(_, place)| self.sent[link] + place == id.nth())
    }

    /// The message that the last step delivered.
    pub fn arrived(&self) -> Option<PacketId> {
        self.last_delivery.map(|(id, _)| id)
    }

    /// The message that the last step delivered, and the time at which it was sent.
    pub const fn arrival(&self) -> Option<(PacketId, Micros)> {
        self.last_delivery
    }

    /// The last message that a fault has dropped.
    pub const fn last_drop(&self) -> Option<DroppedPacket> {
        self.last_drop
    }
}

/// Written by hand, so that `clone_from` reuses the memory of the old copy.
impl<S: System> Clone for World<S> {
    fn clone(&self) -> Self {
        Self {
            config: Rc::clone(&self.config),
            has_streams: self.has_streams,
            setup: self.setup,
            now: self.now,
            nth: self.nth,
            steps: self.steps,
            digest: self.digest,
            hosts: self.hosts.clone(),
            packets: self.packets.clone(),
            sent: self.sent.clone(),
            active_faults: self.active_faults.clone(),
            fault_free: self.fault_free,
            has_gone_live: self.has_gone_live,
            queue: self.queue.clone(),
            streams: self.streams.clone(),
            clogged: self.clogged.clone(),
            held: self.held.clone(),
            last_delivery: self.last_delivery,
            last_drop: self.last_drop,
            reads: ReadLog::default(),
        }
    }

    fn clone_from(&mut self, from: &Self) {
        // Destructuring makes the compiler report a forgotten field.
        #[rustfmt::skip]
        let Self {
            config, has_streams, setup, now, nth, steps, digest, hosts, packets, sent,
            active_faults, fault_free, has_gone_live, queue, streams, clogged, held, last_delivery,
            last_drop, reads: _,
        } = from;
        self.config.clone_from(config);
        if self.has_streams || *has_streams {
            self.streams.clone_from(streams);
        }
        self.has_streams = *has_streams;
        (self.setup, self.now, self.nth, self.steps, self.digest) =
            (*setup, *now, *nth, *steps, *digest);
        self.hosts.clone_from(hosts);
        self.packets.clone_from(packets);
        self.sent.clone_from(sent);
        if !self.fault_free || !fault_free {
            self.active_faults.clone_from(active_faults);
        }
        self.fault_free = *fault_free;
        self.has_gone_live = *has_gone_live;
        self.queue.clone_from(queue);
        self.clogged.clone_from(clogged);
        self.held.clone_from(held);
        self.last_delivery = *last_delivery;
        self.last_drop = *last_drop;
    }
}
