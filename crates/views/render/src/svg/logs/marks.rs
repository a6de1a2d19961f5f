//! What is painted over the cells of logs: compared and replaced entries, nextIndex and matchIndex.

use scene::geometry::{Point, Rect};
use scene::{LogComparison, LogPanel, LogRow, Scene, Tone};

use crate::cast::entry;
use crate::layout::Anchor;
use crate::log_columns::{GAP, Ring};
use crate::measure::{Face, width};
use crate::shapes::points;
use crate::svg::{
    TextStyle, Theme, push, style, write_box, write_circle, write_line, write_pieces, write_text,
};

const LEGEND_WIDTH: f64 = 156.0;

pub(super) fn on_cell(
    out: &mut String,
    scene: &Scene,
    log: &LogPanel,
    row: &LogRow,
    index: u64,
    area: Rect,
    theme: &Theme,
) {
    let ring = Ring::of(scene, log, row, index);
    write_pieces(out, ring.map(|ring| entry::ring(area, ring.colour())), theme);
    if let Some(current) = row.cell(index)
        && let Some(old) = row.discarded_cell(index)
    {
        let text = if old.text.is_empty() { &old.term_name } else { &old.text };
        // The tag begins to the right of the term, as in `tables.css`.
        let indent = if current.has_wide_term() { 11.0 } else { 5.0 };
        replaced(out, text, Point::new(area.centre().x + indent, area.y - 7.0), theme);
    }
    if let Some(progress) = row.progress.filter(|_| scene.shows_next_index) {
        let y = area.bottom() + 2.0;
        if progress.matched + 1 == index {
            match_mark(out, Point::new(area.x - GAP / 2.0, y), theme);
        }
        if progress.next == Some(index) {
            next_mark(out, Point::new(area.centre().x, y), theme);
        }
    }
}

/// The result of the newest comparison, and the legend if that has room beside it.
pub(super) fn footer(out: &mut String, scene: &Scene, baseline: Point, room: f64, theme: &Theme) {
    let mut used = 0.0;
    if let Some(comparison) = scene.comparisons.first() {
        let text = comparison.describe(scene);
        write_text(
            out,
            baseline,
            TextStyle::new(Face::Role, Anchor::Start, colour(comparison, theme)),
            &text,
        );
        used = width(&text, Face::Role) + 12.0;
    }
    if scene.shows_next_index && used + LEGEND_WIDTH <= room {
        let start = baseline.offset(room - LEGEND_WIDTH, 0.0);
        let style = TextStyle::new(Face::Note, Anchor::Start, theme.soft);
        next_mark(out, start.offset(0.0, -4.0), theme);
        write_text(out, start.offset(8.0, 0.0), style, "nextIndex");
        match_mark(out, start.offset(78.0, -4.0), theme);
        write_text(out, start.offset(86.0, 0.0), style, "matchIndex");
    }
}

fn colour(comparison: &LogComparison, theme: &Theme) -> &'static str {
    theme.fill(if comparison.has_failed() { Tone::Bad } else { Tone::Good })
}

/// A tag on the corner of a cell, with the command that it had before.
fn replaced(out: &mut String, text: &str, top_left: Point, theme: &Theme) {
    let tag = Rect::new(top_left.x, top_left.y, width(text, Face::Note) + 6.0, 14.0);
    write_box(out, tag, 3.0, &style(theme.bad_wash, theme.bad, 1.2, "none"));
    write_text(
        out,
        tag.centre().offset(0.0, 4.0),
        TextStyle::new(Face::Note, Anchor::Middle, theme.ink),
        text,
    );
    let pen = format!("stroke=\"{}\"", theme.bad);
    write_line(out, Point::new(tag.x, tag.bottom()), Point::new(tag.right(), tag.y), &pen);
}

fn match_mark(out: &mut String, centre: Point, theme: &Theme) {
    write_circle(out, centre, 3.5, &format!("fill=\"{}\"", theme.ink));
}

fn next_mark(out: &mut String, centre: Point, theme: &Theme) {
    let corners = points(&[(0.0, -4.0), (5.0, 3.0), (-5.0, 3.0)].map(|(x, y)| centre.offset(x, y)));
    push(out, format_args!("<polygon points=\"{corners}\" fill=\"{}\"/>", theme.ink));
}
