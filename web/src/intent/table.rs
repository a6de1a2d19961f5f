//! The table of all actions: buttons take their titles from it, the keyboard its keys, the help dialog its text.

use std::fmt::Write;

use super::key::{Key, control, control_shift, key, shift};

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
    Continue,
    NextScenario,
    Introduction,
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
    ResetDraft,
    Glossary,
    Bugs,
    ModelCheck,
    StopModelCheck,
    OpenCounterexample,
    Settings,
    Compare,
    Experiments,
    StopExperiment,
    OtherRun,
    Alone,
    CopyTable,
    Share,
    CopyLink,
    SaveFile,
    SavePng,
    SaveSvg,
    OpenFile,
    Details,
    Inspect,
    Metrics,
    Legend,
    Tree,
    Arrange,
    Why,
    Theme,
    Lecture,
    FullScreen,
    Help,
    Leave,
    StartPresenting,
    Blank,
    Overview,
    NextSlide,
    Speaker,
    QrCode,
    Print,
    AddPause,
    AddToDeck,
    DeckEditor,
    PresentDraft,
    CopyDeckLink,
    SaveDeck,
    DeckAsText,
    EditOpenDeck,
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
    /// Presenting and authoring.
    Decks,
}

impl Area {
    /// In the order of the help.
    pub(crate) const ALL: [Self; 5] =
        [Self::Time, Self::Faults, Self::Run, Self::Page, Self::Decks];

    /// Its heading.
    pub(crate) fn title(self) -> &'static str {
        match self {
            Self::Time => "Playback",
            Self::Faults => "Faults",
            Self::Run => "Run",
            Self::Page => "View",
            Self::Decks => "Decks",
        }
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
pub(crate) static INTENTS: [Row; 80] = [
    row(Action::PlayPause, "play", "Play", "Play or pause", &[key(" ")]).of(Area::Time),
    row(Action::Forward, "forward", "Step forward", "Step one event forward", &[key("ArrowRight")]).of(Area::Time).repeating(),
    row(Action::Back, "back", "Step back", "Step one event back", &[key("ArrowLeft")]).of(Area::Time).repeating(),
    row(Action::NextMeaningful, "next", "Next key event", "Go to the next election, commit, fault or reply", &[shift("ArrowRight")]).of(Area::Time).repeating(),
    row(Action::PreviousMeaningful, "previous", "Previous key event", "Go to the previous election, commit, fault or reply", &[shift("ArrowLeft")]).of(Area::Time).repeating(),
    row(Action::First, "first", "Go to start", "Go to the start of the run", &[key("Home")]).of(Area::Time),
    row(Action::Last, "last", "Go to end", "Go to the latest moment played", &[key("End")]).of(Area::Time),
    row(Action::NextPausePoint, "next-pause-point", "Next pause point", "Play to the next pause point; press again to skip ahead", &[key("PageDown")]).of(Area::Time),
    row(Action::PreviousPausePoint, "previous-pause-point", "Previous pause point", "Go back to the previous pause point", &[key("PageUp")]).of(Area::Time),
    row(Action::PausePoints, "pause-points", "Stop at pause points", "Stop at pause points, or play through them", &[key("b")]).of(Area::Time),
    row(Action::Continue, "continue", "Continue", "Play to the next pause point", &[]).of(Area::Time),
    row(Action::NextScenario, "next-scenario", "Next scenario", "Open the next scenario of this system", &[]).of(Area::Time),
    row(Action::Introduction, "introduction", "Start the introduction", "Learn how this system works, one idea at a time", &[]).of(Area::Time),
    row(Action::Until, "until", "Play until…", "Play until a chosen event", &[key("u")]).of(Area::Time),
    row(Action::Network, "network", "Schedule manually", "Restart with the clock stopped and choose each event, or start the clock again", &[key("y")]).of(Area::Time),
    row(Action::Crash, "crash", "Crash", "Crash or restart the selected node, or the leader", &[key("x")]).of(Area::Faults),
    row(Action::Cut, "cut", "Isolate", "Isolate the selected node, or reconnect it", &[key("p")]).of(Area::Faults),
    row(Action::Slow, "slow", "Slow", "Multiply the selected node's network latency by ten, or restore it", &[key("s")]).of(Area::Faults),
    row(Action::PauseNode, "pause-node", "Pause node", "Pause or resume the selected node's process", &[key("z")]).of(Area::Faults),
    row(Action::JumpClock, "jump-clock", "Jump clock", "Move the selected node's wall clock forward, in a system that reads it", &[key("k")]).of(Area::Faults),
    row(Action::Faults, "faults", "All faults…", "List all faults", &[key("m")]).of(Area::Faults),
    row(Action::Menu, "menu", "Menu", "Open the context menu of the selection", &[key("ContextMenu"), shift("F10")]).of(Area::Faults),
    row(Action::HealAll, "heal-all", "Heal all", "Heal all faults and restart crashed nodes", &[key("h")]).of(Area::Faults),
    row(Action::Undo, "undo", "Undo", "Undo your last fault or command", &[control("z")]).of(Area::Faults).repeating(),
    row(Action::Redo, "redo", "Redo", "Redo it", &[control_shift("z"), control("y")]).of(Area::Faults).repeating(),
    row(Action::BackToPlan, "back-to-plan", "Back to the plan", "Undo all your changes and return to where you left the scenario", &[key("j")]).of(Area::Faults),
    row(Action::Reset, "reset", "Restart", "Restart this run without your faults and commands", &[]).of(Area::Run),
    row(Action::NewSeed, "new-seed", "Restart with a new seed", "Restart with a new random seed", &[key("n")]).of(Area::Run),
    row(Action::EarlierRun, "earlier-run", "Reopen the previous run", "Return to the run that this one replaced", &[]).of(Area::Run),
    row(Action::System, "system", "System", "Choose a system", &[key("a")]).of(Area::Run),
    row(Action::Gallery, "gallery", "Learn", "Browse lessons and scenarios", &[key("g")]).of(Area::Run),
    row(Action::Editor, "editor", "Edit scenario", "Edit this run as a TOML file", &[key("e")]).of(Area::Run),
    row(Action::Apply, "apply", "Run this scenario", "Open the editor's text as a run", &[]).of(Area::Run),
    row(Action::Record, "record", "Record my actions", "Turn your faults and commands into a scenario", &[]).of(Area::Run),
    row(Action::ResetDraft, "retell", "Load the current run", "Replace the editor's text with the current run", &[]).of(Area::Run),
    row(Action::Bugs, "rules", "Inject a bug", "Disable one rule of the protocol to see why it is needed", &[key("r")]).of(Area::Run),
    row(Action::ModelCheck, "seek", "Model check", "Search the states of a small cluster for an invariant violation", &[key("v")]).of(Area::Run),
    row(Action::StopModelCheck, "stop-seek", "Stop", "Stop the model check", &[]).of(Area::Run),
    row(Action::OpenCounterexample, "open-found", "Open the counterexample", "Step through the counterexample, with captions", &[]).of(Area::Run),
    row(Action::Settings, "settings", "Settings", "Change cluster size, timeouts, network and seed", &[key(",")]).of(Area::Run),
    row(Action::Compare, "compare", "Compare", "Compare this run with another system, setting, bug or seed", &[key("o")]).of(Area::Run),
    row(Action::Experiments, "experiments", "Experiments", "Measure cluster sizes or timeouts over many runs", &[key("q")]).of(Area::Run),
    row(Action::StopExperiment, "stop-trying", "Stop", "Stop the experiment and keep its results", &[]).of(Area::Run),
    row(Action::OtherRun, "other-run", "Select the other run", "In a comparison, select the other run", &[shift("o")]).of(Area::Run),
    row(Action::Alone, "alone", "End the comparison", "Keep only the selected run", &[]).of(Area::Run),
    row(Action::CopyTable, "copy-table", "Copy metrics as a table", "Copy the metrics of both runs for a spreadsheet", &[]).of(Area::Run),
    row(Action::Share, "share", "Share", "Share this run as a link, file or image", &[key("l")]).of(Area::Run),
    row(Action::CopyLink, "copy", "Copy link", "Copy the link to this run", &[]).of(Area::Run),
    row(Action::SaveFile, "save", "Save as file", "Save this run as a TOML file", &[control("s")]).of(Area::Run),
    row(Action::SavePng, "save-png", "Save PNG", "Save the picture with its caption as PNG", &[]).of(Area::Run),
    row(Action::SaveSvg, "save-svg", "Save SVG", "Save the picture with its caption as SVG", &[]).of(Area::Run),
    row(Action::OpenFile, "open", "Open file…", "Open a run or a deck from a file", &[control("o")]).of(Area::Run),
    row(Action::Details, "details", "Details", "Show or hide the event log, inspector, metrics, plan and settings", &[key("i")]),
    row(Action::Inspect, "inspect", "Inspect", "Show the full state of the selection", &[]),
    row(Action::Metrics, "metrics", "Metrics", "Show charts of this run's metrics", &[]),
    row(Action::Legend, "legend", "Legend", "Explain the shapes and marks of the picture", &[]),
    row(Action::Tree, "tree", "Tree", "Switch between the tree and the logs", &[key("t")]),
    row(Action::Arrange, "arrange", "Switch view", "Switch between the cluster, the sequence diagram and both", &[shift("t")]),
    row(Action::Why, "why", "Why?", "Explain the last event, and what waiting nodes need", &[shift("w")]),
    row(Action::Theme, "theme", "Switch theme", "Switch between light, dark and projector themes", &[key("d")]),
    row(Action::Lecture, "lecture", "Present", "Enter or leave the lecture view", &[key("c")]),
    row(Action::FullScreen, "full-screen", "Full screen", "Enter or leave full screen", &[key("f")]),
    row(Action::Glossary, "words", "Glossary", "Look up technical terms", &[key("w")]),
    row(Action::Help, "help", "Keyboard shortcuts", "List all keys", &[key("?")]),
    row(Action::Leave, "leave", "Leave", "Close a menu, clear the selection, or close Details", &[key("Escape")]),
    row(Action::StartPresenting, "start-presenting", "Start presenting", "In the lecture view or a deck, go to full screen", &[key("F5"), shift("F5")]).of(Area::Decks),
    row(Action::Blank, "blank", "Blank the screen", "In the lecture view or a deck, blank the screen; in a deck also B", &[key(".")]).of(Area::Decks),
    row(Action::Overview, "overview", "Overview", "Show all slides; in a deck also O", &[shift("g")]).of(Area::Decks),
    row(Action::NextSlide, "next-slide", "Next slide", "Go to the next slide", &[]).of(Area::Decks),
    row(Action::Speaker, "speaker", "Speaker window", "Open a window with notes, the answer, the next step and a clock", &[shift("s")]).of(Area::Decks),
    row(Action::QrCode, "qr-code", "QR code", "Show a QR code of this moment; in a deck also Q", &[shift("q")]).of(Area::Decks),
    row(Action::Print, "print", "Print handout", "Print the picture and caption of each pause point", &[]).of(Area::Decks),
    row(Action::AddPause, "add-pause", "Add a pause here", "Add a caption, or a question and its answer, at this moment", &[shift("p")]).of(Area::Decks),
    row(Action::AddToDeck, "add-to-deck", "Add to deck", "Add the open run to your deck", &[shift("a")]).of(Area::Decks),
    row(Action::DeckEditor, "deck-editor", "Your deck", "Order, edit and share the slides of your deck", &[shift("e")]).of(Area::Decks),
    row(Action::PresentDraft, "present-draft", "Present", "Present your deck from its first slide", &[]).of(Area::Decks),
    row(Action::CopyDeckLink, "copy-deck", "Copy link", "Copy the link to the deck", &[]).of(Area::Decks),
    row(Action::SaveDeck, "save-deck", "Save as file", "Save the deck as a TOML file", &[]).of(Area::Decks),
    row(Action::DeckAsText, "deck-as-text", "Edit as TOML", "Open the deck in the text editor", &[]).of(Area::Decks),
    row(Action::EditOpenDeck, "edit-deck", "Edit a copy", "Replace your deck with a copy of this one; Undo brings yours back", &[]).of(Area::Decks),
];

/// The row of an action.
pub(crate) fn row_of(action: Action) -> &'static Row {
    INTENTS.iter().find(|row| row.action == action).expect("every action has its row")
}
