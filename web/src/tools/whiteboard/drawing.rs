//! Reads a stroke as a move: who acts, what it does, and who hears it.

use run_format::verbs::Verb;
use scene::{Group, Order, Shape};
use system_api::whiteboard::{Mover, NodeId, NodeSet, Offer};
use view_model::Sentence;

use super::Draft;
use crate::pane::Pane;
use crate::ui::intent::{Stroke, Visit};

/// A stroke that the user has yet to let go.
pub(super) struct Drawing {
    pub(super) from: NodeId,
    /// The moves that it can become, the usual one first.
    candidates: Vec<Draft>,
    /// The index of the one that it is now.
    chosen: usize,
    /// Whether letting go would make that move.
    pub(super) is_ready: bool,
    /// Whether it takes a client's request to servers that agree by themselves. It has no hearers.
    pub(super) is_request: bool,
    is_of_entry: bool,
}

impl Drawing {
    /// `open` is the move that the user has chosen for this node in the dock, if any.
    pub(super) fn new(stroke: &Stroke, open: Option<&Draft>, pane: &Pane) -> Self {
        let from = NodeId(stroke.from);
        let candidates = match (stroke.entry, open) {
            (Some(index), _) => log_up_to(index, from, pane).into_iter().collect(),
            (None, Some(draft)) => vec![draft.clone()],
            (None, None) => {
                usual_moves(from, pane).into_iter().map(|offer| Draft::new(offer, pane)).collect()
            }
        };
        let is_timed = pane.run.system.system.spec().whiteboard.is_timed();
        let actor = pane.data.frame.scene.actor(stroke.from);
        Self {
            from,
            candidates,
            chosen: 0,
            is_ready: false,
            is_request: is_timed && actor.is_some_and(|actor| actor.group == Group::Client),
            is_of_entry: stroke.entry.is_some(),
        }
    }

    /// The move so far. `None` if its node has none.
    pub(super) fn draft(&self) -> Option<&Draft> {
        self.candidates.get(self.chosen)
    }

    /// The nodes that would be ticked if the stroke went through them.
    pub(super) fn reach(&self) -> NodeSet {
        let audiences = self.candidates.iter().map(|draft| draft.offer.audience);
        audiences.fold(NodeSet::default(), NodeSet::union)
    }

    pub(super) fn follow(&mut self, visits: &[Visit], pane: &Pane) {
        if self.is_request {
            return self.follow_request(visits, pane);
        }
        let involved = |draft: &Draft| draft.offer.audience.union(draft.offer.actors);
        let eligible =
            self.candidates.iter().map(involved).fold(NodeSet::default(), NodeSet::union);
        let ticked = ticked(self.from, visits, eligible);
        // A phase that only some have yet to hear gives way to a move that all the ticked can hear.
        let misfits = |index: &usize| ticked.without(involved(&self.candidates[*index])).count();
        let Some(chosen) = (0..self.candidates.len()).min_by_key(misfits) else { return };
        let draft = &mut self.candidates[chosen];
        // In a phase that all send together, the node at which the stroke begins hears the others.
        let mut hearers = ticked;
        if !ticked.is_empty() {
            hearers.insert(self.from);
        }
        draft.hearers = hearers.intersection(draft.offer.audience);
        self.chosen = chosen;
        self.is_ready = !ticked.is_empty();
    }

    /// A write goes to the storage, and every other request to the service.
    fn follow_request(&mut self, visits: &[Visit], pane: &Pane) {
        let shape = match visits.last() {
            Some(Visit::Node(id)) => pane.data.frame.scene.actor(*id).map(|actor| actor.shape),
            Some(Visit::Tree) => Some(Shape::Server),
            None => None,
        };
        let goes_there = |draft: &Draft| {
            let verb = draft.offer.act.verb();
            // A message that waits has its receiver already.
            matches!(verb, Verb::Send | Verb::Late)
                || (verb == Verb::new("write")) == (shape == Some(Shape::Storage))
        };
        let found = self.candidates.iter().position(goes_there);
        self.chosen = found.unwrap_or(0);
        self.is_ready = found.is_some() && matches!(shape, Some(Shape::Server | Shape::Storage));
    }

    /// The two lines of the caption: what is about to happen, and how to go on.
    pub(super) fn caption(&self, pane: &Pane) -> (Sentence, String) {
        let world = pane.run.simulation.whiteboard().world();
        let Some(draft) = self.draft() else {
            let name = world.display_name(self.from);
            let reason = if world.process(self.from).is_none() {
                format!("{name} is down.")
            } else if self.is_of_entry {
                format!("{name} does not lead, so it cannot send its log.")
            } else {
                format!("{name} has nothing to send.")
            };
            return (reason.into(), "Letting go changes nothing.".to_owned());
        };
        if self.is_request {
            let next = if self.is_ready { "Let go to send." } else { "Drag it to the service." };
            return (draft.action().finished(), next.to_owned());
        }
        let next = if !self.is_ready {
            "Drag through those that do.".to_owned()
        } else if draft.hearers.is_empty() {
            "So far nobody. Let go to send.".to_owned()
        } else {
            format!("So far {}. Let go to send.", world.config().roster.list(draft.hearers.iter()))
        };
        (draft.question(), next)
    }
}

/// The eligible nodes that a stroke has ticked. Going back to the previous one unticks the last, and
/// any other return changes nothing, so that a stroke may cross itself.
fn ticked(from: NodeId, visits: &[Visit], eligible: NodeSet) -> NodeSet {
    let mut path = vec![from];
    for visit in visits {
        let Visit::Node(id) = visit else { continue };
        let node = NodeId(*id);
        if matches!(path[..], [.., previous, _] if previous == node) {
            path.pop();
        } else if eligible.contains(node) && !path.contains(&node) {
            path.push(node);
        }
    }
    path.into_iter().skip(1).collect()
}

/// What a stroke from a node can mean: the phases that it is about to send with the others, newest
/// first, and its own moves. A wait is not sent to anyone.
fn usual_moves(node: NodeId, pane: &Pane) -> Vec<Offer> {
    let world = pane.run.simulation.whiteboard().world();
    let system = &world.config().system;
    let last_sent = |offer: &Offer| {
        let mut phases = system.spec().whiteboard.phases.iter();
        let phase = phases.find(|phase| phase.mover == Mover::All && phase.label == offer.label)?;
        let own = world.packets().filter(|(id, packet)| {
            id.from() == node && phase.kinds.contains(&system.message_kind(&packet.message))
        });
        own.map(|(_, packet)| packet.sent).max()
    };
    let mut moves = super::offers(None, pane);
    moves.retain(|offer| last_sent(offer).is_some());
    moves.order_by_key(|offer| u64::MAX - last_sent(offer).map_or(0, |sent| sent.0));
    moves.extend(super::offers(Some(node.0), pane));
    moves.retain(|offer| !offer.act.is_wait());
    moves
}

/// The move in which a leader sends its log up to an entry. `None` for any other node.
fn log_up_to(index: u64, node: NodeId, pane: &Pane) -> Option<Draft> {
    let spec = pane.run.system.system.spec().whiteboard;
    let (_, phase) = spec.log_timer?;
    let mut offers = super::offers(Some(node.0), pane).into_iter();
    let mut draft = Draft::new(offers.find(|offer| offer.label == spec.phases[phase].label)?, pane);
    if draft.offer.entries.is_some_and(|length| index < length) {
        draft.up_to = Some(index);
    }
    Some(draft)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_going_back_unticks() {
        let eligible = NodeSet::of_range(1..4);
        for (visited, expected) in [
            (&[1, 2, 3][..], &[1, 2, 3][..]),
            (&[1, 2, 1], &[1]),
            (&[1, 2, 1, 0], &[]),
            (&[1, 2, 3, 1], &[1, 2, 3]),
            (&[1, 2, 0, 3], &[1, 2, 3]),
            (&[1, 4, 1], &[1]),
        ] {
            let visits: Vec<Visit> = visited.iter().copied().map(Visit::Node).collect();
            let found: Vec<_> = ticked(NodeId(0), &visits, eligible).iter().map(|n| n.0).collect();
            assert_eq!(found, expected, "{visited:?}");
        }
    }
}
