//! Backlog counters: the number of messages that are not drawn, shown beside their receiver.
//!
//! Invariant: a counter stays on the stage, and covers no node, label or other counter. Its
//! position does not depend on moving messages.

use std::borrow::Cow;

use scene::geometry::{Point, Rect};
use scene::{Actor, Backlog, Delivery, Scene};

use super::{Layout, Route};
use crate::measure::{self, Face};
use crate::shapes::DOT_RADIUS;

const HEIGHT: f64 = 20.0;
/// The padding on each side of the text.
const PADDING: f64 = 7.0;
/// The distance that a counter keeps from everything else.
const CLEARANCE: f64 = 3.0;
/// The spacing of the grid of candidate positions.
const PITCH: f64 = 12.0;
/// The search radius in grid rings: the maximum, and the limit for a position that covers no queue.
const RINGS_MAX: i32 = 40;
const RINGS_NEAR: i32 = 12;

/// The number of messages to one node that are not drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct Counter {
    /// The text: `+1200 queued for s3`.
    pub text: String,
    /// The bounding box.
    pub area: Rect,
}

impl Counter {
    /// The font.
    pub const FACE: Face = Face::Text;
    /// The corner radius. Message labels have fully rounded ends instead.
    pub const CORNER: f64 = 4.0;

    /// The midpoint of the text's baseline.
    pub fn baseline(&self) -> Point {
        self.area.centre().offset(0.0, Self::FACE.size() * 0.35)
    }
}

/// Positions the counters. One is omitted only if even its number fits nowhere.
pub(super) fn lay_out(scene: &Scene, layout: &Layout) -> Vec<Counter> {
    if scene.backlogs.is_empty() {
        return Vec::new();
    }
    let stationary = scene.packets.iter().filter(|packet| !packet.delivery.is_moving());
    let dots = stationary.filter_map(|packet| layout.packet(packet, scene.at_us));
    let routes = scene.backlogs.iter().filter_map(|backlog| layout.route(backlog.from, backlog.to));
    let mut space = FreeSpace {
        routes: routes.collect(),
        stage: layout.stage(),
        obstacles: layout.obstacles().collect(),
        dots: dots.map(|pose| Rect::square(pose.point, DOT_RADIUS)).collect(),
    };
    scene.actors.iter().filter_map(|actor| counter(scene, layout, actor, &mut space)).collect()
}

fn counter(
    scene: &Scene,
    layout: &Layout,
    receiver: &Actor,
    space: &mut FreeSpace<'_>,
) -> Option<Counter> {
    let backlogs = || scene.backlogs.iter().filter(|backlog| backlog.to == receiver.id);
    let Backlog { from, to, .. } = *backlogs().next()?;
    let anchor = layout.route(from, to)?.pose(0.8).0;
    let count: usize = backlogs().map(|backlog| backlog.count).sum();
    let are_queued = backlogs().all(|backlog| backlog.delivery == Some(Delivery::Queued));
    let state = if are_queued { "queued" } else { "more" };
    let name = receiver.shown_name();
    let texts = [
        format!("+{count} {state} for {name}"),
        format!("+{count} for {name}"),
        format!("+{count}"),
    ];
    // A short text near its node is better than a long one far away.
    let attempts =
        [(RINGS_NEAR, Covers::Nothing), (RINGS_NEAR, Covers::Links), (RINGS_MAX, Covers::Queues)];
    let counter = attempts.into_iter().find_map(|(rings, covers)| {
        texts.iter().find_map(|text| {
            let half =
                Point::new(measure::width(text, Counter::FACE) / 2.0 + PADDING, HEIGHT / 2.0);
            let mut areas = around(anchor, rings).map(|centre| Rect::around(centre, half));
            let area = areas.find(|area| space.is_free(area, covers))?;
            Some(Counter { text: text.clone(), area })
        })
    })?;
    space.obstacles.push(counter.area);
    Some(counter)
}

/// What a counter is allowed to cover.
#[derive(Clone, Copy)]
enum Covers {
    /// No queue, and no link with a backlog.
    Nothing,
    Links,
    Queues,
}

/// The stage and everything already placed on it.
struct FreeSpace<'a> {
    stage: Rect,
    obstacles: Vec<Rect>,
    /// The stationary messages.
    dots: Vec<Rect>,
    /// The links with a backlog, on which messages may crowd anywhere.
    routes: Vec<Cow<'a, Route>>,
}

impl FreeSpace<'_> {
    fn is_free(&self, area: &Rect, covers: Covers) -> bool {
        let area = area.inflated(CLEARANCE);
        let overlaps = |others: &[Rect]| others.iter().any(|other| other.overlaps(&area));
        let is_on_link =
            || self.routes.iter().any(|route| route.crosses(&area.inflated(DOT_RADIUS)));
        self.stage.encloses(&area)
            && !overlaps(&self.obstacles)
            && match covers {
                Covers::Nothing => !overlaps(&self.dots) && !is_on_link(),
                Covers::Links => !overlaps(&self.dots),
                Covers::Queues => true,
            }
    }
}

/// The points of a grid in diamond-shaped rings around a centre, the nearest ring first.
fn around(centre: Point, rings: i32) -> impl Iterator<Item = Point> {
    let ring = |ring: i32| {
        (0..=ring).flat_map(move |x| [(x, x - ring), (-x, x - ring), (x, ring - x), (-x, ring - x)])
    };
    let points = (0..=rings).flat_map(ring);
    points.map(move |(x, y)| centre.offset(f64::from(x) * PITCH, f64::from(y) * PITCH))
}
