//! User input about what is selected, shown and explained.

use render::layout::{self, Layout};
use run_format::Arrangement;
use scene::Scene;
use system_api::ThumbnailView;
use view_model::{Interval, Selection, Topic};

use crate::base::Direction;
use crate::ui::slot::Slot;

/// An action that shows or hides a part of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ViewAction {
    Details,
    Faults,
    Settings,
    Inspect,
    Metrics,
    Legend,
    Why,
    Rules,
    Tree,
    Arrange,
    Lecture,
}

/// An input that selects something, or chooses how the run is shown.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ViewIntent {
    Select(Option<Selection>),
    /// Selects a node, and moves the focus to its actions.
    Enter(scene::ActorId),
    /// Selects a server by its index.
    SelectServer(usize),
    /// Selects the next or the previous node.
    SelectAdjacent(Direction),
    /// Selects a node of the tree.
    SelectTreeNode(u64),
    /// Selects a bar of a strip that begins at this time, and seeks to it.
    SelectInterval(Box<LaneInterval>, u64),
    /// Opens the drawer on this tab.
    Tab(Tab),
    /// Scrolls the logs to this first column, or with `None` to the newest.
    ScrollLogs(Option<u64>),
    /// Shows the tree or the logs.
    MainView(MainView),
    /// Shows the cluster, the sequence diagram or both.
    Arrange(Arrangement),
    /// Turns to the rule with this title.
    Rule(&'static str),
    /// Limits the event log to the selected node, or removes that limit.
    ToggleNodeFilter,
    /// Swaps what dragging does with and without Shift.
    SwapDrag,
    /// Closes the report of a violation.
    CloseViolation,
    /// Brings the header into view, in a window that is too low to show it all the time.
    FocusHeader,
}

/// An input for "Why?".
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum WhyIntent {
    /// Seeks to just after a step, and explains it.
    Explain(u64),
    /// Explains an interval of a lane of the active run.
    ExplainInterval(Topic, Interval),
    /// Turns the explanation to another of its subjects, given by its index.
    ExplainSubject(usize),
    /// Shows the run beside a replay without one of the tested causes, given by its index.
    ReplayWithout(usize),
}

/// An interval of a lane of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LaneInterval {
    pub(crate) slot: Slot,
    pub(crate) topic: Topic,
    pub(crate) interval: Interval,
}

/// The main picture of a system that has a tree: the cluster with its logs, or the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MainView {
    Logs,
    Tree,
}

impl MainView {
    /// Lays out a scene as this picture, on a stage of this size.
    pub(crate) fn arrange(self, scene: &Scene, (width, height): (f64, f64)) -> Layout {
        match self {
            Self::Logs => layout::arrange(scene, width, height),
            Self::Tree => layout::tree::arrange(scene, width, height),
        }
    }
}

impl From<ThumbnailView> for MainView {
    fn from(shows: ThumbnailView) -> Self {
        match shows {
            ThumbnailView::Cluster => Self::Logs,
            ThumbnailView::Tree => Self::Tree,
        }
    }
}

impl From<MainView> for ThumbnailView {
    fn from(view: MainView) -> Self {
        match view {
            MainView::Logs => Self::Cluster,
            MainView::Tree => Self::Tree,
        }
    }
}

/// The tabs of the Details drawer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tab {
    Events,
    /// The state of the selection.
    Inspect,
    /// All faults that can be applied.
    Faults,
    /// The quorums, and the contents of each server.
    State,
    /// Charts and totals.
    Metrics,
    /// The scenario's timed faults, commands and captions.
    Script,
    Settings,
    /// The meaning of shapes and marks.
    Legend,
}
