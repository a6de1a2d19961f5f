//! The view of a run with a tree: the tree or the servers, whose tree, and the selected node.

use lab::{OpensAt, Selection, TreeLook};
use scene::{ActorId, Folding};
use sim::saved::{SavedRun, link, pair};
use yew::AttrValue;

use super::course::LECTURE;
use super::run::PAUSES;
use super::{App, Notice};
use crate::intent::{Tab, View};
use crate::panels::{TreeProps, room_within};

/// The user's choices for the view.
pub(super) struct Trees {
    /// The tree or the servers; none until the user chooses.
    pub(super) view: Option<View>,
    /// The selected node.
    pub(super) node: Option<u64>,
    folding: Folding,
}

impl Trees {
    pub(super) fn new(view: Option<View>) -> Self {
        Self { view, node: None, folding: Folding::Long }
    }

    /// The options for drawing a tree on a stage of this size.
    pub(super) fn look(&self, of: Option<ActorId>, stage: (f64, f64)) -> TreeLook {
        let room = room_within(super::shown::below_narration(stage));
        TreeLook { of, room, folding: self.folding, node: self.node }
    }
}

/// Added to a link after the run: show the servers. The decoder of runs ignores it.
const SERVERS: &str = "&view=servers";

/// The view that this link asks for; none for the default.
pub(super) fn view_of(link: &str) -> Option<View> {
    link.contains(SERVERS).then_some(View::Cluster)
}

/// The link of a run, or of two that are compared, without its `#`.
pub(super) fn encode((first, second): &(SavedRun, Option<SavedRun>)) -> String {
    match second {
        Some(second) => pair::encode(first, second),
        None => link::encode(first),
    }
}

impl App {
    /// The options that the link adds after the run.
    pub(super) fn manner(&self) -> [&'static str; 3] {
        let servers = self.view_now() == Some(View::Cluster);
        let pauses = self.player.pause_points
            && self.pane.shown.frame.plan.iter().any(|plan| plan.pause_point);
        let chosen = [(servers, SERVERS), (pauses, PAUSES), (self.lecture, LECTURE)];
        chosen.map(|(is_on, words)| if is_on { words } else { "" })
    }

    /// The link of this run with its view options, as a fragment with its `#`.
    pub(super) fn fragment(&mut self, opens_at: OpensAt) -> String {
        let saved = self.saved(opens_at);
        format!("#{}{}", encode(&saved), self.manner().concat())
    }

    /// The current view; none if the run has no tree.
    pub(super) fn view_now(&self) -> Option<View> {
        let chosen = self.pane.trees.view.unwrap_or(View::Tree);
        // Half a window has no room for a tree.
        self.pane.shown.tree.as_ref().filter(|_| self.beside.is_none()).map(|_| chosen)
    }

    /// The current options for drawing a tree.
    pub(super) fn tree_look(&self) -> TreeLook {
        self.pane.trees.look(self.pane.window.tree_of, self.pane.size)
    }

    /// The tree, if it is the current view.
    pub(super) fn tree(&self) -> Option<TreeProps> {
        let actor = match self.pane.selection {
            Some(Selection::Actor(id)) => Some(id),
            Some(Selection::Link(..) | Selection::Packet(_)) | None => None,
        };
        let view = self.pane.shown.tree.clone().filter(|_| self.view_now() == Some(View::Tree));
        view.map(|view| TreeProps {
            frame: self.pane.shown.settled.clone(),
            view,
            node: self.pane.trees.node,
            actor,
            of: self.pane.window.tree_of,
            folding: self.pane.trees.folding,
            intent: self.intent.clone(),
        })
    }

    pub(super) fn turn_view(&mut self) {
        match self.view_now() {
            Some(View::Tree) => self.pane.trees.view = Some(View::Cluster),
            Some(View::Cluster) => self.pane.trees.view = Some(View::Tree),
            None => {
                let why = AttrValue::Static("This run has no tree to show");
                self.notice = Some(Notice::Said(why));
            }
        }
    }

    pub(super) fn view_as(&mut self, view: View) {
        self.pane.trees.view = Some(view);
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
        if self.tab != Tab::Faults {
            self.tab = Tab::Inspect;
        }
        self.pane.selection = None;
        self.refused = None;
        self.pane.trees.node = Some(node);
        self.refresh_panels();
    }
}
