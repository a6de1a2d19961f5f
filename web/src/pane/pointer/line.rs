//! The geometry of a line that the pointer draws across the stage.

use scene::Point;

/// A shorter line is accidental, in layout units.
const LENGTH_MIN: f64 = 60.0;
/// A line is closed if the gap between its ends is less than this fraction of its length.
const GAP_MAX: f64 = 0.35;
/// Farther than any node.
const FAR: f64 = 1e5;

/// What a line means, with the polygon around the nodes that it sets apart.
pub(super) enum Line {
    /// A closed line.
    Lasso(Vec<Point>),
    /// An open line, continued straight at both ends. The polygon is the left or upper part.
    Cut(Vec<Point>),
}

impl Line {
    /// `None` if the line is too short to mean anything.
    pub(super) fn new(mut points: Vec<Point>) -> Option<Self> {
        let (start, end) = (*points.first()?, *points.last()?);
        let length: f64 = points.windows(2).map(|ends| ends[0].distance(ends[1])).sum();
        if length < LENGTH_MIN {
            return None;
        }
        if start.distance(end) < GAP_MAX * length {
            return Some(Self::Lasso(points));
        }
        let along = start.direction_to(end);
        let aside = along.perpendicular();
        let depth = if aside.x + aside.y < 0.0 { FAR } else { -FAR };
        let (before, after) = (start.advanced(along, -FAR), end.advanced(along, FAR));
        points.extend([after, after.advanced(aside, depth), before.advanced(aside, depth), before]);
        Some(Self::Cut(points))
    }
}

/// The even-odd rule: a point is inside if the ray to its right crosses an odd number of edges.
pub(super) fn contains(polygon: &[Point], p: Point) -> bool {
    let edges = polygon.iter().zip(polygon.iter().cycle().skip(1));
    let crossings = edges.filter(|(a, b)| {
        (a.y <= p.y) != (b.y <= p.y) && p.x < a.x + (p.y - a.y) / (b.y - a.y) * (b.x - a.x)
    });
    crossings.count() % 2 == 1
}

/// Whether two lines cross, each given by its points.
pub(super) fn crosses(one: &[Point], other: &[Point]) -> bool {
    let separates = |line: &[Point], ends: &[Point]| {
        let normal = line[0].direction_to(line[1]).perpendicular();
        let is_left =
            |end: Point| (end.x - line[0].x) * normal.x + (end.y - line[0].y) * normal.y < 0.0;
        is_left(ends[0]) != is_left(ends[1])
    };
    one.windows(2).any(|first| {
        other.windows(2).any(|second| separates(first, second) && separates(second, first))
    })
}
