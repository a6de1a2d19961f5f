//! The part of a layout that changes only with a partition: the cell of each node, and the routes.

use std::rc::Rc;

use scene::geometry::Point;
use scene::{ActorId, Group, Scene, Tier};

use super::cell::{Cell, CellKind};
use super::partition::PartitionLayout;
use super::route::Routes;
use super::tiling::Part;
use super::{
    Layout, Placement, Title, counter, in_place, label, links, motion, name, ring, sets, sides,
};

/// The positions of the nodes of a cluster on a stage of a given size.
#[derive(Clone, Debug, PartialEq)]
pub struct LayoutPlan {
    size: Point,
    /// The kind of each actor, and the number of registry entries that it shows.
    actors: Vec<(ActorId, CellKind, usize)>,
    /// The display name of each actor, for which its body or its label needs room.
    names: Vec<String>,
    tiers: Vec<Tier>,
    channels: Vec<(ActorId, ActorId)>,
    parts: Vec<Part>,
    hides_clients: bool,
    arrangement: Arrangement,
    partition: PartitionLayout,
}

/// A ring, tiers or a service directory, fitted to a stage.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Arrangement {
    pub(super) zoom: f64,
    pub(super) titles: Vec<Title>,
    /// In reading order.
    pub(super) cells: Vec<Cell>,
    /// A link without a route is straight.
    pub(super) routes: Rc<Routes>,
}

impl LayoutPlan {
    /// Finds positions for the nodes of a scene on a stage of this size.
    pub fn new(scene: &Scene, width: f64, height: f64) -> Self {
        let usable = |side: f64| if side.is_finite() { side.max(1.0) } else { 1.0 };
        let size = Point::new(usable(width), usable(height));
        let hides_clients = is_ring_without_clients(scene);
        let (arrangement, partition) = if hides_clients {
            let mut servers = scene.clone();
            servers.actors.retain(|actor| actor.group == Group::Server);
            arrange(&servers, size)
        } else {
            arrange(scene, size)
        };
        Self {
            size,
            actors: kinds(scene).collect(),
            names: scene.actors.iter().map(|actor| actor.display_name.clone()).collect(),
            tiers: scene.tiers.clone(),
            channels: scene.channels.clone(),
            parts: Part::all(scene),
            hides_clients,
            arrangement,
            partition,
        }
    }

    /// Whether the plan was made for the nodes, links and partition of this scene.
    pub fn matches(&self, scene: &Scene) -> bool {
        self.tiers == scene.tiers
            && self.channels == scene.channels
            && scene.actors.iter().map(|actor| &actor.display_name).eq(&self.names)
            && self.hides_clients == is_ring_without_clients(scene)
            && self.parts == Part::all(scene)
            && kinds(scene).eq(self.actors.iter().copied())
    }

    /// Lays out a scene with this plan.
    pub fn lay_out(&self, scene: &Scene) -> Layout {
        let Arrangement { zoom, titles, cells, routes } = &self.arrangement;
        let names = name::Place::of(scene, cells.iter().map(|cell| (cell.id, cell.radius)));
        let placement = |cell: &Cell| {
            let Cell { id, centre, radius, frame, is_framed, .. } = *cell;
            let label =
                label::lay_out(scene, scene.actor(id).filter(|it| !it.is_hidden)?, cell, names);
            Some(Placement { id, centre, radius, label, frame, is_framed })
        };
        let mut layout = Layout {
            width: self.size.x,
            height: self.size.y,
            zoom: *zoom,
            titles: titles.iter().filter(|title| !is_hidden(title, scene)).cloned().collect(),
            placements: cells.iter().filter_map(placement).collect(),
            partition: self.partition.described(scene),
            link_notes: Vec::new(),
            has_walls: self.partition.is_divided(),
            sets: Vec::new(),
            counters: Vec::new(),
            tree: None,
            routes: Rc::clone(routes),
            queues: motion::queues(&scene.packets),
            cuts: Vec::new(),
        };
        layout.cuts = links::cuts(scene, &layout);
        layout.link_notes = links::notes(scene, &layout);
        sets::add(scene, &mut layout);
        layout.counters = counter::lay_out(scene, &layout);
        layout
    }
}

/// Whether a whole ring never shows its clients. Room for them would push it off the centre.
fn is_ring_without_clients(scene: &Scene) -> bool {
    scene.omits_clients && !scene.has_tiers() && scene.partition.sides.is_empty()
}

fn arrange(scene: &Scene, size: Point) -> (Arrangement, PartitionLayout) {
    if !scene.has_tiers() && scene.is_large() {
        return ring::grid::arrange(scene, size);
    }
    let whole = if scene.has_tiers() {
        sides::arrange_undivided(scene, size)
    } else {
        ring::arrange_undivided(scene, size)
    };
    if scene.partition.sides.is_empty() {
        (whole, PartitionLayout::default())
    } else if let Some(divided) = in_place::divide(scene, &whole, size) {
        divided
    } else if scene.has_tiers() {
        sides::arrange(scene, whole, size)
    } else {
        ring::arrange_sides(scene, &whole, size)
    }
}

/// Whether a lesson hides all the nodes below a title.
fn is_hidden(title: &Title, scene: &Scene) -> bool {
    let is_hidden = |id: &ActorId| scene.actor(*id).is_some_and(|actor| actor.is_hidden);
    let mut hidden = scene.tiers.iter().filter(|tier| tier.actors.iter().all(is_hidden));
    hidden.any(|tier| tier.title.eq_ignore_ascii_case(&title.text))
}

fn kinds(scene: &Scene) -> impl Iterator<Item = (ActorId, CellKind, usize)> {
    scene.actors.iter().map(|actor| (actor.id, CellKind::from_actor(actor), actor.entries.len()))
}
