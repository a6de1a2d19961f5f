//! User input as values, and the mapping from key presses to them.

mod deck;
mod key;
mod table;

use catalog::experiment::ExperimentRequest;
use catalog::model_check::ModelCheckRequest;
pub(crate) use deck::{DeckIntent, Edit, Field, NewPause};
use playback::Goal;
use run_format::Arrangement;
use scene::{ActorId, Folding};
use system_api::Shows;
pub(crate) use table::{ACTIONS, Action, HelpSection, Row, row_of};
use view_model::{Flaw, Selection};

use crate::ports::keyboard::{Focus, Press};
use crate::stage::Slot;

/// A user input.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Intent {
    /// An action without parameters, from [`ACTIONS`].
    Do(Action),
    Select(Option<Selection>),
    /// Selects a server by its index.
    SelectServer(usize),
    /// Selects the next or the previous node.
    Neighbour(Turn),
    /// Applies a fault or command. An error is shown as a notice.
    Intervene(String),
    /// Sends a typed command to a client. An error is shown beside the input field.
    Ask(String),
    /// Partitions the nodes with these names from the rest.
    Partition(Vec<String>),
    /// Seeks to a time in microseconds.
    Seek(u64),
    /// Seeks to just after a step.
    AfterStep(u64),
    /// Seeks to just after a step, and explains it.
    Explain(u64),
    /// Plays until an event happens.
    Until(Goal),
    /// Limits the event log to the selected node, or removes that limit.
    StoryOfOne,
    /// Switches to another branch of the run.
    Branch(u32),
    /// Chooses a speed by its index.
    Speed(usize),
    /// Opens the drawer on this tab.
    Tab(Tab),
    /// Scrolls the logs to this first column, or with `None` to the newest.
    LogFrom(Option<u64>),
    /// Shows the tree or the logs.
    View(View),
    /// Shows the cluster, the sequence diagram or both.
    Arrange(Arrangement),
    Diagram(DiagramIntent),
    SaveDiagram(DiagramFile),
    /// Shows the tree of this server, or with `None` the newest tree.
    TreeOf(Option<ActorId>),
    /// Selects a node of the tree.
    TreeNode(u64),
    /// Collapses or expands long lists of siblings in the tree.
    Folding(Folding),
    /// Opens the default run of the system with this name.
    System(String),
    /// Opens a scenario by its index in the gallery.
    Scenario(usize),
    /// Restarts the script with these settings, as keys and values.
    Settings(Vec<(String, String)>),
    /// Opens a link, a fragment or the text of a file.
    Open(String),
    Share(ShareIntent),
    SingleKeys(SingleKeys),
    Pair(PairIntent),
    /// Restarts the script with this bug, or without any.
    InjectBug(Option<&'static Flaw>),
    ModelCheck(Box<ModelCheckRequest>),
    Experiment(Box<ExperimentRequest>),
    /// Changes the text in the scenario editor.
    EditText(String),
    /// Acts on another version of the editor's text.
    DraftVersion(VersionIntent),
    /// Looks up a term in the glossary.
    Word(String),
    /// Filters the gallery or the glossary.
    SetQuery(String),
    Deck(DeckIntent),
    /// Dismisses the notice.
    Dismiss,
    /// Closes the report of a violation.
    CloseViolation,
}

/// An input in the share dialog.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ShareIntent {
    Title(String),
    Note(String),
    OpenAtPlayhead(bool),
    IncludeLogs(bool),
}

/// An input about another version of a draft, which is identified by its text.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum VersionIntent {
    /// Continues with this version, and keeps the current one.
    Switch(yew::AttrValue),
    Discard(yew::AttrValue),
}

impl Intent {
    /// Whether this is a toggle or a repeatable step, after which its menu stays open.
    pub(crate) const fn keeps_menu_open(&self) -> bool {
        matches!(
            self,
            Self::Speed(_)
                | Self::Pair(PairIntent::ToBoth(_))
                | Self::Do(
                    Action::PausePoints
                        | Action::Theme
                        | Action::NextMeaningful
                        | Action::PreviousMeaningful
                )
        )
    }
}

/// An input in a sequence diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum DiagramIntent {
    /// Seeks to the event at this point of the drawing.
    Click((f64, f64)),
    /// Opens the menu of the message at a point of the drawing, at a position in the window.
    MenuAt((f64, f64), (f64, f64)),
    /// Opens the menu of the selected message.
    Menu,
    /// Seeks to the selected event.
    Go,
    /// Selects the next or the previous event.
    Neighbour(Turn),
    /// Scrolls into the past by this many pixels.
    Pan(f64),
    /// Zooms by this factor.
    Zoom(f64),
    /// Toggles an option of the filter.
    Toggle(DiagramOption),
}

/// An option of a sequence diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DiagramOption {
    /// Arrows for heartbeats.
    Heartbeats,
    /// A true time scale.
    TrueScale,
    /// The lane of a node.
    Node(ActorId),
    /// The arrows of a kind of message.
    Kind(&'static str),
    /// Only the messages of the request that begins at this step.
    Request(u64),
}

/// An export format for a sequence diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DiagramFile {
    Text(sequence_diagram::Format),
    Png,
}

/// An input about a comparison.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PairIntent {
    /// Puts another run beside this one.
    Compare(Rival),
    /// Plays both runs with many seeds.
    Seeds,
    /// Sets whether faults and commands apply to both runs.
    ToBoth(bool),
    /// Makes the run in this slot active.
    TurnTo(Slot),
}

/// How the second run of a comparison differs from the first.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Rival {
    /// It uses the system with this name.
    System(String),
    /// It uses these settings, as keys and values.
    Settings(Vec<(String, String)>),
}

/// Whether shortcuts of a single character are enabled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SingleKeys {
    On,
    /// Shortcuts with Ctrl, the arrows, Space and Escape still work.
    Off,
}

/// The direction of a move in a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    On,
    Back,
}

/// The key table of a system that has both logs and a tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum View {
    Logs,
    Tree,
}

impl From<Shows> for View {
    fn from(shows: Shows) -> Self {
        match shows {
            Shows::Cluster => Self::Logs,
            Shows::Tree => Self::Tree,
        }
    }
}

/// The tabs of the Details drawer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tab {
    /// The event log.
    Events,
    /// The state of the selection.
    Inspect,
    /// The events that can happen next, if the clock is stopped.
    Inbox,
    /// All faults that can be applied.
    Faults,
    /// The quorums, and the contents of each server.
    State,
    /// Charts and totals.
    Metrics,
    /// The script of the run.
    Plan,
    /// The settings of the run.
    Settings,
    /// The meaning of shapes and marks.
    Legend,
}

/// The intent of a key press, if it has one.
pub(crate) fn from_key_press(press: &Press, single_keys: SingleKeys) -> Option<Intent> {
    if press.focus == Focus::Stage && !press.control && !press.alt {
        match press.key.as_str() {
            "ArrowDown" => return Some(Intent::Neighbour(Turn::On)),
            "ArrowUp" => return Some(Intent::Neighbour(Turn::Back)),
            _ => {}
        }
    }
    if let Some(server) = server_index(press).filter(|_| single_keys == SingleKeys::On) {
        return Some(Intent::SelectServer(server));
    }
    let (row, key) = ACTIONS
        .iter()
        .find_map(|row| row.keys.iter().find(|key| key.matches(press)).map(|key| (row, key)))?;
    let is_ignored = (press.repeat && !row.repeats)
        || (key.is_single_character() && single_keys == SingleKeys::Off);
    if is_ignored || is_used_by_element(press) { None } else { Some(Intent::Do(row.action)) }
}

/// In a deck, the keys of presentation programs and remotes replace three keys of the page.
pub(crate) fn in_deck(intent: Intent) -> Intent {
    let replacements = [
        (Action::PausePoints, Action::Blank),
        (Action::Compare, Action::Overview),
        (Action::Experiments, Action::QrCode),
    ];
    let replacement = replacements.into_iter().find(|(default, _)| intent == Intent::Do(*default));
    replacement.map_or(intent, |(_, action)| Intent::Do(action))
}

fn server_index(press: &Press) -> Option<usize> {
    if press.control || press.alt || press.focus == Focus::Field {
        return None;
    }
    let digit = press.key.parse::<usize>().ok()?;
    (1..=9).contains(&digit).then(|| digit - 1)
}

/// Whether the focused element handles this key itself.
fn is_used_by_element(press: &Press) -> bool {
    match press.focus {
        Focus::Field => press.key != "Escape",
        Focus::Button => press.key == " ",
        Focus::Tab | Focus::Choice => {
            matches!(press.key.as_str(), " " | "ArrowLeft" | "ArrowRight" | "Home" | "End")
        }
        Focus::Scroller => matches!(press.key.as_str(), "ArrowLeft" | "ArrowRight"),
        Focus::Stage | Focus::Page => false,
    }
}

#[cfg(test)]
mod tests;
