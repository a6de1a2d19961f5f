//! Executes the effects of a process in its world.

use protocol::{Canonical, Clock, Effects, Micros, NodeId, Process, Span, WriteId};

use crate::clocks::Rate;
use crate::event_queue::Scheduled;
use crate::host::{ArmedTimer, Outgoing, PendingWrite};
use crate::system::{Event, MessageOf, NoteOf, OutputOf, System, TimerOf};
use crate::world::World;

/// The view of the world that a process has during a step.
///
/// Invariant: nothing here reads the process, because it is taken out of its host for the step.
pub(crate) struct EffectHandler<'a, S: System> {
    pub(crate) world: &'a mut World<S>,
    pub(crate) node: NodeId,
    /// Identifies the step's input. Random timer durations are drawn from it.
    pub(crate) cause: u64,
    pub(crate) events: &'a mut Vec<Event<S::Node>>,
    pub(crate) exits: bool,
}

impl<S: System> Effects<S::Node> for EffectHandler<'_, S> {
    fn last_write(&self) -> WriteId {
        self.world.hosts[self.node].last_write
    }

    fn send_after(&mut self, after: WriteId, to: NodeId, message: MessageOf<S>) {
        if after > self.world.hosts[self.node].synced {
            self.world.hosts[self.node].outbox.push_back(Outgoing { to, message, after });
        } else {
            self.world.transmit(self.node, to, message, self.events);
        }
    }

    fn persist(&mut self, record: <S::Node as Process>::Record) -> WriteId {
        self.write_buffered(record);
        let host = &mut self.world.hosts[self.node];
        host.sync_requested = host.last_write;
        host.last_write
    }

    fn write_buffered(&mut self, record: <S::Node as Process>::Record) {
        let (node, cause) = (self.node, self.cause);
        record.canonical(&mut self.world.digest);
        let host = &mut self.world.hosts[node];
        host.last_write.0 += 1;
        let write = host.last_write;
        host.written.push_back(PendingWrite { write, record, cause });
        self.events.push(Event::Wrote { node, write });
    }

    fn output(&mut self, output: OutputOf<S>) {
        output.canonical(&mut self.world.digest);
        self.events.push(Event::Output { node: self.node, output });
    }

    fn note(&mut self, note: NoteOf<S>) {
        self.events.push(Event::Note { node: self.node, note });
    }

    fn set_timer_with_clock(&mut self, clock: Clock, timer: TimerOf<S>, after: Span) {
        let (node, cause) = (self.node, self.cause);
        let us = self.world.draw_timer(node, timer, after, cause);
        let (set_at, fault_free) = (self.world.now, self.world.fault_free);
        let host = &mut self.world.hosts[node];
        let [us, longest_us] = [us, after.max.0].map(|us| match clock {
            Clock::Monotonic => Rate::of(host.clocks.drift_ppm).world_us(us),
            Clock::Wall => us,
        });
        let due = Micros(set_at.0 + us);
        let old_entry = host.take_timer(timer).map(|before| before.queue_entry());
        host.timer_generation += 1;
        let generation = host.timer_generation;
        // Most timers are reset before they expire, so they reuse their old queue entry.
        let reused_entry = old_entry.filter(|old_entry| fault_free && old_entry.at <= due);
        host.timers.push(ArmedTimer {
            timer,
            set_at,
            due,
            longest: Micros(longest_us),
            generation,
            clock,
            cause,
            reused_entry,
        });
        if reused_entry.is_none() {
            self.world.queue.push(due, Scheduled::Expire(node, generation));
        }
        self.events.push(Event::TimerSet { node, timer, due });
    }

    fn cancel_timer(&mut self, timer: TimerOf<S>) {
        let node = self.node;
        if self.world.hosts[node].take_timer(timer).is_some() {
            self.events.push(Event::TimerCancelled { node, timer });
        }
    }

    fn exit(&mut self) {
        self.exits = true;
    }
}
