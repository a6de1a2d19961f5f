//! Routes the links of a directory through the free area below its row and between its columns.
//!
//! Requests go straight across. The links to a registry share a trunk beside each column, so that they
//! cross no request but at its start.

use scene::geometry::{Point, Rect, to_f64};

use super::LANE;
use crate::layout::Route;
use crate::layout::cell::Cell;
use crate::layout::route::{Routes, bend, curve, rounded};

/// The distance that links keep from the boxes that they pass.
const CLEARANCE: f64 = 8.0;
/// The distance between the trunks of two registries.
const TRUNK_PITCH: f64 = 4.0;
/// The minimum gap between two boxes in which a message is visible.
const DIRECT_MIN: f64 = 36.0;

/// The box around all cells of a row.
pub(super) fn extent(row: &[Cell]) -> Rect {
    row.iter().fold(row[0].frame, |all, cell| all.union(&cell.frame))
}

/// Routes between the tiers, and within the row.
pub(super) fn routes(left: &[Cell], row: &[Cell], right: &[Cell]) -> Routes {
    let area = extent(row);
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
                // The trunks of the registries lie side by side, and do not cross each other.
                let rank = if 0.0 < inwards { index } else { row.len() - 1 - index };
                let shift = TRUNK_PITCH * to_f64(rank) / to_f64(row.len().div_ceil(3));
                add(registry, cell, from_row(registry.frame, cell, inwards, shift));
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
}

impl End {
    /// `inwards` is 1 in the left column, and -1 in the right one.
    fn new(cell: &Cell, inwards: f64, row: Rect) -> Self {
        let port = cell.centre.offset(inwards * cell.radius, 0.0);
        let below = row.bottom() + LANE;
        let corner = row.centre().x - inwards * (row.width / 2.0 + CLEARANCE);
        // These points keep the order of their nodes, so that links fan out.
        let via = Point::new(corner, below - (below - port.y) * 0.1);
        Self { port, via: if port.y < below { via } else { port } }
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

/// A path from a registry along the lane below the row, and along a trunk to a node of a column.
fn from_row(registry: Rect, cell: &Cell, inwards: f64, shift: f64) -> Vec<Point> {
    let port = cell.centre.offset(inwards * cell.radius, 0.0);
    let trunk = cell.frame.centre().x + inwards * (cell.frame.width / 2.0 + CLEARANCE + shift);
    let start = registry.centre().x - inwards * registry.width * 0.2;
    let lane = registry.bottom() + CLEARANCE + shift;
    let corners = [(start, registry.bottom()), (start, lane), (trunk, lane), (trunk, port.y)];
    rounded(corners.into_iter().map(|(x, y)| Point::new(x, y)).chain([port]).collect())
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
