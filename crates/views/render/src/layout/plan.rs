//! The part of a layout that is constant during a run: the cell of each node, and the link routes.

use std::rc::Rc;

use scene::geometry::Point;
use scene::{ActorId, Scene, Tier};

use super::cell::{Cell, CellKind};
use super::route::Routes;
use super::{Layout, Placement, Title, counter, directory, label, motion, region, ring, tiers};

/// The positions of the nodes of a cluster on a stage of a given size.
#[derive(Clone, Debug, PartialEq)]
pub struct LayoutPlan {
    size: Point,
    /// The kind of each actor, and the number of registry entries that it shows.
    actors: Vec<(ActorId, CellKind, usize)>,
    tiers: Vec<Tier>,
    wires: Vec<(ActorId, ActorId)>,
    arrangement: Arrangement,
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
        let arrange = match scene.has_tiers() {
            true if scene.is_directory() => directory::arrange,
            true => tiers::arrange,
            false => ring::arrange,
        };
        Self {
            size,
            actors: kinds(scene).collect(),
            tiers: scene.tiers.clone(),
            wires: scene.wires.clone(),
            arrangement: arrange(scene, size),
        }
    }

    /// Whether the plan was made for the nodes and links of this scene.
    pub fn matches(&self, scene: &Scene) -> bool {
        self.tiers == scene.tiers
            && self.wires == scene.wires
            && kinds(scene).eq(self.actors.iter().copied())
    }

    /// Lays out a scene with this plan.
    pub fn lay_out(&self, scene: &Scene) -> Layout {
        let Arrangement { zoom, titles, cells, routes } = &self.arrangement;
        let sides = if scene.has_tiers() { scene.sides() } else { Vec::new() };
        // A service directory has no space for the labels of a partition's sides, and with two
        // sides the shading is enough.
        let lettered = if scene.is_directory() && sides.len() == 2 { &[] } else { &sides[..] };
        let placement = |cell: &Cell| {
            let Cell { id, centre, body, frame, is_framed, .. } = *cell;
            scene.actor(id).filter(|actor| !actor.is_hidden)?;
            let side = lettered.iter().zip('A'..='Z').find(|(side, _)| side.contains(&id));
            let label =
                label::lay_out(scene, scene.actor(id)?, cell, side.map(|(_, letter)| letter));
            Some(Placement { id, centre, body, label, frame, is_framed })
        };
        let mut layout = Layout {
            width: self.size.x,
            height: self.size.y,
            zoom: *zoom,
            titles: titles.clone(),
            placements: cells.iter().filter_map(placement).collect(),
            minority: None,
            quorum: None,
            counters: Vec::new(),
            routes: Rc::clone(routes),
            queues: motion::queues(&scene.packets),
        };
        layout.minority = sides.first().map(|side| region::side(scene, &layout, side));
        layout.quorum = region::quorum(scene, &layout);
        layout.counters = counter::lay_out(scene, &layout);
        layout
    }
}

fn kinds(scene: &Scene) -> impl Iterator<Item = (ActorId, CellKind, usize)> {
    scene.actors.iter().map(|actor| (actor.id, CellKind::from_actor(actor), actor.list.len()))
}
