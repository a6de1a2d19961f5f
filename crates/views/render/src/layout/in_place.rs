//! A partition that moves no node: a straight wall between two sides, at whatever angle fits.
//!
//! An audience follows nodes by their places. So the sides get areas of their own only if no such
//! wall exists.

use std::f64::consts::TAU;
use std::rc::Rc;

use scene::Scene;
use scene::geometry::{Point, Rect, to_f64, unit_vector};

use super::Route;
use super::cell::Cell;
use super::detour::port;
use super::partition::{PartitionLayout, SideRegion, zigzag};
use super::plan::Arrangement;
use super::route::Routes;
use super::tiling::{GAP, HEADING_LINE, Part};

/// How many directions are tried for the wall. The four of the axes are among them.
const DIRECTIONS: usize = 48;
/// The narrowest gap for a wall. That between the labels of two neighbouring clients suffices.
const GAP_MIN: f64 = 7.0;
/// The distance of a region from the edge of the stage.
const MARGIN: f64 = 2.0;
/// The room of a heading, the preferred one first: its width, and its lines.
const HEADING_ROOMS: [(f64, usize); 3] = [(210.0, 1), (150.0, 2), (104.0, 2)];
/// The distance between the places that are tried for a heading.
const HEADING_STEP: f64 = 12.0;

/// The points whose product with `normal` is `offset`.
#[derive(Clone, Copy)]
struct Line {
    normal: Point,
    offset: f64,
}

/// The partition of a scene, with every node where it is in `whole`. `None` unless there are two
/// sides that a straight wall separates, each with room for its heading.
pub(super) fn divide(
    scene: &Scene,
    whole: &Arrangement,
    size: Point,
) -> Option<(Arrangement, PartitionLayout)> {
    let [first, second] = &Part::all(scene)[..] else { return None };
    let stage = Rect::new(0.0, 0.0, size.x / whole.zoom, size.y / whole.zoom).inflated(-MARGIN);
    let (wall, gap) = best_wall(&boxes(first, whole), &boxes(second, whole))?;

    let on_wall = |corner: &Point| wall.height(*corner).abs() < 0.01;
    let ends: Vec<Point> = wall.clip(stage).into_iter().filter(on_wall).collect();
    let [start, end] = ends[..] else { return None };
    if whole.titles.iter().any(|title| title.bounds.inflated(4.0).crosses(start, end)) {
        return None;
    }

    let routes = routes(scene, whole, wall)?;
    let mut regions = Vec::new();
    for (part, line) in [(first, wall), (second, wall.flipped())] {
        let edge = Line { offset: line.offset - gap.min(GAP) / 2.0, ..line };
        // The room is kept even while a lesson hides the heading, so that nothing moves when it appears.
        let (room, lines) = match heading_room(part, whole, edge, stage) {
            None if !part.has_heading => (stage, 0),
            found => found?,
        };
        regions.push(SideRegion::new(edge.clip(stage), room, lines));
    }
    let partition = PartitionLayout { regions, walls: vec![zigzag(start, end)], opacity: 1.0 };
    Some((Arrangement { routes: Rc::new(routes), ..whole.clone() }, partition))
}

fn cells<'a>(part: &'a Part, whole: &'a Arrangement) -> impl Iterator<Item = &'a Cell> {
    whole.cells.iter().filter(|cell| part.actors.contains(&cell.id))
}

/// The areas that the nodes of a side and their labels take.
fn boxes(part: &Part, whole: &Arrangement) -> Vec<Rect> {
    let mut boxes = Vec::new();
    for cell in cells(part, whole) {
        if cell.is_framed {
            boxes.push(cell.frame);
        } else {
            boxes.extend([cell.bounds(), cell.text]);
        }
    }
    boxes
}

/// The line that has `below` on one side and `above` on the other, and the gap that it runs in.
fn best_wall(below: &[Rect], above: &[Rect]) -> Option<(Line, f64)> {
    let mut best = None;
    let mut best_score = 0.0;
    for index in 0..DIRECTIONS {
        let normal = unit_vector(TAU * to_f64(index) / to_f64(DIRECTIONS));
        let height = |corner: Point| Line { normal, offset: 0.0 }.height(corner);
        let top = below.iter().flat_map(Rect::corners).map(height).fold(f64::MIN, f64::max);
        let bottom = above.iter().flat_map(Rect::corners).map(height).fold(f64::MAX, f64::min);
        let gap = bottom - top;
        // A level or upright wall is the calmest, however narrow its gap.
        let is_straight = index.is_multiple_of(DIRECTIONS / 4);
        let score = if is_straight { gap + 1e4 } else { gap };
        if GAP_MIN <= gap && best_score < score {
            best = Some((Line { normal, offset: top.midpoint(bottom) }, gap));
            best_score = score;
        }
    }
    best
}

/// The routes of `whole`, of which those to the other side end at the wall. `None` if a link within
/// a side would cross it.
fn routes(scene: &Scene, whole: &Arrangement, wall: Line) -> Option<Routes> {
    let mut routes = Routes::clone(&whole.routes);
    for from in &whole.cells {
        for to in whole.cells.iter().filter(|to| to.id != from.id) {
            let line = if wall.height(from.centre) < 0.0 { wall } else { wall.flipped() };
            let points = match routes.get(&(from.id, to.id)) {
                Some(route) => route.points().to_vec(),
                None => vec![port(from, to.centre), to.centre],
            };
            let Some(beyond) = points.iter().position(|point| 0.0 < line.height(*point)) else {
                continue;
            };
            if !scene.partition.separates(from.id, to.id) {
                return None;
            }
            let mut kept = points[..beyond].to_vec();
            kept.push(line.crossing(*kept.last()?, points[beyond]));
            routes.insert((from.id, to.id), Route::new(kept));
        }
    }
    Some(routes)
}

/// The highest free place for the heading of a side, and its number of lines.
fn heading_room(
    part: &Part,
    whole: &Arrangement,
    edge: Line,
    stage: Rect,
) -> Option<(Rect, usize)> {
    let mut taken = boxes(part, whole);
    taken.extend(whole.titles.iter().map(|title| title.bounds));
    let centres: Vec<Point> = cells(part, whole).map(|cell| cell.centre).collect();
    let middle = centres.iter().map(|centre| centre.x).sum::<f64>() / to_f64(centres.len());
    let is_free = |room: &Rect| {
        let is_on_link = |one: &Point| centres.iter().any(|other| room.crosses(*one, *other));
        room.corners().into_iter().all(|corner| edge.height(corner) <= 0.0)
            && !taken.iter().any(|area| area.overlaps(room))
            && !centres.iter().any(is_on_link)
    };
    let steps = |from: f64, to: f64| {
        let places = (0..).map(move |step| from + to_f64(step) * HEADING_STEP);
        places.take_while(move |place| *place <= to)
    };
    let distance = |room: &Rect| (room.centre().x - middle).abs();
    for (width, lines) in HEADING_ROOMS {
        let height = to_f64(lines) * HEADING_LINE + 8.0;
        for y in steps(stage.y, stage.bottom() - height) {
            let row = steps(stage.x, stage.right() - width).map(|x| Rect::new(x, y, width, height));
            if let Some(room) =
                row.filter(is_free).min_by(|a, b| distance(a).total_cmp(&distance(b)))
            {
                return Some((room, lines));
            }
        }
    }
    None
}

impl Line {
    /// The distance of a point in the direction of the normal. Negative below the line.
    fn height(self, point: Point) -> f64 {
        point.x * self.normal.x + point.y * self.normal.y - self.offset
    }

    /// The same line, with its two sides swapped.
    fn flipped(self) -> Self {
        Self { normal: Point::new(-self.normal.x, -self.normal.y), offset: -self.offset }
    }

    /// Where the segment between two points on different sides meets the line.
    fn crossing(self, from: Point, to: Point) -> Point {
        from.lerp(to, self.height(from) / (self.height(from) - self.height(to)))
    }

    /// The corners of the part of an area that is below the line, clockwise.
    fn clip(self, area: Rect) -> Vec<Point> {
        let corners = area.corners();
        let is_below = |point: Point| self.height(point) < 0.0;
        let mut kept = Vec::new();
        for (index, corner) in corners.into_iter().enumerate() {
            let next = corners[(index + 1) % corners.len()];
            if is_below(corner) {
                kept.push(corner);
            }
            if is_below(corner) != is_below(next) {
                kept.push(self.crossing(corner, next));
            }
        }
        kept
    }
}
