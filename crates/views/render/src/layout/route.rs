//! The path of a link, as a polyline.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use scene::ActorId;
use scene::geometry::{Point, Rect, clamp, to_f64};

use crate::shapes;

/// The number of straight segments in a curve.
const SEGMENTS: usize = 20;
/// The radius of the corners of a [`rounded`] path.
pub(super) const CORNER: f64 = 10.0;

/// The paths from senders to receivers.
pub(super) type Routes = BTreeMap<(ActorId, ActorId), Route>;

/// A path of at least two points.
#[derive(Clone, Debug)]
pub struct Route {
    points: Vec<Point>,
    length: f64,
    /// Cached, because formatting all curves again would dominate the frame time.
    outline: OnceCell<Rc<str>>,
}

impl PartialEq for Route {
    fn eq(&self, other: &Self) -> bool {
        self.points == other.points
    }
}

impl Route {
    pub(super) fn new(points: Vec<Point>) -> Self {
        let length = points.windows(2).map(|ends| ends[0].distance(ends[1])).sum();
        Self { points, length, outline: OnceCell::new() }
    }

    pub(super) fn reversed(&self) -> Self {
        Self::new(self.points.iter().rev().copied().collect())
    }

    pub(super) fn mapped(&self, map: impl Fn(Point) -> Point) -> Self {
        Self::new(self.points.iter().copied().map(map).collect())
    }

    /// The points from the sender to the receiver.
    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// The points as the value of the SVG attribute `points`.
    pub fn outline(&self) -> Rc<str> {
        Rc::clone(self.outline.get_or_init(|| shapes::points(&self.points).into()))
    }

    pub(super) const fn length(&self) -> f64 {
        self.length
    }

    /// The point at a fraction of its length, and the direction of the path there.
    pub fn pose(&self, fraction: f64) -> (Point, Point) {
        let distance = self.length * fraction;
        let point = self.point_at(distance);
        (point, point.direction_to(self.point_at(distance + 1.0)))
    }

    /// The point at this distance from the start, clamped to the ends of the path.
    pub(super) fn point_at(&self, distance: f64) -> Point {
        let mut remaining = distance.max(0.0);
        for (start, end) in self.segments() {
            let length = start.distance(end);
            if remaining < length {
                return start.lerp(end, remaining / length);
            }
            remaining -= length;
        }
        self.points[self.points.len() - 1]
    }

    /// The distance from a point to the nearest point of the path.
    pub fn distance(&self, at: Point) -> f64 {
        let to_segment = |(start, end)| distance_to_segment(at, start, end);
        self.segments().map(to_segment).fold(f64::MAX, f64::min)
    }

    /// Whether the path passes through the interior of an area.
    pub fn crosses(&self, area: &Rect) -> bool {
        self.segments().any(|(start, end)| area.crosses(start, end))
    }

    fn segments(&self) -> impl Iterator<Item = (Point, Point)> {
        self.points.windows(2).map(|ends| (ends[0], ends[1]))
    }
}

/// The distance from a point to the nearest point of a segment.
pub(super) fn distance_to_segment(at: Point, start: Point, end: Point) -> f64 {
    let direction = start.direction_to(end);
    let along = (at.x - start.x) * direction.x + (at.y - start.y) * direction.y;
    at.distance(start.advanced(direction, clamp(along, 0.0, start.distance(end))))
}

/// Points of a cubic Bézier curve, both ends included.
pub(super) fn curve([start, first, second, end]: [Point; 4]) -> impl Iterator<Item = Point> {
    (0..=SEGMENTS).map(move |step| {
        let t = to_f64(step) / to_f64(SEGMENTS);
        let middle = first.lerp(second, t);
        start.lerp(first, t).lerp(middle, t).lerp(middle.lerp(second.lerp(end, t), t), t)
    })
}

/// An S-shaped curve that is horizontal at both ends.
pub(super) fn bend(from: Point, to: Point) -> impl Iterator<Item = Point> {
    let pull = (to.x - from.x) * 0.4;
    curve([from, from.offset(pull, 0.0), to.offset(-pull, 0.0), to])
}

/// A path through these points with round corners, which stay close to it.
pub(super) fn rounded(mut points: Vec<Point>) -> Vec<Point> {
    points.dedup();
    let mut path = vec![points[0]];
    for corner in points.windows(3) {
        let &[before, at, after] = corner else { continue };
        let toward =
            |other| at.advanced(at.direction_to(other), CORNER.min(at.distance(other) / 2.0));
        path.extend(curve([toward(before), at, at, toward(after)]).step_by(4));
    }
    path.extend(points.last());
    path
}
