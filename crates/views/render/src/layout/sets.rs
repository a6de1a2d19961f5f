//! The outline around each named set of nodes, and the place of its title.

use std::f64::consts::TAU;

use scene::geometry::{Point, Rect, clamp, to_f64, unit_vector};
use scene::{ActorSet, Scene, Tone};

use super::{Layout, Placement};
use crate::measure::{self, Face};
use crate::shapes;

/// The number of corners of the outline around one node.
const CORNERS: usize = 36;
/// The distance from a node to the first outline, and from one outline to the next.
const GAP: f64 = 5.0;
const TITLE_HEIGHT: f64 = 22.0;
const TITLE_PADDING: f64 = 8.0;
/// The spacing of the places that are tried for a title.
const TITLE_STEP: f64 = 12.0;
/// A title goes this much farther from its set to keep off a link.
const LINK_PENALTY: f64 = 40.0;
/// More than any distance, so that a title covers something only if no place is free.
const COVER_PENALTY: f64 = 1_000.0;

/// A named set of nodes, as it is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct SetOutline {
    /// The value of the SVG attribute `points`, for each closed line.
    pub loops: Vec<String>,
    /// See [`ActorSet::tone`].
    pub tone: Tone,
    /// See [`ActorSet::dashes`].
    pub dashes: &'static str,
    /// The name and the tally.
    pub title: String,
    /// The box of the title. It has the line of the outline, so it also serves as its legend.
    pub title_area: Rect,
}

impl SetOutline {
    /// The font of the title.
    pub const FACE: Face = Face::Role;

    /// The middle of the title's baseline.
    pub fn baseline(&self) -> Point {
        self.title_area.centre().offset(0.0, Self::FACE.size() * 0.35)
    }
}

/// Adds the sets to a layout, one at a time, so that each title avoids the earlier ones.
pub(super) fn add(scene: &Scene, layout: &mut Layout) {
    for set in &scene.sets {
        let outline = outline(scene, set, layout);
        layout.sets.extend(outline);
    }
}

fn outline(scene: &Scene, set: &ActorSet, layout: &Layout) -> Option<SetOutline> {
    let (members, others): (Vec<&Placement>, Vec<&Placement>) =
        layout.placements.iter().partition(|node| set.members.contains(&node.id));
    let first = members.first()?;
    let gap = GAP * to_f64(set.style + 1);
    let around_all = hull(&members, gap);
    let is_divided = members.iter().any(|node| scene.partition.separates(first.id, node.id));
    // One line around all must neither cross a wall nor seem to include another node.
    let loops = if is_divided || others.iter().any(|node| intrudes(node, &around_all)) {
        members.iter().map(|node| hull(&[node], gap)).collect()
    } else {
        vec![around_all]
    };
    let room = layout.stage().width - 2.0 * (TITLE_PADDING + GAP);
    let title = measure::fit(&set.title(), SetOutline::FACE, room);
    Some(SetOutline {
        title_area: title_area(&title, &loops[0], scene, layout),
        loops: loops.iter().map(|corners| shapes::points(corners)).collect(),
        tone: set.tone(),
        dashes: set.dashes(),
        title,
    })
}

fn dot(a: Point, b: Point) -> f64 {
    a.x * b.x + a.y * b.y
}

/// The corners of a band that is stretched around these nodes, clockwise. In each direction it
/// touches the node that reaches farthest.
fn hull(nodes: &[&Placement], gap: f64) -> Vec<Point> {
    let corner = |index: usize| {
        // Half a step keeps the directions off the axes, along which nodes often tie.
        let direction = unit_vector((to_f64(index) + 0.5) * TAU / to_f64(CORNERS));
        let edges = nodes.iter().map(|node| node.centre.advanced(direction, node.radius + gap));
        edges.reduce(|a, b| if dot(a, direction) < dot(b, direction) { b } else { a })
    };
    (0..CORNERS).filter_map(corner).collect()
}

fn edges(corners: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    corners.iter().copied().zip(corners.iter().copied().cycle().skip(1))
}

/// The unit vector that points out of a clockwise hull at this edge.
fn outward((from, to): (Point, Point)) -> Point {
    let along = from.direction_to(to);
    Point::new(along.y, -along.x)
}

/// Whether a hull covers more than the rim of a node.
fn intrudes(node: &Placement, hull: &[Point]) -> bool {
    edges(hull).all(|edge| {
        let outside = dot(node.centre, outward(edge)) - dot(edge.0, outward(edge));
        outside < node.radius / 2.0
    })
}

/// The free place that is nearest to the outside of the hull's longest edge, or else the one that
/// covers least.
fn title_area(title: &str, hull: &[Point], scene: &Scene, layout: &Layout) -> Rect {
    let width = measure::width(title, SetOutline::FACE) + 2.0 * TITLE_PADDING;
    let half = Point::new(width / 2.0, TITLE_HEIGHT / 2.0);
    let stage = layout.stage();
    let on_stage = |at: Point| {
        let margin = half.offset(GAP, GAP);
        let x = clamp(at.x, margin.x, stage.width - margin.x);
        let y = clamp(at.y, margin.y, stage.height - margin.y);
        Rect::around(Point::new(x, y), half)
    };
    let target = title_target(hull, half, stage.centre());
    let obstacles: Vec<Rect> = layout.obstacles().map(|area| area.inflated(3.0)).collect();
    let links: Vec<(Point, Point)> =
        scene.channels.iter().filter_map(|(from, to)| layout.line(*from, *to)).collect();

    let mut best = (f64::INFINITY, on_stage(target));
    for offset in offsets() {
        let area = on_stage(target.offset(offset.x, offset.y));
        let distance = area.centre().distance(target);
        if best.0 <= distance {
            continue;
        }
        let covered: f64 = obstacles.iter().map(|obstacle| overlap(obstacle, &area)).sum();
        let mut lines = links.iter().copied().chain(edges(hull));
        let crosses = lines.any(|(from, to)| area.crosses(from, to));
        let mut cost = if crosses { distance + LINK_PENALTY } else { distance };
        if 0.0 < covered {
            cost += COVER_PENALTY + covered;
        }
        if cost < best.0 {
            best = (cost, area);
        }
    }
    best.1
}

/// The area that two boxes share.
fn overlap(a: &Rect, b: &Rect) -> f64 {
    let width = a.right().min(b.right()) - a.x.max(b.x);
    let height = a.bottom().min(b.bottom()) - a.y.max(b.y);
    width.max(0.0) * height.max(0.0)
}

/// Where a title would just touch the hull: at a long edge, on the side away from the other nodes.
fn title_target(hull: &[Point], half: Point, middle: Point) -> Point {
    let worth =
        |(from, to): (Point, Point)| from.distance(to) + from.lerp(to, 0.5).distance(middle) / 2.0;
    let edge = edges(hull).reduce(|a, b| if worth(a) < worth(b) { b } else { a });
    let edge = edge.expect("a hull has corners");
    let out = outward(edge);
    edge.0.lerp(edge.1, 0.5).advanced(out, half.x * out.x.abs() + half.y * out.y.abs() + GAP)
}

/// No offset, which is usually the best, and then a grid around it.
fn offsets() -> impl Iterator<Item = Point> {
    let steps = || (-16..=16).map(|step| f64::from(step) * TITLE_STEP);
    let grid = steps().flat_map(move |x| steps().map(move |y| Point::new(x, y)));
    std::iter::once(Point::default()).chain(grid)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::arrange;
    use crate::layout::tests::scene;

    fn with_sets(servers: u8, sets: &[&[u8]]) -> Scene {
        let set = |(style, members): (usize, &&[u8])| ActorSet {
            name: "the write reached".to_owned(),
            members: members.to_vec(),
            of: servers.into(),
            need: None,
            style,
        };
        let mut scene = scene(servers, 2);
        for actor in &mut scene.actors {
            (actor.state, actor.tally) = Default::default();
        }
        Scene { sets: sets.iter().enumerate().map(set).collect(), ..scene }
    }

    #[test]
    fn titles_stay_on_stage_and_cover_nothing() {
        for (width, height) in [(1280.0, 560.0), (640.0, 400.0), (360.0, 480.0)] {
            for scene in [with_sets(3, &[&[0, 1], &[1, 2]]), with_sets(5, &[&[0, 2, 3], &[4]])] {
                let layout = arrange(&scene, width, height);
                assert_eq!(layout.sets.len(), 2);
                for set in &layout.sets {
                    let covered = layout.obstacles().filter(|area| area.overlaps(&set.title_area));
                    assert_eq!(covered.collect::<Vec<_>>(), [set.title_area], "{width}");
                    assert!(layout.stage().inflated(0.01).encloses(&set.title_area), "{width}");
                }
            }
        }
    }

    #[test]
    fn outline_splits_only_around_a_stranger() {
        // A large cluster stands in rows, so the second server is between the first and the third.
        for (servers, members, loops) in [(3, [0, 2], 1), (25, [0, 1], 1), (25, [0, 2], 2)] {
            let layout = arrange(&with_sets(servers, &[&members]), 1280.0, 560.0);
            assert_eq!(layout.sets[0].loops.len(), loops, "{members:?} of {servers}");
        }
    }
}
