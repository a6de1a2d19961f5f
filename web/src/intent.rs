//! The table of all actions: buttons take their titles from it, the keyboard its keys, the help dialog its text.

use std::fmt::Write;

use lab::{Flaw, Goal, Selection};
use scene::{ActorId, Folding};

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
    /// Plays until something happens.
    Until(Goal),
    /// Tell only what the selected node did, or everything again.
    StoryOfOne,
    /// Switches to another branch of the run.
    Branch(u32),
    /// Chooses a speed by its place in the list.
    Speed(usize),
    /// Shows a tab of the side panel.
    Tab(Tab),
    /// Moves the log window: its first column, or none for the newest.
    LogFrom(Option<u64>),
    /// Shows the tree or the servers.
    View(View),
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
    Break(Option<&'static Flaw>),
    /// Starts a model check. The request has the format of `catalog::ModelCheck`.
    Search(String),
    /// Starts an experiment. The request has the format of `catalog::experiment::Experiment`.
    Try(String),
    /// Changes the text in the editor.
    Draft(String),
    /// Looks a word up.
    Word(String),
    /// Filters the glossary.
    Filter(String),
    /// Dismisses a notice.
    Dismiss,
    /// Does not offer the introduction again.
    Welcomed,
}

/// A request of the user about a comparison.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PairIntent {
    /// Puts another run beside this one.
    Compare(Rival),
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

/// The views of a run with a tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum View {
    /// Servers and clients.
    Cluster,
    /// The tree.
    Tree,
}

/// The tabs of the side panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tab {
    /// The events so far, as sentences.
    Story,
    /// The selected thing.
    Inspect,
    /// The events that can happen next, if the clock is stopped.
    Inbox,
    /// All faults that can be applied.
    Faults,
    /// The quorums, and the contents of each server.
    State,
    /// The script of the run.
    Script,
}

/// The actions of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Action {
    PlayPause,
    Forward,
    Back,
    NextMeaningful,
    PreviousMeaningful,
    First,
    Last,
    NextPausePoint,
    PreviousPausePoint,
    PausePoints,
    Reveal,
    NextScenario,
    FirstMinute,
    Until,
    Network,
    Crash,
    Cut,
    Slow,
    PauseNode,
    JumpClock,
    Faults,
    Menu,
    HealAll,
    Undo,
    Redo,
    BackToPlan,
    Reset,
    NewSeed,
    EarlierRun,
    System,
    Gallery,
    Editor,
    Apply,
    Record,
    Retell,
    Words,
    Rules,
    Seek,
    StopSeek,
    OpenFound,
    Settings,
    Compare,
    Experiments,
    StopTrying,
    OtherRun,
    Alone,
    CopyTable,
    Share,
    CopyLink,
    SaveFile,
    SavePng,
    SaveSvg,
    OpenFile,
    Tree,
    Theme,
    Lecture,
    FullScreen,
    Help,
    Leave,
}

/// One row of the table.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Row {
    /// The action.
    pub(crate) action: Action,
    /// Its name in classes and tests.
    pub(crate) id: &'static str,
    /// The text of its button.
    pub(crate) label: &'static str,
    /// The description in the help.
    pub(crate) help: &'static str,
    /// Its keys; empty where it has none.
    pub(crate) keys: &'static [Key],
    /// Its section in the help.
    pub(crate) group: Area,
    /// Does holding the key down repeat it?
    pub(crate) repeats: bool,
}

/// The headings of the help.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Area {
    /// Moving in time.
    Time,
    /// Injecting faults.
    Faults,
    /// The run as a whole.
    Run,
    /// The page.
    Page,
}

impl Area {
    /// In the order of the help.
    pub(crate) const ALL: [Self; 4] = [Self::Time, Self::Faults, Self::Run, Self::Page];

    /// Its heading.
    pub(crate) fn title(self) -> &'static str {
        match self {
            Self::Time => "Time",
            Self::Faults => "Faults",
            Self::Run => "The run",
            Self::Page => "The page",
        }
    }
}

/// A key with its modifiers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Key {
    name: &'static str,
    with: With,
}

/// The modifiers of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum With {
    Nothing,
    Shift,
    Control,
    ControlShift,
}

const fn key(name: &'static str) -> Key {
    Key { name, with: With::Nothing }
}

const fn shift(name: &'static str) -> Key {
    Key { name, with: With::Shift }
}

const fn control(name: &'static str) -> Key {
    Key { name, with: With::Control }
}

const fn control_shift(name: &'static str) -> Key {
    Key { name, with: With::ControlShift }
}

impl Key {
    /// As the help and a button's title show it.
    pub(crate) fn shown(&self) -> String {
        let name = match self.name {
            " " => "Space",
            "ArrowLeft" => "←",
            "ArrowRight" => "→",
            "Escape" => "Esc",
            "ContextMenu" => "Menu",
            name => name,
        };
        let name = if name.len() == 1 { name.to_ascii_uppercase() } else { name.to_owned() };
        match self.with {
            With::Nothing => name,
            With::Shift => format!("Shift+{name}"),
            With::Control => format!("Ctrl+{name}"),
            With::ControlShift => format!("Ctrl+Shift+{name}"),
        }
    }

    /// A single character without Ctrl: WCAG 2.1.4 requires that such keys can be switched off.
    fn is_single(&self) -> bool {
        self.with == With::Nothing && self.name.chars().count() == 1 && self.name != " "
    }

    fn fits(&self, press: &Press) -> bool {
        let with = match (press.control, press.shift) {
            (false, false) => With::Nothing,
            // A sign such as `?` needs Shift on some keyboards and not on others.
            (false, true) if self.is_sign() => With::Nothing,
            (false, true) => With::Shift,
            (true, false) => With::Control,
            (true, true) => With::ControlShift,
        };
        !press.alt && with == self.with && press.key.eq_ignore_ascii_case(self.name)
    }

    fn is_sign(&self) -> bool {
        self.name.len() == 1 && self.name.chars().all(|name| name.is_ascii_punctuation())
    }
}

const fn row(
    action: Action,
    id: &'static str,
    label: &'static str,
    help: &'static str,
    keys: &'static [Key],
) -> Row {
    Row { action, id, label, help, keys, group: Area::Page, repeats: false }
}

impl Row {
    const fn of(self, group: Area) -> Self {
        Self { group, ..self }
    }

    const fn repeating(self) -> Self {
        Self { repeats: true, ..self }
    }

    /// The tooltip of the button: the help and the keys.
    pub(crate) fn title(&self) -> String {
        let mut title = self.help.to_owned();
        for (place, key) in self.keys.iter().enumerate() {
            let before = if place == 0 { " (" } else { ", " };
            write!(title, "{before}{}", key.shown()).expect("a text takes more text");
        }
        if !self.keys.is_empty() {
            title.push(')');
        }
        title
    }
}

/// All actions, in the order of the help.
#[rustfmt::skip]
pub(crate) static INTENTS: [Row; 59] = [
    row(Action::PlayPause, "play", "Play", "Plays or pauses", &[key(" ")]).of(Area::Time),
    row(Action::Forward, "forward", "Forward", "One event forward", &[key("ArrowRight")]).of(Area::Time).repeating(),
    row(Action::Back, "back", "Back", "One event back", &[key("ArrowLeft")]).of(Area::Time).repeating(),
    row(Action::NextMeaningful, "next", "Next", "To the next election, commit, fault or answer", &[shift("ArrowRight")]).of(Area::Time).repeating(),
    row(Action::PreviousMeaningful, "previous", "Previous", "To the previous election, commit, fault or answer", &[shift("ArrowLeft")]).of(Area::Time).repeating(),
    row(Action::First, "first", "Start", "To the start of the run", &[key("Home")]).of(Area::Time),
    row(Action::Last, "last", "End", "To the furthest moment played", &[key("End")]).of(Area::Time),
    row(Action::NextPausePoint, "next-beat", "Next pause", "Plays to the next pause point of the scenario; pressed again, it jumps there", &[key("PageDown")]).of(Area::Time),
    row(Action::PreviousPausePoint, "previous-beat", "Previous pause", "Goes back to the pause point before", &[key("PageUp")]).of(Area::Time),
    row(Action::PausePoints, "pause-at-beats", "Stop at pause points", "Pauses at each pause point, or plays through", &[key("b")]).of(Area::Time),
    row(Action::Reveal, "reveal", "Show what happens", "Plays on from a question to the next pause point: the run is the answer", &[]).of(Area::Time),
    row(Action::NextScenario, "next-scenario", "Next scenario", "Opens the scenario that follows in the gallery", &[]).of(Area::Time),
    row(Action::FirstMinute, "first-minute", "The first minute", "Shows what this system is for, one idea at a time", &[]).of(Area::Time),
    row(Action::Until, "until", "Until…", "Plays until something happens", &[key("u")]).of(Area::Time),
    row(Action::Network, "network", "Schedule by hand", "Restarts this run with its clock stopped, or running again: you choose the next delivery", &[key("y")]).of(Area::Time),
    row(Action::Crash, "crash", "Crash", "Crashes or restarts the selected server, or the leader", &[key("x")]).of(Area::Faults),
    row(Action::Cut, "cut", "Cut", "Cuts the selected server off, or heals it", &[key("p")]).of(Area::Faults),
    row(Action::Slow, "slow", "Slow", "Makes the selected server's links ten times slower, or normal again", &[key("s")]).of(Area::Faults),
    row(Action::PauseNode, "pause-node", "Pause node", "Pauses or resumes the process of the selected node", &[key("z")]).of(Area::Faults),
    row(Action::JumpClock, "jump-clock", "Jump clock", "Moves the wall clock of the selected node forward, in a system that reads it", &[key("k")]).of(Area::Faults),
    row(Action::Faults, "faults", "Faults", "Shows every fault", &[key("m")]).of(Area::Faults),
    row(Action::Menu, "menu", "Menu", "Shows what can be done to the selected thing", &[key("ContextMenu"), shift("F10")]).of(Area::Faults),
    row(Action::HealAll, "heal-all", "Heal all", "Heals and restarts everything", &[key("h")]).of(Area::Faults),
    row(Action::Undo, "undo", "Undo", "Takes back the last thing you did to the run", &[control("z")]).of(Area::Faults).repeating(),
    row(Action::Redo, "redo", "Redo", "Does it again", &[control_shift("z"), control("y")]).of(Area::Faults).repeating(),
    row(Action::BackToPlan, "back-to-plan", "Back to the plan", "Takes back everything you did to this run, and goes to where you left its script", &[key("j")]).of(Area::Faults),
    row(Action::Reset, "reset", "Reset", "Starts this run anew, without what you did to it", &[]).of(Area::Run),
    row(Action::NewSeed, "new-seed", "Another seed", "Starts this run anew with other chance", &[key("n")]).of(Area::Run),
    row(Action::EarlierRun, "earlier-run", "Earlier run", "Returns to the run that was replaced", &[]).of(Area::Run),
    row(Action::System, "system", "System", "Goes to the list of systems", &[key("a")]).of(Area::Run),
    row(Action::Gallery, "gallery", "Gallery", "Shows the scenarios of every system", &[key("g")]).of(Area::Run),
    row(Action::Editor, "editor", "Editor", "Shows this run as a text, to be changed", &[key("e")]).of(Area::Run),
    row(Action::Apply, "apply", "Open as a run", "Opens the text of the editor as a run", &[]).of(Area::Run),
    row(Action::Record, "record", "Make a scenario of what I just did", "Fills the editor with a scenario that does what you did by hand", &[]).of(Area::Run),
    row(Action::Retell, "retell", "This run again", "Fills the editor with this run", &[]).of(Area::Run),
    row(Action::Rules, "rules", "Inject a bug", "Shows the rules that can be switched off, and what each of them prevents", &[key("r")]).of(Area::Run),
    row(Action::Seek, "seek", "Model check", "Searches every state of a small cluster for a broken promise", &[key("v")]).of(Area::Run),
    row(Action::StopSeek, "stop-seek", "Stop", "Ends the search", &[]).of(Area::Run),
    row(Action::OpenFound, "open-found", "Open the run", "Opens the run that the search has found, step by step with captions", &[]).of(Area::Run),
    row(Action::Settings, "settings", "Settings", "Shows servers, timers, network and seed", &[key(",")]).of(Area::Run),
    row(Action::Compare, "compare", "Compare", "Puts another run beside this one: another system, another setting, a bug, another seed", &[key("o")]).of(Area::Run),
    row(Action::Experiments, "experiments", "Experiments", "Answers a question with many runs: how many servers, which timeouts", &[key("q")]).of(Area::Run),
    row(Action::StopTrying, "stop-trying", "Stop", "Ends the experiment; its table stays", &[]).of(Area::Run),
    row(Action::OtherRun, "other-run", "The other run", "In a comparison, panels and keys act on the other run", &[shift("o")]).of(Area::Run),
    row(Action::Alone, "alone", "End the comparison", "Shows the chosen run alone", &[]).of(Area::Run),
    row(Action::CopyTable, "copy-table", "Copy as table", "Copies the numbers of both runs, for a spreadsheet or a document", &[]).of(Area::Run),
    row(Action::Share, "share", "Share", "Shows a link to this very run", &[key("l")]).of(Area::Run),
    row(Action::CopyLink, "copy", "Copy link", "Copies the link to this very run", &[]).of(Area::Run),
    row(Action::SaveFile, "save", "Save as file", "Saves this run as a readable file", &[control("s")]).of(Area::Run),
    row(Action::SavePng, "save-png", "Picture (PNG)", "Saves the stage as it stands, with its sentence and its time", &[]).of(Area::Run),
    row(Action::SaveSvg, "save-svg", "Picture (SVG)", "Saves the same as a drawing that stays sharp at any size", &[]).of(Area::Run),
    row(Action::OpenFile, "open", "Open file…", "Opens a run from a file", &[control("o")]).of(Area::Run),
    row(Action::Tree, "tree", "Tree", "Shows the tree in place of the servers, or the servers again", &[key("t")]),
    row(Action::Theme, "theme", "Theme", "Switches between light, dark and projector", &[key("d")]),
    row(Action::Lecture, "lecture", "Lecture view", "Fills the window with the stage, in letters that a whole room can read, or shows everything again", &[key("c")]),
    row(Action::FullScreen, "full-screen", "Full screen", "Fills the whole screen, or leaves it", &[key("f")]),
    row(Action::Words, "words", "Glossary", "Shows what the technical words mean, and who says so", &[key("w")]),
    row(Action::Help, "help", "Help", "Shows what each key does", &[key("?")]),
    row(Action::Leave, "leave", "Leave", "Closes what is open, then the selection", &[key("Escape")]),
];

/// The row of an action.
pub(crate) fn row_of(action: Action) -> &'static Row {
    INTENTS.iter().find(|row| row.action == action).expect("every action has its row")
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
