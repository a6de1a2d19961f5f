//! The ring layout: peers form a regular polygon, and their clients and spares stand outside it. In
//! a partition, each side has its own polygon, and all nodes keep one size.
//!
//! The layout scores every level of detail, zoom, tiling and [`Formation`], and takes the best.

mod figure;
pub(super) mod grid;
mod polygon;

use std::rc::Rc;

use figure::{Fitted, Formation};
use polygon::{Edge, Rotation};
use scene::geometry::{Point, Rect, to_f64};
use scene::{Actor, ActorId, Group, Order, Scene};

use super::cell::{self, Axis, Cell};
use super::detour::Router;
use super::homes::Homes;
use super::name;
use super::partition::PartitionLayout;
use super::plan::Arrangement;
use super::route::Routes;
use super::tiling::{Part, Tiling};

/// The factor by which the zoom shrinks until the figures fit.
const ZOOM_STEP: f64 = 0.98;
/// Below this zoom, the smallest text has less than 11 pixels.
const ZOOM_LEGIBLE: f64 = 0.92;

/// A level of detail: the sizes of a node and of its label.
struct Detail {
    label: Point,
    radius: f64,
    /// The legibility of this level relative to full detail.
    score: f64,
}

/// From the most detailed level down.
const DETAILS: [Detail; 18] = [
    Detail::new(160.0, 76.0, 38.0, 0.98),
    Detail::new(140.0, 68.0, 36.0, 0.96),
    Detail::new(120.0, 64.0, 35.0, 0.93),
    Detail::new(120.0, 64.0, 31.0, 0.91),
    Detail::new(120.0, 64.0, 27.0, 0.88),
    Detail::new(106.0, 57.0, 31.0, 0.85),
    Detail::new(106.0, 57.0, 27.0, 0.8),
    Detail::new(104.0, 51.0, 25.0, 0.76),
    Detail::new(104.0, 51.0, 22.0, 0.68),
    Detail::new(100.0, 47.0, 19.0, 0.59),
    // On a phone, whose nodes would otherwise be specks among their labels.
    Detail::new(92.0, 35.0, 24.0, 0.56),
    Detail::new(100.0, 47.0, 16.0, 0.5),
    Detail::new(92.0, 35.0, 19.0, 0.48),
    Detail::new(100.0, 35.0, 15.0, 0.4),
    Detail::new(92.0, 35.0, 14.0, 0.34),
    Detail::new(114.0, 17.0, 14.0, 0.18),
    Detail::new(109.0, 17.0, 12.0, 0.14),
    // Seven peers across a phone, where all wider labels would be too small to read.
    Detail::new(80.0, 51.0, 14.0, 0.13),
];

impl Detail {
    const fn new(width: f64, height: f64, radius: f64, score: f64) -> Self {
        Self { label: Point::new(width, height), radius, score }
    }

    /// This level with room for the display names: in larger bodies if all fit there, and otherwise
    /// in the labels. All nodes get the same, so that they stay aligned.
    fn with_names(&self, scene: &Scene) -> Self {
        let named: Vec<&Actor> = scene.actors.iter().filter(|actor| actor.is_named()).collect();
        let radius = self.radius + name::HEIGHT / 2.0;
        if named.is_empty() {
            Self { ..*self }
        } else if named.iter().all(|actor| name::size_within(actor, radius).is_some()) {
            Self { radius, ..*self }
        } else {
            Self { label: self.label.offset(0.0, name::HEIGHT), ..*self }
        }
    }
}

/// The nodes of one part of the stage, and the ways to draw them at one level of detail.
struct NodeGroup<'a> {
    part: &'a Part,
    peers: usize,
    figures: Vec<Formation>,
}

/// A complete layout, with the score by which layouts are compared.
struct Candidate {
    score: f64,
    zoom: f64,
    tiling: Tiling,
    areas: Vec<Rect>,
    figures: Vec<Fitted>,
}

/// The ring as it is while the network is in one piece.
pub(super) fn arrange_undivided(scene: &Scene, stage: Point) -> Arrangement {
    let whole = [Part::whole(scene)];
    search(scene, &whole, stage, None).arrangement(scene, &whole, None).0
}

/// A ring for each side of a partition, with the nodes near their places in `whole`.
pub(super) fn arrange_sides(
    scene: &Scene,
    whole: &Arrangement,
    stage: Point,
) -> (Arrangement, PartitionLayout) {
    let homes = Homes::new(&whole.cells, whole.zoom);
    let mut parts = Part::all(scene);
    homes.sort_sides(&mut parts, Axis::along(stage));
    let mut best = search(scene, &parts, stage, Some(&homes));
    // Only the search tells in which direction the sides line up.
    if best.tiling.axis != Axis::along(stage) {
        homes.sort_sides(&mut parts, best.tiling.axis);
        best = search(scene, &parts, stage, Some(&homes));
    }
    best.arrangement(scene, &parts, Some(&homes))
}

/// The best layout of these parts, in this order.
fn search(scene: &Scene, parts: &[Part], stage: Point, homes: Option<&Homes>) -> Candidate {
    let sides = parts.iter().filter(|part| part.side.is_some()).count();
    let score_of = |best: &Option<Candidate>| best.as_ref().map_or(-1.0, |best| best.score);
    // Replaces the best candidate by any better one at this level of detail.
    let improve = |best: &mut Option<Candidate>, detail: &Detail, zoom_max: f64| {
        let detail = &detail.with_names(scene);
        let group = |(index, part)| {
            let far_edge = homes.and_then(|homes| far_edge(scene, part, homes, stage));
            NodeGroup::new(scene, part, index, far_edge, detail)
        };
        let groups: Vec<NodeGroup<'_>> = parts.iter().enumerate().map(group).collect();
        for tiling in Tiling::all(sides.max(1)) {
            for zoom in zooms(&groups, tiling, stage, zoom_max) {
                let limit = detail.score * legibility(zoom);
                if score_of(best) < limit
                    && let Some(next) = Candidate::new(&groups, tiling, stage, zoom, limit)
                    && score_of(best) < next.score
                {
                    *best = Some(next);
                }
            }
        }
    };

    let zoom_ample = cell::zoom_ample(stage);
    let mut best = None;
    let mut best_detail = &DETAILS[0];
    for detail in &DETAILS {
        let score = score_of(&best);
        if detail.score * legibility(zoom_ample) <= score {
            break;
        }
        improve(&mut best, detail, zoom_ample);
        if score < score_of(&best) {
            best_detail = detail;
        }
    }
    // Space that is still free goes to larger text, which is not worth any detail of a label.
    if zoom_ample < cell::zoom_max(stage) {
        improve(&mut best, best_detail, cell::zoom_max(stage));
    }
    best.expect("every figure fits at some zoom")
}

/// The edge to which the clients of a side would have to cross the stage, if there is one.
fn far_edge(scene: &Scene, part: &Part, homes: &Homes, stage: Point) -> Option<Edge> {
    let (_, clients) = peers_and_others(scene, part);
    let heights = || clients.iter().map(|client| homes.of(*client).y / stage.y);
    if heights().any(|height| 0.6 < height) {
        Some(Edge::Top)
    } else if heights().any(|height| height < 0.4) {
        Some(Edge::Bottom)
    } else {
        None
    }
}

/// The value of a zoom. Text below its natural size loses far more than larger text gains.
pub(super) fn legibility(zoom: f64) -> f64 {
    match zoom {
        ..ZOOM_LEGIBLE => 0.25 * zoom * zoom * zoom,
        ..1.0 => 0.8 * zoom * zoom * zoom,
        _ => 0.4 + 0.6 * zoom,
    }
}

/// The largest zoom that fits, and smaller ones down to 1, which leave more space for the links.
fn zooms(groups: &[NodeGroup<'_>], tiling: Tiling, stage: Point, zoom_max: f64) -> Vec<f64> {
    let mut zoom = zoom_max;
    while areas(groups, tiling, stage, zoom).is_none() {
        zoom = if 1.0 < zoom { (zoom * ZOOM_STEP).max(1.0) } else { zoom * ZOOM_STEP };
    }
    if 1.0 < zoom { vec![zoom, zoom.midpoint(1.0), 1.0] } else { vec![zoom] }
}

/// The area of each group, if all fit. Spare space goes mostly to the larger polygons.
fn areas(groups: &[NodeGroup<'_>], tiling: Tiling, stage: Point, zoom: f64) -> Option<Vec<Rect>> {
    let stage = Point::new(stage.x / zoom, stage.y / zoom);
    // Clients that reach several sides are placed where their links can pass the end of the wall.
    let (groups, stage, strip) = match groups {
        [sides @ .., between] if !sides.is_empty() && between.part.side.is_none() => {
            let sizes = between.figures.iter().map(|figure| figure.min_size);
            let (rest, strip) = tiling.split_strip(stage, sizes)?;
            (sides, rest, Some(strip))
        }
        _ => (groups, stage, None),
    };
    let need = |group: &NodeGroup<'_>| {
        let figures = group.figures.iter();
        let lengths = figures.filter_map(|it| tiling.length_for(group.part, it.min_size, stage));
        let peers = to_f64(group.peers.min(4));
        Some((lengths.reduce(f64::min)?, 1.0 + peers * peers / 2.0))
    };
    let needs: Vec<(f64, f64)> = groups.iter().map(need).collect::<Option<_>>()?;
    Some(tiling.areas(stage, &needs)?.into_iter().chain(strip).collect())
}

impl<'a> NodeGroup<'a> {
    fn new(
        scene: &Scene,
        part: &'a Part,
        index: usize,
        far_edge: Option<Edge>,
        detail: &Detail,
    ) -> Self {
        let peers = peers_and_others(scene, part).0.len();
        let outer = if index == 0 { Edge::Left } else { Edge::Right };
        let rotation = if part.side.is_some() { Rotation::Any } else { Rotation::Upright };
        let clients = part.actors.len() - peers;
        let figures = Formation::all(peers, clients, outer, far_edge, rotation, detail);
        Self { part, peers, figures }
    }

    fn best_fit(&self, area: Rect, entry_edge: Option<Edge>) -> Option<Fitted> {
        let area = self.part.content(area);
        self.figures.iter().fold(None, |best: Option<Fitted>, figure| {
            figure.fit(area, entry_edge, best.as_ref().map_or(0.0, |best| best.quality)).or(best)
        })
    }
}

/// The nodes of a part that form its polygon, and those that stand outside.
fn peers_and_others(scene: &Scene, part: &Part) -> (Vec<ActorId>, Vec<ActorId>) {
    let is_peer = |id: &ActorId| scene.actor(*id).is_some_and(|actor| actor.group == Group::Server);
    let ids = scene.actors.iter().map(|actor| actor.id);
    ids.filter(|id| part.actors.contains(id)).partition(is_peer)
}

impl Candidate {
    /// The best figure for each group. `limit` is the score if all are perfect.
    fn new(
        groups: &[NodeGroup<'_>],
        tiling: Tiling,
        stage: Point,
        zoom: f64,
        limit: f64,
    ) -> Option<Self> {
        let areas = areas(groups, tiling, stage, zoom)?;
        let has_strip = matches!(groups, [_, .., last] if last.part.side.is_none());
        let strip_edge = if tiling.axis == Axis::Columns { Edge::Bottom } else { Edge::Right };
        let entry_edge = has_strip.then_some(strip_edge);
        let figures =
            groups.iter().zip(&areas).map(|(group, area)| group.best_fit(*area, entry_edge));
        let figures: Vec<Fitted> = figures.collect::<Option<_>>()?;
        let quality = figures.iter().map(|it| it.quality).fold(1.0, f64::min);
        Some(Self {
            score: limit * quality * tiling.preference(Axis::along(stage)),
            zoom,
            tiling,
            areas,
            figures,
        })
    }

    /// The cell of each node, in reading order.
    fn cells(&self, scene: &Scene, parts: &[Part], homes: Option<&Homes>) -> Vec<Cell> {
        let mut cells: Vec<Cell> = Vec::new();
        for (part, figure) in parts.iter().zip(&self.figures) {
            let (mut peers, mut others) = peers_and_others(scene, part);
            if let Some(homes) = homes {
                let places: Vec<Point> = figure.slots.iter().map(|(centre, _)| *centre).collect();
                let (inner, outer) = places.split_at(peers.len());
                homes.assign(&mut peers, inner, self.zoom);
                homes.assign(&mut others, outer, self.zoom);
            }
            let ids = peers.into_iter().chain(others);
            for (id, (centre, slot)) in ids.zip(&figure.slots) {
                cells.push(slot.cell(id, *centre));
            }
        }
        cells.order_by_key(|cell| scene.actors.iter().position(|actor| actor.id == cell.id));
        cells
    }

    fn arrangement(
        self,
        scene: &Scene,
        parts: &[Part],
        homes: Option<&Homes>,
    ) -> (Arrangement, PartitionLayout) {
        let cells = self.cells(scene, parts, homes);
        let partition = PartitionLayout::new(parts, self.tiling, &self.areas);
        let mut routes = Routes::new();
        Router::new(&cells, &[], &partition, &self.areas).complete(&mut routes, scene);
        (
            Arrangement { zoom: self.zoom, titles: Vec::new(), cells, routes: Rc::new(routes) },
            partition,
        )
    }
}
