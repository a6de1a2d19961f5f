//! Instantaneous events: timeouts, commits, decisions, faults and violations.

use render::measure::{Face, width};
use run_format::Overlay;
use scene::{Order, Point, Rect, clip};
use view_model::StepRecord;

use super::Painter;
use crate::diagram::{Mark, MarkShape};
use crate::drawing::{Hit, Item, Pen, Target};

impl Painter<'_> {
    pub(super) fn marks(&mut self) {
        let (mut timeouts, mut verticals) = (Vec::new(), Vec::new());
        for (index, mark) in self.diagram.marks.iter().enumerate() {
            let (x, target) = (self.x(mark.at_us), Target::Mark(index));
            let is_shown = mark.node.is_none() || self.view.overlay != Overlay::Operations;
            // On a whiteboard a fault is a move, and the heading of its column names it.
            let is_move = matches!(mark.shape, MarkShape::Fault | MarkShape::Healed);
            let has_column = self.diagram.move_at(mark.at_us).is_some();
            if !self.diagram.moves.is_empty() && (is_move || !has_column) {
                continue;
            }
            if !is_shown || !self.is_visible(x, x) || !self.view.filter.has_lane(mark.node) {
                continue;
            }
            let ends = match mark.node {
                Some(node) => (Point::new(x, self.y(node)), Point::new(x, self.y(node))),
                None => (Point::new(x, self.area.y), Point::new(x, self.area.bottom())),
            };
            if self.view.selected == Some(target) {
                let around = Rect::square(ends.0, 10.0).union(&Rect::square(ends.1, 10.0));
                self.block(around, 10.0, Pen::fill(self.theme.ink, 0.25), None);
            }
            self.drawing.hits.push(Hit { target, ends });
            self.mark(mark, ends);
            timeouts.extend((mark.shape == MarkShape::Timeout).then_some((mark, ends.0)));
            verticals.extend(self.vertical_pen(mark.shape).map(|pen| (mark, ends, pen)));
        }
        verticals.order_by_key(|(mark, ..)| mark.shape != MarkShape::Violation);
        for (mark, ends, pen) in verticals {
            self.name_vertical(mark, ends, pen);
        }
        // On a whiteboard the user fires the timers, and the headings say what for.
        if 34.0 < self.pitch() && self.diagram.moves.is_empty() {
            self.name_timers(&timeouts);
        }
    }

    /// Names each timer of a node once, at the first timeout that has room for it.
    fn name_timers(&mut self, timeouts: &[(&Mark, Point)]) {
        let mut named = Vec::new();
        for (Mark { node, label, .. }, at) in timeouts {
            let at = || at.offset(-width(label, Face::Note) - 2.0, 20.0);
            if !named.contains(&(node, label))
                && self.label(at(), Face::Note, self.theme.soft, label)
            {
                named.push((node, label));
            }
        }
    }

    pub(super) fn mark(&mut self, mark: &Mark, ends: (Point, Point)) {
        let (at, theme, opacity) = (ends.0, self.theme, self.opacity(Some(mark.step)));
        let ink = Pen { opacity, ..Pen::new(theme.ink, 1.3) };
        if matches!(mark.shape, MarkShape::Decision | MarkShape::Commit) && !mark.label.is_empty() {
            self.milestone(mark, at);
        }
        match mark.shape {
            MarkShape::Decision => self.block(Rect::square(at, 2.8), 2.8, ink, None),
            MarkShape::Commit => {
                for (radius, colour) in [(8.5, theme.paper), (6.5, theme.good)] {
                    let corners = [(0.0, -radius), (radius, 0.0), (0.0, radius), (-radius, 0.0)];
                    let corners = corners.map(|(x, y)| at.offset(x, y)).to_vec();
                    self.drawing.items.push(Item::Polygon(corners, Pen::fill(colour, opacity)));
                }
            }
            MarkShape::Timeout => {
                self.block(Rect::square(at, 6.0), 6.0, Pen::fill(theme.panel, 1.0), Some(ink));
                self.line(at, at.offset(0.0, -4.0), ink);
                self.line(at, at.offset(3.0, 0.0), ink);
            }
            MarkShape::Fault | MarkShape::Healed | MarkShape::Violation => {
                let line = self.vertical_pen(mark.shape).map(|pen| Item::Line(ends.0, ends.1, pen));
                self.drawing.items.extend(line);
            }
        }
    }

    /// Names the phase that a node has reached, at whichever corner of its mark is free.
    fn milestone(&mut self, mark: &Mark, at: Point) {
        let (text, colour) = (&mark.label, self.theme.good);
        let before = -width(text, Face::Role) - 8.0;
        // The arrow that leads to the mark would cross the label on its own side. Below the last lane
        // there may be only the axis.
        let cause = self.diagram.step(mark.step).and_then(StepRecord::delivered);
        let comes_from_above =
            cause.is_some_and(|it| self.lanes.contains(&it.from) && self.y(it.from) < at.y);
        let corners = match comes_from_above && at.y + 22.0 < self.area.bottom() {
            true => [(before, 19.0), (8.0, -9.0), (before, -9.0), (8.0, 19.0)],
            false => [(before, -9.0), (before, 19.0), (8.0, -9.0), (8.0, 19.0)],
        };
        _ = corners.into_iter().any(|(x, y)| self.label(at.offset(x, y), Face::Role, colour, text));
    }

    /// Labels a line across all lanes: above the lanes if there is room, or else between them.
    fn name_vertical(&mut self, mark: &Mark, (top, bottom): (Point, Point), pen: Pen) {
        let text = clip(mark.label.clone(), 40);
        let before = -width(&text, Face::Tag) - 6.0;
        let sides = if mark.shape == MarkShape::Violation { [before, 4.0] } else { [4.0, before] };
        let mut label = |y| {
            sides.iter().any(|x| self.label(Point::new(top.x + x, y), Face::Tag, pen.colour, &text))
        };
        if label(top.y - 9.0) {
            self.line(top.offset(0.0, -20.0), top, pen);
        } else {
            _ = label(top.y + 8.0) || label(bottom.y - 6.0);
        }
    }

    /// The pen of a mark that is a line across all lanes.
    const fn vertical_pen(&self, shape: MarkShape) -> Option<Pen> {
        match shape {
            MarkShape::Fault => Some(Pen::new(self.theme.warn, 1.0).dashed()),
            MarkShape::Healed => Some(Pen::new(self.theme.good, 1.0).dashed()),
            MarkShape::Violation => Some(Pen::new(self.theme.bad, 2.5)),
            MarkShape::Timeout | MarkShape::Commit | MarkShape::Decision => None,
        }
    }
}
