//! What the user can ask for, and which key press asks for what.

mod deck;
mod key;
mod table;

pub(crate) use deck::{DeckIntent, Edit, Field, NewPause};
use playback::Goal;
use run_format::Arrangement;
use scene::{ActorId, Folding};
use system_api::Shows;
pub(crate) use table::{Action, Area, INTENTS, Row, row_of};
use view_model::{Flaw, Selection};

use crate::ports::keyboard::{Focus, Press};
use crate::stage::Slot;

/// A request of the user.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Intent {
    /// An action of the table.
    Do(Action),
    /// Selects something, or nothing.
    Select(Option<Selection>),
    /// Selects a server by its place in the ring, counted from 0.
    SelectServer(usize),
    /// Selects the next or the previous thing on the stage.
    Neighbour(Turn),
    /// Applies a fault or command to the run.
    Intervene(String),
    /// Sends a client a command that the user typed.
    Ask(String),
    /// Cuts the actors of these names off from the rest.
    Partition(Vec<String>),
    /// Goes to a time.
    Seek(u64),
    /// Goes to right after a step.
    AfterStep(u64),
    /// Goes to right after a step, and explains it.
    Explain(u64),
    /// Plays until something happens.
    Until(Goal),
    /// Tell only what the selected node did, or everything again.
    StoryOfOne,
    /// Switches to another branch of the run.
    Branch(u32),
    /// Chooses a speed by its place in the list.
    Speed(usize),
    /// Opens the drawer on this tab.
    Tab(Tab),
    /// Moves the log window: its first column, or none for the newest.
    LogFrom(Option<u64>),
    /// Shows the tree or the logs.
    View(View),
    /// Shows the cluster, the sequence diagram or both.
    Arrange(Arrangement),
    /// Something in the sequence diagram.
    Diagram(DiagramIntent),
    /// Saves the sequence diagram as a file.
    SaveDiagram(DiagramFile),
    /// Shows the tree of this server, or the newest one if none.
    TreeOf(Option<ActorId>),
    /// Selects a node of the tree.
    TreeNode(u64),
    /// Folds long lists of siblings in the tree, or none.
    Folding(Folding),
    /// Opens the first run of the system of this name.
    System(String),
    /// Opens a scenario by its place in the gallery.
    Scenario(usize),
    /// A new run of the same script with these settings: key and value.
    Settings(Vec<(String, String)>),
    /// Opens a text: a link, a fragment or a file.
    Open(String),
    /// Shares this very moment, or the run from its start.
    ShareMoment(bool),
    /// Shares the run under this title, with this note.
    ShareWords(String, String),
    /// Puts the logs into the pictures that are saved, or leaves them out.
    PictureLogs(bool),
    /// Switches keys of a single character on or off.
    Keys(SingleKeys),
    /// Something about a comparison.
    Pair(PairIntent),
    /// Restarts the script with this rule switched off, or with every rule on.
    InjectBug(Option<&'static Flaw>),
    /// Starts a model check. The request has the format of `catalog::ModelCheck`.
    ModelCheck(String),
    /// Starts an experiment. The request has the format of `catalog::experiment::Experiment`.
    Experiment(String),
    /// Changes the text in the editor.
    Draft(String),
    /// Acts on another version of the editor's text.
    DraftVersion(VersionIntent),
    /// Looks a word up.
    Word(String),
    /// Filters the glossary.
    Filter(String),
    /// Something about a deck.
    Deck(DeckIntent),
    /// Dismisses a notice.
    Dismiss,
    /// Closes the report of a violation.
    CloseViolation,
}

/// A request about another version of a draft, which is given by its text.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum VersionIntent {
    /// Edits it in place of the current one, which is kept.
    Switch(yew::AttrValue),
    Discard(yew::AttrValue),
}

impl Intent {
    /// Is it a switch or a repeatable step, after which its menu stays open?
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

/// A request of the user in a sequence diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum DiagramIntent {
    /// Goes to the event at this point of the drawing.
    Click((f64, f64)),
    /// Opens the menu of the message at this point of the drawing, at this point of the window.
    MenuAt((f64, f64), (f64, f64)),
    /// Opens the menu of the selected message.
    Menu,
    /// Goes to the selected event.
    Go,
    /// Selects the next or the previous event.
    Neighbour(Turn),
    /// Scrolls into the past by this many pixels.
    Pan(f64),
    /// Zooms by this factor.
    Zoom(f64),
    /// Switches an option of the filter.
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

/// A kind of file for a sequence diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DiagramFile {
    /// A text in this format.
    Text(sequence_diagram::Format),
    /// A PNG image.
    Png,
}

/// A request of the user about a comparison.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PairIntent {
    /// Puts another run beside this one.
    Compare(Rival),
    /// Plays both runs with many seeds.
    Seeds,
    /// Do faults and commands go to both runs?
    ToBoth(bool),
    /// Lets panels and keys act on the run on this stage.
    TurnTo(Slot),
}

/// What a run is compared with.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Rival {
    /// The same in the system of this name.
    System(String),
    /// The same with these settings, as key and value.
    Settings(Vec<(String, String)>),
}

/// Are keys of a single character switched on?
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SingleKeys {
    /// They act.
    On,
    /// They do nothing; keys with Ctrl, arrows, Space and Escape still act.
    Off,
}

/// The direction of a move in a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    /// To the next one.
    On,
    /// To the one before.
    Back,
}

/// The key table of a system that has both logs and a tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum View {
    /// The logs of the servers.
    Logs,
    /// The tree.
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
    /// The events so far, as sentences.
    Events,
    /// The selected thing.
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

/// The request that a key press stands for, if any.
pub(crate) fn of_press(press: &Press, single_keys: SingleKeys) -> Option<Intent> {
    if press.focus == Focus::Stage && !press.control && !press.alt {
        match press.key.as_str() {
            "ArrowDown" => return Some(Intent::Neighbour(Turn::On)),
            "ArrowUp" => return Some(Intent::Neighbour(Turn::Back)),
            _ => {}
        }
    }
    if let Some(server) = server_of(press).filter(|_| single_keys == SingleKeys::On) {
        return Some(Intent::SelectServer(server));
    }
    let (row, key) = INTENTS
        .iter()
        .find_map(|row| row.keys.iter().find(|key| key.fits(press)).map(|key| (row, key)))?;
    let refused =
        (press.repeat && !row.repeats) || (key.is_single() && single_keys == SingleKeys::Off);
    if refused || is_taken(press) { None } else { Some(Intent::Do(row.action)) }
}

/// In a deck, the keys of presentation programs and remotes replace three keys of the page.
pub(crate) fn in_deck(intent: Intent) -> Intent {
    let replaced = [
        (Action::PausePoints, Action::Blank),
        (Action::Compare, Action::Overview),
        (Action::Experiments, Action::QrCode),
    ];
    let found = replaced.into_iter().find(|(usual, _)| intent == Intent::Do(*usual));
    found.map_or(intent, |(_, action)| Intent::Do(action))
}

fn server_of(press: &Press) -> Option<usize> {
    if press.control || press.alt || press.focus == Focus::Field {
        return None;
    }
    let digit = press.key.parse::<usize>().ok()?;
    (1..=9).contains(&digit).then(|| digit - 1)
}

/// Does the element that has the focus use this key itself?
fn is_taken(press: &Press) -> bool {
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
