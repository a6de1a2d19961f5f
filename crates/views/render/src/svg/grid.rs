//! Renders a table below the stage. Decided cells are solid, and tentative ones dashed.

use scene::geometry::{Point, Rect, to_f64};
use scene::{EntryState, GridCell, GridPanel, Prominence, Spotlight, Tone};

use super::{TextStyle, Theme, write_line, write_pieces, write_text};
use crate::cast::entry;
use crate::layout::Anchor;
use crate::measure::{self, Face, MONO_ADVANCE};
use crate::shapes::number;
use crate::wrap::wrap;

const MARGIN: f64 = 18.0;
const CELLS_X: f64 = 150.0;
const COLUMN_MIN: f64 = 90.0;
const TEXT_SIZE: f64 = 12.0;
const LINE: f64 = 15.0;
/// The padding around the text of a cell, and the gap between cells.
const GAP: f64 = 4.0;

/// The horizontal extent of the parts of a table.
struct Columns {
    /// The space to the left of the names of the rows, and to the right of the last column.
    margin: f64,
    /// The left edge of each column of cells, and the right edge of the last.
    edges: Vec<f64>,
    /// Whether the table is narrow, and so leaves out the detail of each cell.
    is_compact: bool,
}

impl Columns {
    /// Equal columns if they fit the width, or else columns in proportion to their longest words.
    /// The result is wider only if those words need it.
    fn new(grid: &GridPanel, width: f64) -> Self {
        let count = grid.columns.len();
        let equal = (width - CELLS_X - MARGIN) / to_f64(count.max(1));
        if COLUMN_MIN <= equal {
            let edges = (0..=count).map(|nth| CELLS_X + to_f64(nth) * equal).collect();
            return Self { margin: MARGIN, edges, is_compact: false };
        }
        let words = grid.rows.iter().flat_map(|row| row.name.split_whitespace());
        let names = words.map(|word| measure::width(word, Face::Role) + GAP);
        let left = GAP + names.fold(longest_word(&grid.title), f64::max);
        let narrowest = |(nth, column): (usize, &scene::GridColumn)| {
            let cells = grid.rows.iter().filter_map(|row| row.cells.get(nth));
            let needs = cells.map(|it| longest_word(&it.text) + indent(it) + GAP);
            needs.fold(longest_word(&column.name), f64::max)
        };
        let widths: Vec<f64> = grid.columns.iter().enumerate().map(narrowest).collect();
        let stretch = ((width - left - GAP) / widths.iter().sum::<f64>()).max(1.0);
        let mut edges = vec![left];
        for (nth, column) in widths.iter().enumerate() {
            edges.push(edges[nth] + column * stretch);
        }
        Self { margin: GAP, edges, is_compact: true }
    }

    fn content(&self, cell: &GridCell) -> String {
        match cell.detail.is_empty() || self.is_compact {
            true => cell.text.clone(),
            false => format!("{} ({})", cell.text, cell.detail),
        }
    }

    /// The name of a row in lines: one if it fits, or else one for each word.
    fn name_lines<'a>(&self, name: &'a str) -> Vec<&'a str> {
        let fits =
            !self.is_compact || self.margin + measure::width(name, Face::Role) <= self.edges[0];
        if fits { vec![name] } else { name.split_whitespace().collect() }
    }

    fn width(&self) -> f64 {
        self.edges[self.edges.len() - 1] + self.margin
    }
}

/// The width of the narrowest box that holds a text.
fn longest_word(text: &str) -> f64 {
    let length = text.split_whitespace().map(|word| word.chars().count()).max().unwrap_or(0);
    to_f64(length) * MONO_ADVANCE * TEXT_SIZE + 2.0 * GAP
}

/// Renders the table at `top`, and returns it with its bottom edge. A table that is too wide is
/// scaled down.
pub(super) fn paint(
    grid: &GridPanel,
    spotlight: &Spotlight,
    top: f64,
    width: f64,
    theme: &Theme,
) -> (String, f64) {
    let columns = Columns::new(grid, width);
    let (table, height) = table(grid, spotlight, &columns, theme);
    let scale = (width / columns.width()).min(1.0);
    let transform = format!("translate(0 {}) scale({scale:.3})", number(top));
    (format!("<g transform=\"{transform}\">{table}</g>"), top + (scale * height).ceil())
}

/// Renders the table, and returns it with its height. Rows grow to fit their text.
fn table(
    grid: &GridPanel,
    spotlight: &Spotlight,
    columns: &Columns,
    theme: &Theme,
) -> (String, f64) {
    let (mut out, width, Columns { margin, edges, .. }) = (String::new(), columns.width(), columns);
    let border = format!("stroke=\"{}\"", theme.line);
    write_line(&mut out, Point::default(), Point::new(width, 0.0), &border);
    let spans = || edges.windows(2).map(|pair| (pair[0], pair[1] - pair[0]));
    let mut y = 2.0 * GAP;
    let title =
        text(&mut out, &grid.title, Point::new(margin - GAP, y), edges[0] - margin, theme.soft);
    // A count has its own line, because beside the name it would run into the next column.
    let header = |(column, (x, width)): (&scene::GridColumn, (f64, f64))| {
        if spotlight.highlights_column(column) {
            let name = Rect::new(x, y, width - GAP, LINE + 2.0 * GAP);
            super::spotlight::halo(&mut out, (name, 5.0), Tone::Plain, theme);
        }
        let height = text(&mut out, &column.name, Point::new(x, y), width, theme.soft);
        let Some((reached, all)) = column.count else { return height };
        let below = height - 2.0 * GAP;
        let count = format!("{reached} of {all}");
        below + text(&mut out, &count, Point::new(x, y + below), width, theme.soft)
    };
    let height = grid.columns.iter().zip(spans()).map(header).fold(title, f64::max);
    y += height;
    for row in &grid.rows {
        let prominence = spotlight.of_row(row);
        let theme = &theme.at(prominence);
        if prominence == Prominence::Highlighted {
            let name = Rect::new(margin - GAP, y, edges[0] - margin, LINE + 2.0 * GAP);
            super::spotlight::halo(&mut out, (name, 5.0), Tone::Plain, theme);
        }
        let style = TextStyle::new(Face::Role, Anchor::Start, theme.ink);
        let name = columns.name_lines(&row.name);
        for (nth, line) in name.iter().enumerate() {
            write_text(&mut out, Point::new(*margin, y + to_f64(nth + 1) * LINE), style, line);
        }
        let cells = row.cells.iter().zip(spans()).filter(|(it, _)| !it.text.is_empty());
        let heights = cells.map(|(it, (x, width))| {
            cell(&mut out, it, &columns.content(it), (Point::new(x, y), width - GAP), theme)
        });
        y += heights.fold(to_f64(name.len()) * LINE + 2.0 * GAP, f64::max) + GAP;
    }
    if let Some(footnote) = &grid.footnote {
        y += text(&mut out, footnote, Point::new(margin - GAP, y), width - margin, theme.ink);
    }
    (out, y + GAP)
}

/// Paints a cell, and returns its height.
fn cell(
    out: &mut String,
    cell: &GridCell,
    content: &str,
    (at, width): (Point, f64),
    theme: &Theme,
) -> f64 {
    let state = if cell.is_solid { EntryState::Committed } else { EntryState::Stored };
    let look = |height| {
        entry::entry(Rect::new(at.x, at.y, width, height), state, cell.tone, Prominence::Normal)
    };
    let ink = theme.colour(look(0.0).1);
    let mut label = String::new();
    let indent = indent(cell);
    if !cell.discarded.is_empty() {
        let (start, pen) = (
            at.offset(GAP - 2.0, GAP + LINE / 2.0),
            format!("stroke=\"{ink}\" stroke-width=\"2\""),
        );
        text(&mut label, &cell.discarded, at, width, ink);
        write_line(&mut label, start, start.offset(indent - GAP, 0.0), &pen);
    }
    let height = text(&mut label, content, at.offset(indent, 0.0), width - indent, ink);
    write_pieces(out, [look(height).0], theme);
    out.push_str(&label);
    height
}

/// The room that the discarded value of a cell takes before its content.
fn indent(cell: &GridCell) -> f64 {
    match cell.discarded.chars().count() {
        0 => 0.0,
        length => to_f64(length) * MONO_ADVANCE * TEXT_SIZE + 2.0 * GAP,
    }
}

/// Writes a text into a box of this width, and returns the height of the box.
fn text(out: &mut String, text: &str, at: Point, width: f64, colour: &'static str) -> f64 {
    let style =
        TextStyle { size: TEXT_SIZE, weight: 400, mono: true, anchor: Anchor::Start, colour };
    let lines = wrap(text, Face::Caption, width - 2.0 * GAP);
    for (nth, line) in lines.iter().enumerate() {
        write_text(out, at.offset(GAP, GAP + TEXT_SIZE + to_f64(nth) * LINE), style, line);
    }
    to_f64(lines.len()) * LINE + 2.0 * GAP
}
