//! Applies each kind of fault to a world.

use protocol::{Canonical, Clock, Digest, Micros, NodeId};

use crate::active_faults::ActiveFaults;
use crate::clocks::Rate;
use crate::delay::Delay;
use crate::event_queue::Scheduled;
use crate::fault::Fault;
use crate::fault_syntax;
use crate::packet::{DroppedPacket, Packet, PacketId, PacketState};
use crate::system::{Event, LossReason, System};
use crate::world::World;

/// The process step that must follow a fault, if any.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FollowUp {
    Done,
    Boot(NodeId),
    Deliver(PacketId),
}

impl<S: System> World<S> {
    /// Applies a fault, and returns the process step that must follow it, if any.
    pub(crate) fn apply_fault(
        &mut self,
        fault: &Fault,
        events: &mut Vec<Event<S::Node>>,
    ) -> FollowUp {
        self.requeue_timers();
        if let Fault::Drop(id) = fault {
            let packet = self.packets.get(*id);
            self.last_drop = packet.map(|packet| DroppedPacket::new(*id, packet, self.now));
        }
        let follow_up = if self.break_stream_on_fault(fault, events) {
            FollowUp::Done
        } else {
            self.dispatch_fault(fault, events)
        };
        self.fault_free = self.active_faults == ActiveFaults::default();
        follow_up
    }

    fn dispatch_fault(&mut self, fault: &Fault, events: &mut Vec<Event<S::Node>>) -> FollowUp {
        match fault {
            Fault::Crash(node) => self.crash(*node, events),
            Fault::PowerLoss(node) => self.lose_power(*node, events),
            Fault::LoseDisk(node) => self.lose_disk(*node, events),
            Fault::Restart(node) => return FollowUp::Boot(*node),
            Fault::Rejoin(node) => {
                let host = &mut self.hosts[*node];
                (host.lost_disk, host.rejoined) = (None, true);
                return FollowUp::Boot(*node);
            }
            Fault::Pause(node) => {
                self.hosts[*node].paused = true;
                self.drain_cpu_queue(*node);
            }
            Fault::Resume(node) => {
                self.hosts[*node].paused = false;
                self.requeue_backlog(*node);
            }
            Fault::Loss(permille) => self.setup.network.loss_permille = *permille,
            Fault::Delay(None, delay) => self.setup.network.delay = *delay,
            Fault::Drop(id) => self.drop_packet(*id, events),
            Fault::Duplicate(id) => self.duplicate(*id, events),
            Fault::Replay(id, after) => self.replay(*id, *after, events),
            Fault::Swap(one, other) => self.swap(*one, *other),
            Fault::Hold(id) => self.hold(*id),
            Fault::Release(id) => self.release(*id),
            Fault::DeliverNow(id) => {
                self.force_delivery(*id);
                return FollowUp::Deliver(*id);
            }
            Fault::Skew(node, us) => self.set_wall(*node, *us),
            Fault::Jump(node, us) => self.set_wall(*node, self.hosts[*node].clocks.skew_us + us),
            Fault::Drift(node, ppm) => self.set_drift(*node, *ppm),
            Fault::Cpu(node, factor) => {
                self.active_faults.apply(fault, self.now);
                if factor.is_none() {
                    self.drain_cpu_queue(*node);
                }
            }
            Fault::DiskStall(node, _) => self.set_disk_stall(fault, *node),
            Fault::Live => self.go_live(events),
            Fault::Partition(_)
            | Fault::StopClock
            | Fault::RunClock
            | Fault::Whiteboard
            | Fault::EndPartition
            | Fault::Bridge(_)
            | Fault::EndBridge
            | Fault::Ring(_)
            | Fault::EndRing
            | Fault::Isolate(_)
            | Fault::Cut(..)
            | Fault::CutOneWay(..)
            | Fault::Flap(..)
            | Fault::Clog(_)
            | Fault::SelectiveLoss(_)
            | Fault::Duplication(..)
            | Fault::Slow(..)
            | Fault::NormalSpeed(_)
            | Fault::Delay(Some(_), _)
            | Fault::ResetDelay(..)
            | Fault::Fsync(..) => self.active_faults.apply(fault, self.now),
            Fault::Unclog(_) | Fault::Heal(_) | Fault::HealLink(..) | Fault::HealAll => {
                self.active_faults.apply(fault, self.now);
                self.release_clogged();
            }
        }
        FollowUp::Done
    }

    fn drop_packet(&mut self, packet: PacketId, events: &mut Vec<Event<S::Node>>) {
        self.packets.remove(packet);
        events.push(Event::Lost { packet, reason: LossReason::Dropped });
    }

    /// See [`Fault::Live`]. The messages of a stream still arrive, because a loss would break it.
    fn go_live(&mut self, events: &mut Vec<Event<S::Node>>) {
        self.active_faults.apply(&Fault::Live, self.now);
        self.has_gone_live = true;
        let mut late = Vec::new();
        for (id, _) in self.packets.iter() {
            if !self.is_stream(id.from(), id.to()) {
                late.push(id);
            }
        }
        late.into_iter().for_each(|id| self.drop_packet(id, events));
        // These timers have run all along, and a new start would prolong a lease.
        if S::keeps_time_in_moves(&self.config) {
            return;
        }
        let now = self.now;
        for node in self.hosts.ids() {
            for armed in &mut self.hosts[node].timers {
                armed.due = Micros(now.0 + armed.due.0.saturating_sub(armed.set_at.0));
                armed.set_at = now;
                self.queue.push(armed.due, Scheduled::Expire(node, armed.generation));
            }
        }
    }

    /// Stops a process, and loses the writes that no fsync has made durable.
    fn lose_power(&mut self, node: NodeId, events: &mut Vec<Event<S::Node>>) {
        self.hosts[node].written.clear();
        self.stop(node, events);
    }

    /// Stops a process. All its writes become durable, because the host still has power.
    pub(crate) fn crash(&mut self, node: NodeId, events: &mut Vec<Event<S::Node>>) {
        let host = &mut self.hosts[node];
        host.make_durable(host.last_write);
        self.stop(node, events);
    }

    /// Sets the wall clock, and reschedules its timers so that each keeps its wall-clock deadline.
    fn set_wall(&mut self, node: NodeId, skew_us: i64) {
        let now = self.now;
        let host = &mut self.hosts[node];
        let later_us = host.clocks.skew_us - skew_us;
        host.clocks.skew_us = skew_us;
        let timers = host.timers.iter_mut().filter(|armed| armed.clock == Clock::Wall);
        for armed in timers.filter(|armed| now <= armed.due) {
            armed.set_at = Micros(armed.set_at.0.saturating_add_signed(later_us));
            armed.due = Micros(armed.due.0.saturating_add_signed(later_us)).max(now);
            self.queue.push(armed.due, Scheduled::Expire(node, armed.generation));
        }
    }

    /// Sets the drift. On the node's clock, each timer keeps its elapsed and its remaining time.
    fn set_drift(&mut self, node: NodeId, ppm: i32) {
        let now = self.now;
        let host = &mut self.hosts[node];
        let (old, new) = (Rate::of(host.clocks.drift_ppm), Rate::of(ppm));
        host.clocks.set_drift(now, ppm);
        let timers = host.timers.iter_mut().filter(|armed| armed.clock == Clock::Monotonic);
        for armed in timers.filter(|armed| now < armed.due) {
            let (elapsed, remaining) = (now.0.saturating_sub(armed.set_at.0), armed.due.0 - now.0);
            armed.set_at = Micros(now.0.saturating_sub(new.convert_from(old, elapsed)));
            armed.due = Micros(now.0 + new.convert_from(old, remaining));
            self.queue.push(armed.due, Scheduled::Expire(node, armed.generation));
        }
    }

    /// Starts or ends blocking on the disk, and requeues the inputs that arrived meanwhile.
    fn set_disk_stall(&mut self, fault: &Fault, node: NodeId) {
        self.active_faults.apply(fault, self.now);
        if !self.hosts[node].paused {
            self.requeue_backlog(node);
        }
    }

    fn stop(&mut self, node: NodeId, events: &mut Vec<Event<S::Node>>) {
        let host = &mut self.hosts[node];
        host.backlog.extend(host.cpu_queue.drain());
        host.stop();
        self.requeue_backlog(node);
        events.push(Event::Stopped(node));
        self.break_streams_of(node, events);
    }

    /// Destroys the disk, and with it the writes that were not durable yet.
    fn lose_disk(&mut self, node: NodeId, events: &mut Vec<Event<S::Node>>) {
        let host = &mut self.hosts[node];
        host.written.clear();
        host.lost_disk = Some(std::mem::take(&mut host.disk));
        if host.is_up() {
            self.stop(node, events);
        }
    }

    fn duplicate(&mut self, id: PacketId, events: &mut Vec<Event<S::Node>>) {
        let copy = self.next_copy_number(id).expect("the check found a free copy number");
        let message = self.packets[id].message.clone();
        self.put_in_flight(id.with_copy(copy), message, Micros(0), events);
    }

    /// Schedules a delayed copy of a message. The copy is never lost at random.
    fn replay(&mut self, id: PacketId, after: Micros, events: &mut Vec<Event<S::Node>>) {
        let copy = self.next_copy_number(id).expect("the check found a free copy number");
        let message = self.packets[id].message.clone();
        let (id, due) = (id.with_copy(copy), Micros(self.now.0 + after.0));
        let state = PacketState::InFlight;
        let packet = Packet { message, sent: self.now, due, will_be_lost: false, state };
        self.packets.insert(id, packet);
        self.queue.push(due, Scheduled::Deliver(id));
        events.push(Event::Sent(id));
    }

    fn swap(&mut self, one: PacketId, other: PacketId) {
        let dues = (self.packets[one].due, self.packets[other].due);
        for (id, due) in [(one, dues.1), (other, dues.0)] {
            if let Some(packet) = self.packets.get_mut(id) {
                packet.due = due;
            }
            self.queue.push(due, Scheduled::Deliver(id));
        }
    }

    /// The next copy number of a message, or `None` if it has too many duplicates.
    pub(crate) fn next_copy_number(&self, id: PacketId) -> Option<u8> {
        let copies = (0..=PacketId::COPIES_MAX).map(|copy| id.with_copy(copy));
        let in_flight = copies.filter(|copy| self.packets.contains(*copy));
        let used = in_flight.map(PacketId::copy).max().unwrap_or(0);
        (used < PacketId::COPIES_MAX).then_some(used + 1)
    }

    pub(crate) fn set_state(&mut self, id: PacketId, state: PacketState) {
        if let Some(packet) = self.packets.get_mut(id) {
            packet.state = state;
        }
    }

    /// A message that the user delivers arrives, even if it was held or would have been lost.
    fn force_delivery(&mut self, id: PacketId) {
        if let Some(packet) = self.packets.get_mut(id) {
            packet.state = PacketState::InFlight;
            packet.will_be_lost = false;
        }
    }

    /// Releases a held message, which arrives after the rest of its delay.
    fn release(&mut self, id: PacketId) {
        let packet = self.packets.get_mut(id).expect("the check found it pending");
        let PacketState::Held(since) = packet.state else { return };
        let remaining = Micros(packet.due.0.saturating_sub(since.0));
        packet.state = PacketState::InFlight;
        packet.due = Micros(self.now.0 + remaining.0);
        packet.sent = Micros(packet.sent.0 + (self.now.0 - since.0));
        let due = packet.due;
        self.queue.push(due, Scheduled::Deliver(id));
    }
}

/// A fault is digested as its command text, with node IDs as names. So adding a kind of fault
/// changes no existing digest.
impl Canonical for Fault {
    fn canonical(&self, digest: &mut Digest) {
        let text = fault_syntax::show(self, &|node: NodeId| format!("#{}", node.0));
        // Stored digests have these verbs, so they stay when a command is renamed.
        let text = if let Some(nodes) = text.strip_prefix("reconnect") {
            format!("heal{nodes}")
        } else if let Some(node) = text.strip_prefix("power off") {
            format!("power{node}")
        } else if let Some(node) = text.strip_prefix("speed up") {
            format!("normal{node}")
        } else {
            text
        };
        digest.text(&text);
    }
}

impl Canonical for Delay {
    fn canonical(&self, digest: &mut Digest) {
        digest.text(&self.to_string());
    }
}
