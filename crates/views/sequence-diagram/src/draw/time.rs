//! The time axis below the lanes, with its breaks, and the brackets that measure requests.

use render::layout::Anchor;
use render::measure::{Face, width};
use run_format::duration::show_us;
use scene::{Point, Rect};
use view_model::format_duration;

use super::Painter;
use crate::axis::{Scale, ratio};
use crate::diagram::SpanKind;
use crate::drawing::{Item, Pen};

/// The minimum distance between two ticks, in CSS pixels.
const TICK_GAP: f64 = 90.0;
/// The minimum distance between two breaks.
const BREAK_GAP: f64 = 14.0;
/// The warning at the end of an axis that has breaks.
const NOT_TO_SCALE: &str = "not to scale";

impl Painter<'_> {
    pub(super) fn time_axis(&mut self) {
        let (theme, area) = (self.theme, self.area);
        let face = self.face(Face::Note);
        let on_axis = |x| Point::new(x, area.bottom());
        self.line(on_axis(area.x), on_axis(area.right()), Pen::new(theme.faint, 1.0));
        let mut right = self.view.size.0;
        if self.breaks() {
            let at = on_axis(right - 6.0).offset(0.0, 18.0);
            self.text(at, Anchor::End, face, theme.soft, NOT_TO_SCALE);
            right = at.x - width(NOT_TO_SCALE, face) - 12.0;
        }
        let mut free = area.x - 1.0;
        for at_us in self.tick_times() {
            let x = self.x(at_us);
            if x < free {
                continue;
            }
            let is_rounded = self.view.scale == Scale::Compressed && 10_000 <= at_us;
            let time = show_us(at_us - if is_rounded { at_us % 1_000 } else { 0 });
            if x + 4.0 + width(&time, face) <= right {
                self.line(on_axis(x), on_axis(x).offset(0.0, 18.0), Pen::new(theme.faint, 1.0));
                self.text(on_axis(x).offset(4.0, 18.0), Anchor::Start, face, theme.soft, &time);
                free = x + TICK_GAP - 1.0;
            }
        }
    }

    /// The candidates for ticks: the events of a compressed axis, or round times of a linear one.
    fn tick_times(&self) -> Vec<u64> {
        if self.view.scale == Scale::Compressed {
            return self.axis.points().iter().map(|(at_us, _)| *at_us).collect();
        }
        let steps = (0..15).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
        let is_wide = |us: &u64| TICK_GAP <= ratio(*us, self.view.latency_us.max(1)) * self.unit;
        let Some(step_us) = steps.into_iter().find(is_wide) else { return Vec::new() };
        let (from_us, _) = self.axis.points()[0];
        let indexes = from_us.div_ceil(step_us)..=self.view.now_us / step_us;
        // The first visible tick is found by bisection, since a zoomed axis can have millions.
        let (mut low, mut high) = (*indexes.start(), *indexes.end());
        while low < high {
            let middle = low.midpoint(high);
            if self.x(middle * step_us) < self.area.x - 1.0 {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        let times = (low..=*indexes.end()).map(|index| index * step_us);
        times.take_while(|at_us| self.x(*at_us) < self.view.size.0).collect()
    }

    /// Draws two slashes wherever time is left out, and returns whether any is visible.
    fn breaks(&mut self) -> bool {
        let (theme, area) = (self.theme, self.area);
        let mut last = None;
        for (from, to) in self.axis.breaks().to_vec() {
            let [left, right] = [from, to].map(|position| self.origin + position * self.unit);
            let (left, right) = (left.max(area.x), right.min(area.right()));
            let x = left.midpoint(right);
            if right <= left || last.is_some_and(|last| x < last + BREAK_GAP) {
                continue;
            }
            let at = Point::new(x, area.bottom());
            let ends =
                [(-4.5, 5.0), (0.5, -5.0), (4.5, -5.0), (-0.5, 5.0)].map(|(x, y)| at.offset(x, y));
            self.drawing.items.push(Item::Polygon(ends.to_vec(), Pen::fill(theme.paper, 1.0)));
            self.line(ends[0], ends[1], Pen::new(theme.soft, 1.3));
            self.line(ends[2], ends[3], Pen::new(theme.soft, 1.3));
            last = Some(x);
        }
        last.is_some()
    }

    /// On a linear axis, brackets each finished request and writes its duration, the latest first.
    pub(super) fn brackets(&mut self) {
        if self.view.scale != Scale::Linear {
            return;
        }
        for span in self.diagram.spans.iter().rev() {
            if let (SpanKind::Request(_), Some(node), Some(to_us)) =
                (&span.kind, span.node, span.to_us)
                && self.view.filter.has_lane(span.node)
                && self.is_visible(self.x(span.from_us), self.x(to_us))
            {
                let ends =
                    [span.from_us, to_us].map(|at_us| Point::new(self.x(at_us), self.y(node)));
                self.bracket(ends, &format_duration(to_us - span.from_us));
            }
        }
    }

    /// A dimension line with its text in the middle, or before it if it is too short.
    fn bracket(&mut self, [from, to]: [Point; 2], text: &str) {
        let (ink, paper) = (self.theme.ink, self.theme.paper);
        let face = self.face(Face::Role);
        let half = Point::new(width(text, face) / 2.0 + 5.0, 9.0);
        let visible = Point::new(from.x.max(self.area.x), from.y);
        let is_long = 2.0 * half.x + 6.0 <= to.x - visible.x;
        let centre = if is_long { visible.lerp(to, 0.5) } else { from.offset(-half.x - 4.0, 0.0) };
        let area = Rect::around(centre, half);
        if to.x - from.x < 12.0 || !self.reserve(area) {
            return;
        }
        let pen = Pen::new(ink, 2.5);
        self.labels.push(Item::Line(from, to, pen));
        self.labels.extend(
            [from, to].map(|at| Item::Line(at.offset(0.0, -9.0), at.offset(0.0, 9.0), pen)),
        );
        self.labels.push(Item::Box { area, radius: 4.0, fill: Pen::fill(ink, 1.0), edge: None });
        let (at, text) = (centre.offset(0.0, face.size() * 0.35), text.to_owned());
        self.labels.push(Item::Text { at, anchor: Anchor::Middle, face, colour: paper, text });
    }
}
