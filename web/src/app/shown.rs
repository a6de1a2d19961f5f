//! The data that the components show, and how often each part of it is updated.

use lab::{
    Frame, Inspection, MenuAction, MenuGroup, Narration, Selection, Series, SettingForm,
    Simulation, Story, Timeline, TreeLook, TreeView,
};
use scene::layout::{Layout, Plan, TierPlan};
use scene::{Group, Scene, Window};

use crate::look::ByAddress;

/// The most marks on the timeline: a screen has no room for more.
const MARKS_MAX: usize = 240;
/// Lines of the story that are kept on the page.
const LINES_MAX: usize = 80;
/// Heights kept free above and below the drawing where its corners have no room for texts.
const NARRATION_HEIGHT: f64 = 92.0;
const VERBS_HEIGHT: f64 = 64.0;
/// The height of the narration in the lecture view, see `lecture.css`.
const LECTURE_WORDS_HEIGHT: f64 = 100.0;

/// The stage on which a scene is laid out.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Room {
    /// Its width and height, in CSS pixels.
    pub(crate) size: (f64, f64),
    /// What stands on it besides the drawing.
    pub(crate) with: With,
}

/// What stands on a stage besides the drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum With {
    /// The narration and the buttons.
    NarrationAndVerbs,
    /// The narration above it: one of two stages.
    Narration,
    /// The narration below it: the lecture view.
    Lecture,
}

/// Everything that components show.
#[derive(Clone)]
pub(crate) struct Shown {
    /// The frame that is shown.
    pub(crate) frame: ByAddress<Frame>,
    /// The frame that the panels show. While the run plays, it is a little behind.
    pub(crate) settled: ByAddress<Frame>,
    /// The layout of the frame.
    pub(crate) layout: ByAddress<Layout>,
    /// Do narration and verbs lie in corners of the stage?
    pub(crate) corners: bool,
    /// The timeline of the run.
    pub(crate) timeline: ByAddress<Timeline>,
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
    room: Room,
    corners: bool,
    plan: StagePlan,
}

#[derive(Clone)]
enum StagePlan {
    /// A ring for these numbers of servers and clients.
    Ring((usize, usize), Plan),
    Tiers(TierPlan),
}

impl Shown {
    /// Reads everything from a run that was just opened.
    pub(crate) fn new(lab: &mut dyn Simulation, room: Room, look: &TreeLook) -> Self {
        let frame = ByAddress::new(lab.frame(lab::Window::default()));
        let planned = Planned::new(&frame.scene, room);
        let layout = planned.place(&frame.scene);
        let tree = lab.tree(look);
        let mut shown = Self {
            layout: ByAddress::new(layout),
            corners: planned.corners,
            timeline: ByAddress::new(lab.timeline(MARKS_MAX)),
            series: ByAddress::new(lab.series()),
            story: ByAddress::new(lab.story(LINES_MAX)),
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
        lab: &mut dyn Simulation,
        window: Window,
        room: Room,
        kept: Option<Narration>,
    ) {
        let mut frame = lab.frame(window);
        frame.narration = kept.unwrap_or(frame.narration);
        let planned = match self.plan.take() {
            Some(planned) if planned.fits(&frame.scene, room) => planned,
            _ => Planned::new(&frame.scene, room),
        };
        self.layout = ByAddress::new(planned.place(&frame.scene));
        self.corners = planned.corners;
        self.plan = Some(planned);
        self.frame = ByAddress::new(frame);
    }

    /// Updates the data of the panels beside the stage.
    pub(crate) fn refresh_panels(
        &mut self,
        lab: &mut dyn Simulation,
        selection: Option<&Selection>,
        look: &TreeLook,
    ) {
        self.story_of_one = match selection {
            Some(Selection::Actor(node)) if self.is_of_one => {
                Some(ByAddress::new(lab.story_of(*node, LINES_MAX)))
            }
            Some(_) | None => None,
        };
        self.settled = self.frame.clone();
        self.timeline = ByAddress::new(lab.timeline(MARKS_MAX));
        self.series = ByAddress::new(lab.series());
        self.story = ByAddress::new(lab.story(LINES_MAX));
        self.tree = lab.tree(look).map(ByAddress::new);
        let chosen = self.tree.as_ref().and_then(|tree| tree.chosen.clone());
        let inspection = selection.map(|selection| lab.inspect(selection));
        self.inspection = inspection.or(chosen).map(ByAddress::new);
        self.offers = ByAddress::new(lab.offers(selection));
    }

    /// Updates the text for screen readers. Playing alone does not update it.
    pub(crate) fn refresh_reading(&mut self) {
        let mut reading = scene::text::paint_without_trees(&self.frame.scene);
        if let Some(tree) = &self.tree {
            reading.push('\n');
            reading.push_str(&tree.reading);
        }
        self.reading = ByAddress::new(reading);
    }
}

/// The size of the stage between narration and verbs.
pub(super) fn below_narration((width, height): (f64, f64)) -> (f64, f64) {
    (width, (height - NARRATION_HEIGHT - VERBS_HEIGHT).max(80.0))
}

impl Room {
    /// The size of a drawing that has the narration and the verbs above or below it.
    fn drawing(self) -> (f64, f64) {
        let beside = |words: f64| (self.size.0, (self.size.1 - words).max(80.0));
        match self.with {
            With::NarrationAndVerbs => below_narration(self.size),
            With::Narration => beside(NARRATION_HEIGHT),
            With::Lecture => beside(LECTURE_WORDS_HEIGHT),
        }
    }
}

impl Planned {
    fn new(scene: &Scene, room: Room) -> Self {
        let (width, height) = room.drawing();
        if scene.has_tiers() {
            let plan = StagePlan::Tiers(TierPlan::new(scene, width, height));
            return Self { room, corners: false, plan };
        }
        let (servers, clients) = counts(scene);
        let size = room.size;
        let whole = (room.with == With::NarrationAndVerbs && Plan::has_corners(size.0))
            .then(|| Plan::new(servers, clients, size.0, size.1));
        let whole = whole.filter(|plan| plan.place(scene).narration.is_some());
        let corners = whole.is_some();
        let plan = whole.unwrap_or_else(|| match room.with {
            With::NarrationAndVerbs | With::Lecture => Plan::new(servers, clients, width, height),
            With::Narration => Plan::compact(servers, clients, width, height),
        });
        Self { room, corners, plan: StagePlan::Ring((servers, clients), plan) }
    }

    fn fits(&self, scene: &Scene, room: Room) -> bool {
        self.room == room
            && match &self.plan {
                StagePlan::Ring(planned, _) => !scene.has_tiers() && *planned == counts(scene),
                StagePlan::Tiers(plan) => plan.fits(scene),
            }
    }

    fn place(&self, scene: &Scene) -> Layout {
        match &self.plan {
            StagePlan::Ring(_, plan) => plan.place(scene),
            StagePlan::Tiers(plan) => plan.place(scene),
        }
    }
}

fn counts(scene: &Scene) -> (usize, usize) {
    let clients = scene.actors.iter().filter(|actor| actor.group == Group::Client).count();
    (scene.actors.len() - clients, clients)
}
