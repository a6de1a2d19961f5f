//! The data that the components show, and how often each part of it is updated.

use playback::Simulation;
use scene::layout::{Layout, Plan};
use scene::{Scene, Window};
use view_model::{
    Frame, Inspection, MenuAction, MenuGroup, Narration, PlanState, Selection, Series, SettingForm,
    Story, Timeline, TreeLook, TreeView,
};

use crate::look::ByAddress;

/// The most marks on the timeline: a screen has no room for more.
const MARKS_MAX: usize = 240;
/// Lines of the story that are kept on the page.
const LINES_MAX: usize = 80;

/// A width and a height in CSS pixels.
pub(super) type Size = (f64, f64);

/// Everything that components show.
#[derive(Clone)]
pub(crate) struct Shown {
    /// The frame that is shown.
    pub(crate) frame: ByAddress<Frame>,
    /// The frame that the panels show. While the run plays, it is a little behind.
    pub(crate) settled: ByAddress<Frame>,
    /// The layout of the frame.
    pub(crate) layout: ByAddress<Layout>,
    /// The timeline of the run.
    pub(crate) timeline: ByAddress<Timeline>,
    /// The times of the pause points that the run has reached, also those after the playhead.
    pub(crate) pause_points_us: ByAddress<Vec<u64>>,
    /// The metrics of the run over time.
    pub(crate) series: ByAddress<Series>,
    /// The events so far, as sentences.
    pub(crate) story: ByAddress<Story>,
    /// Does the story panel tell only what the selected node did?
    pub(crate) is_of_one: bool,
    /// The events of that node.
    pub(crate) story_of_one: Option<ByAddress<Story>>,
    /// The selected thing, if something is selected.
    pub(crate) inspection: Option<ByAddress<Inspection>>,
    /// The actions for the selected thing, or for the leader.
    pub(crate) offers: ByAddress<Vec<MenuAction>>,
    /// All faults that can be applied, read only while the user looks at them.
    pub(crate) console: ByAddress<Vec<MenuGroup>>,
    /// The events that can happen next, if the clock is stopped.
    pub(crate) inbox: Option<ByAddress<Vec<MenuGroup>>>,
    /// The settings of the run.
    pub(crate) settings: ByAddress<Vec<SettingForm>>,
    /// The tree of names in the settled frame, if the system has one.
    pub(crate) tree: Option<ByAddress<TreeView>>,
    /// The stage as text, for screen readers.
    pub(crate) reading: ByAddress<String>,
    plan: Option<Planned>,
}

/// A layout plan, and the inputs that it was made for.
#[derive(Clone)]
struct Planned {
    room: Size,
    plan: Plan,
}

impl Shown {
    /// Reads everything from a run that was just opened.
    pub(crate) fn new(lab: &mut Simulation, room: Size, look: &TreeLook) -> Self {
        let frame = ByAddress::new(lab.frame(scene::Window::default()));
        let planned = Planned::new(&frame.scene, room);
        let layout = planned.place(&frame.scene);
        let tree = lab.tree(look);
        let mut shown = Self {
            layout: ByAddress::new(layout),
            pause_points_us: ByAddress::default(),
            timeline: ByAddress::new(lab.timeline(MARKS_MAX)),
            series: ByAddress::new(lab.series()),
            story: ByAddress::default(),
            is_of_one: false,
            story_of_one: None,
            inspection: None,
            offers: ByAddress::new(lab.offers(None)),
            console: ByAddress::default(),
            inbox: None,
            settings: ByAddress::new(lab.settings()),
            reading: ByAddress::default(),
            tree: tree.map(ByAddress::new),
            settled: frame.clone(),
            frame,
            plan: Some(planned),
        };
        shown.refresh_reading();
        shown
    }

    /// Updates the frame after a step or a change of size. `kept` replaces its narration, if given.
    pub(crate) fn redraw(
        &mut self,
        lab: &mut Simulation,
        window: Window,
        room: Size,
        kept: Option<Narration>,
    ) {
        let mut frame = lab.frame(window);
        frame.narration = kept.unwrap_or(frame.narration);
        let planned = match self.plan.take() {
            Some(planned) if planned.fits(&frame.scene, room) => planned,
            _ => Planned::new(&frame.scene, room),
        };
        self.layout = ByAddress::new(planned.place(&frame.scene));
        self.plan = Some(planned);
        self.frame = ByAddress::new(frame);
    }

    /// Updates the key table and the tree.
    pub(crate) fn refresh_table(&mut self, lab: &Simulation, look: &TreeLook) {
        self.settled = self.frame.clone();
        self.tree = lab.tree(look).map(ByAddress::new);
    }

    /// Updates the data of the player and the drawer, except the event log.
    pub(crate) fn refresh_panels(&mut self, lab: &mut Simulation, selection: Option<&Selection>) {
        self.timeline = ByAddress::new(lab.timeline(MARKS_MAX));
        self.record_pause_points();
        self.series = ByAddress::new(lab.series());
        let chosen = self.tree.as_ref().and_then(|tree| tree.chosen.clone());
        let inspection = selection.map(|selection| lab.inspect(selection));
        self.inspection = inspection.or(chosen).map(ByAddress::new);
        self.offers = ByAddress::new(lab.offers(selection));
    }

    /// Updates the event log.
    pub(crate) fn refresh_events(&mut self, lab: &mut Simulation, selection: Option<&Selection>) {
        self.story = ByAddress::new(lab.story(LINES_MAX));
        self.story_of_one = match selection {
            Some(Selection::Actor(node)) if self.is_of_one => {
                Some(ByAddress::new(lab.story_of(*node, LINES_MAX)))
            }
            Some(_) | None => None,
        };
    }

    /// Going back keeps the later pause points, unless the run has taken another course.
    fn record_pause_points(&mut self) {
        let pause_points = self.frame.plan.iter().filter(|plan| plan.pause_point);
        let reached = pause_points.filter_map(|plan| match plan.state {
            PlanState::Done(at_us) => Some(at_us),
            PlanState::Ahead | PlanState::Waits(_) | PlanState::Refused(_) => None,
        });
        let reached: Vec<u64> = reached.collect();
        let is_past_tip = self.pause_points_us.iter().any(|at_us| self.timeline.tip_us < *at_us);
        if is_past_tip || !self.pause_points_us.starts_with(&reached) {
            self.pause_points_us = ByAddress::new(reached);
        }
    }

    /// Updates the text for screen readers.
    pub(crate) fn refresh_reading(&mut self) {
        let mut reading = scene::text::paint_without_trees(&self.frame.scene);
        if let Some(tree) = &self.tree {
            reading.push('\n');
            reading.push_str(&tree.reading);
        }
        self.reading = ByAddress::new(reading);
    }
}

impl Planned {
    fn new(scene: &Scene, room: Size) -> Self {
        Self { room, plan: Plan::new(scene, room.0, room.1) }
    }

    fn fits(&self, scene: &Scene, room: Size) -> bool {
        self.room == room && self.plan.fits(scene)
    }

    fn place(&self, scene: &Scene) -> Layout {
        self.plan.place(scene)
    }
}
