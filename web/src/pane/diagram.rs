//! The state of a sequence diagram: its steps, viewport, filter and selection.

pub(crate) mod view;

use std::collections::BTreeSet;
use std::rc::Rc;

use playback::{Seek, Simulation};
use render::svg::Theme;
use run_format::Overlay;
use run_format::SavedRun;
use scene::{ActorId, Order, Point, Scene, clamp};
use sequence_diagram::{
    Diagram, Drawing, Filter, Heartbeats, Level, Scale, SpanKind, Target, View,
};
use view_model::{ClientOperation, Operations};
use view_model::{Selection, StepInput};
use yew::NodeRef;

use self::view::FilterOption;
use super::data::Size;
use super::surface::MeasuredElement;
use crate::base::Direction;
use crate::ports::diagram_canvas::DiagramCanvas;
use crate::ui::intent::{DiagramIntent, DiagramOption};
use crate::ui::widgets::seconds;

/// How many steps before the playhead a diagram covers at first, and at most after scrolling back.
const WINDOW: u64 = Diagram::EXPLAINED_STEPS;
const WINDOW_MAX: u64 = 16_384;
/// How many events the text alternative lists.
const EVENTS_MAX: usize = 40;
/// How many requests the filter lists.
const REQUESTS_MAX: usize = 6;
/// How far a click may be from an event and still hit it, in pixels.
const HIT_RADIUS: f64 = 10.0;

/// Identifies an arrow or a mark. Unlike an index, it stays valid when the diagram is rebuilt.
enum EventId {
    Message(String),
    Mark(u64),
}

/// What an input in the diagram asks of the rest of the page.
#[derive(Default)]
pub(crate) struct DiagramRequest {
    /// Where to pause the run.
    pub(crate) seek: Option<Seek>,
    /// The node to select.
    pub(crate) node: Option<ActorId>,
    /// The message or node whose context menu should open.
    pub(crate) menu: Option<Selection>,
}

/// The sequence diagram of one pane.
pub(crate) struct DiagramState {
    pub(crate) diagram: Diagram,
    pub(crate) view: View,
    pub(crate) drawing: Drawing,
    /// The user's level for this run. Without one, it follows the kind of player.
    chosen_level: Option<Level>,
    /// The checkboxes of the filter.
    pub(crate) options: Rc<[FilterOption]>,
    pub(crate) container: MeasuredElement,
    pub(crate) canvas_node: NodeRef,
    /// The first step of the request to which the messages are limited.
    request: Option<u64>,
    /// The overlay of the script. One that the user has chosen lasts until this changes.
    scripted_overlay: Overlay,
    /// The same for the nodes that the script hides.
    scripted_filter: Filter,
    window: u64,
    selected: Option<EventId>,
    canvas: Option<DiagramCanvas>,
    /// The view and theme of the last paint. `None` if the steps have changed since.
    painted: Option<(View, Theme)>,
}

impl DiagramState {
    pub(crate) fn new(saved: &SavedRun, size: Size) -> Self {
        Self {
            diagram: Diagram::default(),
            view: View::new(size, 0, saved),
            drawing: Drawing::default(),
            chosen_level: None,
            options: Rc::default(),
            container: MeasuredElement::new(size),
            canvas_node: NodeRef::default(),
            request: None,
            scripted_overlay: Overlay::Plain,
            scripted_filter: Filter::default(),
            window: WINDOW,
            selected: None,
            canvas: None,
            painted: None,
        }
    }

    /// Clears the diagram for another run, and keeps its DOM elements.
    pub(crate) fn reset(&mut self, saved: &SavedRun) {
        self.view = View::new(self.container.size, 0, saved);
        (self.scripted_overlay, self.scripted_filter, self.chosen_level) = Default::default();
        (self.diagram, self.drawing, self.request, self.selected, self.painted) =
            Default::default();
    }

    /// Releases the DOM elements, which are about to be removed or replaced.
    pub(crate) fn unmount(&mut self) {
        (self.container, self.canvas, self.painted) =
            (MeasuredElement::new(self.container.size), None, None);
    }

    pub(crate) fn suggest_level(&mut self, level: Level) {
        self.view.level = self.chosen_level.unwrap_or(level);
    }

    /// Makes the diagram end at the playhead, by appending steps if possible.
    pub(crate) fn sync(&mut self, simulation: &mut Simulation, scene: &Scene, overlay: Overlay) {
        if overlay != self.scripted_overlay {
            (self.view.overlay, self.selected) = (overlay.clone(), None);
            self.scripted_overlay = overlay;
        }
        let filter = Filter::of_scene(scene);
        if filter != self.scripted_filter {
            self.view.filter.hidden_nodes.clone_from(&filter.hidden_nodes);
            self.scripted_filter = filter;
        }
        let (now, steps) = (simulation.position().step, &self.diagram.steps);
        let window_start = now.saturating_sub(self.window) + 1;
        let is_reusable =
            |first, last| last <= now && now - first <= 2 * self.window && first <= window_start;
        let ends = steps.first().zip(steps.last()).filter(|(a, b)| is_reusable(a.step, b.step));
        // An identical record implies the same run and branch.
        let appended = ends.and_then(|(_, last)| {
            let steps = simulation.step_records(last.step..=now);
            steps.first().is_some_and(|it| Rc::ptr_eq(it, last)).then(|| steps[1..].to_vec())
        });
        let new_steps = appended.unwrap_or_else(|| {
            (self.diagram, self.painted) = (Diagram::new(scene), None);
            simulation.step_records(window_start..=now)
        });
        for step in new_steps {
            self.diagram.push(step);
            self.painted = None;
        }
        if self.view.level == Level::Figure {
            self.diagram.foresee(simulation);
            self.view.hidden = simulation.script().hidden_details().cloned().collect();
        }
        if self.diagram.prepare(&self.view.overlay, simulation) {
            self.painted = None;
        }
    }

    /// Paints the canvas, unless nothing has changed.
    pub(crate) fn paint(&mut self, now_us: u64, theme: &Theme) {
        (self.view.size, self.view.now_us, self.view.selected) =
            (self.container.size, now_us, self.target());
        let mut requests = self.diagram.spans.iter().filter(|it| is_request(&it.kind));
        let request = requests.find(|it| Some(it.step) == self.request);
        self.view.filter.produced_in = request.map(|it| self.diagram.steps_of(it));
        if !self.canvas.as_ref().is_some_and(DiagramCanvas::is_connected) {
            self.canvas = self.canvas_node.cast().and_then(DiagramCanvas::new);
            self.painted = None;
        }
        let is_painted =
            self.painted.as_ref().is_some_and(|it| it.0 == self.view && it.1 == *theme);
        if let Some(canvas) = self.canvas.as_mut().filter(|_| !is_painted) {
            self.drawing = sequence_diagram::draw(&self.diagram, &self.view, theme);
            canvas.paint(&self.drawing);
            self.painted = Some((self.view.clone(), *theme));
        }
    }

    /// Applies the part of an intent that concerns the selection, the viewport or the filter.
    pub(crate) fn handle(&mut self, intent: DiagramIntent) -> DiagramRequest {
        use DiagramIntent::{
            Click, Menu, MenuAt, Pan, SeekToSelection, SelectAdjacent, Toggle, Zoom,
        };
        self.update(intent);
        let node = match intent {
            Click((x, y)) | MenuAt((x, y), _) => self.node_at(Point::new(x, y)),
            Menu => self.view.selected_node,
            SeekToSelection | SelectAdjacent(_) | Pan(_) | Zoom(_) | Toggle(_) => None,
        };
        let mut request = DiagramRequest::default();
        match intent {
            Click(_) => {
                request.node = node;
                // Going to the event would take its future out of the diagram.
                if self.view.overlay == Overlay::Plain {
                    request.seek = self.seek_target();
                }
            }
            SeekToSelection => request.seek = self.seek_target(),
            Menu | MenuAt(..) => match self.selected_message() {
                // Only a message in flight has actions.
                Some(message) => (request.menu, request.seek) = (Some(message), self.seek_target()),
                None => request.menu = node.map(Selection::Actor),
            },
            SelectAdjacent(_) | Pan(_) | Zoom(_) | Toggle(_) => {}
        }
        if request.seek.is_some() {
            self.reset_pan();
        }
        request
    }

    /// The node that a click at this point means, after that click has selected any event.
    fn node_at(&self, at: Point) -> Option<ActorId> {
        match self.target() {
            Some(Target::Mark(index)) => self.diagram.marks[index].node,
            Some(Target::Arrow(_)) | None => self.drawing.node_at(at).map(|(node, _)| node),
        }
    }

    fn update(&mut self, intent: DiagramIntent) {
        match intent {
            DiagramIntent::Click((x, y)) | DiagramIntent::MenuAt((x, y), _) => {
                // The names cover the events that have scrolled out.
                let at = Point::new(x, y);
                let is_on_name = self.drawing.node_at(at).is_some_and(|(_, is_name)| is_name);
                self.select(if is_on_name { None } else { self.drawing.hit(at, HIT_RADIUS) });
            }
            DiagramIntent::SelectAdjacent(direction) => self.select_adjacent(direction),
            DiagramIntent::Pan(pixels) => self.pan(pixels),
            DiagramIntent::Zoom(factor) => {
                let zoom = clamp(self.view.zoom * factor, 0.1, 1_000.0);
                self.view.pan *= zoom / self.view.zoom;
                self.view.zoom = zoom;
            }
            DiagramIntent::Toggle(option) => self.toggle(option),
            DiagramIntent::Menu | DiagramIntent::SeekToSelection => {}
        }
    }

    /// The selected arrow or mark, if the diagram contains it.
    pub(crate) fn target(&self) -> Option<Target> {
        let Diagram { arrows, marks, .. } = &self.diagram;
        match self.selected.as_ref()? {
            EventId::Message(id) => {
                arrows.iter().rposition(|it| it.message.id == *id).map(Target::Arrow)
            }
            EventId::Mark(step) => marks.iter().rposition(|it| it.step == *step).map(Target::Mark),
        }
    }

    fn selected_message(&self) -> Option<Selection> {
        let Target::Arrow(index) = self.target()? else { return None };
        Some(Selection::Packet(self.diagram.arrows[index].message.id.clone()))
    }

    /// The position of the selected event. For an arrow, its message is then in flight.
    fn seek_target(&self) -> Option<Seek> {
        let arrow = match self.target()? {
            Target::Mark(index) => return Some(Seek::AfterStep(self.diagram.marks[index].step)),
            Target::Arrow(index) => &self.diagram.arrows[index],
        };
        let (sent_us, end_us) = (arrow.message.sent_us, arrow.end.as_ref()?.at_us);
        let send_step = arrow.message.sent_in.filter(|_| end_us < sent_us + 2);
        Some(send_step.map_or(Seek::To(sent_us.midpoint(end_us)), Seek::AfterStep))
    }

    fn select(&mut self, target: Option<Target>) {
        self.selected = target.map(|target| match target {
            Target::Arrow(index) => EventId::Message(self.diagram.arrows[index].message.id.clone()),
            Target::Mark(index) => EventId::Mark(self.diagram.marks[index].step),
        });
    }

    /// Selects the next or previous visible event, or scrolls if there is none.
    fn select_adjacent(&mut self, direction: Direction) {
        let (hits, target) = (&self.drawing.hits, self.target());
        let next = match (hits.iter().position(|it| Some(it.target) == target), direction) {
            (None, _) => hits.last(),
            (Some(index), Direction::Next) => hits.get(index + 1),
            (Some(index), Direction::Previous) => hits[..index].last(),
        };
        match next.map(|hit| hit.target) {
            Some(next) => self.select(Some(next)),
            None => {
                self.pan(
                    self.container.size.0
                        / if direction == Direction::Previous { 2.0 } else { -2.0 },
                );
            }
        }
    }

    /// Scrolls into the past. Scrolling beyond the first step doubles the window.
    fn pan(&mut self, pixels: f64) {
        let max = self.view.pan + self.drawing.hidden_left;
        if max < self.view.pan + pixels {
            self.window = WINDOW_MAX.min(2 * self.window);
        }
        self.view.pan = clamp(self.view.pan + pixels, 0.0, max);
    }

    /// Scrolls back to the playhead.
    pub(crate) fn reset_pan(&mut self) {
        (self.view.pan, self.window) = (0.0, WINDOW);
    }

    fn toggle(&mut self, option: DiagramOption) {
        let View { level, filter, scale, overlay, .. } = &mut self.view;
        match option {
            DiagramOption::Figure => {
                *level = if *level == Level::Figure { Level::Detailed } else { Level::Figure };
                self.chosen_level = Some(*level);
            }
            DiagramOption::Heartbeats => {
                let is_shown = filter.heartbeats == Heartbeats::Shown;
                filter.heartbeats = if is_shown { Heartbeats::Folded } else { Heartbeats::Shown };
            }
            DiagramOption::TrueScale => {
                *scale = if *scale == Scale::Linear { Scale::Compressed } else { Scale::Linear };
            }
            DiagramOption::Causality | DiagramOption::Cut | DiagramOption::Operations
                if option_of(overlay) == Some(option) =>
            {
                *overlay = Overlay::Plain;
            }
            DiagramOption::Causality => *overlay = Overlay::Causality(String::new()),
            DiagramOption::Cut => *overlay = Overlay::Cut(String::new()),
            DiagramOption::Operations => *overlay = Overlay::Operations,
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
        self.refresh_options();
    }

    pub(crate) fn refresh_options(&mut self) {
        let (diagram, View { filter, scale, overlay, .. }) = (&self.diagram, &self.view);
        let mut options = Vec::new();
        let mut add = |group, label: &str, option, is_on| {
            options.push(FilterOption { group, label: label.to_owned(), option, is_on });
        };
        let shows_heartbeats = filter.heartbeats == Heartbeats::Shown;
        add("Show", "Heartbeats and retries", DiagramOption::Heartbeats, shows_heartbeats);
        add("Show", "As a figure", DiagramOption::Figure, self.view.level == Level::Figure);
        add("Show", "True time scale", DiagramOption::TrueScale, *scale == Scale::Linear);
        for (label, option) in [
            ("Past and future of an event", DiagramOption::Causality),
            ("Cut after an event", DiagramOption::Cut),
            ("Reads and writes", DiagramOption::Operations),
        ] {
            add("Overlay", label, option, option_of(overlay) == Some(option));
        }
        for lane in &diagram.lanes {
            let is_on = filter.has_lane(Some(lane.node));
            add("Nodes", &lane.name, DiagramOption::Node(lane.node), is_on);
        }
        let kinds: BTreeSet<_> = diagram.arrows.iter().map(|it| it.message.kind).collect();
        for kind in kinds.into_iter().filter(|kind| !kind.is_empty()) {
            add("Messages", kind, DiagramOption::Kind(kind), !filter.hidden_kinds.contains(kind));
        }
        for span in diagram.spans.iter().rev().filter(|it| is_request(&it.kind)).take(REQUESTS_MAX)
        {
            let input = diagram.steps.iter().find(|it| it.step == span.step).map(|it| &it.input);
            let name = if let Some(StepInput::Command { command, .. }) = input {
                command
            } else {
                span.node.map_or("", |node| diagram.name(node))
            };
            let label = if diagram.moves.is_empty() {
                format!("{name} at {}", seconds(span.from_us))
            } else {
                name.to_owned()
            };
            let is_on = self.request == Some(span.step);
            add("Only one request", &label, DiagramOption::Request(span.step), is_on);
        }
        self.options = options.into();
    }

    /// The latest events as text, oldest first.
    pub(crate) fn recent_events(&self) -> Vec<String> {
        if self.view.overlay == Overlay::Operations {
            return self.recent_operations();
        }
        let arrows = self.diagram.arrows.iter().enumerate().rev();
        let arrows = arrows.filter(|(_, it)| self.view.filter.shows(it));
        let arrows = arrows.map(|(index, it)| (it.message.sent_us, Target::Arrow(index)));
        let marks = self.diagram.marks.iter().enumerate().rev();
        let marks = marks.map(|(index, it)| (it.at_us, Target::Mark(index)));
        let mut events: Vec<_> = marks.take(EVENTS_MAX).chain(arrows.take(EVENTS_MAX)).collect();
        events.reverse();
        events.order_by_key(|(at_us, _)| *at_us);
        let latest = events[events.len().saturating_sub(EVENTS_MAX)..].iter();
        let when = |at_us| match self.diagram.move_at(at_us) {
            Some(index) => self.diagram.moves[index].heading.clone(),
            None => seconds(at_us),
        };
        latest.map(|(at_us, it)| format!("{}: {}", when(*at_us), self.describe(*it))).collect()
    }

    fn recent_operations(&self) -> Vec<String> {
        let Operations { all, ordering, .. } = &*self.diagram.operations;
        let describe = |(index, it): (usize, &ClientOperation)| {
            let end = it.end.map_or_else(|| "now".to_owned(), |(us, _)| seconds(us));
            let remark = if ordering.blames(index) { " It is part of a conflict." } else { "" };
            let client = self.diagram.name(it.client);
            format!("{} to {end}: {client}, {}.{remark}", seconds(it.from_us), it.label)
        };
        all.iter().enumerate().skip(all.len().saturating_sub(EVENTS_MAX)).map(describe).collect()
    }

    pub(crate) fn describe(&self, target: Target) -> String {
        match target {
            Target::Arrow(index) => self.diagram.arrows[index].text(&self.diagram),
            Target::Mark(index) => self.diagram.marks[index].text.clone(),
        }
    }
}

const fn option_of(overlay: &Overlay) -> Option<DiagramOption> {
    match overlay {
        Overlay::Plain => None,
        Overlay::Causality(_) => Some(DiagramOption::Causality),
        Overlay::Cut(_) => Some(DiagramOption::Cut),
        Overlay::Operations => Some(DiagramOption::Operations),
    }
}

const fn is_request(kind: &SpanKind) -> bool {
    matches!(kind, SpanKind::Request(_))
}
