//! Lays out a node's list in a directory: a table of statuses and TTL bars for a server, and only
//! the names for a client.

use scene::geometry::{Point, Rect, to_f64};
use scene::{DirectoryEntry, Gauge, Tone};

use super::{Emphasis, Label, RowLayout, width_min};
use crate::layout::Anchor;
use crate::measure::Face;

pub(in crate::layout) const LINE_HEIGHT: f64 = 19.0;
pub(in crate::layout) const LINE_HEIGHT_MIN: f64 = 16.0;
const NAME_WIDTH: f64 = 26.0;
/// The width of a status beside a bar.
const STATUS_WIDTH: f64 = 56.0;
/// The width of a column: the minimum, the minimum for both status and bar, and the maximum.
const COLUMN: (f64, f64, f64) = (72.0, 124.0, 190.0);
/// The distance between two columns.
const GAP: f64 = 6.0;
/// The maximum numbers of columns and of lines in a table. A low one leaves more room for the links.
const COLUMNS_MAX: usize = 3;
const LINES_MAX: usize = 6;

/// The positioned gauge of an entry.
#[derive(Clone, Debug, PartialEq)]
pub struct EntryBar {
    /// The gauge.
    pub gauge: Gauge,
    /// The full bar.
    pub track: Rect,
}

impl EntryBar {
    /// The part of the bar that is filled at this time.
    pub fn filled(&self, at_us: u64) -> Rect {
        self.gauge.filled(self.track, at_us)
    }
}

/// How many items of this width fit side by side, from 1 to `max`.
fn count_that_fits(item_width: f64, width: f64, max: usize) -> usize {
    (1..=max).rfind(|count| to_f64(*count) * item_width <= width + 0.01).unwrap_or(1)
}

/// The number of names in a line of this width.
pub(in crate::layout) fn names_per_line(width: f64) -> usize {
    count_that_fits(NAME_WIDTH, width, 16)
}

/// The width that holds this many names in two lines.
pub(in crate::layout) fn names_width(slots: usize) -> f64 {
    to_f64(slots.div_ceil(2)) * NAME_WIDTH
}

/// The number of columns of a table of this width.
pub(super) fn columns(slots: usize, width: f64) -> usize {
    count_that_fits(COLUMN.1, width, slots.min(COLUMNS_MAX)).max(slots.div_ceil(LINES_MAX))
}

/// The size of a table within this width, if it fits. `line` is the height of a line.
pub(in crate::layout) fn table(slots: usize, width: f64, line: f64) -> Option<Point> {
    let columns = columns(slots, width);
    let height = to_f64(slots.div_ceil(columns)) * line;
    let size = Point::new(width.min(to_f64(columns) * COLUMN.2), height);
    ((to_f64(columns) * COLUMN.0).max(88.0) <= width).then_some(size)
}

/// Each of these methods returns the area that it used.
impl Label {
    /// Adds one line of a table, with a slot for each column.
    pub(super) fn add_entries(
        &mut self,
        slots: Vec<Option<DirectoryEntry>>,
        row: RowLayout,
    ) -> Rect {
        let pitch = (row.area.width + GAP) / to_f64(slots.len());
        for (index, entry) in slots.into_iter().enumerate() {
            let Some(entry) = entry else { continue };
            let cell =
                Rect { x: row.area.x + to_f64(index) * pitch, width: pitch - GAP, ..row.area };
            let from = |offset| Rect { x: cell.x + offset, width: cell.width - offset, ..cell };
            // The chip of a stale name keeps clear of its status.
            let name = Rect { width: NAME_WIDTH - 3.0, ..cell };
            self.add_name(&entry, RowLayout { area: name, ..row });
            let mut rest = from(NAME_WIDTH + 3.0);
            let has_both = COLUMN.1 - GAP <= cell.width;
            let has_room =
                entry.gauge.is_none() && width_min(entry.status, Face::Note) <= rest.width;
            if has_both || has_room || entry.tone != Tone::Good {
                let area = Rect { width: rest.width.min(STATUS_WIDTH - 3.0), ..rest };
                let emphasis = Emphasis::Muted(entry.tone);
                let layout = RowLayout { area, ..row };
                self.add_line(entry.status, Face::Note, emphasis, layout);
                if !has_both {
                    continue;
                }
                rest = from(NAME_WIDTH + 3.0 + STATUS_WIDTH);
            }
            let track = Rect { y: rest.centre().y - 3.5, height: 7.0, ..rest };
            self.bars.extend(entry.gauge.map(|gauge| EntryBar { gauge, track }));
        }
        row.area
    }

    /// Adds one line of names.
    pub(super) fn add_names(&mut self, entries: &[DirectoryEntry], row: RowLayout) -> Rect {
        let used = row.aligned_area(to_f64(entries.len()) * NAME_WIDTH);
        for (index, entry) in entries.iter().enumerate() {
            let x = used.x + to_f64(index) * NAME_WIDTH + 1.0;
            let area = Rect { x, width: NAME_WIDTH - 2.0, ..used };
            self.add_name(entry, RowLayout { area, ..row });
        }
        used
    }

    /// Adds a name. A stale or suspect one gets a chip that fills its area.
    fn add_name(&mut self, entry: &DirectoryEntry, row: RowLayout) {
        let emphasis = match (entry.is_stale, entry.tone) {
            (true, _) => Emphasis::Filled(Tone::Bad),
            (false, Tone::Warning) => Emphasis::Outlined(Tone::Warning),
            (false, _) => Emphasis::Normal,
        };
        let row_layout = RowLayout { anchor: Anchor::Middle, ..row };
        let area = self.add_line(&entry.shown_name, Face::Role, Emphasis::Normal, row_layout);
        if let Some(line) = self.lines.last_mut() {
            (line.emphasis, line.area) =
                (emphasis, Rect { x: row.area.x, width: row.area.width, ..area });
        }
    }
}
