//! The table of all actions: their labels, descriptions and keys.

use super::action::Action;
use super::comparison::ComparisonAction;
use super::dialog::{DialogAction, ExportAction, ToolAction};
use super::fault::FaultAction;
use super::key::{Key, control, control_shift, key, shift};
use super::page::PageAction;
use super::playback::{PlaybackAction, QuestionAction};
use super::run::RunAction;
use super::view::ViewAction;

/// One row of the table.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ActionInfo {
    pub(crate) action: Action,
    /// The name in element ids and browser tests. It is a stored name, which never changes.
    pub(crate) id: &'static str,
    /// The button text.
    pub(crate) label: &'static str,
    /// The description in the help.
    pub(crate) help: &'static str,
    pub(crate) keys: &'static [Key],
    pub(crate) section: HelpSection,
    /// Whether holding the key down repeats the action.
    pub(crate) repeats: bool,
}

/// The sections of the help.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HelpSection {
    Playback,
    Faults,
    Run,
    View,
    Decks,
}

impl HelpSection {
    /// The sections with their titles, in the order of the help.
    pub(crate) const ALL: [(Self, &str); 5] = [
        (Self::Playback, "Playback"),
        (Self::Faults, "Faults"),
        (Self::Run, "Run"),
        (Self::View, "View"),
        (Self::Decks, "Decks"),
    ];
}

const fn row(
    action: Action,
    id: &'static str,
    label: &'static str,
    help: &'static str,
    keys: &'static [Key],
) -> ActionInfo {
    ActionInfo { action, id, label, help, keys, section: HelpSection::View, repeats: false }
}

impl ActionInfo {
    const fn in_section(self, section: HelpSection) -> Self {
        Self { section, ..self }
    }

    const fn repeating(self) -> Self {
        Self { repeats: true, ..self }
    }

    /// Whether each click of a double click counts, because people press its button in a row.
    pub(crate) const fn repeats_on_click(&self) -> bool {
        self.repeats
            || matches!(
                self.action,
                Action::Playback(PlaybackAction::PreviousStop) | Action::Page(PageAction::Theme)
            )
    }

    /// The tooltip of the button: the help and the keys.
    pub(crate) fn title(&self) -> String {
        let keys = self.keys.iter().map(Key::label).collect::<Vec<_>>().join(", ");
        if keys.is_empty() { self.help.to_owned() } else { format!("{} ({keys})", self.help) }
    }
}

/// All actions, in the order of the help.
#[rustfmt::skip]
pub(crate) static ACTIONS: &[ActionInfo] = &[
    row(Action::Playback(PlaybackAction::PlayPause), "play", "Play", "Play or pause", &[key(" ")]).in_section(HelpSection::Playback),
    row(Action::Playback(PlaybackAction::StepForward), "forward", "Step forward", "Step one event forward", &[key("ArrowRight")]).in_section(HelpSection::Playback).repeating(),
    row(Action::Playback(PlaybackAction::StepBack), "back", "Step back", "Step one event back", &[key("ArrowLeft")]).in_section(HelpSection::Playback).repeating(),
    row(Action::Playback(PlaybackAction::NextKeyEvent), "next", "Next key event", "Go to the next election, commit, fault or reply", &[shift("ArrowRight")]).in_section(HelpSection::Playback).repeating(),
    row(Action::Playback(PlaybackAction::PreviousKeyEvent), "previous", "Previous key event", "Go to the previous election, commit, fault or reply", &[shift("ArrowLeft")]).in_section(HelpSection::Playback).repeating(),
    row(Action::Playback(PlaybackAction::GoToStart), "first", "Go to start", "Go to the start of the run", &[key("Home")]).in_section(HelpSection::Playback),
    row(Action::Playback(PlaybackAction::GoToEnd), "last", "Go to end", "Go to the latest moment played", &[key("End")]).in_section(HelpSection::Playback),
    row(Action::Playback(PlaybackAction::NextStop), "next-pause-point", "Next stop", "Go on to the next stop; press again to skip ahead", &[key("PageDown")]).in_section(HelpSection::Playback),
    row(Action::Playback(PlaybackAction::PreviousStop), "previous-pause-point", "Previous stop", "Go back to the previous stop", &[key("PageUp")]).in_section(HelpSection::Playback),
    row(Action::Page(PageAction::WaitAtStops), "pause-points", "Wait at stops", "Wait at stops, or play through them", &[key("b")]).in_section(HelpSection::Playback),
    row(Action::Question(QuestionAction::ShowAnswer), "show-answer", "Show answer", "Show the answer to the last question or task", &[]).in_section(HelpSection::Playback),
    row(Action::Question(QuestionAction::CheckTask), "check-task", "Check", "Run to the end without further changes, and see whether the task is solved", &[]).in_section(HelpSection::Playback),
    row(Action::Question(QuestionAction::RetryTask), "retry-task", "Try again", "Undo your changes and return to the start of the task", &[]).in_section(HelpSection::Playback),
    row(Action::Dialog(DialogAction::PlayUntil), "until", "Play until…", "Play until a chosen event", &[key("u")]).in_section(HelpSection::Playback),
    row(Action::Run(RunAction::ManualScheduling), "network", "Schedule manually", "Restart with the clock stopped and choose each event, or start the clock again", &[key("y")]).in_section(HelpSection::Playback),
    row(Action::Fault(FaultAction::Crash), "crash", "Crash", "Crash or restart the selected node, or the leader", &[key("x"), key("F8")]).in_section(HelpSection::Faults),
    row(Action::Fault(FaultAction::Isolate), "cut", "Isolate", "Isolate the selected node, or reconnect it", &[key("p")]).in_section(HelpSection::Faults),
    row(Action::Dialog(DialogAction::Partition), "partition", "Partition…", "Choose the nodes to cut off from the rest", &[shift("x")]).in_section(HelpSection::Faults),
    row(Action::Fault(FaultAction::MoveNode), "move-node", "Move to the next side", "Move the selected node to the next side of the partition, or start one with it", &[shift("m")]).in_section(HelpSection::Faults),
    row(Action::Fault(FaultAction::Slow), "slow", "Slow", "Multiply the selected node's network latency by ten, or restore it", &[key("s")]).in_section(HelpSection::Faults),
    row(Action::Fault(FaultAction::PauseNode), "pause-node", "Pause node", "Pause or resume the selected node's process", &[key("z")]).in_section(HelpSection::Faults),
    row(Action::Fault(FaultAction::JumpClock), "jump-clock", "Jump clock", "Move the selected node's wall clock forward, in a system that reads it", &[key("k")]).in_section(HelpSection::Faults),
    row(Action::View(ViewAction::Faults), "faults", "All faults…", "List all faults", &[key("m")]).in_section(HelpSection::Faults),
    row(Action::Page(PageAction::Menu), "menu", "Menu", "Open the context menu of the selection", &[key("ContextMenu"), shift("F10")]).in_section(HelpSection::Faults),
    row(Action::Fault(FaultAction::HealAll), "heal-all", "Heal all", "Heal all faults and restart crashed nodes", &[key("h")]).in_section(HelpSection::Faults),
    row(Action::Fault(FaultAction::Undo), "undo", "Undo", "Undo your last fault, command or new seed", &[control("z")]).in_section(HelpSection::Faults).repeating(),
    row(Action::Fault(FaultAction::Redo), "redo", "Redo", "Redo it", &[control_shift("z"), control("y")]).in_section(HelpSection::Faults).repeating(),
    row(Action::Run(RunAction::BackToScript), "back-to-plan", "Back to the script", "Undo all your changes and return to where you left the scenario", &[key("j")]).in_section(HelpSection::Faults),
    row(Action::Comparison(ComparisonAction::CompareWithBaseline), "baseline", "Compare with the baseline", "Show the same run without your last fault beside this one, or hide it", &[shift("c")]).in_section(HelpSection::Faults),
    row(Action::Run(RunAction::Restart), "reset", "Restart", "Restart this run without your faults and commands", &[]).in_section(HelpSection::Run),
    row(Action::Run(RunAction::StartAgain), "start-again", "Start again", "Go back to the first stop", &[]).in_section(HelpSection::Run),
    row(Action::Run(RunAction::NewSeed), "new-seed", "Restart with a new seed", "Restart with a new random seed", &[key("n")]).in_section(HelpSection::Run),
    row(Action::Run(RunAction::PreviousRun), "earlier-run", "Reopen the previous run", "Return to the run that this one replaced", &[]).in_section(HelpSection::Run),
    row(Action::Page(PageAction::System), "system", "System", "Choose a system", &[key("a")]).in_section(HelpSection::Run),
    row(Action::Dialog(DialogAction::Lessons), "lessons", "Lessons", "Follow the course, from clocks to consensus", &[shift("l")]).in_section(HelpSection::Run),
    row(Action::Dialog(DialogAction::Gallery), "gallery", "Scenarios", "Browse the scenarios, or search everything", &[key("g")]).in_section(HelpSection::Run),
    row(Action::Dialog(DialogAction::Exercises), "exercises", "Exercises", "Write your own node, and have it checked", &[]).in_section(HelpSection::Run),
    row(Action::Tool(ToolAction::Editor), "editor", "Edit scenario", "Edit this run as a TOML file", &[key("e")]).in_section(HelpSection::Run),
    row(Action::Tool(ToolAction::Apply), "apply", "Run this scenario", "Open the editor's text as a run", &[]).in_section(HelpSection::Run),
    row(Action::Tool(ToolAction::Record), "record", "Turn my faults into a script", "Write your faults and commands as the actions of a scenario", &[]).in_section(HelpSection::Run),
    row(Action::Tool(ToolAction::ResetDraft), "retell", "Load the current run", "Show the current run in the editor, and keep your draft", &[]).in_section(HelpSection::Run),
    row(Action::Dialog(DialogAction::Bugs), "rules", "Inject a bug", "Disable one rule of the protocol to see why it is needed", &[key("r")]).in_section(HelpSection::Run),
    row(Action::Run(RunAction::WithRule), "with-rule", "The same, with the rule", "Play the same faults on the correct protocol", &[]).in_section(HelpSection::Run),
    row(Action::Run(RunAction::TryBug), "try-bug", "Try it yourself", "Open the playground with this bug", &[]).in_section(HelpSection::Run),
    row(Action::Run(RunAction::BugExample), "bug-example", "Without the rule", "Open the example of this bug", &[]).in_section(HelpSection::Run),
    row(Action::Dialog(DialogAction::ModelCheck), "seek", "Model check", "Search the states of a small cluster for an invariant violation", &[key("v")]).in_section(HelpSection::Run),
    row(Action::Tool(ToolAction::StopModelCheck), "stop-seek", "Stop", "Stop the model check", &[]).in_section(HelpSection::Run),
    row(Action::Tool(ToolAction::OpenCounterexample), "open-found", "Open the counterexample", "Step through the counterexample, with captions", &[]).in_section(HelpSection::Run),
    row(Action::View(ViewAction::Settings), "settings", "Settings", "Change cluster size, timeouts, network and seed", &[key(",")]).in_section(HelpSection::Run),
    row(Action::Dialog(DialogAction::Rename), "rename", "Rename…", "Give the nodes names, such as “Frankfurt”", &[key("F2")]).in_section(HelpSection::Run),
    row(Action::Dialog(DialogAction::GivenState), "given", "Set state…", "Start the playground from given logs or acceptors", &[]).in_section(HelpSection::Run),
    row(Action::Dialog(DialogAction::Compare), "compare", "Compare", "Vary this run: another system, a setting, no fault, or many seeds", &[key("o")]).in_section(HelpSection::Run),
    row(Action::Dialog(DialogAction::Experiments), "experiments", "Experiments", "Measure cluster sizes or timeouts over many runs", &[key("q")]).in_section(HelpSection::Run),
    row(Action::Tool(ToolAction::StopExperiment), "stop-trying", "Stop", "Stop the experiment and keep its results", &[]).in_section(HelpSection::Run),
    row(Action::Comparison(ComparisonAction::OtherRun), "other-run", "Select the other run", "In a comparison, select the other run", &[shift("o")]).in_section(HelpSection::Run),
    row(Action::Comparison(ComparisonAction::EndComparison), "alone", "End the comparison", "Keep only the selected run", &[]).in_section(HelpSection::Run),
    row(Action::Export(ExportAction::CopyTable), "copy-table", "Copy metrics as a table", "Copy the metrics of both runs for a spreadsheet", &[]).in_section(HelpSection::Run),
    row(Action::Dialog(DialogAction::Share), "share", "Share", "Share what is on screen as a link, slides, a picture or a file", &[key("l")]).in_section(HelpSection::Run),
    row(Action::Export(ExportAction::CopyLink), "copy", "Copy link", "Copy the link to what is on screen", &[]).in_section(HelpSection::Run),
    row(Action::Export(ExportAction::SaveFile), "save", "Save as file", "Save this run as a TOML file", &[control("s")]).in_section(HelpSection::Run),
    row(Action::Export(ExportAction::SavePng), "save-png", "Save PNG", "Save the picture with its caption as PNG", &[]).in_section(HelpSection::Run),
    row(Action::Export(ExportAction::SaveSvg), "save-svg", "Save SVG", "Save the picture with its caption as SVG", &[]).in_section(HelpSection::Run),
    row(Action::Page(PageAction::OpenFile), "open", "Open file…", "Open a run, a deck, an exercise or code from a file", &[control("o")]).in_section(HelpSection::Run),
    row(Action::Page(PageAction::AllControls), "all-controls", "All controls", "Switch between the simple player and all controls", &[shift("i")]),
    row(Action::View(ViewAction::Details), "details", "Details", "Show or hide the event log, inspector, metrics, script and settings", &[key("i")]),
    row(Action::View(ViewAction::Inspect), "inspect", "Inspect", "Show the full state of the selection", &[]),
    row(Action::View(ViewAction::Metrics), "metrics", "Metrics", "Show charts of this run's metrics", &[]),
    row(Action::View(ViewAction::Legend), "legend", "Legend", "Explain the shapes and marks of the picture", &[]),
    row(Action::View(ViewAction::Tree), "tree", "Tree", "Switch between the tree and the logs", &[key("t")]),
    row(Action::View(ViewAction::Arrange), "arrange", "Switch view", "Switch between the cluster, the sequence diagram and both", &[shift("t")]),
    row(Action::View(ViewAction::Rules), "algorithm", "Rules", "Show or hide the algorithm beside the picture", &[shift("r")]),
    row(Action::View(ViewAction::Why), "why", "Why?", "Explain what happened, and what waiting nodes need", &[shift("w")]),
    row(Action::Page(PageAction::Theme), "theme", "Switch theme", "Switch between light, dark and projector themes", &[key("d")]),
    row(Action::View(ViewAction::Lecture), "lecture", "Lecture view", "Enter or leave the lecture view", &[key("c")]),
    row(Action::Page(PageAction::Present), "present", "Present", "Show the lecture view on the whole screen", &[]),
    row(Action::Page(PageAction::FullScreen), "full-screen", "Full screen", "Enter or leave full screen", &[key("f")]),
    row(Action::Dialog(DialogAction::Glossary), "words", "Glossary", "Look up technical terms", &[key("w")]),
    row(Action::Dialog(DialogAction::Help), "help", "Keyboard shortcuts", "List all keys", &[key("?")]),
    row(Action::Page(PageAction::Escape), "leave", "Leave", "Close a menu, clear the selection, or close Details", &[key("Escape")]),
    row(Action::Page(PageAction::StartPresenting), "start-presenting", "Start presenting", "In the lecture view or a deck, go to full screen", &[key("F5"), shift("F5")]).in_section(HelpSection::Decks),
    row(Action::Page(PageAction::Blank), "blank", "Blank the screen", "In the lecture view or a deck, blank the screen; in a deck also B", &[key(".")]).in_section(HelpSection::Decks),
    row(Action::Dialog(DialogAction::Overview), "overview", "Overview", "Show all slides; in a deck also O", &[shift("g")]).in_section(HelpSection::Decks),
    row(Action::Run(RunAction::NextSlide), "next-slide", "Next slide", "Go to the next slide", &[]).in_section(HelpSection::Decks),
    row(Action::Page(PageAction::Speaker), "speaker", "Speaker window", "Open a window with notes, the answer, the next step and a clock", &[shift("s")]).in_section(HelpSection::Decks),
    row(Action::Dialog(DialogAction::QrCode), "qr-code", "QR code", "Show a QR code of this moment; in a deck also Q", &[shift("q")]).in_section(HelpSection::Decks),
    row(Action::Page(PageAction::Print), "print", "Print handout", "Print the picture and caption of each stop", &[]).in_section(HelpSection::Decks),
    row(Action::Dialog(DialogAction::AddPause), "add-pause", "Add a stop here", "Add a caption, a question or a task at this moment", &[shift("p")]).in_section(HelpSection::Decks),
    row(Action::Tool(ToolAction::AddToDeck), "add-to-deck", "Add to a talk", "Make the run on screen a slide of your talk", &[shift("a")]).in_section(HelpSection::Decks),
    row(Action::Dialog(DialogAction::DeckEditor), "deck-editor", "Your talk", "Make a talk: add, edit, present and send its slides", &[shift("e")]).in_section(HelpSection::Decks),
    row(Action::Tool(ToolAction::PresentDraft), "present-draft", "Present", "Present your talk from its first slide", &[]).in_section(HelpSection::Decks),
    row(Action::Export(ExportAction::CopyDeckLink), "copy-deck", "Copy link", "Copy the link to all slides", &[]).in_section(HelpSection::Decks),
    row(Action::Export(ExportAction::SaveDeck), "save-deck", "Save as file", "Save all slides as a TOML file, with their speaker notes", &[]).in_section(HelpSection::Decks),
    row(Action::Tool(ToolAction::DeckAsText), "deck-as-text", "Edit as TOML", "Open your talk in the text editor", &[]).in_section(HelpSection::Decks),
    row(Action::Tool(ToolAction::EditOpenDeck), "edit-deck", "Edit a copy", "Make a copy of these slides your talk; your present one is kept", &[]).in_section(HelpSection::Decks),
];

/// The row of an action.
pub(crate) fn action_info(action: impl Into<Action>) -> &'static ActionInfo {
    let action = action.into();
    ACTIONS.iter().find(|row| row.action == action).expect("every action has a row")
}
