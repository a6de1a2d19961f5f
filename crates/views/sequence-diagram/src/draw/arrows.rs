//! The arrows of messages.

use scene::{PacketKind, Point, Prominence, Tone};

use super::Painter;
use crate::axis::ratio;
use crate::diagram::Arrow;
use crate::drawing::{Hit, Item, Pen, Target};

/// A lost message ends at this share of the way to its receiver's lane.
const LOST_AT: f64 = 0.8;

/// A visible arrow.
pub(super) struct PlacedArrow<'a> {
    index: usize,
    pub(super) arrow: &'a Arrow,
    pub(super) from: Point,
    pub(super) to: Point,
}

impl<'a> Painter<'a> {
    pub(super) fn visible_arrows(&self) -> Vec<PlacedArrow<'a>> {
        let shown =
            self.diagram.arrows.iter().enumerate().filter(|(_, it)| self.view.filter.shows(it));
        let lay_out = |(index, arrow): (usize, &'a Arrow)| {
            let (message, now_us) = (&arrow.message, self.view.now_us);
            let (left, right) =
                (self.x(message.sent_us), self.x(arrow.end.map_or(now_us, |it| it.at_us)));
            let share = match arrow.end {
                Some(end) if end.loss.is_some() => LOST_AT,
                Some(_) => 1.0,
                // An overdue message waits just before its receiver.
                None => ratio(now_us - message.sent_us, (message.due_us - message.sent_us).max(1))
                    .min(0.95),
            };
            self.is_visible(left, right).then(|| {
                let (start, end_y) = (self.y(message.from), self.y(message.to));
                let to = Point::new(right, start + (end_y - start) * share);
                PlacedArrow { index, arrow, from: Point::new(left, start), to }
            })
        };
        shown.filter_map(lay_out).collect()
    }

    pub(super) fn arrow_tone(arrow: &Arrow) -> Tone {
        let view = &arrow.message.view;
        if view.kind == PacketKind::Refused { Tone::Bad } else { view.tone }
    }

    pub(super) fn arrows(&mut self, arrows: &[PlacedArrow<'_>]) {
        for PlacedArrow { index, arrow, from, to } in arrows {
            let (from, to, target) = (*from, *to, Target::Arrow(*index));
            let is_heartbeat = arrow.message.view.tag.is_empty();
            let opacity =
                self.opacity(arrow.end.map(|it| it.step)) * if is_heartbeat { 0.5 } else { 1.0 };
            let opacity =
                opacity * if self.prominence(arrow) == Prominence::Receded { 0.4 } else { 1.0 };
            let colour = self.theme.stroke(Self::arrow_tone(arrow));
            let pen = Pen { opacity, ..Pen::new(colour, if is_heartbeat { 1.0 } else { 1.8 }) };
            if self.view.selected == Some(target) {
                self.line(from, to, Pen { opacity: 0.3, ..Pen::new(self.theme.ink, 8.0) });
            }
            self.drawing.hits.push(Hit { target, ends: (from, to) });
            if arrow.is_lost() {
                self.line(from, to, pen.dashed());
                for down in [4.5, -4.5] {
                    let pen = Pen { opacity, ..Pen::new(self.theme.bad, 2.0) };
                    self.line(to.offset(-4.5, -down), to.offset(4.5, down), pen);
                }
            } else if 8.0 < from.distance(to) {
                let (back, side) = (to.direction_to(from), to.direction_to(from).perpendicular());
                let base = to.advanced(back, 9.0);
                self.line(from, base, pen);
                let head = vec![to, base.advanced(side, 3.6), base.advanced(side, -3.6)];
                self.drawing.items.push(Item::Polygon(head, pen));
            }
        }
    }
}
