//! One candidate arrangement (a *figure*): a polygon of peers, with clients in lines outside it.

use std::rc::Rc;

use scene::geometry::{Point, Rect, clamp, to_f64};

use super::Detail;
use super::polygon::{Edge, Polygon, Rotation, Slot};
use crate::layout::cell::Axis;

/// The edges at which the clients can stand, each with its preference.
const CLIENT_EDGES: [(&[Edge], f64); 6] = [
    (&[Edge::Left], 1.0),
    (&[Edge::Right], 0.98),
    (&[Edge::Left, Edge::Right], 0.99),
    (&[Edge::Bottom], 0.99),
    (&[Edge::Top], 0.96),
    (&[Edge::Top, Edge::Bottom], 0.95),
];
/// The minimum and the maximum distance between the polygon and a line of clients.
const DISTANCE: (f64, f64) = (22.0, 170.0);
/// The minimum and the maximum gap between two clients.
const SPACING: (f64, f64) = (8.0, 70.0);
/// The width of a client's label in a narrow column.
const SQUEEZED_WIDTH: f64 = 88.0;

/// One way to draw some peers and clients, at any size from its minimum up.
pub(super) struct Formation {
    polygon: Rc<Polygon>,
    lines: Vec<Line>,
    preference: f64,
    pub(super) min_size: Point,
}

/// A figure that is fitted to an area.
pub(super) struct Fitted {
    /// The centre and the slot of each peer, and then of each client.
    pub(super) slots: Vec<(Point, Slot)>,
    /// How clear the picture is, from 0 to 1.
    pub(super) quality: f64,
}

/// A column or a row of clients.
#[derive(Clone)]
struct Line {
    edge: Edge,
    slots: Vec<Slot>,
}

/// Where the labels of a line of clients are.
#[derive(Clone, Copy)]
enum Labels {
    Stacked,
    Beside,
}

impl Line {
    fn new(edge: Edge, count: usize, labels: Labels, detail: &Detail) -> Self {
        let slot = |index: usize| {
            let label_edge = match (labels, edge) {
                (Labels::Stacked, Edge::Top) => Edge::Top,
                (Labels::Stacked, _) => Edge::Bottom,
                (Labels::Beside, Edge::Left | Edge::Right) => edge,
                (Labels::Beside, _) if index < count / 2 => Edge::Left,
                (Labels::Beside, _) => Edge::Right,
            };
            // Where the servers' labels are already narrow, a column of clients gives them room.
            let is_squeezed =
                edge.is_sideways() && label_edge == Edge::Bottom && detail.label.x < 110.0;
            let width =
                if is_squeezed { detail.label.x.min(SQUEEZED_WIDTH) } else { detail.label.x };
            Slot::of_client(detail.radius, Point::new(width, detail.label.y), label_edge)
        };
        Self { edge, slots: (0..count).map(slot).collect() }
    }

    const fn axis(&self) -> Axis {
        if self.edge.is_sideways() { Axis::Columns } else { Axis::Rows }
    }

    /// The box of each client around its centre, in column coordinates.
    fn boxes(&self) -> impl Iterator<Item = Rect> {
        self.slots.iter().map(|slot| self.axis().rect(slot.bounds(Point::default())))
    }

    /// The thickness (x) and the minimum length (y).
    fn size(&self) -> Point {
        let add = |size: Point, it: Rect| Point::new(it.width, size.y + SPACING.0 + it.height);
        self.boxes().fold(Point::new(0.0, -SPACING.0), add)
    }

    /// The clients in a strip, given in column coordinates, as near to `middle` as they can be.
    fn place(&self, strip: Rect, middle: f64) -> impl Iterator<Item = (Point, Slot)> {
        let (gaps, length) = (to_f64(self.slots.len() - 1), self.size().y);
        let extra = clamp((strip.height - length) / (gaps + 1.0), 0.0, SPACING.1 - SPACING.0);
        let length = length + gaps * extra;
        // A single client is centred by its node rather than by its box.
        let above = self.boxes().next().filter(|_| self.slots.len() == 1).map(|it| -it.y);
        let mut y = clamp(middle - above.unwrap_or(length / 2.0), strip.y, strip.bottom() - length);
        self.boxes().zip(&self.slots).map(move |(bounds, slot)| {
            let centre = Point::new(strip.x - bounds.x, y - bounds.y);
            y += bounds.height + SPACING.0 + extra;
            (self.axis().point(centre), *slot)
        })
    }
}

impl Formation {
    /// All figures for these numbers of peers and clients. Clients prefer the edge `outer`, and
    /// avoid the edge `far`.
    pub(super) fn all(
        peers: usize,
        clients: usize,
        outer: Edge,
        far: Option<Edge>,
        rotation: Rotation,
        detail: &Detail,
    ) -> Vec<Self> {
        let mut choices: Vec<(Vec<Line>, f64)> = Vec::new();
        for (edges, preference) in
            CLIENT_EDGES.into_iter().filter(|(edges, _)| edges.len() <= clients.min(peers + 1))
        {
            for labels in [Labels::Stacked, Labels::Beside] {
                let line = |(index, edge): (usize, &Edge)| {
                    let count = (clients + edges.len() - 1 - index) / edges.len();
                    Line::new(*edge, count, labels, detail)
                };
                let preference = match edges {
                    [edge] if *edge == outer => 1.01,
                    [edge] if Some(*edge) == far => 0.7,
                    _ => preference,
                };
                choices.push((edges.iter().enumerate().map(line).collect(), preference));
            }
        }
        choices.extend((clients == 0).then(|| (Vec::new(), 1.0)));
        let mut figures = Vec::new();
        for polygon in Polygon::all(peers, rotation, detail).into_iter().map(Rc::new) {
            let figure =
                |(lines, preference): &(Vec<Line>, f64)| Self::new(&polygon, lines, *preference);
            figures.extend(choices.iter().map(figure));
        }
        figures
    }

    fn new(polygon: &Rc<Polygon>, lines: &[Line], preference: f64) -> Self {
        let (preference, min_size) = (preference * polygon.preference, Point::default());
        let figure =
            Self { polygon: Rc::clone(polygon), lines: lines.to_vec(), preference, min_size };
        let core = figure.axis().rect(polygon.extent(polygon.radius_min));
        let length = lines.iter().map(|line| line.size().y).fold(core.height, f64::max);
        let min_size = figure.axis().point(Point::new(core.width + figure.client_space(), length));
        Self { min_size, ..figure }
    }

    fn axis(&self) -> Axis {
        self.lines.first().map_or(Axis::Columns, Line::axis)
    }

    /// The minimum space that the lines of clients take from the polygon.
    fn client_space(&self) -> f64 {
        self.lines.iter().map(|line| line.size().x + DISTANCE.0).sum()
    }

    /// The figure expanded to fill an area, if it fits and its quality exceeds `quality_min`. Links
    /// from outside the area arrive at `entry_edge`, where labels would obstruct them.
    pub(super) fn fit(
        &self,
        area: Rect,
        entry_edge: Option<Edge>,
        quality_min: f64,
    ) -> Option<Fitted> {
        if area.width + 0.01 < self.min_size.x || area.height + 0.01 < self.min_size.y {
            return None;
        }
        let (axis, area) = (self.axis(), self.axis().rect(area));
        let size = axis.point(Point::new(area.width - self.client_space(), area.height));
        let radius = self.polygon.radius_within(size);
        let is_obstructed = entry_edge.is_some_and(|edge| self.polygon.has_label_at(edge));
        let preference = self.preference * if is_obstructed { 0.85 } else { 1.0 };
        let quality = preference * (0.5 + 0.5 * self.polygon.link_space(radius));
        if quality <= quality_min {
            return None;
        }
        let peers = self.polygon.slots(radius).count();
        let fitted = |drop| {
            let slots = self.place(area, radius, drop);
            let (fill, blocked) = (fill(&slots, axis.rect(area)), blocked(&slots, peers));
            let quality = quality * (0.9 + 0.1 * fill) * (1.0 - 0.14 * blocked);
            (Fitted { slots, quality }, blocked)
        };
        let (mut best, blocked) = fitted(0.0);
        // Moving the clients a little off centre may let their links clear a label.
        if 0.0 < blocked {
            let (moved, _) = fitted(0.17);
            if best.quality < moved.quality {
                best = moved;
            }
        }
        (quality_min < best.quality).then_some(best)
    }

    /// Centres the figure in an area, given in column coordinates. The clients stand lower than
    /// the middle by the fraction `drop` of its height.
    fn place(&self, area: Rect, radius: f64, drop: f64) -> Vec<(Point, Slot)> {
        let axis = self.axis();
        let core = axis.rect(self.polygon.extent(radius));
        let (spare, lines) =
            (area.width - core.width - self.client_space(), to_f64(self.lines.len()));
        let growth = if core.width < 1.0 { 0.0 } else { spare / (lines + 0.25) };
        let distance = DISTANCE.0 + growth.min(DISTANCE.1 - DISTANCE.0);
        let is_before = |line: &Line| matches!(line.edge, Edge::Left | Edge::Top);
        let space = |line: &Line| line.size().x + distance;
        let before: f64 = self.lines.iter().filter(|it| is_before(it)).map(space).sum();
        let width = core.width + self.lines.iter().map(space).sum::<f64>();
        let left = area.centre().x - width / 2.0 + before;
        let origin = axis.point(Point::new(left - core.x, area.centre().y - core.centre().y));
        let peers = self.polygon.slots(radius).map(|(at, slot)| (origin.offset(at.x, at.y), slot));
        let clients = self.lines.iter().flat_map(|line| {
            let x = if is_before(line) { left - before } else { left + core.width + distance };
            line.place(Rect { x, ..area }, area.centre().y + drop * area.height)
        });
        peers.chain(clients).collect()
    }
}

/// The fraction of an area that the box around all slots covers.
fn fill(slots: &[(Point, Slot)], area: Rect) -> f64 {
    let bounds = slots.iter().map(|(centre, slot)| slot.bounds(*centre));
    let all = bounds.reduce(|all, next| all.union(&next)).unwrap_or_default();
    all.width * all.height / (area.width * area.height).max(1.0)
}

/// The fraction of the links from clients to peers that must bend around a label.
fn blocked(slots: &[(Point, Slot)], peers: usize) -> f64 {
    let labels: Vec<Rect> =
        slots.iter().map(|(at, slot)| slot.boxes(*at)[1].inflated(4.0)).collect();
    let (peers, clients) = slots.split_at(peers);
    let links = clients.iter().flat_map(|client| peers.iter().map(|peer| (client.0, peer.0)));
    let blocked = links.filter(|(from, to)| labels.iter().any(|label| label.crosses(*from, *to)));
    to_f64(blocked.count()) / to_f64((peers.len() * clients.len()).max(1))
}
