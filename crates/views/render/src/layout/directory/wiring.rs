//! Routes the links of a directory through the free area below its row and between its columns.

use scene::geometry::{Point, Rect, clamp};

use super::LANE;
use crate::layout::cell::Cell;
use crate::layout::route::{Routes, bend, curve};
use crate::layout::{Body, Route};

/// The distance that links keep from the boxes that they pass.
const CLEARANCE: f64 = 8.0;
/// The minimum gap between two boxes in which a message is visible.
const DIRECT_MIN: f64 = 36.0;

/// The box around all cells of a row.
pub(super) fn extent(row: &[Cell]) -> Rect {
    row.iter().fold(row[0].frame, |all, cell| all.union(&cell.frame))
}

/// Routes between the tiers, and within the row.
pub(super) fn routes(left: &[Cell], row: &[Cell], right: &[Cell]) -> Routes {
    let area = extent(row);
    let span = (left[0].frame.right() + 3.0 * CLEARANCE, right[0].frame.x - 3.0 * CLEARANCE);
    let mut routes = Routes::new();
    let mut add = |from: &Cell, to: &Cell, points: Vec<Point>| {
        let route = Route::new(points);
        routes.insert((to.id, from.id), route.reversed());
        routes.insert((from.id, to.id), route);
    };
    for (index, registry) in row.iter().enumerate() {
        for peer in &row[index + 1..] {
            add(registry, peer, between_peers(registry.frame, peer.frame));
        }
        for (column, inwards) in [(left, 1.0), (right, -1.0)] {
            for cell in column {
                let end = End::new(cell, inwards, area);
                add(registry, cell, from_row(registry.frame, span, &end));
            }
        }
    }
    for from in left {
        for to in right {
            add(from, to, across(&End::new(from, 1.0, area), &End::new(to, -1.0, area), area));
        }
    }
    routes
}

/// The end of a link at a node of a column.
struct End {
    /// On the inner side of the node.
    port: Point,
    /// Where the link passes below the row: the port itself, unless the node is beside the row.
    via: Point,
    /// 1 in the left column, -1 in the right one.
    inwards: f64,
}

impl End {
    fn new(cell: &Cell, inwards: f64, row: Rect) -> Self {
        let half = match cell.body {
            Body::Node { radius } => radius,
            Body::Card(card) => card.width / 2.0,
        };
        let port = cell.centre.offset(inwards * half, 0.0);
        let below = row.bottom() + LANE;
        let corner = row.centre().x - inwards * (row.width / 2.0 + CLEARANCE);
        // These points keep the order of their nodes, so that links fan out.
        let via = Point::new(corner, below - (below - port.y) * 0.1);
        Self { port, via: if port.y < below { via } else { port }, inwards }
    }

    /// The path from `via` to the port.
    fn approach(&self) -> Vec<Point> {
        if self.via == self.port { vec![self.port] } else { bend(self.via, self.port).collect() }
    }
}

/// A straight line between neighbours with a wide gap, otherwise an arc below the row.
fn between_peers(from: Rect, to: Rect) -> Vec<Point> {
    let gap = to.x - from.right();
    if (DIRECT_MIN..from.width).contains(&gap) {
        return vec![from.edge_toward(to.centre()), to.edge_toward(from.centre())];
    }
    let (inset, depth) = if gap < from.width { (0.25, LANE * 0.7) } else { (0.5, LANE * 1.2) };
    let start = Point::new(from.right() - inset * from.width, from.bottom());
    let end = Point::new(to.x + inset * to.width, to.bottom());
    curve([start, start.offset(0.0, depth), end.offset(0.0, depth), end]).collect()
}

/// A path down from a box into the span between the columns, and then outwards.
fn from_row(registry: Rect, span: (f64, f64), end: &End) -> Vec<Point> {
    let x = clamp(registry.centre().x - end.inwards * registry.width * 0.2, span.0, span.1);
    let start = Point::new(clamp(x, registry.x + 12.0, registry.right() - 12.0), registry.bottom());
    let (mut points, mut at) = (Vec::new(), start);
    if 0.5 < (start.x - x).abs() {
        at = Point::new(x, start.y + LANE);
        points.extend(curve([start, start.offset(0.0, LANE), at.offset(0.0, -LANE), at]));
    }
    let corner = Point::new(at.x, end.via.y);
    points.extend(curve([at, at.lerp(corner, 0.6), end.via.lerp(corner, 0.6), end.via]));
    points.extend(end.approach());
    points
}

/// A path between the columns, which is straight unless the row obstructs it.
fn across(from: &End, to: &End, row: Rect) -> Vec<Point> {
    let row = Rect { y: 0.0, height: row.bottom(), ..row };
    if !row.inflated(CLEARANCE).crosses(from.port, to.port) {
        return vec![from.port, to.port];
    }
    let out = from.approach().into_iter().rev();
    out.chain(bend(from.via, to.via)).chain(to.approach()).collect()
}
