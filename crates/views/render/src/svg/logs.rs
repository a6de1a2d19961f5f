//! Renders logs below the stage, one row for each server. An entry shows its term as a number and a
//! colour. Committed entries are solid, and the others dashed. Discarded ones are struck out.

mod marks;

use scene::geometry::{Point, Rect, to_f64};
use scene::{Actor, LogCell, LogPanel, LogRow, Prominence, Scene, Shape, Spotlight, Subject, Tone};

use super::{TextStyle, Theme, push, write_box, write_circle, write_line, write_text};
use crate::layout::Anchor;
use crate::log_columns::{Column, Columns, GAP, name_excess};
use crate::measure::Face;
use crate::shapes::{Outline, number, outline};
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
    write_text(&mut out, at.offset(NAMES_X, 24.0), header_style(Anchor::Start), "Log");
    let columns = Columns::of(log, scene, None, width - cells_x - 10.0);
    let row_top =
        |index: usize| at.y + HEADER_HEIGHT + to_f64(index) * (cell_height(log) + ROW_GAP);
    for (index, row) in log.rows.iter().enumerate() {
        let ink = theme.at(scene.spotlight.of_actor(row.actor)).ink;
        let style = TextStyle::new(Face::Role, Anchor::Start, ink);
        let baseline =
            Point::new(at.x + NAMES_X + SIGN_WIDTH, row_top(index) + cell_height(log) / 2.0 + 5.0);
        if let Some(actor) = scene.actor(row.actor) {
            role_sign(&mut out, actor.shape, baseline.offset(6.0 - SIGN_WIDTH, -4.5), ink);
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
                    slot(&mut out, panel, row, index, area, &scene.spotlight, theme);
                    marks::on_cell(&mut on_top, scene, row, index, area, theme);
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

/// The outline of a server, in small. That of a leader is filled.
fn role_sign(out: &mut String, shape: Shape, centre: Point, ink: &str) {
    let fill = if shape == Shape::Hexagon { ink } else { "none" };
    let pen = format!("fill=\"{fill}\" stroke=\"{ink}\" stroke-width=\"1.4\"");
    match outline(shape, centre, 4.6) {
        Outline::Polygon(points) => push(out, format_args!("<polygon points=\"{points}\" {pen}/>")),
        Outline::Circle | Outline::Box(_) => write_circle(out, centre, 4.6, &pen),
    }
}

/// Paints what a log has at one index.
fn slot(
    out: &mut String,
    log: &LogPanel,
    row: &LogRow,
    index: u64,
    area: Rect,
    spotlight: &Spotlight,
    theme: &Theme,
) {
    let is_highlighted =
        |name: String| spotlight.prominence(&Subject::Entry(name)) == Prominence::Highlighted;
    let (current, discarded) = (row.cell(index), row.discarded_cell(index));
    if let Some(cell) = current {
        let prominence = spotlight.of_cell(row.actor, cell);
        if cell.is_skipped {
            struck_entry(out, log, cell, area, theme);
        } else {
            entry(out, log, cell, area, prominence, theme);
        }
        match prominence {
            Prominence::Highlighted if cell.committed => super::spotlight::ring(out, area, theme),
            Prominence::Highlighted => super::spotlight::dashed_ring(out, area, theme),
            Prominence::Normal | Prominence::Receded => {}
        }
    } else if let Some(old) = discarded {
        struck_entry(out, log, old, area, theme);
        if is_highlighted(old.text.clone()) {
            super::spotlight::ring(out, area, theme);
        }
    } else {
        let fill = if index <= row.compacted { theme.shade } else { "none" };
        write_box(out, area, 5.0, &format!("fill=\"{fill}\" stroke=\"{}\"", theme.shade));
        if index <= row.compacted && is_highlighted(log.header(index)) {
            super::spotlight::ring(out, area, theme);
        }
    }
}

fn struck_entry(out: &mut String, log: &LogPanel, cell: &LogCell, area: Rect, theme: &Theme) {
    let pen = format!("stroke=\"{}\" stroke-width=\"1.5\"", theme.bad);
    write_box(out, area, 5.0, &format!("fill=\"none\" {pen}"));
    text(out, log, cell, area, theme.ink);
    let start = Point::new(area.x + 2.0, area.bottom() - 2.0);
    write_line(out, start, start.offset(area.width - 4.0, 4.0 - area.height), &pen);
}

fn entry(
    out: &mut String,
    log: &LogPanel,
    cell: &LogCell,
    area: Rect,
    prominence: Prominence,
    theme: &Theme,
) {
    let theme = &theme.at(prominence);
    let colour = theme.fill(Tone::Term(cell.term));
    let (style, ink) = if cell.committed {
        let style = format!("fill=\"{colour}\" stroke=\"{}\" stroke-width=\"1.2\"", theme.ink);
        (style, theme.text_on(Tone::Term(cell.term)))
    } else {
        // A tint keeps the term visible, also under the ring of the spotlight.
        let stands_out = prominence == Prominence::Highlighted || cell.text.is_empty();
        let tint = if stands_out { 0.28 } else { 0.09 };
        let dashed = super::style(colour, colour, 1.6, "4 3");
        (format!("{dashed} fill-opacity=\"{tint}\""), theme.ink)
    };
    write_box(out, area, 5.0, &style);
    text(out, log, cell, area, ink);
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
