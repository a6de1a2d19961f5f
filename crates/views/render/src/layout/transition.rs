//! Moves the nodes from one plan to the next. Every moment of the move is a complete [`Layout`], so
//! links, messages and the pointer follow without knowing about it.

use std::collections::BTreeSet;
use std::rc::Rc;

use scene::geometry::{Point, Rect, to_f64};
use scene::{ActorId, Scene};

use super::cell::Cell;
use super::division::Division;
use super::plan::Arrangement;
use super::route::Routes;
use super::{Body, Layout, LayoutPlan, Route};

/// The number of straight segments of a link whose path changes.
const SEGMENTS: usize = 12;

/// A plan, and the move towards it from an earlier plan of the same run.
#[derive(Clone, Debug)]
pub struct AnimatedPlan {
    target: LayoutPlan,
    movement: Option<Movement>,
}

#[derive(Clone, Debug)]
struct Movement {
    start: Arrangement,
    /// The regions at the start, which fade out.
    division: Division,
    elapsed_ms: f64,
}

impl AnimatedPlan {
    /// How long a move takes, in milliseconds of real time.
    pub const DURATION_MS: f64 = 550.0;

    /// A plan at rest.
    pub const fn new(plan: LayoutPlan) -> Self {
        Self { target: plan, movement: None }
    }

    /// The plan in which the nodes come to rest.
    pub const fn target(&self) -> &LayoutPlan {
        &self.target
    }

    /// Whether the nodes have yet to arrive.
    pub const fn is_moving(&self) -> bool {
        self.movement.is_some()
    }

    /// Starts a move to another plan, from where the nodes are now. `shown` is their last layout.
    pub fn move_to(&mut self, plan: LayoutPlan, shown: &Layout) {
        let start = self.movement.as_ref().map_or_else(
            || self.target.arrangement.clone(),
            |movement| movement.arrangement(&self.target.arrangement),
        );
        let movement = Movement { start, division: shown.division.clone(), elapsed_ms: 0.0 };
        *self = Self { target: plan, movement: Some(movement) };
    }

    /// Replaces the target without starting a move, as when the stage changes its size.
    pub fn retarget(&mut self, plan: LayoutPlan) {
        self.target = plan;
    }

    /// Lets real time pass.
    pub fn advance(&mut self, elapsed_ms: f64) {
        self.movement.take_if(|movement| {
            movement.elapsed_ms += elapsed_ms;
            Self::DURATION_MS <= movement.elapsed_ms
        });
    }

    /// Lays out a scene at the current moment of the move.
    pub fn lay_out(&self, scene: &Scene) -> Layout {
        let Some(movement) = &self.movement else { return self.target.lay_out(scene) };
        let arrangement = movement.arrangement(&self.target.arrangement);
        let progress = movement.progress();
        // The old regions fade out before the new ones fade in.
        let (division, zoom, opacity) = if progress < 0.5 && movement.division.is_divided() {
            let opacity = movement.division.opacity * (1.0 - 2.0 * progress);
            (movement.division.clone(), movement.start.zoom, opacity)
        } else {
            let opacity = (2.0 * progress - 1.0).max(0.0);
            (self.target.division.described(scene), self.target.arrangement.zoom, opacity)
        };
        let division = Division { opacity, ..division.scaled(zoom / arrangement.zoom) };
        self.target.lay_out_as(scene, &arrangement, division)
    }
}

impl Movement {
    /// From 0 to 1, slowly at both ends.
    fn progress(&self) -> f64 {
        let time = self.elapsed_ms / AnimatedPlan::DURATION_MS;
        time * time * (3.0 - 2.0 * time)
    }

    /// The nodes and links on their way to `end`. Titles appear only when they have arrived.
    fn arrangement(&self, end: &Arrangement) -> Arrangement {
        let (start, progress) = (&self.start, self.progress());
        let zoom = start.zoom + (end.zoom - start.zoom) * progress;
        // Positions are blended on screen, so that the nodes move in straight lines.
        let blend = Blend { start: start.zoom * (1.0 - progress) / zoom, progress };
        let cell =
            |to: &Cell| find(start, to.id).map_or_else(|| to.clone(), |it| blend.cell(it, to));
        let links: BTreeSet<_> = start.routes.keys().chain(end.routes.keys()).copied().collect();
        let route = |ends| {
            let (from, to) = (path(start, ends)?, path(end, ends)?);
            let point = |step| {
                let at = |route: &Route| {
                    route.point_at(route.length() * to_f64(step) / to_f64(SEGMENTS))
                };
                blend.position(at(&from), at(&to))
            };
            Some((ends, Route::new((0..=SEGMENTS).map(point).collect())))
        };
        let routes: Routes = links.into_iter().filter_map(route).collect();
        let cells = end.cells.iter().map(cell).collect();
        Arrangement { zoom, titles: Vec::new(), cells, routes: Rc::new(routes) }
    }
}

/// The weights of the two ends of a move.
#[derive(Clone, Copy)]
struct Blend {
    /// The weight of a position at the start.
    start: f64,
    /// The weight of a size at the end.
    progress: f64,
}

impl Blend {
    fn position(self, from: Point, to: Point) -> Point {
        to.lerp(from, self.start)
    }

    /// The label takes its new size at once, so that its text is wrapped only once.
    fn cell(self, from: &Cell, to: &Cell) -> Cell {
        let slid = |from: Rect, to: Rect| {
            let half = Point::new(to.width / 2.0, to.height / 2.0);
            Rect::around(self.position(from.centre(), to.centre()), half)
        };
        let centre = self.position(from.centre, to.centre);
        let moved = to.moved(centre.offset(-to.centre.x, -to.centre.y));
        match (from.body, to.body) {
            (Body::Node { radius: old }, Body::Node { radius }) if !to.is_framed => {
                let body = Body::Node { radius: old + (radius - old) * self.progress };
                let text = slid(from.text, to.text);
                Cell { body, text, frame: body.bounds(centre).union(&text), ..moved }
            }
            _ => moved,
        }
    }
}

fn find(arrangement: &Arrangement, id: ActorId) -> Option<&Cell> {
    arrangement.cells.iter().find(|cell| cell.id == id)
}

/// The path of a link, whether or not it has a route of its own.
fn path(arrangement: &Arrangement, ends: (ActorId, ActorId)) -> Option<Route> {
    arrangement.routes.get(&ends).cloned().or_else(|| {
        let (from, to) = (find(arrangement, ends.0)?, find(arrangement, ends.1)?);
        let edge = |cell: &Cell, other: &Cell| cell.body.edge_toward(cell.centre, other.centre);
        Some(Route::new(vec![edge(from, to), edge(to, from)]))
    })
}
