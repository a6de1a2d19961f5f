//! The widths of the columns of a log table. All have one width, unless a command needs more, or
//! there is none.

mod choice;
mod ring;

pub use choice::{Column, Columns};
pub use ring::{Ring, prominence};
use scene::{LogCell, LogPanel, Panel, Scene};

use crate::measure::{Face, width};

/// The width of a column, which fits `no-op` and `x=10`.
const WIDTH_MIN: f64 = 44.0;
/// The width of a column without commands, as in `tables.css`.
const TERM_WIDTH: f64 = 20.0;
/// The border and the padding of an entry, on both sides together.
const PADDING: f64 = 6.0;
/// The gap between two entries.
pub const GAP: f64 = 5.0;

/// The width of the column at a log index, in CSS pixels. An entry that was replaced takes no room,
/// because the other logs would seem to have a hole.
pub fn column_width(panel: &LogPanel, index: u64) -> f64 {
    if has_only_terms(panel, index) {
        return TERM_WIDTH;
    }
    // A command is bolder where it has no term above it.
    let face = |cell| if panel.term_label(cell).is_empty() { Face::Role } else { Face::Text };
    let needed = |cell| (width(&panel.text(cell), face(cell)) + PADDING).ceil();
    cells(panel, index).map(needed).fold(WIDTH_MIN, f64::max)
}

/// Whether a column has entries, but none with a command, as in given logs.
pub fn has_only_terms(panel: &LogPanel, index: u64) -> bool {
    let mut cells = cells(panel, index).peekable();
    panel.has_terms() && cells.peek().is_some() && cells.all(|cell| cell.text.is_empty())
}

fn cells(panel: &LogPanel, index: u64) -> impl Iterator<Item = &LogCell> {
    panel.rows.iter().filter_map(move |row| row.cell(index).or_else(|| row.discarded_cell(index)))
}

/// The width of an id and the padding beside the page's columns, as in `tables.css`.
const NON_COLUMN_WIDTH: f64 = 52.0 + 2.0 * 12.0;
/// The part of that which the id may fill.
const ID_WIDTH: f64 = 22.0;
/// The widths that the page's logs can have beside the cluster, in CSS pixels, as in `frame.css`.
const ROOMS: [u16; 6] = [170, 240, 320, 380, 460, 540];
/// The width of logs that no script bounds. They show their newest entries.
pub const OPEN_ENDED_ROOM: u16 = 460;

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
        let columns = (log.first..=log.end() + u64::from(scene.shows_next_index))
            .map(|index| column_width(log, index) + GAP);
        Some(non_column_width(log, scene) + columns.sum::<f64>() - GAP)
    };
    let widest = panels.iter().filter_map(width).reduce(f64::max)?;
    ROOMS.into_iter().find(|room| widest <= f64::from(*room))
}
