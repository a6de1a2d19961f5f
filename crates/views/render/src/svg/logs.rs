//! Renders logs below the stage, one row for each server. An entry shows its term as a number and a
//! colour. Discarded ones are struck out.

mod marks;

use scene::geometry::{Point, Rect, to_f64};
use scene::{Actor, LogCell, LogPanel, LogRow, Scene, Tone};

use super::{TextStyle, Theme, push, write_line, write_pieces, write_text};
use crate::cast::{self, Colour, entry};
use crate::layout::Anchor;
use crate::log_columns::{Column, Columns, GAP, name_excess, prominence};
use crate::measure::Face;
use crate::shapes::number;
use crate::table_alone;

const HEADER_HEIGHT: f64 = 32.0;
const FOOTER_HEIGHT: f64 = 16.0;
const ROW_GAP: f64 = 5.0;
const NAMES_X: f64 = 12.0;
const SIGN_WIDTH: f64 = 18.0;
const CELLS_X: f64 = 64.0;

pub(super) fn height(log: &LogPanel) -> f64 {
    HEADER_HEIGHT + to_f64(log.rows.len()) * (cell_height(log) + ROW_GAP) + FOOTER_HEIGHT
}

const fn cell_height(log: &LogPanel) -> f64 {
    if log.has_terms() { 29.0 } else { 22.0 }
}

/// The logs on a panel of their own, below a stage.
pub(super) fn paint(scene: &Scene, log: &LogPanel, at: Point, width: f64, theme: &Theme) -> String {
    let mut out = String::new();
    let [x, y, w, h] = [at.x, at.y, width, height(log)].map(number);
    let area = format!("x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\"");
    push(&mut out, format_args!("<rect {area} fill=\"{}\"/>", theme.panel));
    let border = format!("stroke=\"{}\"", theme.line);
    write_line(&mut out, at, at.offset(width, 0.0), &border);
    out + &paint_table(scene, log, at, (width, 0.0), theme)
}

/// The logs without a background. Of their width, `state_width` is for the state of each node.
pub(super) fn paint_table(
    scene: &Scene,
    log: &LogPanel,
    at: Point,
    (width, state_width): (f64, f64),
    theme: &Theme,
) -> String {
    let mut out = String::new();
    let state_x = CELLS_X + name_excess(log, scene);
    let cells_x = state_x + state_width;
    let header_style = |anchor| TextStyle::new(Face::Note, anchor, theme.soft);
    let columns = Columns::of(log, scene, None, width - cells_x - 10.0);
    let row_top =
        |index: usize| at.y + HEADER_HEIGHT + to_f64(index) * (cell_height(log) + ROW_GAP);
    for (index, row) in log.rows.iter().enumerate() {
        let ink = theme.at(scene.spotlight.of_actor(row.actor)).ink;
        let style = TextStyle::new(Face::Role, Anchor::Start, ink);
        let baseline =
            Point::new(at.x + NAMES_X + SIGN_WIDTH, row_top(index) + cell_height(log) / 2.0 + 5.0);
        if let Some(actor) = scene.actor(row.actor) {
            write_pieces(
                &mut out,
                cast::row_sign(actor, baseline.offset(7.0 - SIGN_WIDTH, -4.5)),
                theme,
            );
            if 0.0 < state_width {
                state(&mut out, actor, Point::new(at.x + state_x, baseline.y), ink);
            }
        }
        write_text(&mut out, baseline, style, scene.shown_name(row.actor));
    }
    // Marks reach into the neighbours of their cells, so they are painted last.
    let mut on_top = String::new();
    let mut x = at.x + cells_x;
    for column in &columns.shown {
        let width = column.width();
        let middle = Point::new(x + width / 2.0, at.y + 24.0);
        write_text(&mut out, middle, header_style(Anchor::Middle), &column.header());
        for (number, row) in log.rows.iter().enumerate() {
            let area = Rect::new(x, row_top(number) + 1.0, width, cell_height(log));
            match *column {
                Column::Entries { panel, index } => {
                    let row = &panel.rows[number];
                    slot(&mut out, scene, panel, row, index, area, theme);
                    marks::on_cell(&mut on_top, scene, panel, row, index, area, theme);
                }
                Column::Fold { first, .. } if first <= row.length => {
                    let baseline = area.centre().offset(0.0, 2.0);
                    write_text(&mut out, baseline, header_style(Anchor::Middle), "…");
                }
                Column::Fold { .. } => {}
            }
        }
        x += width + GAP;
    }
    let footer = Point::new(at.x + NAMES_X, row_top(log.rows.len()) + FOOTER_HEIGHT - 4.0);
    marks::footer(&mut on_top, scene, footer, x - footer.x, theme);
    out + &on_top
}

/// The state of a node, in one line on this baseline, or in two around it.
fn state(out: &mut String, actor: &Actor, baseline: Point, ink: &'static str) {
    let [heading, line] = table_alone::state(actor);
    let style = |face| TextStyle::new(face, Anchor::Start, ink);
    if line.is_empty() {
        write_text(out, baseline, style(Face::Role), &heading);
    } else {
        write_text(out, baseline.offset(0.0, -7.0), style(Face::Role), &heading);
        write_text(out, baseline.offset(0.0, 7.0), style(Face::Text), &line);
    }
}

/// Paints what a log has at one index.
fn slot(
    out: &mut String,
    scene: &Scene,
    log: &LogPanel,
    row: &LogRow,
    index: u64,
    area: Rect,
    theme: &Theme,
) {
    match (row.cell(index), row.discarded_cell(index)) {
        (Some(cell), _) if !cell.is_skipped => {
            let state = scene.entry_state(row.actor, cell);
            let (piece, ink) =
                entry::entry(area, state, Tone::Term(cell.term), prominence(scene, row, cell));
            write_pieces(out, [piece], theme);
            text(out, log, cell, area, theme.colour(ink));
        }
        (Some(lost), _) | (None, Some(lost)) => {
            write_pieces(out, entry::lost(area), theme);
            text(out, log, lost, area, theme.ink);
        }
        (None, None) if index <= row.compacted => {
            write_pieces(out, [entry::empty(area).filled(Colour::Line)], theme);
        }
        (None, None) => write_pieces(out, [entry::empty(area)], theme),
    }
}

/// Writes the term of an entry, and below it the command.
fn text(out: &mut String, log: &LogPanel, cell: &LogCell, area: Rect, colour: &'static str) {
    let style = |face| TextStyle::new(face, Anchor::Middle, colour);
    let mut baseline = area.centre().offset(0.0, 4.5);
    let term = log.term_label(cell);
    if cell.text.is_empty() && !term.is_empty() {
        return write_text(out, baseline, style(Face::Role), term);
    }
    if !term.is_empty() {
        write_text(out, baseline.offset(0.0, -6.5), style(Face::Role), term);
        baseline.y += 5.5;
    }
    write_text(out, baseline, style(Face::Text), &log.text(cell));
}
