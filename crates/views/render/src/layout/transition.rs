//! Moves the nodes from one layout of a run to another, whatever arranged them. Every frame of the
//! move is a complete [`Layout`], so links, messages and the pointer follow without knowing of it.

use std::collections::BTreeSet;
use std::rc::Rc;

use scene::ActorId;
use scene::geometry::{Point, to_f64};

use super::partition::PartitionLayout;
use super::tree::TreeLayout;
use super::{Label, Layout, Placement, Route};

/// The number of straight segments of a link whose path changes.
const SEGMENTS: usize = 24;

/// A move between two layouts.
#[derive(Clone, Debug)]
pub struct Transition {
    start: Layout,
    end: Layout,
    elapsed_ms: f64,
}

impl Transition {
    /// How long a move takes, in milliseconds of real time.
    pub const DURATION_MS: f64 = 550.0;

    /// A move that has yet to begin. `start` may be a frame of an interrupted move.
    pub const fn new(start: Layout, end: Layout) -> Self {
        Self { start, end, elapsed_ms: 0.0 }
    }

    /// Replaces the target layout, because playback continues while the nodes move.
    pub fn retarget(&mut self, end: Layout) {
        self.end = end;
    }

    /// Advances the animation by an interval of real time.
    pub fn advance(&mut self, elapsed_ms: f64) {
        self.elapsed_ms += elapsed_ms;
    }

    /// Whether the nodes have arrived.
    pub fn is_over(&self) -> bool {
        Self::DURATION_MS <= self.elapsed_ms
    }

    /// The layout at this moment. Titles, notes and counters appear when the nodes have arrived.
    pub fn layout(&self) -> Layout {
        if self.is_over() {
            return self.end.clone();
        }
        let placements: Vec<_> = self.end.placements.iter().map(|it| self.placement(it)).collect();
        Layout {
            zoom: self.zoom(),
            tree: self.tree(&placements),
            routes: Rc::new(self.routes(&placements)),
            placements,
            partition: self.partition(),
            titles: Vec::new(),
            link_notes: Vec::new(),
            counters: Vec::new(),
            sets: Vec::new(),
            ..self.end.clone()
        }
    }

    /// From 0 to 1, slowly at both ends.
    pub(super) fn progress(&self) -> f64 {
        let time = self.elapsed_ms / Self::DURATION_MS;
        time * time * (3.0 - 2.0 * time)
    }

    fn zoom(&self) -> f64 {
        self.start.zoom + (self.end.zoom - self.start.zoom) * self.progress()
    }

    /// Blends two positions as they appear on screen, so that nodes move in straight lines.
    pub(super) fn blend(&self, start: Point, end: Point) -> Point {
        end.lerp(start, self.start.zoom * (1.0 - self.progress()) / self.zoom())
    }

    pub(super) fn blend_route(&self, start: &Route, end: &Route) -> Route {
        let point = |step| {
            let fraction = to_f64(step) / to_f64(SEGMENTS);
            let at = |route: &Route| route.point_at(route.length() * fraction);
            self.blend(at(start), at(end))
        };
        Route::new((0..=SEGMENTS).map(point).collect())
    }

    /// The trees at both ends, if this is a move within a tree.
    fn trees(&self) -> Option<(&TreeLayout, &TreeLayout)> {
        self.start.tree.as_ref().zip(self.end.tree.as_ref())
    }

    /// The distance of an actor in `placements` from its place at the end.
    fn shift(&self, placements: &[Placement], id: ActorId) -> Point {
        let mut pairs = placements.iter().zip(&self.end.placements);
        let Some((now, end)) = pairs.find(|(now, _)| now.id == id) else { return Point::default() };
        now.centre.offset(-end.centre.x, -end.centre.y)
    }

    fn tree(&self, placements: &[Placement]) -> Option<TreeLayout> {
        let Some((start, end)) = self.trees() else { return self.end.tree.clone() };
        Some(end.during(self, start, |id| self.shift(placements, id)))
    }

    /// A node has its new label at once, which slides to its new place beside the node.
    fn placement(&self, end: &Placement) -> Placement {
        let Some(start) = self.start.placement(end.id) else { return end.clone() };
        if self.trees().is_some_and(|(from, to)| to.entering(from).contains(&end.id)) {
            return if self.progress() < 0.5 { start.clone() } else { end.clone() };
        }
        let shift = |start: Point, end: Point| self.blend(start, end).offset(-end.x, -end.y);
        let by = shift(start.centre, end.centre);
        let labels = [start, end].map(|it| it.label.bounds.centre());
        // Within a tree, a label keeps its place beside its node.
        let slides = !end.is_framed && !start.label.lines.is_empty() && self.trees().is_none();
        Placement {
            centre: end.centre.offset(by.x, by.y),
            radius: start.radius + (end.radius - start.radius) * self.progress(),
            frame: end.frame.moved(by),
            label: moved(end.label.clone(), if slides { shift(labels[0], labels[1]) } else { by }),
            ..end.clone()
        }
    }

    /// The old regions fade out before the new ones fade in.
    fn partition(&self) -> PartitionLayout {
        let fade = 2.0 * self.progress() - 1.0;
        let layout = if fade < 0.0 { &self.start } else { &self.end };
        let partition = layout.partition.clone().scaled(layout.zoom / self.zoom());
        PartitionLayout { opacity: partition.opacity * fade.abs(), ..partition }
    }

    fn routes(&self, placements: &[Placement]) -> super::route::Routes {
        // A tree has routes only for the links in use, and each belongs to a client.
        if let Some((_, tree)) = self.trees() {
            let route = |(link, route): (&(ActorId, ActorId), &Route)| {
                let by = self.shift(placements, tree.client_of(*link));
                (*link, Route::new(route.points().iter().map(|at| at.offset(by.x, by.y)).collect()))
            };
            return self.end.routes.iter().map(route).collect();
        }
        let mut links = BTreeSet::new();
        links.extend(self.start.routes.keys().chain(self.end.routes.keys()));
        let route = |&(from, to): &(_, _)| {
            let (start, end) = (self.start.route(from, to)?, self.end.route(from, to)?);
            Some(((from, to), self.blend_route(&start, &end)))
        };
        links.into_iter().filter_map(route).collect()
    }
}

fn moved(mut label: Label, by: Point) -> Label {
    for line in &mut label.lines {
        (line.at, line.area) = (line.at.offset(by.x, by.y), line.area.moved(by));
    }
    if let Some(bar) = &mut label.gauge {
        (bar.at, bar.track) = (bar.at.offset(by.x, by.y), bar.track.moved(by));
    }
    label.pips.iter_mut().for_each(|pip| pip.centre = pip.centre.offset(by.x, by.y));
    label.bars.iter_mut().for_each(|bar| bar.track = bar.track.moved(by));
    Label { bounds: label.bounds.moved(by), ..label }
}
