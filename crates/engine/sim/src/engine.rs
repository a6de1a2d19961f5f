//! The engine of a world: hosts, the network between them, and the event queue.
//!
//! The engine knows the type of its processes. Everything else about the system comes through
//! [`SystemHooks`].
//!
//! Invariant: the result of a step depends only on the engine and the step, never on real time,
//! playback speed or rendering.

use std::rc::Rc;

use protocol::{Canonical, Digest, Micros, NodeId, Process};

use crate::active_faults::ActiveFaults;
use crate::delay::Delay;
use crate::due::{Due, EventQueue};
use crate::hooks::SystemHooks;
use crate::host::{Host, Syncing, TimerEntry};
use crate::hosts::Hosts;
use crate::packet::{Packet, PacketId, PacketState, Packets};
use crate::random::{Purpose, draw, up_to};
use crate::reads::ReadLog;
use crate::shared_queue::SharedQueue;
use crate::step_error::StepError;
use crate::stream::Streams;
use crate::system::{Choice, Event, Link, Step};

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

/// The state of a simulation, independent of the system's configuration type.
#[derive(Debug)]
pub struct Engine<P: Process> {
    pub(crate) hooks: Rc<dyn SystemHooks<P>>,
    /// Whether any link is a stream.
    pub(crate) has_streams: bool,
    pub(crate) setup: Setup,
    pub(crate) now: Micros,
    pub(crate) nth: u32,
    pub(crate) steps: u64,
    pub(crate) digest: Digest,
    pub(crate) hosts: Hosts<P>,
    pub(crate) packets: Packets<P::Message>,
    pub(crate) sent: Vec<u32>,
    pub(crate) active_faults: ActiveFaults,
    /// Whether `active_faults` is empty. It is cached so that most steps skip the individual
    /// checks.
    pub(crate) fault_free: bool,
    pub(crate) queue: EventQueue,
    pub(crate) streams: Streams,
    /// Messages that a clog holds back, in the order in which they arrived.
    pub(crate) clogged: SharedQueue<PacketId>,
    /// Messages that the user has held. Some may have been released since.
    pub(crate) held: Vec<PacketId>,
    /// The message that the last step delivered, and the time at which it was sent.
    pub(crate) last_delivery: Option<(PacketId, Micros)>,
    pub(crate) reads: ReadLog,
}

/// Written by hand, so that `clone_from` reuses the memory of the old copy.
impl<P: Process> Clone for Engine<P> {
    fn clone(&self) -> Self {
        Self {
            hooks: Rc::clone(&self.hooks),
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
            queue: self.queue.clone(),
            streams: self.streams.clone(),
            clogged: self.clogged.clone(),
            held: self.held.clone(),
            last_delivery: self.last_delivery,
            reads: ReadLog::default(),
        }
    }

    fn clone_from(&mut self, from: &Self) {
        // Destructuring makes the compiler report a forgotten field.
        #[rustfmt::skip]
        let Self {
            hooks, has_streams, setup, now, nth, steps, digest, hosts, packets, sent, active_faults, fault_free, queue,
            streams, clogged, held, last_delivery, reads: _,
        } = from;
        self.hooks.clone_from(hooks);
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
        self.queue.clone_from(queue);
        self.clogged.clone_from(clogged);
        self.held.clone_from(held);
        self.last_delivery = *last_delivery;
    }
}

impl<P: Process> Engine<P> {
    /// With this many messages in flight, further ones are lost if their link has a backlog, as at
    /// a full socket buffer.
    pub const PACKETS_MAX: usize = 100_000;
    /// The longest run: 24 hours.
    pub const TIME_MAX: Micros = Micros(24 * 3_600 * 1_000_000);

    /// An engine at time zero, with this many nodes that are about to start.
    pub(crate) fn new(hooks: Rc<dyn SystemHooks<P>>, nodes: u8, setup: Setup) -> Self {
        let count = usize::from(nodes);
        let mut queue = EventQueue::default();
        (0..nodes).for_each(|node| queue.push(Micros(0), Due::Start(NodeId(node))));
        let mut pairs = (0..nodes).flat_map(|one| (0..nodes).map(move |other| (one, other)));
        let has_streams = pairs.any(|(one, other)| {
            one != other && hooks.link(NodeId(one), NodeId(other)) == Link::Stream
        });
        Self {
            hooks,
            has_streams,
            setup,
            now: Micros(0),
            nth: 0,
            steps: 0,
            digest: Digest::default(),
            hosts: Hosts::new(count),
            packets: Packets::default(),
            sent: vec![0; count * count],
            active_faults: ActiveFaults::default(),
            fault_free: true,
            queue,
            streams: Streams::default(),
            clogged: SharedQueue::default(),
            held: Vec::new(),
            last_delivery: None,
            reads: ReadLog::default(),
        }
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

    /// Whether every message can arrive, and the effect of a step depends on one host alone: there
    /// are no streams, lasting faults, pauses, or messages that are held or will be lost.
    pub fn has_local_steps(&self) -> bool {
        let is_deliverable = |it: &Packet<_>| it.state == PacketState::Flying && !it.will_be_lost;
        self.fault_free
            && !self.has_streams
            && self.hosts.iter().all(|host| !host.paused)
            && self.packets.iter().all(|(_, packet)| is_deliverable(packet))
    }

    /// The number of nodes.
    pub const fn node_count(&self) -> usize {
        self.hosts.len()
    }

    /// All hosts, in order of node ID.
    pub fn hosts(&self) -> impl Iterator<Item = (NodeId, &Host<P>)> {
        (0..).map(NodeId).zip(self.hosts.iter()).inspect(|(node, _)| self.reads.machine(*node))
    }

    /// The host of a node.
    pub fn host(&self, node: NodeId) -> Option<&Host<P>> {
        self.hosts.get(usize::from(node.0)).inspect(|_| self.reads.machine(node))
    }

    /// The process of a node, if it is up.
    pub fn process(&self, node: NodeId) -> Option<&P> {
        self.host(node)?.process.as_deref()
    }

    /// The messages in flight, in order of ID.
    pub fn packets(&self) -> impl Iterator<Item = (PacketId, &Packet<P::Message>)> {
        self.reads.network();
        self.packets.iter()
    }

    /// The messages in flight from one node to another, in order of ID.
    pub fn packets_on_link(
        &self,
        from: NodeId,
        to: NodeId,
    ) -> impl Iterator<Item = (PacketId, &Packet<P::Message>)> {
        self.reads.network();
        self.packets.on_link(from, to)
    }

    /// How many messages a clone of the world copies. It shares the others.
    pub const fn unshared_packets(&self) -> usize {
        self.packets.unshared()
    }

    /// The message with this ID, if it is in flight.
    pub fn packet(&self, id: PacketId) -> Option<&Packet<P::Message>> {
        self.packets.get(id)
    }

    /// The message that the last step delivered.
    pub fn arrived(&self) -> Option<PacketId> {
        self.last_delivery.map(|(id, _)| id)
    }

    /// The message that the last step delivered, and the time at which it was sent.
    pub const fn arrival(&self) -> Option<(PacketId, Micros)> {
        self.last_delivery
    }

    /// The earliest scheduled step, in a total order of time, kind and IDs. Events at a paused host
    /// are deferred.
    pub fn next_due(&mut self) -> Option<Step<P>> {
        loop {
            let (at, due) = self.queue.peek()?;
            let Some((node, choice)) = self.resolve_entry(at, due) else {
                self.queue.pop();
                if let Due::Expire(node, generation) = due {
                    self.requeue_timer(node, TimerEntry { generation, at });
                }
                self.remove_stale_input(at, due);
                continue;
            };
            if let Due::Deliver(id) = due
                && self.block_if_out_of_order(id)
            {
                continue;
            }
            if let Due::Deliver(id) = due
                && !self.fault_free
                && self.active_faults.clogs(id.from(), id.to())
            {
                self.queue.pop();
                self.set_state(id, PacketState::Waiting);
                self.clogged.push_back(id);
                continue;
            }
            if self.hosts[usize::from(node.0)].paused || self.waits_for_disk(at, due) {
                self.queue.pop();
                self.defer(node, due);
                continue;
            }
            if !self.fault_free && self.enqueue_for_cpu(node, at, due) {
                continue;
            }
            return Some(Step { at: at.max(self.now), choice });
        }
    }

    /// Every choice that is possible now, whatever its scheduled time. The model checker, a random
    /// scheduler or the user picks from these.
    pub fn enabled(&self) -> Vec<Choice<P>> {
        self.enabled_among(self.packets.iter().map(|(id, _)| id))
    }

    /// Like [`Self::enabled`], with deliveries restricted to these messages.
    pub fn enabled_among(&self, packets: impl Iterator<Item = PacketId>) -> Vec<Choice<P>> {
        let delivered = packets.map(Choice::Deliver);
        let hosts = self.hosts().filter(|(_, host)| !host.paused);
        let local = hosts.flat_map(|(node, host)| {
            let start = (host.boots == 0).then_some(Choice::Start(node));
            let sync = host.syncing.map(|_| Choice::Sync(node));
            let expiries = host.timers.iter().map(move |armed| Choice::Expire(node, armed.timer));
            start.into_iter().chain(sync).chain(expiries)
        });
        let closes = self.streams.closing().map(|(end, peer)| Choice::Close(end, peer));
        let is_enabled = |choice: &Choice<P>| match choice {
            Choice::Deliver(id) => {
                let paused = self.hosts[usize::from(id.to().0)].paused;
                !paused
                    && !self.active_faults.clogs(id.from(), id.to())
                    && self.is_next_in_stream(*id)
            }
            Choice::Close(end, _) => !self.hosts[usize::from(end.0)].paused,
            Choice::Start(_)
            | Choice::Sync(_)
            | Choice::Expire(..)
            | Choice::Command(..)
            | Choice::Fault(_) => true,
        };
        let mut choices = Vec::with_capacity(self.packets.unshared() + 2 * self.hosts.len());
        choices.extend(delivered.chain(closes).filter(is_enabled).chain(local));
        choices
    }

    /// Checks whether a step is possible at its time.
    pub(crate) fn check_step(&self, step: &Step<P>) -> Result<(), StepError> {
        if step.at < self.now {
            return Err(StepError::Past);
        }
        if step.at > Self::TIME_MAX {
            return Err(StepError::BeyondTimeLimit);
        }
        self.check(&step.choice)
    }

    /// Applies a step without a check. The step must be possible.
    pub fn execute(&mut self, step: &Step<P>, events: &mut Vec<Event<P>>) {
        if step.at > self.now {
            self.now = step.at;
            self.nth = 0;
        }
        self.nth += 1;
        self.steps += 1;
        self.digest.word(step.at.0);
        self.take_due(&step.choice);
        self.last_delivery = None;
        self.perform(&step.choice, events);
    }

    /// Removes the queue entry of the current step if it is at the front, as it usually is.
    /// Otherwise the entry is discarded later as stale.
    fn take_due(&mut self, choice: &Choice<P>) {
        let due = match choice {
            Choice::Start(node) => Due::Start(*node),
            Choice::Deliver(id) => Due::Deliver(*id),
            Choice::Sync(node) => Due::Sync(*node),
            Choice::Expire(node, timer) => {
                if let Some(expiry) = self.expiry(*node, *timer) {
                    self.hosts[usize::from(node.0)].cpu_queue.remove(expiry);
                    if self.queue.is_next(expiry) {
                        self.queue.pop();
                    }
                }
                return;
            }
            Choice::Close(end, peer) => Due::Close(*end, *peer),
            Choice::Command(..) | Choice::Fault(_) => return,
        };
        if !self.fault_free {
            self.hosts[usize::from(due.node().0)].cpu_queue.remove(due);
        }
        if self.queue.is_next(due) {
            self.queue.pop();
        }
    }

    /// The node and the choice of a queue entry, unless it is stale. An input in a CPU queue is due
    /// at its completion time.
    fn resolve_entry(&self, at: Micros, due: Due) -> Option<(NodeId, Choice<P>)> {
        let host = &self.hosts[usize::from(due.node().0)];
        let queued_at =
            if host.cpu_queue.is_empty() { None } else { host.cpu_queue.arrival_of(due, at) };
        let arrival = queued_at.unwrap_or(at);
        let choice = match due {
            Due::Start(node) => (host.boots == 0).then_some(Choice::Start(node)),
            Due::Deliver(id) => {
                let packet = self.packets.get(id)?;
                let expected_state = match queued_at {
                    None => PacketState::Flying,
                    Some(_) => PacketState::Waiting,
                };
                let is_due = packet.state == expected_state && packet.due == arrival;
                is_due.then_some(Choice::Deliver(id))
            }
            Due::Sync(node) => (host.syncing?.due == arrival).then_some(Choice::Sync(node)),
            Due::Close(end, peer) => {
                (self.closes_at(end, peer)? == arrival).then_some(Choice::Close(end, peer))
            }
            Due::Expire(node, generation) => {
                let mut timers = host.timers.iter();
                let armed =
                    timers.find(|armed| armed.generation == generation && armed.due == arrival)?;
                Some(Choice::Expire(node, armed.timer))
            }
        };
        Some((due.node(), choice?))
    }

    /// Gives a timer its own queue entry, if it was reusing this one.
    fn requeue_timer(&mut self, node: NodeId, entry: TimerEntry) {
        let timers = &mut self.hosts[usize::from(node.0)].timers;
        if let Some(armed) = timers.iter_mut().find(|armed| armed.reused_entry == Some(entry)) {
            armed.reused_entry = None;
            self.queue.push(armed.due, Due::Expire(node, armed.generation));
        }
    }

    /// Gives every timer a queue entry of its own. Runs before each fault, since a fault may move
    /// or delay timers.
    pub(crate) fn requeue_timers(&mut self) {
        for (node, at) in (0..).map(NodeId).zip(0..self.hosts.len()) {
            if self.hosts[at].timers.iter().all(|armed| armed.reused_entry.is_none()) {
                continue;
            }
            for armed in &mut self.hosts[at].timers {
                if armed.reused_entry.take().is_some() {
                    self.queue.push(armed.due, Due::Expire(node, armed.generation));
                }
            }
        }
    }

    /// Whether the node is blocked on its disk at that time. Inputs that had arrived when the sync
    /// started are not blocked.
    fn waits_for_disk(&self, at: Micros, due: Due) -> bool {
        let node = due.node();
        !self.fault_free
            && !matches!(due, Due::Sync(_))
            && self.active_faults.stalls.contains(node)
            && self.hosts[usize::from(node.0)]
                .syncing
                .is_some_and(|write| write.began < at.max(self.now))
    }

    fn defer(&mut self, node: NodeId, due: Due) {
        self.hosts[usize::from(node.0)].backlog.push_back(due.packed());
        if let Due::Deliver(id) = due {
            self.set_state(id, PacketState::Waiting);
        }
    }

    /// Releases messages that are no longer clogged. They arrive in their original order, a
    /// microsecond apart.
    pub(crate) fn release_clogged(&mut self) {
        let mut at = self.now;
        for id in std::mem::take(&mut self.clogged).iter().copied() {
            if self.active_faults.clogs(id.from(), id.to()) {
                self.clogged.push_back(id);
                continue;
            }
            let Some(packet) = self.packets.get_mut(id) else { continue };
            if packet.state != PacketState::Waiting {
                continue;
            }
            packet.state = PacketState::Flying;
            packet.due = packet.due.max(at);
            self.queue.push(packet.due, Due::Deliver(id));
            at.0 += 1;
        }
    }

    /// Moves the backlog of a host back to the event queue. Inputs that have arrived keep their
    /// order, a microsecond apart. Those that were only looked ahead to keep their time.
    pub(crate) fn requeue_backlog(&mut self, node: NodeId) {
        self.requeue(node, 1);
    }

    /// Like [`Self::requeue_backlog`], with this gap between the inputs.
    pub(crate) fn requeue(&mut self, node: NodeId, gap_us: u64) {
        let backlog = std::mem::take(&mut self.hosts[usize::from(node.0)].backlog);
        for (i, bits) in (0..).zip(backlog.iter().copied()) {
            let (at, due) = (Micros(self.now.0 + i * gap_us), Due::unpacked(bits));
            let host = &mut self.hosts[usize::from(node.0)];
            let at = match due {
                Due::Close(end, peer) => {
                    let Some(at) = self.postpone_close(end, peer, at) else { continue };
                    at
                }
                Due::Deliver(id) => {
                    let Some(packet) = self.packets.get_mut(id) else { continue };
                    if packet.state != PacketState::Waiting {
                        continue;
                    }
                    packet.state = PacketState::Flying;
                    packet.due = packet.due.max(at);
                    packet.due
                }
                Due::Sync(_) => {
                    let Some(syncing) = &mut host.syncing else { continue };
                    syncing.due = syncing.due.max(at);
                    syncing.due
                }
                Due::Expire(_, generation) => {
                    let mut timers = host.timers.iter_mut();
                    let Some(armed) = timers.find(|armed| armed.generation == generation) else {
                        continue;
                    };
                    armed.due = armed.due.max(at);
                    armed.due
                }
                Due::Start(_) => at,
            };
            self.queue.push(at, due);
        }
    }

    /// Starts a sync, unless one is in progress, no write is pending or the node is down.
    pub(crate) fn begin_sync(&mut self, node: NodeId) {
        let host = &self.hosts[usize::from(node.0)];
        let Some(last) = host.written.back() else { return };
        if host.syncing.is_some() || !host.is_up() || host.sync_requested <= host.synced {
            return;
        }
        let default = self.setup.fsync;
        let faults = &self.active_faults;
        let delay = faults.stalls.get(node).or(faults.disks.get(node)).copied().unwrap_or(default);
        let bits = draw(self.setup.seed, Purpose::Sync, u64::from(node.0), last.cause);
        let due = Micros(self.now.0 + delay.draw(bits));
        let (write, cause) = (last.write, last.cause);
        let syncing = Syncing { write, began: self.now, due, cause };
        self.hosts[usize::from(node.0)].syncing = Some(syncing);
        self.queue.push(due, Due::Sync(node));
    }

    /// Draws the duration of a timer, in microseconds of its clock.
    pub(crate) fn draw_timer(
        &self,
        node: NodeId,
        timer: P::Timer,
        span: protocol::Span,
        cause: u64,
    ) -> u64 {
        let width = span.max.0.saturating_sub(span.min.0);
        if width == 0 {
            return span.min.0;
        }
        let mut subject = Digest::default();
        node.canonical(&mut subject);
        timer.canonical(&mut subject);
        let bits = draw(self.setup.seed, Purpose::Timer, subject.value(), cause);
        span.min.0 + up_to(width, bits)
    }
}
