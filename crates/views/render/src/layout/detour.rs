//! Routes the links that no arrangement has routed: straight where possible, and otherwise along
//! the shortest path around nodes, labels, headings and walls, with rounded corners.

use std::cell::OnceCell;
use std::f64::consts::TAU;

use scene::Scene;
use scene::geometry::{Point, Rect, to_f64, unit_vector};

use super::cell::Cell;
use super::partition::PartitionLayout;
use super::route::{Routes, distance_to_segment};
use super::{Route, Title};
use crate::shapes::outer_radius;

/// The minimum distance that a link keeps from labels and from third nodes.
const CLEARANCE: f64 = 3.0;
/// The distances at which a link passes a corner, each with its cost as extra length.
const CORNER_DISTANCES: [(f64, f64); 2] = [(16.0, 6.0), (4.0, 30.0)];
/// With more nodes all links are straight, since they are too dense to trace anyway.
const NODES_MAX: usize = 24;
/// The lengths over which to round a corner, the preferred one first.
const CORNER_LENGTHS: [f64; 4] = [160.0, 70.0, 30.0, 10.0];

/// Finds paths among the cells of a stage.
pub(super) struct Router<'a> {
    cells: &'a [Cell],
    partition: &'a PartitionLayout,
    /// The boxes of the walls, headings and titles.
    barriers: Vec<Rect>,
    bounds: Rect,
    /// Built when the first link needs a detour.
    graph: OnceCell<Graph>,
}

/// The points at which a path may turn.
struct Graph {
    /// Each with the cost of turning there.
    points: Vec<(Point, f64)>,
    /// For each point, those that a straight line reaches.
    neighbours: Vec<Vec<usize>>,
}

/// For each point of the graph, the cost of the best path from one cell, and the point before it.
type Paths = Vec<(f64, Option<usize>)>;

/// The cells at the ends of a link. One that ends at a wall has the same cell twice.
type Ends<'a> = [&'a Cell; 2];

impl<'a> Router<'a> {
    /// A router whose paths stay within the tiled `areas`.
    pub(super) fn new(
        cells: &'a [Cell],
        titles: &[Title],
        partition: &'a PartitionLayout,
        areas: &[Rect],
    ) -> Self {
        let bounds = areas.iter().fold(areas[0], |all, area| all.union(area));
        let barriers =
            titles.iter().map(|title| title.bounds).chain(partition.barriers()).collect();
        Self { cells, partition, barriers, bounds, graph: OnceCell::new() }
    }

    /// Adds the missing routes that cannot be straight, and ends those to other sides at the wall.
    pub(super) fn complete(&self, routes: &mut Routes, scene: &Scene) {
        for from in self.cells {
            let paths = OnceCell::new();
            for to in self.cells.iter().filter(|to| to.id != from.id) {
                if let Some([exit, at_wall]) = self.partition.wall_crossing(scene, from, to) {
                    let corners = self.detour([from, from], exit, &paths).unwrap_or_default();
                    let route = self.route([from, from], corners, exit);
                    routes.insert(
                        (from.id, to.id),
                        Route::new([route.points(), &[at_wall]].concat()),
                    );
                } else if !routes.contains_key(&(from.id, to.id))
                    && let Some(corners) = self.detour([from, to], origin(to), &paths)
                {
                    let end = port(to, corners[corners.len() - 1]);
                    let route = self.route([from, to], corners, end);
                    routes.insert((to.id, from.id), route.reversed());
                    routes.insert((from.id, to.id), route);
                }
            }
        }
    }

    /// The corners of the best path to a point. `None` if it is straight, or if there is none.
    fn detour(&self, ends: Ends<'_>, target: Point, paths: &OnceCell<Paths>) -> Option<Vec<Point>> {
        if NODES_MAX < self.cells.len() || self.is_free(origin(ends[0]), target, &ends) {
            return None;
        }
        let graph = self.graph.get_or_init(|| self.build_graph());
        let paths = paths.get_or_init(|| self.paths_from(ends[0], graph));
        let mut best = (f64::MAX, None);
        for (index, (at, _)) in graph.points.iter().enumerate() {
            let cost = paths[index].0 + at.distance(target);
            if cost < best.0 && self.is_free(*at, target, &ends[1..]) {
                best = (cost, Some(index));
            }
        }
        let backwards = std::iter::successors(Some(best.1?), |index| paths[*index].1);
        let mut corners: Vec<Point> = backwards.map(|index| graph.points[index].0).collect();
        corners.reverse();
        Some(corners)
    }

    /// The route through these corners, as smooth as the obstacles allow.
    fn route(&self, ends: Ends<'_>, mut corners: Vec<Point>, end: Point) -> Route {
        corners.push(end);
        corners.insert(0, port(ends[0], corners[0]));
        let is_free = |it: &Vec<Point>| it.windows(2).all(|it| self.is_free(it[0], it[1], &ends));
        let smooth =
            CORNER_LENGTHS.into_iter().map(|length| rounded(&corners, length)).find(is_free);
        Route::new(smooth.unwrap_or(corners))
    }

    fn build_graph(&self) -> Graph {
        let is_usable = |(at, _): &(Point, f64)| {
            self.bounds.inflated(CLEARANCE).contains(*at) && self.is_free(*at, *at, &[])
        };
        let points = self.cells.iter().flat_map(turning_points);
        let points = points.chain(self.barriers.iter().copied().flat_map(corners));
        let points: Vec<_> = points.filter(is_usable).collect();
        let mut neighbours = vec![Vec::new(); points.len()];
        for (one, (from, _)) in points.iter().enumerate() {
            for (other, (to, _)) in points[..one].iter().enumerate() {
                if self.is_free(*from, *to, &[]) {
                    neighbours[one].push(other);
                    neighbours[other].push(one);
                }
            }
        }
        Graph { points, neighbours }
    }

    /// The best path from a cell to each point of the graph.
    fn paths_from(&self, cell: &Cell, graph: &Graph) -> Paths {
        let first_leg = |(at, turn): &(Point, f64)| {
            let is_visible = self.is_free(origin(cell), *at, &[cell]);
            (if is_visible { origin(cell).distance(*at) + turn } else { f64::INFINITY }, None)
        };
        let mut paths: Paths = graph.points.iter().map(first_leg).collect();
        shorten(&mut paths, &graph.points, &graph.neighbours);
        paths
    }

    /// Whether a segment touches no barrier or label, and no node other than `exempt`.
    fn is_free(&self, start: Point, end: Point, exempt: &[&Cell]) -> bool {
        let crosses = |area: &Rect| area.inflated(CLEARANCE).crosses(start, end);
        !self.barriers.iter().any(crosses)
            && self.cells.iter().filter(|cell| crosses(&cell.frame)).all(|cell| {
                let is_exempt = exempt.iter().any(|it| it.id == cell.id);
                round_radius(cell).map_or(is_exempt, |radius| {
                    let distance = distance_to_segment(cell.centre, start, end);
                    !crosses(&cell.text)
                        && (is_exempt || outer_radius(radius) + CLEARANCE <= distance)
                })
            })
    }
}

/// Dijkstra's algorithm, starting from the paths that have one leg.
///
/// It takes slices on purpose. In a build for size, indexing a `Vec` is a call. On x86-64 Linux, the
/// baseline compiler of `WebKit` 2.50 lets a signal overwrite locals right after a call.
fn shorten(paths: &mut [(f64, Option<usize>)], points: &[(Point, f64)], neighbours: &[Vec<usize>]) {
    let mut open: Vec<usize> = (0..paths.len()).collect();
    while !open.is_empty() {
        let mut nearest = 0;
        let mut nearest_cost = f64::INFINITY;
        for (position, &point) in open.iter().enumerate() {
            if paths[point].0 < nearest_cost {
                nearest = position;
                nearest_cost = paths[point].0;
            }
        }
        let from = open.swap_remove(nearest);
        for &to in &neighbours[from] {
            let (at, turn) = points[to];
            let cost = nearest_cost + points[from].0.distance(at) + turn;
            if cost < paths[to].0 {
                paths[to] = (cost, Some(from));
            }
        }
    }
}

/// The radius of a node whose label is outside it. `None` if links must avoid its whole frame.
const fn round_radius(cell: &Cell) -> Option<f64> {
    if cell.is_framed { None } else { Some(cell.radius) }
}

/// The point from which the links of a cell radiate.
fn origin(cell: &Cell) -> Point {
    round_radius(cell).map_or(cell.frame.centre(), |_| cell.centre)
}

/// The point at which a link towards `target` leaves a cell.
pub(super) fn port(cell: &Cell, target: Point) -> Point {
    let on_circle = |radius| cell.centre.advanced(cell.centre.direction_to(target), radius);
    round_radius(cell).map_or_else(|| cell.frame.edge_toward(target), on_circle)
}

/// The points around a cell at which a path may turn, with the cost of turning there.
fn turning_points(cell: &Cell) -> Vec<(Point, f64)> {
    let mut points = corners(round_radius(cell).map_or(cell.frame, |_| cell.text));
    if let Some(radius) = round_radius(cell) {
        let (margin, cost) = CORNER_DISTANCES[0];
        let direction = |index| unit_vector(TAU * to_f64(index) / 8.0);
        let distance = outer_radius(radius) + margin;
        points.extend((0..8).map(|index| (cell.centre.advanced(direction(index), distance), cost)));
    }
    points
}

/// The same around a box.
fn corners(area: Rect) -> Vec<(Point, f64)> {
    let mut points = Vec::new();
    for (margin, cost) in CORNER_DISTANCES {
        let area = area.inflated(margin);
        for x in [area.x, area.right()] {
            points.extend([area.y, area.bottom()].map(|y| (Point::new(x, y), cost)));
        }
    }
    points
}

/// A polyline with each corner replaced by a parabola that begins at most `length` before it.
fn rounded(points: &[Point], length: f64) -> Vec<Point> {
    let mut smooth = vec![points[0]];
    for corner in points.windows(3) {
        let at = corner[1];
        let [start, end] = [corner[0], corner[2]]
            .map(|other| at.advanced(at.direction_to(other), length.min(at.distance(other) / 2.0)));
        let fractions = (0..=6).map(|step| to_f64(step) / 6.0);
        smooth.extend(fractions.map(|t| start.lerp(at, t).lerp(at.lerp(end, t), t)));
    }
    smooth.push(points[points.len() - 1]);
    smooth
}
