//! Enlarges the facts that a caption is about, as far as the space around them allows: lines in the
//! labels of nodes, and the card of a key.
//!
//! It is the last step of a layout, and moves nothing else. Labels grow only at a stop that an
//! author has written. In free play they all keep one size.

use scene::geometry::{Point, Rect};
use scene::{Actor, Lifecycle, Prominence, Scene, Shape, Tone};

use super::tree::TreeCard;
use super::{Emphasis, Label, LabelLine, Layout, Placement, Route, Traffic};

/// The factors that are tried. With the first, a label is a little larger than a caption.
const FACTORS: [f64; 6] = [1.75, 1.6, 1.45, 1.3, 1.2, 1.1];
/// More subjects than this are a group, and none of them is the point by itself.
const SINGLE_SUBJECTS_MAX: usize = 3;
/// The largest factor for the nodes of a group, and for a label that has only a role.
const MODEST_FACTOR: f64 = 1.3;
/// The distance that an enlarged label keeps from everything else.
const CLEARANCE: f64 = 3.0;

pub(super) fn subjects(scene: &Scene, layout: &mut Layout) {
    if scene.spotlight.is_written {
        key_card(scene, layout);
        labels(scene, layout);
    }
}

fn labels(scene: &Scene, layout: &mut Layout) {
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
        let Some(actor) = scene.actor(node.id) else { continue };
        let rows = rows_to_enlarge(&node.label, actor, scene);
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
        let mut enlarged = factors.map(|factor| enlarged(&node.label, &rows, factor));
        let placed = enlarged.find_map(|label| {
            let place = places(node, label.bounds).find(|place| is_free(*place))?;
            Some(moved(label, place))
        });
        if let Some(label) = placed {
            let node = &mut layout.placements[index];
            node.frame = node.frame.union(&label.bounds);
            node.label = label;
        }
    }
}

/// The areas of the lines that the caption names. If it names none, it is about the state of the node,
/// unless that has a fault or only a role. What is wrong always grows.
fn rows_to_enlarge(label: &Label, actor: &Actor, scene: &Scene) -> Vec<Rect> {
    // A long text is wrapped, and an alert may have a cross before it.
    let shows =
        |line: &LabelLine, text: &str| text.contains(&line.text) || line.text.ends_with(text);
    let facts = actor.facts();
    let is_fact = |line: &LabelLine| facts.iter().any(|fact| shows(line, fact));
    let named = scene.spotlight.facts.iter().filter(|(id, _)| *id == actor.id);
    let named: Vec<&String> = named.map(|(_, text)| text).collect();
    let is_about_role = named.contains(&&actor.role)
        || actor.lifecycle != Lifecycle::Up
        || actor.shape == Shape::Spiked
        || !label.lines.iter().any(is_fact);
    let grows = |line: &&LabelLine| {
        if matches!(line.emphasis, Emphasis::Alert | Emphasis::Filled(Tone::Bad)) {
            true
        } else if !is_fact(line) {
            is_about_role
        } else if named.is_empty() {
            !actor.lifecycle.is_down()
        } else {
            named.iter().any(|fact| shows(line, fact))
        }
    };
    let mut rows: Vec<Rect> = label.lines.iter().filter(grows).map(|line| line.area).collect();
    // The names of a list share a row.
    rows.dedup_by(|next, row| next.centre().y < row.bottom());
    rows
}

/// Enlarges the card of a key in the spotlight. It grows away from the clients.
fn key_card(scene: &Scene, layout: &mut Layout) {
    let Some(tree) = &layout.tree else { return };
    let is_subject = |card: &TreeCard| card.prominence == Prominence::Highlighted;
    let subjects = (0..tree.cards.len()).filter(|index| is_subject(&tree.cards[*index]));
    // Of several, the one that has room would seem to matter more.
    let [index] = subjects.collect::<Vec<_>>()[..] else { return };
    let bounds = tree.cards[index].bounds;
    let origin = Point::new(bounds.centre().x, bounds.bottom());
    // It may cover the ends of its own lines, but nothing of the others.
    let of_tree = tree.lines.iter().map(|line| line.route.clone());
    let of_others = of_tree.filter(|route| !route.crosses(&bounds.inflated(CLEARANCE)));
    let lines: Vec<Route> = links(scene, layout).chain(of_others).collect();
    let mut scalings = FACTORS.into_iter().map(|factor| Scaling { origin, factor });
    let free = scalings.find(|scaling| {
        let area = scaling.rect(bounds).inflated(CLEARANCE);
        let mut others = layout.obstacles().filter(|other| *other != bounds);
        layout.stage().encloses(&area)
            && !others.any(|other| other.overlaps(&area))
            && !lines.iter().any(|line| line.crosses(&area))
    });
    let (Some(scaling), Some(tree)) = (free, &mut layout.tree) else { return };
    let card = &mut tree.cards[index];
    card.bounds = scaling.rect(bounds);
    // The content of a card is placed from its centre.
    let inner = Scaling { origin: Point::default(), ..scaling };
    for text in &mut card.texts {
        text.at = inner.point(text.at);
        text.size *= inner.factor;
    }
    if let Some(gauge) = &mut card.gauge {
        gauge.at = inner.point(gauge.at);
        gauge.track = inner.rect(gauge.track);
        gauge.size *= inner.factor;
    }
}

/// The links, and the lines of a tree.
fn lines(scene: &Scene, layout: &Layout) -> Vec<Route> {
    let of_tree = layout.tree.iter().flat_map(|tree| &tree.lines);
    links(scene, layout).chain(of_tree.map(|line| line.route.clone())).collect()
}

fn links(scene: &Scene, layout: &Layout) -> impl Iterator<Item = Route> {
    let links = layout.connections(scene).into_iter();
    links.filter_map(|link| Some(layout.route(link.from, link.to)?.into_owned()))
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
    fn point(self, at: Point) -> Point {
        self.origin.lerp(at, self.factor)
    }

    fn rect(self, area: Rect) -> Rect {
        let corner = self.point(Point::new(area.x, area.y));
        Rect::new(corner.x, corner.y, area.width * self.factor, area.height * self.factor)
    }
}

/// The label with these rows enlarged. They keep their alignment, and push the rows below them down.
fn enlarged(label: &Label, rows: &[Rect], factor: f64) -> Label {
    let mut label = label.clone();
    let x = alignment_x(&label);
    // From the bottom, so that the other rows are still in their places.
    for row in rows.iter().rev() {
        let scaling = Scaling { origin: Point::new(x, row.y), factor };
        let is_in_row = |y: f64| (row.y..row.bottom()).contains(&y);
        let growth = row.height * (factor - 1.0);
        shift(&mut label, Point::new(0.0, growth), row.bottom());
        label.bounds.height += growth;
        for line in label.lines.iter_mut().filter(|line| is_in_row(line.area.centre().y)) {
            line.at = scaling.point(line.at);
            line.area = scaling.rect(line.area);
            line.size *= factor;
            label.bounds = label.bounds.union(&line.area);
        }
        for pip in label.pips.iter_mut().filter(|pip| is_in_row(pip.centre.y)) {
            pip.centre = scaling.point(pip.centre);
            pip.radius *= factor;
            label.bounds = label.bounds.union(&Rect::square(pip.centre, pip.radius));
        }
        for bar in label.bars.iter_mut().filter(|bar| is_in_row(bar.track.centre().y)) {
            bar.track = scaling.rect(bar.track);
            label.bounds = label.bounds.union(&bar.track);
        }
    }
    label
}

/// The left edge, the middle or the right edge of a label: the one at which its lines are aligned.
fn alignment_x(label: &Label) -> f64 {
    let bounds = label.bounds;
    let areas = || label.lines.iter().map(|line| line.area);
    let narrower = areas().find(|area| area.width + 1.0 < bounds.width);
    match narrower {
        Some(area) if area.x < bounds.x + 0.25 => bounds.x,
        Some(area) if bounds.right() < area.right() + 0.25 => bounds.right(),
        Some(_) | None => bounds.centre().x,
    }
}

/// The places for an enlarged label of this size, best first. The best keeps the side that faces the
/// node.
fn places(node: &Placement, size: Rect) -> impl Iterator<Item = Rect> + use<> {
    let bounds = node.label.bounds;
    let starts = |node: f64, start: f64, end: f64, length: f64| {
        if node < start {
            [start; 3]
        } else if end < node {
            [end - length; 3]
        } else {
            [start.midpoint(end - length), start, end - length]
        }
    };
    let xs = starts(node.centre.x, bounds.x, bounds.right(), size.width);
    let ys = starts(node.centre.y, bounds.y, bounds.bottom(), size.height);
    xs.into_iter().flat_map(move |x| ys.map(|y| Rect { x, y, ..size }))
}

fn moved(mut label: Label, place: Rect) -> Label {
    let by = Point::new(place.x - label.bounds.x, place.y - label.bounds.y);
    shift(&mut label, by, f64::MIN);
    Label { bounds: place, ..label }
}

/// Moves all parts of a label that are below `top`.
fn shift(label: &mut Label, by: Point, top: f64) {
    for line in label.lines.iter_mut().filter(|line| top <= line.area.centre().y) {
        line.at = line.at.offset(by.x, by.y);
        line.area = line.area.moved(by);
    }
    for pip in label.pips.iter_mut().filter(|pip| top <= pip.centre.y) {
        pip.centre = pip.centre.offset(by.x, by.y);
    }
    for bar in label.bars.iter_mut().filter(|bar| top <= bar.track.centre().y) {
        bar.track = bar.track.moved(by);
    }
    if let Some(gauge) = label.gauge.as_mut().filter(|gauge| top <= gauge.track.centre().y) {
        gauge.at = gauge.at.offset(by.x, by.y);
        gauge.track = gauge.track.moved(by);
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
        assert_eq!(arrange(&scene, 948.0, 430.0).placements, before.placements, "in free play");
        scene.spotlight.is_written = true;
        let after = arrange(&scene, 948.0, 430.0);

        assert_eq!(after.placements[..3], before.placements[..3]);
        assert_eq!(after.placements[3].centre, before.placements[3].centre);
        let [small, large] =
            [&before, &after].map(|layout| layout.placements[3].label.lines[1].size);
        assert!(1.4 * small < large, "{small} became {large}");
    }

    #[test]
    fn named_fact_grows_and_the_rest_makes_room() {
        let mut scene = scene(3, 1);
        scene.actors[3].state = ["revision 1", "not a member"].map(StateLine::plain).into();
        scene.actors[3].tally = None;
        let before = arrange(&scene, 948.0, 430.0).placements.swap_remove(3).label;
        scene.spotlight.subjects.push(Subject::Actor(3));
        scene.spotlight.is_written = true;
        let role = scene.actors[3].role.as_str().to_owned();
        for (named, expected) in [
            (None, [false, true, true]),
            (Some("revision 1"), [false, true, false]),
            (Some(&*role), [true, false, false]),
        ] {
            scene.spotlight.facts = named.map(|text| (3, text.to_owned())).into_iter().collect();
            let lines = arrange(&scene, 948.0, 430.0).placements.swap_remove(3).label.lines;
            let grown = lines.iter().zip(&before.lines).map(|(new, old)| old.size < new.size);
            assert_eq!(grown.collect::<Vec<_>>(), expected, "{named:?}");
            assert!(lines.windows(2).all(|pair| pair[0].area.bottom() <= pair[1].area.y));
        }
    }
}
