//! The view of a run with a tree: the tree or the logs, whose tree, and the selected node.

use playback::OpensAt;
use scene::{ActorId, Folding};
use view_model::{Selection, TreeLook};

use super::App;
use super::act::text_notice;
use super::course::LECTURE;
use super::pane::Pane;
use super::run::PAUSES;
use super::shown::Size;
use crate::intent::View;
use crate::panels::{TreeProps, room_within};

/// The user's choices for the view.
pub(super) struct Trees {
    /// The tree or the logs; none until the user chooses.
    pub(super) view: Option<View>,
    /// The selected node.
    pub(super) node: Option<u64>,
    folding: Folding,
}

impl Trees {
    pub(super) fn new(view: Option<View>) -> Self {
        Self { view, node: None, folding: Folding::Long }
    }

    /// The options for drawing a tree in a room of this size.
    pub(super) fn look(&self, of: Option<ActorId>, room: Size) -> TreeLook {
        let room = room_within(room);
        TreeLook { of, room, folding: self.folding, node: self.node }
    }
}

/// Added to a link after the run: show the logs, or the tree. The decoder of runs ignores them.
const LOGS: &str = "&view=servers";
const TREE: &str = "&view=tree";

/// The view that this link asks for; none for the default.
pub(super) fn view_of(link: &str) -> Option<View> {
    link.contains(LOGS).then_some(View::Logs).or(link.contains(TREE).then_some(View::Tree))
}

impl App {
    /// The options that the link adds after the run.
    pub(super) fn manner(&self) -> [&'static str; 4] {
        let view = match self.view_of(&self.pane) {
            Some(View::Logs) => LOGS,
            Some(View::Tree) if self.default_view() == View::Logs => TREE,
            Some(View::Tree) | None => "",
        };
        let pauses = self.player.pause_points
            && self.pane.shown.frame.plan.iter().any(|plan| plan.pause_point);
        let chosen = [
            (true, view),
            (true, self.arrangement_option()),
            (pauses, PAUSES),
            (self.lecture, LECTURE),
        ];
        chosen.map(|(is_on, words)| if is_on { words } else { "" })
    }

    /// The link of this run with its view options, as a fragment with its `#`.
    pub(super) fn fragment(&mut self, opens_at: OpensAt) -> String {
        let (first, second) = self.saved(opens_at);
        format!("#{}{}", self.links.to_runs(&first, second.as_ref()), self.manner().concat())
    }

    /// The key table of a run with a tree, unless the user chooses another.
    fn default_view(&self) -> View {
        self.course.as_ref().map_or(View::Tree, |course| course.shows.into())
    }

    /// The key table that a run shows; none if its system has no tree.
    pub(super) fn view_of(&self, pane: &Pane) -> Option<View> {
        pane.run.system.has_tree.then(|| pane.trees.view.unwrap_or_else(|| self.default_view()))
    }

    pub(super) fn toggle_view(&mut self) {
        match self.view_of(&self.pane) {
            Some(View::Tree) => self.view_as(View::Logs),
            Some(View::Logs) => self.view_as(View::Tree),
            None => self.notice = Some(text_notice("This system has no tree")),
        }
    }

    pub(super) fn view_as(&mut self, view: View) {
        self.panes().for_each(|pane| pane.trees.view = Some(view));
    }

    pub(super) fn show_tree_of(&mut self, actor: Option<ActorId>) {
        self.pane.window.tree_of = actor;
        self.redraw();
        self.refresh_panels();
    }

    pub(super) fn fold(&mut self, folding: Folding) {
        self.pane.trees.folding = folding;
        self.refresh_panels();
    }

    /// Selects a node of the tree.
    pub(super) fn select_node(&mut self, node: u64) {
        if self.pane.trees.node == Some(node) {
            return;
        }
        self.show_selection();
        self.pane.selection = None;
        self.refused = None;
        self.pane.trees.node = Some(node);
        self.refresh_panels();
    }
}

impl Pane {
    /// Its tree. There is none before the first server has started.
    pub(super) fn tree(&self) -> Option<TreeProps> {
        let actor = match self.selection {
            Some(Selection::Actor(id)) => Some(id),
            Some(Selection::Link(..) | Selection::Packet(_)) | None => None,
        };
        self.shown.tree.clone().map(|view| TreeProps {
            slot: self.slot,
            frame: self.shown.settled.clone(),
            view,
            node: self.trees.node,
            actor,
            of: self.window.tree_of,
            folding: self.trees.folding,
            intent: self.intent.clone(),
        })
    }
}
