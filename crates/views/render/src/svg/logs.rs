//! Renders logs below the stage, one row for each server. An entry shows its term as a badge and a
//! colour. Committed entries are solid, and the others dashed. Discarded ones are struck out.

use scene::geometry::{Point, Rect, to_f64};
use scene::{LogCell, LogPanel, LogRow, Prominence, Scene, Shape, Spotlight, Tone};

use super::{TextStyle, Theme, push, write_box, write_circle, write_line, write_text};
use crate::layout::Anchor;
use crate::log_columns::{
    Column, Columns, GAP, WIDTH_MIN, entry_width, first_referenced, is_shared, name_excess,
    term_width,
};
use crate::measure::Face;
use crate::shapes::{Outline, number, outline};

const ROW: f64 = 27.0;
const HEADER_HEIGHT: f64 = 36.0;
const FOOTER_HEIGHT: f64 = 12.0;
const CELL_HEIGHT: f64 = 22.0;
const NAMES_X: f64 = 12.0;
const SIGN_WIDTH: f64 = 18.0;
const CELLS_X: f64 = 64.0;

pub(super) fn height(log: &LogPanel) -> f64 {
    HEADER_HEIGHT + to_f64(log.rows.len()) * ROW + FOOTER_HEIGHT
}

/// The logs on a panel of their own, below a stage.
pub(super) fn paint(scene: &Scene, log: &LogPanel, at: Point, width: f64, theme: &Theme) -> String {
    let mut out = String::new();
    let [x, y, w, h] = [at.x, at.y, width, height(log)].map(number);
    let area = format!("x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\"");
    push(&mut out, format_args!("<rect {area} fill=\"{}\"/>", theme.panel));
    let border = format!("stroke=\"{}\"", theme.line);
    write_line(&mut out, at, at.offset(width, 0.0), &border);
    out + &paint_table(scene, log, at, width, theme)
}

/// The logs without a background.
pub(super) fn paint_table(
    scene: &Scene,
    log: &LogPanel,
    at: Point,
    width: f64,
    theme: &Theme,
) -> String {
    let mut out = String::new();
    let cells_x = CELLS_X + name_excess(log, scene);
    let header_style = |anchor| TextStyle::new(Face::Note, anchor, theme.soft);
    write_text(&mut out, at.offset(NAMES_X, 24.0), header_style(Anchor::Start), "Log");
    let first = first_referenced(log, &scene.spotlight.subjects);
    let columns = Columns::new(log, first, width - cells_x - 10.0);
    let row_top = |index: usize| at.y + HEADER_HEIGHT + to_f64(index) * ROW;
    for (index, row) in log.rows.iter().enumerate() {
        let ink = theme.at(scene.spotlight.of_actor(row.actor)).ink;
        let style = TextStyle::new(Face::Role, Anchor::Start, ink);
        let baseline = Point::new(at.x + NAMES_X + SIGN_WIDTH, row_top(index) + 16.0);
        if let Some(actor) = scene.actor(row.actor) {
            role_sign(&mut out, actor.shape, baseline.offset(6.0 - SIGN_WIDTH, -4.5), ink);
        }
        write_text(&mut out, baseline, style, scene.shown_name(row.actor));
    }
    let mut x = at.x + cells_x;
    for column in &columns.shown {
        let width = column.width();
        let middle = Point::new(x + width / 2.0, at.y + 24.0);
        write_text(&mut out, middle, header_style(Anchor::Middle), &column.header());
        for (number, row) in log.rows.iter().enumerate() {
            let area = Rect::new(x, row_top(number) + 1.0, width, CELL_HEIGHT);
            match *column {
                Column::Entries { panel, index } => {
                    let row = &panel.rows[number];
                    slot(&mut out, panel, row, index, area, &scene.spotlight, theme);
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
    out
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
    let (current, mut rest) = (row.cell(index), area);
    if is_shared(log, index) {
        let width = current.map_or(WIDTH_MIN, |cell| entry_width(log, cell));
        rest = Rect { x: area.right() - width, width, ..area };
    }
    if let Some(old) = row.discarded_cell(index) {
        let width = if is_shared(log, index) { entry_width(log, old) } else { area.width };
        let struck = Rect { width, ..area };
        struck_entry(out, log, old, struck, theme);
        if spotlight.prominence(&scene::Subject::Entry(old.text.clone())) == Prominence::Highlighted
        {
            super::spotlight::ring(out, struck, theme);
        }
    } else if current.is_none() {
        let fill = if index <= row.compacted { theme.shade } else { "none" };
        write_box(out, rest, 5.0, &format!("fill=\"{fill}\" stroke=\"{}\"", theme.shade));
        let prominence = spotlight.prominence(&scene::Subject::Entry(log.header(index)));
        if index <= row.compacted && prominence == Prominence::Highlighted {
            super::spotlight::ring(out, rest, theme);
        }
    }
    if let Some(cell) = current {
        let prominence = spotlight.of_cell(row.actor, cell);
        if cell.is_skipped {
            struck_entry(out, log, cell, rest, theme);
        } else {
            entry(out, log, cell, rest, prominence, theme);
        }
        match prominence {
            Prominence::Highlighted if cell.committed => super::spotlight::ring(out, rest, theme),
            Prominence::Highlighted => super::spotlight::dashed_ring(out, rest, theme),
            Prominence::Normal | Prominence::Receded => {}
        }
    }
}

fn struck_entry(out: &mut String, log: &LogPanel, cell: &LogCell, area: Rect, theme: &Theme) {
    let pen = format!("stroke=\"{}\" stroke-width=\"1.5\"", theme.bad);
    write_box(out, area, 5.0, &format!("fill=\"none\" {pen}"));
    text(out, log, cell, area, theme.ink, theme);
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
        let tint = if prominence == Prominence::Highlighted { 0.28 } else { 0.09 };
        let dashed = super::style(colour, colour, 1.6, "4 3");
        (format!("{dashed} fill-opacity=\"{tint}\""), theme.ink)
    };
    write_box(out, area, 5.0, &style);
    text(out, log, cell, area, ink, theme);
}

/// Writes the badge of the term, and the content of an entry.
fn text(
    out: &mut String,
    log: &LogPanel,
    cell: &LogCell,
    area: Rect,
    colour: &'static str,
    theme: &Theme,
) {
    let (at, term) = (Point::new(area.x + 6.0, area.y + 15.5), log.term_label(cell));
    if !term.is_empty() {
        let badge = Rect::new(area.x + 2.5, area.y + 3.0, term_width(log, cell) + 0.5, 16.0);
        write_box(out, badge, 4.0, &format!("fill=\"{}\"", theme.soft));
        let style =
            TextStyle { size: 12.0, ..TextStyle::new(Face::Role, Anchor::Middle, theme.panel) };
        write_text(out, badge.centre().offset(0.0, 4.2), style, term);
    }
    let style = TextStyle::new(Face::Text, Anchor::Start, colour);
    write_text(out, at.offset(term_width(log, cell), 0.0), style, &log.text(cell));
}
