//! Divides the stage among the sides of a partition, with a gap for a wall between any two.

use scene::geometry::{Point, Rect, to_f64};
use scene::{ActorId, Group, Scene};

use super::cell::{Axis, MARGIN};

/// The width of the gap between two parts.
pub(super) const GAP: f64 = 20.0;
/// The padding within a region.
const PADDING: f64 = 6.0;
/// The padding of a part without a region, which keeps halos on the stage.
const INSET: f64 = 2.0;
/// The room above the nodes, into which a crown reaches.
const HEADROOM: f64 = 4.0;
/// The height of a line of a region's heading.
pub(super) const HEADING_LINE: f64 = 17.0;
/// The width that a heading needs: for two lines, and for one.
const HEADING_WIDTH: (f64, f64) = (104.0, 210.0);

/// Nodes that are drawn together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Part {
    pub(super) actors: Vec<ActorId>,
    /// The index of its side. `None` for an undivided network, and for the nodes between the sides.
    pub(super) side: Option<usize>,
    pub(super) has_heading: bool,
}

impl Part {
    /// The parts of a scene in the order in which they are tiled, the nodes between the sides last.
    /// There is at least one.
    pub(super) fn all(scene: &Scene) -> Vec<Self> {
        let partition = &scene.partition;
        if partition.sides.is_empty() {
            return vec![Self::whole(scene)];
        }
        let sides = partition.sides.iter().enumerate().map(|(index, side)| {
            let has_heading = side.quorum.is_some() || has_only_clients(scene, &side.actors);
            Self { actors: side.actors.clone(), side: Some(index), has_heading }
        });
        let mut parts: Vec<Self> = sides.collect();
        if !partition.between.is_empty() {
            parts.push(Self::unframed(partition.between.clone()));
        }
        parts
    }

    /// All nodes, as if the network were in one piece.
    pub(super) fn whole(scene: &Scene) -> Self {
        Self::unframed(scene.actors.iter().map(|actor| actor.id).collect())
    }

    const fn unframed(actors: Vec<ActorId>) -> Self {
        Self { actors, side: None, has_heading: false }
    }

    /// The number of lines of its heading in an area of this width.
    pub(super) fn heading_lines(&self, width: f64) -> usize {
        usize::from(self.has_heading) * if width < HEADING_WIDTH.1 { 2 } else { 1 }
    }

    /// The part of its area that the nodes may use.
    pub(super) fn content(&self, area: Rect) -> Rect {
        let (inner, top) = (area.inflated(-self.padding()), self.heading_height(area.width));
        Rect { y: inner.y + top, height: inner.height - top, ..inner }
    }

    fn heading_height(&self, width: f64) -> f64 {
        to_f64(self.heading_lines(width)) * HEADING_LINE + HEADROOM
    }

    const fn padding(&self) -> f64 {
        if self.side.is_some() { PADDING } else { INSET }
    }
}

pub(super) fn has_only_clients(scene: &Scene, ids: &[ActorId]) -> bool {
    ids.iter().filter_map(|id| scene.actor(*id)).all(|actor| actor.group == Group::Client)
}

/// Parts in one or more lines of equal thickness.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Tiling {
    /// [`Axis::Columns`] if the parts of a line are side by side.
    pub(super) axis: Axis,
    /// The number of parts in each line but the last.
    pub(super) per_line: usize,
    lines: usize,
}

impl Tiling {
    /// The tilings that are worth trying for this many parts.
    pub(super) fn all(parts: usize) -> impl Iterator<Item = Self> {
        let axes = [Axis::Columns, Axis::Rows].into_iter().take(parts);
        axes.flat_map(move |axis| {
            (1..=parts.div_ceil(2).min(3)).map(move |lines| {
                let per_line = parts.div_ceil(lines);
                Self { axis, per_line, lines: parts.div_ceil(per_line) }
            })
        })
    }

    /// At most 1. One line is the easiest to read, if it runs the `natural` way.
    pub(super) fn preference(self, natural: Axis) -> f64 {
        (if self.axis == natural { 1.0 } else { 0.85 }) * if self.lines == 1 { 1.0 } else { 0.85 }
    }

    /// The length along its line that a part needs for content of this size, if the line is thick
    /// enough.
    pub(super) fn length_for(self, part: &Part, content: Point, stage: Point) -> Option<f64> {
        let (thickness, padding) = (self.thickness(stage), 2.0 * part.padding());
        let width = (content.x + padding).max(if part.has_heading { HEADING_WIDTH.0 } else { 0.0 });
        let heading = part.heading_height(if self.axis == Axis::Rows { thickness } else { width });
        let size = self.axis.point(Point::new(width, content.y + padding + heading));
        (size.y <= thickness).then_some(size.x)
    }

    /// The areas of parts that each need a length, and share the rest by a weight, if all fit.
    pub(super) fn areas(self, stage: Point, needs: &[(f64, f64)]) -> Option<Vec<Rect>> {
        let (thickness, mut areas) = (self.thickness(stage), Vec::new());
        for (index, line) in needs.chunks(self.per_line).enumerate() {
            let needed: f64 = line.iter().map(|(length, _)| length + GAP).sum();
            let spare = self.axis.point(stage).x - 2.0 * MARGIN + GAP - needed;
            if spare < 0.0 || thickness <= 0.0 {
                return None;
            }
            let weights: f64 = line.iter().map(|(_, weight)| weight).sum();
            let (mut x, y) = (MARGIN, MARGIN + to_f64(index) * (thickness + GAP));
            for (length, weight) in line {
                let length = length + spare * weight / weights;
                areas.push(self.axis.rect(Rect::new(x, y, length, thickness)));
                x += length + GAP;
            }
        }
        Some(areas)
    }

    /// Splits a strip off the stage, across the ends of the walls, for content of the size that
    /// takes the least space. Returns the rest of the stage, and the strip.
    pub(super) fn split_strip(
        self,
        stage: Point,
        sizes: impl Iterator<Item = Point>,
    ) -> Option<(Point, Rect)> {
        let stage = self.axis.point(stage);
        let length = stage.x - 2.0 * MARGIN;
        let sizes = sizes
            .map(|size| self.axis.point(size.offset(2.0 * INSET, 2.0 * INSET)))
            .filter(|size| size.x <= length);
        let thickness = sizes.map(|size| size.y).reduce(f64::min)?;
        let rest = Point::new(stage.x, stage.y - thickness);
        Some((
            self.axis.point(rest),
            self.axis.rect(Rect::new(MARGIN, rest.y - MARGIN, length, thickness)),
        ))
    }

    fn thickness(self, stage: Point) -> f64 {
        (self.axis.point(stage).y - 2.0 * MARGIN + GAP) / to_f64(self.lines) - GAP
    }
}
