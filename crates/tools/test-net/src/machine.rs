//! One node: its process, disk and timers, and the effects of its steps.

use std::collections::{BTreeMap, VecDeque};

use protocol::{Effect, EffectList, Effects, Input, Micros, NodeId, Now, Process, WriteId};

use crate::{Address, Network};

pub(crate) struct Machine<P: Process> {
    pub(crate) process: Option<P>,
    pub(crate) disk: P::Disk,
    pub(crate) boots: u32,
    /// The index in [`Network::outputs`] at which the outputs of this process begin.
    pub(crate) first_output: usize,
    last_write: WriteId,
    pub(crate) unsynced: VecDeque<(WriteId, P::Record)>,
    /// Messages that wait until a write is durable.
    waiting: VecDeque<(WriteId, NodeId, P::Message)>,
    pub(crate) timers: BTreeMap<P::Timer, Micros>,
    /// How far its wall clock is ahead.
    pub(crate) skew: Micros,
    pub(crate) is_stalled: bool,
    pub(crate) is_paused: bool,
}

impl<P: Process> Default for Machine<P> {
    fn default() -> Self {
        Self {
            process: None,
            disk: P::Disk::default(),
            boots: 0,
            first_output: 0,
            last_write: WriteId(0),
            unsynced: VecDeque::new(),
            waiting: VecDeque::new(),
            timers: BTreeMap::new(),
            skew: Micros(0),
            is_stalled: false,
            is_paused: false,
        }
    }
}

impl<P: Process> Machine<P> {
    /// Keeps only what survives a power loss.
    pub(crate) fn power_off(&mut self, first_output: usize) {
        let Self { disk, boots, skew, .. } = std::mem::take(self);
        *self = Self { disk, boots, first_output, skew, ..Self::default() };
    }
}

impl<P: Process> Network<P> {
    pub(crate) fn machine(&self, node: impl Address) -> &Machine<P> {
        &self.machines[usize::from(self.id(node).0)]
    }

    pub(crate) fn machine_mut(&mut self, node: impl Address) -> &mut Machine<P> {
        let index = usize::from(self.id(node).0);
        &mut self.machines[index]
    }

    /// The process of a node, unless it is down.
    pub fn node(&self, node: impl Address) -> Option<&P> {
        self.machine(node).process.as_ref()
    }

    /// The durable state of a node.
    pub fn disk(&self, node: impl Address) -> &P::Disk {
        &self.machine(node).disk
    }

    /// Replaces the disk of a node, for its next start.
    pub fn replace_disk(&mut self, node: impl Address, disk: P::Disk) {
        self.machine_mut(node).disk = disk;
    }

    /// The clocks of a node.
    pub fn clocks(&self, node: impl Address) -> Now {
        Now { monotonic: self.now, wall: Micros(self.now.0 + self.machine(node).skew.0) }
    }

    /// The outputs of a node since it last went down.
    pub fn current_outputs(&self, node: impl Address) -> impl Iterator<Item = &P::Output> {
        self.outputs_of(node, self.machine(node).first_output)
    }

    /// Starts a node from its disk.
    pub fn boot(&mut self, node: impl Address) {
        let machine = self.machine(node);
        let process = (self.boot)(self.id(node), &machine.disk, machine.boots);
        let machine = self.machine_mut(node);
        machine.process = Some(process);
        machine.boots += 1;
        self.step(node, Input::Start);
    }

    /// Passes an input to a node, unless it is down.
    pub fn step(&mut self, node: impl Address, input: Input<P>) {
        let now = self.clocks(node);
        self.call(node, |process, out| process.step(now, input, out));
    }

    /// Passes a command to a node, unless it is down.
    pub fn command(&mut self, node: impl Address, command: P::Command) {
        self.step(node, Input::Command(command));
    }

    /// Calls a method of a process, unless it is down, and executes the effects.
    pub fn call(&mut self, node: impl Address, method: impl FnOnce(&mut P, &mut EffectList<P>)) {
        let node = self.id(node);
        let machine = self.machine_mut(node);
        let Some(process) = &mut machine.process else { return };
        let mut out = EffectList::after(machine.last_write);
        method(process, &mut out);
        machine.last_write = out.last_write();
        out.list.into_iter().for_each(|effect| self.perform(node, effect));
        self.flush(node);
    }

    fn perform(&mut self, node: NodeId, effect: Effect<P>) {
        match effect {
            Effect::Send { to, message, after } => {
                let machine = self.machine_mut(node);
                if machine.unsynced.iter().any(|(write, _)| *write <= after) {
                    machine.waiting.push_back((after, to, message));
                } else {
                    self.send(node, to, message);
                }
            }
            Effect::Persist(write, record) => {
                self.machine_mut(node).unsynced.push_back((write, record));
            }
            Effect::Output(output) => self.outputs.push((self.now, node, output)),
            Effect::Note(note) => self.notes.push((self.now, node, note)),
            Effect::SetTimer { timer, after, .. } => {
                let due = self.random_deadline(after);
                self.machine_mut(node).timers.insert(timer, due);
            }
            Effect::CancelTimer(timer) => {
                self.machine_mut(node).timers.remove(&timer);
            }
            Effect::Exit => panic!("{node:?} exits, which no core on this network does"),
        }
    }

    /// Makes the writes of a node durable one by one, unless its disk is stalled.
    pub(crate) fn flush(&mut self, node: NodeId) {
        while !self.machine(node).is_stalled
            && let Some((write, record)) = self.machine_mut(node).unsynced.pop_front()
        {
            P::write(&mut self.machine_mut(node).disk, record);
            while let Some((_, to, message)) =
                self.machine_mut(node).waiting.pop_front_if(|(after, ..)| *after <= write)
            {
                self.send(node, to, message);
            }
            self.step(node, Input::Synced(write));
        }
    }
}
