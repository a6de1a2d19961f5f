//! Computes the positions of nodes, labels, links and messages on the stage.
//!
//! Peers form a polygon with their clients outside. Tiers form columns, or rows in portrait orientation. A
//! directory is a row between two columns. Panels are laid out elsewhere.
//!
//! Invariant: node positions and label areas depend only on the cluster's nodes, the sides of a
//! partition and the size of the stage. When the sides change, a [`Transition`] moves the nodes.
//! At rest, no link crosses a label or a third node.

mod camera;
mod cell;
mod counter;
mod detour;
mod directory;
mod label;
mod links;
mod motion;
#[cfg(test)]
mod network_tests;
mod partition;
mod plan;
mod region;
mod ring;
mod route;
mod sides;
#[cfg(test)]
pub(crate) mod tests;
mod tiers;
mod tiling;
mod traffic;
mod transition;
pub mod tree;

use std::borrow::Cow;
use std::rc::Rc;

pub use camera::Camera;
pub use counter::Counter;
pub use label::list::EntryBar;
pub use label::{Emphasis, GaugeBar, Label, LabelLine, Pip};
pub use links::{LinkNote, fault_sign};
pub use motion::PacketPose;
pub use partition::{HeadingLine, PartitionLayout, SideRegion};
pub use plan::LayoutPlan;
pub use region::Region;
pub use route::Route;
use scene::geometry::{Point, Rect};
use scene::{Actor, ActorId, Scene};
pub use tiers::Title;
pub use traffic::{Marker, Pill, Traffic};
pub use transition::Transition;

use crate::shapes;

/// The layout of a scene.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    /// The width of the stage.
    pub width: f64,
    /// The height of the stage.
    pub height: f64,
    /// The scale factor from layout coordinates to pixels of the stage.
    pub zoom: f64,
    /// The headings of the tiers.
    pub titles: Vec<Title>,
    /// The placement of each actor, in reading order.
    pub placements: Vec<Placement>,
    /// The regions and walls of a partition.
    pub partition: PartitionLayout,
    /// The delays and one-way cuts of the links.
    pub link_notes: Vec<LinkNote>,
    /// The nodes of a quorum that has chosen a value.
    pub quorum: Option<Region>,
    /// The counts of the messages that are not drawn.
    pub counters: Vec<Counter>,
    /// Whether the nodes are in the regions of a partition, or on their way there.
    has_walls: bool,
    /// The tree, if it is the main picture.
    pub tree: Option<tree::TreeLayout>,
    routes: Rc<route::Routes>,
    queues: motion::Queues,
}

/// The position and label of an actor.
#[derive(Clone, Debug, PartialEq)]
pub struct Placement {
    /// The actor.
    pub id: ActorId,
    /// The centre of the body.
    pub centre: Point,
    /// The body.
    pub body: Body,
    /// The text beside a node or on a card.
    pub label: Label,
    /// The box around the body and the label area.
    pub frame: Rect,
    /// Whether the frame is always drawn. If so, links end at the frame rather than the body.
    pub is_framed: bool,
}

/// The area that an actor's shape occupies.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Body {
    /// A node with its name inside. Its outline and its timer stay within [`shapes::outer_radius`].
    Node {
        /// The radius of a follower's circle; `shapes` has the other outlines.
        radius: f64,
    },
    /// A card or a box, with its label inside.
    Card(Rect),
}

impl Body {
    /// Whether the node is too small for a legible second line under its name.
    fn is_small(&self) -> bool {
        matches!(self, Self::Node { radius } if *radius < 20.0)
    }

    fn bounds(&self, centre: Point) -> Rect {
        match *self {
            Self::Node { radius } => Rect::square(centre, shapes::outer_radius(radius)),
            Self::Card(card) => card,
        }
    }

    fn moved(self, by: Point) -> Self {
        match self {
            Self::Node { .. } => self,
            Self::Card(card) => Self::Card(card.moved(by)),
        }
    }
}

/// The point of a line of text that its position refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
pub enum Anchor {
    /// The left end.
    Start,
    /// The middle.
    Middle,
    /// The right end.
    End,
}

impl Anchor {
    /// The value of the SVG attribute `text-anchor`.
    pub fn svg_value(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Middle => "middle",
            Self::End => "end",
        }
    }
}

/// Lays out a scene. To lay out many scenes of one cluster, reuse a [`LayoutPlan`], which is the
/// expensive part.
pub fn arrange(scene: &Scene, width: f64, height: f64) -> Layout {
    LayoutPlan::new(scene, width, height).lay_out(scene)
}

impl Layout {
    /// The transform to pixels of the stage.
    pub const fn camera(&self) -> Camera {
        Camera { zoom: self.zoom }
    }

    /// The bounds of the stage, in layout coordinates.
    pub fn stage(&self) -> Rect {
        Rect::new(0.0, 0.0, self.width / self.zoom, self.height / self.zoom)
    }

    /// The placement of an actor.
    pub fn placement(&self, id: ActorId) -> Option<&Placement> {
        // In most scenes an actor's id is also its index.
        let by_index = self.placements.get(usize::from(id)).filter(|placement| placement.id == id);
        by_index.or_else(|| self.placements.iter().find(|placement| placement.id == id))
    }

    /// The path of the link from one actor to another.
    pub fn route(&self, from: ActorId, to: ActorId) -> Option<Cow<'_, Route>> {
        let straight = || self.line(from, to).map(|(start, end)| Route::new(vec![start, end]));
        self.routes.get(&(from, to)).map(Cow::Borrowed).or_else(|| straight().map(Cow::Owned))
    }

    /// The areas that no label of a message may cover: titles, nodes, their labels, and counters.
    fn obstacles(&self) -> impl Iterator<Item = Rect> {
        let placements = self.placements.iter().flat_map(|placement| match placement.is_framed {
            true => [Some(placement.frame), None],
            false => [Some(placement.bounds()), Some(placement.label.bounds)],
        });
        let tree = self.tree.iter().flat_map(tree::TreeLayout::obstacles);
        let titles = self.titles.iter().map(|title| title.bounds).chain(tree);
        let titles = titles.chain(self.partition.headings().map(|line| line.area));
        let titles = titles.chain(self.partition.wall_bounds());
        let titles = titles.chain(self.link_notes.iter().map(|note| note.area));
        titles.chain(placements.flatten()).chain(self.counters.iter().map(|counter| counter.area))
    }

    /// The straight line between two actors, from the edge of one to the edge of the other.
    fn line(&self, from: ActorId, to: ActorId) -> Option<(Point, Point)> {
        let (from, to) = (self.placement(from)?, self.placement(to)?);
        Some((from.edge_toward(to.centre), to.edge_toward(from.centre)))
    }
}

impl Placement {
    /// The bounding box of the body.
    pub fn bounds(&self) -> Rect {
        self.body.bounds(self.centre)
    }

    /// Whether the name is alone in the body, without a mark below it.
    pub fn shows_name_only(&self, actor: &Actor) -> bool {
        self.body.is_small() || actor.mark.is_empty() || actor.lifecycle.is_down()
    }

    /// Whether a pointer at this point is on the actor.
    pub fn contains(&self, at: Point) -> bool {
        match self.body {
            Body::Node { radius } if !self.is_framed => {
                self.centre.distance(at) <= shapes::outer_radius(radius)
            }
            Body::Node { .. } | Body::Card(_) => self.frame.contains(at),
        }
    }

    /// The centre and the radius of the badge of a paused actor.
    pub fn badge(&self) -> (Point, f64) {
        match self.body {
            Body::Node { radius } => {
                (self.centre.offset(radius * 0.8, -radius * 0.8), (radius * 0.34).max(7.0))
            }
            Body::Card(card) => (Point::new(card.right() - 5.0, card.y + 5.0), 9.0),
        }
    }

    /// The point at which the ray from the centre towards `target` leaves the body.
    fn edge_toward(&self, target: Point) -> Point {
        match self.body {
            Body::Node { radius } => self.centre.advanced(self.centre.direction_to(target), radius),
            Body::Card(card) => card.edge_toward(target),
        }
    }
}
