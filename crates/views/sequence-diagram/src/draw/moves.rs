//! The diagram of a whiteboard: a column for each move, and a stub for a message that is late.

use std::collections::BTreeSet;

use render::layout::Anchor;
use render::measure::{Face, fit};
use render::wrap::wrap;
use scene::geometry::to_f64;
use scene::{Order, Point, Rect};

use super::arrows::PlacedArrow;
use super::{Painter, View};
use crate::axis::Axis;
use crate::diagram::{Arrow, Diagram};
use crate::drawing::{Hit, Pen, Target};
use crate::filter::{Filter, Heartbeats};

/// The height of the headings, and of one of their lines.
pub(super) const HEADINGS: f64 = 50.0;
const LINE: f64 = 14.0;
const LINES_MAX: usize = 3;
/// The width of one hop of a message, in CSS pixels, and the margin on each side of a column.
const HOP: f64 = 44.0;
const MARGIN: f64 = 14.0;
const COLUMN_MIN: f64 = 84.0;
/// A stub is this long.
const STUB: f64 = 26.0;

/// The axis of a whiteboard, in CSS pixels, and the edges of its columns.
pub(super) struct Columns {
    pub(super) axis: Axis,
    /// One more than there are moves.
    pub(super) edges: Vec<f64>,
}

impl Columns {
    /// Within a move, only a message that follows from another takes more room.
    pub(super) fn new(diagram: &Diagram, view: &View) -> Self {
        let mut arrivals: Vec<(u64, u64)> = Vec::new();
        for (_, arrow) in drawn_arrows(diagram, view) {
            if let Some(end) = arrow.end.filter(|_| !diagram.is_stub(arrow)) {
                arrivals.push((end.at_us, arrow.message.sent_us));
            }
        }
        arrivals.order_by_key(|times| *times);

        let mut points: Vec<(u64, f64)> = Vec::new();
        let mut edges = vec![0.0];
        for (index, column) in diagram.moves.iter().enumerate() {
            let until_us = diagram.moves.get(index + 1).map_or(u64::MAX, |next| next.from_us);
            let left = edges[index];
            let mut x = left + MARGIN;
            points.push((column.from_us, x));
            // What is sent from this time on is one hop further.
            let mut hop_from_us = 0;
            let own =
                arrivals.iter().filter(|(at_us, _)| (column.from_us..until_us).contains(at_us));
            for &(at_us, sent_us) in own {
                let is_late = sent_us < column.from_us;
                if sent_us >= hop_from_us && !is_late {
                    if points.last().is_some_and(|(last_us, _)| *last_us < sent_us) {
                        points.push((sent_us, x));
                    }
                    x += HOP;
                    hop_from_us = at_us;
                }
                points.push((at_us, x));
            }
            let right = (x + MARGIN + STUB / 2.0).max(left + COLUMN_MIN);
            // The steps after the last arrival, such as a commit, stay with it.
            let last_us = diagram.steps.iter().map(|step| step.at_us).rfind(|us| *us < until_us);
            points.extend(last_us.filter(|us| *us >= column.from_us).map(|us| (us, x)));
            edges.push(right);
        }
        // The states that last go on to the edge of the last column.
        points.push((u64::MAX, edges[edges.len() - 1]));
        Self { axis: Axis::through(points), edges }
    }
}

/// The arrows of the moves, with their indexes. A repeated failure is a move of its own here, and a
/// heartbeat matters if it has an answer that is drawn.
fn drawn_arrows<'a>(diagram: &'a Diagram, view: &View) -> Vec<(usize, &'a Arrow)> {
    let unfolded = Filter { heartbeats: Heartbeats::Shown, ..view.filter.clone() };
    let tagged = diagram.arrows.iter().filter(|arrow| !arrow.message.is_heartbeat());
    let answered: BTreeSet<u64> = tagged.filter_map(|arrow| arrow.message.produced_in).collect();
    let is_drawn = |(_, arrow): &(usize, &Arrow)| {
        let matters = !arrow.message.is_heartbeat()
            || view.filter.heartbeats == Heartbeats::Shown
            || arrow.arrival().is_some_and(|step| answered.contains(&step));
        // What was still in flight when the clock stopped has no column to start in.
        matters && unfolded.shows(arrow) && diagram.move_at(arrow.message.sent_us).is_some()
    };
    diagram.arrows.iter().enumerate().filter(is_drawn).collect()
}

impl Diagram {
    /// Whether a message has outlasted the move that sent it, and has not been delivered.
    fn is_stub(&self, arrow: &Arrow) -> bool {
        match arrow.end {
            None => true,
            Some(end) if end.loss.is_some() => {
                self.move_at(end.at_us) != self.move_at(arrow.message.sent_us)
            }
            Some(_) => false,
        }
    }
}

impl Painter<'_> {
    pub(super) fn moves(&mut self, edges: &[f64]) {
        self.columns(edges);
        self.lines();
        self.spans();
        let mut arrows = Vec::new();
        for (index, arrow) in drawn_arrows(self.diagram, self.view) {
            let message = &arrow.message;
            let from = Point::new(self.x(message.sent_us), self.y(message.from));
            let receiver = self.y(message.to);
            match arrow.end.filter(|_| !self.diagram.is_stub(arrow)) {
                Some(end) => {
                    let mut to = Point::new(self.x(end.at_us), receiver);
                    if arrow.is_lost() {
                        to = from.lerp(to, self.share_until_lost(from, to));
                    }
                    let (held_from, destination) = (None, None);
                    let placed = PlacedArrow { index, arrow, from, to, held_from, destination };
                    arrows.extend(self.is_visible(from.x, to.x).then_some(placed));
                }
                // Those to different nodes fan out.
                None if self.is_visible(from.x, from.x + STUB) => {
                    self.stub(index, from, Point::new(from.x + 2.5 * self.pitch(), receiver));
                }
                None => {}
            }
        }
        self.arrow_halos(&arrows);
        self.arrows(&arrows);
        self.marks();
        self.arrow_labels(&arrows, &[]);
    }

    fn columns(&mut self, edges: &[f64]) {
        for (column, edges) in self.diagram.moves.iter().zip(edges.windows(2)) {
            let [left, right] = [edges[0], edges[1]].map(|edge| self.origin + edge * self.unit);
            if !self.is_visible(left, right) {
                continue;
            }
            let band = Rect::new(left + 1.5, 2.0, right - left - 3.0, self.area.bottom() - 2.0);
            self.block(band, 8.0, Pen::fill(self.theme.shade, 0.6), None);
            let room = band.width - 10.0;
            let mut lines: Vec<String> =
                wrap(&column.heading, Face::Tag, room).into_iter().map(str::to_owned).collect();
            if lines.len() > LINES_MAX {
                let rest = lines.split_off(LINES_MAX - 1).join(" ");
                lines.push(fit(&rest, Face::Tag, room));
            }
            for (index, line) in lines.iter().enumerate() {
                let at = Point::new(band.x + 5.0, 17.0 + to_f64(index) * LINE);
                self.text(at, Anchor::Start, Face::Tag, self.theme.ink, line);
            }
            self.occupied.push(Rect { height: HEADINGS - 4.0, ..band });
        }
    }

    /// The start of a message on its way to this point. It ends in a ring, or in a cross once lost.
    fn stub(&mut self, index: usize, from: Point, towards: Point) {
        let arrow = &self.diagram.arrows[index];
        let to = from.advanced(from.direction_to(towards), STUB);
        let pen = Pen { opacity: self.opacity(None), ..Pen::new(self.theme.soft, 1.3) };
        self.selectable(Hit { target: Target::Arrow(index), ends: (from, to) });
        self.line(from, to, pen.dotted());
        if arrow.is_lost() {
            self.cross(to, 0.6 * pen.opacity);
        } else {
            self.block(Rect::square(to, 2.6), 2.6, Pen::fill(self.theme.paper, 1.0), Some(pen));
        }
    }
}
