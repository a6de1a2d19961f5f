//! Tiers or a directory during a partition: each side is arranged on its own part of the stage.

use std::rc::Rc;

use scene::geometry::{Point, Rect, clamp, to_f64};
use scene::{ActorId, Scene, Tier};

use super::cell::{self, Axis, Cell, MARGIN};
use super::detour::Router;
use super::homes::Homes;
use super::partition::PartitionLayout;
use super::plan::Arrangement;
use super::route::Routes;
use super::tiling::{Part, Tiling};
use super::{directory, ring, tiers};

/// How often space is moved to the side that is drawn smallest.
const ROUNDS: usize = 4;
/// On a narrower stage, a directory's regions must not scale text down by more than a phone allows.
const NARROW: f64 = 420.0;
const ZOOM_MIN_NARROW: f64 = 11.0 / 12.0;
/// The gap between the cells of a side that has no tiers of its own.
const CELL_GAP: f64 = 14.0;

/// Tiers or a directory on a whole stage.
pub(super) fn arrange_undivided(scene: &Scene, stage: Point) -> Arrangement {
    if scene.is_directory() {
        directory::arrange(scene, stage)
    } else {
        tiers::arrange(scene, stage)
    }
}

/// The nodes of one side.
enum Content {
    /// A smaller cluster of the same kind.
    Cluster(Box<Scene>),
    /// Too few tiers for that: cells that keep the size that they have in the undivided cluster.
    Cells(Vec<Cell>),
}

/// The sides on a stage, each in its own coordinates.
struct Candidate {
    score: f64,
    zoom: f64,
    tiling: Tiling,
    areas: Vec<Rect>,
    sides: Vec<Arrangement>,
}

pub(super) fn arrange(
    scene: &Scene,
    whole: Arrangement,
    stage: Point,
) -> (Arrangement, PartitionLayout) {
    // Without its registries the rest is no directory, and its calls would lose their lines.
    let has_registries_alone =
        || scene.partition.sides.iter().any(|side| side.actors == scene.tiers[1].actors);
    if scene.is_directory() && has_registries_alone() {
        return (whole, PartitionLayout::default());
    }
    let natural = natural_axis(scene, &whole, stage);
    let mut parts = Part::all(scene);
    Homes::new(&whole.cells, whole.zoom).sort_sides(&mut parts, natural);
    let contents: Vec<Content> = parts.iter().map(|it| Content::new(scene, it, &whole)).collect();
    let score = |it: &Candidate| it.score * it.tiling.preference(natural);
    let mut best: Option<Candidate> = None;
    for tiling in Tiling::all(parts.len()) {
        let mut weights: Vec<f64> = parts.iter().map(|it| to_f64(it.actors.len()) + 1.5).collect();
        let mut zoom = whole.zoom.min(1.0);
        for _ in 0..ROUNDS {
            let Some(next) = Candidate::new(&parts, &contents, tiling, &weights, stage, zoom)
            else {
                break;
            };
            for (weight, side) in weights.iter_mut().zip(&next.sides) {
                *weight /= clamp(side.zoom / next.zoom, 1.0, 1.5);
            }
            // While the full size is within reach, the areas are tiled for it.
            zoom = if 0.9 < next.zoom { 1.0 } else { next.zoom };
            best = Some(best.filter(|best| score(&next) <= score(best)).unwrap_or(next));
        }
    }
    // A stage that is too small for the walls shows the cuts instead.
    let zoom_min = if scene.is_directory() && stage.x < NARROW { ZOOM_MIN_NARROW } else { 0.0 };
    let best = best.filter(|it| zoom_min <= it.zoom || whole.zoom < zoom_min);
    best.map_or((whole, PartitionLayout::default()), |best| best.arrangement(scene, &parts))
}

/// The tiling that lets tiers keep their direction: sides above each other if the tiers are columns.
fn natural_axis(scene: &Scene, whole: &Arrangement, stage: Point) -> Axis {
    match &whole.titles[..] {
        [first, .., last] if !scene.is_directory() => {
            let (first, last) = (first.bounds.centre(), last.bounds.centre());
            Axis::along(Point::new(last.y - first.y, last.x - first.x))
        }
        _ => Axis::along(stage),
    }
}

impl Content {
    fn new(scene: &Scene, part: &Part, whole: &Arrangement) -> Self {
        let is_here = |id: &ActorId| part.actors.contains(id);
        let tier = |tier: &Tier| Tier {
            actors: tier.actors.iter().copied().filter(is_here).collect(),
            ..tier.clone()
        };
        let tiers: Vec<Tier> = scene.tiers.iter().map(tier).collect();
        let filled = tiers.iter().filter(|tier| !tier.actors.is_empty()).count();
        if filled < if scene.is_directory() { tiers.len() } else { 2 } {
            return Self::Cells(whole.cells.iter().filter(|it| is_here(&it.id)).cloned().collect());
        }
        Self::Cluster(Box::new(Scene {
            actors: scene.actors.iter().filter(|actor| is_here(&actor.id)).cloned().collect(),
            channels: scene
                .channels
                .iter()
                .copied()
                .filter(|(a, b)| is_here(a) && is_here(b))
                .collect(),
            tiers,
            ..Scene::default()
        }))
    }

    fn arrange(&self, stage: Point) -> Arrangement {
        match self {
            Self::Cluster(scene) => arrange_undivided(scene, stage),
            Self::Cells(cells) => {
                let [column, row] = [Axis::Columns, Axis::Rows].map(|it| line_up(cells, it, stage));
                if column.zoom < row.zoom { row } else { column }
            }
        }
    }
}

/// Cells in one centred column or row.
fn line_up(cells: &[Cell], axis: Axis, stage: Point) -> Arrangement {
    let frames = || cells.iter().map(|cell| axis.rect(cell.frame));
    let width = frames().map(|frame| frame.width).fold(0.0, f64::max);
    let length = frames().map(|frame| frame.height + CELL_GAP).sum::<f64>() - CELL_GAP;
    let space = axis.point(stage);
    let zoom = (space.x / (width + 2.0 * MARGIN)).min(space.y / (length + 2.0 * MARGIN));
    let mut y = (space.y / zoom - length) / 2.0;
    let place = |(cell, frame): (&Cell, Rect)| {
        let shift = Point::new(space.x / zoom / 2.0 - frame.centre().x, y - frame.y);
        y += frame.height + CELL_GAP;
        cell.moved(axis.point(shift))
    };
    let cells = cells.iter().zip(frames()).map(place).collect();
    Arrangement { zoom, titles: Vec::new(), cells, routes: Rc::default() }
}

impl Candidate {
    /// Arranges the sides in areas that are tiled at the zoom `trial_zoom`. The result has the largest
    /// zoom at which every side fits.
    fn new(
        parts: &[Part],
        contents: &[Content],
        tiling: Tiling,
        weights: &[f64],
        stage: Point,
        trial_zoom: f64,
    ) -> Option<Self> {
        let needs: Vec<(f64, f64)> = weights.iter().map(|weight| (0.0, *weight)).collect();
        let areas_at = |zoom: f64| tiling.areas(Point::new(stage.x / zoom, stage.y / zoom), &needs);
        // An arrangement has its own margin.
        let space = |part: &Part, area: &Rect| part.content(*area).inflated(MARGIN - 2.0);
        let (mut sides, mut sizes) = (Vec::new(), Vec::new());
        for ((part, content), area) in parts.iter().zip(contents).zip(&areas_at(trial_zoom)?) {
            let space = Some(space(part, area)).filter(|it| 1.0 < it.width.min(it.height))?;
            let side =
                content.arrange(Point::new(space.width * trial_zoom, space.height * trial_zoom));
            sizes.push(Point::new(
                space.width * trial_zoom / side.zoom,
                space.height * trial_zoom / side.zoom,
            ));
            sides.push(side);
        }
        let fits = |areas: &Vec<Rect>| {
            let spaces = parts.iter().zip(areas).map(|(part, area)| space(part, area));
            spaces
                .zip(&sizes)
                .all(|(it, size)| size.x <= it.width + 0.1 && size.y <= it.height + 0.1)
        };
        let mut zoom = sides.iter().map(|side| side.zoom).fold(cell::zoom_max(stage), f64::min);
        let areas = loop {
            match areas_at(zoom).filter(fits) {
                Some(areas) => break areas,
                None if 1.0 < zoom => zoom = (zoom * 0.99).max(1.0),
                None => zoom *= 0.99,
            }
        };
        let cells = || sides.iter().flat_map(|side| &side.cells);
        let texts: f64 = cells().map(|it| (it.text.width * it.text.height).min(12_000.0)).sum();
        let score = ring::legibility(zoom) * texts.sqrt();
        let origins = parts.iter().zip(&areas).zip(&sizes).map(|((part, area), size)| {
            space(part, area).centre().offset(-size.x / 2.0, -size.y / 2.0)
        });
        let sides = sides.iter().zip(origins).map(|(side, origin)| moved(side, origin)).collect();
        Some(Self { score, zoom, tiling, areas, sides })
    }

    fn arrangement(self, scene: &Scene, parts: &[Part]) -> (Arrangement, PartitionLayout) {
        let (mut titles, mut cells, mut routes) = (Vec::new(), Vec::new(), Routes::new());
        for side in self.sides {
            titles.extend(side.titles);
            cells.extend(side.cells);
            routes.extend(Rc::unwrap_or_clone(side.routes));
        }
        let partition = PartitionLayout::new(parts, self.tiling, &self.areas);
        Router::new(&cells, &titles, &partition, &self.areas).complete(&mut routes, scene);
        (Arrangement { zoom: self.zoom, titles, cells, routes: Rc::new(routes) }, partition)
    }
}

fn moved(side: &Arrangement, by: Point) -> Arrangement {
    let routes =
        side.routes.iter().map(|(ends, it)| (*ends, it.mapped(|at| at.offset(by.x, by.y))));
    Arrangement {
        zoom: side.zoom,
        titles: side.titles.iter().map(|title| title.clone().moved(by)).collect(),
        cells: side.cells.iter().map(|cell| cell.moved(by)).collect(),
        routes: Rc::new(routes.collect()),
    }
}
