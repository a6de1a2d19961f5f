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
//!    the headings of a partition, the notes on links, the named sets and the counters.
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
//! | fill | `label.rs`, `name.rs`, `links.rs`, `sets.rs`, `counter.rs` | labels, display names, notes on links, named sets, counts of hidden messages |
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
//!   cells, the gaps between tiers, and last the size of the text. A score decides only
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
pub use route::Route;
use scene::geometry::{Point, Rect};
use scene::{Actor, ActorId, Scene, Shape, TimerArc};
pub use sets::SetOutline;
pub use tiers::Title;
pub use traffic::{Cross, Marker, Pill, Traffic};
pub use transition::Transition;

use crate::measure::{self, Face};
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
    /// The radius of a server's disc. The other shapes are as large, and with its timer each stays
    /// within [`shapes::outer_radius`].
    pub radius: f64,
    /// The text beside the body.
    pub label: Label,
    /// The box around the body and the label area.
    pub frame: Rect,
    /// Whether the label is in the way of the links, which therefore end at the frame.
    pub is_framed: bool,
}

/// The texts in the body of a node, each with its baseline and its size.
#[derive(Clone, Debug, PartialEq)]
pub struct Inscription {
    /// The name or the value.
    pub main: (String, (Point, f64)),
    /// The mark below a name.
    pub mark: Option<(String, (Point, f64))>,
}

/// Whether a node of this radius is too small for a legible second line under its name.
const fn is_small(radius: f64) -> bool {
    radius < 18.0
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

    /// The timer to draw around a server: the next that expires. A tree has none, so that only its
    /// bars count down.
    pub fn timer<'a>(&self, actor: &'a Actor) -> Option<&'a TimerArc> {
        let has_room = shapes::TIMER_RADIUS_MIN <= self.placement(actor.id)?.radius;
        let is_round = actor.shape == Shape::Server;
        if self.tree.is_some() || actor.lifecycle.is_down() || !has_room || !is_round {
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
        let signs = self.tree.iter().flat_map(|tree| &tree.lines).filter_map(tree::TreeLine::sign);
        let titles = self.titles.iter().map(|title| title.bounds).chain(tree).chain(signs);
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
        Rect::square(self.centre, shapes::outer_radius(self.radius))
    }

    /// The text in the body: the value, or else the name, with the mark below it if that fits. A
    /// named node never shows its id.
    pub fn inscription(&self, actor: &Actor, epoch_name: &str) -> Option<Inscription> {
        let radius = self.radius;
        let centre = shapes::text_centre(actor.shape, self.centre, radius);
        let alone = |text: &str, position| {
            Some(Inscription { main: (text.to_owned(), position), mark: None })
        };
        if !actor.value.is_empty() {
            return alone(&actor.value, shapes::centred_value(&actor.value, centre, radius));
        }
        let has_mark = !actor.mark.is_empty() && !actor.lifecycle.is_down() && !is_small(radius);
        let centred = |text| shapes::centred_name(text, centre, radius);
        let size = name::size_in_body(actor, radius).filter(|_| !self.label.has_name);
        let [mut main, mark] = shapes::name_and_mark(centre, radius);
        // The mark is spelt out if the disc is wide enough at its baseline.
        let room = 2.0 * (radius.powi(2) - (mark.0.y - centre.y).powi(2)).sqrt() - 4.0;
        let fits = |text: &String| {
            measure::width(text, Face::Figure) * mark.1 / Face::Figure.size() <= room
        };
        let forms = actor.long_mark(epoch_name).into_iter().chain([actor.mark.clone()]);
        let mark_text = forms.filter(|_| has_mark).find(fits);
        if actor.is_named() && size.is_none() {
            return match mark_text {
                Some(text) => alone(&text, (centre.offset(0.0, mark.1 * 0.35), mark.1)),
                // A first letter beside the whole name would read as a name that is cut off.
                None if self.label.has_name => {
                    name::suffix(&actor.display_name).and_then(|it| alone(it, centred(it)))
                }
                None => {
                    let monogram = name::monogram(&actor.display_name);
                    alone(monogram, centred(monogram))
                }
            };
        }
        let name = actor.shown_name();
        let Some(mark_text) = mark_text else {
            let of_size = |size| (centre.offset(0.0, size * 0.33), size);
            return alone(name, size.map_or_else(|| centred(name), of_size));
        };
        main.1 = size.unwrap_or(main.1);
        Some(Inscription { main: (name.to_owned(), main), mark: Some((mark_text, mark)) })
    }

    /// The distance from the actor or its label to a point, which is 0 for one on either.
    pub fn distance(&self, at: Point) -> f64 {
        let to_body = if self.is_framed {
            self.frame.distance(at)
        } else {
            (self.centre.distance(at) - shapes::outer_radius(self.radius)).max(0.0)
        };
        if self.label.lines.is_empty() {
            to_body
        } else {
            to_body.min(self.label.bounds.distance(at))
        }
    }

    /// The point at which the ray from the centre towards `target` leaves the body.
    fn edge_toward(&self, target: Point) -> Point {
        self.centre.advanced(self.centre.direction_to(target), self.radius)
    }
}
