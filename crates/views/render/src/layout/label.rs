//! Fits the label of a node into its area. Text that is too large is scaled down a little. If that
//! is not enough, the least important lines are omitted; the node's tooltip has them all.

pub(super) mod list;
mod rows;

use list::EntryBar;
use rows::{Content, Row};
use scene::geometry::{Point, Rect, to_f64};
use scene::{Actor, Gauge, Scene, Tally, Tone};

use super::Anchor;
use super::cell::{Align, Cell};
use crate::measure::{self, Face};

/// The minimum scale of a text.
const SCALE_MIN: f64 = 0.76;
/// The padding between a chip's edge and its text.
const CHIP_PADDING: f64 = 6.0;
/// The spacing of the pips (dots) of a tally.
const PIP_PITCH: f64 = 12.0;
/// The widest remaining time for which a gauge reserves space.
const WIDEST_TIME: &str = "000 ms";
/// The length of a gauge below a node.
const GAUGE_WIDTH: f64 = 130.0;

/// The role and the state of a node, beside it or on its card.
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
    /// A chip with a coloured outline.
    Outlined(Tone),
    /// A chip that is filled with a colour.
    Filled(Tone),
    /// The role of a leader: a chip in inverse colours.
    Leader,
    /// A violation: a red chip.
    Alert,
}

impl Emphasis {
    /// Whether the line has a background.
    pub const fn is_chip(self) -> bool {
        !matches!(self, Self::Normal | Self::Muted(_))
    }

    const fn padding(self) -> f64 {
        if self.is_chip() { 2.0 * CHIP_PADDING } else { 0.0 }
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
}

impl GaugeBar {
    /// A bar with the remaining time beside it, which together fill the width of `area`.
    pub(crate) fn inline(gauge: Gauge, area: Rect) -> Self {
        let width = area.width - measure::width(WIDEST_TIME, Face::Note) - 2.0;
        Self {
            gauge: Gauge { label: "", ..gauge },
            track: Rect::new(area.x, area.centre().y - 4.0, width, 8.0),
            at: Point::new(area.right(), area.centre().y + 4.0),
            anchor: Anchor::End,
        }
    }

    /// The part of the bar that is filled at this time.
    pub fn filled(&self, at_us: u64) -> Rect {
        self.gauge.filled(self.track, at_us)
    }
}

/// Lays out the label of an actor. `side` is the letter of its side of a partition.
pub(super) fn lay_out(scene: &Scene, actor: &Actor, cell: &Cell, side: Option<char>) -> Label {
    let space = cell.text;
    let height = |rows: &[Row]| rows.iter().map(|row| row.content.height()).sum::<f64>();
    let mut rows = rows::build(scene, actor, cell, side, rows::Density::Full);
    if space.height < height(&rows) {
        rows = rows::build(scene, actor, cell, side, rows::Density::Compact);
    }
    while 1 < rows.len() && space.height < height(&rows) * SCALE_MIN {
        let lowest_rank = rows.iter().map(|row| row.rank).max();
        let last = rows.iter().rposition(|row| Some(row.rank) == lowest_rank);
        rows.remove(last.unwrap_or(0));
    }
    let scale = (space.height / height(&rows)).min(1.0);
    let spare = space.height - height(&rows) * scale;
    let mut y = match cell.align {
        Align::Top => space.y,
        Align::Middle => space.y + spare / 2.0,
        Align::Bottom => space.y + spare,
    };
    let mut label = Label::default();
    let mut bounds: Option<Rect> = None;
    for row in rows {
        let area = Rect::new(space.x, y, space.width, row.content.height() * scale);
        y = area.bottom();
        let row_layout = RowLayout { area, anchor: cell.anchor, scale };
        let used = match row.content {
            Content::Text(text, face, emphasis) => label.add_line(text, face, emphasis, row_layout),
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

/// The area, alignment and scale of one row.
#[derive(Clone, Copy)]
struct RowLayout {
    area: Rect,
    anchor: Anchor,
    scale: f64,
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
    fn add_line(&mut self, text: String, face: Face, emphasis: Emphasis, row: RowLayout) -> Rect {
        let width = measure::width(&text, face) + emphasis.padding();
        let scale = row.scale.min(row.area.width / width);
        let aligned_area = row.aligned_area(width * scale);
        let area =
            Rect { y: aligned_area.y + 0.75, height: aligned_area.height - 1.5, ..aligned_area };
        let anchor = if emphasis.is_chip() { Anchor::Middle } else { row.anchor };
        let size = face.size() * scale;
        let at = Point::new(x_of(area, anchor), area.centre().y + size * 0.35);
        self.lines.push(LabelLine { text, at, anchor, face, size, emphasis, area });
        area
    }

    fn add_tally(&mut self, tally: Tally, row: RowLayout) -> Rect {
        let text = tally.describe();
        let (text_width, pips) =
            (measure::width(&text, Face::Text), to_f64(tally.need) * PIP_PITCH + 3.0);
        if row.area.width < (text_width + pips) * SCALE_MIN {
            let fits = text_width * SCALE_MIN <= row.area.width;
            let text = if fits { text } else { tally.count() };
            return self.add_line(text, Face::Text, Emphasis::Normal, row);
        }
        let scale = row.scale.min(row.area.width / (text_width + pips));
        let used = row.aligned_area((text_width + pips) * scale);
        self.pips.extend((0..tally.need).map(|index| Pip {
            centre: Point::new(used.x + (to_f64(index) + 0.5) * PIP_PITCH * scale, used.centre().y),
            radius: 4.5 * scale,
            is_filled: index < tally.have,
        }));
        let area = Rect { x: used.x + pips * scale, width: text_width * scale, ..used };
        let rest = RowLayout { area, anchor: Anchor::Start, scale };
        self.add_line(text, Face::Text, Emphasis::Normal, rest);
        used
    }

    /// Adds a bar with the remaining time below it.
    fn add_gauge(&mut self, gauge: Gauge, row: RowLayout) -> Rect {
        let width = measure::width(&format!("{} {WIDEST_TIME}", gauge.label), Face::Note);
        let gauge =
            Gauge { label: if width <= row.area.width { gauge.label } else { "" }, ..gauge };
        let area = gauge_area(row);
        self.gauge = Some(GaugeBar {
            gauge,
            track: Rect { y: area.y + 3.0, height: 8.0, ..area },
            at: Point::new(x_of(area, row.anchor), area.bottom() - 4.0),
            anchor: row.anchor,
        });
        area
    }

    /// Adds a bar with the remaining time beside it.
    fn add_inline_gauge(&mut self, gauge: Gauge, row: RowLayout) -> Rect {
        let area = gauge_area(row);
        self.gauge = Some(GaugeBar::inline(gauge, area));
        area
    }
}

fn gauge_area(row: RowLayout) -> Rect {
    if row.anchor == Anchor::Middle { row.aligned_area(GAUGE_WIDTH) } else { row.area }
}
