//! Bends the links of a ring inwards where a straight line would touch a label or a third node.

use scene::geometry::{Point, to_f64};

use crate::layout::cell::{Axis, Cell};
use crate::layout::route::{Routes, curve};
use crate::layout::{Body, Route};
use crate::shapes::outer_radius;

/// The distance that a link keeps from labels and from third nodes.
pub(super) const CLEARANCE: f64 = 5.0;
/// A ring with more nodes has only straight links, which are too dense to trace anyway.
const NODES_MAX: usize = 24;
/// The number of increasingly deep bends to try.
const BENDS: usize = 10;

/// The routes of the links that must bend. `middle` is the line between the two arcs.
pub(super) fn routes(cells: &[Cell], axis: Axis, middle: f64) -> Routes {
    let mut routes = Routes::new();
    if NODES_MAX < cells.len() {
        return routes;
    }
    for (index, from) in cells.iter().enumerate() {
        for to in &cells[index + 1..] {
            let is_free = |route: &Route| is_free(route, cells, [from, to]);
            if is_free(&Route::new(vec![from.centre, to.centre])) {
                continue;
            }
            let bent = |(depth, lean)| bent([from, to], axis, middle, depth, lean);
            let depths = (1..=BENDS).map(|step| to_f64(step) / to_f64(BENDS));
            let shapes = depths.flat_map(|depth| [(depth, 0.25), (depth, 0.0)]);
            let route = shapes.map(bent).find(is_free).unwrap_or_else(|| bent((1.0, 0.0)));
            routes.insert((to.id, from.id), route.reversed());
            routes.insert((from.id, to.id), route);
        }
    }
    routes
}

/// A curve whose control points move the fraction `depth` towards the middle line, and the fraction
/// `lean` towards the other end.
fn bent(ends: [&Cell; 2], axis: Axis, middle: f64, depth: f64, lean: f64) -> Route {
    let [(start, first), (end, second)] = [(0, 1), (1, 0)].map(|(this_end, other)| {
        let (this_end, other) = (ends[this_end], ends[other]);
        let leaning = axis.point(this_end.centre.lerp(other.centre, lean));
        let control = axis.point(leaning.lerp(Point::new(middle, leaning.y), depth * 1.2));
        (this_end.centre.advanced(this_end.centre.direction_to(control), radius(this_end)), control)
    });
    Route::new(curve([start, first, second, end]).collect())
}

fn is_free(route: &Route, cells: &[Cell], ends: [&Cell; 2]) -> bool {
    cells.iter().all(|cell| {
        let is_end = ends.iter().any(|end| end.id == cell.id);
        !route.crosses(&cell.text.inflated(CLEARANCE))
            && (is_end || outer_radius(radius(cell)) + CLEARANCE <= route.distance(cell.centre))
    })
}

const fn radius(cell: &Cell) -> f64 {
    match cell.body {
        Body::Node { radius } => radius,
        Body::Card(card) => card.height / 2.0,
    }
}
