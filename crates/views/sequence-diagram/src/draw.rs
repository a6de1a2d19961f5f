//! Lays a diagram out: lanes from top to bottom, time from left to right.
//!
//! A short run fills the width. As it grows it zooms out, down to [`UNIT_MIN`], and then scrolls.

mod arrow_labels;
mod arrows;
mod causality;
mod marks;
mod moves;
mod operations;
mod phases;
mod spans;
mod spotlight;
mod states;
#[cfg(test)]
mod tests;
mod time;
mod wave_labels;
mod waves;

use std::collections::BTreeSet;

use protocol::NodeId;
use render::cast;
use render::layout::Anchor;
use render::measure::{Face, width};
use render::shapes::text_centre;
use render::svg::Theme;
use run_format::{Arrangement, Detail, Overlay, SavedRun, Trigger};
use scene::geometry::to_f64;
use scene::{ActorId, Order, Point, Rect, Spotlight, clamp};
use sim::{Fault, fault_syntax};
use view_model::{ActionStatus, Frame};

use self::moves::Columns;
use crate::axis::{Axis, Scale, ratio};
use crate::diagram::{Diagram, MarkShape, SpanKind};
use crate::drawing::{Drawing, Item, Pen, Target};
use crate::figure::spacing::{Density, Spacing};
use crate::figure::{Chip, Figure};
use crate::filter::Filter;

/// The width of one network latency, in CSS pixels, before the user zooms.
const UNIT_MIN: f64 = 72.0;
const UNIT_MAX: f64 = 200.0;
/// The same minimum for the slowest link of a run about latency.
const SLOW_UNIT_MIN: f64 = 60.0;
/// Further out, most labels would have no room.
const FITTED_ZOOM_MIN: f64 = 0.3;
/// The margins around the lanes: names, headings, the playhead, times.
const LEFT: f64 = 52.0;
/// The radius of the shape at the head of a lane.
const HEAD_RADIUS: f64 = 16.0;
const TOP: f64 = 26.0;
const RIGHT: f64 = 22.0;
const BOTTOM: f64 = 23.0;

/// The most that a figure's spacing is stretched to fill the width.
const STRETCH_MAX: f64 = 3.0;
/// A figure whose end is unknown is stretched as if it were at least this long.
const OPEN_LENGTH: f64 = 720.0;
const OPEN_SKETCH_LENGTH: f64 = 320.0;
/// The most that a figure with room to spare is enlarged, type and all.
const GROWTH_MAX: f64 = 1.5;
/// The distance that its rows need: for a chip, and for a label between two chips.
const ROOMY_PITCH: f64 = 58.0;
/// The room that a scrolling figure keeps after the playhead.
const LEAD: f64 = 70.0;
/// The room that one round of phases needs with its headings on one line, and with its chips.
const PHASES_WIDTH: f64 = 760.0;
const CHIPS_WIDTH: f64 = 540.0;

/// Whom a diagram is for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Level {
    /// A debugger: every fault and timer, on an axis with times.
    #[default]
    Detailed,
    /// An audience: the states of the nodes, in large type, and spaced for their labels.
    Figure,
}

/// How a diagram is shown.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    /// Whom it is for.
    pub level: Level,
    /// The details that a lesson hides, and a figure therefore leaves out.
    pub hidden: Vec<Detail>,
    /// Width and height, in CSS pixels.
    pub size: (f64, f64),
    /// The playhead, at or after the last step of the diagram.
    pub now_us: u64,
    /// A figure leaves out the events before this time, once the playhead has reached it.
    pub fresh_start_us: u64,
    /// A typical network latency, which is the unit of the time axis.
    pub latency_us: u64,
    /// Whether the run begins by making some links slow. Their latency is then the unit.
    pub is_about_latency: bool,
    /// The time scale.
    pub scale: Scale,
    /// The user's zoom, as a factor.
    pub zoom: f64,
    /// How far the user has scrolled into the past, in CSS pixels.
    pub pan: f64,
    /// What is hidden.
    pub filter: Filter,
    /// If set, arrows that end in other steps, and their marks, are faint.
    pub highlight: Option<BTreeSet<u64>>,
    /// The selected arrow or mark.
    pub selected: Option<Target>,
    /// The selected node.
    pub selected_node: Option<ActorId>,
    /// The nodes and messages that stand out.
    pub spotlight: Spotlight,
    /// What is shown besides the messages. A selected event takes the place of its label.
    pub overlay: Overlay,
}

/// The overlay that the script has chosen up to this frame. One at time 0 applies from the start.
pub fn scripted_overlay(saved: &SavedRun, frame: &Frame) -> Overlay {
    let done = saved.script.iter().zip(&frame.script).filter(|(action, status)| {
        matches!(status.state, ActionStatus::Done(_)) || action.trigger == Trigger::At(0)
    });
    done.filter_map(|(action, _)| action.overlay()).next_back().unwrap_or_default()
}

impl View {
    /// The default view of this run. Its time axis is linear if the run is about latency.
    pub fn new(size: (f64, f64), now_us: u64, saved: &SavedRun) -> Self {
        let default_us = saved.network.delay.draw(u64::MAX / 2);
        let latency_us = initial_link_delays_us(saved).fold(default_us, u64::max);
        let is_about_latency = default_us < latency_us;
        let scale = if is_about_latency { Scale::Linear } else { Scale::Compressed };
        Self {
            level: Level::default(),
            hidden: Vec::new(),
            size,
            now_us,
            fresh_start_us: fresh_start_us(saved),
            latency_us,
            is_about_latency,
            scale,
            zoom: 1.0,
            pan: 0.0,
            filter: Filter::default(),
            highlight: None,
            selected: None,
            selected_node: None,
            spotlight: Spotlight::default(),
            overlay: Overlay::Plain,
        }
    }

    /// Zooms out until the whole diagram is visible, as far as its labels allow.
    pub fn zoom_to_fit(&mut self, diagram: &Diagram) {
        if self.is_spaced() || !diagram.moves.is_empty() {
            return;
        }
        let needed = self.axis(diagram).length() * self.unit_floor(diagram);
        self.zoom =
            clamp((self.size.0 - left(diagram, self) - RIGHT) / needed, FITTED_ZOOM_MIN, 1.0);
    }

    /// Whether the labels decide the positions of the events, and not their times.
    pub(crate) fn is_spaced(&self) -> bool {
        self.level == Level::Figure
            && self.scale == Scale::Compressed
            && self.overlay != Overlay::Operations
    }

    /// The time of the first event that a figure may show.
    pub(crate) const fn start_us(&self) -> u64 {
        if self.fresh_start_us <= self.now_us { self.fresh_start_us } else { 0 }
    }

    /// The font that takes the place of this one at the view's level.
    const fn face(&self, detailed: Face) -> Face {
        match self.level {
            Level::Detailed => detailed,
            Level::Figure if detailed.weight() <= Face::Figure.weight() => Face::Figure,
            Level::Figure => Face::FigureBold,
        }
    }

    /// The least width of the axis's unit, without zoom.
    fn unit_floor(&self, diagram: &Diagram) -> f64 {
        match self.scale {
            Scale::Compressed => unit_min(diagram),
            Scale::Linear if self.is_about_latency => SLOW_UNIT_MIN,
            Scale::Linear => 0.0,
        }
    }

    fn axis(&self, diagram: &Diagram) -> Axis {
        let from_us = match self.level {
            Level::Detailed => diagram.from_us(),
            Level::Figure => diagram.from_us().max(self.start_us()),
        };
        if self.overlay == Overlay::Operations {
            let ends = diagram
                .operations
                .all
                .iter()
                .flat_map(|it| [Some(it.from_us), it.end.map(|end| end.0)]);
            let times = ends
                .flatten()
                .chain(diagram.marks.iter().filter(|it| it.node.is_none()).map(|it| it.at_us));
            let times = times.filter(|at_us| from_us < *at_us).chain([from_us, self.now_us]);
            return Axis::new(times.collect(), self.latency_us, self.scale);
        }
        let arrows = diagram.arrows.iter().filter(|arrow| self.filter.shows(arrow));
        let arrows = arrows.flat_map(|it| [Some(it.message.sent_us), it.end.map(|end| end.at_us)]);
        let marks = diagram.marks.iter().filter(|it| self.filter.has_lane(it.node));
        let spans = diagram.spans.iter();
        let spans = spans.filter(|it| self.filter.has_lane(it.node) && it.kind != SpanKind::Fsync);
        let spans = spans.flat_map(|it| [Some(it.from_us), it.to_us]);
        let times = arrows.chain(spans).flatten().chain(marks.map(|it| it.at_us));
        let times = times.filter(|at_us| from_us < *at_us).chain([from_us, self.now_us]);
        Axis::new(times.collect(), self.latency_us, self.scale)
    }
}

/// The time at which the script chooses the sequence diagram although it is already shown, or 0.
fn fresh_start_us(saved: &SavedRun) -> u64 {
    let mut shown = None;
    for action in &saved.script {
        let Some(chosen) = action.view() else { continue };
        if let Trigger::At(at_us) = action.trigger
            && (shown, chosen) == (Some(Arrangement::Sequence), Arrangement::Sequence)
        {
            return at_us;
        }
        shown = Some(chosen);
    }
    0
}

/// The typical delays that the script gives to single links at its start.
fn initial_link_delays_us(saved: &SavedRun) -> impl Iterator<Item = u64> {
    let initial = saved.script.iter().filter(|action| action.trigger == Trigger::At(0));
    // Which nodes a link joins does not matter here.
    let faults =
        initial.filter_map(|it| fault_syntax::parse(it.command(), &|_| Some(NodeId(0))).ok());
    faults.filter_map(|fault| {
        if let Fault::Delay(Some(_), delay) = fault { Some(delay.draw(u64::MAX / 2)) } else { None }
    })
}

/// Few messages at a time need less space for their labels.
fn unit_min(diagram: &Diagram) -> f64 {
    let has_broadcast = diagram.steps.iter().any(|it| 1 < it.sends.len());
    if has_broadcast { UNIT_MIN } else { UNIT_MIN / 4.0 }
}

/// The width of the margin that has the names of the lanes.
fn left(diagram: &Diagram, view: &View) -> f64 {
    let named = diagram.lanes.iter().filter(|lane| lane.name != lane.id);
    named.map(|lane| width(&lane.name, view.face(Face::Role)) + 24.0).fold(LEFT, f64::max)
}

/// The size at which the whole diagram is legible.
pub(crate) fn natural_size(diagram: &Diagram, view: &View) -> (f64, f64) {
    let lanes = diagram.lanes.iter().filter(|it| view.filter.has_lane(Some(it.node)));
    let height = lanes.map(|_| 72.0).sum::<f64>() + TOP + BOTTOM;
    let length = if !diagram.moves.is_empty() {
        Columns::new(diagram, view).axis.length()
    } else if view.is_spaced() {
        Spacing::new(&Figure::new(diagram, view), view).length()
    } else {
        view.axis(diagram).length() * unit_min(diagram)
    };
    (length + left(diagram, view) + RIGHT + 1.0, height)
}

/// A drawing in progress.
struct Painter<'a> {
    diagram: &'a Diagram,
    view: &'a View,
    theme: &'a Theme,
    axis: Axis,
    /// The positions of a figure's steps on the axis, unless their times decide.
    spacing: Option<&'a Spacing>,
    /// Those of a figure. An overlay passes around them.
    chips: &'a [Chip],
    /// The x of the start of the axis, and the width of its unit.
    origin: f64,
    unit: f64,
    /// The area of the lanes.
    area: Rect,
    lanes: Vec<ActorId>,
    /// The areas that labels occupy.
    occupied: Vec<Rect>,
    /// Labels are painted last.
    labels: Vec<Item>,
    drawing: Drawing,
}

/// Lays the diagram out.
pub fn draw(diagram: &Diagram, view: &View, theme: &Theme) -> Drawing {
    if !diagram.moves.is_empty() {
        return draw_moves(diagram, view, theme);
    }
    let has_figure = view.level == Level::Figure && view.overlay != Overlay::Operations;
    let mut figure = has_figure.then(|| Figure::new(diagram, view));
    let growth = figure.as_ref().map_or(1.0, |figure| growth(figure, diagram, view));
    let size = (view.size.0 / growth, view.size.1 / growth);
    let reduced = View { size, pan: view.pan / growth, ..view.clone() };
    let room = size.0 - left(diagram, view) - RIGHT;
    let spaced = figure.as_mut().filter(|_| view.is_spaced());
    let spacing = spaced.map(|figure| fit(figure, diagram, &reduced, room));
    let mut drawing = paint(diagram, figure.as_ref(), spacing.as_ref(), &reduced, theme);
    drawing.enlarge(growth);
    Drawing { size: view.size, ..drawing }
}

/// A whiteboard has one layout, which an audience gets in larger type if the height allows it.
fn draw_moves(diagram: &Diagram, view: &View, theme: &Theme) -> Drawing {
    let needed = moves::HEADINGS + to_f64(lanes(diagram, view).len()) * ROOMY_PITCH;
    let growth = match view.level {
        Level::Figure => clamp(view.size.1 / needed, 1.0, GROWTH_MAX),
        Level::Detailed => 1.0,
    };
    let reduced = View {
        size: (view.size.0 / growth, view.size.1 / growth),
        pan: view.pan / growth,
        level: Level::Detailed,
        scale: Scale::Compressed,
        // The states that last reach the end of the axis.
        now_us: u64::MAX,
        ..view.clone()
    };
    let mut drawing = paint(diagram, None, None, &reduced, theme);
    drawing.enlarge(growth);
    Drawing { size: view.size, ..drawing }
}

/// By how much a figure can be enlarged, so that its whole story still fits.
fn growth(figure: &Figure<'_>, diagram: &Diagram, view: &View) -> f64 {
    // Without a known end, the type would change its size as the run goes on.
    if diagram.story.is_none() || !view.is_spaced() {
        return 1.0;
    }
    // The spare pixel keeps rounding from making the story too long for its labels.
    let length = Spacing::new(figure, view).length() + 1.0;
    let width = left(diagram, view) + length + RIGHT;
    let height = TOP + to_f64(figure.rows.len()) * ROOMY_PITCH + BOTTOM;
    clamp((view.size.0 / width).min(view.size.1 / height), 1.0, GROWTH_MAX)
}

fn paint(
    diagram: &Diagram,
    figure: Option<&Figure<'_>>,
    spacing: Option<&Spacing>,
    view: &View,
    theme: &Theme,
) -> Drawing {
    let left = left(diagram, view);
    let is_staggered = figure.is_some_and(|figure| Density::Staggered <= figure.density);
    let has_columns = !diagram.moves.is_empty();
    let (top, bottom) = if has_columns {
        (moves::HEADINGS, 4.0)
    } else if is_staggered {
        (TOP + states::LINE, BOTTOM)
    } else {
        (TOP, BOTTOM)
    };
    let (full_width, full_height) = (view.size.0 - left - RIGHT, view.size.1 - top - bottom);
    let area = Rect::new(left, top, full_width.max(1.0), full_height.max(1.0));
    let mut edges = Vec::new();
    let (axis, unit, front) = match (spacing, figure) {
        _ if has_columns => {
            let columns = Columns::new(diagram, view);
            edges = columns.edges;
            let unit = clamp(area.width / columns.axis.length(), 1.0, GROWTH_MAX) * view.zoom;
            let front = columns.axis.length() * unit;
            (columns.axis, unit, front)
        }
        (Some(spacing), Some(figure)) => {
            spaced_axis(spacing, figure.density, diagram, view, area.width)
        }
        (None, Some(_)) => timed_axis(diagram, view, area.width, LEAD),
        (_, None) => timed_axis(diagram, view, area.width, 0.0),
    };
    let hidden_left = (front - area.width - view.pan).max(0.0);
    let mut painter = Painter {
        diagram,
        view,
        theme,
        axis,
        spacing,
        chips: figure.map_or(&[], |figure| &figure.chips),
        origin: area.x - hidden_left,
        unit,
        area,
        lanes: figure.map_or_else(|| lanes(diagram, view), |figure| figure.rows.clone()),
        occupied: Vec::new(),
        labels: Vec::new(),
        drawing: Drawing { size: view.size, hidden_left, ..Drawing::default() },
    };
    match figure {
        Some(figure) => painter.figure(figure),
        None if has_columns => painter.moves(&edges),
        None if view.overlay == Overlay::Operations => painter.operations(),
        None => painter.messages(),
    }
    if view.level == Level::Detailed && !has_columns {
        painter.playhead();
    }
    painter.drawing.items.append(&mut painter.labels);
    painter.frame();
    let mut times = painter.axis.points().iter().map(|(at_us, _)| *at_us);
    painter.drawing.from_us = times.find(|at_us| area.x <= painter.x(*at_us) + 0.5);
    painter.drawing.hits.order_by(|a, b| a.ends.0.x.total_cmp(&b.ends.0.x));
    painter.drawing
}

fn lanes(diagram: &Diagram, view: &View) -> Vec<ActorId> {
    let has_content = |node: &ActorId| {
        view.overlay != Overlay::Operations
            || diagram.operations.all.iter().any(|it| it.client == *node)
    };
    let lanes = diagram.lanes.iter().map(|it| it.node).filter(|it| view.filter.has_lane(Some(*it)));
    lanes.filter(has_content).collect()
}

/// Condenses a figure that is too long for its room, and spaces it.
fn fit(figure: &mut Figure<'_>, diagram: &Diagram, view: &View, room: f64) -> Spacing {
    // A violation is in the words on the rows, most of which a sketch leaves out.
    let has_violation = figure.story.marks.iter().any(|mark| mark.shape == MarkShape::Violation);
    let densest = if !figure.has_phases() {
        Density::Compact
    } else if room < CHIPS_WIDTH && !has_violation {
        Density::Sketch
    } else {
        Density::Staggered
    };
    // Without a known end only the room decides, or the layout would change as the run goes on.
    if diagram.story.is_none() {
        if Density::Compact < densest && room < PHASES_WIDTH {
            figure.condense(densest, view);
        }
        return Spacing::new(figure, view);
    }
    let mut spacing = Spacing::new(figure, view);
    for density in [Density::Compact, Density::Staggered, Density::Sketch] {
        if room < spacing.length() && density <= densest {
            figure.condense(density, view);
            spacing = Spacing::new(figure, view);
        }
    }
    spacing
}

/// An axis, the width of its unit, and how many pixels of it must have come into view.
type ScaledAxis = (Axis, f64, f64);

/// `lead` stays free after the playhead.
fn timed_axis(diagram: &Diagram, view: &View, room: f64, lead: f64) -> ScaledAxis {
    let axis = view.axis(diagram);
    let unit = clamp((room - lead) / axis.length().max(1e-9), view.unit_floor(diagram), UNIT_MAX)
        * view.zoom;
    let front = axis.length() * unit + lead;
    (axis, unit, front)
}

fn spaced_axis(
    spacing: &Spacing,
    density: Density,
    diagram: &Diagram,
    view: &View,
    room: f64,
) -> ScaledAxis {
    let length = spacing.length();
    let open_length = if density == Density::Sketch { OPEN_SKETCH_LENGTH } else { OPEN_LENGTH };
    let expected = if diagram.story.is_some() { length } else { length.max(open_length) };
    let unit = clamp(room / expected, 1.0, STRETCH_MAX) * view.zoom;
    let now = spacing.x_after(diagram.last_step(), view.now_us);
    let front = (now + LEAD).max(spacing.reach(diagram.last_step())).min(length);
    let points = spacing.columns.iter().map(|column| (column.at_us, column.x));
    (Axis::through(points.collect()), unit, front * unit)
}

impl Painter<'_> {
    fn messages(&mut self) {
        let arrows = self.visible_arrows();
        // The heading of an overlay takes the place of those of the phases.
        let phases =
            if self.view.overlay == Overlay::Plain { self.phases(&arrows) } else { Vec::new() };
        self.overlay(&arrows);
        self.brackets();
        self.lines();
        self.spans();
        self.arrow_halos(&arrows);
        self.arrows(&arrows);
        self.marks();
        self.arrow_labels(&arrows, &phases);
    }

    /// Writes the first of these versions of a heading that fits above the lanes.
    fn heading(&mut self, colour: &'static str, versions: &[&str]) {
        let at = Point::new(self.area.x, 16.0);
        _ = versions.iter().any(|text| self.label(at, self.face(Face::Tag), colour, text));
    }

    fn x(&self, at_us: u64) -> f64 {
        self.origin + self.axis.at(at_us) * self.unit
    }

    /// A step before the diagram is at its left edge.
    fn x_of_step(&self, step: u64) -> f64 {
        let story = self.diagram.story.as_deref().unwrap_or(self.diagram);
        let at_us = story.step(step).map(|record| record.at_us);
        let position = match self.spacing {
            Some(spacing) => spacing.x(step).or_else(|| Some(spacing.x_after(step, at_us?))),
            None => at_us.map(|at_us| self.axis.at(at_us)),
        };
        self.origin + position.unwrap_or(0.0) * self.unit
    }

    /// The x of the playhead.
    fn now_x(&self) -> f64 {
        let Some(spacing) = self.spacing else { return self.x(self.view.now_us) };
        self.origin + spacing.x_after(self.diagram.last_step(), self.view.now_us) * self.unit
    }

    const fn face(&self, detailed: Face) -> Face {
        self.view.face(detailed)
    }

    /// The distance between two lanes.
    fn pitch(&self) -> f64 {
        self.area.height * ratio(1, self.lanes.len().max(1) as u64)
    }

    fn y(&self, node: ActorId) -> f64 {
        let row = self.lanes.iter().position(|it| *it == node).unwrap_or_default();
        self.area.y + self.pitch() * ratio(2 * row as u64 + 1, 2)
    }

    fn is_visible(&self, left: f64, right: f64) -> bool {
        self.area.x - 0.5 <= right && left <= self.view.size.0
    }

    /// The opacity of something that happened in this step.
    fn opacity(&self, step: Option<u64>) -> f64 {
        let is_other = |steps: &BTreeSet<u64>| !step.is_some_and(|it| steps.contains(&it));
        if self.view.highlight.as_ref().is_some_and(is_other) { 0.2 } else { 1.0 }
    }

    fn line(&mut self, from: Point, to: Point, pen: Pen) {
        self.drawing.items.push(Item::Line(from, to, pen));
    }

    fn block(&mut self, area: Rect, radius: f64, fill: Pen, edge: Option<Pen>) {
        let radius = radius.min(area.height / 2.0).min(area.width / 2.0);
        self.drawing.items.push(Item::Box { area, radius, fill, edge });
    }

    fn text(&mut self, at: Point, anchor: Anchor, face: Face, colour: &'static str, text: &str) {
        self.drawing.items.push(Item::Text { at, anchor, face, colour, text: text.to_owned() });
    }

    /// Whether the area is visible and has no label.
    fn is_free(&self, area: Rect) -> bool {
        let is_inside = self.area.x <= area.x && area.right() <= self.view.size.0;
        let fits = self.view.level == Level::Detailed
            || (0.0 <= area.y && area.bottom() <= self.view.size.1);
        is_inside && fits && !self.occupied.iter().any(|it| it.overlaps(&area))
    }

    /// Reserves the area for a label, if it is free.
    fn reserve(&mut self, area: Rect) -> bool {
        let is_free = self.is_free(area);
        self.occupied.extend(is_free.then_some(area));
        is_free
    }

    /// Writes a text whose baseline begins here, if the space is free.
    fn label(&mut self, at: Point, face: Face, colour: &'static str, text: &str) -> bool {
        let area = Rect::new(at.x, at.y - face.size(), width(text, face) + 4.0, face.size() + 3.0);
        let is_free = self.reserve(area);
        if is_free {
            let text = text.to_owned();
            self.labels.push(Item::Text { at, anchor: Anchor::Start, face, colour, text });
        }
        is_free
    }

    fn lines(&mut self) {
        for node in self.lanes.clone() {
            let (y, pen) = (self.y(node), Pen::new(self.theme.faint, 1.0));
            self.line(Point::new(self.area.x, y), Point::new(self.view.size.0, y), pen);
        }
    }

    /// The shape around the name of a lane and its centre, if the lanes are far enough apart and all
    /// go by short ids.
    fn lane_head(&self, node: ActorId) -> Option<(scene::Shape, Point)> {
        let mut lanes = self.diagram.lanes.iter().filter(|lane| self.lanes.contains(&lane.node));
        let has_room = 2.0 * HEAD_RADIUS + 2.0 <= self.pitch()
            && lanes.clone().all(|lane| lane.name == lane.id && lane.id.len() <= 3);
        let lane = lanes.find(|lane| has_room && lane.node == node)?;
        Some((lane.shape, Point::new(self.area.x - LEFT / 2.0 - 2.0, self.y(node))))
    }

    /// The names of the lanes, which cover what has scrolled out, and the times.
    fn frame(&mut self) {
        let (theme, area) = (self.theme, self.area);
        let margin = Rect::new(0.0, 0.0, area.x - 6.0, self.view.size.1);
        self.block(margin, 0.0, Pen::fill(theme.paper, 1.0), None);
        self.name_halos();
        for node in self.lanes.clone() {
            let (mut middle, mut anchor) = (Point::new(area.x - 12.0, self.y(node)), Anchor::End);
            if let Some((shape, centre)) = self.lane_head(node) {
                let figure = cast::Figure { shape, ..cast::Figure::default() };
                for piece in figure.pieces(centre, HEAD_RADIUS) {
                    self.drawing.items.extend(Item::of(&piece, theme));
                }
                (middle, anchor) = (text_centre(shape, centre, HEAD_RADIUS), Anchor::Middle);
            }
            let ink = match self.view.level {
                Level::Detailed => theme.at(self.view.spotlight.of_actor(node)).ink,
                Level::Figure => theme.ink,
            };
            self.text(
                middle.offset(0.0, 4.5),
                anchor,
                self.face(Face::Role),
                ink,
                self.diagram.name(node),
            );
        }
        let has_times = self.view.level == Level::Detailed || self.view.scale == Scale::Linear;
        if has_times && self.diagram.moves.is_empty() {
            self.time_axis();
        }
    }

    fn playhead(&mut self) {
        let (theme, area, x) = (self.theme, self.area, self.x(self.view.now_us));
        self.line(Point::new(x, area.y), Point::new(x, area.bottom()), Pen::new(theme.ink, 1.5));
    }
}
