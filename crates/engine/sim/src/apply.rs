//! Checks and performs each kind of choice.

use protocol::{Canonical, Digest, Input, NodeId, Process};

use crate::apply_fault::FollowUp;
use crate::effect_handler::EffectHandler;
use crate::packet::PacketId;
use crate::step_error::StepError;
use crate::system::{Choice, CommandOf, Event, LossReason, System, TimerOf};
use crate::world::World;

// The code of each kind of choice, in the digest and in the cause of an input. Links store digests,
// so these never change.
const START: u64 = 1;
const DELIVER: u64 = 2;
const SYNC: u64 = 3;
const EXPIRE: u64 = 4;
const COMMAND: u64 = 5;
const FAULT: u64 = 6;
const DETECT_DISCONNECT: u64 = 7;

/// Identifies the cause of an input. The value is stable when unrelated parts of the run change.
fn cause(kind: u64, parts: &[u64]) -> u64 {
    Digest::of([kind].into_iter().chain(parts.iter().copied())).value()
}

impl<S: System> World<S> {
    /// Checks whether a choice is possible now.
    pub fn check(&self, choice: &Choice<S::Node>) -> Result<(), StepError> {
        match choice {
            Choice::Start(node) => match self.host(*node).ok_or(StepError::NoNode)?.boots {
                0 => Ok(()),
                _ => Err(StepError::AlreadyUp),
            },
            Choice::Deliver(id) => {
                self.packets.get(*id).ok_or(StepError::NoPacket)?;
                if self.active_faults.clogs(id.from(), id.to()) {
                    return Err(StepError::Clogged);
                }
                if !self.is_next_in_stream(*id) {
                    return Err(StepError::OutOfOrder);
                }
                match self.hosts[id.to()].paused {
                    true => Err(StepError::Paused),
                    false => Ok(()),
                }
            }
            Choice::Sync(node) => {
                self.check_running(*node)?;
                let syncing = self.hosts[*node].syncing;
                syncing.map(|_| ()).ok_or(StepError::NoSync)
            }
            Choice::Expire(node, timer) => {
                self.check_running(*node)?;
                let timers = &self.hosts[*node].timers;
                let is_set = timers.iter().any(|armed| armed.timer == *timer);
                if is_set { Ok(()) } else { Err(StepError::NoTimer) }
            }
            Choice::DetectDisconnect(endpoint, peer) => {
                self.check_running(*endpoint)?;
                self.disconnect_due(*endpoint, *peer).map(|_| ()).ok_or(StepError::StillConnected)
            }
            Choice::Command(node, _) => self.check_running(*node),
            Choice::Fault(fault) => self.check_fault(fault),
        }
    }

    fn check_running(&self, node: NodeId) -> Result<(), StepError> {
        let host = self.host(node).ok_or(StepError::NoNode)?;
        match (host.is_up(), host.paused) {
            (false, _) if host.boots == 0 => Err(StepError::NotStarted),
            (false, _) => Err(StepError::Down),
            (true, true) => Err(StepError::Paused),
            (true, false) => Ok(()),
        }
    }

    pub(crate) fn perform(&mut self, choice: &Choice<S::Node>, events: &mut Vec<Event<S::Node>>) {
        match choice {
            Choice::Start(node) => {
                self.digest.variant(START, node);
                self.boot(*node, events);
            }
            Choice::Deliver(id) => {
                self.digest.variant(DELIVER, &id.packed());
                self.deliver(*id, events);
            }
            Choice::Sync(node) => {
                self.digest.variant(SYNC, node);
                self.sync(*node, events);
            }
            Choice::Expire(node, timer) => {
                self.digest.variant(EXPIRE, &(node, timer));
                self.expire(*node, *timer, events);
            }
            Choice::Command(node, command) => {
                self.digest.variant(COMMAND, &(node, &**command));
                self.command(*node, command, events);
            }
            Choice::DetectDisconnect(endpoint, peer) => {
                self.digest.variant(DETECT_DISCONNECT, &(endpoint, peer));
                self.notify_disconnect(*endpoint, *peer, events);
            }
            Choice::Fault(fault) => {
                self.digest.variant(FAULT, &**fault);
                match self.apply_fault(fault, events) {
                    FollowUp::Done => {}
                    FollowUp::Boot(node) => self.boot(node, events),
                    FollowUp::Deliver(id) => self.perform(&Choice::Deliver(id), events),
                }
            }
        }
    }

    pub(crate) fn boot(&mut self, node: NodeId, events: &mut Vec<Event<S::Node>>) {
        let now = self.now;
        let host = &mut self.hosts[node];
        let incarnation = host.boots;
        host.boots += 1;
        host.clocks.boot(now);
        host.process = Some(Box::new(S::boot(&self.config, node, &host.disk, incarnation)));
        events.push(Event::Started(node));
        let cause = cause(START, &[u64::from(node.0), u64::from(incarnation)]);
        self.step_process(node, Input::Start, cause, events);
    }

    fn deliver(&mut self, id: PacketId, events: &mut Vec<Event<S::Node>>) {
        let packet = self.packets.remove(id).expect("the check found it pending");
        let loss = if packet.will_be_lost {
            Some(LossReason::Random)
        } else if !self.fault_free && self.active_faults.blocks(id.from(), id.to(), self.now) {
            Some(LossReason::Cut)
        } else if !self.hosts[id.to()].is_up() {
            Some(LossReason::Down)
        } else {
            None
        };
        if self.has_streams && self.arrive_by_stream(id, loss, events) {
            self.notify_disconnect(id.to(), id.from(), events);
        }
        if let Some(loss) = loss {
            events.push(Event::Lost { packet: id, reason: loss });
            return;
        }
        self.last_delivery = Some((id, packet.sent));
        let input = Input::Message { from: id.from(), message: packet.message };
        self.step_process(id.to(), input, cause(DELIVER, &[id.packed()]), events);
    }

    /// Completes the sync in progress: releases the sends that waited for it, notifies the node,
    /// and starts the next sync if there are more writes.
    fn sync(&mut self, node: NodeId, events: &mut Vec<Event<S::Node>>) {
        let host = &mut self.hosts[node];
        let syncing = host.syncing.take().expect("the check found it pending");
        host.make_durable(syncing.write);
        events.push(Event::Synced { node, write: syncing.write, began: syncing.began });
        self.release_outbox(node, events);
        let cause = cause(SYNC, &[u64::from(node.0), syncing.cause]);
        self.step_process(node, Input::Synced(syncing.write), cause, events);
        self.begin_sync(node);
        if !self.fault_free && self.active_faults.disk_stalls.contains(node) {
            self.requeue(node, 0);
        }
    }

    fn release_outbox(&mut self, node: NodeId, events: &mut Vec<Event<S::Node>>) {
        loop {
            let host = &mut self.hosts[node];
            let synced = host.synced;
            let Some(outgoing) = host.outbox.pop_front_if(|it| it.after <= synced) else { return };
            self.transmit(node, outgoing.to, outgoing.message, events);
        }
    }

    fn expire(&mut self, node: NodeId, timer: TimerOf<S>, events: &mut Vec<Event<S::Node>>) {
        let armed = self.hosts[node].take_timer(timer);
        let armed = armed.expect("the check found the timer set");
        let mut digest = Digest::default();
        timer.canonical(&mut digest);
        let cause = cause(EXPIRE, &[u64::from(node.0), digest.value(), armed.cause]);
        self.step_process(node, Input::Timer(timer), cause, events);
    }

    fn command(&mut self, node: NodeId, command: &CommandOf<S>, events: &mut Vec<Event<S::Node>>) {
        let mut digest = Digest::default();
        command.canonical(&mut digest);
        let cause = cause(COMMAND, &[u64::from(node.0), digest.value(), self.now.0]);
        self.step_process(node, Input::Command(command.clone()), cause, events);
    }

    /// Gives an input to a process and executes each effect as soon as the process reports it.
    pub(crate) fn step_process(
        &mut self,
        node: NodeId,
        input: Input<S::Node>,
        cause: u64,
        events: &mut Vec<Event<S::Node>>,
    ) {
        let host = &mut self.hosts[node];
        let clocks = host.clocks.at(self.now);
        let mut process = host.process.take().expect("only a running process is given inputs");
        let mut handler = EffectHandler { world: self, node, cause, events, exits: false };
        process.step(clocks, input, &mut handler);
        let exits = handler.exits;
        let host = &mut self.hosts[node];
        host.process = Some(process);
        if exits {
            self.crash(node, events);
        } else if !host.written.is_empty() {
            self.begin_sync(node);
        }
    }
}
