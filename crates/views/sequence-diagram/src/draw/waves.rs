//! The arrows of a figure, and the label of each wave.

use render::measure::Face;
use run_format::Overlay;
use scene::geometry::elapsed;
use scene::{Point, Prominence, Rect, Subject, Tone, clamp};

use super::Painter;
use super::arrows::PlacedArrow;
use super::states::LINE;
use crate::axis::ratio;
use crate::drawing::{Hit, Pen, Target};
use crate::figure::Figure;
use crate::figure::spacing::FLIGHT;
use crate::figure::waves::{Flight, Place, Wave};

/// The share of the distance between two rows that a lost message stays away from its receiver.
const LOST_AT: f64 = 0.36;

impl<'a> Painter<'a> {
    /// The ends that an arrow has once it is delivered.
    fn route(&self, flight: Flight, figure: &Figure<'_>) -> (Point, Point) {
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
        (from, Point::new(right, self.y(message.to)))
    }

    fn share_until_lost(&self, from: Point, end: Point) -> f64 {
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
            let placed = PlacedArrow { index, arrow, from, to, held_from: None };
            self.is_visible(from.x, to.x).then_some(placed)
        };
        figure.waves.iter().flat_map(|wave| &wave.flights).filter_map(place).collect()
    }

    /// Continues a lone arrow faintly to its receiver, or it would seem to end at a row on its way.
    pub(super) fn remaining_routes(&mut self, figure: &Figure<'_>, heads: &[(usize, Point)]) {
        for wave in &figure.waves {
            let [flight] = wave.flights[..] else { continue };
            let Some((_, head)) = heads.iter().find(|(arrow, _)| *arrow == flight.arrow) else {
                continue;
            };
            let (from, end) = self.route(flight, figure);
            if 1.5 * self.pitch() < (end.y - from.y).abs() {
                self.line(*head, end, Pen::new(self.theme.faint, 1.2).dashed());
            }
        }
    }

    /// Draws the arrows, which end at the edges of chips and bars.
    pub(super) fn flights(
        &mut self,
        figure: &Figure<'_>,
        arrows: Vec<PlacedArrow<'_>>,
        chips: &[Rect],
        bars: &[Rect],
    ) {
        for PlacedArrow { index, arrow, from, to, .. } in arrows {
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
            let arrival = arrow.end.filter(|end| end.loss.is_none()).map(|end| end.step);
            let (from, to) =
                (at_edge(from, to), if arrival.is_some() { at_edge(to, from) } else { to });
            let does_harm = figure
                .bars
                .iter()
                .any(|bar| Some(bar.from) == arrival && bar.label.tone == Tone::Bad);
            let tone = if does_harm { Tone::Bad } else { figure.tone(&arrow.message) };
            let is_subject = self.prominence(arrow) == Prominence::Highlighted;
            let width = if is_subject || does_harm { 3.2 } else { 1.7 };
            let opacity = self.opacity(arrow.end.map(|end| end.step));
            let pen = Pen { opacity, ..Pen::new(self.theme.stroke(tone), width) };
            if is_subject {
                let subject = Subject::Packet(arrow.message.id.clone());
                self.drawing.subject_areas.push((subject, Rect::square(from.lerp(to, 0.5), 12.0)));
            }
            self.selectable(Hit { target: Target::Arrow(index), ends: (from, to) });
            self.shaft(arrow, from, to, pen);
        }
    }

    fn has_begun(&self, wave: &Wave) -> bool {
        wave.flights[0].arrow < self.diagram.arrows.len()
    }

    fn is_subject(&self, wave: &Wave) -> bool {
        let mut sent = wave.flights.iter().filter_map(|own| self.diagram.arrows.get(own.arrow));
        sent.any(|arrow| self.prominence(arrow) == Prominence::Highlighted)
    }

    fn style(&self, wave: &Wave) -> (Face, &'static str) {
        let face = if self.is_subject(wave) { Face::FigureBold } else { Face::Figure };
        (face, if wave.label.tone == Tone::Bad { self.theme.bad } else { self.theme.ink })
    }

    /// An overlay has its own heading, and on a linear axis the labels have no room of their own.
    fn is_outside(&self, wave: &Wave) -> bool {
        matches!(wave.place, Place::Above | Place::Below | Place::Heading)
            && self.view.overlay == Overlay::Plain
            && self.spacing.is_some()
    }

    fn band(&self, wave: &Wave) -> Rect {
        let [left, right] =
            [wave.flights[0].from, wave.first_arrival()].map(|at| self.x_of_step(at));
        let top = self.y(self.lanes[0]) - self.box_height() / 2.0 - LINE - 4.0;
        Rect::new(left, top, (right - left).max(wave.label.width), self.area.bottom() - top)
    }

    pub(super) fn bands(&mut self, figure: &Figure<'_>) {
        for wave in figure.waves.iter().filter(|wave| wave.place == Place::Heading) {
            let band = self.band(wave).inflated(-1.5);
            if self.has_begun(wave)
                && self.is_outside(wave)
                && self.is_visible(band.x, band.right())
            {
                self.block(band, 6.0, Pen::fill(self.theme.shade, 0.6), None);
            }
        }
    }

    pub(super) fn outer_labels(&mut self, figure: &Figure<'_>) {
        for wave in &figure.waves {
            if !self.is_outside(wave) {
                continue;
            }
            let (band, width) = (self.band(wave), wave.label.width);
            let mut area = Rect::new(band.x, band.y + 3.0, width, LINE);
            if wave.place == Place::Heading {
                area.x = band.centre().x - width / 2.0;
            } else if wave.place == Place::Below {
                area.y = self.route(wave.flights[0], figure).0.y + self.box_height() / 2.0 + 1.0;
            }
            if self.reserve(area) && self.has_begun(wave) {
                let (face, ink) = self.style(wave);
                self.write(area, face, ink, &wave.label.text);
            }
        }
    }

    /// `heads` has the index and the head of each arrow that is still on its way.
    pub(super) fn inner_labels(&mut self, figure: &Figure<'_>, heads: &[(usize, Point)]) {
        let all = figure.waves.iter();
        let own = all.clone().filter(|wave| wave.place != Place::Implied && !self.is_outside(wave));
        // A label that only a subject has comes last, since it must not move the others.
        let implied = all.filter(|wave| wave.place == Place::Implied && self.is_subject(wave));
        let waves: Vec<&Wave> = own.chain(implied).collect();
        let places: Vec<Option<Rect>> =
            waves.iter().map(|wave| self.reserve_label(wave, figure)).collect();
        for (wave, place) in waves.into_iter().zip(places) {
            let Some(place) = place.filter(|_| self.has_begun(wave)) else { continue };
            let area = self.reserve_at_head(wave, place, heads).unwrap_or(place);
            let (face, ink) = self.style(wave);
            self.write_on_paper(area, face, ink, &wave.label.text);
        }
    }

    /// A label travels with its arrow until that is near its place, where it would float alone.
    fn reserve_at_head(
        &mut self,
        wave: &Wave,
        place: Rect,
        heads: &[(usize, Point)],
    ) -> Option<Rect> {
        let (_, head) = *heads.iter().find(|(arrow, _)| *arrow == wave.flights[0].arrow)?;
        if place.centre().x <= head.x || place.distance(head) < LINE {
            return None;
        }
        let beside = [-0.5, -1.0, 0.0].map(|lines| head.offset(8.0, lines * LINE));
        let areas = beside.map(|corner| Rect::new(corner.x, corner.y, place.width, LINE));
        areas.into_iter().find(|area| self.reserve(*area))
    }

    fn reserve_label(&mut self, wave: &Wave, figure: &Figure<'_>) -> Option<Rect> {
        let half = Point::new(wave.label.width / 2.0, LINE / 2.0);
        let routes = wave.flights.iter().take(4).map(|flight| self.route(*flight, figure));
        let routes: Vec<_> = routes.filter(|(from, to)| self.is_visible(from.x, to.x)).collect();
        // On an arrow between two rows if possible, and else beside it.
        let mut places = Vec::new();
        for shift in [0.0, 0.8, -0.8, 1.3, -1.3] {
            for rows in [0.5, 1.5, 2.5, 0.3, 0.7] {
                for (from, to) in &routes {
                    let share = rows * self.pitch() / (to.y - from.y).abs();
                    if share < 1.0 {
                        let centre = from.lerp(*to, share).offset(shift * half.x, 0.0);
                        places.push(Rect::around(centre, half));
                    }
                }
            }
        }
        places.into_iter().find(|place| self.reserve(*place))
    }
}
