//! The columns of the logs that fit a width. Each is as wide as its longest entry, so that no value
//! is cut off.

use render::measure::{Face, width};
use scene::LogPanel;
use view_model::Reference;

/// The classes of the possible widths, and those widths in CSS pixels, as in `tables.css`.
const WIDTHS: [(&str, f64); 7] = [
    ("w1", 60.0),
    ("w2", 76.0),
    ("w3", 92.0),
    ("w4", 112.0),
    ("w5", 136.0),
    ("w6", 168.0),
    ("w7", 208.0),
];
/// The gap between two columns.
const GAP: f64 = 3.0;
/// The border and padding of a cell, and the space after its term.
const PADDING: f64 = 15.0;

pub(super) struct Columns {
    /// The log index and the width class of each.
    pub(super) shown: Vec<(u64, &'static str)>,
    /// The first index when the newest entry is in view.
    pub(super) newest_first: u64,
}

impl Columns {
    /// The columns from `first` on, or else the newest ones.
    pub(super) fn new(panel: &LogPanel, first: Option<u64>, max_width: f64) -> Self {
        let newest = columns_that_fit(panel, (1..=panel.last).rev(), max_width);
        let newest_first = newest.last().map_or(1, |(index, _)| *index);
        // The frame may hold fewer columns than fit; earlier ones are unknown.
        let first = first.map_or(newest_first, |first| first.min(newest_first)).max(panel.first);
        Self { shown: columns_that_fit(panel, first.max(1).., max_width), newest_first }
    }
}

/// The first column that a caption refers to, which must then be in view.
pub(super) fn first_referenced(panel: &LogPanel, subjects: &[Reference]) -> Option<u64> {
    let is_referenced = |index: &u64| {
        let cells = panel.rows.iter().flat_map(|row| &row.cells).filter(|it| it.index == *index);
        let header = panel.header(*index);
        let mut names = cells.map(|cell| &cell.name).chain([&header]);
        names.any(|name| subjects.contains(&Reference::entry(name)))
    };
    (panel.first..=panel.last.min(panel.first + LogPanel::COLUMNS_MAX)).find(is_referenced)
}

/// As many of these columns as fit, but at least one.
fn columns_that_fit(
    panel: &LogPanel,
    indices: impl Iterator<Item = u64>,
    max_width: f64,
) -> Vec<(u64, &'static str)> {
    let (mut columns, mut used) = (Vec::new(), -GAP);
    for index in indices {
        let (class, width) = column(panel, index);
        used += width + GAP;
        if max_width < used && !columns.is_empty() {
            break;
        }
        columns.push((index, class));
    }
    columns
}

fn column(panel: &LogPanel, index: u64) -> (&'static str, f64) {
    let cells = panel.rows.iter().filter_map(|row| row.cells.iter().find(|it| it.index == index));
    let needed = cells
        .map(|cell| width(&cell.term_name, Face::Role) + width(&panel.text(cell), Face::Text))
        .fold(0.0, f64::max);
    let fits = WIDTHS.into_iter().find(|(_, width)| needed + PADDING <= *width);
    fits.unwrap_or(WIDTHS[WIDTHS.len() - 1])
}
