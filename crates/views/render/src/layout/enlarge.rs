//! Enlarges the labels of the nodes that a caption is about, as far as the space around them allows.
//!
//! It is the last step of a layout, and moves nothing else. A run that plays has no spotlight, so
//! labels change their size only at a stop.

use scene::geometry::{Point, Rect};
use scene::{Prominence, Scene};

use super::{Label, Layout, Placement, Route, Traffic};

/// The factors that are tried. With the first, a label is a little larger than a caption.
const FACTORS: [f64; 6] = [1.75, 1.6, 1.45, 1.3, 1.2, 1.1];
/// More subjects than this are a group, and none of them is the point by itself.
const SINGLE_SUBJECTS_MAX: usize = 3;
/// The largest factor for the nodes of a group, and for a label that has only a role.
const MODEST_FACTOR: f64 = 1.3;
/// The distance that an enlarged label keeps from everything else.
const CLEARANCE: f64 = 3.0;

pub(super) fn subjects(scene: &Scene, layout: &mut Layout) {
    let is_subject = |index: &usize| {
        scene.spotlight.of_actor(layout.placements[*index].id) == Prominence::Highlighted
    };
    let subjects: Vec<usize> = (0..layout.placements.len()).filter(is_subject).collect();
    if subjects.is_empty() {
        return;
    }
    let is_group = SINGLE_SUBJECTS_MAX < subjects.len();
    let lines = lines(scene, layout);
    let messages = message_areas(scene, layout);
    for index in subjects {
        let node = &layout.placements[index];
        let own = [node.label.bounds, node.frame, node.bounds()];
        let others = layout.obstacles().filter(|area| !own.contains(area));
        let mut obstacles: Vec<Rect> = others.chain(messages.iter().copied()).collect();
        // A label keeps off its own body, unless it begins inside those bounds, as in a tree or a box.
        let body = node.bounds().inflated(-CLEARANCE);
        if !node.label.bounds.inflated(CLEARANCE).overlaps(&body) {
            obstacles.push(body);
        }
        // The label of a box stays in it.
        let room = if node.is_framed { node.frame } else { layout.stage() };
        let is_free = |area: Rect| {
            let area = area.inflated(CLEARANCE);
            room.encloses(&area)
                && !obstacles.iter().any(|obstacle| obstacle.overlaps(&area))
                && !lines.iter().any(|line| line.crosses(&area))
        };
        // A role alone is seldom the point. On a zoomed stage, text has already grown.
        let factor_max = if is_group || node.label.lines.len() < 2 {
            MODEST_FACTOR
        } else {
            FACTORS[0] / layout.zoom.max(1.0).sqrt()
        };
        let factors = FACTORS.into_iter().filter(|factor| *factor <= factor_max);
        let mut scalings = factors.flat_map(|factor| Scaling::all(node, factor));
        if let Some(scaling) = scalings.find(|scaling| is_free(scaling.rect(node.label.bounds))) {
            let node = &mut layout.placements[index];
            scaling.apply(&mut node.label);
            node.frame = node.frame.union(&node.label.bounds);
        }
    }
}

/// The links, and the lines of a tree.
fn lines(scene: &Scene, layout: &Layout) -> Vec<Route> {
    let links = layout.connections(scene).into_iter();
    let links = links.filter_map(|link| Some(layout.route(link.from, link.to)?.into_owned()));
    let of_tree = layout.tree.iter().flat_map(|tree| &tree.lines);
    links.chain(of_tree.map(|line| line.route.clone())).collect()
}

/// The dots and the pills. They keep their room, so that no message loses its label.
fn message_areas(scene: &Scene, layout: &Layout) -> Vec<Rect> {
    let traffic = Traffic::from_scene(scene, layout);
    let dots = traffic.markers().iter().map(|dot| Rect::square(dot.pose.point, dot.radius));
    dots.chain(traffic.pills().iter().map(|pill| pill.area)).collect()
}

/// An enlargement that leaves one point in its place.
#[derive(Clone, Copy)]
struct Scaling {
    origin: Point,
    factor: f64,
}

impl Scaling {
    /// The ways to enlarge a label, best first. The best keeps the side that faces the node.
    fn all(node: &Placement, factor: f64) -> impl Iterator<Item = Self> + use<> {
        let bounds = node.label.bounds;
        let origins = |node: f64, start: f64, end: f64| {
            let middle = start.midpoint(end);
            if node < start {
                [start; 3]
            } else if end < node {
                [end; 3]
            } else {
                [middle, start, end]
            }
        };
        let xs = origins(node.centre.x, bounds.x, bounds.right());
        let ys = origins(node.centre.y, bounds.y, bounds.bottom());
        xs.into_iter().flat_map(move |x| ys.map(|y| Self { origin: Point::new(x, y), factor }))
    }

    fn point(self, at: Point) -> Point {
        self.origin.lerp(at, self.factor)
    }

    fn rect(self, area: Rect) -> Rect {
        let corner = self.point(Point::new(area.x, area.y));
        Rect::new(corner.x, corner.y, area.width * self.factor, area.height * self.factor)
    }

    fn apply(self, label: &mut Label) {
        label.bounds = self.rect(label.bounds);
        for line in &mut label.lines {
            line.at = self.point(line.at);
            line.area = self.rect(line.area);
            line.size *= self.factor;
        }
        for pip in &mut label.pips {
            pip.centre = self.point(pip.centre);
            pip.radius *= self.factor;
        }
        for bar in &mut label.bars {
            bar.track = self.rect(bar.track);
        }
        if let Some(gauge) = &mut label.gauge {
            gauge.at = self.point(gauge.at);
            gauge.track = self.rect(gauge.track);
        }
    }
}

#[cfg(test)]
mod tests {
    use scene::{StateLine, Subject};

    use crate::layout::arrange;
    use crate::layout::tests::scene;

    #[test]
    fn only_the_label_of_a_subject_grows() {
        let mut scene = scene(3, 1);
        scene.actors[3].state = vec![StateLine::plain("read x: A")];
        scene.actors[3].tally = None;
        let before = arrange(&scene, 948.0, 430.0);
        scene.spotlight.subjects.push(Subject::Actor(3));
        let after = arrange(&scene, 948.0, 430.0);

        assert_eq!(after.placements[..3], before.placements[..3]);
        assert_eq!(after.placements[3].centre, before.placements[3].centre);
        let [small, large] =
            [&before, &after].map(|layout| layout.placements[3].label.lines[1].size);
        assert!(1.4 * small < large, "{small} became {large}");
    }
}
