//! The position of a message in flight. It depends only on recorded times and the playhead, never
//! on the playback speed or the frame rate.

use std::borrow::Cow;
use std::collections::BTreeMap;

use scene::geometry::{Point, elapsed, to_f64};
use scene::{ActorId, Delivery, Dropped, Packet};

use super::{Layout, Route};
use crate::shapes::{self, DOT_RADIUS};

/// The position and appearance of a message at one time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PacketPose {
    /// The centre.
    pub point: Point,
    /// The unit vector in the direction of travel.
    pub direction: Point,
    /// The way that it has just come, up to the centre.
    pub trail: [Point; 5],
    /// The opacity, from 0 to 1.
    pub opacity: f64,
    /// The distance from the start of the link.
    pub travelled: f64,
    /// The fraction of the link that is behind the message.
    pub progress: f64,
}

/// The fractions of its route at which a lost message disappears, and at which it starts to fade.
const LOST_AT: f64 = 0.6;
const FADES_AT: f64 = 0.4;
/// How far before the sign of a cut a message stops, so that both can be seen.
const CUT_GAP: f64 = DOT_RADIUS + 7.0;
/// The length of a trail, which must show behind a pill, and that of a message without a tag.
const TRAIL: f64 = 110.0;
const FAINT_TRAIL: f64 = 30.0;
/// The sideways offset of messages from a straight link, so that opposing traffic does not overlap.
const LANE: f64 = 4.0;
/// The spacing of messages that follow each other closely.
pub(super) const QUEUE_PITCH: f64 = 2.3 * DOT_RADIUS;

/// The ids of the stationary messages on each link, each flagged as held (true) or queued.
pub(super) type Queues = BTreeMap<(ActorId, ActorId), Vec<(bool, String)>>;

pub(super) fn queues(packets: &[Packet]) -> Queues {
    let mut queues = Queues::new();
    for packet in packets.iter().filter(|packet| !packet.delivery.is_moving()) {
        let queue = queues.entry((packet.from, packet.to)).or_default();
        queue.push((packet.delivery == Delivery::Held, packet.id.clone()));
    }
    queues
}

impl Layout {
    /// The pose of a message. `None` before it is sent, after it is lost, or if an endpoint is not
    /// on the stage.
    pub fn packet(&self, packet: &Packet, at_us: u64) -> Option<PacketPose> {
        self.lagging_packet(packet, at_us, 0.0)
    }

    /// The place of the cross that a lost message leaves, once it has disappeared.
    pub(super) fn loss(&self, packet: &Packet, at_us: u64) -> Option<Point> {
        let progress = elapsed(packet.sent_us, packet.due_us, at_us);
        if packet.delivery != Delivery::Lost || progress < LOST_AT {
            return None;
        }
        Some(self.packet_route(packet)?.pose(LOST_AT).0)
    }

    /// The place of the cross that a dropped message leaves. It keeps clear of both nodes.
    pub(super) fn drop_mark(&self, dropped: Dropped) -> Option<Point> {
        let route = self.route(dropped.from, dropped.to)?;
        let [first, last] =
            [dropped.from, dropped.to].map(|id| self.inset(id).min(route.length() * 0.4));
        Some(route.point_at(first + (route.length() - first - last) * dropped.progress))
    }

    /// The path of a message: that of its link, or in a tree the arrow of the watch that it fires.
    pub fn packet_route(&self, packet: &Packet) -> Option<Cow<'_, Route>> {
        let arrow = self.tree.as_ref().and_then(|tree| tree.notification(packet));
        arrow.map(Cow::Borrowed).or_else(|| self.route(packet.from, packet.to))
    }

    /// Whether a message travels along the arrow of a watch.
    pub(crate) fn is_notification(&self, packet: &Packet) -> bool {
        self.tree.as_ref().is_some_and(|tree| tree.notification(packet).is_some())
    }

    /// Like [`Self::packet`], but up to `lag` nearer to the sender.
    pub(super) fn lagging_packet(
        &self,
        packet: &Packet,
        at_us: u64,
        lag: f64,
    ) -> Option<PacketPose> {
        if at_us < packet.sent_us {
            return None;
        }
        let arrow = self.tree.as_ref().and_then(|tree| tree.notification(packet));
        if let Some(route) = arrow.or_else(|| self.routes.get(&(packet.from, packet.to))) {
            return self
                .pose(packet, at_us, lag, route.length(), |distance| route.point_at(distance));
        }
        let (start, end) = self.line(packet.from, packet.to)?;
        let direction = start.direction_to(end);
        let start = start.advanced(direction.perpendicular(), LANE);
        self.pose(packet, at_us, lag, start.distance(end), |distance| {
            start.advanced(direction, distance)
        })
    }

    /// The pose on a link of this length. `point_at` maps a distance from the start to a point.
    fn pose(
        &self,
        packet: &Packet,
        at_us: u64,
        lag: f64,
        length: f64,
        point_at: impl Fn(f64) -> Point,
    ) -> Option<PacketPose> {
        let [first, last] = [packet.from, packet.to].map(|id| self.inset(id).min(length * 0.4));
        let usable_length = length - first - last;
        let progress = elapsed(packet.sent_us, packet.due_us, at_us);
        let mut reached = progress;
        if let Some((cut, sign)) =
            self.cuts.iter().find(|(cut, _)| (cut.from, cut.to) == (packet.from, packet.to))
        {
            let at_sign = (length * sign - first) / usable_length;
            let when_cut = elapsed(packet.sent_us, packet.due_us, cut.since_us);
            if when_cut <= at_sign {
                reached = progress.min((at_sign - CUT_GAP / usable_length).max(when_cut));
            }
        }
        let (fraction, opacity) = match packet.delivery {
            Delivery::InFlight => (reached, 1.0),
            Delivery::Lost => (reached, fading(progress)?),
            // It waits near its sender, so that it does not seem about to arrive.
            Delivery::Held => {
                let (index, count) = self.queue(packet);
                ((count - index) * (QUEUE_PITCH / usable_length).min(0.7 / count), 1.0)
            }
            Delivery::Queued => {
                let (index, count) = self.queue(packet);
                (1.0 - index * (QUEUE_PITCH / usable_length).min(0.7 / count), 1.0)
            }
        };
        let distance = first + (usable_length * fraction - lag).max(0.0);
        let point = point_at(distance);
        let direction = point.direction_to(point_at(distance + 1.0));
        let behind =
            (distance - first).min(if packet.tag.is_empty() { FAINT_TRAIL } else { TRAIL });
        let trail = [1.0, 0.75, 0.5, 0.25, 0.0].map(|part| point_at(distance - part * behind));
        Some(PacketPose {
            point,
            direction,
            trail,
            opacity,
            travelled: distance,
            progress: fraction,
        })
    }

    /// The distance from the end of a link at which a message clears the node and its timer.
    fn inset(&self, id: ActorId) -> f64 {
        let node = self.placement(id).filter(|it| !it.is_framed && self.tree.is_none());
        let timer = node.map(|it| shapes::outer_radius(it.radius) - it.radius);
        timer.unwrap_or(0.0) + DOT_RADIUS + 2.0
    }

    /// The index of a message among those in the same state on its link, and their count.
    fn queue(&self, packet: &Packet) -> (f64, f64) {
        let queue = self.queues.get(&(packet.from, packet.to)).map_or(&[][..], Vec::as_slice);
        let same_state =
            || queue.iter().filter(|(is_held, _)| *is_held == (packet.delivery == Delivery::Held));
        let index = same_state().position(|(_, id)| *id == packet.id).unwrap_or(0);
        (to_f64(index), to_f64(same_state().count().max(1)))
    }
}

/// The opacity of a lost message at this fraction of its route, or `None` once it has disappeared.
fn fading(progress: f64) -> Option<f64> {
    (progress < LOST_AT).then(|| 1.0 - (progress - FADES_AT).max(0.0) / (LOST_AT - FADES_AT))
}
