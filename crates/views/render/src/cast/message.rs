//! Messages. Each is a dot with a trail, and one of a broadcast has a pill that says what it carries.
//! They use no mixed colours, because the page paints them on a canvas.

use scene::geometry::{Point, Rect};
use scene::{Packet, PacketKind, Prominence, Scene};

use super::{Colour, Form, Piece, Text};
use crate::layout::{Anchor, Layout, Marker, Pill, Traffic};
use crate::shapes::FAINT_OPACITY;
use crate::spotlight::RECEDED_OPACITY;

/// How much of its way a message marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trails {
    /// The part just behind it.
    Short,
    /// All of it, as a substitute for motion.
    Whole,
}

/// What decides how a message looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageLook {
    /// The colour of its dot, its trail and its pill.
    pub colour: Colour,
    /// Request or reply.
    pub kind: PacketKind,
    /// A message that stands still has a dashed ring.
    pub is_moving: bool,
    /// Whether the spotlight is on something else.
    pub is_receded: bool,
}

impl MessageLook {
    /// The look of a message of a scene.
    pub fn of(packet: &Packet, scene: &Scene, layout: &Layout) -> Self {
        let colour = match packet.kind {
            _ if layout.is_notification(packet) => Colour::Accent,
            PacketKind::Refused => Colour::Bad,
            PacketKind::Request | PacketKind::Granted => {
                Colour::of(packet.tone).unwrap_or(Colour::Soft)
            }
        };
        let is_receded = scene.spotlight.of_packet(packet) == Prominence::Receded;
        Self { colour, kind: packet.kind, is_moving: packet.delivery.is_moving(), is_receded }
    }

    /// The dot. That of a reply is hollow.
    pub fn dot(self, centre: Point, radius: f64) -> Piece {
        let dot = |radius| Piece::new("dot", Form::Circle(centre, radius));
        match self.kind {
            PacketKind::Request => dot(radius).filled(self.colour),
            PacketKind::Granted | PacketKind::Refused => {
                dot(0.82 * radius).filled(Colour::Panel).stroked(self.colour, 0.36 * radius)
            }
        }
    }

    /// The pill with its text.
    pub fn pill(self, area: Rect, text: Text) -> [Piece; 2] {
        let ground = Piece::new("pill", Form::Box(area, area.height));
        let (ground, ink) = match self.kind {
            _ if self.is_receded => {
                (ground.filled(Colour::Paper).stroked(Colour::Line, 1.0), Colour::Soft)
            }
            PacketKind::Refused => {
                (ground.filled(Colour::BadWash).stroked(Colour::Bad, 1.0), Colour::Bad)
            }
            PacketKind::Request | PacketKind::Granted => {
                (ground.filled(self.colour), self.colour.contrast())
            }
        };
        [ground, Piece::new("tag", Form::Text(text)).filled(ink)]
    }

    fn ring(self, area: Rect) -> Option<Piece> {
        let ring = Piece::new("ring", Form::Box(area.inflated(3.0), f64::MAX));
        (!self.is_moving).then(|| ring.stroked(Colour::Soft, 1.2).dashed(Some([3.0, 3.0])))
    }
}

/// The crosses of lost messages, and the lines from pills that stand aside to their messages.
pub fn crosses_and_pointers(traffic: &Traffic) -> impl Iterator<Item = Piece> {
    let pointers = traffic.pills().iter().filter_map(Pill::leader_line).map(|(from, to)| {
        Piece::new("pointer", Form::Line(vec![from, to])).stroked(Colour::Soft, 1.0)
    });
    let crosses = traffic.crosses().iter().flat_map(|it| cross(it.at, it.arm, it.stroke_width()));
    pointers.chain(crosses)
}

fn cross(at: Point, arm: f64, width: f64) -> [Piece; 2] {
    [arm, -arm].map(|down| {
        let ends = vec![at.offset(-arm, -down), at.offset(arm, down)];
        Piece::new("cross", Form::Line(ends)).stroked(Colour::Bad, width)
    })
}

/// The dot of a message, with its trail.
pub fn dot(scene: &Scene, layout: &Layout, marker: &Marker, trails: Trails) -> Vec<Piece> {
    let (Marker { pose, radius, .. }, packet) = (*marker, &scene.packets[marker.packet]);
    let look = MessageLook::of(packet, scene, layout);
    let mut pieces = Vec::with_capacity(2);
    if look.is_moving {
        let whole = if trails == Trails::Whole { layout.packet_route(packet) } else { None };
        let way = whole.map_or_else(|| pose.trail.into(), |route| route.points().to_vec());
        pieces.push(Piece::new("wake", Form::Line(way)).stroked(look.colour, radius).faded(0.4));
    }
    pieces.extend(look.ring(Rect::square(pose.point, radius)));
    pieces.push(look.dot(pose.point, radius));
    if packet.kind == PacketKind::Refused {
        pieces.extend(cross(pose.point, 0.35 * radius, 1.5));
    }
    let faintness = if packet.tag.is_empty() { FAINT_OPACITY } else { 1.0 };
    let prominence = if look.is_receded { RECEDED_OPACITY } else { 1.0 };
    for piece in &mut pieces {
        piece.opacity *= pose.opacity * faintness * prominence;
    }
    pieces
}

/// The pill of a broadcast.
pub fn pill(scene: &Scene, layout: &Layout, pill: &Pill) -> impl Iterator<Item = Piece> + use<> {
    let look = MessageLook::of(&scene.packets[pill.marker.packet], scene, layout);
    let (content, at, size) = (pill.text.clone(), pill.baseline(), pill.size());
    let text = Text { content, at, anchor: Anchor::Middle, face: Pill::FACE, size };
    look.ring(pill.area).into_iter().chain(look.pill(pill.area, text))
}
