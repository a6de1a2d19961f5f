//! Finds the failed attempts to become the leader, from the status of the nodes alone.

use std::collections::{BTreeMap, BTreeSet};

use protocol::NodeId;
use sim::{Choice, Event};
use system_api::{Epoch, Role, Status, note_text};
use view_model::Weight;

use crate::observe::replay::Observation;

/// An election or a view change that a node has not got through.
#[derive(Clone, Copy, Debug)]
pub struct FailedAttempt {
    /// The step in which the node gave up, or in which another one began a later epoch.
    pub step: u64,
    /// Its time, in microseconds.
    pub at_us: u64,
    /// The node.
    pub node: NodeId,
    epoch: Option<Epoch>,
}

/// Keeps one failed attempt of each epoch after each fault.
#[derive(Default)]
pub(super) struct Attempts {
    pub(super) failed: Vec<FailedAttempt>,
    /// The status of each server after its last step.
    statuses: BTreeMap<NodeId, Status>,
    highest_epoch: Option<Epoch>,
    /// The epochs with a failed attempt since the last fault.
    reported: BTreeSet<Option<Epoch>>,
}

impl Attempts {
    pub(super) fn observe(&mut self, seen: Observation<'_>) {
        let (world, Some(step)) = (seen.run.world(), seen.step()) else { return };
        let system = world.config().system;
        if matches!(step.choice, Choice::Fault(_)) {
            self.reported.clear();
            self.statuses.retain(|node, _| world.process(*node).is_some());
        }
        let Some(node) = step.choice.node() else { return };
        let after = system.status(world, node);
        let before = self.statuses.insert(node, after).unwrap_or(after);
        let begins_epoch = self.highest_epoch < after.epoch;
        self.highest_epoch = self.highest_epoch.max(after.epoch);

        let is_timeout = matches!(step.choice, Choice::Expire(..));
        let gives_up = match (before.role, after.role) {
            (Role::LeaderElect, Role::Candidate) => true,
            (Role::Candidate, Role::Other) => is_timeout,
            // Another round of pre-votes changes no status, but it is more than a retransmission.
            (Role::Candidate, Role::Candidate) if is_timeout => {
                before != after || has_key_event(seen)
            }
            (Role::Candidate, Role::Leader) => {
                // It has won, although a later epoch had begun.
                self.failed.retain(|attempt| (attempt.node, attempt.epoch) != (node, after.epoch));
                false
            }
            _ => false,
        };
        let loser = if gives_up && !after.is_byzantine {
            Some((node, before.epoch))
        } else if begins_epoch {
            self.latest_rival(node)
        } else {
            None
        };
        if let Some((node, epoch)) = loser
            && self.reported.insert(epoch)
        {
            self.failed.push(FailedAttempt { step: world.steps(), at_us: step.at.0, node, epoch });
        }
    }

    /// The candidate with the highest epoch, apart from this node.
    fn latest_rival(&self, node: NodeId) -> Option<(NodeId, Option<Epoch>)> {
        let rivals = self.statuses.iter().filter(|(other, status)| {
            **other != node && status.role == Role::Candidate && !status.is_byzantine
        });
        rivals.map(|(rival, status)| (*rival, status.epoch)).rev().max_by_key(|(_, epoch)| *epoch)
    }
}

fn has_key_event(seen: Observation<'_>) -> bool {
    seen.events.iter().any(|event| {
        let Event::Note { node, note } = event else { return false };
        note_text(seen.run.world(), *node, note).weight == Weight::KeyEvent
    })
}
