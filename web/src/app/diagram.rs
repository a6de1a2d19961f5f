//! The sequence diagram of a shown run: the steps that it covers, and the reader's view of them.

use std::rc::Rc;

use playback::Simulation;
use run_format::SavedRun;
use scene::svg::Theme;
use scene::{Point, Scene, within};
use sequence_diagram::{Diagram, Drawing, Heartbeats, Scale, SpanKind, Target, View};
use yew::NodeRef;

use super::pane::Measured;
use super::shown::Size;
use crate::intent::{DiagramOption, Turn};
use crate::ports::sheet::Sheet;

/// The number of steps before the playhead that a diagram starts with, and the most that scrolling
/// into the past can reach.
const WINDOW: u64 = 1_024;
const WINDOW_MAX: u64 = 16_384;

/// An arrow or a mark, by a name that outlasts a rebuild of the diagram.
#[derive(Clone, PartialEq, Eq)]
enum Picked {
    Message(String),
    Mark(u64),
}

/// The state of one diagram.
pub(super) struct DiagramPane {
    pub(super) diagram: Diagram,
    pub(super) view: View,
    pub(super) drawing: Drawing,
    /// The step at which the request begins whose messages alone are shown.
    pub(super) request: Option<u64>,
    pub(super) room: Measured,
    pub(super) canvas: NodeRef,
    window: u64,
    picked: Option<Picked>,
    sheet: Option<Sheet>,
    /// The view and the colours of the last painting. None if the steps have changed since.
    painted: Option<(View, Theme)>,
}

impl DiagramPane {
    pub(super) fn new(saved: &SavedRun, room: Size) -> Self {
        Self {
            diagram: Diagram::default(),
            view: View::new(room, 0, saved),
            drawing: Drawing::default(),
            request: None,
            room: Measured::new(room),
            canvas: NodeRef::default(),
            window: WINDOW,
            picked: None,
            sheet: None,
            painted: None,
        }
    }

    /// Starts again for another run, in the same elements.
    pub(super) fn reset(&mut self, saved: &SavedRun) {
        self.view = View::new(self.room.size, 0, saved);
        (self.diagram, self.drawing, self.request, self.picked, self.painted) = Default::default();
    }

    /// Forgets its elements, which are rendered anew or not at all.
    pub(super) fn unmount(&mut self) {
        (self.room, self.sheet, self.painted) = (Measured::new(self.room.size), None, None);
    }

    /// Makes the diagram end at the playhead.
    pub(super) fn follow(&mut self, lab: &mut Simulation, scene: &Scene) {
        let (now, steps) = (lab.position().step, &self.diagram.steps);
        let is_near = |first: u64, last: u64| {
            last <= now
                && now - first <= 2 * self.window
                && first <= now.saturating_sub(self.window) + 1
        };
        let last = steps.first().zip(steps.last()).filter(|(a, b)| is_near(a.step, b.step));
        // The same record means the same run and branch.
        let continued = last.and_then(|(_, last)| {
            let steps = lab.steps(last.step..=now);
            steps.first().is_some_and(|it| Rc::ptr_eq(it, last)).then(|| steps[1..].to_vec())
        });
        let new = continued.unwrap_or_else(|| {
            (self.diagram, self.painted) = (Diagram::new(scene), None);
            lab.steps(now.saturating_sub(self.window) + 1..=now)
        });
        if !new.is_empty() {
            self.painted = None;
        }
        new.into_iter().for_each(|step| self.diagram.push(step));
    }

    /// Paints it, unless nothing has changed.
    pub(super) fn paint(&mut self, now_us: u64, theme: &Theme) {
        (self.view.size, self.view.now_us, self.view.selected) =
            (self.room.size, now_us, self.target());
        let request =
            self.diagram.spans.iter().find(|it| {
                matches!(it.kind, SpanKind::Request(_)) && Some(it.step) == self.request
            });
        self.view.filter.made_in = request.map(|it| self.diagram.steps_of(it));
        if self.sheet.is_none() {
            self.sheet = self.canvas.cast().and_then(Sheet::new);
        }
        let is_painted =
            self.painted.as_ref().is_some_and(|it| it.0 == self.view && it.1 == *theme);
        if let Some(sheet) = self.sheet.as_mut().filter(|_| !is_painted) {
            self.drawing = sequence_diagram::draw(&self.diagram, &self.view, theme);
            sheet.paint(&self.drawing);
            self.painted = Some((self.view.clone(), *theme));
        }
    }

    /// The selected arrow or mark, if the diagram has it.
    pub(super) fn target(&self) -> Option<Target> {
        let Diagram { arrows, marks, .. } = &self.diagram;
        match self.picked.as_ref()? {
            Picked::Message(id) => {
                arrows.iter().rposition(|it| it.message.id == *id).map(Target::Arrow)
            }
            Picked::Mark(step) => marks.iter().rposition(|it| it.step == *step).map(Target::Mark),
        }
    }

    pub(super) fn pick(&mut self, target: Option<Target>) {
        self.picked = target.map(|target| match target {
            Target::Arrow(at) => Picked::Message(self.diagram.arrows[at].message.id.clone()),
            Target::Mark(at) => Picked::Mark(self.diagram.marks[at].step),
        });
    }

    /// Selects what is at this point, or nothing.
    pub(super) fn pick_at(&mut self, (x, y): (f64, f64)) {
        const REACH: f64 = 10.0;
        self.pick(self.drawing.hit(Point::new(x, y), REACH));
    }

    /// Selects the next or the previous event. Beyond the visible ones it scrolls.
    pub(super) fn pick_neighbour(&mut self, turn: Turn) {
        let (hits, target) = (&self.drawing.hits, self.target());
        let next = match (hits.iter().position(|it| Some(it.target) == target), turn) {
            (None, _) => hits.last(),
            (Some(at), Turn::On) => hits.get(at + 1),
            (Some(at), Turn::Back) => at.checked_sub(1).map(|at| &hits[at]),
        };
        match next.map(|hit| hit.target) {
            Some(next) => self.pick(Some(next)),
            None => self.pan(self.room.size.0 / if turn == Turn::Back { 2.0 } else { -2.0 }),
        }
    }

    /// Scrolls into the past by this many pixels. At the first step it asks for earlier ones.
    pub(super) fn pan(&mut self, by: f64) {
        let most = self.view.pan + self.drawing.hidden_left;
        if most < self.view.pan + by {
            self.window = WINDOW_MAX.min(2 * self.window);
        }
        self.view.pan = within(self.view.pan + by, 0.0, most);
    }

    pub(super) fn zoom(&mut self, factor: f64) {
        let zoom = within(self.view.zoom * factor, 0.1, 1_000.0);
        self.view.pan *= zoom / self.view.zoom;
        self.view.zoom = zoom;
    }

    /// Returns to the playhead.
    pub(super) fn reset_pan(&mut self) {
        (self.view.pan, self.window) = (0.0, WINDOW);
    }

    pub(super) fn toggle(&mut self, option: DiagramOption) {
        let View { filter, scale, .. } = &mut self.view;
        match option {
            DiagramOption::Heartbeats => {
                let is_shown = filter.heartbeats == Heartbeats::Shown;
                filter.heartbeats = if is_shown { Heartbeats::Folded } else { Heartbeats::Shown };
            }
            DiagramOption::TrueScale => {
                *scale = if *scale == Scale::True { Scale::Compressed } else { Scale::True };
            }
            DiagramOption::Node(node) => {
                _ = filter.hidden_nodes.remove(&node) || filter.hidden_nodes.insert(node);
            }
            DiagramOption::Kind(kind) => {
                _ = filter.hidden_kinds.remove(kind) || filter.hidden_kinds.insert(kind);
            }
            DiagramOption::Request(step) => {
                self.request = (self.request != Some(step)).then_some(step);
            }
        }
    }

    /// An arrow or a mark in a sentence.
    pub(super) fn text(&self, target: Target) -> String {
        match target {
            Target::Arrow(at) => self.diagram.arrows[at].text(&self.diagram),
            Target::Mark(at) => self.diagram.marks[at].text.clone(),
        }
    }
}
