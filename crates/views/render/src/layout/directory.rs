//! The layout of a directory: the registries form a row at the top, and the other two tiers form
//! columns at the sides, with their labels outside. Requests pass below the row.

#[cfg(test)]
mod tests;
mod wiring;

use std::rc::Rc;

use scene::geometry::{Point, Rect, clamp, to_f64};
use scene::{Actor, ActorId, Scene, Tier};

use super::Anchor;
use super::cell::{self, Axis, Cell, MARGIN, radius_within};
use super::label::list;
use super::plan::Arrangement;
use super::tiers::{self, TITLE, Title};
use crate::shapes::outer_radius;

/// The space below the row, for the links between its nodes.
const LANE: f64 = 26.0;
/// The padding between a card and its text: at the sides, and above and below a table.
const INSET: f64 = 7.0;
const PADDING: f64 = 4.0;
/// The distance between a node and its label, which leaves room for a halo.
const LABEL_GAP: f64 = 6.0;
/// The distance between two cells of a column.
const GAP: f64 = 3.0;
/// The radius of a node on a narrow stage, and that of a registry beside its table.
const NARROW_RADIUS: f64 = 14.0;
const REGISTRY_RADIUS: f64 = 22.0;
/// The narrowest card in which a registry stands beside its table, and not above it.
const BESIDE_MIN: f64 = 190.0;
/// The height of a cell when space is ample.
const PREFERRED_HEIGHT: f64 = 64.0;
/// The least height of a cell that is worth a straight link.
const LOW_HEIGHT: f64 = 44.0;
/// On a narrower stage, all nodes are small.
const WIDE: f64 = 600.0;

/// The side of a column.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Left,
    Right,
}

/// The space requirements of a column.
struct Column<'a> {
    tier: &'a Tier,
    side: Side,
    /// The width of the labels.
    text: f64,
    /// The minimum height of a cell.
    pitch_min: f64,
}

/// The distances that shrink before the text does.
#[derive(Clone, Copy)]
struct Spacing {
    /// The height of a line of a list.
    line: f64,
    /// The minimum distance between the row and a column beside it.
    gutter: f64,
    /// The minimum distance between the columns.
    span: f64,
    /// The minimum width of a label in a column.
    text: f64,
}

const SPACING_PREFERRED: Spacing =
    Spacing { line: list::LINE_HEIGHT, gutter: 44.0, span: 110.0, text: 104.0 };
const SPACING_MIN: Spacing =
    Spacing { line: list::LINE_HEIGHT_MIN, gutter: 18.0, span: 80.0, text: 78.0 };

/// Lays out a directory at the largest zoom that fits. Without one of its three tiers, as on one
/// side of a partition, it is laid out like any other tiers.
pub(super) fn arrange(scene: &Scene, stage: Point) -> Arrangement {
    if scene.tiers.iter().any(|tier| tier.actors.is_empty()) {
        return tiers::arrange(scene, stage);
    }
    let arrangement = tiers::zooms(cell::zoom_max(stage)).find_map(|zoom| {
        let at =
            |spacing| at_zoom(scene, zoom, spacing, Point::new(stage.x / zoom, stage.y / zoom));
        at(SPACING_PREFERRED).or_else(|| if zoom <= 1.0 { at(SPACING_MIN) } else { None })
    });
    arrangement.expect("a small enough zoom fits")
}

/// The layout at this zoom, if it fits. The row spans the whole width if the columns have ample
/// space below it. Otherwise it goes between them, or above compressed columns.
fn at_zoom(scene: &Scene, zoom: f64, spacing: Spacing, stage: Point) -> Option<Arrangement> {
    let registries = &scene.tiers[1];
    let columns = [(0, Side::Left), (2, Side::Right)]
        .map(|(tier, side)| Column::new(scene, &scene.tiers[tier], side, spacing, stage.x));
    let bottom = stage.y - MARGIN;
    let row_bottom = |row: &[Cell]| row[0].frame.bottom() + LANE;
    let full_width = || row(scene, registries, spacing, MARGIN, stage.x - MARGIN);
    let above = |pitch: f64| {
        let row = full_width()?;
        let top = row_bottom(&row) + TITLE - 6.0;
        columns.iter().all(|it| top + it.height(pitch) <= bottom).then_some((row, top))
    };
    let between = || {
        let [left, right] =
            columns.each_ref().map(|it| it.width(stage, bottom - TITLE) + spacing.gutter);
        let row = row(scene, registries, spacing, MARGIN + left, stage.x - MARGIN - right)?;
        let fits = columns.iter().all(|it| TITLE + it.height(0.0) <= bottom);
        // Straight requests are worth more than larger text.
        let is_below = |it: &Column<'_>| row_bottom(&row) - LANE + it.height(LOW_HEIGHT) <= bottom;
        let is_clear = zoom <= 1.0 || columns.iter().all(is_below);
        (fits && is_clear && row_bottom(&row) + PREFERRED_HEIGHT <= bottom).then_some((row, TITLE))
    };
    let (row, top) = match above(PREFERRED_HEIGHT) {
        // On a narrow stage, a row between the columns would leave the links only a narrow passage.
        None if stage.x < WIDE => above(0.0).or_else(between),
        ample => ample.or_else(between).or_else(|| above(0.0).filter(|_| zoom <= 1.0)),
    }?;
    let [left, right] = columns.each_ref().map(|column| {
        // Where the row is between the columns, they still begin below it if they can, so that the
        // requests go straight across.
        let top = clamp(bottom - column.height(LOW_HEIGHT), top, top.max(row_bottom(&row) - LANE));
        column.cells(stage, top, bottom)
    });
    if right[0].frame.x - left[0].frame.right() < spacing.span {
        return None;
    }
    let title = |tier, area: Rect| {
        Title::new(tier, area.centre().x, stage.x, Axis::Columns).lowered(area.y - TITLE)
    };
    let first_bounds = |cells: &[Cell]| cells[0].bounds();
    let titles = vec![
        title(columns[0].tier, Rect { y: left[0].frame.y, ..first_bounds(&left) }),
        title(registries, wiring::extent(&row)),
        title(columns[1].tier, Rect { y: right[0].frame.y, ..first_bounds(&right) }),
    ];
    let routes = Rc::new(wiring::routes(&left, &row, &right));
    Some(Arrangement { zoom, titles, cells: [left, row, right].concat(), routes })
}

fn slots(scene: &Scene, tier: &Tier) -> usize {
    let actors = tier.actors.iter().filter_map(|id| scene.actor(*id));
    actors.map(|actor| actor.entries.len()).max().unwrap_or(0)
}

/// The cards of the row, centred between two edges, if their tables fit.
fn row(scene: &Scene, tier: &Tier, spacing: Spacing, left: f64, right: f64) -> Option<Vec<Cell>> {
    let (count, slots, available) = (to_f64(tier.actors.len()), slots(scene, tier), right - left);
    let gap = clamp(available * 0.12 - 50.0, 6.0, 80.0);
    let share = (available - (count - 1.0) * gap) / count - 2.0 * INSET;
    let is_beside = BESIDE_MIN <= share;
    let radius = if is_beside { REGISTRY_RADIUS } else { NARROW_RADIUS };
    let side = 2.0 * outer_radius(radius);
    // The room of the node, before the table and above it.
    let (before, above) = if is_beside { (side + INSET, 0.0) } else { (0.0, side - PADDING) };
    let table = list::table(slots, share - before, spacing.line)?;
    let is_named = tier.actors.iter().filter_map(|id| scene.actor(*id)).any(Actor::is_named);
    let name_height = if is_named { super::name::HEIGHT } else { 0.0 };
    let text = Point::new(table.x, name_height + table.y + 2.0 * (spacing.line + 1.0));
    let size = text.offset(before + 2.0 * INSET, above + 2.0 * PADDING);
    let first = left + (available - (count * (size.x + gap) - gap)) / 2.0;
    let cell = |(index, id): (usize, &ActorId)| {
        let frame = Rect::new(first + to_f64(index) * (size.x + gap), TITLE, size.x, size.y);
        let centre = match is_beside {
            true => Point::new(frame.x + INSET + side / 2.0, frame.centre().y),
            false => Point::new(frame.centre().x, frame.y + side / 2.0),
        };
        let text = Rect::new(frame.x + INSET + before, frame.y + PADDING + above, text.x, text.y);
        Cell { id: *id, frame, is_framed: true, centre, radius, text, anchor: Anchor::Start }
    };
    Some(tier.actors.iter().enumerate().map(cell).collect())
}

impl<'a> Column<'a> {
    fn new(scene: &Scene, tier: &'a Tier, side: Side, spacing: Spacing, width: f64) -> Self {
        let slots = slots(scene, tier);
        let text = clamp(width * 0.17, spacing.text, 124.0).max(list::names_width(slots));
        let one_line = list::names_width(2 * slots);
        let text = if width < WIDE && one_line <= width * 0.28 { text.max(one_line) } else { text };
        // A list has a heading above it and a state line below it.
        let lines = match slots {
            0 => 1,
            slots => 2 + slots.div_ceil(list::names_per_line(text)),
        };
        let line = spacing.line.midpoint(list::LINE_HEIGHT_MIN);
        Self { tier, side, text, pitch_min: to_f64(lines) * line + 2.5 * GAP }
    }

    /// The height of the column if its cells are at least `pitch` high.
    fn height(&self, pitch: f64) -> f64 {
        to_f64(self.tier.actors.len()) * pitch.max(self.pitch_min)
    }

    /// The node radius in a column of this height.
    fn radius(&self, stage: Point, height: f64) -> f64 {
        let pitch = height / to_f64(self.tier.actors.len());
        radius_within(pitch - GAP).min(if WIDE <= stage.x { 26.0 } else { NARROW_RADIUS })
    }

    fn width(&self, stage: Point, height: f64) -> f64 {
        self.text + 2.0 * outer_radius(self.radius(stage, height)) + LABEL_GAP
    }

    fn cells(&self, stage: Point, top: f64, bottom: f64) -> Vec<Cell> {
        let (radius, width) = (self.radius(stage, bottom - top), self.width(stage, bottom - top));
        let pitch = (bottom - top) / to_f64(self.tier.actors.len());
        let height = (pitch - GAP).min(self.pitch_min.max(PREFERRED_HEIGHT) + 12.0);
        let x = if self.side == Side::Left { MARGIN } else { stage.x - MARGIN - width };
        let cell = |(index, id): (usize, &ActorId)| {
            let frame =
                Rect::new(x, top + (to_f64(index) + 0.5) * pitch - height / 2.0, width, height);
            self.cell(*id, frame, radius)
        };
        self.tier.actors.iter().enumerate().map(cell).collect()
    }

    /// A node at the inner end of its frame.
    fn cell(&self, id: ActorId, frame: Rect, radius: f64) -> Cell {
        let (centre_x, text_x, anchor) = match self.side {
            Side::Left => (frame.right() - outer_radius(radius), frame.x, Anchor::End),
            Side::Right => {
                (frame.x + outer_radius(radius), frame.right() - self.text, Anchor::Start)
            }
        };
        Cell {
            id,
            frame,
            is_framed: false,
            centre: Point::new(centre_x, frame.centre().y),
            radius,
            text: Rect { x: text_x, width: self.text, ..frame },
            anchor,
        }
    }
}
