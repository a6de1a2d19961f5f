//! The arrows of messages, and their labels.

use render::layout::Anchor;
use render::measure::{Face, width};
use scene::{PacketKind, Point, Prominence, Rect, Tone};

use super::Painter;
use super::phases::{Phase, split_tag};
use crate::axis::ratio;
use crate::diagram::Arrow;
use crate::drawing::{Hit, Item, Pen, Target};

/// More labels than this would cover the arrows.
const LABELS_MAX: usize = 80;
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

    fn arrow_tone(arrow: &Arrow) -> Tone {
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
            if arrow.end.is_some_and(|it| it.loss.is_some()) {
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

    /// A broadcast has one label, and so do equal replies. Under the heading of its phase, a
    /// label leaves out the name of the message. The latest arrows are labelled first.
    pub(super) fn arrow_labels(&mut self, arrows: &[PlacedArrow<'_>], phases: &[Phase]) {
        let mut labelled: Vec<&PlacedArrow<'_>> = Vec::new();
        for placed in arrows
            .iter()
            .rev()
            .filter(|it| self.keeps_label(it.arrow, arrows.len()))
            .collect::<Vec<_>>()
        {
            let (message, tag) = (&placed.arrow.message, &placed.arrow.message.view.tag);
            let is_similar = |other: &&PlacedArrow<'_>| {
                let it = &other.arrow.message;
                it.view.tag == *tag
                    && (it.from == message.from || it.to == message.to)
                    && (other.from.x - placed.from.x).abs() < self.unit / 2.0
            };
            let has_heading = phases.iter().any(|phase| phase.covers(placed));
            let text = if has_heading { split_tag(tag).1 } else { tag };
            let is_faint = self.opacity(placed.arrow.end.map(|it| it.step)) < 1.0;
            if text.is_empty() || is_faint || labelled.iter().any(is_similar) {
                continue;
            }
            if self.pill(placed, text) {
                labelled.push(placed);
            }
            if LABELS_MAX <= labelled.len() {
                return;
            }
        }
    }

    fn pill(&mut self, placed: &PlacedArrow<'_>, text: &str) -> bool {
        let half_size = Point::new((width(text, Face::Tag) / 2.0 + 6.0).max(8.5), 8.5);
        let length = (placed.to.y - placed.from.y).abs();
        let between_lanes = [0.5, 1.5, 2.5].map(|lanes| lanes * self.pitch() / length.max(1.0));
        let shares = between_lanes.into_iter().filter(|it| *it < 0.9).chain([0.3, 0.65]);
        let mut areas =
            shares.map(|share| Rect::around(placed.from.lerp(placed.to, share), half_size));
        let Some(area) = areas.find(|area| 20.0 < length && self.reserve(area.inflated(1.0)))
        else {
            return false;
        };
        let theme = self.theme.at(self.prominence(placed.arrow));
        let edge = Some(Pen::new(theme.stroke(Self::arrow_tone(placed.arrow)), 1.5));
        let fill = Pen::fill(self.theme.panel, 1.0);
        self.labels.push(Item::Box { area, radius: 8.5, fill, edge });
        let (at, colour, text) = (area.centre().offset(0.0, 3.7), theme.ink, text.to_owned());
        self.labels.push(Item::Text { at, anchor: Anchor::Middle, face: Face::Tag, colour, text });
        true
    }
}
