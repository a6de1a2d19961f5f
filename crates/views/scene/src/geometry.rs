//! Points and rectangles in CSS pixels, with y pointing down.
//!
//! Floats are allowed here, because geometry never affects the state or the digest of a run.

use serde::Serialize;

/// A position or a vector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Point {
    /// From the left edge.
    pub x: f64,
    /// From the top edge.
    pub y: f64,
}

impl Point {
    /// The point at `x`, `y`.
    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// The distance to `other`.
    pub fn distance(self, other: Self) -> f64 {
        let (x, y) = (other.x - self.x, other.y - self.y);
        (x * x + y * y).sqrt()
    }

    /// Interpolates linearly between this point and `other`.
    #[must_use]
    pub fn lerp(self, other: Self, fraction: f64) -> Self {
        self.offset((other.x - self.x) * fraction, (other.y - self.y) * fraction)
    }

    /// This point translated by an offset.
    #[must_use]
    pub fn offset(self, right: f64, down: f64) -> Self {
        Self::new(self.x + right, self.y + down)
    }

    /// This point translated by `distance` along a unit vector.
    #[must_use]
    pub fn advanced(self, direction: Self, distance: f64) -> Self {
        self.offset(direction.x * distance, direction.y * distance)
    }

    /// This vector rotated clockwise by 90°.
    #[must_use]
    pub fn perpendicular(self) -> Self {
        Self::new(-self.y, self.x)
    }

    /// The unit vector towards `other`. It points right if the points coincide.
    #[must_use]
    pub fn direction_to(self, other: Self) -> Self {
        let distance = self.distance(other);
        if distance < 1e-9 {
            return Self::new(1.0, 0.0);
        }
        Self::new((other.x - self.x) / distance, (other.y - self.y) / distance)
    }
}

/// An axis-aligned rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Rect {
    /// The left edge.
    pub x: f64,
    /// The top edge.
    pub y: f64,
    /// The width.
    pub width: f64,
    /// The height.
    pub height: f64,
}

impl Rect {
    /// The rectangle with its top left corner at `x`, `y`.
    pub const fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x, y, width, height }
    }

    /// The rectangle that extends by `half` from its centre in each direction.
    pub fn around(centre: Point, half: Point) -> Self {
        Self::new(centre.x - half.x, centre.y - half.y, half.x * 2.0, half.y * 2.0)
    }

    /// The square around a circle.
    pub fn square(centre: Point, radius: f64) -> Self {
        Self::around(centre, Point::new(radius, radius))
    }

    /// The smallest rectangle that encloses both.
    #[must_use]
    pub fn union(&self, other: &Self) -> Self {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        Self::new(x, y, self.right().max(other.right()) - x, self.bottom().max(other.bottom()) - y)
    }

    /// The right edge.
    pub fn right(&self) -> f64 {
        self.x + self.width
    }

    /// The bottom edge.
    pub fn bottom(&self) -> f64 {
        self.y + self.height
    }

    /// The centre.
    pub fn centre(&self) -> Point {
        Point::new(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    /// The corners, clockwise from the top left.
    pub fn corners(&self) -> [Point; 4] {
        let (right, bottom) = (self.right(), self.bottom());
        [(self.x, self.y), (right, self.y), (right, bottom), (self.x, bottom)]
            .map(|(x, y)| Point::new(x, y))
    }

    /// The rectangle translated by a vector.
    #[must_use]
    pub fn moved(&self, by: Point) -> Self {
        Self { x: self.x + by.x, y: self.y + by.y, ..*self }
    }

    /// The rectangle grown on all four sides.
    #[must_use]
    pub fn inflated(&self, by: f64) -> Self {
        Self::new(self.x - by, self.y - by, self.width + 2.0 * by, self.height + 2.0 * by)
    }

    /// Whether the interiors intersect. Sharing an edge does not count.
    pub fn overlaps(&self, other: &Self) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }

    /// Whether the point is inside.
    pub fn contains(&self, at: Point) -> bool {
        (self.x..self.right()).contains(&at.x) && (self.y..self.bottom()).contains(&at.y)
    }

    /// The distance to a point, which is 0 for one inside.
    pub fn distance(&self, at: Point) -> f64 {
        let x = clamp(at.x, self.x, self.right());
        let y = clamp(at.y, self.y, self.bottom());
        at.distance(Point::new(x, y))
    }

    /// Whether `other` is entirely inside.
    pub fn encloses(&self, other: &Self) -> bool {
        self.x <= other.x
            && other.right() <= self.right()
            && self.y <= other.y
            && other.bottom() <= self.bottom()
    }

    /// Whether the segment between two points passes through the interior.
    pub fn crosses(&self, from: Point, to: Point) -> bool {
        // Most lines are far from most boxes, and this test is faster than a division.
        if from.x.max(to.x) <= self.x
            || self.right() <= from.x.min(to.x)
            || from.y.max(to.y) <= self.y
            || self.bottom() <= from.y.min(to.y)
        {
            return false;
        }
        let (mut first, mut last) = (0.0_f64, 1.0_f64);
        for (start, end, low, high) in
            [(from.x, to.x, self.x, self.right()), (from.y, to.y, self.y, self.bottom())]
        {
            let step = end - start;
            if step.abs() < 1e-9 {
                if start <= low || high <= start {
                    return false;
                }
                continue;
            }
            let (enter, leave) = ((low - start) / step, (high - start) / step);
            first = first.max(enter.min(leave));
            last = last.min(enter.max(leave));
        }
        first < last
    }

    /// The point at which the ray from the centre towards `target` crosses the edge.
    pub fn edge_toward(&self, target: Point) -> Point {
        let centre = self.centre();
        let direction = centre.direction_to(target);
        let to_edge = |side: f64, step: f64| if step < 1e-9 { f64::MAX } else { side / 2.0 / step };
        let length =
            to_edge(self.width, direction.x.abs()).min(to_edge(self.height, direction.y.abs()));
        centre.offset(direction.x * length, direction.y * length)
    }
}

/// Converts a small count to a float.
pub fn to_f64(count: usize) -> f64 {
    f64::from(u32::try_from(count).unwrap_or(u32::MAX))
}

/// The fraction of the interval from `start_us` to `end_us` that has elapsed at `at_us`.
pub fn elapsed(start_us: u64, end_us: u64, at_us: u64) -> f64 {
    if end_us <= at_us {
        return 1.0;
    }
    let total = micros_to_f64(end_us.saturating_sub(start_us));
    let passed = micros_to_f64(at_us.saturating_sub(start_us));
    if total <= 0.0 { 0.0 } else { (passed / total).min(1.0) }
}

#[expect(clippy::cast_precision_loss, reason = "drawing needs no microsecond precision")]
fn micros_to_f64(duration_us: u64) -> f64 {
    duration_us as f64
}

/// Clamps a value to a range. The panic message of `f64::clamp` would link float formatting into
/// the page.
pub fn clamp(value: f64, min: f64, max: f64) -> f64 {
    if value < min {
        min
    } else if max < value {
        max
    } else {
        value
    }
}

/// Formats a coordinate with at most one decimal.
pub fn number(value: f64) -> String {
    decimal(value, 1)
}

/// Formats a number with at most `digits_max` decimals. It uses integers, because float formatting
/// would link ten times as much code into the page.
pub fn decimal(value: f64, digits_max: u32) -> String {
    let one = 10_i64.pow(digits_max);
    #[expect(clippy::cast_precision_loss, reason = "a power of ten below a million is exact")]
    let scaled = value * one as f64;
    #[expect(clippy::cast_possible_truncation, reason = "a stage is a few thousand pixels wide")]
    let scaled = scaled.round() as i64;
    let sign = if scaled < 0 { "-" } else { "" };
    let (whole, rest) =
        (scaled.unsigned_abs() / one.unsigned_abs(), scaled.unsigned_abs() % one.unsigned_abs());
    if rest == 0 {
        return format!("{sign}{whole}");
    }
    let digits = format!("{rest:0>width$}", width = digits_max as usize);
    format!("{sign}{whole}.{}", digits.trim_end_matches('0'))
}

/// The unit vector at an angle in radians, clockwise from the right. `f64::sin` would link
/// range-reduction tables into the page, and these angles are a few turns at most.
pub fn unit_vector(angle: f64) -> Point {
    Point::new(sine(angle + std::f64::consts::FRAC_PI_2), sine(angle))
}

/// The first ten terms of the Taylor series, accurate to eight decimals within half a turn.
fn sine(angle: f64) -> f64 {
    let turn = std::f64::consts::TAU;
    let angle = angle - (angle / turn).round() * turn;
    let (mut term, mut sum) = (angle, angle);
    for n in 1..10_i32 {
        let n = f64::from(2 * n);
        term *= -angle * angle / (n * (n + 1.0));
        sum += term;
    }
    sum
}

#[cfg(test)]
mod tests {
    use super::{Point, Rect, elapsed};

    #[test]
    fn touching_rects_do_not_overlap() {
        let first = Rect::new(0.0, 0.0, 10.0, 10.0);
        for (second, overlaps) in [
            (Rect::new(10.0, 0.0, 5.0, 5.0), false),
            (Rect::new(9.0, 9.0, 5.0, 5.0), true),
            (Rect::new(0.0, 11.0, 5.0, 5.0), false),
        ] {
            assert_eq!(first.overlaps(&second), overlaps, "{second:?}");
        }
    }

    #[test]
    fn segment_crosses_only_interior() {
        let area = Rect::new(10.0, 10.0, 10.0, 10.0);
        for (from, to, crosses) in [
            ((0.0, 15.0), (30.0, 15.0), true),
            ((0.0, 10.0), (30.0, 10.0), false),
            ((15.0, 0.0), (15.0, 9.0), false),
            ((12.0, 12.0), (13.0, 13.0), true),
            ((0.0, 0.0), (30.0, 30.0), true),
            ((0.0, 15.0), (15.0, 30.0), false),
            ((0.0, 30.0), (9.0, 0.0), false),
        ] {
            let (from, to) = (Point::new(from.0, from.1), Point::new(to.0, to.1));
            assert_eq!(area.crosses(from, to), crosses, "{from:?} {to:?}");
        }
    }

    #[test]
    fn edge_point_lies_on_boundary() {
        let card = Rect::new(0.0, 0.0, 20.0, 10.0);
        assert_eq!(card.edge_toward(Point::new(100.0, 5.0)), Point::new(20.0, 5.0));
        assert_eq!(card.edge_toward(Point::new(10.0, -100.0)), Point::new(10.0, 0.0));
    }

    #[test]
    fn elapsed_fraction_is_clamped() {
        for (start, end, at, expected) in [
            (10, 20, 5, 0.0),
            (10, 20, 15, 0.5),
            (10, 20, 20, 1.0),
            (10, 20, 99, 1.0),
            (10, 10, 10, 1.0),
            (20, 10, 5, 0.0),
        ] {
            assert!((elapsed(start, end, at) - expected).abs() < 1e-9, "{start} {end} {at}");
        }
    }

    #[test]
    fn unit_vector_matches_std() {
        for step in -100..=100_i32 {
            let angle = f64::from(step) * 0.1;
            let (actual, expected) =
                (super::unit_vector(angle), Point::new(angle.cos(), angle.sin()));
            assert!(actual.distance(expected) < 1e-6, "{angle}: {actual:?}, not {expected:?}");
        }
    }
}
