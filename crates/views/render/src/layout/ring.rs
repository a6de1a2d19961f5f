//! The ring layout for peers and their clients: two facing arcs, with all labels outside and all
//! links inside. The arcs are at the left and right in landscape orientation, and at the top and
//! bottom in portrait orientation.

mod chords;

use std::rc::Rc;

use scene::geometry::{Point, Rect, clamp, to_f64};
use scene::{ActorId, Group, Scene};

use super::cell::{self, Align, Axis, Cell, LABEL_HEIGHT, LABEL_WIDTH, MARGIN};
use super::plan::Arrangement;
use super::{Anchor, Body};
use crate::shapes::outer_radius;

/// The gap between a node and its label, and between two labels.
const GAP: f64 = 5.0;
/// The minimum distance between two nodes of an arc.
const NODE_GAP: f64 = 16.0;
/// The width of the widest label.
const LABEL_WIDTH_MAX: f64 = 184.0;
/// A stage with more than this ratio of width to height prefers columns.
const WIDE: f64 = 1.7;
/// Below this zoom, the score favours larger text over more lines.
const ZOOM_LEGIBLE: f64 = 0.75;

/// A level of detail: the minimum size of each part of the ring.
#[derive(Clone, Copy)]
struct Detail {
    label: Point,
    radius: f64,
    /// The space between the arcs, if they are columns (x) or rows (y).
    inside: Point,
    /// The legibility of this level relative to full detail.
    score: f64,
}

const DETAILS: [Detail; 4] = [
    Detail::new((LABEL_WIDTH, LABEL_HEIGHT), 24.0, (260.0, 140.0), 1.0),
    Detail::new((112.0, 60.0), 20.0, (190.0, 130.0), 0.82),
    Detail::new((96.0, 36.0), 15.0, (120.0, 80.0), 0.62),
    Detail::new((66.0, 18.0), 12.0, (90.0, 60.0), 0.45),
];

impl Detail {
    const fn new(label: (f64, f64), radius: f64, inside: (f64, f64), score: f64) -> Self {
        let (label, inside) = (Point::new(label.0, label.1), Point::new(inside.0, inside.1));
        Self { label, radius, inside, score }
    }

    /// The size of a ring with this many nodes in its longer arc.
    fn min_size(&self, axis: Axis, count: usize) -> Point {
        let (label, node) = (axis.point(self.label), 2.0 * outer_radius(self.radius));
        Point::new(
            2.0 * (MARGIN + label.x + GAP + node) + axis.point(self.inside).x,
            2.0 * MARGIN + to_f64(count) * (label.y + GAP).max(node + NODE_GAP),
        )
    }
}

/// The dimensions of a ring on its stage, in column coordinates.
struct Ring {
    axis: Axis,
    zoom: f64,
    stage: Point,
    radius: f64,
    label: Point,
    /// The number of nodes in the longer arc.
    count: usize,
    /// The legibility score, by which candidate rings are compared.
    score: f64,
}

pub(super) fn arrange(scene: &Scene, stage: Point) -> Arrangement {
    let ids_in = |group| scene.actors.iter().filter(move |it| it.group == group).map(|it| it.id);
    let (servers, clients): (Vec<_>, Vec<_>) =
        (ids_in(Group::Server).collect(), ids_in(Group::Client).collect());
    let (shared, ring) = split(servers.len(), clients.len(), stage);
    // The servers follow each other clockwise, and the clients are in the middle of the near arc.
    let (before, rest) = servers.split_at(shared.div_ceil(2));
    let (far, after) = rest.split_at(servers.len() - shared);
    let near = before.iter().rev().chain(&clients).chain(after.iter().rev());
    let near: Vec<ActorId> = near.copied().collect();
    // The clients are at the left or at the bottom.
    let side = if ring.axis == Axis::Columns { -1.0 } else { 1.0 };
    let mut cells = ring.arc(&near, side);
    cells.extend(ring.arc(far, if near.is_empty() { 0.0 } else { -side }));
    let in_order = scene.actors.iter().filter_map(|it| cells.iter().find(|cell| cell.id == it.id));
    let cells: Vec<Cell> = in_order.cloned().collect();
    let routes = Rc::new(chords::routes(&cells, ring.axis, ring.stage.x / 2.0));
    Arrangement { zoom: ring.zoom, titles: Vec::new(), cells, routes }
}

/// Chooses how many servers share an arc with the clients, and returns that number with the ring.
/// Servers that face each other have long links with space for labels, so the score rewards an even
/// split. Where clients are the majority, their links matter more.
fn split(servers: usize, clients: usize, stage: Point) -> (usize, Ring) {
    let option = |shared: usize| {
        let ring = Ring::best_fit((shared + clients).max(servers - shared).max(1), stage);
        let facing = if clients < servers { shared.min(servers - shared) } else { 0 };
        let balance = to_f64(2 * facing) / to_f64(servers.max(1));
        let symmetry = if shared.is_multiple_of(2) { 0.02 } else { 0.0 };
        (ring.score * (1.0 + 0.25 * balance + symmetry - 0.01 * to_f64(ring.count)), shared, ring)
    };
    let better = |best: (f64, _, _), next: (f64, _, _)| if best.0 < next.0 { next } else { best };
    let (_, shared, ring) = (1..servers).map(option).fold(option(0), better);
    (shared, ring)
}

impl Ring {
    /// The most legible ring for a stage, expanded to fill it.
    fn best_fit(count: usize, stage: Point) -> Self {
        let preferred = if WIDE * stage.y < stage.x { Axis::Columns } else { Axis::Rows };
        let mut best = (0.0, preferred, DETAILS[0], 1.0);
        for axis in [Axis::Columns, Axis::Rows] {
            for detail in DETAILS {
                let (space, min_size) = (axis.point(stage), detail.min_size(axis, count));
                let zoom =
                    (space.x / min_size.x).min(space.y / min_size.y).min(cell::zoom_max(stage));
                let legibility = zoom * (zoom / ZOOM_LEGIBLE).min(1.0);
                let score = legibility * detail.score * if axis == preferred { 1.05 } else { 1.0 };
                if best.0 < score {
                    best = (score, axis, detail, zoom);
                }
            }
        }
        let (score, axis, detail, zoom) = best;
        let stage = axis.point(Point::new(stage.x / zoom, stage.y / zoom));
        let spare = (stage.x - detail.min_size(axis, count).x).max(0.0);
        let pitch = (stage.y - 2.0 * MARGIN) / to_f64(count);
        let radius = cell::radius_within(pitch - NODE_GAP).min(detail.radius + spare / 20.0);
        let (min, max) =
            (axis.point(detail.label), axis.point(Point::new(LABEL_WIDTH_MAX, LABEL_HEIGHT)));
        let label = Point::new((min.x + spare / 10.0).min(max.x), (pitch - GAP).min(max.y));
        Self { axis, zoom, stage, radius: radius.max(detail.radius), label, count, score }
    }

    /// The cells of the arc at the low (-1) or high (1) end of x. Side 0 is the middle of the stage.
    fn arc(&self, ids: &[ActorId], side: f64) -> Vec<Cell> {
        let outer_radius = outer_radius(self.radius);
        let across = self.stage.x / 2.0 - MARGIN - self.label.x - GAP - outer_radius;
        let along = self.stage.y / 2.0 - MARGIN - outer_radius.max(self.label.y / 2.0);
        // Where there is space, the ends keep a distance from the edge of the stage.
        let spare =
            (2.0 * along - to_f64(self.count - 1) * (self.label.y + 2.0 * outer_radius)).max(0.0);
        let along = along - spare * if ids.len() == 2 { 0.1 } else { 0.06 };
        let step = 2.0 / to_f64(ids.len().max(2) - 1);
        // The arc is a parabola, as steep as it can be while links to neighbours miss the labels.
        let slope =
            (outer_radius + GAP - chords::CLEARANCE) / (self.label.y / 2.0 + chords::CLEARANCE);
        let depth = if ids.len() < 3 { 0.0 } else { 0.9 * slope * along / (2.0 - step) };
        let depth = clamp(depth, 0.0, across * 0.48);
        let innermost = if ids.len() % 2 == 1 { 0.0 } else { step / 2.0 };
        let cell = |(index, id): (usize, &ActorId)| {
            let t = if ids.len() == 1 { 0.0 } else { to_f64(index) * step - 1.0 };
            let x = side * (across - depth * (t * t - innermost * innermost));
            self.cell(*id, Point::new(self.stage.x / 2.0 + x, self.stage.y / 2.0 + t * along), side)
        };
        ids.iter().enumerate().map(cell).collect()
    }

    fn cell(&self, id: ActorId, centre: Point, side: f64) -> Cell {
        let (label_offset, is_low) =
            (outer_radius(self.radius) + GAP + self.label.x / 2.0, side < 0.0);
        let middle = centre.offset(if is_low { -label_offset } else { label_offset }, 0.0);
        let text = Rect::around(middle, Point::new(self.label.x / 2.0, self.label.y / 2.0));
        let (anchor, align) = match (self.axis, is_low) {
            (Axis::Columns, true) => (Anchor::End, Align::Top),
            (Axis::Columns, false) => (Anchor::Start, Align::Top),
            (Axis::Rows, true) => (Anchor::Middle, Align::Bottom),
            (Axis::Rows, false) => (Anchor::Middle, Align::Top),
        };
        let (centre, text) = (self.axis.point(centre), self.axis.rect(text));
        let body = Body::Node { radius: self.radius };
        let frame = body.bounds(centre).union(&text);
        Cell { id, frame, is_framed: false, centre, body, text, anchor, align }
    }
}
