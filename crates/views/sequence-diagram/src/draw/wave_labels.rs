//! The label of each wave of a figure: above or below the rows, or else on one of its arrows.

use render::measure::Face;
use run_format::Overlay;
use scene::{Point, Prominence, Rect, Tone};

use super::Painter;
use super::states::LINE;
use crate::drawing::{Pen, distance_to_line};
use crate::figure::Figure;
use crate::figure::spacing::Density;
use crate::figure::waves::{Place, Wave};

/// The whole course of a visible arrow, also after the playhead.
struct Course<'a> {
    wave: &'a Wave,
    from: Point,
    to: Point,
}

impl Painter<'_> {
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

    fn band(&self, wave: &Wave, figure: &Figure<'_>) -> Rect {
        let [left, right] =
            [wave.flights[0].from, wave.first_arrival()].map(|at| self.x_of_step(at));
        let lines = if wave.is_raised { 2.0 } else { 1.0 };
        let top = self.y(self.lanes[0]) - self.box_height() / 2.0 - lines * LINE - 4.0;
        Rect::new(
            left,
            top,
            (right - left).max(figure.column_width(wave)),
            self.area.bottom() - top,
        )
    }

    pub(super) fn bands(&mut self, figure: &Figure<'_>) {
        for wave in figure.waves.iter().filter(|wave| wave.place == Place::Heading) {
            let band = self.band(wave, figure).inflated(-1.5);
            if self.has_begun(wave)
                && self.is_outside(wave)
                && self.is_visible(band.x, band.right())
            {
                self.block(band, 6.0, Pen::fill(self.theme.shade, 0.6), None);
            }
        }
    }

    /// Writes the labels above and below the rows. Returns the waves that a caption names, and that
    /// have no label there although they should.
    pub(super) fn outer_labels<'w>(&mut self, figure: &'w Figure<'_>) -> Vec<&'w Wave> {
        let mut homeless = Vec::new();
        for wave in &figure.waves {
            if !self.is_outside(wave) {
                continue;
            }
            let (band, width) = (self.band(wave, figure), wave.label.width);
            let mut area = Rect::new(band.x, band.y + 3.0, width, LINE);
            if wave.place == Place::Below {
                area.y = self.route(wave.flights[0], figure).0.y + self.box_height() / 2.0 + 1.0;
            } else if wave.place == Place::Heading || Density::Staggered <= figure.density {
                area.x = band.centre().x - width / 2.0;
            }
            // A staggered heading is wider than its column, and may have to begin with it.
            let places = [area, Rect { x: band.x, ..area }];
            match places.into_iter().find(|place| self.reserve(*place)) {
                Some(place) if self.has_begun(wave) => {
                    let (face, ink) = self.style(wave);
                    self.write(place, face, ink, &wave.label.text);
                }
                None if self.is_subject(wave) => homeless.push(wave),
                Some(_) | None => {}
            }
        }
        homeless
    }

    /// Writes the other labels, if possible outside the outlines of quorums.
    pub(super) fn inner_labels(
        &mut self,
        figure: &Figure<'_>,
        homeless: &[&Wave],
        outlines: &[Rect],
    ) {
        let all = figure.waves.iter();
        let own = all.clone().filter(|wave| wave.place != Place::Implied && !self.is_outside(wave));
        // A label that only a subject has comes last, since it must not move the others.
        let implied = all.filter(|wave| wave.place == Place::Implied && self.is_subject(wave));
        let calls = own.clone().filter(|wave| figure.is_call(wave));
        let own = calls.chain(own.filter(|wave| !figure.is_call(wave)));
        let mut waves: Vec<&Wave> = own.chain(homeless.iter().copied()).chain(implied).collect();
        let (courses, taken) = (self.courses(figure), self.occupied.len());
        let mut places = self.reserve_labels(&waves, &courses, outlines);
        if waves.iter().zip(&places).any(|(wave, place)| place.is_none() && self.is_subject(wave)) {
            // What a caption names matters more than that nothing moves.
            let (subjects, others): (Vec<_>, Vec<_>) =
                waves.into_iter().partition(|wave| self.is_subject(wave));
            waves = [subjects, others].concat();
            self.occupied.truncate(taken);
            places = self.reserve_labels(&waves, &courses, outlines);
        }
        for (wave, place) in waves.into_iter().zip(places) {
            let Some(place) = place.filter(|_| self.has_begun(wave)) else { continue };
            let (face, ink) = self.style(wave);
            self.write_on_paper(place, face, ink, &wave.label.text);
        }
    }

    fn courses<'w>(&self, figure: &'w Figure<'_>) -> Vec<Course<'w>> {
        let mut courses = Vec::new();
        for wave in &figure.waves {
            for flight in &wave.flights {
                let (from, mut to) = self.route(*flight, figure);
                if figure.story.arrows[flight.arrow].is_lost() {
                    to = from.lerp(to, self.share_until_lost(from, to));
                }
                if self.is_visible(from.x, to.x) {
                    courses.push(Course { wave, from, to });
                }
            }
        }
        courses
    }

    fn reserve_labels(
        &mut self,
        waves: &[&Wave],
        courses: &[Course<'_>],
        outlines: &[Rect],
    ) -> Vec<Option<Rect>> {
        let mut places = Vec::new();
        for wave in waves {
            let place = self.best_place(wave, courses, outlines);
            self.occupied.extend(place);
            places.push(place);
        }
        places
    }

    /// A place that only the wave's own arrows touch, or else one that is nearest to them.
    fn best_place(&self, wave: &Wave, courses: &[Course<'_>], outlines: &[Rect]) -> Option<Rect> {
        let (own, others): (Vec<_>, Vec<_>) =
            courses.iter().partition(|course| std::ptr::eq(course.wave, wave));
        let touch = |courses: &[&Course<'_>], place: Rect| {
            courses.iter().any(|course| place.crosses(course.from, course.to))
        };
        let distance = |courses: &[&Course<'_>], place: &Rect| {
            let each = courses.iter().map(|own| distance_to_line(place.centre(), own.from, own.to));
            each.fold(f64::MAX, f64::min)
        };
        let is_clear = |place: &&Rect| touch(&own, place.inflated(2.0)) && !touch(&others, **place);
        let is_nearest = |place: &&Rect| distance(&own, place) < distance(&others, place);
        let places = self.free_places(wave, &own);
        let outside =
            places.iter().filter(|place| !outlines.iter().any(|outline| outline.overlaps(place)));
        let best = outside.clone().find(is_clear).or_else(|| outside.clone().find(is_nearest));
        if best.is_none() && self.is_subject(wave) {
            return places.iter().find(is_nearest).or(places.first()).copied();
        }
        best.copied()
    }

    /// On or beside the first arrows of a wave, and those next to the sender first.
    fn free_places(&self, wave: &Wave, own: &[&Course<'_>]) -> Vec<Rect> {
        let half = Point::new(wave.label.width / 2.0, LINE / 2.0);
        let mut places = Vec::new();
        // Between two rows there can be room for three lines.
        let line = (LINE + 0.5) / self.pitch();
        for rows in [0.5, 1.5, 2.5, 0.5 - line, 0.5 + line, 1.0] {
            for shift in [0.0, -1.0, 1.0, -0.6, 0.6] {
                for Course { from, to, .. } in own.iter().take(4) {
                    let share = rows * self.pitch() / (to.y - from.y).abs();
                    if 0.0 < share && share < 1.0 {
                        let centre = from.lerp(*to, share).offset(shift * half.x, 0.0);
                        let mut place = Rect::around(centre, half);
                        // At an edge it moves inwards, as long as it still covers that point.
                        let inside = place.x.min(self.view.size.0 - place.width).max(self.area.x);
                        if shift == 0.0 && (inside - place.x).abs() < half.x {
                            place.x = inside;
                        }
                        places.extend(self.is_free(place).then_some(place));
                    }
                }
            }
        }
        places
    }
}
