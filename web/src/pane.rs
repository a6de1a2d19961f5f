//! One run with its selection and its view settings. A comparison shows two panes side by side.

mod added_client;
mod arrangement;
pub(crate) mod data;
pub(crate) mod diagram;
pub(crate) mod paint;
mod pause_summary;
pub(crate) mod pointer;
mod recent_messages;
pub(crate) mod run;
pub(crate) mod stage;
pub(crate) mod surface;
pub(crate) mod table;
pub(crate) mod tree;

use render::svg::Theme;
use scene::{ActorId, Group, Prominence, Spotlight, Window};
use view_model::{Bug, Frame, Narration, Position, Selection};

pub(crate) use self::added_client::CLIENTS;
use self::data::{MainPicture, PaneData, Size};
use self::diagram::DiagramState;
use self::pause_summary::PauseSummary;
use self::run::Run;
use self::surface::Surface;
use self::table::room::TableRoom;
use self::tree::inspect_tree_node;
use crate::base::{ByAddress, Direction};
use crate::ui::intent::MainView;
use crate::ui::slot::Slot;

/// A run on screen.
pub(crate) struct Pane {
    pub(crate) slot: Slot,
    pub(crate) run: Run,
    /// Whether this is the second run of a link, which has yet to reach its saved position.
    pub(crate) is_restoring: bool,
    pub(crate) data: PaneData,
    pub(crate) selection: Option<Selection>,
    /// Why the last typed client command was rejected.
    pub(crate) command_error: Option<String>,
    /// `None` until the user or a link chooses.
    pub(crate) main_view: Option<MainView>,
    /// The selected node of the tree.
    pub(crate) tree_node: Option<u64>,
    pub(crate) diagram: DiagramState,
    /// Why the cluster is stalled, if it is.
    pub(crate) diagnosis: Option<String>,
    /// The action that **Show me** is about to perform.
    pub(crate) lit: Option<system_api::Act>,
    /// The experiment on whose answer **Show me** has paused.
    pub(crate) answered: Option<&'static system_api::Experiment>,
    /// Where a playground stands, while it is at rest.
    pub(crate) status: Option<playback::Rest>,
    pub(crate) table_room: TableRoom,
    /// The visible log columns, and the server whose tree is shown.
    pub(crate) window: Window,
    /// The step of the violation whose report the user has closed.
    pub(crate) dismissed_violation: Option<u64>,
    pub(crate) pause_summary: PauseSummary,
    /// Replaces the spotlight of each frame, which knows nothing of playback or "Why?".
    pub(crate) spotlight: Spotlight,
    pub(crate) surface: Surface,
}

impl Pane {
    /// Shows a run. The size is an estimate until the stage is measured.
    pub(crate) fn new(slot: Slot, mut run: Run, view: Option<MainView>, size: Size) -> Self {
        Self {
            slot,
            table_room: TableRoom::plan(&mut run.simulation),
            data: PaneData::new(&mut run.simulation, size),
            diagram: DiagramState::new(&run.saved, size),
            run,
            is_restoring: false,
            selection: None,
            command_error: None,
            main_view: view,
            tree_node: None,
            diagnosis: None,
            status: None,
            lit: None,
            answered: None,
            window: Window::default(),
            dismissed_violation: None,
            pause_summary: PauseSummary::default(),
            spotlight: Spotlight::default(),
            surface: Surface::new(size, size),
        }
    }

    /// Replaces the run, and keeps the DOM elements and the choice of main view.
    pub(crate) fn load(&mut self, mut run: Run) {
        self.select(None);
        self.diagram.reset(&run.saved);
        self.table_room = TableRoom::plan(&mut run.simulation);
        (self.window, self.dismissed_violation, self.pause_summary) = Default::default();
        self.data = PaneData::new(&mut run.simulation, self.surface.stage.size);
        self.run = run;
    }

    /// Replaces the run by a variant at the same moment, whose picture follows on from this one.
    pub(crate) fn load_variant(&mut self, run: Run) {
        let earlier = self.data.clone();
        self.load(run);
        self.data.continue_picture(earlier);
    }

    /// A built-in text with the user's names for the nodes.
    pub(crate) fn with_names(&self, text: &str) -> String {
        self.run.simulation.names().substitute(text)
    }

    /// The answer of **Show me**, while the run is paused on it.
    pub(crate) fn answer(&self) -> Option<String> {
        self.answered.map(|experiment| self.with_names(experiment.answer))
    }

    /// Replaces the run by the same one with further stops. The picture stays as it is.
    pub(crate) fn load_script(&mut self, mut run: Run) {
        if self.table_room.is_planned {
            self.table_room = TableRoom::plan(&mut run.simulation);
        }
        self.diagram.reset(&run.saved);
        self.run = run;
    }

    /// Moves the pane to another stage, whose elements are yet to be rendered.
    pub(crate) fn move_to(&mut self, slot: Slot) {
        if std::mem::replace(&mut self.slot, slot) != slot {
            self.diagram.unmount();
            self.surface = Surface::new(self.surface.stage.size, self.surface.table.size);
        }
    }

    /// The frame as programs get it. They index it by node, so it includes the hidden spares.
    pub(crate) fn frame_with_spares(&self) -> view_model::Frame {
        let mut frame = view_model::Frame::clone(&self.data.frame);
        self.run.simulation.restore_spares(&mut frame.scene, self.window);
        frame
    }

    pub(crate) fn position(&self) -> Position {
        self.run.simulation.position()
    }

    /// Whether the simulation has taken a step since the frame was read.
    pub(crate) fn is_frame_stale(&self) -> bool {
        let (current, drawn) = (self.position(), &self.data.frame.position);
        current.version != drawn.version || current.step != drawn.step
    }

    /// Reads the frame at the playhead. Without a caption from playback, it tells the latest event.
    pub(crate) fn refresh_frame(&mut self, caption: Option<&Narration>) {
        let simulation = &self.run.simulation;
        let mut frame = match caption {
            Some(caption) => simulation.narrated_frame(self.window, caption.clone()),
            None => simulation.frame(self.window),
        };
        frame.scene.spotlight.clone_from(&self.spotlight);
        frame.can_undo &= !self.run.is_as_checked();
        self.data.set_frame(frame, self.surface.stage.size);
    }

    pub(crate) fn set_spotlight(&mut self, spotlight: Spotlight) {
        if self.data.frame.scene.spotlight != spotlight {
            let mut frame = Frame::clone(&self.data.frame);
            frame.scene.spotlight.clone_from(&spotlight);
            self.data.set_frame(frame, self.surface.stage.size);
        }
        self.diagram.view.spotlight.clone_from(&spotlight);
        self.spotlight = spotlight;
    }

    /// Applies the choice of the main picture, and returns whether the frame must be read again.
    /// The tree is that of the selected server, or else of the only one in the spotlight.
    pub(crate) fn choose_main_picture(&mut self, default: MainView) -> bool {
        let is_tree = self.main_view.unwrap_or(default) == MainView::Tree;
        let picture = match self.run.system.has_tree && is_tree {
            true => MainPicture::Tree(self.tree_node),
            false => MainPicture::Cluster,
        };
        // Selecting one of its nodes keeps the tree of a server.
        let server = self.selected_actor().or(self.tree_node.and(self.window.tree_of));
        let server = server.or_else(|| self.server_in_spotlight());
        let server = server.filter(|_| picture != MainPicture::Cluster);
        let window = Window { tree_of: server, selected: self.selected_actor(), ..self.window };
        let before = (self.data.main_picture, self.window);
        (self.data.main_picture, self.window) = (picture, window);
        before != (picture, window)
    }

    fn server_in_spotlight(&self) -> Option<ActorId> {
        let servers = render::tree::panel(&self.data.frame.scene)?.servers.iter().copied();
        let mut highlighted =
            servers.filter(|id| self.spotlight.of_actor(*id) == Prominence::Highlighted);
        highlighted.next().filter(|_| highlighted.next().is_none())
    }

    pub(crate) fn refresh_table(&mut self) {
        self.data.panel_frame = self.data.frame.clone();
    }

    /// Refreshes the timeline and the charts, which show only the active pane.
    pub(crate) fn refresh_timeline(&mut self) {
        self.data.refresh_timeline(&mut self.run.simulation);
    }

    /// Refreshes the state of the selection, and what can be done to it.
    pub(crate) fn refresh_selection(&mut self) {
        self.data.refresh_selection(&mut self.run.simulation, self.selection.as_ref());
        if let Some(node) = self.tree_node {
            self.data.inspection =
                inspect_tree_node(&self.data.frame.scene, node).map(ByAddress::new);
        }
    }

    pub(crate) fn refresh_event_log(&mut self) {
        let node = self.selected_actor();
        self.data.refresh_event_log(&mut self.run.simulation, node);
    }

    pub(crate) fn refresh_fault_menu(&mut self) {
        self.data.fault_menu =
            ByAddress::new(self.run.simulation.faults().menu(self.selection.as_ref()));
    }

    /// Extends the sequence diagram to the playhead.
    pub(crate) fn sync_diagram(&mut self) {
        let overlay = sequence_diagram::scripted_overlay(&self.run.saved, &self.data.frame);
        self.diagram.sync(&mut self.run.simulation, &self.data.frame.scene, overlay);
    }

    pub(crate) fn paint_diagram(&mut self, at_us: u64, theme: &Theme) {
        self.sync_diagram();
        self.diagram.view.selected_node = self.selected_actor();
        self.diagram.paint(at_us, theme);
    }

    pub(crate) fn select(&mut self, selection: Option<Selection>) {
        (self.selection, self.tree_node, self.command_error) = (selection, None, None);
    }

    pub(crate) const fn has_selection(&self) -> bool {
        self.selection.is_some() || self.tree_node.is_some()
    }

    pub(crate) fn is_in_flight(&self, message: &str) -> bool {
        self.data.frame.scene.packets.iter().any(|packet| packet.id == message)
    }

    pub(crate) const fn selected_actor(&self) -> Option<ActorId> {
        if let Some(Selection::Actor(id)) = self.selection { Some(id) } else { None }
    }

    pub(crate) fn selected_client(&self) -> Option<ActorId> {
        let actor = self.data.frame.scene.actor(self.selected_actor()?)?;
        (actor.group == Group::Client).then_some(actor.id)
    }

    pub(crate) fn nth_server(&self, index: usize) -> Option<ActorId> {
        let actors = self.data.frame.scene.actors.iter();
        actors.filter(|actor| actor.group == Group::Server).nth(index).map(|actor| actor.id)
    }

    /// The node after or before the selected one, in cyclic order.
    pub(crate) fn adjacent_actor(&self, direction: Direction) -> Option<ActorId> {
        let nodes = &self.data.layout.placements;
        let current = nodes.iter().position(|it| Some(it.id) == self.selected_actor());
        let offset = if direction == Direction::Next { 1 } else { nodes.len().saturating_sub(1) };
        let index = (current.unwrap_or(0) + offset).checked_rem(nodes.len())?;
        Some(nodes[index].id)
    }

    /// The id of the tree's node after or before the selected one, in cyclic order.
    pub(crate) fn adjacent_tree_node(&self, direction: Direction) -> Option<u64> {
        let panel = render::tree::panel(&self.data.frame.scene)?;
        let order = render::tree::in_order(panel).into_iter();
        let mut ids: Vec<u64> = order.map(|(node, _)| panel.nodes[node].id).collect();
        if direction == Direction::Previous {
            ids.reverse();
        }
        let current = ids.iter().position(|id| Some(*id) == self.tree_node);
        ids.iter().cycle().nth(current.map_or(0, |index| index + 1)).copied()
    }

    /// The bug that the run has, or that was removed from it to show the rule.
    pub(crate) fn bug_at_issue(&self) -> Option<&'static Bug> {
        self.data.frame.bug.or_else(|| catalog::removed_bug(self.run.system, &self.run.saved))
    }
}
