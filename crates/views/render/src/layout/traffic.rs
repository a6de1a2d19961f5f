//! The messages of one frame: a dot for each, and a pill-shaped label for each broadcast.
//!
//! Invariant: a pill stays on the stage and covers no node, label or other pill. It is centred on
//! its message where possible, and otherwise stays near it. It moves smoothly between frames. The
//! pills of a link are in the order of their messages.

#[cfg(test)]
mod tests;

use scene::geometry::{Point, Rect, clamp, to_f64};
use scene::{ActorId, Delivery, LinkState, Packet, PacketKind, Prominence, Scene};

use super::motion::QUEUE_PITCH;
use super::{Layout, PacketPose};
use crate::measure::{self, Face};
use crate::shapes::{DOT_RADIUS, FAINT_RADIUS};

/// The maximum number of pills at once; more would be unreadable.
const PILLS_MAX: usize = 16;
/// The area of the stage for each pill beyond which the pills would crowd it.
const AREA_PER_PILL: f64 = 50_000.0;
/// A picture is zoomed further only if it has space to spare, so that costs it no pills.
const CROWDING_ZOOM_MAX: f64 = 1.2;
/// This many pills never count as crowded.
const PILLS_FEW: usize = 3;
/// How far a dot may lag behind its true position, so that it does not cover the one before it.
const LAG_MAX: f64 = 3.0 * QUEUE_PITCH;
/// The minimum distance from a pill to that of the next message on its link.
const PILL_SPACING_MIN: f64 = 14.0;
/// After this many broadcasts fail to get a pill, the stage is considered full.
const FAILURES_MAX: usize = 3;
/// The maximum number of copies of a broadcast that are tried as the anchor of its pill.
const COPIES_MAX: usize = 4;
/// With more messages than this, pills may cover dots.
const DOTS_MAX: usize = 40;
/// If at least this many messages are sent together on one link, only the first gets a pill.
const BURST: usize = 4;
const HEIGHT: f64 = 22.0;
/// How much larger the pill of a subject is, if it has the room.
const SUBJECT_SCALE: f64 = Face::FigureBold.size() / Pill::FACE.size();
/// The padding at each end of a pill.
const PADDING: f64 = 9.0;
/// The distance that a pill keeps from everything else.
const CLEARANCE: f64 = 2.0;
/// The candidate offsets of a pill from its message, best first: along the link, and sideways.
const AHEAD: [f64; 13] =
    [0.0, 18.0, -18.0, 36.0, -36.0, 54.0, -54.0, 72.0, -72.0, 90.0, -90.0, 110.0, -110.0];
const ASIDE: [f64; 11] = [0.0, 14.0, -14.0, 28.0, -28.0, 54.0, -54.0, 80.0, -80.0, 108.0, -108.0];
/// A pill that is farther from its message than this is repositioned.
const DISTANCE_MAX: f64 = 160.0;
/// If a message has moved farther than this since the last frame, the playhead has jumped.
const JUMP: f64 = 60.0;
/// How much farther than its message a displaced pill moves in each frame, to catch up.
const CATCH_UP: f64 = 2.0;
/// The cross of a message that was dropped on purpose is larger than that of a random loss.
const DROP_ARM: f64 = 8.0;

/// The messages of a frame. A painter keeps this between frames, so that pill positions are stable.
#[derive(Debug, Default)]
pub struct Traffic {
    markers: Vec<Marker>,
    pills: Vec<Pill>,
    crosses: Vec<Cross>,
    obstacles: Vec<Rect>,
}

/// The mark that a lost or dropped message leaves for a moment.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cross {
    /// The centre.
    pub at: Point,
    /// Half of its width.
    pub arm: f64,
}

impl Cross {
    /// The width of its strokes.
    pub fn stroke_width(&self) -> f64 {
        self.arm * 0.4
    }
}

/// The dot that marks a message on the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Marker {
    /// The index in [`Scene::packets`].
    pub packet: usize,
    /// The position.
    pub pose: PacketPose,
    /// The radius, which is smaller for a message without a tag.
    pub radius: f64,
    /// The number of messages that this marker's pill would label: more than 1 at the head of a
    /// burst, and 0 if it gets no pill.
    pub label_count: usize,
}

impl Marker {
    /// Whether the message is fading, because the network drops it.
    fn is_vanishing(&self) -> bool {
        self.pose.opacity < 1.0
    }

    /// Whether the message is nearer to its receiver than another one on its link.
    fn is_ahead_of(&self, other: &Self) -> bool {
        (other.pose.travelled, self.packet) < (self.pose.travelled, other.packet)
    }

    /// Whether one pill labels both: they are copies of a broadcast, or the head of one burst.
    pub fn shares_pill(&self, other: &Self, scene: &Scene) -> bool {
        let are_single = (self.label_count, other.label_count) == (1, 1);
        self.packet == other.packet
            || (are_single && scene.packets[self.packet].is_copy_of(&scene.packets[other.packet]))
    }
}

/// The label of a broadcast, on one of its copies.
#[derive(Clone, Debug, PartialEq)]
pub struct Pill {
    /// The marker of the labelled copy.
    pub marker: Marker,
    /// The tag, prefixed with a tick or a cross for a reply, and followed by the size of a burst, a loss
    /// or a hold.
    pub text: String,
    /// The bounding box.
    pub area: Rect,
    /// The size of its text, relative to [`Self::FACE`].
    pub scale: f64,
    /// The sender, receiver and send time, which identify the copy in the next frame.
    key: (ActorId, ActorId, u64),
    tag: String,
    is_held: bool,
    is_subject: bool,
}

impl Pill {
    /// The font.
    pub const FACE: Face = Face::Role;

    /// The midpoint of the text's baseline.
    pub fn baseline(&self) -> Point {
        self.area.centre().offset(0.0, self.size() * 0.35)
    }

    /// The font size.
    pub fn size(&self) -> f64 {
        Self::FACE.size() * self.scale
    }

    /// The line that connects the pill to its message, unless the pill covers the message.
    pub fn leader_line(&self) -> Option<(Point, Point)> {
        let at = self.marker.pose.point;
        (!self.area.contains(at)).then(|| (at, leader_line_end(&self.area, at)))
    }
}

impl Traffic {
    /// Lays out the messages for a static picture.
    pub fn from_scene(scene: &Scene, layout: &Layout) -> Self {
        let mut traffic = Self::default();
        traffic.update(scene, layout, |_| scene.at_us);
        traffic
    }

    /// All visible messages.
    pub fn markers(&self) -> &[Marker] {
        &self.markers
    }

    /// The labels, to be drawn above the dots.
    pub fn pills(&self) -> &[Pill] {
        &self.pills
    }

    /// The marks of the messages that were just lost.
    pub fn crosses(&self) -> &[Cross] {
        &self.crosses
    }

    /// The index of the message under the pointer: that of a pill, or the nearest dot within
    /// `radius`.
    pub fn packet_at(&self, at: Point, radius: f64) -> Option<usize> {
        let pill = self.pills.iter().find(|pill| pill.area.contains(at)).map(|pill| &pill.marker);
        let distance = |marker: &Marker| marker.pose.point.distance(at);
        let near = self.markers.iter().filter(|marker| distance(marker) <= radius);
        let nearest = near.min_by(|a, b| distance(a).total_cmp(&distance(b)));
        pill.or(nearest).map(|marker| marker.packet)
    }

    /// Advances to the next frame. `time_of` gives the time at which each message is shown.
    pub fn update(&mut self, scene: &Scene, layout: &Layout, time_of: impl Fn(&Packet) -> u64) {
        self.markers.clear();
        self.markers.extend(scene.packets.iter().enumerate().filter_map(|(index, packet)| {
            let (radius, label_count) = (radius(packet), usize::from(!packet.tag.is_empty()));
            let pose = layout.packet(packet, time_of(packet))?;
            Some(Marker { packet: index, pose, radius, label_count })
        }));
        self.mark_losses(scene, layout, &time_of);
        self.separate(scene, layout, &time_of);
        self.label_only_heads_of_backlogs(scene);
        crate::spotlight::label_subjects(&mut self.markers, scene);
        let key_of = |marker: &Marker| key(&scene.packets[marker.packet]);
        for burst in self.markers.chunk_by_mut(|a, b| key_of(a) == key_of(b)) {
            let mut count = burst.iter().map(|marker| marker.label_count).sum();
            if BURST <= count {
                for marker in burst.iter_mut().filter(|marker| marker.label_count == 1) {
                    marker.label_count = std::mem::take(&mut count);
                }
                // The head is painted last, so that its colour is on top.
                burst.reverse();
            }
        }
        self.obstacles.clear();
        self.obstacles.extend(layout.obstacles());
        self.follow(scene, layout.stage());
        self.add(scene, layout);
        // A pill does not fade with its dot. So a cross blocks its way, if it hides that dot. Ahead of
        // a pill that stands aside, the cross would seem to be on another link.
        for pill in self.pills.iter().filter(|pill| pill.marker.is_vanishing()) {
            let PacketPose { point, direction, .. } = pill.marker.pose;
            let at = if pill.area.contains(point) {
                let edge = pill.area.edge_toward(pill.area.centre().advanced(direction, 1.0));
                edge.advanced(direction, 2.0 * DROP_ARM)
            } else {
                point
            };
            self.crosses.push(Cross { at, arm: DROP_ARM });
        }
    }

    fn mark_losses(&mut self, scene: &Scene, layout: &Layout, time_of: &impl Fn(&Packet) -> u64) {
        self.crosses.clear();
        for packet in &scene.packets {
            let lost_at = layout.loss(packet, time_of(packet));
            self.crosses.extend(lost_at.map(|at| Cross { at, arm: radius(packet) }));
        }
        let dropped_at = scene.dropped.and_then(|dropped| layout.drop_mark(dropped));
        self.crosses.extend(dropped_at.map(|at| Cross { at, arm: DROP_ARM }));
    }

    /// Moves each tagged message behind the one before it on its link, unless it has overtaken it.
    fn separate(&mut self, scene: &Scene, layout: &Layout, time_of: &impl Fn(&Packet) -> u64) {
        // The link of the last message, with its true position and its drawn position.
        let mut last = None;
        for marker in self.markers.iter_mut().filter(|marker| 0 < marker.label_count) {
            let (packet, travelled) = (&scene.packets[marker.packet], marker.pose.travelled);
            if let Some((last_link, actual, drawn)) = last
                && last_link == link(packet)
                && (drawn - QUEUE_PITCH..=actual).contains(&travelled)
                && packet.delivery.is_moving()
            {
                let lag = LAG_MAX.min(travelled - drawn + QUEUE_PITCH);
                let pose = layout.lagging_packet(packet, time_of(packet), lag);
                marker.pose = pose.unwrap_or(marker.pose);
            }
            last = Some((link(packet), travelled, marker.pose.travelled));
        }
    }

    /// In a queue that has a counter, only the first tagged message gets a pill.
    fn label_only_heads_of_backlogs(&mut self, scene: &Scene) {
        let mut labelled = None;
        for marker in self.markers.iter_mut().filter(|marker| 0 < marker.label_count) {
            let Packet { from, to, delivery, .. } = scene.packets[marker.packet];
            let is_counted = || scene.backlogs.iter().any(|it| (it.from, it.to) == (from, to));
            if delivery == Delivery::Queued
                && labelled.replace((from, to)) == Some((from, to))
                && is_counted()
            {
                marker.label_count = 0;
            }
        }
    }

    /// Moves the pills of the last frame with their messages, and drops those that cannot follow.
    fn follow(&mut self, scene: &Scene, stage: Rect) {
        let mut index = 0;
        while index < self.pills.len() {
            if let Some((marker, area)) = self.moved(index, scene, stage) {
                (self.pills[index].marker, self.pills[index].area) = (marker, area);
                index += 1;
            } else {
                self.pills.remove(index);
            }
        }
    }

    fn moved(&self, index: usize, scene: &Scene, stage: Rect) -> Option<(Marker, Rect)> {
        let pill = &self.pills[index];
        let marker = *self.markers.iter().find(|marker| {
            let packet = &scene.packets[marker.packet];
            (key(packet), marker.label_count) == (pill.key, pill.marker.label_count)
                && packet.tag == pill.tag
                && pill.is_held == (packet.delivery == Delivery::Held)
                && pill.is_subject == is_subject(packet, scene)
        })?;
        let (from, to) = (pill.area.centre(), marker.pose.point);
        let (travelled, behind) = (pill.marker.pose.point.distance(to), from.distance(to));
        let is_outdated = marker.is_vanishing() != pill.marker.is_vanishing()
            || self.copies(&marker, scene).all(|copy| copy.packet != marker.packet);
        if JUMP < travelled || DISTANCE_MAX < behind || is_outdated {
            return None;
        }
        let speed = if 0.0 < travelled { travelled + CATCH_UP } else { 0.0 };
        let step = Point::default().advanced(from.direction_to(to), speed.min(behind));
        // A pill that is blocked slides along the obstacle, or waits.
        let steps = [(step.x, step.y), (step.x, 0.0), (0.0, step.y), (0.0, 0.0)];
        let areas =
            steps.map(|(x, y)| Rect { x: pill.area.x + x, y: pill.area.y + y, ..pill.area });
        let area = areas.into_iter().find(|area| {
            self.is_in_order(area, &marker, scene, Some(index))
                && self.is_free(area, to, stage, Some(index))
        })?;
        Some((marker, area))
    }

    /// One marker of each broadcast, in the order in which they get their pills. On each link, the
    /// message that is nearest to a node comes first, since its pill has the least choice.
    fn broadcasts(&self, scene: &Scene) -> Vec<Marker> {
        let mut all: Vec<Marker> = Vec::new();
        for marker in self.markers.iter().filter(|it| 0 < it.label_count) {
            if all.len() == 2 * PILLS_MAX {
                break;
            }
            if !all.iter().any(|other| other.shares_pill(marker, scene)) {
                all.push(*marker);
            }
        }
        let link_of = |marker: &Marker| link(&scene.packets[marker.packet]);
        for on_link in all.chunk_by_mut(|a, b| link_of(a) == link_of(b)) {
            if on_link[0].pose.progress < 0.5 {
                on_link.reverse();
            }
        }
        all
    }

    /// Gives a pill to each broadcast that has none. If they would crowd the stage, their number is
    /// limited, and no two have the same tag.
    fn add(&mut self, scene: &Scene, layout: &Layout) {
        let stage = layout.stage();
        let zoom = layout.zoom.min(CROWDING_ZOOM_MAX);
        let area = layout.width * layout.height / (zoom * zoom);
        let has_room = |count: &usize| to_f64(*count) * AREA_PER_PILL <= area;
        let limit = (PILLS_FEW..=PILLS_MAX).rfind(has_room).unwrap_or(PILLS_FEW);
        let broadcasts = self.broadcasts(scene);
        let (is_crowded, mut failures) = (limit < broadcasts.len(), 0);
        // A reply can belong to two broadcasts: its sender's, and the replies to its receiver. So a
        // pill on another copy may leave it without a label.
        let replies = self.markers.iter().filter(|it| {
            0 < it.label_count && scene.packets[it.packet].kind != PacketKind::Request
        });
        for marker in broadcasts.iter().chain(replies) {
            if limit <= self.pills.len() || FAILURES_MAX <= failures {
                break;
            }
            let packet = &scene.packets[marker.packet];
            let labels = |pill: &Pill| {
                pill.marker.shares_pill(marker, scene) || (is_crowded && pill.tag == packet.tag)
            };
            if self.pills.iter().any(labels) {
                continue;
            }
            let copies: Vec<&Marker> = self.copies(marker, scene).take(COPIES_MAX).collect();
            let prefix = match packet.kind {
                PacketKind::Request => "",
                PacketKind::Granted => "✓ ",
                PacketKind::Refused => "✕ ",
            };
            let short = format!("{prefix}{}", packet.tag);
            let long = match marker.label_count - 1 {
                0 if packet.delivery == Delivery::Held => Some(format!("{short} · held")),
                0 => copies.iter().all(|it| it.is_vanishing()).then(|| format!("{short} · lost")),
                others => Some(format!("{short} and {others} more")),
            };
            let is_subject = is_subject(packet, scene);
            let detailed = (is_subject && !packet.detail.is_empty())
                .then(|| format!("{} · {}", long.as_ref().unwrap_or(&short), packet.detail));
            let scales: &[f64] = if is_subject { &[SUBJECT_SCALE, 1.0] } else { &[1.0] };
            let texts = [detailed, long, Some(short)].into_iter().flatten();
            let mut choices =
                texts.flat_map(|text| scales.iter().map(move |scale| (text.clone(), *scale)));
            match choices.find_map(|(text, scale)| self.pill(text, scale, &copies, scene, stage)) {
                Some(pill) => self.pills.push(pill),
                None => failures += 1,
            }
        }
    }

    /// The copies of a broadcast that can carry its pill: those that will arrive, if any will.
    fn copies<'a>(&'a self, of: &'a Marker, scene: &'a Scene) -> impl Iterator<Item = &'a Marker> {
        let all = self.markers.iter().filter(|it| it.shares_pill(of, scene));
        let arrives = |marker: &Marker| will_arrive(&scene.packets[marker.packet], scene);
        let any_arrives = all.clone().any(arrives);
        all.filter(move |marker| !any_arrives || arrives(marker))
    }

    /// Finds the best position for a pill on one of these copies.
    fn pill(
        &self,
        text: String,
        scale: f64,
        copies: &[&Marker],
        scene: &Scene,
        stage: Rect,
    ) -> Option<Pill> {
        let width = scale * measure::width(&text, Pill::FACE) + 2.0 * PADDING;
        let half = Point::new(width / 2.0, scale * HEIGHT / 2.0);
        let packet_of = |marker: &Marker| &scene.packets[marker.packet];
        let hides_dot = |area: &Rect, exempt: &Marker| {
            let mut dots = self.markers.iter().filter(|it| FAINT_RADIUS < it.radius);
            dots.any(|it| {
                key(packet_of(it)) != key(packet_of(exempt))
                    && area.inflated(3.0).contains(it.pose.point)
            })
        };
        let offsets = ASIDE.into_iter().flat_map(|aside| AHEAD.map(|ahead| (aside, ahead)));
        let candidates = offsets.flat_map(|(aside, ahead)| {
            copies.iter().map(move |marker| {
                let PacketPose { point, direction, .. } = marker.pose;
                let centre =
                    point.advanced(direction, ahead).advanced(direction.perpendicular(), aside);
                (**marker, Rect::around(centre, half))
            })
        });
        let mut free = candidates
            .filter(|(it, area)| self.is_in_order(area, it, scene, None))
            .filter(|(it, area)| self.is_free(area, it.pose.point, stage, None))
            .peekable();
        let first = *free.peek()?;
        let is_crowded = DOTS_MAX < self.markers.len();
        let open = free.find(|(marker, area)| is_crowded || !hides_dot(area, marker));
        let (marker, area) = open.unwrap_or(first);
        let packet = packet_of(&marker);
        Some(Pill {
            marker,
            text,
            area,
            scale,
            key: key(packet),
            tag: packet.tag.clone(),
            is_held: packet.delivery == Delivery::Held,
            is_subject: is_subject(packet, scene),
        })
    }

    /// Whether a pill of this marker at `area` is ahead of the pills of later messages on its link,
    /// and behind those of earlier ones. The pill at index `exempt` is its own.
    fn is_in_order(
        &self,
        area: &Rect,
        marker: &Marker,
        scene: &Scene,
        exempt: Option<usize>,
    ) -> bool {
        let (from, to) = link(&scene.packets[marker.packet]);
        let (at, direction) = (area.centre(), marker.pose.direction);
        let others = self.pills.iter().enumerate().filter(|(index, _)| Some(*index) != exempt);
        others.filter(|(_, pill)| (pill.key.0, pill.key.1) == (from, to)).all(|(_, pill)| {
            let other = pill.area.centre();
            let lead = (at.x - other.x) * direction.x + (at.y - other.y) * direction.y;
            PILL_SPACING_MIN <= if marker.is_ahead_of(&pill.marker) { lead } else { -lead }
        })
    }

    /// Whether `area` is on the stage and overlaps nothing but the pill at index `exempt`, with no
    /// node or label between it and its message at `at`.
    fn is_free(&self, area: &Rect, at: Point, stage: Rect, exempt: Option<usize>) -> bool {
        let end = leader_line_end(area, at);
        let area = area.inflated(CLEARANCE);
        let mut pills = self.pills.iter().enumerate();
        stage.encloses(&area)
            && !self.obstacles.iter().any(|obstacle| obstacle.overlaps(&area))
            && !pills.any(|(index, pill)| Some(index) != exempt && pill.area.overlaps(&area))
            && !self.obstacles.iter().any(|it| !it.contains(at) && it.crosses(at, end))
    }
}

/// The point of a pill's axis that is nearest to its message.
fn leader_line_end(area: &Rect, at: Point) -> Point {
    Point::new(clamp(at.x, area.x + HEIGHT / 2.0, area.right() - HEIGHT / 2.0), area.centre().y)
}

/// Whether the message reaches a running receiver, unless a later fault prevents it.
fn will_arrive(packet: &Packet, scene: &Scene) -> bool {
    let is_blocked = scene.links.iter().any(|it| match it.state {
        LinkState::Cut => [(it.from, it.to), (it.to, it.from)].contains(&link(packet)),
        LinkState::CutOneWay => (it.from, it.to) == link(packet),
        LinkState::Slow => false,
    });
    let is_down = scene.actor(packet.to).is_some_and(|it| it.lifecycle.is_down());
    packet.delivery != Delivery::Lost && !is_blocked && !is_down
}

fn is_subject(packet: &Packet, scene: &Scene) -> bool {
    scene.spotlight.of_packet(packet) == Prominence::Highlighted
}

const fn radius(packet: &Packet) -> f64 {
    if packet.tag.is_empty() { FAINT_RADIUS } else { DOT_RADIUS }
}

const fn link(packet: &Packet) -> (ActorId, ActorId) {
    (packet.from, packet.to)
}

const fn key(packet: &Packet) -> (ActorId, ActorId, u64) {
    (packet.from, packet.to, packet.sent_us)
}
