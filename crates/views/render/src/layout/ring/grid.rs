//! Peers that are too many for a ring stand in rows, each above a short label. In a partition, each
//! side has rows of its own.

use std::rc::Rc;

use scene::Order;
use scene::geometry::to_f64;
use scene::{Point, Rect, Scene};

use crate::layout::cell::{self, Axis, Cell};
use crate::layout::plan::Arrangement;
use crate::layout::tiling::{Part, Tiling};
use crate::layout::{Anchor, PartitionLayout};
use crate::shapes::outer_radius;

/// The smallest cell: a node with a legible name, above a role of one word.
const CELL_MIN: Point = Point::new(62.0, 56.0);
/// The largest radius. Larger nodes would leave no room for the messages between them.
const RADIUS_MAX: f64 = 20.0;
/// The heights of a label with only the role, and with a line of state too.
const LABEL_HEIGHTS: [f64; 2] = [17.0, 35.0];
const ZOOM_STEP: f64 = 0.96;

pub(in crate::layout) fn arrange(scene: &Scene, stage: Point) -> (Arrangement, PartitionLayout) {
    let parts = Part::all(scene);
    let needs: Vec<(f64, f64)> =
        parts.iter().map(|it| (CELL_MIN.x, to_f64(it.actors.len()) + 1.0)).collect();
    let best_at = |zoom: f64| {
        let candidates = Tiling::all(parts.len()).filter_map(|tiling| {
            let areas = tiling.areas(Point::new(stage.x / zoom, stage.y / zoom), &needs)?;
            let rooms = parts.iter().zip(&areas).map(|(part, area)| Grid::best(part, *area).room());
            let room = rooms.fold(f64::INFINITY, f64::min);
            (1.0 <= room).then(|| (room * tiling.preference(Axis::along(stage)), tiling, areas))
        });
        candidates
            .max_by(|a, b| a.0.total_cmp(&b.0))
            .map(|(_, tiling, areas)| (zoom, tiling, areas))
    };
    // The zoom passes through 1, where text has its natural size.
    let smaller =
        |zoom: &f64| Some(if 1.0 < *zoom { (zoom * ZOOM_STEP).max(1.0) } else { zoom * ZOOM_STEP });
    let mut zooms = std::iter::successors(Some(cell::zoom_max(stage)), smaller);
    let (zoom, tiling, areas) = zooms.find_map(best_at).expect("the rows fit at some zoom");

    let grids: Vec<Grid> =
        parts.iter().zip(&areas).map(|(part, area)| Grid::best(part, *area)).collect();
    let height = grids.iter().map(|it| it.cell().y).fold(f64::INFINITY, f64::min);
    let mut cells: Vec<Cell> =
        parts.iter().zip(&grids).flat_map(|(part, grid)| grid.cells(part, height)).collect();
    cells.order_by_key(|cell| scene.actors.iter().position(|actor| actor.id == cell.id));
    let arrangement = Arrangement { zoom, titles: Vec::new(), cells, routes: Rc::default() };
    (arrangement, PartitionLayout::new(&parts, tiling, &areas))
}

/// The division of an area into cells.
#[derive(Clone, Copy)]
struct Grid {
    area: Rect,
    columns: usize,
    rows: usize,
}

impl Grid {
    fn best(part: &Part, area: Rect) -> Self {
        let (area, count) = (part.content(area), part.actors.len().max(1));
        let all = (1..=count).map(|columns| Self { area, columns, rows: count.div_ceil(columns) });
        all.max_by(|a, b| a.room().total_cmp(&b.room())).expect("one column is possible")
    }

    fn cell(self) -> Point {
        Point::new(self.area.width / to_f64(self.columns), self.area.height / to_f64(self.rows))
    }

    /// How many times the smallest cell fits into one of these, in the tighter direction.
    fn room(self) -> f64 {
        (self.cell().x / CELL_MIN.x).min(self.cell().y / CELL_MIN.y)
    }

    /// `height` is that of the lowest cell of any side, so that all nodes have one size.
    fn cells(self, part: &Part, height: f64) -> impl Iterator<Item = Cell> {
        let size = self.cell();
        let label_height = LABEL_HEIGHTS[usize::from(100.0 <= size.x && 90.0 <= height)];
        let radius = cell::radius_within(height - label_height).min(RADIUS_MAX);
        let (outer, used) = (outer_radius(radius), 2.0 * outer_radius(radius) + label_height);
        part.actors.iter().enumerate().map(move |(index, id)| {
            let (row, column) = (to_f64(index / self.columns), to_f64(index % self.columns));
            let top = self.area.y + row * size.y + (size.y - used) / 2.0;
            let frame = Rect::new(self.area.x + column * size.x, top, size.x, used);
            Cell {
                id: *id,
                frame,
                is_framed: false,
                centre: Point::new(frame.centre().x, top + outer),
                radius,
                text: Rect::new(frame.x + 1.0, top + 2.0 * outer, size.x - 2.0, label_height),
                anchor: Anchor::Middle,
            }
        })
    }
}
