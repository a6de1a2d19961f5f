//! Routes channels so that a message touches no text and no node other than its endpoints.
//!
//! Links between neighbouring tiers are straight if all of them can be. Others bend in the gutters (the gaps between tiers) and pass a tier through a gap between its
//! cells. They are computed in column coordinates, and transposed at the end.

use scene::ActorId;
use scene::geometry::{Point, Rect, to_f64};

use super::Grid;
use crate::layout::Route;
use crate::layout::cell::Cell;
use crate::layout::route::{Routes, bend, curve};

/// The distance that channels keep from cells.
const CLEARANCE: f64 = 8.0;
/// The width that a message needs to pass between two cells.
pub(super) const LANE: f64 = 2.0 * CLEARANCE + 2.0;
/// The maximum offset of the curve of a link within a tier.
pub(super) const CURVE_OFFSET: f64 = 20.0;
const LEFT: f64 = -1.0;
const RIGHT: f64 = 1.0;

/// Routes between all pairs, since a message may travel where no link is drawn while idle.
pub(super) fn routes(grid: &Grid) -> Routes {
    let mut routes = Routes::new();
    for first in 0..grid.bands.len() {
        for last in first..grid.bands.len() {
            // Links between the same tiers share their slack, or they would cross needlessly.
            let bundle = |slack| grid.bundle(first, last, slack);
            let straight = (first + 1 == last).then(|| grid.straight_bundle(first));
            let mut bundles =
                straight.into_iter().chain([1.0, 0.75, 0.5, 0.25].into_iter().map(bundle));
            let smoothest = bundles
                .find(|bundle| bundle.iter().all(|(ends, route)| grid.is_free(*ends, route)));
            for ((from, to), route) in smoothest.unwrap_or_else(|| bundle(0.0)) {
                routes.insert((to, from), route.reversed());
                routes.insert((from, to), route);
            }
        }
    }
    routes
}

/// The end of a link.
struct Port {
    on_outline: Point,
    /// Level with the point on the outline.
    in_gutter: Point,
}

impl Grid {
    fn frame(&self, cell: &Cell) -> Rect {
        self.axis.rect(cell.frame)
    }

    /// The straight links between a tier and the next.
    fn straight_bundle(&self, first: usize) -> Routes {
        let mut routes = Routes::new();
        for from in &self.bands[first] {
            for to in &self.bands[first + 1] {
                let origin = if from.is_framed {
                    self.axis.point(self.port(from, RIGHT).on_outline)
                } else {
                    from.centre
                };
                let direction = origin.direction_to(to.centre);
                let start =
                    origin.advanced(direction, if from.is_framed { 0.0 } else { from.radius });
                let end = to.centre.advanced(direction, -to.radius);
                routes.insert((from.id, to.id), Route::new(vec![start, end]));
            }
        }
        routes
    }

    /// The routes between two tiers, or within one. With a slack of 1 they bend directly from their
    /// ends. With 0 they bend only in the gutters, which are always free.
    fn bundle(&self, first: usize, last: usize, slack: f64) -> Routes {
        let mut routes = Routes::new();
        for (index, from) in self.bands[first].iter().enumerate() {
            let partners = &self.bands[last][if first == last { index + 1 } else { 0 }..];
            for (skipped, to) in partners.iter().enumerate() {
                let points = if first == last {
                    self.within_tier(from, to, skipped, slack)
                } else {
                    self.across_tiers(from, to, &self.bands[first + 1..last], slack)
                };
                let points = points.into_iter().map(|at| self.axis.point(at));
                routes.insert((from.id, to.id), Route::new(points.collect()));
            }
        }
        routes
    }

    /// The port on one side of a cell: on the body, or on the frame if the label is in the way.
    fn port(&self, cell: &Cell, side: f64) -> Port {
        let (frame, centre) = (self.frame(cell), self.axis.point(cell.centre));
        let edge = Point::new(frame.centre().x + side * frame.width / 2.0, centre.y);
        let is_behind_label = cell.is_framed && 0.0 < side;
        let on_outline =
            if is_behind_label { edge } else { centre.offset(side * cell.radius, 0.0) };
        Port { on_outline, in_gutter: edge.offset(side * CLEARANCE, 0.0) }
    }

    /// An arc beside the tier, wider the more nodes it skips.
    fn within_tier(&self, from: &Cell, to: &Cell, skipped: usize, slack: f64) -> Vec<Point> {
        let nearness = 1.0 / to_f64(skipped + 1);
        let start = self.port(from, LEFT);
        let end = self.port(to, LEFT);
        // A cubic curve reaches three quarters of the distance to its control points.
        let curve_offset = CURVE_OFFSET.min(self.fit.gutter(self.axis) - 2.0 * CLEARANCE);
        let pull = -curve_offset * (1.0 - 0.6 * nearness) / 0.75;
        let (first, last) = (start.in_gutter, end.in_gutter);
        let outside = first.x + pull;
        let (first, last) = (first.lerp(start.on_outline, slack), last.lerp(end.on_outline, slack));
        let x = outside - (first.x - start.in_gutter.x) / 3.0;
        let arc = curve([first, Point::new(x, first.y), Point::new(x, last.y), last]);
        [start.on_outline].into_iter().chain(arc).chain([end.on_outline]).collect()
    }

    fn across_tiers(&self, from: &Cell, to: &Cell, passed: &[Vec<Cell>], slack: f64) -> Vec<Point> {
        let (start, end) = (self.port(from, RIGHT), self.port(to, LEFT));
        let mut points = vec![start.on_outline];
        let mut at = start.in_gutter.lerp(start.on_outline, slack);
        for band in passed {
            let y = self.lane(band, f64::midpoint(start.on_outline.y, end.on_outline.y));
            let frame = self.frame(&band[0]).inflated(CLEARANCE);
            points.extend(bend(at, Point::new(frame.x, y)));
            at = Point::new(frame.right(), y);
        }
        points.extend(bend(at, end.in_gutter.lerp(end.on_outline, slack)));
        points.push(end.on_outline);
        points
    }

    fn is_free(&self, (from, to): (ActorId, ActorId), route: &Route) -> bool {
        let obstacle = |cell: &Cell| match (cell.id == from || cell.id == to, cell.is_framed) {
            (false, _) => Some(cell.frame),
            (true, false) => Some(cell.text.inflated(2.0 - CLEARANCE)),
            (true, true) => Some(cell.text.inflated(-1.0 - CLEARANCE)),
        };
        let mut obstacles = self.bands.iter().flatten().filter_map(obstacle);
        obstacles.all(|area| !route.crosses(&area.inflated(CLEARANCE)))
    }

    /// The passage through a band that is nearest to `target_y`: a wide gap, or after the last
    /// cell.
    fn lane(&self, band: &[Cell], target_y: f64) -> f64 {
        let frames: Vec<Rect> = band.iter().map(|cell| self.frame(cell)).collect();
        let gaps = frames.windows(2).filter(|pair| LANE <= pair[1].y - pair[0].bottom());
        let last = frames[frames.len() - 1].bottom() + LANE / 2.0;
        gaps.map(|pair| f64::midpoint(pair[0].bottom(), pair[1].y)).fold(last, |best, y| {
            if (y - target_y).abs() < (best - target_y).abs() { y } else { best }
        })
    }
}
