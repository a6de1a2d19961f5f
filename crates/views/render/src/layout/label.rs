//! Fits the label of a node into its area. Lines move closer together and wrap, but no text is
//! smaller than [`SIZE_MIN`]. If that is not enough, the least important lines are omitted; the
//! node's tooltip has them all.

pub(super) mod list;
mod rows;
#[cfg(test)]
mod tests;

use list::EntryBar;
use rows::{Content, Density, Rank, Row};
use scene::geometry::{Point, Rect, clamp, to_f64};
use scene::{Actor, Gauge, Scene, Tally, Thing, Tone};

use super::cell::Cell;
use super::{Anchor, name};
use crate::measure::{self, Face};
use crate::shapes::SIZE_MIN;

/// The padding between a chip's edge and its text.
const CHIP_PADDING: f64 = 5.5;
/// The room of the icon on a card.
const ICON_WIDTH: f64 = 22.0;
/// The spacing of the pips (dots) of a tally.
const PIP_PITCH: f64 = 12.0;
/// The widest remaining time for which a gauge reserves space.
const WIDEST_TIME: &str = "000 ms";
/// The maximum length of a gauge.
const GAUGE_WIDTH: f64 = 112.0;
/// The minimum length of a bar beside the label of its gauge.
const TRACK_MIN: f64 = 32.0;

/// The role and the state of a node, beside it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Label {
    /// The lines of text.
    pub lines: Vec<LabelLine>,
    /// The pips (dots) of the tally, one for each member that the quorum needs.
    pub pips: Vec<Pip>,
    /// The time limit.
    pub gauge: Option<GaugeBar>,
    /// The time limits of the list entries.
    pub bars: Vec<EntryBar>,
    /// Whether it begins with the display name, which the body then leaves out.
    pub has_name: bool,
    /// Whether an alert, a gauge, a chip or a tally is omitted for lack of space.
    pub omits_key_line: bool,
    /// The bounding box of the whole label.
    pub bounds: Rect,
}

/// One line of a label.
#[derive(Clone, Debug, PartialEq)]
pub struct LabelLine {
    /// The text.
    pub text: String,
    /// The position on the baseline.
    pub at: Point,
    /// The point of the text that `at` refers to.
    pub anchor: Anchor,
    /// The font.
    pub face: Face,
    /// The font size: that of the face, or less.
    pub size: f64,
    /// The colours and background.
    pub emphasis: Emphasis,
    /// The bounding box, which is also the background of a chip.
    pub area: Rect,
}

/// The visual emphasis of a label line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// Ordinary text.
    Normal,
    /// Secondary text, in the text colour of its tone.
    Muted(Tone),
    /// What a caption names, on the wash of a highlighter.
    Marked,
    /// A pale chip with a coloured outline.
    Outlined(Tone),
    /// A chip that is filled with a colour.
    Filled(Tone),
    /// A card with the icon of a thing.
    Card(Thing, Tone),
    /// A violation: a red chip.
    Alert,
}

impl Emphasis {
    /// Whether the line has a background.
    pub const fn is_chip(self) -> bool {
        !matches!(self, Self::Normal | Self::Muted(_))
    }

    const fn padding(self) -> f64 {
        match self {
            Self::Normal | Self::Muted(_) => 0.0,
            Self::Card(..) => 2.0 * CHIP_PADDING + ICON_WIDTH,
            Self::Marked | Self::Outlined(_) | Self::Filled(_) | Self::Alert => 2.0 * CHIP_PADDING,
        }
    }
}

/// A dot that represents one member of a quorum in a tally.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pip {
    /// The centre.
    pub centre: Point,
    /// The radius.
    pub radius: f64,
    /// Whether this member has been counted.
    pub is_filled: bool,
}

/// A positioned gauge.
#[derive(Clone, Debug, PartialEq, serde::Serialize)]
pub struct GaugeBar {
    /// The gauge. Its label is empty if it does not fit.
    pub gauge: Gauge,
    /// The full bar.
    pub track: Rect,
    /// The baseline position of the remaining time, which is set in [`Face::Note`].
    pub at: Point,
    /// The point of that text that `at` refers to.
    pub anchor: Anchor,
    /// The font size of that text.
    pub size: f64,
    /// Whether the remaining time is shown.
    pub has_reading: bool,
}

impl GaugeBar {
    /// A bar with the remaining time beside it, which together fill the width of `area`.
    pub(crate) fn inline(gauge: Gauge, area: Rect) -> Self {
        let width = area.width - measure::width(WIDEST_TIME, Face::Note) - 2.0;
        Self {
            gauge: Gauge { label: "", ..gauge },
            track: Rect::new(area.x, area.centre().y - 3.0, width, 6.0),
            at: Point::new(area.right(), area.centre().y + 4.0),
            anchor: Anchor::End,
            size: Face::Note.size(),
            has_reading: true,
        }
    }

    /// The same with the time one size larger, for a countdown that a caption is about.
    pub(crate) fn stressed(gauge: Gauge, area: Rect) -> Self {
        let (bar, size) = (Self::inline(gauge, area), Face::Headline.size());
        let width = area.width - (area.width - bar.track.width) * size / bar.size;
        Self { track: Rect { width, ..bar.track }, at: bar.at.offset(0.0, 2.0), size, ..bar }
    }

    /// A bar without text, which fills the width of `area`.
    pub(crate) fn bare(gauge: Gauge, area: Rect) -> Self {
        let bar = Self::inline(gauge, area);
        Self { track: Rect { width: area.width, ..bar.track }, has_reading: false, ..bar }
    }

    /// The text at this time, which may be empty.
    pub fn reading(&self, at_us: u64) -> String {
        if self.has_reading { self.gauge.reading(at_us) } else { String::new() }
    }

    /// The part of the bar that is filled at this time.
    pub fn filled(&self, at_us: u64) -> Rect {
        self.gauge.filled(self.track, at_us)
    }
}

/// Lays out the label of an actor.
pub(super) fn lay_out(scene: &Scene, actor: &Actor, cell: &Cell, names: name::Place) -> Label {
    let space = cell.text;
    let mut rows = rows::build(scene, actor, cell, names, Density::Full);
    if space.height < height(&rows, 0.0) {
        rows = rows::build(scene, actor, cell, names, Density::Compact);
    }
    let key_lines = |rows: &[Row]| {
        rows.iter().filter(|it| (Rank::Alert..=Rank::Tally).contains(&it.rank)).count()
    };
    let all_key_lines = key_lines(&rows);
    if !shorten(&mut rows, space.height, Rank::Chip) {
        rows = rows::build(scene, actor, cell, names, Density::Minimal);
        shorten(&mut rows, space.height, Rank::Role);
    }
    let (full, tight) = (height(&rows, 0.0), height(&rows, 1.0));
    let tightness = clamp((full - space.height) / (full - tight).max(1.0), 0.0, 1.0);
    // The label is as near to its node as its area allows.
    let used = height(&rows, tightness);
    let mut y = clamp(cell.centre.y - used / 2.0, space.y, (space.bottom() - used).max(space.y));
    let mut label = Label {
        has_name: names.is_label_of(actor),
        omits_key_line: key_lines(&rows) < all_key_lines,
        ..Label::default()
    };
    let mut bounds: Option<Rect> = None;
    for row in rows {
        let area = Rect::new(space.x, y, space.width, row.content.height(tightness));
        y = area.bottom();
        let row_layout = RowLayout { area, anchor: cell.anchor, size_max: f64::MAX };
        let used = match row.content {
            Content::Text(lines, face, emphasis) => {
                label.add_lines(&lines, face, emphasis, row_layout)
            }
            Content::Entries(slots) => label.add_entries(slots, row_layout),
            Content::Names(entries) => label.add_names(&entries, row_layout),
            Content::Tally(tally) => label.add_tally(tally, row_layout),
            Content::Gauge(gauge) => label.add_gauge(gauge, row_layout),
            Content::InlineGauge(gauge) => label.add_inline_gauge(gauge, row_layout),
        };
        bounds = Some(bounds.map_or(used, |bounds| bounds.union(&used)));
    }
    Label { bounds: bounds.unwrap_or_default(), ..label }
}

fn height(rows: &[Row], tightness: f64) -> f64 {
    rows.iter().map(|row| row.content.height(tightness)).sum()
}

/// Omits the least important rows, up to those of rank `highest`, until the others fit. Returns
/// whether they do.
fn shorten(rows: &mut Vec<Row>, height_max: f64, highest: Rank) -> bool {
    while height_max + 0.01 < height(rows, 1.0) {
        let lowest = rows.iter().enumerate().max_by_key(|(_, row)| row.rank);
        // A name or a role stays if it is the last row.
        let can_go = |row: &Row| highest <= row.rank && (1 < rows.len() || Rank::Role < row.rank);
        match lowest.filter(|(_, row)| can_go(row)) {
            Some((index, _)) => _ = rows.remove(index),
            None => return false,
        }
    }
    true
}

/// The width of a text at the smallest font size.
fn width_min(text: &str, face: Face) -> f64 {
    measure::width(text, face) * SIZE_MIN / face.size()
}

/// The area and the alignment of one row.
#[derive(Clone, Copy)]
struct RowLayout {
    area: Rect,
    anchor: Anchor,
    /// A limit on the font size, beside that of the face.
    size_max: f64,
}

impl RowLayout {
    /// The aligned part of the row that content of this width occupies.
    fn aligned_area(&self, width: f64) -> Rect {
        let width = width.min(self.area.width);
        let x = x_of(self.area, self.anchor) - x_of(Rect { width, ..Rect::default() }, self.anchor);
        Rect { x, width, ..self.area }
    }
}

fn x_of(area: Rect, anchor: Anchor) -> f64 {
    match anchor {
        Anchor::Start => area.x,
        Anchor::Middle => area.centre().x,
        Anchor::End => area.right(),
    }
}

/// Each of these methods returns the area that it used.
impl Label {
    fn add_lines(
        &mut self,
        lines: &[String],
        face: Face,
        emphasis: Emphasis,
        row: RowLayout,
    ) -> Rect {
        let height = row.area.height / to_f64(lines.len());
        // The lines of one text have the same size.
        let size_max = if lines.len() == 1 { row.size_max } else { SIZE_MIN };
        let areas = lines.iter().enumerate().map(|(index, line)| {
            let area = Rect { y: row.area.y + to_f64(index) * height, height, ..row.area };
            self.add_line(line, face, emphasis, RowLayout { area, size_max, ..row })
        });
        areas.reduce(|all, area| all.union(&area)).unwrap_or(row.area)
    }

    /// Adds a line, which is truncated if it is too wide even at the smallest size.
    fn add_line(&mut self, text: &str, face: Face, emphasis: Emphasis, row: RowLayout) -> Rect {
        let room = row.area.width - emphasis.padding();
        let text = measure::fit(text, face, room * face.size() / SIZE_MIN + 0.01);
        let width_per_size = measure::width(&text, face) / face.size();
        let preferred = face.size().min(row.size_max);
        let size = preferred.min(room / width_per_size).max(SIZE_MIN);
        let aligned_area = row.aligned_area(width_per_size * size + emphasis.padding());
        let area =
            Rect { y: aligned_area.y + 0.75, height: aligned_area.height - 1.5, ..aligned_area };
        let anchor = if emphasis.is_chip() { Anchor::Middle } else { row.anchor };
        let indent = if matches!(emphasis, Emphasis::Card(..)) { 0.4 * ICON_WIDTH } else { 0.0 };
        let at = Point::new(x_of(area, anchor) + indent, area.centre().y + size * 0.35);
        self.lines.push(LabelLine { text, at, anchor, face, size, emphasis, area });
        area
    }

    /// Adds the pips of a tally, and its text beside them.
    fn add_tally(&mut self, tally: Tally, row: RowLayout) -> Rect {
        let (text, pips) = (tally.brief(), pips_width(tally));
        let used = row.aligned_area(pips + measure::width(&text, Face::Role));
        self.pips.extend((0..tally.need.max(tally.have)).map(|index| Pip {
            centre: Point::new(used.x + (to_f64(index) + 0.5) * PIP_PITCH, used.centre().y),
            radius: 4.5,
            is_filled: index < tally.have,
        }));
        let area = Rect { x: used.x + pips, width: used.width - pips, ..used };
        let rest = RowLayout { area, anchor: Anchor::Start, ..row };
        self.add_line(&text, Face::Role, Emphasis::Normal, rest);
        used
    }

    /// Adds a bar with the remaining time below it.
    fn add_gauge(&mut self, gauge: Gauge, row: RowLayout) -> Rect {
        let width = measure::width(&format!("{} {WIDEST_TIME}", gauge.label), Face::Note);
        let gauge =
            Gauge { label: if width <= row.area.width { gauge.label } else { "" }, ..gauge };
        let area = row.aligned_area(GAUGE_WIDTH.max(width));
        self.gauge = Some(GaugeBar {
            gauge,
            track: Rect { y: area.y + 4.0, height: 6.0, ..area },
            at: Point::new(x_of(area, row.anchor), area.bottom() - 4.0),
            anchor: row.anchor,
            size: Face::Note.size(),
            has_reading: true,
        });
        area
    }

    /// Adds a bar with the remaining time beside it, or only the time if a bar would be too short.
    fn add_inline_gauge(&mut self, gauge: Gauge, row: RowLayout) -> Rect {
        let area = row.aligned_area(GAUGE_WIDTH);
        let mut bar = GaugeBar::inline(gauge, area);
        let label_width = measure::width(&format!("{} ", gauge.label), Face::Note);
        if TRACK_MIN <= bar.track.width - label_width {
            (bar.gauge, bar.track.width) = (gauge, bar.track.width - label_width);
        } else if bar.track.width < TRACK_MIN / 2.0 {
            (bar.track.width, bar.anchor, bar.at.x) = (0.0, row.anchor, x_of(area, row.anchor));
        }
        self.gauge = Some(bar);
        area
    }
}

fn pips_width(tally: Tally) -> f64 {
    to_f64(tally.need.max(tally.have)) * PIP_PITCH + 3.0
}
