//! The cell reserved for one node, and the sizes that all layouts share.

use scene::geometry::{Point, Rect};
use scene::{Actor, ActorId, Group};

use super::Anchor;
use crate::shapes::outer_radius;

/// The radius of the largest node.
pub(super) const RADIUS_MAX: f64 = 34.0;
/// The minimum distance from the edge of the stage.
pub(super) const MARGIN: f64 = 6.0;

/// The area reserved for one node and its label.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Cell {
    pub(super) id: ActorId,
    /// See [`super::Placement::frame`].
    pub(super) frame: Rect,
    pub(super) is_framed: bool,
    pub(super) centre: Point,
    pub(super) radius: f64,
    /// The label area.
    pub(super) text: Rect,
    pub(super) anchor: Anchor,
}

impl Cell {
    /// The bounding box of the body.
    pub(super) fn bounds(&self) -> Rect {
        Rect::square(self.centre, outer_radius(self.radius))
    }

    /// This cell translated by a vector.
    pub(super) fn moved(&self, by: Point) -> Self {
        let (frame, text) = (self.frame.moved(by), self.text.moved(by));
        Self { frame, text, centre: self.centre.offset(by.x, by.y), ..self.clone() }
    }
}

/// How much a node has to say, regardless of its current role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CellKind {
    Server,
    /// A server with a card for the thing that it keeps.
    Keeper,
    Client,
}

impl CellKind {
    pub(super) const fn from_actor(actor: &Actor) -> Self {
        match (actor.thing, actor.group) {
            (Some(_), _) => Self::Keeper,
            (None, Group::Client) => Self::Client,
            (None, Group::Server) => Self::Server,
        }
    }
}

/// The direction in which nodes line up. Sizes are computed for columns, where x runs across the
/// lines of nodes and y along each. Rows are transposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Axis {
    Columns,
    Rows,
}

impl Axis {
    /// Columns for a wide size, and rows for a tall one.
    pub(super) fn along(size: Point) -> Self {
        if size.y <= size.x { Self::Columns } else { Self::Rows }
    }

    /// Converts between column coordinates and stage coordinates, in either direction.
    pub(super) const fn point(self, at: Point) -> Point {
        match self {
            Self::Columns => at,
            Self::Rows => Point::new(at.y, at.x),
        }
    }

    pub(super) const fn rect(self, area: Rect) -> Rect {
        match self {
            Self::Columns => area,
            Self::Rows => Rect::new(area.y, area.x, area.height, area.width),
        }
    }
}

/// The maximum zoom for a stage: 1.3 on a slide, which has about 950 by 430 pixels. Only a picture with few
/// nodes has the space for it. Text grows more slowly than the stage.
pub(super) fn zoom_max(stage: Point) -> f64 {
    (0.6 + 0.7 * (stage.x * stage.y / 400_000.0).sqrt()).max(1.0)
}

/// The zoom from which text is large enough, so that a ring gives up nothing for more.
pub(super) fn zoom_ample(stage: Point) -> f64 {
    (0.6 + 0.5 * (stage.x * stage.y / 400_000.0).sqrt()).max(1.0)
}

/// The largest radius of a node that fits into a square, with its timer.
pub(super) fn radius_within(side: f64) -> f64 {
    let mut radius = RADIUS_MAX;
    while 1.0 < radius && side < 2.0 * outer_radius(radius) {
        radius -= 1.0;
    }
    radius
}
