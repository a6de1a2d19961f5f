//! The proportions of a node, and paths as SVG attribute values.

use std::f64::consts::{FRAC_PI_2, TAU};
use std::fmt::Write as _;

use scene::geometry::{Point, Rect, clamp, elapsed, to_f64, unit_vector};
pub use scene::geometry::{decimal, number};
use scene::{Shape, TimerArc};

use crate::measure::{self, Face};

/// The smallest font size on the stage, before the layout's zoom.
pub const SIZE_MIN: f64 = 12.0;
/// The radius of a message that has a tag.
pub const DOT_RADIUS: f64 = 6.0;
/// The radius of a message without a tag, such as a heartbeat.
pub const FAINT_RADIUS: f64 = 4.0;
/// The opacity of such a message.
pub const FAINT_OPACITY: f64 = 0.7;

/// A smaller node has no timer.
pub const TIMER_RADIUS_MIN: f64 = 12.0;

/// The box around the screen of a client, down to its base.
pub fn client_box(centre: Point, radius: f64) -> Rect {
    Rect::around(centre, Point::new(radius * 0.95, radius * 0.74))
}

/// The middle of the text in a body. The screen of a laptop is above its base, and the side of a
/// cylinder below its lid.
pub fn text_centre(shape: Shape, centre: Point, radius: f64) -> Point {
    match shape {
        Shape::Server => centre,
        Shape::Client => centre.offset(0.0, -0.06 * radius),
        Shape::Storage => centre.offset(0.0, 0.26 * radius),
    }
}

/// The radius of a node's timer arc.
pub fn arc_radius(radius: f64) -> f64 {
    radius + clamp(radius * 0.18, 4.0, 7.0)
}

/// The stroke width of a timer arc.
pub fn arc_width(radius: f64) -> f64 {
    clamp(radius * 0.1, 2.5, 3.6)
}

/// The radius of a node including its timer arc.
pub fn outer_radius(radius: f64) -> f64 {
    if radius < TIMER_RADIUS_MIN {
        return radius + 1.0;
    }
    arc_radius(radius) + arc_width(radius) / 2.0
}

/// The baselines and the sizes of a node's name and of the mark below it.
pub fn name_and_mark(centre: Point, radius: f64) -> [(Point, f64); 2] {
    let (name, mark) = ((radius * 0.56).max(SIZE_MIN + 1.0), (radius * 0.36).max(SIZE_MIN));
    let baseline = centre.offset(0.0, (name * 0.72 - mark * 1.15) / 2.0 - 0.02 * radius);
    [(baseline, name), (baseline.offset(0.0, mark * 1.15), mark)]
}

/// The baseline and the size of a name that has no mark below it.
pub fn centred_name(name: &str, centre: Point, radius: f64) -> (Point, f64) {
    let size =
        clamp((radius * 0.62).min(radius * 2.7 / to_f64(name.chars().count())), SIZE_MIN, 22.0);
    (centre.offset(0.0, size * 0.33), size)
}

/// The baseline and the size of a value, which is as large as its body allows.
pub fn centred_value(value: &str, centre: Point, radius: f64) -> (Point, f64) {
    let width_per_size = measure::width(value, Face::Headline) / Face::Headline.size();
    let size = clamp(radius * 1.55 / width_per_size, SIZE_MIN, (radius * 1.1).max(SIZE_MIN));
    (centre.offset(0.0, size * 0.36), size)
}

/// The SVG path of a box with round corners.
pub fn box_path(area: Rect, corner: f64) -> String {
    let corner = corner.min(area.width / 2.0).min(area.height / 2.0);
    let [x, y, across, down, r] =
        [area.x + corner, area.y, area.width - 2.0 * corner, area.height - 2.0 * corner, corner]
            .map(number);
    let arc = format!("a{r} {r} 0 0 1");
    format!(
        "M{x} {y}h{across}{arc} {r} {r}v{down}{arc} -{r} {r}h-{across}{arc} -{r} -{r}v-{down}{arc} {r} -{r}z"
    )
}

/// The SVG path of a tinted area: a polygon with round corners.
pub fn polygon_path(corners: &[Point]) -> String {
    let (mut path, count) = (String::new(), corners.len());
    for (index, corner) in corners.iter().enumerate() {
        let toward = |other: Point| {
            corner.advanced(corner.direction_to(other), (corner.distance(other) / 2.0).min(18.0))
        };
        let before = toward(corners[(index + count - 1) % count]);
        let after = toward(corners[(index + 1) % count]);
        let [before, corner, after] =
            [before, *corner, after].map(|at| format!("{} {}", number(at.x), number(at.y)));
        let command = if index == 0 { 'M' } else { 'L' };
        write!(path, "{command}{before}Q{corner} {after}").expect("a string accepts any text");
    }
    path + "z"
}

/// The SVG path of a diagonal cross.
pub fn cross_path(at: Point, size: f64) -> String {
    let [x, y, side] = [at.x - size, at.y - size, 2.0 * size].map(number);
    format!("M{x} {y}l{side} {side}m0 -{side}l-{side} {side}")
}

/// The SVG path of a clockwise arc from the top. A fraction of 1 is the whole circle, and 0 is
/// empty.
pub fn arc_path(centre: Point, radius: f64, fraction: f64) -> String {
    if fraction.is_nan() || fraction <= 0.0 {
        return String::new();
    }
    // SVG omits an arc whose ends coincide, and misplaces one whose ends nearly do. Round line caps
    // close the remaining gap.
    let drawn = fraction.min(0.99);
    let start = at_angle(centre, radius, -FRAC_PI_2);
    let end = at_angle(centre, radius, drawn * TAU - FRAC_PI_2);
    let large = u8::from(0.5 < drawn);
    let [x1, y1, x2, y2] = [start.x, start.y, end.x, end.y].map(|it| decimal(it, 3));
    format!("M{x1} {y1}A{radius} {radius} 0 {large} 1 {x2} {y2}", radius = number(radius))
}

/// The fraction of a full circle that a timer has left.
pub fn remaining(timer: &TimerArc, at_us: u64) -> f64 {
    elapsed(0, timer.full_us, timer.due_us.saturating_sub(at_us))
}

fn at_angle(centre: Point, radius: f64, angle: f64) -> Point {
    let direction = unit_vector(angle);
    centre.offset(radius * direction.x, radius * direction.y)
}

/// Formats points for the SVG attribute `points`.
pub fn points(corners: &[Point]) -> String {
    let corners: Vec<String> =
        corners.iter().map(|at| format!("{},{}", number(at.x), number(at.y))).collect();
    corners.join(" ")
}

#[cfg(test)]
mod tests {
    use scene::TimerArc;
    use scene::geometry::Point;

    use super::{arc_path, arc_radius, arc_width, remaining};

    const CENTRE: Point = Point::new(100.0, 50.0);

    #[test]
    fn arc_runs_clockwise_from_top() {
        for (fraction, path) in [
            (0.0, ""),
            (f64::NAN, ""),
            (0.25, "M100 40A10 10 0 0 1 110 50"),
            (0.75, "M100 40A10 10 0 1 1 90 50"),
            (1.0, "M100 40A10 10 0 1 1 99.372 40.02"),
        ] {
            assert_eq!(arc_path(CENTRE, 10.0, fraction), path, "{fraction}");
        }
    }

    #[test]
    fn timer_drains_to_zero() {
        let timer = TimerArc { name: "election".into(), armed_us: 100, due_us: 300, full_us: 200 };
        for (at_us, left) in [(0, 1.0), (100, 1.0), (150, 0.75), (300, 0.0), (999, 0.0)] {
            assert!((remaining(&timer, at_us) - left).abs() < 1e-9, "{at_us}");
        }
    }

    #[test]
    fn outline_stays_inside_timer_arc() {
        let stroke = 3.0;
        for radius in [10.0, 15.0, 22.0, 31.0] {
            let timer = arc_radius(radius) - arc_width(radius) / 2.0;
            assert!(radius + stroke / 2.0 < timer, "{radius}");
        }
    }
}
