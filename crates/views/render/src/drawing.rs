//! A laid-out tree of keys or znodes, as plain data that the page draws unchanged.
//!
//! The `tree` module computes it.

use scene::geometry::{Point, Rect, elapsed};
use scene::{ActorId, Tone, TreeChange, TreeShape, TreeStyle};
use serde::Serialize;

use crate::layout::{GaugeBar, TextLine};

/// A tree panel with its layout.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TreeDrawing {
    /// See [`scene::TreePanel::style`].
    pub style: &'static TreeStyle,
    /// See [`scene::TreePanel::title`].
    pub title: String,
    /// See [`scene::TreePanel::summary`].
    pub summary: String,
    /// See [`scene::TreePanel::notification_count`].
    pub notification_count: u64,
    /// See [`scene::TreePanel::servers`].
    pub servers: Vec<ActorId>,
    /// The width, in CSS pixels.
    pub width: f64,
    /// The height, in CSS pixels.
    pub height: f64,
    /// The lines between cards, as one SVG path for each kind of line.
    pub lines: Vec<(TreeLine, String)>,
    /// All cards, in reading order.
    pub cards: Vec<TreeCard>,
    /// The watch notifications in flight.
    pub notifications: Vec<TreeNotification>,
    /// The text of the legend.
    pub legend: String,
}

/// A watch notification in flight from the watched node to the watcher.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TreeNotification {
    /// The arrow: its start, the two ends of its horizontal part, and its end.
    pub waypoints: [Point; 4],
    /// The send time, in microseconds of simulated time.
    pub sent_us: u64,
    /// The arrival time.
    pub due_us: u64,
}

impl TreeNotification {
    /// The position at this time.
    pub fn position(&self, at_us: u64) -> Point {
        let [start, bend, turn, end] = self.waypoints;
        let segments = [(start, bend), (bend, turn), (turn, end)];
        let total_length: f64 = segments.iter().map(|(from, to)| from.distance(*to)).sum();
        let mut remaining = total_length * (1.0 - elapsed(self.sent_us, self.due_us, at_us));
        for (from, to) in segments {
            let length = from.distance(to);
            if remaining <= length && 0.0 < length {
                return point_on_curve(from, to, remaining / length);
            }
            remaining -= length;
        }
        end
    }
}

/// The point at `fraction` along a cubic Bézier curve with horizontal ends.
fn point_on_curve(from: Point, to: Point, fraction: f64) -> Point {
    let rest = 1.0 - fraction;
    let (near, far) = (3.0 * rest * rest * fraction, 3.0 * rest * fraction * fraction);
    let ends = (rest * rest * rest, fraction * fraction * fraction);
    let middle = f64::midpoint(from.x, to.x);
    Point::new(
        ends.0 * from.x + (near + far) * middle + ends.1 * to.x,
        (ends.0 + near) * from.y + (far + ends.1) * to.y,
    )
}

/// The meaning of a line in a tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum TreeLine {
    /// From a node to its owner.
    Owner,
    /// From a parent to its child.
    Branch,
    /// A branch on the highlighted path.
    HighlightedBranch,
    /// From a watcher to the node that it watches.
    Watch,
    /// The heads of watch arrows.
    Arrowhead,
    /// From a watcher to a node whose watch has fired.
    FiredWatch,
    /// The heads of the arrows of fired watches.
    FiredArrowhead,
}

/// A selectable card of a tree.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TreeCard {
    /// The item that the card represents.
    pub item: TreeItem,
    /// The bounding box.
    pub bounds: Rect,
    /// The SVG paths of the outlines, outermost first, relative to the top left corner of the box.
    pub outlines: Vec<(TreeOutline, String)>,
    /// See [`scene::TreeNode::shape`].
    pub shape: TreeShape,
    /// See [`scene::TreeNode::change`].
    pub change: TreeChange,
    /// Whether the node differs on another server.
    pub differs: bool,
    /// The semantic colour.
    pub tone: Tone,
    /// The text, positioned relative to the top left corner of the box.
    pub lines: Vec<TextLine>,
    /// The gauge, positioned like the text.
    pub gauge: Option<GaugeBar>,
    /// The tooltip, which screen readers read too.
    pub tooltip: String,
    /// Whether the card is a tab stop by default.
    pub is_tab_stop: bool,
}

/// An outline of a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum TreeOutline {
    /// The ring around a highlighted node.
    Ring,
    /// The outline of the card itself.
    Card,
    /// The inner line of a double outline.
    Inner,
}

/// The item that a card represents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum TreeItem {
    /// The node with this id.
    Node(u64),
    /// A watcher.
    Watcher(ActorId),
    /// The folded children of the node with this id.
    Fold(u64),
}

/// Whether long lists of siblings are folded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Folding {
    /// Fold lists that are too long to read.
    #[default]
    Long,
    /// Show all nodes.
    Never,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notification_travels_to_watcher() {
        let [start, end] = [Point::new(300.0, 80.0), Point::new(100.0, 20.0)];
        let waypoints = [start, Point::new(240.0, 20.0), Point::new(160.0, 20.0), end];
        let notification = TreeNotification { waypoints, sent_us: 1_000, due_us: 11_000 };
        assert_eq!((notification.position(1_000), notification.position(11_000)), (end, start));
        let xs: Vec<f64> = (1..=11).map(|ms| notification.position(ms * 1_000).x).collect();
        assert!(xs.is_sorted() && xs.windows(2).all(|pair| pair[0] < pair[1]), "{xs:?}");
        assert!((notification.position(6_000).y - 20.0).abs() < 1e-6, "the middle is horizontal");
    }
}
