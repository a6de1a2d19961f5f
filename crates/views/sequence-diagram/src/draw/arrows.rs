//! The arrows of messages.

use scene::{PacketKind, Point, Prominence, Tone};

use super::Painter;
use crate::axis::ratio;
use crate::diagram::{Arrow, Hold};
use crate::drawing::{Hit, Item, Pen, Target};

/// A lost message ends this share of the distance between two lanes before its receiver's lane, so
/// that its cross is never nearer to another node.
const LOST_AT: f64 = 0.2;
/// A held message stays this share of the distance between two lanes from its sender's lane.
const HELD_AT: f64 = 0.2;
/// The length of an arrow's head.
pub(super) const HEAD: f64 = 9.0;

/// A visible arrow.
pub(super) struct PlacedArrow<'a> {
    pub(super) index: usize,
    pub(super) arrow: &'a Arrow,
    pub(super) from: Point,
    pub(super) to: Point,
    /// Where a message was sent that was held and then released, at `from`.
    pub(super) held_from: Option<Point>,
    /// In a figure, where a message will arrive that has only come as far as `to`.
    pub(super) destination: Option<Point>,
}

impl<'a> Painter<'a> {
    pub(super) fn visible_arrows(&self) -> Vec<PlacedArrow<'a>> {
        let shown =
            self.diagram.arrows.iter().enumerate().filter(|(_, it)| self.view.filter.shows(it));
        shown.filter_map(|(index, arrow)| self.place(index, arrow)).collect()
    }

    fn place(&self, index: usize, arrow: &'a Arrow) -> Option<PlacedArrow<'a>> {
        let (message, now_us) = (&arrow.message, self.view.now_us);
        let sent = Point::new(self.x(message.sent_us), self.y(message.from));
        let right = self.x(arrow.end.map_or(now_us, |it| it.at_us));
        if !self.is_visible(sent.x, right) {
            return None;
        }
        let receiver_y = self.y(message.to);
        let held_y = sent.y + (HELD_AT * self.pitch()).copysign(receiver_y - sent.y);
        let mut placed =
            PlacedArrow { index, arrow, from: sent, to: sent, held_from: None, destination: None };
        if arrow.is_held() {
            return Some(PlacedArrow { to: Point::new(right, held_y), ..placed });
        }
        let (mut start_us, mut end_us) = (message.sent_us, message.due_us);
        if let Some(Hold::Released { at_us, due_us }) = arrow.hold {
            (placed.held_from, placed.from) = (Some(sent), Point::new(self.x(at_us), held_y));
            (start_us, end_us) = (at_us, due_us);
        }
        let share = match arrow.end {
            Some(end) if end.loss.is_some() => {
                let height = (receiver_y - placed.from.y).abs().max(self.pitch());
                1.0 - LOST_AT * self.pitch() / height
            }
            Some(_) => 1.0,
            // An overdue message waits just before its receiver.
            None => ratio(now_us.saturating_sub(start_us), (end_us - start_us).max(1)).min(0.95),
        };
        placed.to = Point::new(right, placed.from.y + (receiver_y - placed.from.y) * share);
        Some(placed)
    }

    pub(super) fn arrow_tone(arrow: &Arrow) -> Tone {
        let view = &arrow.message.view;
        if view.kind == PacketKind::Refused { Tone::Bad } else { view.tone }
    }

    pub(super) fn arrows(&mut self, arrows: &[PlacedArrow<'_>]) {
        for PlacedArrow { index, arrow, from, to, held_from, .. } in arrows {
            let (from, to, target) = (*from, *to, Target::Arrow(*index));
            let is_heartbeat = arrow.message.is_heartbeat();
            let opacity =
                self.opacity(arrow.end.map(|it| it.step)) * if is_heartbeat { 0.5 } else { 1.0 };
            let opacity =
                opacity * if self.prominence(arrow) == Prominence::Receded { 0.4 } else { 1.0 };
            let colour = self.theme.stroke(Self::arrow_tone(arrow));
            let pen = Pen { opacity, ..Pen::new(colour, if is_heartbeat { 1.0 } else { 1.8 }) };
            self.selectable(Hit { target, ends: (from, to) });
            if let Some(sent) = held_from {
                self.line(*sent, from, pen.dashed());
            }
            if arrow.is_held() {
                // It ends in the two bars of a pause button.
                self.line(from, to.offset(-8.0, 0.0), pen.dashed());
                for left in [-6.0, -1.0] {
                    let pen = Pen { opacity, ..Pen::new(self.theme.ink, 3.0) };
                    self.line(to.offset(left, -6.0), to.offset(left, 6.0), pen);
                }
            } else {
                self.shaft(arrow, from, to, pen);
            }
        }
    }

    /// Lets a pointer hit an arrow, and marks it if it is selected.
    pub(super) fn selectable(&mut self, hit: Hit) {
        if self.view.selected == Some(hit.target) {
            self.line(
                hit.ends.0,
                hit.ends.1,
                Pen { opacity: 0.3, ..Pen::new(self.theme.ink, 8.0) },
            );
        }
        self.drawing.hits.push(hit);
    }

    /// A line with a head, or with a cross if the message is lost.
    pub(super) fn shaft(&mut self, arrow: &Arrow, from: Point, to: Point, pen: Pen) {
        if arrow.is_lost() {
            self.line(from, to, pen.dashed());
            self.cross(to, pen.opacity);
        } else if 8.0 < from.distance(to) {
            self.line(from, to.advanced(to.direction_to(from), HEAD), pen);
            self.head(from, to, pen);
        }
    }

    /// The end of a message that does not arrive.
    pub(super) fn cross(&mut self, at: Point, opacity: f64) {
        for down in [4.5, -4.5] {
            let pen = Pen { opacity, ..Pen::new(self.theme.bad, 2.0) };
            self.line(at.offset(-4.5, -down), at.offset(4.5, down), pen);
        }
    }

    pub(super) fn head(&mut self, from: Point, to: Point, pen: Pen) {
        let (back, side) = (to.direction_to(from), to.direction_to(from).perpendicular());
        let (base, half) = (to.advanced(back, HEAD), (1.6 * pen.width).max(3.6));
        let head = vec![to, base.advanced(side, half), base.advanced(side, -half)];
        self.drawing.items.push(Item::Polygon(head, pen));
    }
}
