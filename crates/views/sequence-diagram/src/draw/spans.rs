//! States with a duration: roles, locks, downtime, fsync waits, pending requests and partitions.

use render::measure::{Face, fit};
use scene::{ActorId, Lifecycle, Order, Point, Rect};
use view_model::LaneBar;

use super::Painter;
use crate::diagram::{Span, SpanKind};
use crate::drawing::Pen;

impl Painter<'_> {
    pub(super) fn spans(&mut self) {
        let layer = |span: &&Span| match span.kind {
            SpanKind::Partition(_) => 0,
            SpanKind::Request(_) => 1,
            SpanKind::Bar(_) => 2,
            SpanKind::Fsync => 3,
            SpanKind::Stopped(_) => 4,
        };
        let ends =
            |span: &Span| (self.x(span.from_us), self.x(span.to_us.unwrap_or(self.view.now_us)));
        let shown = self.diagram.spans.iter().filter(|it| self.view.filter.has_lane(it.node));
        let mut spans: Vec<_> = shown.map(|span| (span, ends(span))).collect();
        spans.retain(|(_, (left, right))| left < right && self.is_visible(*left, *right));
        spans.order_by_key(|(span, _)| layer(span));
        for (span, (left, right)) in spans {
            let (left, y) = (left.max(self.area.x - 12.0), span.node.map_or(0.0, |it| self.y(it)));
            let band = |height: f64| Rect::new(left, y - height / 2.0, right - left, height);
            let (theme, pitch) = (self.theme, self.pitch());
            match &span.kind {
                SpanKind::Partition(cuts) => self.partition(cuts, left, right),
                SpanKind::Request(_) => {
                    let edge = Pen::new(theme.soft, 1.0);
                    self.block(band(7.0), 2.0, Pen::fill(theme.panel, 1.0), Some(edge));
                }
                SpanKind::Bar(bar) => {
                    self.bar(bar, band(if bar.is_strong { (pitch * 0.4).min(14.0) } else { 3.5 }));
                }
                SpanKind::Fsync => {
                    self.block(band(9.0), 1.0, Pen::fill(theme.ink, 0.45), None);
                    self.caption(band(9.0), "fsync");
                }
                SpanKind::Stopped(lifecycle) => {
                    let (area, edge) = (band((pitch * 0.6).min(26.0)), Pen::new(theme.soft, 1.0));
                    self.block(area, 5.0, Pen::fill(theme.shade, 0.92), Some(edge.dashed()));
                    let label = if *lifecycle == Lifecycle::Paused { "paused" } else { "down" };
                    if 56.0 < area.width {
                        self.label(area.centre().offset(-18.0, 4.0), Face::Note, theme.ink, label);
                    }
                }
            }
        }
    }

    fn bar(&mut self, bar: &LaneBar, area: Rect) {
        self.block(area, 7.0, Pen::fill(self.theme.stroke(bar.tone), 1.0), None);
        if bar.is_strong || 60.0 < self.pitch() && 180.0 < area.width {
            self.caption(area, &bar.label);
        }
    }

    /// Writes a text above a box, if it fits whole.
    fn caption(&mut self, area: Rect, text: &str) {
        let left = area.x.max(self.area.x) + 3.0;
        if fit(text, Face::Note, area.right() - left) == text {
            self.label(Point::new(left, area.y - 4.0), Face::Note, self.theme.soft, text);
        }
    }

    /// Tints the time of a partition, and draws a wall between neighbouring lanes that it separates.
    pub(super) fn partition(&mut self, cuts: &[(ActorId, ActorId)], left: f64, right: f64) {
        let area = Rect::new(left, self.area.y, right - left, self.area.height);
        self.block(area, 0.0, Pen::fill(self.theme.warn, 0.06), None);
        for pair in self.lanes.clone().windows(2) {
            let is_cut = |a, b| cuts.contains(&(a, b)) || cuts.contains(&(b, a));
            // If a server reaches both, only a link is cut, and other messages pass between them.
            let is_bridged = self.diagram.lanes.iter().any(|lane| {
                lane.group == scene::Group::Server
                    && self.lanes.contains(&lane.node)
                    && pair.iter().all(|end| !is_cut(lane.node, *end))
            });
            if is_cut(pair[0], pair[1]) && !is_bridged {
                let y = self.y(pair[0]).midpoint(self.y(pair[1]));
                let pen = Pen::new(self.theme.warn, 2.5).dashed();
                self.line(Point::new(left, y), Point::new(right, y), pen);
            }
        }
    }
}
