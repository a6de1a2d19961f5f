//! Renders logs below the stage, one row for each server. An entry shows its term as a number and a
//! colour. Committed entries are solid, and the others dashed.

use std::ops::Range;

use scene::geometry::{Point, Rect, to_f64};
use scene::{LogCell, LogPanel, LogRow, Scene, Tone};

use super::{TextStyle, Theme, push, write_box, write_text};
use crate::layout::Anchor;
use crate::measure::{self, Face};
use crate::shapes::number;

const ROW: f64 = 27.0;
const HEADER_HEIGHT: f64 = 36.0;
const FOOTER_HEIGHT: f64 = 12.0;
const CELL_HEIGHT: f64 = 22.0;
/// Between two cells.
const GAP: f64 = 3.0;
const NAMES_X: f64 = 18.0;
const CELLS_X: f64 = 106.0;

fn cell_width(log: &LogPanel) -> f64 {
    if log.wide { 90.0 } else { 58.0 }
}

pub(super) fn height(log: &LogPanel) -> f64 {
    HEADER_HEIGHT + to_f64(log.rows.len()) * ROW + FOOTER_HEIGHT
}

pub(super) fn paint(scene: &Scene, log: &LogPanel, at: Point, width: f64, theme: &Theme) -> String {
    let mut out = String::new();
    let [x, y, w, h] = [at.x, at.y, width, height(log)].map(number);
    let area = format!("x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\"");
    push(&mut out, format_args!("<rect {area} fill=\"{}\"/>", theme.panel));
    let border = format!("stroke=\"{}\"", theme.line);
    super::write_line(&mut out, at, at.offset(width, 0.0), &border);
    let header_style =
        |anchor| TextStyle { size: 11.0, weight: 400, mono: true, anchor, colour: theme.soft };
    write_text(&mut out, at.offset(NAMES_X, 24.0), header_style(Anchor::Start), &log.title);
    let cell = cell_width(log);
    let indexes = newest(log, columns(cell, width));
    for (column, index) in indexes.clone().enumerate() {
        let middle = at.offset(CELLS_X + to_f64(column) * (cell + GAP) + cell / 2.0, 24.0);
        write_text(&mut out, middle, header_style(Anchor::Middle), &log.header(index));
    }
    for (index, row) in log.rows.iter().enumerate() {
        let top = at.offset(0.0, HEADER_HEIGHT + to_f64(index) * ROW);
        let style = TextStyle::new(Face::Role, Anchor::Start, theme.ink);
        write_text(&mut out, top.offset(NAMES_X, 16.0), style, scene.actor_name(row.actor));
        cells(&mut out, log, row, top.offset(CELLS_X, 1.0), indexes.clone(), theme);
    }
    out
}

/// The number of entries that fit into the width.
fn columns(cell: f64, width: f64) -> usize {
    let mut columns = 1;
    while CELLS_X + to_f64(columns + 1) * (cell + GAP) <= width - 10.0 {
        columns += 1;
    }
    columns
}

/// The indexes of the last columns: logs differ at their ends.
fn newest(log: &LogPanel, columns: usize) -> Range<u64> {
    let columns = columns as u64;
    let end = (log.last + 1).min(log.first + LogPanel::COLUMNS_MAX);
    let first = end.saturating_sub(columns).max(log.first);
    first..first + columns
}

fn cells(
    out: &mut String,
    log: &LogPanel,
    row: &LogRow,
    at: Point,
    indexes: Range<u64>,
    theme: &Theme,
) {
    let width = cell_width(log);
    for (column, index) in indexes.enumerate() {
        let corner = at.offset(to_f64(column) * (width + GAP), 0.0);
        match row.cells.iter().find(|cell| cell.index == index) {
            Some(cell) => entry(out, cell, &log.text(cell), corner, width, theme),
            None if index <= row.compacted => {
                frame(out, corner, width, &format!("fill=\"{}\"", theme.hair));
            }
            None => {
                frame(out, corner, width, &format!("fill=\"none\" stroke=\"{}\"", theme.hair));
            }
        }
    }
}

fn entry(out: &mut String, cell: &LogCell, text: &str, corner: Point, width: f64, theme: &Theme) {
    let colour = theme.fill(Tone::Term(cell.term));
    let (style, ink) = if cell.committed {
        let style = format!("fill=\"{colour}\" stroke=\"{}\" stroke-width=\"1.2\"", theme.ink);
        (style, theme.text_on(Tone::Term(cell.term)))
    } else {
        let style = format!(
            "fill=\"none\" stroke=\"{colour}\" stroke-width=\"1.6\" stroke-dasharray=\"4 3\""
        );
        (style, theme.ink)
    };
    frame(out, corner, width, &style);
    let style =
        |size, weight| TextStyle { size, weight, mono: true, anchor: Anchor::Start, colour: ink };
    let term = &cell.term_name;
    write_text(out, corner.offset(5.0, 11.0), style(9.0, 600), term);
    let term_width = 8.0 + to_f64(term.chars().count()) * 9.0 * measure::MONO_ADVANCE;
    let text = measure::fit(text, Face::Caption, width - term_width - 1.0);
    write_text(out, corner.offset(term_width, 15.5), style(measure::CAPTION_SIZE, 400), &text);
}

fn frame(out: &mut String, corner: Point, width: f64, style: &str) {
    write_box(out, Rect::new(corner.x, corner.y, width, CELL_HEIGHT), 5.0, style);
}
