//! A state reduced to 64-bit hashes (fingerprints): one for each host and each message, and one for
//! the monitors. That is enough to list the possible steps, and to apply those whose effect is
//! cached.

use std::rc::Rc;

use protocol::{Digest, NodeId};

use super::bounds::{Bounds, Disks};
use super::state::{BoundUsage, Fingerprints};

/// What the model checker needs to know about a host.
#[derive(Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each allows one kind of step")]
pub(super) struct CompactHost {
    pub(super) identity: u64,
    /// The host's contribution to the key of a state.
    pub(super) fingerprint: u64,
    /// For each timer that may expire, the index of its counter and its limit.
    pub(super) timers: Box<[(usize, u8)]>,
    pub(super) can_sync: bool,
    pub(super) can_restart: bool,
    pub(super) can_crash: bool,
    pub(super) can_lose_power: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CompactMessage {
    pub(super) link: (NodeId, NodeId),
    pub(super) fingerprint: u64,
}

/// A command of the workload: the node that gets it, and its fingerprint.
pub(super) type Command = (NodeId, u64);

/// A step that is possible in a compact state.
#[derive(Clone, Copy, Debug)]
pub(super) struct CompactStep {
    /// The only host that the step can change.
    pub(super) node: NodeId,
    kind: Transition,
    pub(super) used: BoundUsage,
}

/// Messages and timers are identified by their indices in the compact state.
#[derive(Clone, Copy, Debug)]
enum Transition {
    Deliver(usize),
    Drop(usize),
    Duplicate(usize),
    Expire(usize),
    Command(u64),
    Sync,
    Restart,
    Crash,
    PowerLoss,
}

/// What a step does to its host and to the network.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct StepEffect {
    host: Rc<CompactHost>,
    sent: Box<[CompactMessage]>,
    /// What the step adds to [`Fingerprints::hosts`] and to [`Fingerprints::messages`].
    deltas: (u64, u64),
}

/// The effect of a step, including that on the monitors.
#[derive(Clone, Debug)]
pub(super) struct StepOutcome {
    pub(super) effect: Rc<StepEffect>,
    /// The fingerprint of the monitors after the step.
    pub(super) monitors: u64,
    pub(super) violates_as_expected: bool,
}

/// Invariant: `fingerprints` holds the sums over hosts and messages. Messages are in order of
/// ID, as in the world: by link, then as they were sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CompactState {
    pub(super) hosts: Vec<Rc<CompactHost>>,
    messages: Vec<CompactMessage>,
    pub(super) fingerprints: Fingerprints,
}

/// Combines several fingerprints.
pub(super) fn mix(values: impl IntoIterator<Item = u64>) -> u64 {
    Digest::of(values).value()
}

fn fingerprint_sum(messages: &[CompactMessage]) -> u64 {
    messages.iter().map(|message| message.fingerprint).fold(0, u64::wrapping_add)
}

impl CompactState {
    pub(super) fn new(
        hosts: Vec<Rc<CompactHost>>,
        messages: Vec<CompactMessage>,
        monitors: u64,
        used: BoundUsage,
    ) -> Self {
        let all = hosts.iter().map(|host| host.fingerprint).fold(0, u64::wrapping_add);
        let fingerprints =
            Fingerprints { hosts: all, messages: fingerprint_sum(&messages), monitors, used };
        Self { hosts, messages, fingerprints }
    }

    /// Lists the steps that [`moves::all`](super::moves::all) finds in the world, in the same
    /// order.
    pub(super) fn list_steps(
        &self,
        next_command: Option<Command>,
        bounds: &Bounds,
        steps: &mut Vec<CompactStep>,
    ) {
        steps.clear();
        let used = self.fingerprints.used;
        let mut add = |node, kind, used: Option<BoundUsage>| {
            steps.extend(used.map(|used| CompactStep { node, kind, used }));
        };
        let hosts = || (0..).map(NodeId).zip(&self.hosts);
        for (index, message) in self.messages.iter().enumerate() {
            add(message.link.1, Transition::Deliver(index), Some(used));
        }
        for (node, host) in hosts() {
            add(node, Transition::Sync, host.can_sync.then_some(used));
            for (index, limit) in host.timers.iter().enumerate() {
                add(node, Transition::Expire(index), used.after_expiry(*limit));
            }
        }
        if let Some((node, command)) = next_command {
            add(node, Transition::Command(command), Some(used.after_command()));
        }
        let crashed = used.after_crash(bounds);
        for (node, host) in hosts() {
            add(node, Transition::Restart, host.can_restart.then_some(used));
            add(node, Transition::Crash, crashed.filter(|_| host.can_crash));
            add(node, Transition::PowerLoss, crashed.filter(|_| host.can_lose_power));
        }
        let (dropped, duplicated) = (used.after_drop(bounds), used.after_duplicate(bounds));
        for (index, message) in self.messages.iter().enumerate() {
            add(message.link.0, Transition::Drop(index), dropped);
            add(message.link.0, Transition::Duplicate(index), duplicated);
        }
        if bounds.disks == Disks::Fast
            && let Some((writer, _)) = hosts().find(|(_, host)| host.can_sync)
        {
            let ends_write =
                |kind| matches!(kind, Transition::Sync | Transition::Crash | Transition::PowerLoss);
            steps.retain(|step| step.node == writer && ends_write(step.kind));
        }
    }

    /// The fingerprint of all that the [`StepEffect`] of a step depends on.
    pub(super) fn cause(&self, step: &CompactStep) -> u64 {
        let (kind, content) = match step.kind {
            Transition::Deliver(index) => (1, self.messages[index].fingerprint),
            Transition::Drop(index) => (2, self.messages[index].fingerprint),
            Transition::Duplicate(index) => (3, self.messages[index].fingerprint),
            Transition::Expire(index) => (4, index as u64),
            Transition::Command(command) => (5, command),
            Transition::Sync => (6, 0),
            Transition::Restart => (7, 0),
            Transition::Crash => (8, 0),
            Transition::PowerLoss => (9, 0),
        };
        mix([self.hosts[usize::from(step.node.0)].identity, kind, content])
    }

    /// The effect of a step that leaves its host in this state, and sends these messages.
    pub(super) fn effect(
        &self,
        step: &CompactStep,
        host: Rc<CompactHost>,
        sent: Box<[CompactMessage]>,
    ) -> StepEffect {
        let before = self.hosts[usize::from(step.node.0)].fingerprint;
        let taken = step.consumed_message().map_or(0, |index| self.messages[index].fingerprint);
        let deltas =
            (host.fingerprint.wrapping_sub(before), fingerprint_sum(&sent).wrapping_sub(taken));
        StepEffect { host, sent, deltas }
    }

    /// The key of the successor state; `None` for a message that changes nothing.
    pub(super) fn key_after(&self, step: &CompactStep, outcome: &StepOutcome) -> Option<u64> {
        let after = self.fingerprints_after(step, outcome);
        let is_ignored = matches!(step.kind, Transition::Deliver(_))
            && outcome.effect.sent.is_empty()
            && after.differs_in_messages_only(&self.fingerprints);
        (!is_ignored).then(|| after.key())
    }

    pub(super) fn become_successor(
        &mut self,
        parent: &Self,
        step: &CompactStep,
        outcome: &StepOutcome,
    ) {
        self.fingerprints = parent.fingerprints_after(step, outcome);
        self.hosts.clone_from(&parent.hosts);
        self.hosts[usize::from(step.node.0)] = Rc::clone(&outcome.effect.host);
        self.messages.clone_from(&parent.messages);
        if let Some(index) = step.consumed_message() {
            self.messages.remove(index);
        }
        for message in &outcome.effect.sent {
            let index = if let Transition::Duplicate(original) = step.kind {
                original
            } else {
                self.messages.partition_point(|earlier| earlier.link <= message.link)
            };
            self.messages.insert(index, *message);
        }
    }

    fn fingerprints_after(&self, step: &CompactStep, outcome: &StepOutcome) -> Fingerprints {
        let StepOutcome { effect, monitors, .. } = outcome;
        Fingerprints {
            hosts: self.fingerprints.hosts.wrapping_add(effect.deltas.0),
            messages: self.fingerprints.messages.wrapping_add(effect.deltas.1),
            monitors: *monitors,
            used: step.used,
        }
    }
}

impl CompactStep {
    const fn consumed_message(&self) -> Option<usize> {
        if let Transition::Deliver(index) | Transition::Drop(index) = self.kind {
            Some(index)
        } else {
            None
        }
    }
}
