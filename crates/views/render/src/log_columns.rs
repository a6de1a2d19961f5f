//! The widths of the columns of a log table. Each fits its longest entry, so no value is cut off.

mod choice;

pub use choice::{Column, Columns, first_referenced};
use scene::{LogCell, LogPanel, Panel, Scene};

use crate::measure::{Face, width};

/// The width of a column without entries.
pub(crate) const WIDTH_MIN: f64 = 44.0;
/// The border and the padding of an entry, on both sides together.
const PADDING: f64 = 12.0;
/// The gap between two entries.
pub const GAP: f64 = 3.0;
/// What the badge of a term takes besides its text. It reaches into the padding of its entry.
const TERM_GAP: f64 = 4.0;

/// The width of the column at a log index, in CSS pixels. A discarded entry stands beside the one
/// that has replaced it.
pub fn column_width(panel: &LogPanel, index: u64) -> f64 {
    let rows = panel.rows.iter().map(|row| {
        let entries = row.discarded_cell(index).into_iter().chain(row.cell(index));
        entries.map(|cell| entry_width(panel, cell) + GAP).sum::<f64>() - GAP
    });
    rows.fold(WIDTH_MIN, f64::max)
}

/// Whether some log has both a discarded entry and its replacement at this index. The entries of
/// the other logs then line up with the replacement.
pub fn is_shared(panel: &LogPanel, index: u64) -> bool {
    panel.rows.iter().any(|row| row.discarded_cell(index).and(row.cell(index)).is_some())
}

/// The width that one entry needs.
pub(crate) fn entry_width(panel: &LogPanel, cell: &LogCell) -> f64 {
    (term_width(panel, cell) + width(&panel.text(cell), Face::Text) + PADDING).ceil()
}

/// The width of an entry's term, with the space after it.
pub(crate) fn term_width(panel: &LogPanel, cell: &LogCell) -> f64 {
    match panel.term_label(cell) {
        "" => 0.0,
        term => width(term, Face::Role) + TERM_GAP,
    }
}

/// The width of an id and the padding beside the page's columns, as in `tables.css`.
const NON_COLUMN_WIDTH: f64 = 52.0 + 2.0 * 12.0;
/// The part of that which the id may fill.
const ID_WIDTH: f64 = 26.0;
/// The widths that the page's logs can have beside the cluster, in CSS pixels, as in `frame.css`.
const ROOMS: [u16; 6] = [160, 230, 300, 370, 440, 520];
/// The width of logs that no script bounds. They show their newest entries.
pub const OPEN_ENDED_ROOM: u16 = 440;

/// How much more room than an id the longest display name beside these logs takes.
pub(crate) fn name_excess(panel: &LogPanel, scene: &Scene) -> f64 {
    let named =
        panel.rows.iter().filter_map(|row| scene.actor(row.actor)).filter(|it| it.is_named());
    named.map(|actor| width(&actor.display_name, Face::Role) - ID_WIDTH).fold(0.0, f64::max).ceil()
}

/// The width of the names and the padding beside the page's columns.
pub fn non_column_width(panel: &LogPanel, scene: &Scene) -> f64 {
    NON_COLUMN_WIDTH + name_excess(panel, scene)
}

/// The narrowest room that shows all entries of these logs. `None` if there are no logs, or if they
/// are wider than any room.
pub fn room(panels: &[Panel], scene: &Scene) -> Option<u16> {
    let width = |panel: &Panel| {
        let Panel::Log(log) = panel else { return None };
        let columns = (log.first..=log.end()).map(|index| column_width(log, index) + GAP);
        Some(non_column_width(log, scene) + columns.sum::<f64>() - GAP)
    };
    let widest = panels.iter().filter_map(width).reduce(f64::max)?;
    ROOMS.into_iter().find(|room| widest <= f64::from(*room))
}
