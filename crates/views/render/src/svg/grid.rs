//! Renders a table below the stage. Decided cells are solid, and tentative ones dashed.

use scene::geometry::{Point, Rect, to_f64};
use scene::{GridCell, GridPanel, Prominence, Spotlight, Tone};

use super::{TextStyle, Theme, push, wrap, write_line, write_text};
use crate::layout::Anchor;
use crate::measure::{Face, MONO_ADVANCE};
use crate::shapes::number;

const MARGIN: f64 = 18.0;
const CELLS_X: f64 = 150.0;
const COLUMN_MIN: f64 = 90.0;
const TEXT_SIZE: f64 = 12.0;
const LINE: f64 = 15.0;
/// The padding around the text of a cell, and the gap between cells.
const GAP: f64 = 4.0;

/// Renders the table at `top`, and returns it with its bottom edge. A table that is too wide is
/// scaled down.
pub(super) fn paint(
    grid: &GridPanel,
    spotlight: &Spotlight,
    top: f64,
    width: f64,
    theme: &Theme,
) -> (String, f64) {
    let needed = width.max(CELLS_X + to_f64(grid.columns.len()) * COLUMN_MIN + MARGIN);
    let ((table, height), scale) = (table(grid, spotlight, needed, theme), width / needed);
    let transform = format!("translate(0 {}) scale({scale:.3})", number(top));
    (format!("<g transform=\"{transform}\">{table}</g>"), top + (scale * height).ceil())
}

/// Renders the table, and returns it with its height. Rows grow to fit their text.
fn table(grid: &GridPanel, spotlight: &Spotlight, width: f64, theme: &Theme) -> (String, f64) {
    let mut out = String::new();
    let border = format!("stroke=\"{}\"", theme.line);
    write_line(&mut out, Point::default(), Point::new(width, 0.0), &border);
    let column = (width - CELLS_X - MARGIN) / to_f64(grid.columns.len().max(1));
    let corner = |nth: usize, y: f64| Point::new(CELLS_X + to_f64(nth) * column, y);
    let mut y = 2.0 * GAP;
    let title =
        text(&mut out, &grid.title, Point::new(MARGIN - GAP, y), CELLS_X - MARGIN, theme.soft);
    let headers = grid.columns.iter().enumerate();
    y += headers
        .map(|(nth, name)| text(&mut out, name, corner(nth, y), column, theme.soft))
        .fold(title, f64::max);
    for row in &grid.rows {
        let prominence = spotlight.of_row(row);
        let theme = &theme.at(prominence);
        if prominence == Prominence::Highlighted {
            let name = Rect::new(MARGIN - GAP, y, CELLS_X - MARGIN, LINE + 2.0 * GAP);
            super::spotlight::halo(&mut out, (name, 5.0), Tone::Plain, theme);
        }
        let style = TextStyle::new(Face::Role, Anchor::Start, theme.ink);
        write_text(&mut out, Point::new(MARGIN, y + 15.0), style, &row.name);
        let cells = row.cells.iter().enumerate().filter(|(_, it)| !it.text.is_empty());
        let heights =
            cells.map(|(nth, it)| cell(&mut out, it, corner(nth, y), column - GAP, theme));
        y += heights.fold(LINE + 2.0 * GAP, f64::max) + GAP;
    }
    if let Some(footnote) = &grid.footnote {
        y += text(&mut out, footnote, Point::new(MARGIN - GAP, y), width - MARGIN, theme.ink);
    }
    (out, y + GAP)
}

/// Paints a cell, and returns its height.
fn cell(out: &mut String, cell: &GridCell, at: Point, width: f64, theme: &Theme) -> f64 {
    let colour = theme.fill(cell.tone);
    let edge = if colour == theme.panel { theme.faint } else { colour };
    let (style, ink) = if cell.is_solid {
        (format!("fill=\"{colour}\" stroke=\"{edge}\""), theme.text_on(cell.tone))
    } else {
        (format!("fill=\"none\" stroke=\"{edge}\" stroke-dasharray=\"3 2\""), theme.ink)
    };
    let mut label = String::new();
    let mut indent = 0.0;
    if !cell.discarded.is_empty() {
        let length = to_f64(cell.discarded.chars().count()) * MONO_ADVANCE * TEXT_SIZE;
        let (start, pen) = (
            at.offset(GAP - 2.0, GAP + LINE / 2.0),
            format!("stroke=\"{ink}\" stroke-width=\"2\""),
        );
        text(&mut label, &cell.discarded, at, width, ink);
        write_line(&mut label, start, start.offset(length + 4.0, 0.0), &pen);
        indent = length + 2.0 * GAP;
    }
    let content = match cell.detail.as_str() {
        "" => cell.text.clone(),
        detail => format!("{} ({detail})", cell.text),
    };
    let height = text(&mut label, &content, at.offset(indent, 0.0), width - indent, ink);
    let [x, y, w, h] = [at.x, at.y, width, height].map(number);
    let geometry = format!("x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\"");
    push(out, format_args!("<rect {geometry} rx=\"5\" {style}/>{label}"));
    height
}

/// Writes a text into a box of this width, and returns the height of the box.
fn text(out: &mut String, text: &str, at: Point, width: f64, colour: &'static str) -> f64 {
    let style =
        TextStyle { size: TEXT_SIZE, weight: 400, mono: true, anchor: Anchor::Start, colour };
    let lines = wrap(text, width - 2.0 * GAP, MONO_ADVANCE * TEXT_SIZE);
    for (nth, line) in lines.iter().enumerate() {
        write_text(out, at.offset(GAP, GAP + TEXT_SIZE + to_f64(nth) * LINE), style, line);
    }
    to_f64(lines.len()) * LINE + 2.0 * GAP
}
