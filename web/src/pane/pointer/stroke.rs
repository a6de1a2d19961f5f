//! Follows a drag from a node or a log entry on the whiteboard, and records what it passes through.
//! The whiteboard decides which move that is.

use render::layout::{Layout, Placement};
use scene::{ActorId, Group, Point, Rect, clamp};

use crate::pane::Pane;
use crate::ports::pointer::PressedEntry;
use crate::ui::intent::{Stroke, Visit};

/// How far the area of a tree reaches beyond its cards and servers, in layout units.
const TREE_MARGIN: f64 = 16.0;

/// A stroke that is being drawn.
pub(super) struct Pen {
    pub(super) stroke: Stroke,
    /// Where each log has the dragged entry, or would have it, in the window.
    slots: Vec<(ActorId, Rect)>,
    /// The pointer's last position in the layout, and in the window.
    last: (Point, Point),
    /// Whether it has left the node or the entry at which it began. Until then it is a click.
    pub(super) has_left: bool,
}

impl Pen {
    pub(super) const fn at_node(from: ActorId, start: (Point, Point)) -> Self {
        let stroke = Stroke { from, entry: None, visits: Vec::new() };
        Self { stroke, slots: Vec::new(), last: start, has_left: false }
    }

    pub(super) fn at_entry(entry: PressedEntry, start: (Point, Point)) -> Self {
        let stroke = Stroke { from: entry.node, entry: Some(entry.index), visits: Vec::new() };
        Self { stroke, slots: entry.slots, last: start, has_left: false }
    }

    /// Draws on in a straight line, and returns whether that has changed the stroke.
    pub(super) fn move_to(&mut self, end: (Point, Point), pane: &Pane) -> bool {
        let before = (self.has_left, self.stroke.visits.len());
        self.has_left |= !self.is_at_origin(end, &pane.data.layout);
        // A fast hand passes several nodes between two events, and their order matters.
        let mut passed = self.passed(end, pane);
        passed.sort_by(|one, other| one.0.total_cmp(&other.0));
        for (_, visit) in passed {
            let latest = self.stroke.visits.last().copied();
            if visit != latest.unwrap_or(Visit::Node(self.stroke.from)) {
                self.stroke.visits.push(visit);
            }
        }
        self.last = end;
        before != (self.has_left, self.stroke.visits.len())
    }

    fn is_at_origin(&self, (point, in_window): (Point, Point), layout: &Layout) -> bool {
        let from = self.stroke.from;
        if self.stroke.entry.is_some() {
            return self.slots.iter().any(|(id, slot)| *id == from && slot.contains(in_window));
        }
        layout.placement(from).is_some_and(|node| node.distance(point) <= 0.0)
    }

    /// What the line to this end touches, each with its place along the line from 0 to 1.
    fn passed(&self, end: (Point, Point), pane: &Pane) -> Vec<(f64, Visit)> {
        let mut passed = Vec::new();
        for node in &pane.data.layout.placements {
            if touches(node, self.last.0, end.0) {
                passed.push((nearest(self.last.0, end.0, node.centre), Visit::Node(node.id)));
            }
        }
        for (id, slot) in &self.slots {
            if slot.crosses(self.last.1, end.1) {
                passed.push((nearest(self.last.1, end.1, slot.centre()), Visit::Node(*id)));
            }
        }
        if passed.is_empty() && tree_area(pane).is_some_and(|area| area.contains(end.0)) {
            passed.push((1.0, Visit::Tree));
        }
        passed
    }
}

/// Only the body counts, and the card of a node that has one. A hand that passes a node comes close to
/// it, and crosses its label.
fn touches(node: &Placement, from: Point, to: Point) -> bool {
    let distance = from.lerp(to, nearest(from, to, node.centre)).distance(node.centre);
    distance <= node.radius || node.is_framed && node.label.bounds.crosses(from, to)
}

/// The place on a line that is nearest to a point, from 0 to 1.
fn nearest(from: Point, to: Point, point: Point) -> f64 {
    let direction = from.direction_to(to);
    let along = (point.x - from.x) * direction.x + (point.y - from.y) * direction.y;
    clamp(along / from.distance(to).max(f64::EPSILON), 0.0, 1.0)
}

/// The band across the stage in which a tree and its servers are drawn.
fn tree_area(pane: &Pane) -> Option<Rect> {
    let (layout, scene) = (&pane.data.layout, &pane.data.frame.scene);
    let cards = layout.tree.as_ref()?.cards.iter().map(|card| card.bounds);
    let servers = scene.actors.iter().filter(|actor| actor.group == Group::Server);
    let bodies = servers.filter_map(|actor| layout.placement(actor.id)).map(Placement::bounds);
    let content = cards.chain(bodies).reduce(|all, next| all.union(&next))?.inflated(TREE_MARGIN);
    Some(Rect::new(0.0, content.y, layout.stage().width, content.height))
}
