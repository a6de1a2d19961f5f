//! Computes the positions of nodes, labels, links and messages on the stage.
//!
//! A [`Scene`] and the size of the stage go in, and a [`Layout`] comes out: plain geometry, which
//! the page and the SVG export both paint. Text is measured with [`crate::measure`], so no browser
//! is needed. The panels beside the stage are laid out elsewhere.
//!
//! A layout has its own coordinates, in which text has its natural size. A cluster fits its stage
//! by the choice of one [`Layout::zoom`], and the [`Camera`] converts to pixels.
//!
//! # Stages
//!
//! The work is divided by how often it has to be done:
//!
//! 1. **Plan**, when the nodes, the partition or the size change. A [`LayoutPlan`] gives each node
//!    a *cell*, which is its body and an area for its label, and finds the [`Route`] of each link
//!    that cannot be straight. This is the expensive search. It does not read the text of labels,
//!    so a node stays in its place whatever it has to say.
//! 2. **Fill**, for each scene. [`LayoutPlan::lay_out`] fits the labels into their cells, and adds
//!    the headings of a partition, the notes on links, the shading of a quorum and the counters.
//! 3. **Animate**, for each frame. [`Traffic`] puts each message on its route, and its label (a
//!    [`Pill`]) where the earlier stages have left space. It remembers the last frame, so that pills
//!    do not jump. After a new plan, a [`Transition`] blends the old layout into the new one.
//!
//! [`arrange`] does the first two at once. So does [`tree::arrange`], which draws a tree of keys or
//! znodes as the main picture. It keeps no plan, but its result is animated like any other.
//!
//! | stage | files | job |
//! | --- | --- | --- |
//! | plan | `plan.rs`, `cell.rs` | picks one of the three arrangements; what they have in common |
//! | | `ring.rs` | a scene without tiers: a polygon of peers, with the clients outside |
//! | | `tiers.rs` | a column for each kind of node, or a row where that is more legible |
//! | | `directory.rs` | a row of registries, with instances and callers at the sides |
//! | | `in_place.rs` | a partition that moves no node, if a straight wall fits between its sides |
//! | | `tiling.rs`, `partition.rs` | otherwise an area for each side; the regions and walls of both |
//! | | `homes.rs` | the order of the sides, and of the nodes in a ring, so that a partition moves them little |
//! | | `sides.rs` | tiers or a directory within those areas; a ring does that itself |
//! | | `route.rs`, `detour.rs` | a link's path; the shortest one around obstacles, for links that the `wiring.rs` of tiers or a directory has not routed |
//! | fill | `label.rs`, `name.rs`, `links.rs`, `region.rs`, `sets.rs`, `counter.rs`, `enlarge.rs` | labels, display names, notes on links, the quorum, named sets, counts of hidden messages, larger labels for subjects |
//! | animate | `motion.rs`, `traffic.rs`, `transition.rs` | the position of a message, the pills, moving nodes |
//!
//! # Choosing among candidates
//!
//! Each arrangement has a finite set of shapes, and lowers the zoom until one fits. Every stage
//! therefore has a layout, however small it is. A score is a product of tuned factors, and only
//! compares the candidates of one search.
//!
//! - **A ring** tries each level of detail (the sizes of a node and its label), each tiling and up
//!   to three zooms. It multiplies the worth of the detail, the legibility of the zoom, the
//!   preference for the tiling, and the quality of the worst side's *figure*. A figure is a rotation
//!   of the polygon with a place for its labels and clients. It is good if it stands upright, has
//!   links long enough for pills, fills its area, and no label blocks a client's link. Legibility
//!   falls steeply below a zoom of 1, so a ring tends to give up detail before text size. The first
//!   two factors bound the score, which lets the search skip candidates that cannot win.
//! - **Tiers** take the first fit in a fixed order of sacrifices: enlargement, the size of the
//!   cells, the gaps between tiers, round bodies, and last the size of the text. A score decides only
//!   between the first fit in columns and that in rows. A wide stage favours columns.
//! - **A directory** has no score. It takes the largest zoom that fits, and tightens its spacing
//!   before it shrinks the text.
//! - **The sides** of tiers or a directory try each tiling, and for a few rounds move space to the
//!   side that is drawn smallest. The score grows with the legibility and with the area for labels.
//!   If the stage is too small for walls, the undivided arrangement stays and shows the cut links.
//!
//! # Invariants
//!
//! The tests that guard each are in parentheses. Most try many sizes of cluster and stage.
//!
//! - Nodes and labels stay on the stage, and do not overlap. (`ring_fits_viewport_without_overlap`,
//!   `frames_enclose_content_without_overlap`, `all_entries_visible_without_overlap`)
//! - At rest, no link crosses a label or a third node. With more than 24 nodes, `detour.rs` gives
//!   that up and leaves its links straight. (`links_avoid_labels_and_nodes`)
//! - Outside a tree, a change in a node's state moves no node. (`state_change_keeps_positions`,
//!   `crash_keeps_positions`)
//! - A pill covers no node, label or other pill. (`labels_move_smoothly_without_overlap`)
//! - Any size gives finite positions, even 0 or NaN. (`degenerate_inputs_give_finite_positions`)
//!
//! After changing a score, also run `crates/systems/catalog/tests/picture.rs`, which looks for
//! overlaps, crossings and missing text at every stop of the built-in scenarios, and
//! `free_play.rs` beside it, which does so after random actions in the playgrounds.
//!
//! # Example
//!
//! One plan serves every scene of a cluster.
//!
//! ```
//! use scene::{Actor, Group, Scene};
//! use synod_render::layout::LayoutPlan;
//!
//! let server = |id| Actor { id, group: Group::Server, role: "Follower".into(), ..Actor::default() };
//! let mut scene = Scene { actors: (0..3).map(server).collect(), ..Scene::default() };
//! let plan = LayoutPlan::new(&scene, 800.0, 450.0);
//! let before = plan.lay_out(&scene);
//!
//! scene.actors[0].role = "Leader".into();
//! assert!(plan.matches(&scene));
//! let after = plan.lay_out(&scene);
//! assert_eq!(after.placements[0].label.lines[0].text, "Leader");
//! assert_eq!(after.placements[0].centre, before.placements[0].centre);
//! ```

mod camera;
mod cell;
mod counter;
mod detour;
mod directory;
mod enlarge;
mod homes;
mod in_place;
mod label;
mod links;
mod motion;
mod name;
#[cfg(test)]
mod network_tests;
mod partition;
mod plan;
mod region;
mod ring;
mod route;
mod sets;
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
use scene::{Actor, ActorId, Scene, TimerArc};
pub use sets::SetOutline;
pub use tiers::Title;
pub use traffic::{Cross, Marker, Pill, Traffic};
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
    /// The named sets of nodes.
    pub sets: Vec<SetOutline>,
    /// The counts of the messages that are not drawn.
    pub counters: Vec<Counter>,
    /// Whether the nodes are in the regions of a partition, or on their way there.
    has_walls: bool,
    /// The tree, if it is the main picture.
    pub tree: Option<tree::TreeLayout>,
    routes: Rc<route::Routes>,
    queues: motion::Queues,
    /// The cuts that stop messages, each with the fraction of their route at which it is drawn.
    cuts: Vec<(scene::Cut, f64)>,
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

/// The texts in the body of a node, each with its baseline and its size.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Inscription<'a> {
    /// The name or the value.
    pub main: (&'a str, (Point, f64)),
    /// The mark below a name.
    pub mark: Option<(&'a str, (Point, f64))>,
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

    /// The timer to draw around an actor: the next that expires. A tree has none, so that only its
    /// bars count down.
    pub fn timer<'a>(&self, actor: &'a Actor) -> Option<&'a TimerArc> {
        if self.tree.is_some() || actor.lifecycle.is_down() {
            return None;
        }
        actor.timers.iter().min_by_key(|timer| timer.due_us)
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
        let titles = titles.chain(self.sets.iter().map(|set| set.title_area));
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

    /// The text in a round body: the value, or else the name, with the mark below it if that fits.
    /// A named node never shows its id.
    pub fn inscription<'a>(&self, actor: &'a Actor) -> Option<Inscription<'a>> {
        let Body::Node { radius } = self.body else { return None };
        let alone = |text, position| Some(Inscription { main: (text, position), mark: None });
        if !actor.value.is_empty() {
            return alone(&actor.value, shapes::centred_value(&actor.value, self.centre, radius));
        }
        let has_mark = !actor.mark.is_empty() && !actor.lifecycle.is_down();
        let centred = |text| shapes::centred_name(text, self.centre, radius);
        let size = name::size_in_body(actor, self.body).filter(|_| !self.label.has_name);
        if actor.is_named() && size.is_none() {
            // A small body leaves its mark to the label.
            let text = if has_mark && !self.body.is_small() {
                &actor.mark
            } else if self.label.has_name {
                // A first letter beside the whole name would read as a name that is cut off.
                name::suffix(&actor.display_name)?
            } else {
                name::monogram(&actor.display_name)
            };
            return alone(text, centred(text));
        }
        let name = actor.shown_name();
        if self.body.is_small() || !has_mark {
            let of_size = |size| (self.centre.offset(0.0, size * 0.33), size);
            return alone(name, size.map_or_else(|| centred(name), of_size));
        }
        let [mut main, mut mark] = shapes::name_and_mark(self.centre, radius);
        if let Some(size) = size {
            // A name needs the middle, where a diamond is widest.
            main = (self.centre.offset(0.0, size * 0.2), size);
            mark.1 = mark.1.min(size * 0.85).max(shapes::SIZE_MIN);
            mark.0 = main.0.offset(0.0, mark.1 * 1.05);
        }
        Some(Inscription { main: (name, main), mark: Some((&actor.mark, mark)) })
    }

    /// The distance from the actor or its label to a point, which is 0 for one on either.
    pub fn distance(&self, at: Point) -> f64 {
        let to_body = match self.body {
            Body::Node { radius } if !self.is_framed => {
                (self.centre.distance(at) - shapes::outer_radius(radius)).max(0.0)
            }
            Body::Node { .. } | Body::Card(_) => self.frame.distance(at),
        };
        if self.label.lines.is_empty() {
            to_body
        } else {
            to_body.min(self.label.bounds.distance(at))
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
