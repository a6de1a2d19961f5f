//! The states of a figure: chips and bars on its rows, its quorums, and what it says of time.

use render::layout::Anchor;
use render::measure::Face;
use scene::{ActorId, Order, Point, Prominence, Rect, Tone};
use view_model::rounded_duration;

use super::Painter;
use crate::diagram::{MarkShape, SpanKind};
use crate::drawing::{Hit, Item, Pen, Target};
use crate::figure::quorums::{self, Quorum};
use crate::figure::spacing::Density;
use crate::figure::{Bar, Chip, Figure, Label};

/// The height of a line of text, and the greatest one of a chip or a bar.
pub(super) const LINE: f64 = 19.0;
const BOX_HEIGHT_MAX: f64 = 28.0;
/// The space between a quorum's outline and its chips.
const OUTLINE_MARGIN: f64 = 5.0;
/// Wider evidence is a sentence to read, and no label.
const EVIDENCE_WIDTH_MAX: f64 = 440.0;

impl<'a> Painter<'a> {
    /// Labels reserve their room before their time has come, so that none has to move for another.
    pub(super) fn figure(&mut self, figure: &Figure<'a>) {
        self.bands(figure);
        let arrows = self.travelled(figure);
        self.overlay(&arrows);
        self.brackets();
        self.lines();
        self.breaks_in_rows();
        // All states that still last end together, or one would seem to outlast the others.
        let begun = figure.bars.iter().filter(|bar| self.has_happened(bar.from));
        let label_ends =
            begun.filter_map(|bar| Some(self.x_of_step(bar.from) + figure.label_reach(bar)?));
        let front = label_ends.fold(self.now_x() + 10.0, f64::max);
        self.partitions(front);
        let chips = self.chips(figure);
        let bars = figure.bars.iter().filter_map(|bar| self.state_bar(bar, front));
        let bars: Vec<Rect> = bars.collect();
        let homeless = self.outer_labels(figure);
        self.reserve_crosses(figure);
        self.waits();
        let mut outlines = Vec::new();
        for quorum in quorums::of(figure.story, &self.view.hidden) {
            outlines.extend(self.quorum(&quorum, figure));
        }
        self.flights(figure, arrows, &chips, &bars);
        self.inner_labels(figure, &homeless, &outlines);
        self.events(figure);
    }

    pub(super) fn has_happened(&self, step: u64) -> bool {
        step <= self.diagram.last_step()
    }

    pub(super) fn box_height(&self) -> f64 {
        scene::clamp(self.pitch() - LINE - 8.0, LINE, BOX_HEIGHT_MAX)
    }

    fn box_at(&self, node: ActorId, left: f64, width: f64) -> Rect {
        Rect::new(left, self.y(node) - self.box_height() / 2.0, width, self.box_height())
    }

    fn chip_area(&self, chip: &Chip, figure: &Figure<'_>) -> Rect {
        let width = figure.chip_width(chip);
        self.box_at(chip.node, self.x_of_step(chip.step) - width / 2.0, width)
    }

    /// Writes a text in the middle of an area that it has reserved.
    pub(super) fn write(&mut self, area: Rect, face: Face, colour: &'static str, text: &str) {
        let (at, text) = (area.centre().offset(0.0, face.size() * 0.35), text.to_owned());
        self.labels.push(Item::Text { at, anchor: Anchor::Middle, face, colour, text });
    }

    fn is_named(&self, node: ActorId) -> bool {
        self.view.spotlight.of_actor(node) == Prominence::Highlighted
    }

    /// Returns the areas of those that are drawn.
    fn chips(&mut self, figure: &Figure<'_>) -> Vec<Rect> {
        let mut areas = Vec::new();
        for (index, chip) in figure.chips.iter().enumerate() {
            let Label { text, tone, width } = &chip.label;
            let next = figure.chips[index + 1..].iter().find(|later| later.node == chip.node);
            let is_current = next.is_none_or(|next| !self.has_happened(next.step));
            let is_sketch = figure.density == Density::Sketch;
            let mut area = self.chip_area(chip, figure);
            if is_sketch && !self.has_happened(chip.step) {
                continue;
            }
            // In a sketch, the text takes the room of what has not happened yet.
            let whole =
                Rect { x: area.x.min(self.view.size.0 - width - 1.0), width: *width, ..area };
            let has_text = !is_sketch || (is_current && self.is_free(area) && self.is_free(whole));
            if is_sketch {
                // A box without text would seem to have lost it.
                area = if has_text { whole } else { Rect::square(area.centre(), area.width / 2.0) };
            }
            if !self.reserve(area) || !self.has_happened(chip.step) {
                continue;
            }
            let (face, edge) = if is_current && self.is_named(chip.node) {
                (Face::FigureBold, 2.2)
            } else {
                (Face::Figure, 1.0)
            };
            let fill = Pen::fill(self.theme.fill(*tone), 1.0);
            let edge = Some(Pen::new(self.theme.ink, edge));
            self.labels.push(Item::Box { area, radius: 6.0, fill, edge });
            if has_text {
                self.write(area, face, self.theme.text_on(*tone), text);
            }
            areas.push(area);
        }
        areas
    }

    /// Returns its area, if it is drawn.
    fn state_bar(&mut self, bar: &Bar, front: f64) -> Option<Rect> {
        let (theme, tone) = (self.theme, bar.label.tone);
        let start = self.x_of_step(bar.from);
        let end = bar.to.filter(|step| self.has_happened(*step));
        let right = end.map_or(front, |end| self.x_of_step(end));
        if !self.has_happened(bar.from) || !self.is_visible(start, right) {
            return None;
        }
        let left = start.max(self.area.x - 12.0);
        let area = self.box_at(bar.node, left, right - left);
        let (fill, edge) = if bar.is_stopped {
            (Pen::fill(theme.shade, 1.0), Pen::new(theme.soft, 1.0).dashed())
        } else {
            (Pen::fill(theme.fill(tone), 1.0), Pen::new(theme.soft, 1.0))
        };
        if bar.is_stopped {
            // It frames the state that a paused node keeps, and lets it shine through.
            self.block(area.inflated(3.0), 8.0, Pen { opacity: 0.45, ..fill }, Some(edge));
        } else {
            self.block(area, 6.0, fill, Some(edge));
        }
        let timed = end.filter(|_| bar.is_stopped).and_then(|end| {
            // Its start is unknown if it is the first step.
            self.diagram.step(bar.from - 1)?;
            let lasted_us = self.diagram.step(end)?.at_us - self.diagram.step(bar.from)?.at_us;
            Some(Label::new(
                &format!("{} for {}", bar.label.text, rounded_duration(lasted_us)),
                tone,
            ))
        });
        let mut labels = timed.iter().chain([&bar.label]);
        if let Some((label, place)) = labels.find_map(|own| Some((own, self.room_in(area, own)?))) {
            self.occupied.push(place);
            // Arrows pass behind the text.
            let behind = place.inflated(-3.0);
            self.labels.push(Item::Box { area: behind, radius: 4.0, fill, edge: None });
            let is_bold = end.is_none() && self.is_named(bar.node);
            let face = if is_bold { Face::FigureBold } else { Face::Figure };
            self.write(place, face, theme.text_on(tone), &label.text);
        }
        Some(area)
    }

    /// The first free place in a bar: at its start, or after one of the chips on it.
    fn room_in(&self, bar: Rect, label: &Label) -> Option<Rect> {
        let chips = self.occupied.iter().filter(|taken| taken.overlaps(&bar));
        let starts =
            [bar.x.max(self.area.x)].into_iter().chain(chips.map(|chip| chip.right() + 1.0));
        let mut places = starts.map(|x| Rect { x, width: label.width, ..bar });
        places.find(|place| place.right() <= bar.right() && self.is_free(*place))
    }

    /// Returns its outlines, also before they are drawn.
    fn quorum(&mut self, quorum: &Quorum<'_>, figure: &Figure<'_>) -> Vec<Rect> {
        let is_left_out = |(_, step): &(ActorId, u64)| {
            figure.story.step(*step).is_some_and(|record| record.at_us < self.view.start_us())
        };
        if quorum.members.iter().any(is_left_out) {
            return Vec::new();
        }
        let mut members = quorum.members.clone();
        members.retain(|(node, _)| self.lanes.contains(node));
        members.order_by_key(|(node, _)| figure.row(*node));
        let area_of = |(node, step): &(ActorId, u64)| match figure.chip(*step) {
            Some(chip) => self.chip_area(chip, figure),
            None => self.box_at(*node, self.x_of_step(*step) - 6.0, 12.0),
        };
        // One outline must not take in a row or a chip that is no part of the quorum.
        let neighbours = members.chunk_by(|above, below| {
            figure.row(above.0) + 1 == figure.row(below.0)
                && (area_of(above).centre().x - area_of(below).centre().x).abs() < 16.0
        });
        let unions =
            neighbours.filter_map(|run| run.iter().map(area_of).reduce(|a, b| a.union(&b)));
        let outlines: Vec<Rect> = unions.map(|area| area.inflated(OUTLINE_MARGIN)).collect();
        // The rest of a quorum that has scrolled out would look like a minority that decides.
        if outlines.iter().any(|outline| outline.x + OUTLINE_MARGIN < self.area.x) {
            return Vec::new();
        }
        if outlines.iter().all(|outline| self.view.size.0 <= outline.x) {
            return Vec::new();
        }
        let label = Label::new(&quorum.decision.text, Tone::Good);
        let places = outlines.iter().rev().flat_map(|outline| {
            let x = (outline.centre().x - label.width / 2.0).min(self.view.size.0 - label.width);
            let (below, above) = (outline.bottom() + 1.0, outline.y - LINE - 1.0);
            let corners = [(x, below), (outline.centre().x, below), (x, above)];
            corners.map(|(x, y)| Rect::new(x, y, label.width, LINE))
        });
        let place = places.into_iter().find(|place| self.is_free(*place));
        self.occupied.extend(place);
        if !self.has_happened(quorum.step) {
            return outlines;
        }
        let good = self.theme.good;
        for outline in &outlines {
            self.block(*outline, 10.0, Pen::fill(good, 0.12), Some(Pen::new(good, 2.2)));
        }
        if let Some(place) = place {
            self.write_on_paper(place, Face::FigureBold, good, &label.text);
        }
        outlines
    }

    /// Like [`Self::write`], where arrows may pass.
    pub(super) fn write_on_paper(&mut self, area: Rect, face: Face, ink: &'static str, text: &str) {
        let fill = Pen::fill(self.theme.paper, 0.88);
        self.labels.push(Item::Box { area: area.inflated(-1.0), radius: 8.0, fill, edge: None });
        self.write(area, face, ink, text);
    }

    fn partitions(&mut self, front: f64) {
        for span in &self.diagram.spans {
            if let SpanKind::Partition(cuts) = &span.kind {
                let left = self.x_of_step(span.step).max(self.area.x);
                let right = span.to_us.map_or(front + 10.0, |to_us| self.x(to_us));
                if left < right {
                    self.partition(cuts, left, right);
                }
            }
        }
    }

    /// The middle, the last step and the label of each long wait.
    fn visible_waits(&self) -> Vec<(f64, u64, &'a Label)> {
        let columns = self.spacing.map_or(&[][..], |spacing| &spacing.columns);
        let waits = columns.windows(2).filter_map(|pair| {
            let x = self.origin + pair[0].x.midpoint(pair[1].x) * self.unit;
            Some((x, pair[1].first_step, pair[1].wait.as_ref()?))
        });
        waits.filter(|(x, ..)| self.is_visible(*x, *x)).collect()
    }

    /// Cuts each row with two slashes where time is skipped. They stick out from behind a bar.
    fn breaks_in_rows(&mut self) {
        let (theme, reach) = (self.theme, self.box_height() / 2.0 + 5.0);
        for (x, step, _) in self.visible_waits() {
            if !self.has_happened(step) {
                break;
            }
            for node in self.lanes.clone() {
                let at = Point::new(x, self.y(node));
                let gap = Rect::around(at, Point::new(3.0, 2.0));
                self.block(gap, 0.0, Pen::fill(theme.paper, 1.0), None);
                for side in [-3.0, 3.0] {
                    let pen = Pen::new(theme.faint, 1.3);
                    self.line(at.offset(side - 4.0, reach), at.offset(side + 4.0, -reach), pen);
                }
            }
        }
    }

    /// Says below the rows how long each long wait was. The latest ones matter most.
    fn waits(&mut self) {
        for (x, step, label) in self.visible_waits().into_iter().rev() {
            let lefts = [x - label.width / 2.0, x - label.width + 12.0, x - 12.0];
            let places = lefts.map(|left| {
                let left = left.min(self.view.size.0 - label.width).max(self.area.x);
                Rect::new(left, self.view.size.1 - LINE, label.width, LINE)
            });
            let place = places.into_iter().find(|place| self.reserve(place.inflated(-2.0)));
            if let Some(place) = place.filter(|_| self.has_happened(step)) {
                self.write(place, Face::Figure, self.theme.soft, &label.text);
            }
        }
    }

    /// Draws timeouts and violations, and lets a pointer hit the marks that the figure shows.
    fn events(&mut self, figure: &Figure<'_>) {
        for (index, mark) in self.diagram.marks.iter().enumerate() {
            let (x, target) = (self.x_of_step(mark.step), Target::Mark(index));
            let is_placed = self.spacing.is_none_or(|spacing| spacing.x(mark.step).is_some());
            if !is_placed || !self.is_visible(x, x) {
                continue;
            }
            let chip = figure.chip(mark.step).map(|chip| self.chip_area(chip, figure));
            let area = match (mark.node.filter(|node| self.lanes.contains(node)), chip) {
                (Some(_), Some(chip)) => chip,
                (Some(node), None) => {
                    let at = Point::new(x, self.y(node));
                    if mark.shape == MarkShape::Timeout {
                        self.mark(mark, (at, at));
                    }
                    Rect::square(at, 6.0)
                }
                (None, _) if mark.shape == MarkShape::Violation => {
                    let area = self.violation(&mark.label, x);
                    self.evidence(mark.step, x);
                    area
                }
                (None, _) => continue,
            };
            if self.view.selected == Some(target) {
                self.block(area.inflated(4.0), 10.0, Pen::fill(self.theme.ink, 0.25), None);
            }
            self.drawing.hits.push(Hit { target, ends: (area.centre(), area.centre()) });
            self.drawing.boxes.push((target, area));
        }
    }

    /// Writes the evidence of a violation below the rows, if it is short and has room.
    fn evidence(&mut self, step: u64, x: f64) {
        let Some((_, text)) = self.diagram.step(step).and_then(|record| record.violations.first())
        else {
            return;
        };
        let width = render::measure::width(text, Face::FigureBold);
        let left = (x - width / 2.0).min(self.view.size.0 - width - 4.0);
        let place = Rect::new(left, self.view.size.1 - LINE - 2.0, width, LINE);
        if width <= EVIDENCE_WIDTH_MAX && self.area.x <= left && self.reserve(place) {
            self.write(place, Face::FigureBold, self.theme.bad, text);
        }
    }

    /// Returns the area of its line.
    fn violation(&mut self, text: &str, x: f64) -> Rect {
        let (label, bad) = (Label::new(text, Tone::Bad), self.theme.bad);
        let (top, bottom) = (LINE + 2.0, self.view.size.1 - LINE - 2.0);
        self.line(Point::new(x, top), Point::new(x, bottom), Pen::new(bad, 1.2).dashed());
        let lefts = [x - label.width / 2.0, x - label.width + 12.0, x - 12.0];
        let places = [1.0, bottom].map(|y| lefts.map(|left| Rect::new(left, y, label.width, LINE)));
        if let Some(place) = places.into_iter().flatten().find(|place| self.reserve(*place)) {
            self.write(place, Face::FigureBold, bad, &label.text);
        }
        Rect::new(x - 3.0, top, 6.0, bottom - top)
    }
}
