//! Where the nodes stand while the network is whole. A partition keeps them near there.

use scene::geometry::{Point, to_f64};
use scene::{ActorId, Order};

use super::cell::{Axis, Cell};
use super::tiling::Part;

/// The centre of each node, in pixels of the stage.
pub(super) struct Homes(Vec<(ActorId, Point)>);

impl Homes {
    pub(super) fn new(cells: &[Cell], zoom: f64) -> Self {
        Self(cells.iter().map(|cell| (cell.id, in_pixels(cell.centre, zoom))).collect())
    }

    pub(super) fn of(&self, id: ActorId) -> Point {
        let (_, home) = self.0.iter().find(|(other, _)| *other == id).expect("all nodes have one");
        *home
    }

    /// Puts the sides in the order in which their nodes stood along this axis. The nodes between the
    /// sides stay last.
    pub(super) fn sort_sides(&self, parts: &mut [Part], axis: Axis) {
        let middle = |part: &Part| {
            let sum: f64 = part.actors.iter().map(|id| axis.point(self.of(*id)).x).sum();
            sum / to_f64(part.actors.len())
        };
        let sides = parts.iter().filter(|part| part.side.is_some()).count();
        parts[..sides].order_by(|a, b| middle(a).total_cmp(&middle(b)));
    }

    /// Orders nodes so that each gets a place near its home. Two of them swap their places as long
    /// as that shortens their ways; squared distances also keep those ways from crossing.
    pub(super) fn assign(&self, ids: &mut [ActorId], places: &[Point], zoom: f64) {
        let cost = |id, place: usize| self.of(id).distance(in_pixels(places[place], zoom)).powi(2);
        loop {
            let mut pairs = (0..ids.len()).flat_map(|a| (0..a).map(move |b| (a, b)));
            let is_shorter = |&(a, b): &(usize, usize)| {
                cost(ids[a], b) + cost(ids[b], a) + 1.0 < cost(ids[a], a) + cost(ids[b], b)
            };
            let Some((a, b)) = pairs.find(is_shorter) else { return };
            ids.swap(a, b);
        }
    }
}

fn in_pixels(at: Point, zoom: f64) -> Point {
    Point::new(at.x * zoom, at.y * zoom)
}
