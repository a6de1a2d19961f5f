//! The input queue of a host with a slow CPU, which handles one input at a time.

use protocol::{Micros, NodeId};

use crate::event_queue::Scheduled;
use crate::packet::PacketState;
use crate::shared_queue::SharedQueue;
use crate::system::{System, TimerOf};
use crate::world::World;

/// The inputs that have arrived and are not handled yet, in order.
///
/// Invariant: `done_at` never decreases from one input to the next.
#[derive(Clone, Debug, Default)]
pub(crate) struct CpuQueue {
    inputs: SharedQueue<QueuedInput>,
    busy_until: Micros,
}

#[derive(Clone, Copy, Debug)]
struct QueuedInput {
    due: u64,
    arrived: Micros,
    done_at: Micros,
    /// The value of `busy_until` before this input was queued.
    busy_before: Micros,
}

impl CpuQueue {
    /// How many microseconds each input takes at a factor of 1.
    pub(crate) const INPUT_US: u64 = 50;

    pub(crate) fn is_empty(&self) -> bool {
        self.inputs.is_empty()
    }

    /// Queues an input that takes `cost_us`, and returns its completion time.
    pub(crate) fn push(&mut self, due: Scheduled, arrived: Micros, cost_us: u64) -> Micros {
        let busy_before = self.busy_until;
        let done_at = Micros(arrived.max(busy_before).0 + cost_us);
        self.busy_until = done_at;
        self.inputs.push_back(QueuedInput { due: due.packed(), arrived, done_at, busy_before });
        done_at
    }

    /// The arrival time of an input, if it is queued and completes at `done_at`.
    pub(crate) fn arrival_of(&self, due: Scheduled, done_at: Micros) -> Option<Micros> {
        let first = self.inputs.partition_point(|input| input.done_at < done_at);
        let mut simultaneous =
            self.inputs.iter_from(first).take_while(|input| input.done_at == done_at);
        simultaneous.find(|input| input.due == due.packed()).map(|input| input.arrived)
    }

    /// Removes an input that is handled, or no longer waits.
    pub(crate) fn remove(&mut self, due: Scheduled) {
        if self.inputs.is_empty() {
            return;
        }
        // A message is queued at most once, and is usually at the front.
        let is_message = matches!(due, Scheduled::Deliver(_));
        if self.inputs.pop_front_if(|input| is_message && input.due == due.packed()).is_none() {
            self.inputs.retain(|input| input.due != due.packed());
        }
    }

    pub(crate) fn drain(&mut self) -> Vec<u64> {
        self.busy_until = Micros(0);
        std::mem::take(&mut self.inputs).iter().map(|input| input.due).collect()
    }

    /// Removes the last input if it arrives after `now`.
    pub(crate) fn pop_after(&mut self, now: Micros) -> Option<(Micros, Scheduled)> {
        let last = self.inputs.pop_back_if(|input| now < input.arrived)?;
        self.busy_until = last.busy_before;
        Some((last.arrived, Scheduled::unpacked(last.due)))
    }
}

impl<S: System> World<S> {
    /// Queues an input if the node has a slow CPU, which postpones it. Returns whether it did.
    pub(crate) fn enqueue_for_cpu(&mut self, node: NodeId, at: Micros, due: Scheduled) -> bool {
        let Some(factor) = self.active_faults.slow_cpus.get(node).copied() else { return false };
        let host = &mut self.hosts[node];
        if !host.is_up() || host.cpu_queue.arrival_of(due, at).is_some() {
            return false;
        }
        let done_at = host.cpu_queue.push(due, at, u64::from(factor) * CpuQueue::INPUT_US);
        self.queue.pop();
        if let Scheduled::Deliver(id) = due {
            self.set_state(id, PacketState::Waiting);
        }
        self.queue.push(done_at, due);
        true
    }

    /// Removes the inputs that arrive after `now` from all CPU queues. They were queued by looking
    /// ahead, and another step now comes first.
    pub(crate) fn undo_cpu_lookahead(&mut self, now: Micros) {
        if self.active_faults.slow_cpus.is_empty() {
            return;
        }
        for node in self.hosts.ids() {
            while let Some((arrived, due)) = self.hosts[node].cpu_queue.pop_after(now) {
                if let Scheduled::Deliver(id) = due
                    && self.packet(id).is_some_and(|packet| packet.due == arrived)
                {
                    self.set_state(id, PacketState::InFlight);
                }
                self.queue.push(arrived, due);
            }
        }
    }

    /// Drains the CPU queue of a node. The inputs are handled immediately and in order, or when a
    /// paused node resumes.
    pub(crate) fn drain_cpu_queue(&mut self, node: NodeId) {
        let host = &mut self.hosts[node];
        host.backlog.extend(host.cpu_queue.drain());
        if !host.paused {
            self.requeue_backlog(node);
        }
    }

    /// Removes the input of a stale event from its CPU queue.
    pub(crate) fn remove_stale_input(&mut self, at: Micros, due: Scheduled) {
        let node = due.node();
        if self.hosts[node].cpu_queue.arrival_of(due, at).is_some() {
            self.hosts[node].cpu_queue.remove(due);
        }
    }

    pub(crate) fn expiry(&self, node: NodeId, timer: TimerOf<S>) -> Option<Scheduled> {
        let host = self.host(node)?;
        let armed = host.timers.iter().find(|armed| armed.timer == timer)?;
        Some(Scheduled::Expire(node, armed.generation))
    }
}
