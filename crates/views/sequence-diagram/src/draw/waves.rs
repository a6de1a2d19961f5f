//! The arrows of a figure.

use scene::geometry::elapsed;
use scene::{Point, Prominence, Rect, Subject, Tone, clamp};

use super::Painter;
use super::arrows::{HEAD, PlacedArrow};
use crate::axis::ratio;
use crate::drawing::{Hit, Pen, Target};
use crate::figure::Figure;
use crate::figure::spacing::FLIGHT;
use crate::figure::waves::Flight;

/// The share of the distance between two rows that a lost message stays away from its receiver.
const LOST_AT: f64 = 0.36;
/// Among more arrows than this, those that a caption names stand out only if the others are pale.
const CROWD: usize = 24;

impl<'a> Painter<'a> {
    /// The ends that an arrow has once it is delivered.
    pub(super) fn route(&self, flight: Flight, figure: &Figure<'_>) -> (Point, Point) {
        let message = &figure.story.arrows[flight.arrow].message;
        let from = Point::new(self.x_of_step(flight.from), self.y(message.from));
        let right = match self.spacing {
            _ if flight.to == flight.from => from.x + FLIGHT,
            None if figure.story.last_step() < flight.to => {
                let left_us = message.due_us.saturating_sub(self.view.now_us);
                self.now_x() + ratio(left_us, self.view.latency_us.max(1)) * self.unit
            }
            Some(_) | None => self.x_of_step(flight.to),
        };
        // The head of a message in flight stays in view, or its receiver would be unknown.
        let is_in_flight = self.has_happened(flight.from) && !self.has_happened(flight.to);
        let right = if is_in_flight && self.view.pan <= 0.0 {
            right.min(self.view.size.0 - HEAD).max(from.x)
        } else {
            right
        };
        (from, Point::new(right, self.y(message.to)))
    }

    pub(super) fn share_until_lost(&self, from: Point, end: Point) -> f64 {
        1.0 - LOST_AT * self.pitch() / (end.y - from.y).abs().max(self.pitch())
    }

    /// Keeps labels off the ends of lost messages.
    pub(super) fn reserve_crosses(&mut self, figure: &Figure<'_>) {
        for flight in figure.waves.iter().flat_map(|wave| &wave.flights) {
            if figure.story.arrows[flight.arrow].is_lost() {
                let (from, end) = self.route(*flight, figure);
                let cross = from.lerp(end, self.share_until_lost(from, end));
                self.reserve(Rect::around(cross, Point::new(4.0, 8.0)));
            }
        }
    }

    /// The visible arrows, as far as their messages have come.
    pub(super) fn travelled(&self, figure: &Figure<'a>) -> Vec<PlacedArrow<'a>> {
        let place = |flight: &Flight| {
            let arrow = self.diagram.arrows.get(flight.arrow)?;
            let (from, end) = self.route(*flight, figure);
            let short = self.share_until_lost(from, end);
            let timed = || elapsed(arrow.message.sent_us, arrow.message.due_us, self.view.now_us);
            let share = match arrow.end {
                Some(_) if arrow.is_lost() => short,
                Some(_) => 1.0,
                // Its end is only a guess, which changes with every step.
                None if figure.story.last_step() < flight.to && arrow.hold.is_none() => {
                    timed().min(short)
                }
                None => {
                    let passed = (self.now_x() - from.x) / (end.x - from.x).max(1.0);
                    // Other events can leave the playhead at the sender for most of the flight.
                    let least = match arrow.hold {
                        None => timed() / 2.0,
                        Some(_) => 0.0,
                    };
                    clamp(passed.max(least), 0.0, short)
                }
            };
            let (index, to) = (flight.arrow, from.lerp(end, share));
            let destination = arrow.end.is_none().then_some(end);
            let placed = PlacedArrow { index, arrow, from, to, held_from: None, destination };
            self.is_visible(from.x, destination.unwrap_or(to).x).then_some(placed)
        };
        figure.waves.iter().flat_map(|wave| &wave.flights).filter_map(place).collect()
    }

    /// Draws the arrows, which end at the edges of chips and bars.
    pub(super) fn flights(
        &mut self,
        figure: &Figure<'_>,
        arrows: Vec<PlacedArrow<'_>>,
        chips: &[Rect],
        bars: &[Rect],
    ) {
        let is_named =
            |placed: &PlacedArrow<'_>| self.prominence(placed.arrow) == Prominence::Highlighted;
        let others_recede = CROWD < arrows.len() && arrows.iter().any(is_named);
        for PlacedArrow { index, arrow, from, to, destination, .. } in arrows {
            let at_edge = |end: Point, other: Point| {
                if let Some(chip) = chips.iter().find(|chip| chip.centre().distance(end) < 1.0) {
                    if chip.contains(other) { other } else { chip.edge_toward(other) }
                } else if chips.iter().chain(bars).any(|area| area.inflated(1.0).contains(end)) {
                    let half = self.box_height() / 2.0;
                    end.offset(0.0, clamp(other.y - end.y, -half, half))
                } else {
                    end
                }
            };
            let arrival = arrow.arrival();
            let mut end = destination.unwrap_or(to);
            let is_doomed = self.diagram.is_doomed(index);
            if is_doomed {
                end = from.lerp(end, self.share_until_lost(from, end));
            }
            let share = from.distance(to) / from.distance(end).max(1.0);
            let (from, to) = (
                at_edge(from, end),
                if arrow.is_lost() || is_doomed { end } else { at_edge(end, from) },
            );
            let does_harm = figure
                .bars
                .iter()
                .any(|bar| Some(bar.from) == arrival && bar.label.tone == Tone::Bad);
            let tone = if does_harm { Tone::Bad } else { figure.tone(&arrow.message) };
            let is_subject = self.prominence(arrow) == Prominence::Highlighted;
            let width = if is_subject || does_harm { 3.2 } else { 1.7 };
            let strength = if others_recede && !is_subject && !does_harm { 0.45 } else { 1.0 };
            let opacity = strength * self.opacity(arrow.end.map(|end| end.step));
            let pen = Pen { opacity, ..Pen::new(self.theme.arrow(tone), width) };
            if is_subject {
                let subject = Subject::Packet(arrow.message.id.clone());
                self.drawing.subject_areas.push((subject, Rect::square(from.lerp(to, 0.5), 12.0)));
            }
            self.selectable(Hit { target: Target::Arrow(index), ends: (from, to) });
            if destination.is_some() {
                let base = to.advanced(to.direction_to(from), HEAD);
                let reached = from.lerp(base, share);
                self.line(from, reached, pen);
                self.line(reached, base, Pen { width: width.min(2.4), ..pen.dotted() });
                if is_doomed {
                    self.cross(to, opacity);
                } else {
                    self.head(from, to, pen);
                }
            } else {
                self.shaft(arrow, from, to, pen);
            }
        }
    }
}
