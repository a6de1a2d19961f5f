//! The marks that the whiteboard draws over the picture: rings, arrows, badges and words.

use render::layout::{Layout, Placement};
use render::measure::{self, Face};
use render::shapes::{self, number};
use scene::geometry::to_f64;
use scene::{Point, Rect};
use system_api::whiteboard::{NodeId, NodeSet};
use yew::{Html, classes, html};

/// The space between a line and a node, and the length of an arrow's head.
const GAP: f64 = 3.0;
const HEAD: f64 = 11.0;
/// The number of straight pieces in a line.
const PIECES: usize = 60;

/// The drawn nodes of a set.
pub(super) fn nodes(set: NodeSet, layout: &Layout) -> impl Iterator<Item = &Placement> + Clone {
    layout.placements.iter().filter(move |node| set.contains(NodeId(node.id)))
}

pub(super) fn translation(at: Point) -> String {
    format!("translate({} {})", number(at.x), number(at.y))
}

/// The way from one node to another, between their bodies.
pub(super) struct Line(Vec<Point>);

impl Line {
    /// It follows their link, which avoids other nodes. `None` if they are too close for an arrow.
    pub(super) fn between(from: &Placement, to: &Placement, layout: &Layout) -> Option<Self> {
        let route = layout.route(from.id, to.id);
        let point = |piece: usize| {
            let fraction = to_f64(piece) / to_f64(PIECES);
            match &route {
                Some(route) => route.pose(fraction).0,
                None => from.centre.lerp(to.centre, fraction),
            }
        };
        let is_clear = |node: &Placement, at: Point| {
            node.centre.distance(at) > shapes::outer_radius(node.radius) + GAP
        };
        let points = (0..=PIECES).map(point).filter(|at| is_clear(from, *at) && is_clear(to, *at));
        let points: Vec<Point> = points.collect();
        (points.len() > 2).then_some(Self(points))
    }

    /// The point after this many hundredths of the way.
    pub(super) fn at(&self, percent: usize) -> Point {
        self.0[self.index(percent)]
    }

    fn index(&self, percent: usize) -> usize {
        (self.0.len() - 1) * percent / 100
    }

    /// The line up to there, without a head.
    pub(super) fn part(&self, percent: usize, class: &'static str) -> Html {
        html! { <polyline {class} points={shapes::points(&self.0[..=self.index(percent)])} /> }
    }

    pub(super) fn arrow(&self, class: &'static str) -> Html {
        let tip = self.at(100);
        let mut shaft = self.0.clone();
        while shaft.len() > 1 && shaft[shaft.len() - 1].distance(tip) < HEAD {
            shaft.pop();
        }
        let direction = shaft[shaft.len() - 1].direction_to(tip);
        let base = tip.advanced(direction, -HEAD);
        shaft.push(base);
        let [left, right] =
            [-0.5, 0.5].map(|side| base.advanced(direction.perpendicular(), side * HEAD));
        html! {
            <g class={classes!("arrow", class)}>
                <polyline points={shapes::points(&shaft)} />
                <polygon points={shapes::points(&[left, tip, right])} />
            </g>
        }
    }
}

/// An arrow from each sender to each receiver.
pub(super) fn arrows(from: NodeSet, to: NodeSet, class: &'static str, layout: &Layout) -> Html {
    let mut arrows = Vec::new();
    for sender in nodes(from, layout) {
        for receiver in nodes(to, layout).filter(|receiver| receiver.id != sender.id) {
            arrows.extend(Line::between(sender, receiver, layout).map(|line| line.arrow(class)));
        }
    }
    arrows.into_iter().collect()
}

pub(super) fn ring(node: &Placement, class: &'static str, layout: &Layout) -> Html {
    // Beside a tree, a client is a wide card.
    let (area, corner) = match &layout.tree {
        Some(_) => render::spotlight::node_halo(layout, node),
        None => (node.bounds().inflated(1.0), node.bounds().width),
    };
    html! { <path class={classes!("ring", class)} d={shapes::box_path(area, corner)} /> }
}

/// What a badge says of its node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Badge {
    /// It could hear the move.
    Open,
    Heard,
    Refused,
}

/// A small disc on the upper right of a node.
pub(super) fn badge(node: &Placement, badge: Badge) -> Html {
    let (class, sign) = match badge {
        Badge::Open => ("is-open", ""),
        Badge::Heard => ("is-heard", "M-4.5 0 l3 3 l6 -6"),
        // A cross would be the sign of a crash.
        Badge::Refused => ("is-refused", "M-4.5 0 h9"),
    };
    let area = node.bounds();
    let inset = area.width * 0.14;
    let place = translation(Point::new(area.right() - inset, area.y + inset));
    html! {
        <g class={classes!("hearer", class)} transform={place}>
            <circle r="10" />
            <path d={sign} />
        </g>
    }
}

/// The area of a plate with this text.
fn plate_area(text: &str, centre: Point) -> Rect {
    Rect::around(centre, Point::new(measure::width(text, Face::Role) / 2.0 + 8.0, 10.0))
}

/// A few words on a plate.
pub(super) fn words(text: &str, centre: Point, class: &'static str) -> Html {
    html! {
        <g class={classes!("plate", class)} transform={translation(centre)}>
            <path d={shapes::box_path(plate_area(text, Point::default()), 10.0)} />
            <text y="4.5">{ text.to_owned() }</text>
        </g>
    }
}

/// The same next to a node, where it covers the least, and leaves room for the arrows of `senders`.
pub(super) fn note(
    text: &str,
    node: &Placement,
    class: &'static str,
    senders: NodeSet,
    layout: &Layout,
) -> Html {
    let label = node.label.bounds;
    let half_width = plate_area(text, node.centre).width / 2.0;
    let (down, across) = (node.radius + 8.0, node.radius + half_width);
    let places = [
        node.centre.offset(0.0, down),
        Point::new(label.centre().x, label.bottom() + 11.0),
        node.centre.offset(0.0, -down - 8.0),
        node.centre.offset(across, 0.0),
        node.centre.offset(-across, 0.0),
    ];
    let conflicts = |centre: &Point| {
        let area = plate_area(text, *centre);
        let covers = |other: &&Placement| {
            let covers_label = !other.label.lines.is_empty() && other.label.bounds.overlaps(&area);
            covers_label || other.id != node.id && other.bounds().overlaps(&area)
        };
        let covers_head = nodes(senders, layout).any(|sender| {
            let towards = node.centre.direction_to(sender.centre);
            area.inflated(HEAD).contains(node.centre.advanced(towards, node.radius + HEAD))
        });
        let covered = layout.placements.iter().filter(covers).count();
        (!layout.stage().encloses(&area), covered, covers_head)
    };
    words(text, places.into_iter().min_by_key(conflicts).unwrap_or(node.centre), class)
}
