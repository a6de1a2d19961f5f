//! What a figure tells of a diagram: its rows, the states on them, its waves of messages and its
//! quorums. It covers the whole story, also after the playhead, so that nothing moves later.

mod attempts;
mod calls;
pub(crate) mod quorums;
mod retries;
pub(crate) mod spacing;
pub(crate) mod waves;

use std::collections::BTreeSet;
use std::rc::Rc;

use playback::Simulation;
use render::measure::{Face, fit, width};
use run_format::{Detail, Overlay, SavedRun};
use scene::{ActorId, Group, Lifecycle, PacketKind, Scene, Tone, Window};
use view_model::{LaneState, Milestone, StepRecord};

use self::spacing::Density;
use self::waves::{Place, Wave};
use crate::diagram::{Diagram, Lane};
use crate::draw::{Level, View, scripted_overlay};
use crate::filter::Filter;

/// The widest text, in CSS pixels. It fits on a phone.
const TEXT_WIDTH_MAX: f64 = 220.0;
/// The space between a text and each side of its box.
const PADDING: f64 = 6.0;
/// The width of a chip without its text.
const DOT: f64 = 12.0;

pub(crate) struct Figure<'a> {
    pub(crate) story: &'a Diagram,
    /// From top to bottom.
    pub(crate) rows: Vec<ActorId>,
    /// In order, and at most one for each step.
    pub(crate) chips: Vec<Chip>,
    pub(crate) bars: Vec<Bar>,
    pub(crate) waves: Vec<Wave>,
    pub(crate) density: Density,
}

/// A text in a box.
pub(crate) struct Label {
    pub(crate) text: String,
    pub(crate) tone: Tone,
    /// The width of the box, which also holds the text in bold.
    pub(crate) width: f64,
}

/// A milestone, centred on its step.
pub(crate) struct Chip {
    pub(crate) node: ActorId,
    pub(crate) step: u64,
    pub(crate) label: Label,
}

/// A state that lasts from one step to another.
pub(crate) struct Bar {
    pub(crate) node: ActorId,
    pub(crate) from: u64,
    pub(crate) to: Option<u64>,
    pub(crate) label: Label,
    pub(crate) is_stopped: bool,
    /// Whether it is a role in some term or view.
    pub(crate) is_role: bool,
}

impl Label {
    pub(crate) fn new(text: &str, tone: Tone) -> Self {
        let text = fit(text, Face::FigureBold, TEXT_WIDTH_MAX);
        Self { width: width(&text, Face::FigureBold) + 2.0 * PADDING, text, tone }
    }

    /// What the lesson lets the audience see of a node's state.
    fn of_state(state: &Milestone, lane: &Lane, hidden: &[Detail]) -> Option<Self> {
        if lane.group == Group::Server && hidden.contains(&Detail::State) {
            return None;
        }
        let label = match &state.epoch {
            Some(epoch) if !hidden.contains(&Detail::Terms) => {
                Self::new(&format!("{}, {epoch}", state.text), state.tone)
            }
            Some(_) | None => Self::new(&state.text, state.tone),
        };
        if is_asked_about(lane, hidden) {
            // It keeps its width, so that the answer moves nothing.
            return Some(Self { text: "?".to_owned(), tone: Tone::Plain, ..label });
        }
        Some(label)
    }
}

/// The figure of a run as an audience sees it at the playhead. Its view still needs a size.
pub fn figure_at_playhead(
    simulation: &mut Simulation,
    saved: &SavedRun,
    scene: &Scene,
) -> (Diagram, View) {
    let mut diagram = Diagram::of_last_steps(simulation, scene, Diagram::EXPLAINED_STEPS);
    let overlay = scripted_overlay(saved, &simulation.frame(Window::default()));
    diagram.prepare(&overlay, simulation);
    diagram.foresee(simulation);
    let view = View {
        level: Level::Figure,
        hidden: simulation.script().hidden_details().cloned().collect(),
        spotlight: scene.spotlight.clone(),
        overlay,
        filter: Filter::of_scene(scene),
        ..View::new((0.0, 0.0), scene.at_us, saved)
    };
    (diagram, view)
}

fn is_asked_about(lane: &Lane, hidden: &[Detail]) -> bool {
    hidden.iter().any(|detail| matches!(detail, Detail::StateOf(id) if *id == lane.id))
}

impl<'a> Figure<'a> {
    pub(crate) fn new(diagram: &'a Diagram, view: &View) -> Self {
        // On a linear axis, the scale of the whole story would leave its first round trips tiny.
        let foreseen = diagram.story.as_deref().filter(|_| view.is_spaced());
        let story = foreseen.unwrap_or(diagram);
        let mut lanes: Vec<&Lane> =
            story.lanes.iter().filter(|lane| view.filter.has_lane(Some(lane.node))).collect();
        let told = story.steps.iter().filter(|record| view.start_us() <= record.at_us);
        let chips: Vec<Chip> = told.filter_map(|record| chip(record, &lanes, view)).collect();
        let mut bars: Vec<Bar> = lanes.iter().flat_map(|lane| bars(story, lane, view)).collect();
        let takes_part = |lane: &&Lane| {
            let mut arrows = story.arrows.iter().filter(|arrow| view.filter.shows(arrow));
            arrows.any(|arrow| [arrow.message.from, arrow.message.to].contains(&lane.node))
                || chips.iter().any(|chip| chip.node == lane.node)
                || bars.iter().any(|bar| bar.node == lane.node)
        };
        if foreseen.is_some() && lanes.iter().any(takes_part) {
            lanes.retain(takes_part);
        }
        // An overlay has bands of its own on the rows.
        bars.retain(|bar| bar.is_stopped || view.overlay == Overlay::Plain);
        // What a folded message begins and another ends is routine too.
        let folded = waves::folded(diagram, story, view);
        let mut routine = BTreeSet::<u64>::new();
        routine.extend(folded.iter().filter_map(|index| story.arrows[*index].arrival()));
        bars.retain(|bar| {
            !(routine.contains(&bar.from) && bar.to.is_some_and(|to| routine.contains(&to)))
        });
        let (rows, density) = (rows(&lanes, story), Density::Roomy);
        let mut figure = Self { story, rows, chips, bars, waves: Vec::new(), density };
        figure.waves = waves::of(&figure, view, &folded);
        figure
    }

    /// Whether many nodes send at once, so that its columns tell the story.
    pub(crate) fn has_phases(&self) -> bool {
        let mut columns = self.waves.iter().filter(|wave| wave.place == Place::Heading);
        columns.any(|wave| !wave.has_one_sender(self.story))
    }

    /// Whether a wave is a request to a node of another kind, such as a client's to a server.
    pub(crate) fn is_call(&self, wave: &Wave) -> bool {
        let message = &self.story.arrows[wave.flights[0].arrow].message;
        message.view.kind == PacketKind::Request && self.kind(message.from) != self.kind(message.to)
    }

    fn kind(&self, node: ActorId) -> Option<(Option<usize>, Group)> {
        self.story.lanes.iter().find(|lane| lane.node == node).map(Lane::kind)
    }

    /// Changes to a higher density.
    pub(crate) fn condense(&mut self, density: Density, view: &View) {
        self.density = density;
        let at_top = |wave: &&mut Wave| matches!(wave.place, Place::Above | Place::Heading);
        for (index, wave) in self.waves.iter_mut().filter(at_top).enumerate() {
            wave.is_raised = Density::Staggered <= density && index % 2 == 1;
            if density == Density::Sketch && !view.hidden.contains(&Detail::Labels) {
                let tag = &self.story.arrows[wave.flights[0].arrow].message.view.tag;
                wave.label = Label::new(tag.name(), wave.label.tone);
            }
        }
    }

    /// The least width of the column below a heading.
    pub(crate) fn column_width(&self, wave: &Wave) -> f64 {
        if self.density < Density::Staggered { wave.label.width } else { wave.label.width / 2.0 }
    }

    /// The room that a chip has on its row.
    pub(crate) fn chip_width(&self, chip: &Chip) -> f64 {
        if self.density == Density::Sketch { DOT } else { chip.label.width }
    }

    pub(crate) fn row(&self, node: ActorId) -> usize {
        self.rows.iter().position(|row| *row == node).unwrap_or_default()
    }

    pub(crate) fn chip(&self, step: u64) -> Option<&Chip> {
        let index = self.chips.binary_search_by_key(&step, |chip| chip.step).ok()?;
        Some(&self.chips[index])
    }

    /// How far the label of a bar reaches from its start, behind any chip there. None if it needs
    /// no room, because that chip says the same, as “elected” does of a leader, or gets none.
    pub(crate) fn label_reach(&self, bar: &Bar) -> Option<f64> {
        match self.chip(bar.from).filter(|chip| chip.node == bar.node) {
            None => Some(bar.label.width + 1.0),
            Some(_) if self.density == Density::Sketch => None,
            Some(chip) if bar.is_role || chip.label.text.contains(&bar.label.text) => None,
            Some(chip) => Some(chip.label.width / 2.0 + bar.label.width + 2.0),
        }
    }
}

/// Two rivals for the same servers go above and below them, so that their arrows do not cross.
fn rows(lanes: &[&Lane], story: &Diagram) -> Vec<ActorId> {
    let kinds: Vec<_> = lanes.chunk_by(|a, b| a.kind() == b.kind()).collect();
    // A lesson may show one of the servers for all.
    let count =
        |shown: &Lane| story.lanes.iter().filter(|lane| lane.kind() == shown.kind()).count();
    let servers = kinds.iter().position(|kind| 3 <= count(kind[0])).unwrap_or_default();
    let (mut rows, mut below) = (Vec::new(), Vec::new());
    for (index, kind) in kinds.into_iter().enumerate() {
        match kind {
            [first, rival] if index < servers => {
                rows.push(first.node);
                below.push(rival.node);
            }
            _ => rows.extend(kind.iter().map(|lane| lane.node)),
        }
    }
    rows.extend(below.into_iter().rev());
    rows
}

fn chip(record: &StepRecord, lanes: &[&Lane], view: &View) -> Option<Chip> {
    let worded = record.trusted_milestones().iter().filter(|milestone| !milestone.text.is_empty());
    // What merely counts for a decision, such as a log entry, follows from the other news.
    let main = worded
        .max_by_key(|state| (state.is_phase, state.decision.is_some(), state.supports.is_none()))?;
    let lane = lanes.iter().find(|lane| Some(lane.node) == record.node)?;
    let mut label = Label::of_state(main, lane, &view.hidden)?;
    if !record.violations.is_empty() && !is_asked_about(lane, &view.hidden) {
        label.tone = Tone::Bad;
    }
    Some(Chip { node: lane.node, step: record.step, label })
}

/// The states of a node, and then its stops. A paused node has both at once.
fn bars(story: &Diagram, lane: &Lane, view: &View) -> Vec<Bar> {
    let node = usize::from(lane.node);
    let mut bars = Vec::new();
    for is_stopped in [false, true] {
        let is_same = |a: &Rc<StepRecord>, b: &Rc<StepRecord>| {
            let (before, after) = (&a.lanes[node], &b.lanes[node]);
            if is_stopped {
                before.lifecycle == after.lifecycle
            } else {
                Rc::ptr_eq(&a.lanes, &b.lanes) || before.state == after.state
            }
        };
        let bar = |steps: &[Rc<StepRecord>]| {
            let LaneState { lifecycle, state, .. } = &steps[0].lanes[node];
            let state = state.as_ref().filter(|_| !is_stopped);
            let label = match lifecycle {
                _ if !is_stopped => Label::of_state(state?, lane, &view.hidden)?,
                Lifecycle::Up => return None,
                Lifecycle::Paused => Label::new("paused", Tone::Plain),
                Lifecycle::Crashed => Label::new("down", Tone::Plain),
                Lifecycle::Wiped => Label::new("disk lost", Tone::Plain),
            };
            let from = steps[0].step;
            let next = story.step(from + steps.len() as u64);
            if next.is_some_and(|next| next.at_us < view.start_us()) {
                return None;
            }
            let to = next.map(|next| next.step);
            let is_role = state.is_some_and(|state| state.epoch.is_some());
            Some(Bar { node: lane.node, from, to, label, is_stopped, is_role })
        };
        bars.extend(story.steps.chunk_by(is_same).filter_map(bar));
    }
    bars
}
