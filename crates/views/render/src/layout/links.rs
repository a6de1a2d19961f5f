//! The links of a layout, with the signs of their faults and the notes that show their delay.
//!
//! Invariant: a note stays on the stage, and covers no node, label or other note.

use std::borrow::Cow;

use scene::geometry::{Point, Rect, decimal};
use scene::{ActorId, Connection, Cut, Group, LinkState, Scene, Tone, Usage};

use super::{Layout, Route};
use crate::measure::{self, Face};
use crate::shapes;

/// The candidate positions of a note along its link, best first.
const FRACTIONS: [f64; 7] = [0.5, 0.38, 0.62, 0.27, 0.73, 0.17, 0.83];
/// The maximum number of notes with one text. Further links with that delay look the same.
const REPEATS_MAX: usize = 3;
/// With more links than this, idle ones are not drawn just to show their delay.
const TIMED_LINKS_MAX: usize = 6;
/// The distance between a note and the link beside it.
const NOTE_GAP: f64 = 6.0;
const NOTE_HEIGHT: f64 = 18.0;
/// Where the sign of a cut is. The middle of a link is often the middle of another one too.
const SIGN_AT: f64 = 0.42;

/// A short text on a link: its delay, or the direction of a one-way cut.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkNote {
    /// The text: `50 ms`.
    pub text: String,
    /// The bounding box.
    pub area: Rect,
    /// Plain on a link without a fault.
    pub tone: Tone,
}

impl LinkNote {
    /// The font.
    pub const FACE: Face = Face::Role;

    /// The midpoint of the text's baseline.
    pub fn baseline(&self) -> Point {
        self.area.centre().offset(0.0, Self::FACE.size() * 0.35)
    }
}

impl Layout {
    /// The links to draw. A wall replaces those between two sides, except that a client's failing
    /// requests are drawn up to it.
    pub fn connections(&self, scene: &Scene) -> Vec<Connection> {
        if let Some(tree) = &self.tree {
            return tree.connections.clone();
        }
        let mut connections = scene.connections();
        let timed = idle_timed_links(scene, &connections);
        connections.splice(0..0, timed);
        connections.retain_mut(|link| {
            if !self.has_walls || !scene.partition.separates(link.from, link.to) {
                return true;
            }
            if scene.actor(link.to).is_some_and(|actor| actor.group == Group::Client) {
                (link.from, link.to) = (link.to, link.from);
            }
            link.fault = None;
            link.usage == Some(Usage::Failures)
        });
        connections
    }
}

/// In a small ring whose latencies differ, the idle links of clients, to carry their delay.
fn idle_timed_links(scene: &Scene, drawn: &[Connection]) -> Vec<Connection> {
    if scene.has_tiers() || TIMED_LINKS_MAX < scene.latencies.len() {
        return Vec::new();
    }
    let is_drawn = |ends| drawn.iter().any(|it| (it.from.min(it.to), it.from.max(it.to)) == ends);
    let idle = scene.latencies.iter().filter(|it| !is_drawn((it.from, it.to)));
    idle.map(|it| Connection {
        from: it.from,
        to: it.to,
        fault: None,
        is_bundled: false,
        usage: None,
    })
    .collect()
}

/// The SVG path of the sign on a link: a cross for a cut, and for a one-way cut an arrow that runs
/// into a bar.
pub fn fault_sign(link: &Connection, route: &Route) -> Option<String> {
    let (at, ahead) = route.pose(SIGN_AT);
    match link.fault.filter(|_| !link.is_bundled)? {
        LinkState::Cut => Some(shapes::cross_path(at, 5.5)),
        LinkState::CutOneWay => {
            let point =
                |along, aside| at.advanced(ahead, along).advanced(ahead.perpendicular(), aside);
            let arrow = shapes::points(&[point(-8.0, -6.0), point(1.0, 0.0), point(-8.0, 6.0)]);
            Some(format!("M{arrow}M{}", shapes::points(&[point(5.0, -9.0), point(5.0, 9.0)])))
        }
        LinkState::Slow => None,
    }
}

/// The cuts of a scene with the places of their signs. A route that meets a wall ends there anyway.
pub(super) fn cuts(scene: &Scene, layout: &Layout) -> Vec<(Cut, f64)> {
    if scene.cuts.is_empty() {
        return Vec::new();
    }
    let mut placed = Vec::new();
    for link in layout.connections(scene).iter().filter(|link| link.fault.is_some()) {
        for cut in &scene.cuts {
            if (cut.from, cut.to) == (link.from, link.to) {
                placed.push((*cut, SIGN_AT));
            } else if (cut.to, cut.from) == (link.from, link.to) {
                placed.push((*cut, 1.0 - SIGN_AT));
            }
        }
    }
    placed
}

/// Positions the notes, those of faults first. One that fits nowhere on its link is omitted.
pub(super) fn notes(scene: &Scene, layout: &Layout) -> Vec<LinkNote> {
    if scene.latencies.is_empty() && scene.links.iter().all(|link| link.state == LinkState::Cut) {
        return Vec::new();
    }
    let (links, mut notes) = (layout.connections(scene), Vec::<LinkNote>::new());
    let mut obstacles: Vec<Rect> = layout.obstacles().collect();
    let cuts = links.iter().filter(|link| link.fault.is_some_and(|it| it != LinkState::Slow));
    let cuts = cuts.filter_map(|link| layout.route(link.from, link.to));
    obstacles.extend(cuts.map(|route| Rect::square(route.pose(SIGN_AT).0, 8.0)));
    let (faulty, healthy): (Vec<&Connection>, Vec<_>) =
        links.iter().partition(|it| it.fault.is_some());
    let routes: Vec<_> = links.iter().filter_map(|link| layout.route(link.from, link.to)).collect();
    for link in faulty.into_iter().chain(healthy) {
        let Some((text, tone)) = describe(scene, *link) else { continue };
        // Among many links, one example of the normal delay is enough.
        let is_example = link.fault.is_none() && TIMED_LINKS_MAX < scene.latencies.len();
        let repeats = notes.iter().filter(|note| note.text == text).count();
        if repeats < (if is_example { 1 } else { REPEATS_MAX })
            && let Some(route) = layout.route(link.from, link.to)
            && let Some(area) = note_area(&text, &route, &routes, &obstacles, layout.stage())
        {
            obstacles.push(area.inflated(3.0));
            notes.push(LinkNote { text, area, tone });
        }
    }
    notes
}

/// The place of a note: beside its link, where messages do not cover it, unless another link is as
/// near. Otherwise on the link, if possible where no other crosses it.
fn note_area(
    text: &str,
    route: &Route,
    all: &[Cow<'_, Route>],
    obstacles: &[Rect],
    stage: Rect,
) -> Option<Rect> {
    let half = Point::new(measure::width(text, LinkNote::FACE) / 2.0 + 4.0, NOTE_HEIGHT / 2.0);
    let is_free =
        |area: &Rect| stage.encloses(area) && !obstacles.iter().any(|it| it.overlaps(area));
    let is_alone = |area: Rect| all.iter().all(|other| **other == *route || !other.crosses(&area));
    let poses = || FRACTIONS.into_iter().map(|fraction| route.pose(fraction));
    let mut beside = poses().flat_map(|(at, ahead)| {
        let aside = ahead.perpendicular();
        let distance = half.x * aside.x.abs() + half.y * aside.y.abs() + NOTE_GAP;
        [distance, -distance].map(|distance| Rect::around(at.advanced(aside, distance), half))
    });
    let on_link = || poses().map(|(at, _)| Rect::around(at, half)).filter(is_free);
    let beside = beside.find(|area| is_free(area) && is_alone(area.inflated(2.0 * NOTE_GAP)));
    beside.or_else(|| on_link().find(|area| is_alone(*area))).or_else(|| on_link().next())
}

fn describe(scene: &Scene, link: Connection) -> Option<(String, Tone)> {
    let is_this =
        |a: ActorId, b: ActorId| (a, b) == (link.from.min(link.to), link.from.max(link.to));
    let latency = scene.latencies.iter().find(|it| is_this(it.from, it.to));
    let delay = || latency.map(|it| it.delay_us.map_or_else(|| "clogged".to_owned(), duration));
    match link.fault {
        Some(LinkState::Cut) => None,
        Some(LinkState::CutOneWay) => Some(("one way".to_owned(), Tone::Bad)),
        Some(LinkState::Slow) => Some((delay()?, Tone::Warning)),
        None => Some((delay()?, Tone::Plain)),
    }
}

/// A delay with about two significant digits: `0.5 ms`, `43 ms`, `1.5 s`.
fn duration(us: u64) -> String {
    let ms = f64::from(u32::try_from(us).unwrap_or(u32::MAX)) / 1e3;
    match us {
        0..10_000 => format!("{} ms", decimal(ms, if us < 100 { 3 } else { 1 })),
        10_000..1_000_000 => format!("{} ms", decimal(ms, 0)),
        _ => format!("{} s", decimal(ms / 1e3, 1)),
    }
}
