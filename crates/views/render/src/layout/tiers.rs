//! The tiered layout: a titled band for each tier, divided into a cell for each node. The bands are
//! columns, or rows in portrait orientation, and links run between them. On a small stage the cells
//! and gutters are compressed, and only then is the text scaled down.

mod cell_style;
#[cfg(test)]
mod tests;
mod wiring;

use std::rc::Rc;

use cell_style::{CellStyle, Place};
use scene::geometry::{Point, Rect, clamp, to_f64};
use scene::{Actor, Scene, Tier};

use super::cell::{self, Axis, Cell, CellKind, MARGIN};
use super::plan::Arrangement;
use crate::measure::{self, Face};
use crate::shapes::number;

/// The height reserved for the titles.
pub(super) const TITLE: f64 = 22.0;
/// The minimum and the maximum distance between two cells of a band.
const GAP: (f64, f64) = (4.0, 60.0);
/// The factor by which the zoom shrinks after each failed attempt.
const ZOOM_STEP: f64 = 0.97;
/// The zoom to which a few columns grow even on a small stage, so that they fill it.
const ZOOM_SPARSE: f64 = 1.3;
/// The part of its zoom that a grid keeps if it shrinks so that links run from body to body.
const OPEN_ZOOM_RATIO: f64 = 0.75;
/// How much larger than the smallest server a node may be.
const SIZE_RATIO_MAX: f64 = 1.2;

/// The heading of a tier.
#[derive(Clone, Debug, PartialEq)]
pub struct Title {
    /// The text.
    pub text: String,
    /// The bounding box.
    pub bounds: Rect,
    /// The midpoint of the baseline.
    at: Point,
    /// Whether the title reads upwards, beside a row.
    is_rotated: bool,
}

impl Title {
    /// The title of a band centred at `middle`, on a stage of this width.
    pub(super) fn new(tier: &Tier, middle: f64, width: f64, axis: Axis) -> Self {
        let text = tier.title.to_owned();
        let half = Point::new(measure::width(&text, Face::Role) * 0.5, 7.0);
        let middle = clamp(middle, half.x + 1.0, width - half.x - 1.0);
        Self {
            text,
            bounds: axis.rect(Rect::around(Point::new(middle, TITLE - 12.0), half)),
            at: axis.point(Point::new(middle, TITLE - 8.0)),
            is_rotated: axis == Axis::Rows,
        }
    }

    /// This title moved down.
    pub(super) fn lowered(self, by: f64) -> Self {
        let bounds = Rect { y: self.bounds.y + by, ..self.bounds };
        Self { bounds, at: self.at.offset(0.0, by), ..self }
    }

    /// This title translated by a vector.
    pub(super) fn moved(self, by: Point) -> Self {
        Self { bounds: self.bounds.moved(by), at: self.at.offset(by.x, by.y), ..self }
    }

    /// The SVG transform that moves a centred text from the origin to its position.
    pub fn transform(&self) -> String {
        let rotation = if self.is_rotated { " rotate(-90)" } else { "" };
        format!("translate({} {}){rotation}", number(self.at.x), number(self.at.y))
    }
}

/// The cells of all tiers that have nodes.
struct Grid {
    axis: Axis,
    fit: Fit,
    titles: Vec<Title>,
    bands: Vec<Vec<Cell>>,
}

/// The space that a tier needs besides its cells.
struct TierNeeds<'a> {
    tier: &'a Tier,
    kind: CellKind,
    place: Place,
    /// The further height of its cells, for display names.
    name_height: f64,
    /// The space after its last cell, for links that pass the tier.
    lane: f64,
    /// The space before the band, for links within the tier.
    lead: f64,
    /// The relative width of the gutter after the band. It is smaller after clients in the first
    /// tier, where few messages pass.
    gutter: f64,
}

/// How much a grid is compressed for a small stage. The text shrinks last.
#[derive(Clone, Copy)]
struct Fit {
    zoom: f64,
    /// From 0 for cells of the preferred size to 1 for the smallest.
    compression: f64,
    /// From 0 for gutters (the gaps between tiers) that hold the label of a message to 1 for the
    /// narrowest.
    narrowing: f64,
}

impl Fit {
    /// An endless sequence from the most generous fit to ever smaller ones.
    fn all(stage: Point, axis: Axis) -> impl Iterator<Item = Self> {
        let fit = |zoom, compression, narrowing| Self { zoom, compression, narrowing };
        let steps = || (0..10).map(|step| to_f64(step) / 10.0);
        let zoom_sparse = if axis == Axis::Columns { ZOOM_SPARSE } else { 1.0 };
        let enlarged = zooms(cell::zoom_max(stage).max(zoom_sparse)).take_while(|zoom| 1.0 < *zoom);
        (enlarged.map(move |zoom| fit(zoom, 0.0, 0.0)))
            .chain(steps().map(move |step| fit(1.0, step, 0.0)))
            .chain(steps().map(move |step| fit(1.0, 1.0, step)))
            .chain(zooms(1.0).map(move |zoom| fit(zoom, 1.0, 1.0)))
    }

    /// The legibility, which is 1 for a grid of the preferred sizes.
    fn score(self) -> f64 {
        self.zoom.min(1.0).powi(3) * (1.0 - 0.12 * (self.compression + self.narrowing))
    }

    /// The minimum distance between two bands.
    fn gutter(self, axis: Axis) -> f64 {
        let [preferred, compressed, narrowest] =
            if axis == Axis::Columns { [136.0, 112.0, 56.0] } else { [56.0, 30.0, 27.0] };
        preferred
            + (compressed - preferred) * self.compression
            + (narrowest - compressed) * self.narrowing
    }
}

/// An endless, falling sequence of zooms. If it starts above 1, it includes 1.
pub(super) fn zooms(first: f64) -> impl Iterator<Item = f64> {
    let next = |zoom: f64| if 1.0 < zoom { (zoom * ZOOM_STEP).max(1.0) } else { zoom * ZOOM_STEP };
    std::iter::successors(Some(first), move |zoom| Some(next(*zoom)))
}

/// Lays out tiers as columns, unless rows are clearly more legible.
pub(super) fn arrange(scene: &Scene, stage: Point) -> Arrangement {
    let [columns, rows] = [Axis::Columns, Axis::Rows].map(|axis| {
        let tier_needs = tier_needs(scene, axis);
        let mut grids =
            Fit::all(stage, axis).filter_map(|fit| Grid::new(fit, axis, &tier_needs, stage));
        let first = grids.next().expect("a small enough zoom fits");
        if first.is_open() || first.fit.zoom <= 1.0 {
            return first;
        }
        let zoom_min = (OPEN_ZOOM_RATIO * first.fit.zoom).max(1.0);
        let mut ample = grids.take_while(|grid| zoom_min < grid.fit.zoom);
        ample.find(Grid::is_open).unwrap_or(first)
    });
    let bias = if stage.y < stage.x { 1.15 } else { 1.0 };
    let grid = if columns.fit.score() * bias < rows.fit.score() { rows } else { columns };
    let routes = Rc::new(wiring::routes(&grid));
    Arrangement { zoom: grid.fit.zoom, titles: grid.titles, cells: grid.bands.concat(), routes }
}

fn tier_needs(scene: &Scene, axis: Axis) -> Vec<TierNeeds<'_>> {
    let tiers: Vec<&Tier> = scene.tiers.iter().filter(|tier| !tier.actors.is_empty()).collect();
    let tier_of = |id| tiers.iter().position(|tier| tier.actors.contains(id));
    let spans: Vec<(usize, usize)> =
        scene.channels.iter().filter_map(|(a, b)| tier_of(a).zip(tier_of(b))).collect();
    let needs = |index: usize| {
        let tier = tiers[index];
        let kind = scene.actor(tier.actors[0]).map_or(CellKind::Server, CellKind::from_actor);
        let is_passed = spans.iter().any(|&(a, b)| a.min(b) < index && index < a.max(b));
        let lane = if is_passed { wiring::LANE - MARGIN } else { 0.0 };
        // Later tiers have a gutter before them.
        let needs_lead = index == 0 && spans.contains(&(0, 0));
        let lead = if needs_lead { wiring::LANE + wiring::CURVE_OFFSET - MARGIN } else { 0.0 };
        let place = match index {
            _ if index + 1 == tiers.len() => Place::Last,
            0 if !needs_lead => Place::First,
            _ => Place::Between,
        };
        let gutter = match (place, kind, axis) {
            (Place::Last, ..) => 0.0,
            (Place::First, CellKind::Client, Axis::Columns) => 0.55,
            (Place::First | Place::Between, ..) => 1.0,
        };
        let is_named = tier.actors.iter().filter_map(|id| scene.actor(*id)).any(Actor::is_named);
        let name_height = if is_named { super::name::HEIGHT } else { 0.0 };
        TierNeeds { tier, kind, place, name_height, lane, lead, gutter }
    };
    (0..tiers.len()).map(needs).collect()
}

impl Grid {
    /// Whether no label stands between a node and its links.
    fn is_open(&self) -> bool {
        self.bands.iter().flatten().all(|cell| !cell.is_framed)
    }

    /// The grid, if it fits the stage.
    fn new(fit: Fit, axis: Axis, tier_needs: &[TierNeeds<'_>], stage: Point) -> Option<Self> {
        let stage = axis.point(Point::new(stage.x / fit.zoom, stage.y / fit.zoom));
        let length = stage.y - TITLE - MARGIN;
        let style = |it: &TierNeeds<'_>| CellStyle::best_fit(it, axis, it.pitch(length), fit);
        let styles: Vec<CellStyle> = tier_needs.iter().map(style).collect::<Option<_>>()?;
        let gutters = tier_needs.iter().map(|it| it.gutter).sum::<f64>();
        let widths = tier_needs.iter().zip(&styles).map(|(it, style)| it.lead + style.min_size.x);
        let spare = stage.x - widths.sum::<f64>() - gutters * fit.gutter(axis) - 2.0 * MARGIN;
        if spare < 0.0 {
            return None;
        }
        // The bands get a part of the spare width; gutters and margins share the rest.
        let wanted: f64 = styles.iter().map(|style| style.max_size.x - style.min_size.x).sum();
        let part = if axis == Axis::Columns { 0.3 } else { 0.55 };
        let growth = (spare * part / wanted).min(1.0);
        let spare = spare - growth * wanted;
        let widening = spare / (gutters + 0.3);
        let mut left = MARGIN + (spare - widening * gutters) / 2.0;
        let mut grid = Self { axis, fit, titles: Vec::new(), bands: Vec::new() };
        let mut areas = Vec::new();
        for (needs, style) in tier_needs.iter().zip(&styles) {
            let width = style.min_size.lerp(style.max_size, growth).x;
            let area = Rect::new(left + needs.lead, TITLE, width, length);
            left = area.right() + needs.gutter * (fit.gutter(axis) + widening);
            grid.titles.push(Title::new(needs.tier, area.centre().x, stage.x, axis));
            areas.push(area);
        }
        let bands = |radius_max| -> Vec<Vec<Cell>> {
            let tiers = tier_needs.iter().zip(&styles).zip(&areas);
            tiers
                .map(|((needs, style), area)| needs.cells(style, *area, axis, radius_max))
                .collect()
        };
        // A node that is alone in its tier would otherwise dwarf the others.
        let servers = bands(cell::RADIUS_MAX).into_iter().zip(tier_needs);
        let servers = servers.filter(|(_, needs)| !needs.has_only_requests());
        let smallest = servers.map(|(band, _)| band[0].radius).fold(cell::RADIUS_MAX, f64::min);
        grid.bands = bands(smallest * SIZE_RATIO_MAX);
        // A title can be longer than its band is wide.
        if grid.titles.windows(2).any(|pair| pair[0].bounds.overlaps(&pair[1].bounds)) {
            return None;
        }
        Some(grid)
    }
}

impl TierNeeds<'_> {
    /// Whether it has the clients that begin the story, and have little to say.
    fn has_only_requests(&self) -> bool {
        (self.place, self.kind) == (Place::First, CellKind::Client)
    }

    /// The maximum length of each cell in a band of this length.
    fn pitch(&self, length: f64) -> f64 {
        (length - self.lane + GAP.0) / to_f64(self.tier.actors.len()) - GAP.0
    }

    fn cells(&self, style: &CellStyle, area: Rect, axis: Axis, radius_max: f64) -> Vec<Cell> {
        let (count, available) = (to_f64(self.tier.actors.len()), area.height - self.lane);
        let length = self.pitch(area.height).min(style.max_size.y);
        let gap = clamp((available - count * length) / (count - 0.6), GAP.0, GAP.1);
        let top = area.y + (available - count * length - (count - 1.0) * gap) / 2.0;
        let cell = |(index, id): (usize, &_)| {
            let frame = Rect::new(area.x, top + to_f64(index) * (length + gap), area.width, length);
            style.cell(*id, axis.rect(frame), axis, self.place, radius_max)
        };
        self.tier.actors.iter().enumerate().map(cell).collect()
    }
}
