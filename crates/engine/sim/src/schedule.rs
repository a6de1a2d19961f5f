//! Scheduling: which step is due next, which choices are enabled, and the queue entries of timers,
//! syncs and deferred inputs.

use protocol::{Canonical, Digest, Micros, NodeId};

use crate::event_queue::Scheduled;
use crate::host::{PendingSync, TimerEntry};
use crate::packet::{Packet, PacketId, PacketState};
use crate::random::{Purpose, draw, up_to};
use crate::step_error::StepError;
use crate::system::{Choice, Event, Step, System, TimerOf};
use crate::world::World;

impl<S: System> World<S> {
    /// Whether every message can arrive, and the effect of a step depends on one host alone: there
    /// are no streams, lasting faults, pauses, or messages that are held or will be lost.
    pub fn has_local_steps(&self) -> bool {
        let is_deliverable = |it: &Packet<_>| it.state == PacketState::InFlight && !it.will_be_lost;
        self.fault_free
            && !self.has_streams
            && self.hosts.iter().all(|host| !host.paused)
            && self.packets.iter().all(|(_, packet)| is_deliverable(packet))
    }

    /// The earliest scheduled step, in a total order of time, kind and IDs. Events at a paused host
    /// are deferred.
    pub fn next_due(&mut self) -> Option<Step<S::Node>> {
        loop {
            let (at, due) = self.queue.peek()?;
            let Some((node, choice)) = self.resolve_entry(at, due) else {
                self.queue.pop();
                if let Scheduled::Expire(node, generation) = due {
                    self.requeue_timer(node, TimerEntry { generation, at });
                }
                self.remove_stale_input(at, due);
                continue;
            };
            if let Scheduled::Deliver(id) = due
                && self.block_if_out_of_order(id)
            {
                continue;
            }
            if let Scheduled::Deliver(id) = due
                && !self.fault_free
                && self.active_faults.clogs(id.from(), id.to())
            {
                self.queue.pop();
                self.set_state(id, PacketState::Waiting);
                self.clogged.push_back(id);
                continue;
            }
            if self.hosts[node].paused || self.waits_for_disk(at, due) {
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
    pub fn enabled(&self) -> Vec<Choice<S::Node>> {
        self.enabled_among(self.packets.iter().map(|(id, _)| id))
    }

    /// Like [`Self::enabled`], with deliveries restricted to these messages.
    pub fn enabled_among(&self, packets: impl Iterator<Item = PacketId>) -> Vec<Choice<S::Node>> {
        let delivered = packets.map(Choice::Deliver);
        let hosts = self.hosts().filter(|(_, host)| !host.paused);
        let local = hosts.flat_map(|(node, host)| {
            let start = (host.boots == 0).then_some(Choice::Start(node));
            let sync = host.syncing.map(|_| Choice::Sync(node));
            let expiries = host.timers.iter().map(move |armed| Choice::Expire(node, armed.timer));
            start.into_iter().chain(sync).chain(expiries)
        });
        let disconnects = self
            .streams
            .pending_disconnects()
            .map(|(endpoint, peer)| Choice::DetectDisconnect(endpoint, peer));
        let is_enabled = |choice: &Choice<S::Node>| match choice {
            Choice::Deliver(id) => {
                let paused = self.hosts[id.to()].paused;
                !paused
                    && !self.active_faults.clogs(id.from(), id.to())
                    && self.is_next_in_stream(*id)
            }
            Choice::DetectDisconnect(endpoint, _) => !self.hosts[*endpoint].paused,
            Choice::Start(_)
            | Choice::Sync(_)
            | Choice::Expire(..)
            | Choice::Command(..)
            | Choice::Fault(_) => true,
        };
        let mut choices = Vec::with_capacity(self.packets.unshared() + 2 * self.hosts.len());
        choices.extend(delivered.chain(disconnects).filter(is_enabled).chain(local));
        choices
    }

    pub(crate) fn check_step(&self, step: &Step<S::Node>) -> Result<(), StepError> {
        if step.at < self.now {
            return Err(StepError::Past);
        }
        if step.at > Self::TIME_MAX {
            return Err(StepError::BeyondTimeLimit);
        }
        self.check(&step.choice)
    }

    /// Applies a step without a check. The step must be possible.
    pub(crate) fn execute(&mut self, step: &Step<S::Node>, events: &mut Vec<Event<S::Node>>) {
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
    fn take_due(&mut self, choice: &Choice<S::Node>) {
        let due = match choice {
            Choice::Start(node) => Scheduled::Start(*node),
            Choice::Deliver(id) => Scheduled::Deliver(*id),
            Choice::Sync(node) => Scheduled::Sync(*node),
            Choice::Expire(node, timer) => {
                if let Some(expiry) = self.expiry(*node, *timer) {
                    self.hosts[*node].cpu_queue.remove(expiry);
                    if self.queue.is_next(expiry) {
                        self.queue.pop();
                    }
                }
                return;
            }
            Choice::DetectDisconnect(endpoint, peer) => {
                Scheduled::DetectDisconnect(*endpoint, *peer)
            }
            Choice::Command(..) | Choice::Fault(_) => return,
        };
        if !self.fault_free {
            self.hosts[due.node()].cpu_queue.remove(due);
        }
        if self.queue.is_next(due) {
            self.queue.pop();
        }
    }

    /// The node and the choice of a queue entry, unless it is stale. An input in a CPU queue is due
    /// at its completion time.
    fn resolve_entry(&self, at: Micros, due: Scheduled) -> Option<(NodeId, Choice<S::Node>)> {
        let host = &self.hosts[due.node()];
        let queued_at =
            if host.cpu_queue.is_empty() { None } else { host.cpu_queue.arrival_of(due, at) };
        let arrival = queued_at.unwrap_or(at);
        let choice = match due {
            Scheduled::Start(node) => (host.boots == 0).then_some(Choice::Start(node)),
            Scheduled::Deliver(id) => {
                let packet = self.packets.get(id)?;
                let expected_state = match queued_at {
                    None => PacketState::InFlight,
                    Some(_) => PacketState::Waiting,
                };
                let is_due = packet.state == expected_state && packet.due == arrival;
                is_due.then_some(Choice::Deliver(id))
            }
            Scheduled::Sync(node) => (host.syncing?.due == arrival).then_some(Choice::Sync(node)),
            Scheduled::DetectDisconnect(endpoint, peer) => (self.disconnect_due(endpoint, peer)?
                == arrival)
                .then_some(Choice::DetectDisconnect(endpoint, peer)),
            Scheduled::Expire(node, generation) => {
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
        let timers = &mut self.hosts[node].timers;
        if let Some(armed) = timers.iter_mut().find(|armed| armed.reused_entry == Some(entry)) {
            armed.reused_entry = None;
            self.queue.push(armed.due, Scheduled::Expire(node, armed.generation));
        }
    }

    /// Gives every timer a queue entry of its own. Runs before each fault, since a fault may move
    /// or delay timers.
    pub(crate) fn requeue_timers(&mut self) {
        for node in self.hosts.ids() {
            if self.hosts[node].timers.iter().all(|armed| armed.reused_entry.is_none()) {
                continue;
            }
            for armed in &mut self.hosts[node].timers {
                if armed.reused_entry.take().is_some() {
                    self.queue.push(armed.due, Scheduled::Expire(node, armed.generation));
                }
            }
        }
    }

    /// Whether the node is blocked on its disk at that time. Inputs that had arrived when the sync
    /// started are not blocked.
    fn waits_for_disk(&self, at: Micros, due: Scheduled) -> bool {
        let node = due.node();
        !self.fault_free
            && !matches!(due, Scheduled::Sync(_))
            && self.active_faults.disk_stalls.contains(node)
            && self.hosts[node].syncing.is_some_and(|write| write.began < at.max(self.now))
    }

    fn defer(&mut self, node: NodeId, due: Scheduled) {
        self.hosts[node].backlog.push_back(due.packed());
        if let Scheduled::Deliver(id) = due {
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
            packet.state = PacketState::InFlight;
            packet.due = packet.due.max(at);
            self.queue.push(packet.due, Scheduled::Deliver(id));
            at.0 += 1;
        }
    }

    /// Moves the backlog of a host back to the event queue. Inputs that have arrived keep their
    /// order, a microsecond apart. Those that the look-ahead had queued early keep their time.
    pub(crate) fn requeue_backlog(&mut self, node: NodeId) {
        self.requeue(node, 1);
    }

    /// Like [`Self::requeue_backlog`], with this gap between the inputs.
    pub(crate) fn requeue(&mut self, node: NodeId, gap_us: u64) {
        let backlog = std::mem::take(&mut self.hosts[node].backlog);
        for (i, bits) in (0..).zip(backlog.iter().copied()) {
            let (at, due) = (Micros(self.now.0 + i * gap_us), Scheduled::unpacked(bits));
            let host = &mut self.hosts[node];
            let at = match due {
                Scheduled::DetectDisconnect(endpoint, peer) => {
                    let Some(at) = self.postpone_disconnect(endpoint, peer, at) else { continue };
                    at
                }
                Scheduled::Deliver(id) => {
                    let Some(packet) = self.packets.get_mut(id) else { continue };
                    if packet.state != PacketState::Waiting {
                        continue;
                    }
                    packet.state = PacketState::InFlight;
                    packet.due = packet.due.max(at);
                    packet.due
                }
                Scheduled::Sync(_) => {
                    let Some(syncing) = &mut host.syncing else { continue };
                    syncing.due = syncing.due.max(at);
                    syncing.due
                }
                Scheduled::Expire(_, generation) => {
                    let mut timers = host.timers.iter_mut();
                    let Some(armed) = timers.find(|armed| armed.generation == generation) else {
                        continue;
                    };
                    armed.due = armed.due.max(at);
                    armed.due
                }
                Scheduled::Start(_) => at,
            };
            self.queue.push(at, due);
        }
    }

    /// Starts a sync, unless one is in progress, no write is pending or the node is down.
    pub(crate) fn begin_sync(&mut self, node: NodeId) {
        let host = &self.hosts[node];
        let Some(last) = host.written.back() else { return };
        if host.syncing.is_some() || !host.is_up() || host.sync_requested <= host.synced {
            return;
        }
        let default = self.setup.fsync;
        let faults = &self.active_faults;
        let delay = faults
            .disk_stalls
            .get(node)
            .or(faults.slow_disks.get(node))
            .copied()
            .unwrap_or(default);
        let bits = draw(self.setup.seed, Purpose::Sync, u64::from(node.0), last.cause);
        let due = Micros(self.now.0 + delay.draw(bits));
        let (write, cause) = (last.write, last.cause);
        let syncing = PendingSync { write, began: self.now, due, cause };
        self.hosts[node].syncing = Some(syncing);
        self.queue.push(due, Scheduled::Sync(node));
    }

    /// Draws the duration of a timer, in microseconds of its clock.
    pub(crate) fn draw_timer(
        &self,
        node: NodeId,
        timer: TimerOf<S>,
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
