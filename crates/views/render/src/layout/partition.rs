//! The picture of a partition: a tinted region with a heading for each side, and walls between them.

use scene::geometry::{Point, Rect, to_f64};
use scene::{ActorId, Order, QuorumVerdict, Scene, Side, Tone};

use super::Route;
use super::cell::Cell;
use super::tiling::{GAP, HEADING_LINE, Part, Tiling, has_only_clients};
use crate::measure::{self, Face};

/// The length and the half-width of a tooth of a wall.
const TOOTH: (f64, f64) = (18.0, 4.5);
const TEETH_MAX: usize = 200;
/// The font sizes of a heading, the preferred one first.
const HEADING_SIZES: [f64; 3] = [16.0, 14.0, 13.0];

/// The regions and the walls of a partition. Empty while the network is in one piece.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PartitionLayout {
    /// A region for each side, in the order of [`scene::Partition::sides`].
    pub regions: Vec<SideRegion>,
    /// The zigzag lines between the regions.
    pub walls: Vec<Route>,
    /// From 0 to 1. Less than 1 while the nodes move.
    pub opacity: f64,
}

/// The area of one side of a partition.
#[derive(Clone, Debug, PartialEq)]
pub struct SideRegion {
    /// The corners of the tinted area, which is convex, clockwise.
    pub corners: Vec<Point>,
    /// Good with a quorum, a warning without one, and plain where that does not apply.
    pub tone: Tone,
    /// At most two lines.
    pub heading: Vec<HeadingLine>,
    /// The heading is centred at the top of this area.
    heading_room: Rect,
    heading_lines_max: usize,
}

/// A line of a region's heading, in [`Face::Headline`].
#[derive(Clone, Debug, PartialEq)]
pub struct HeadingLine {
    /// The text.
    pub text: String,
    /// The font size.
    pub size: f64,
    /// The bounding box.
    pub area: Rect,
}

impl HeadingLine {
    /// The midpoint of the baseline.
    pub fn baseline(&self) -> Point {
        self.area.centre().offset(0.0, self.size * 0.35)
    }
}

impl SideRegion {
    pub(super) const fn new(corners: Vec<Point>, heading_room: Rect, lines_max: usize) -> Self {
        Self {
            corners,
            tone: Tone::Plain,
            heading: Vec::new(),
            heading_room,
            heading_lines_max: lines_max,
        }
    }

    /// Whether a point is in the tinted area.
    pub fn contains(&self, at: Point) -> bool {
        let next_corners = self.corners.iter().cycle().skip(1);
        self.corners.iter().zip(next_corners).all(|(from, to)| {
            0.0 <= (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x)
        })
    }

    /// Sets the tone, and the most complete heading that fits.
    fn describe(&mut self, scene: &Scene, side: &Side) {
        let Some(quorum) = &side.quorum else {
            let heading = has_only_clients(scene, &side.actors).then(|| vec!["Cut off".to_owned()]);
            self.heading = heading.and_then(|lines| self.fit(&lines)).unwrap_or_default();
            return;
        };
        self.tone = match quorum.verdict {
            QuorumVerdict::Quorum => Tone::Good,
            QuorumVerdict::OnlyPhase(_) | QuorumVerdict::NoQuorum => Tone::Warning,
        };
        let brief = scene::SideQuorum { noun: None, ..quorum.clone() };
        let headings = [
            vec![quorum.describe()],
            vec![quorum.describe_count(), quorum.describe_verdict()],
            vec![brief.describe()],
            vec![brief.describe_count(), brief.describe_verdict()],
            vec![quorum.describe_verdict()],
        ];
        self.heading = headings.iter().find_map(|lines| self.fit(lines)).unwrap_or_default();
    }

    fn fit(&self, lines: &[String]) -> Option<Vec<HeadingLine>> {
        let width = |text: &str, size: f64| {
            measure::width(text, Face::Headline) * size / Face::Headline.size()
        };
        let fits =
            |size: &f64| lines.iter().all(|it| width(it, *size) <= self.heading_room.width - 10.0);
        let size = HEADING_SIZES.into_iter().skip(lines.len() - 1).find(fits)?;
        let line = |(index, text): (usize, &String)| {
            let y = self.heading_room.y + 6.0 + (to_f64(index) + 0.5) * HEADING_LINE;
            let half = Point::new(width(text, size) / 2.0, HEADING_LINE / 2.0);
            let area = Rect::around(Point::new(self.heading_room.centre().x, y), half);
            HeadingLine { text: text.clone(), size, area }
        };
        (lines.len() <= self.heading_lines_max)
            .then(|| lines.iter().enumerate().map(line).collect())
    }
}

impl PartitionLayout {
    /// The regions and walls of tiled parts, without headings.
    pub(super) fn new(parts: &[Part], tiling: Tiling, areas: &[Rect]) -> Self {
        let sides = parts.iter().zip(areas).filter(|(part, _)| part.side.is_some());
        let region = |(part, area): (&Part, &Rect)| {
            SideRegion::new(area.corners().into(), *area, part.heading_lines(area.width))
        };
        let mut sides: Vec<(&Part, &Rect)> = sides.collect();
        let tiled: Vec<Rect> = sides.iter().map(|(_, area)| **area).collect();
        sides.order_by_key(|(part, _)| part.side);
        let regions = sides.into_iter().map(region).collect();
        Self { walls: walls(&tiled, tiling), regions, opacity: 1.0 }
    }

    /// This layout with the tones and headings for a scene that has the same sides.
    pub(super) fn described(&self, scene: &Scene) -> Self {
        let mut layout = self.clone();
        for (region, side) in layout.regions.iter_mut().zip(&scene.partition.sides) {
            region.describe(scene, side);
        }
        layout
    }

    /// This layout enlarged about the origin.
    pub(super) fn scaled(mut self, by: f64) -> Self {
        let scaled = |it: Rect| Rect::new(it.x * by, it.y * by, it.width * by, it.height * by);
        for region in &mut self.regions {
            region.heading_room = scaled(region.heading_room);
            for corner in &mut region.corners {
                *corner = Point::new(corner.x * by, corner.y * by);
            }
            for line in &mut region.heading {
                (line.area, line.size) = (scaled(line.area), line.size * by);
            }
        }
        let walls =
            self.walls.iter().map(|wall| wall.mapped(|at| Point::new(at.x * by, at.y * by)));
        Self { walls: walls.collect(), ..self }
    }

    /// Whether the nodes are drawn in regions.
    pub fn is_divided(&self) -> bool {
        !self.regions.is_empty()
    }

    /// The index of the side whose region contains a point.
    pub fn side_at(&self, at: Point) -> Option<usize> {
        self.regions.iter().position(|region| region.contains(at))
    }

    /// The lines of all headings.
    pub fn headings(&self) -> impl Iterator<Item = &HeadingLine> {
        self.regions.iter().flat_map(|region| &region.heading)
    }

    /// The boxes that links should avoid: the walls, and the space for each heading.
    pub(super) fn barriers(&self) -> impl Iterator<Item = Rect> {
        let with_headings = self.regions.iter().filter(|region| 0 < region.heading_lines_max);
        self.wall_bounds().chain(with_headings.map(|region| {
            let room = region.heading_room;
            let half = Point::new(
                (room.width / 2.0 - 12.0).min(80.0),
                to_f64(region.heading_lines_max) * HEADING_LINE / 2.0 - 2.0,
            );
            Rect::around(Point::new(room.centre().x, room.y + 7.0 + half.y), half)
        }))
    }

    /// Boxes that cover the walls. A slanted wall has many, so that the room beside it stays free.
    pub(super) fn wall_bounds(&self) -> impl Iterator<Item = Rect> {
        self.walls.iter().flat_map(|wall| {
            let points = wall.points();
            let whole = bounds(points);
            if whole.width.min(whole.height) < GAP {
                return vec![whole];
            }
            points.windows(2).map(bounds).collect()
        })
    }

    /// Where a message to another side leaves its region, and where it then meets the wall. `None`
    /// if no wall separates the nodes.
    pub(super) fn wall_crossing(
        &self,
        scene: &Scene,
        from: &Cell,
        to: &Cell,
    ) -> Option<[Point; 2]> {
        let side_of = |id: ActorId| scene.partition.side_of(id);
        let side = side_of(from.id).filter(|_| scene.partition.separates(from.id, to.id))?;
        let area = bounds(&self.regions.get(side)?.corners).inflated(1.0);
        let (start, direction) = (from.centre, from.centre.direction_to(to.centre));
        let to_edge = |at: f64, step: f64, low: f64, high: f64| {
            if step.abs() < 1e-9 {
                f64::MAX
            } else {
                (if step < 0.0 { low } else { high } - at) / step
            }
        };
        let across = to_edge(start.x, direction.x, area.x, area.right());
        let down = to_edge(start.y, direction.y, area.y, area.bottom());
        let exit = start.advanced(direction, across.min(down));
        let [x, y] = [direction.x, direction.y].map(|step| (GAP / 2.0 - 1.0).copysign(step));
        Some([exit, if across < down { exit.offset(x, 0.0) } else { exit.offset(0.0, y) }])
    }
}

/// The box around some points.
fn bounds(points: &[Point]) -> Rect {
    let boxes = points.iter().map(|at| Rect::square(*at, 0.0));
    boxes.reduce(|all, next| all.union(&next)).unwrap_or_default()
}

/// A wall before each region but the first: beside it, or along its line of the tiling.
fn walls(regions: &[Rect], tiling: Tiling) -> Vec<Route> {
    let areas = || regions.iter().map(|region| tiling.axis.rect(*region));
    let right = areas().map(|area| area.right()).fold(0.0, f64::max);
    let wall = |(index, area): (usize, Rect)| {
        let (x, y) = (area.x - GAP / 2.0, area.y - GAP / 2.0);
        let (start, end) = if index.is_multiple_of(tiling.per_line) {
            (Point::new(area.x, y), Point::new(right, y))
        } else {
            (Point::new(x, area.y), Point::new(x, area.bottom()))
        };
        zigzag(tiling.axis.point(start), tiling.axis.point(end))
    };
    areas().enumerate().skip(1).map(wall).collect()
}

pub(super) fn zigzag(start: Point, end: Point) -> Route {
    let (direction, length) = (start.direction_to(end), start.distance(end));
    let teeth =
        (1..TEETH_MAX).find(|count| length <= to_f64(*count) * TOOTH.0).unwrap_or(TEETH_MAX);
    let corner = |index: usize| {
        let aside = if index.is_multiple_of(2) { TOOTH.1 } else { -TOOTH.1 };
        start.lerp(end, to_f64(index) / to_f64(teeth)).advanced(direction.perpendicular(), aside)
    };
    Route::new((0..=teeth).map(corner).collect())
}
