//! Writes the label of a column of a tree, line by line.

use scene::geometry::{Point, Rect, to_f64};
use scene::{Actor, Gauge};

use crate::layout::{Anchor, Emphasis, GaugeBar, Label, LabelLine, name};
use crate::measure::{self, Face};
use crate::shapes::SIZE_MIN;

/// The heights of the lines of a label.
const ROLE_HEIGHT: f64 = 19.0;
const NOTE_HEIGHT: f64 = 15.0;
/// The distance between a display name and the role.
pub(super) const NAME_GAP: f64 = 2.0;
/// The height of a bar above its text.
const BAR_HEIGHT: f64 = 10.0;
/// The padding of a chip, on both sides together.
pub(super) const CHIP_PADDING: f64 = 12.0;

/// Fills a label from the top, and omits what does not fit.
pub(super) struct LabelWriter {
    label: Label,
    area: Rect,
    anchor: Anchor,
    y: f64,
}

impl LabelWriter {
    pub(super) fn new(area: Rect, anchor: Anchor) -> Self {
        Self { label: Label::default(), area, anchor, y: area.y }
    }

    /// The label. One that stands beside its node is centred on it.
    pub(super) fn finish(mut self) -> Label {
        if self.anchor == Anchor::Start {
            self.centre_vertically();
        }
        self.label
    }

    /// Reserves the next row, if there is space.
    fn row(&mut self, width: f64, height: f64) -> Option<Rect> {
        if self.area.bottom() < self.y + height {
            return None;
        }
        let spare = if self.anchor == Anchor::Middle { self.area.width - width } else { 0.0 };
        let row = Rect::new(self.area.x + spare / 2.0, self.y, width, height);
        let is_first = self.label.lines.is_empty() && self.label.gauge.is_none();
        self.label.bounds = if is_first { row } else { self.label.bounds.union(&row) };
        self.y += height;
        Some(row)
    }

    pub(super) fn line(&mut self, text: &str, face: Face, emphasis: Emphasis) {
        let padding = if emphasis.is_chip() { CHIP_PADDING } else { 0.0 };
        let text = measure::fit(text, face, self.area.width - padding);
        if text.is_empty() {
            return;
        }
        let height = if face == Face::Role { ROLE_HEIGHT } else { NOTE_HEIGHT };
        self.add(text, face, face.size(), emphasis, height);
    }

    /// A display name, in at most this many lines.
    pub(super) fn name(&mut self, actor: &Actor, lines_max: usize) {
        let (lines, face) = name::lines(&actor.display_name, self.area.width, lines_max);
        let widest = lines.iter().map(|line| measure::width(line, face)).fold(1.0, f64::max);
        let size = face.size() * (self.area.width / widest).min(1.0);
        for line in lines {
            self.add(line, face, size.max(SIZE_MIN), name::emphasis(actor), name::LINE_MIN);
        }
        self.label.has_name = !self.label.lines.is_empty();
    }

    /// The same above a role, which keeps its room.
    pub(super) fn name_above_role(&mut self, actor: &Actor) {
        self.name(actor, name::lines_within(self.area.height - ROLE_HEIGHT - NAME_GAP));
        self.y += NAME_GAP;
    }

    fn add(&mut self, text: String, face: Face, size: f64, emphasis: Emphasis, height: f64) {
        let padding = if emphasis.is_chip() { CHIP_PADDING } else { 0.0 };
        let width = measure::width(&text, face) * (size / face.size()) + padding;
        let Some(row) = self.row(width, height) else { return };
        let area = Rect { y: row.y + 0.5, height: height - 1.0, ..row };
        let anchor = if emphasis.is_chip() { Anchor::Middle } else { self.anchor };
        let x = if anchor == Anchor::Middle { row.centre().x } else { row.x };
        let at = Point::new(x, row.centre().y + size * 0.35);
        self.label.lines.push(LabelLine { text, at, anchor, face, size, emphasis, area });
    }

    fn bar_width(&self) -> f64 {
        (self.area.width - 8.0).min(112.0)
    }

    /// A bar without any text.
    pub(super) fn bar(&mut self, gauge: Gauge) {
        let row = self.row(self.bar_width(), BAR_HEIGHT + 3.0);
        self.label.gauge = row.map(|row| GaugeBar::bare(gauge, row));
    }

    /// A bar with its name and the remaining time below it, if that leaves room for this many more
    /// lines, or else with only the time beside it.
    pub(super) fn countdown(&mut self, gauge: Gauge, lines_below: usize) {
        let width = self.bar_width();
        let height = BAR_HEIGHT + NOTE_HEIGHT;
        let fits = measure::width(&format!("{} 00.0 s", gauge.label), Face::Note)
            <= self.area.width
            && self.y + height + to_f64(lines_below) * NOTE_HEIGHT <= self.area.bottom();
        let tall = if fits { self.row(width, height) } else { None };
        self.label.gauge = match tall {
            Some(row) => Some(GaugeBar {
                gauge,
                track: Rect { y: row.y + 3.0, height: 7.0, ..row },
                at: Point::new(
                    if self.anchor == Anchor::Middle { row.centre().x } else { row.x },
                    row.bottom() - 2.5,
                ),
                anchor: self.anchor,
                size: Face::Note.size(),
                has_reading: true,
            }),
            None => self.row(width, NOTE_HEIGHT + 1.0).map(|row| GaugeBar::inline(gauge, row)),
        };
    }

    fn centre_vertically(&mut self) {
        let down = (self.area.bottom() - self.y) / 2.0;
        self.label.bounds.y += down;
        for line in &mut self.label.lines {
            (line.at.y, line.area.y) = (line.at.y + down, line.area.y + down);
        }
        if let Some(bar) = &mut self.label.gauge {
            (bar.at.y, bar.track.y) = (bar.at.y + down, bar.track.y + down);
        }
    }
}
