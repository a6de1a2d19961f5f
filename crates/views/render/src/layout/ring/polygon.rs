//! A regular polygon of peers, with every label outside it and so clear of their links.

use std::f64::consts::{FRAC_PI_2, PI, TAU};

use scene::ActorId;
use scene::geometry::{Point, Rect, to_f64, unit_vector};

use super::Detail;
use crate::layout::Anchor;
use crate::layout::cell::Cell;
use crate::shapes::outer_radius;

/// The gap between a node and its label, which leaves space for a halo.
const GAP: f64 = 7.0;
/// The space that a label keeps free around it.
const PADDING: f64 = 4.0;
/// The distance between a label and the edges of the polygon.
const CLEARANCE: f64 = 8.0;
/// The shortest visible part of an edge, relative to the radius of a node.
const EDGE_MIN: f64 = 1.6;
/// The visible length of a link that leaves ample space for the label of a message.
const ROOMY_LINK: f64 = 235.0;
/// The radius of the largest polygon of a few nodes. Larger ones are hard to read at a glance.
const RADIUS_MAX: f64 = 270.0;
/// For each way to place the labels, the range of a vertex's distance from the vertical axis in
/// which its label is beside it. The other labels are above or below their nodes.
const BESIDE: [(f64, f64); 6] =
    [(0.1, 2.0), (-1.0, 2.0), (0.1, 0.8), (-1.0, 0.8), (-1.0, 0.1), (2.0, 2.0)];

/// A direction on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Edge {
    Left,
    Right,
    Top,
    Bottom,
}

impl Edge {
    /// The unit vector that points this way.
    pub(super) const fn outwards(self) -> Point {
        match self {
            Self::Left => Point::new(-1.0, 0.0),
            Self::Right => Point::new(1.0, 0.0),
            Self::Top => Point::new(0.0, -1.0),
            Self::Bottom => Point::new(0.0, 1.0),
        }
    }

    pub(super) const fn is_sideways(self) -> bool {
        matches!(self, Self::Left | Self::Right)
    }
}

/// How a polygon may stand.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Rotation {
    /// On one of its edges, so that each node has the same place on every stage.
    Upright,
    /// However it fits best.
    Any,
}

/// A node with its label, relative to the centre of the node.
#[derive(Clone, Copy)]
pub(super) struct Slot {
    radius: f64,
    text: Rect,
    label_edge: Edge,
}

impl Slot {
    /// A node with a label of this size at one of its edges.
    pub(super) fn new(radius: f64, label: Point, label_edge: Edge) -> Self {
        let half = Point::new(label.x / 2.0, label.y / 2.0);
        let reach =
            outer_radius(radius) + GAP + if label_edge.is_sideways() { half.x } else { half.y };
        let text = Rect::around(Point::default().advanced(label_edge.outwards(), reach), half);
        Self { radius, text, label_edge }
    }

    /// The same for a client, whose laptop is low and has no timer. A label below it comes closer.
    pub(super) fn of_client(radius: f64, label: Point, label_edge: Edge) -> Self {
        let slot = Self::new(radius, label, label_edge);
        let closer = if label_edge == Edge::Bottom { GAP } else { 0.0 };
        Self { text: slot.text.moved(Point::new(0.0, -closer)), ..slot }
    }

    /// The boxes of the node and of the label, if the node is at `centre`.
    pub(super) fn boxes(&self, centre: Point) -> [Rect; 2] {
        [Rect::square(centre, outer_radius(self.radius)), self.text.moved(centre)]
    }

    pub(super) fn bounds(&self, centre: Point) -> Rect {
        let [body, text] = self.boxes(centre);
        body.union(&text)
    }

    pub(super) fn cell(&self, id: ActorId, centre: Point) -> Cell {
        let anchor = match self.label_edge {
            Edge::Left => Anchor::End,
            Edge::Right => Anchor::Start,
            Edge::Top | Edge::Bottom => Anchor::Middle,
        };
        let (radius, text) = (self.radius, self.text.moved(centre));
        Cell { id, frame: self.bounds(centre), is_framed: false, centre, radius, text, anchor }
    }

    /// Slides the label along its node, away from the polygon, until no edge touches it.
    fn clear_of(mut self, vertex: Point, neighbours: [Point; 2]) -> Self {
        let away = |offset: f64| if offset < 0.01 { -2.0 } else { 2.0 };
        let step = if self.label_edge.is_sideways() {
            Point::new(0.0, away(vertex.y))
        } else {
            Point::new(away(vertex.x), 0.0)
        };
        let ends = neighbours.map(|it| Point::default().advanced(vertex.direction_to(it), 1e3));
        while ends.iter().any(|end| self.text.inflated(CLEARANCE).crosses(Point::default(), *end)) {
            self.text = self.text.moved(step);
        }
        self
    }
}

/// A polygon around the origin, at any radius within its range.
pub(super) struct Polygon {
    /// Clockwise, each with its position on the unit circle.
    vertices: Vec<(Point, Slot)>,
    pub(super) radius_min: f64,
    radius_max: f64,
    /// Less than 1 if the polygon does not stand upright.
    pub(super) preference: f64,
}

impl Polygon {
    /// The polygons with this many vertices: each rotation, with each way to place the labels.
    pub(super) fn all(count: usize, rotation: Rotation, detail: &Detail) -> Vec<Self> {
        if count < 2 {
            let alone = |(edge, preference)| {
                let vertex = (Point::default(), Slot::new(detail.radius, detail.label, edge));
                Self { vertices: vec![vertex; count], radius_min: 0.0, radius_max: 0.0, preference }
            };
            return [(Edge::Bottom, 1.0), (Edge::Right, 0.98), (Edge::Top, 0.98)].map(alone).into();
        }
        let mut angles = if count.is_multiple_of(2) {
            vec![(0.0, if count == 2 { 1.0 } else { 0.97 }), (-PI / to_f64(count), 1.0)]
        } else {
            vec![(0.0, 1.0), (-FRAC_PI_2, 0.75), (FRAC_PI_2, 0.75)]
        };
        // Two nodes form a line, which follows the shape of the stage.
        if rotation == Rotation::Upright && 2 < count {
            angles.retain(|(_, preference)| 1.0 <= *preference);
        }
        let variants = |(angle, preference)| {
            BESIDE.map(|beside| Self { preference, ..Self::new(count, detail, angle, beside) })
        };
        angles.into_iter().flat_map(variants).collect()
    }

    fn new(count: usize, detail: &Detail, angle: f64, beside: (f64, f64)) -> Self {
        let corner = |index| unit_vector(angle - FRAC_PI_2 + TAU * to_f64(index) / to_f64(count));
        let vertex = |index: usize| {
            let at = corner(index);
            let is_beside = (beside.0..beside.1).contains(&at.x.abs());
            let edge = match (is_beside, at.x < -0.01, at.y < 0.01) {
                (true, true, _) => Edge::Left,
                (true, false, _) => Edge::Right,
                (false, _, true) => Edge::Top,
                (false, _, false) => Edge::Bottom,
            };
            let slot = Slot::new(detail.radius, detail.label, edge);
            (at, slot.clear_of(at, [corner(index + 1), corner(index + count - 1)]))
        };
        let edge_min = 2.0 * outer_radius(detail.radius) + EDGE_MIN * detail.radius;
        let radius_min = edge_min / corner(0).distance(corner(1));
        let radius_max = (RADIUS_MAX.min(85.0 * to_f64(count))).max(radius_min * 2.0);
        let vertices = (0..count).map(vertex).collect();
        let mut polygon = Self { vertices, radius_min: radius_max, radius_max, preference: 1.0 };
        while polygon.has_overlap(polygon.radius_min) {
            polygon.radius_min *= 1.2;
            polygon.radius_max = polygon.radius_min;
        }
        while radius_min < polygon.radius_min && !polygon.has_overlap(polygon.radius_min * 0.96) {
            polygon.radius_min *= 0.96;
        }
        polygon
    }

    /// The centre and the slot of each vertex.
    pub(super) fn slots(&self, radius: f64) -> impl Iterator<Item = (Point, Slot)> {
        self.vertices
            .iter()
            .map(move |(at, slot)| (Point::new(at.x * radius, at.y * radius), *slot))
    }

    pub(super) fn has_label_at(&self, edge: Edge) -> bool {
        self.vertices.iter().any(|(_, slot)| slot.label_edge == edge)
    }

    /// The box around all nodes and labels.
    pub(super) fn extent(&self, radius: f64) -> Rect {
        let bounds = self.slots(radius).map(|(centre, slot)| slot.bounds(centre));
        bounds.reduce(|all, next| all.union(&next)).unwrap_or_default()
    }

    /// The largest radius at which the polygon fits into this size, or else the smallest.
    pub(super) fn radius_within(&self, size: Point) -> f64 {
        let (mut fits, mut exceeds) = (self.radius_min, self.radius_max);
        while 1.0 < exceeds - fits {
            let middle = fits.midpoint(exceeds);
            let extent = self.extent(middle);
            let is_within = extent.width <= size.x && extent.height <= size.y;
            *(if is_within { &mut fits } else { &mut exceeds }) = middle;
        }
        fits
    }

    /// How much space the links leave for the labels of messages, from 0 to 1.
    pub(super) fn link_space(&self, radius: f64) -> f64 {
        let Some((first, slot)) = self.vertices.first().filter(|_| 1 < self.vertices.len()) else {
            return 1.0;
        };
        let longest = first.distance(self.vertices[self.vertices.len() / 2].0) * radius;
        ((longest - 2.0 * outer_radius(slot.radius)) / ROOMY_LINK).min(1.0)
    }

    /// Whether a label touches another label or node.
    fn has_overlap(&self, radius: f64) -> bool {
        let boxes: Vec<_> = self.slots(radius).map(|(centre, slot)| slot.boxes(centre)).collect();
        boxes.iter().enumerate().any(|(index, [body, text])| {
            boxes[..index].iter().any(|[other_body, other_text]| {
                let [text, other_text] = [text, other_text].map(|it| it.inflated(PADDING));
                text.overlaps(&other_text)
                    || text.overlaps(other_body)
                    || body.overlaps(&other_text)
                    || body.overlaps(other_body)
            })
        })
    }
}
