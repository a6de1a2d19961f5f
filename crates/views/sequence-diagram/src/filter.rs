//! Which lanes and arrows a diagram shows.

use std::collections::BTreeSet;

use scene::{ActorId, Scene};

use crate::diagram::{Arrow, Diagram, Span};

/// The parts of a diagram that are hidden.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    /// Nodes without a lane.
    pub hidden_nodes: BTreeSet<ActorId>,
    /// Kinds of messages without arrows.
    pub hidden_kinds: BTreeSet<&'static str>,
    /// Whether heartbeats have arrows.
    pub heartbeats: Heartbeats,
    /// If set, only the messages that these steps produced have arrows.
    pub produced_in: Option<BTreeSet<u64>>,
}

/// Whether heartbeats, their replies and repeated failures have arrows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Heartbeats {
    /// They have none.
    #[default]
    Folded,
    /// They have faint ones.
    Shown,
}

impl Filter {
    /// Leaves out the nodes that a script has hidden in this scene.
    pub fn of_scene(scene: &Scene) -> Self {
        let hidden = scene.actors.iter().filter(|it| it.is_hidden).chain(&scene.spares);
        Self { hidden_nodes: hidden.map(|it| it.id).collect(), ..Self::default() }
    }

    /// Whether this arrow is drawn.
    pub fn shows(&self, arrow: &Arrow) -> bool {
        let message = &arrow.message;
        let is_produced =
            |steps: &BTreeSet<u64>| message.produced_in.is_some_and(|it| steps.contains(&it));
        let is_background = message.is_heartbeat() || arrow.is_repeat;
        (self.heartbeats == Heartbeats::Shown || !is_background)
            && self.has_lane(Some(message.from))
            && self.has_lane(Some(message.to))
            && !self.hidden_kinds.contains(message.kind)
            && self.produced_in.as_ref().is_none_or(is_produced)
    }

    /// Whether something of this node, or of all nodes, is drawn.
    pub fn has_lane(&self, node: Option<ActorId>) -> bool {
        node.is_none_or(|node| !self.hidden_nodes.contains(&node))
    }
}

impl Diagram {
    /// The steps that a client's request caused while it was pending, and its retries.
    pub fn steps_of(&self, request: &Span) -> BTreeSet<u64> {
        let mut caused = BTreeSet::new();
        caused.insert(request.step);
        let until = request.to_us.unwrap_or(u64::MAX);
        for record in self.steps.iter().filter(|it| request.step < it.step && it.at_us <= until) {
            let cause = record.delivered().map_or(record.parent, |message| message.produced_in);
            // Any message resets timers, so only the client's own timers belong to its request.
            let is_timer = matches!(record.input, view_model::StepInput::Timer { .. });
            if cause.is_some_and(|it| caused.contains(&it))
                && (!is_timer || record.node == request.node)
            {
                caused.insert(record.step);
            }
        }
        caused
    }
}
