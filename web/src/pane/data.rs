//! The data that components show of one run. Each part is refreshed at its own rate.

use playback::Simulation;
use render::layout::{Layout, LayoutPlan, Transition, tree};
use run_format::Detail;
use scene::{ActorId, Scene, Window};
use view_model::{
    ActionStatus, EventLog, Frame, Inspection, MenuAction, MenuGroup, Selection, Series,
    SettingForm, Timeline,
};

use crate::base::ByAddress;

/// The most marks on the timeline. A screen has no space for more.
const MARKS_MAX: usize = 240;
/// The most lines of the event log that the page shows.
const LINES_MAX: usize = 80;

/// A width and a height in CSS pixels.
pub(crate) type Size = (f64, f64);

/// How a run is animated.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Motion {
    Smooth,
    /// One event at a time. Messages are drawn at their destination, with a line from the sender.
    Reduced,
}

/// What a stage shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MainPicture {
    Cluster,
    /// The tree, with the id of its selected node.
    Tree(Option<u64>),
}

/// Values read from a simulation. Components compare them by address.
#[derive(Clone)]
pub(crate) struct PaneData {
    /// The frame on the stage.
    pub(crate) frame: ByAddress<Frame>,
    /// The frame in the panels, which lags slightly during playback.
    pub(crate) panel_frame: ByAddress<Frame>,
    pub(crate) layout: ByAddress<Layout>,
    pub(crate) timeline: ByAddress<Timeline>,
    /// The times of the stops that were reached, including those after the playhead.
    pub(crate) stop_times_us: ByAddress<Vec<u64>>,
    /// The metrics over time.
    pub(crate) series: ByAddress<Series>,
    pub(crate) event_log: ByAddress<EventLog>,
    /// Whether the Events tab is limited to the selected node.
    pub(crate) filters_by_node: bool,
    /// The events of the selected node, while that filter is on.
    pub(crate) node_event_log: Option<ByAddress<EventLog>>,
    /// The state of the selection.
    pub(crate) inspection: Option<ByAddress<Inspection>>,
    /// The common faults for the selection, or else for the leader.
    pub(crate) actions: ByAddress<Vec<MenuAction>>,
    /// What the selected node can do by itself.
    pub(crate) verbs: ByAddress<view_model::Verbs>,
    /// All faults for the selection. They are read only while they are on screen.
    pub(crate) fault_menu: ByAddress<Vec<MenuGroup>>,
    pub(crate) settings: ByAddress<Vec<SettingForm>>,
    pub(super) main_picture: MainPicture,
    /// The stage as text, for screen readers.
    pub(crate) alt_text: ByAddress<String>,
    /// The node positions, and the stage size for which they were computed.
    layout_plan: (LayoutPlan, Size),
    /// The stage size of `layout`.
    size: Size,
    /// The move of the nodes to new positions, while it lasts.
    transition: Option<Transition>,
    /// How nodes get to new positions. They are there at once until the run has been painted.
    pub(crate) motion: Motion,
}

/// In a playground and on a tree, the leader is whoever the strip shows, even if that is a client.
pub(crate) fn story_leader(simulation: &Simulation, scene: &Scene) -> Option<Selection> {
    if simulation.playground().is_none() && render::tree::panel(scene).is_none() {
        return None;
    }
    newest_leader(simulation).map(Selection::Actor)
}

/// Of the nodes in the latest bar of the strip, the one that has been there for the shortest time.
pub(crate) fn newest_leader(simulation: &Simulation) -> Option<ActorId> {
    let lanes = simulation.timeline().lanes();
    let intervals = &lanes.main()?.intervals;
    let age = |node: &_| {
        intervals.iter().rev().take_while(|bar| bar.value.nodes().contains(*node)).count()
    };
    Some(intervals.last()?.value.nodes().iter().min_by_key(age)?.0)
}

fn arrange_tree(scene: &Scene, (width, height): Size, selected: Option<u64>) -> Layout {
    let arrange = system_api::in_part!(
        player,
        fn tree_layout() -> fn(&Scene, f64, f64, Option<u64>) -> Layout {
            tree::arrange_with_selection
        }
    );
    arrange.expect("the home page has no tree")(scene, width, height, selected)
}

impl PaneData {
    /// Reads the data of a run that was just opened.
    pub(crate) fn new(simulation: &mut Simulation, size: Size) -> Self {
        let frame = ByAddress::new(simulation.frame(Window::default()));
        let plan = LayoutPlan::new(&frame.scene, size.0, size.1);
        let mut data = Self {
            layout: ByAddress::new(plan.lay_out(&frame.scene)),
            main_picture: MainPicture::Cluster,
            timeline: ByAddress::new(simulation.timeline().overview(MARKS_MAX)),
            stop_times_us: ByAddress::default(),
            series: ByAddress::new(simulation.metrics().series()),
            event_log: ByAddress::default(),
            filters_by_node: false,
            node_event_log: None,
            inspection: None,
            actions: ByAddress::new(simulation.faults().actions(None)),
            verbs: ByAddress::default(),
            fault_menu: ByAddress::default(),
            settings: ByAddress::new(simulation.setup().settings()),
            alt_text: ByAddress::default(),
            panel_frame: frame.clone(),
            frame,
            layout_plan: (plan, size),
            size,
            transition: None,
            motion: Motion::Reduced,
        };
        data.refresh_alt_text();
        data
    }

    /// Puts a frame on the stage.
    pub(super) fn set_frame(&mut self, frame: Frame, size: Size) {
        let is_resized = std::mem::replace(&mut self.size, size) != size;
        let has_tree = render::tree::panel(&frame.scene).is_some();
        let picture = if has_tree { self.main_picture } else { MainPicture::Cluster };
        let was_tree = self.layout.tree.is_some();
        let is_tree = picture != MainPicture::Cluster;
        // The servers open out into the cluster, or gather in the tree.
        if was_tree != is_tree {
            self.start_moving();
        }
        if let MainPicture::Tree(selected) = picture {
            let layout = arrange_tree(&frame.scene, size, selected);
            let trees = self.layout.tree.as_ref().zip(layout.tree.as_ref());
            // The nodes follow the edges of the stage at once, as all else on the page does.
            if !is_resized && trees.is_some_and(|(shown, next)| !next.has_places_of(shown)) {
                self.start_moving();
            }
            self.set_layout(layout);
            self.frame = ByAddress::new(frame);
            return;
        }
        if !self.layout_plan.0.matches(&frame.scene) {
            self.layout_plan = (LayoutPlan::new(&frame.scene, size.0, size.1), size);
            self.start_moving();
        } else if self.layout_plan.1 != size {
            self.layout_plan = (LayoutPlan::new(&frame.scene, size.0, size.1), size);
        }
        self.set_layout(self.layout_plan.0.lay_out(&frame.scene));
        self.frame = ByAddress::new(frame);
    }

    /// Shows the picture of an earlier run, from which the nodes then move to their new places.
    pub(super) fn continue_picture(&mut self, earlier: Self) {
        self.layout = earlier.layout;
        self.main_picture = earlier.main_picture;
        self.motion = earlier.motion;
    }

    /// Makes the nodes move to the next layout, rather than jump.
    fn start_moving(&mut self) {
        let shown = || Layout::clone(&self.layout);
        self.transition =
            (self.motion == Motion::Smooth).then(|| Transition::new(shown(), shown()));
    }

    fn set_layout(&mut self, layout: Layout) {
        self.layout = ByAddress::new(match &mut self.transition {
            Some(transition) => {
                transition.retarget(layout);
                transition.layout()
            }
            None => layout,
        });
    }

    /// Whether the nodes are on their way to new positions.
    pub(crate) const fn is_moving(&self) -> bool {
        self.transition.is_some()
    }

    /// Moves the nodes on by one animation frame. Returns whether they were moving.
    pub(crate) fn move_nodes(&mut self, elapsed_ms: f64) -> bool {
        let Some(transition) = &mut self.transition else { return false };
        transition.advance(elapsed_ms);
        self.layout = ByAddress::new(transition.layout());
        self.transition.take_if(|transition| transition.is_over());
        true
    }

    pub(crate) fn refresh_timeline(&mut self, simulation: &mut Simulation) {
        self.timeline = ByAddress::new(simulation.timeline().overview(MARKS_MAX));
        self.record_stops();
        self.series = ByAddress::new(simulation.metrics().series());
    }

    pub(crate) fn refresh_selection(
        &mut self,
        simulation: &mut Simulation,
        selection: Option<&Selection>,
    ) {
        let inspection = selection.map(|selection| simulation.inspector().inspect(selection));
        self.inspection = inspection.map(ByAddress::new);
        let target = selection.cloned().or_else(|| story_leader(simulation, &self.frame.scene));
        self.actions = ByAddress::new(simulation.faults().actions(target.as_ref()));
        if let Some(Selection::Actor(id)) = selection {
            let mut verbs = simulation.faults().verbs(*id);
            if simulation.playground().is_some()
                && let Some(mut write) = simulation.faults().request_at(*id)
            {
                write.actions.append(&mut verbs.actions);
                verbs = write;
            }
            self.verbs = ByAddress::new(verbs);
        }
    }

    /// Seeking backwards keeps the later stops, unless the run has diverged from them.
    fn record_stops(&mut self) {
        let scripted_stops = self.frame.script.iter().filter(|action| action.scripted_stop);
        let reached = scripted_stops.filter_map(|action| match action.state {
            ActionStatus::Done(at_us) => Some(at_us),
            ActionStatus::Pending
            | ActionStatus::Waiting(_)
            | ActionStatus::Refused(_)
            | ActionStatus::Suspended => None,
        });
        let reached: Vec<u64> = reached.collect();
        let is_past_tip = self.stop_times_us.iter().any(|at_us| self.timeline.tip_us < *at_us);
        if is_past_tip || !self.stop_times_us.starts_with(&reached) {
            self.stop_times_us = ByAddress::new(reached);
        }
    }

    pub(crate) fn refresh_event_log(&mut self, simulation: &mut Simulation, node: Option<ActorId>) {
        let all = simulation.event_log(LINES_MAX);
        let node = node.filter(|_| self.filters_by_node);
        let of_node = node.map(|node| simulation.node_event_log(node, LINES_MAX));
        // The events of a node tell the state that the picture hides.
        let hidden: Vec<&str> =
            simulation.script().hidden_details().filter_map(Detail::node).collect();
        let shown = |mut log: EventLog| {
            log.lines.retain(|line| !hidden.contains(&line.node.as_str()));
            ByAddress::new(log)
        };
        (self.event_log, self.node_event_log) = (shown(all), of_node.map(shown));
    }

    pub(crate) fn refresh_alt_text(&mut self) {
        self.alt_text = ByAddress::new(render::text::paint(&self.frame.scene));
    }

    /// The setting that chooses the workload.
    pub(crate) fn workload_setting(&self) -> Option<&SettingForm> {
        self.settings.iter().find(|form| form.key == "workload")
    }

    pub(crate) fn workload(&self) -> &str {
        self.workload_setting().map_or("", |form| &form.value)
    }
}
