//! The component that owns all state of the page: the run, the playhead, the selection, the open dialog.

mod act;
mod announce;
mod answer;
mod arrange;
mod contrast;
mod course;
mod crowd;
mod deck;
mod diagram;
mod drawer;
mod editor;
mod editor_draft;
mod experiments;
mod explain;
mod memory;
mod messages;
mod model_check;
mod open;
mod paint;
mod pair;
mod pair_metrics;
mod pane;
mod pause_point;
mod picture;
mod player;
mod point;
mod preferences;
mod recall;
mod run;
mod share;
mod shown;
mod start;
mod trees;
mod view;
mod visit;
mod warnings;

use catalog::glossary::Word;
use catalog::links::Links;
use playback::Difference;
use run_format::SavedRun;
use yew::html::Scope;
use yew::{AttrValue, Callback, Component, Context, Html, NodeRef};

pub(crate) use player::{SPEEDS, line_end_us};
pub(crate) use run::{System, Trouble, TroubleKind, spoken};

use crate::dialogs::{Card, ExperimentProgress, ModelCheckProgress};
use crate::intent::{Intent, SingleKeys, Tab, Turn};
use crate::look::ByAddress;
use crate::panels::{EVENT_LOG_ID, NOW_ID, PANEL_ID};
use crate::ports::api::{Api, Reply, Request};
use crate::ports::document::{self, OpenDialog};
use crate::ports::files::{Opening, Painting};
use crate::ports::focus::FocusKeeper;
use crate::ports::frames::{self, FrameSource};
use crate::ports::job::Job;
use crate::ports::later::Later;
use crate::ports::listener::Listener;
use crate::ports::media::Theme;
use crate::stage::{Pointed, Slot};
use contrast::Contrast;
use course::Course;
use drawer::DrawerState;
use editor_draft::EditorDraft;
use pane::{Measured, Pane};
use player::{PLAY_MS, Player};
use point::PausedByDialog;
use run::Origin;
use visit::HistoryEntry;

/// The messages that the page handles.
pub(crate) enum Msg {
    /// The user asks for something.
    Intent(Intent),
    /// A call of `window.synod`, and the function that answers it.
    Asked(Request, Reply),
    /// An animation frame: the browser's timestamp, and the time at which its script began.
    Frame((f64, f64)),
    /// The page was hidden (true) or is visible again (false).
    Hidden(bool),
    /// The system's preference for reduced motion or dark mode changed.
    Preferences,
    /// The new size of a part of the page.
    Sized(Part, (f64, f64)),
    /// The user has moved to another entry of the tab's history.
    Navigated,
    /// Another tab has written to the browser's storage.
    StorageChanged,
    /// The delay before writing the address is over.
    WriteAddress,
    /// Whether copying the link worked.
    Copied(bool),
    /// The browser refused to go to full screen.
    FullScreenRefused,
    /// A file was chosen.
    FilePicked,
    /// A file was read.
    FileRead(Result<String, String>),
    /// The note of a link has been shown long enough.
    NoteExpired,
    /// The open dialog was closed.
    DialogClosed,
    /// A progress line of the model check.
    ModelCheckProgress(String),
    /// A progress line of the experiment.
    ExperimentProgress(String),
    /// A progress line of the comparison with many seeds.
    SeedsProgress(String),
    /// The browser begins (true) or has finished (false) printing.
    Printing(bool),
    /// The clock of the speaker window is due.
    SpeakerTick,
    /// A pointer event on this stage.
    Pointed(Slot, Pointed),
    /// The user asks for something on this stage.
    OnStage(Slot, Intent),
}

/// The parts of the page whose size matters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Part {
    /// This stage, with the drawing of the cluster.
    Stage(Slot),
    /// The key table or the tree of this run.
    Table(Slot),
    /// The sequence diagram of this run.
    Diagram(Slot),
    /// The timeline.
    Track,
}

/// Where the focus goes when its element disappears: the first of these ids that is visible.
const FOCUS_FALLBACKS: [&str; 2] = ["do-continue", "do-play"];
/// How long the note of a link is shown. The Plan tab keeps it.
const NOTE_MS: u32 = 15_000;

const COPIED: &str = "Copied";
const NOT_COPIED: &str = "This browser did not allow copying";

/// A dialog of the page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Dialog {
    Gallery,
    Editor,
    Glossary,
    Bugs,
    Time,
    ModelCheck,
    Compare,
    Experiments,
    Share,
    Help,
    Menu,
    Overview,
    Deck,
    NewPause,
    Qr,
}

/// A notice to the user.
#[derive(Clone, PartialEq)]
pub(crate) enum Notice {
    /// A link or file that did not open.
    Trouble(Trouble),
    /// One sentence: a refusal, a success.
    Text(AttrValue),
    /// A setting of this key is refused: why.
    Setting(AttrValue, AttrValue),
    /// The run came from a link or file: its author's note.
    Foreign(AttrValue),
    /// Which runs of a link this version plays differently.
    Diverged(AttrValue),
}

/// What the share dialog shows.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Shared {
    /// The link that opens the run at its start.
    pub(crate) start: AttrValue,
    /// The link that opens the run at this moment.
    pub(crate) moment: AttrValue,
    /// The link by name to the scenario, or the link to the deck, with its label.
    pub(crate) short: Option<(&'static str, String)>,
    /// Whether the dialog shows `moment` and not `start`.
    pub(crate) with_moment: bool,
    /// The title and the note that stand in it.
    pub(crate) title: AttrValue,
    pub(crate) note: AttrValue,
    /// Whether pictures show the logs, too.
    pub(crate) picture_logs: bool,
    /// Whether copying worked, if it was tried.
    pub(crate) copied: Option<bool>,
}

/// The user's preferences.
struct Preferences {
    /// The theme, if the user chose one.
    theme_chosen: Option<Theme>,
    theme: Theme,
    single_keys: SingleKeys,
    speed: usize,
    /// Whether to stop at pause points, if the user chose.
    pause_points: Option<bool>,
    /// Has the user opened an introduction before?
    welcomed: bool,
}

impl Preferences {
    /// Does this run stop at its pause points? By default it does if it asks a question.
    fn pauses(&self, run: &run::Run) -> bool {
        let asks = run.saved.script.iter().any(|action| !action.ask.is_empty());
        self.pause_points.unwrap_or(asks) || self.pauses_for(run.origin)
    }

    /// The same without regard to questions.
    fn pauses_for(&self, origin: Origin) -> bool {
        self.pause_points.unwrap_or(matches!(origin, Origin::Scenario | Origin::PausingLink))
    }
}

/// The listeners that last as long as the page.
struct Subscriptions {
    _listeners: Vec<Listener>,
    _api: Api,
}

/// The page.
pub(crate) struct App {
    /// The run that the panels, the keys and the timeline act on.
    pane: Pane,
    /// The other run of a comparison.
    beside: Option<Pane>,
    /// Do faults and commands go to both runs?
    to_both: bool,
    /// Where two runs of one system part, once it is found.
    difference: Option<Difference>,
    /// How the two runs differ, once the Metrics tab has asked.
    contrast: Option<Contrast>,
    player: Player,
    /// Is the lecture view on?
    lecture: bool,
    /// The place of the open scenario in the gallery.
    course: Option<Course>,
    /// The open deck.
    talk: Option<deck::Talk>,
    presenting: deck::Presenting,
    /// The deck that the user is building.
    deck_draft: deck::DeckDraft,
    drawer: DrawerState,
    dialog: Option<Dialog>,
    /// The position of the context menu in the window.
    menu_at: (f64, f64),
    /// How the run resumes when the dialog closes.
    paused_by_dialog: PausedByDialog,
    /// The scenarios, read when the gallery opens.
    cards: ByAddress<Vec<Card>>,
    /// The glossary, read when it opens, and the text that filters it.
    glossary: ByAddress<Vec<Word>>,
    filter: String,
    /// The text in the editor.
    editor: EditorDraft,
    /// The running model check, and the progress of the last one.
    model_check_job: Option<Job>,
    model_check: Option<ModelCheckProgress>,
    /// The running experiment, and the results of the last one.
    experiment_job: Option<Job>,
    experiment: Option<ByAddress<Result<ExperimentProgress, String>>>,
    notice: Option<Notice>,
    /// Why the last command to a client was refused.
    refused: Option<AttrValue>,
    shared: Shared,
    /// The replaced runs, newest last.
    earlier: Vec<SavedRun>,
    preferences: Preferences,
    hidden: bool,
    /// The text of the polite live region, and when it was set.
    announced: (AttrValue, f64),
    panels_refreshed_ms: f64,
    /// The script time of the last frame, and the start of the current one.
    frame_ms: f64,
    frame_began: Option<f64>,
    /// The room of the timeline.
    track: Measured,
    dialog_node: NodeRef,
    focus: FocusKeeper,
    /// The timer that hides the note of a link.
    note_timer: Option<Later>,
    /// The explanation beside the picture, while it is open.
    explained: Option<crate::look::ByAddress<crate::panels::Explained>>,
    arranged: Option<arrange::Chosen>,
    frames: FrameSource,
    history: HistoryEntry,
    links: Links,
    opening: Option<Opening>,
    painting: Option<Painting>,
    intent: Callback<Intent>,
    link: Scope<Self>,
    open_dialog: Option<OpenDialog>,
    /// The story line that the list was last scrolled to, and its scroll position then.
    followed: (Option<u64>, Option<i32>),
    /// When playing last stopped by itself, such as at a pause point.
    arrived_ms: f64,
    /// The line of the script that the panel was scrolled to.
    followed_line: Option<usize>,
    _subscriptions: Subscriptions,
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        Self::start(ctx.link())
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let was_open = self.dialog.is_some();
        self.focus.remember();
        let redraw = self.receive(ctx, msg);
        if !was_open && self.dialog.is_some() && self.player.playing {
            self.pause_for_dialog();
        }
        if self.is_busy() && !self.hidden {
            self.frames.ask();
        } else {
            self.frames.rest();
        }
        self.save_changes(ctx);
        if !redraw {
            self.paint();
            self.measure();
        }
        redraw
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.page(ctx)
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first_render: bool) {
        self.watch_sizes();
        self.focus.restore(&FOCUS_FALLBACKS);
        self.time_note();
        if self.dialog.is_some() && self.open_dialog.is_none() {
            let closed = ctx.link().callback(|()| Msg::DialogClosed);
            let dialog = self.dialog_node.cast();
            self.open_dialog = dialog.and_then(|dialog| OpenDialog::new(&dialog, closed));
            if self.dialog == Some(Dialog::Menu) {
                document::place_dialog(self.menu_at);
                document::focus_next(document::MENU_BUTTONS, Turn::On);
            }
        }
        if !self.player.playing {
            self.follow_events();
        }
        self.follow_plan();
        self.brief_speaker();
        if std::mem::take(&mut self.presenting.prints) {
            document::print();
        }
        self.paint();
        self.measure();
    }
}

impl App {
    /// Handles a message. Returns whether the page must be rendered again.
    fn receive(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Intent(intent) => self.act(ctx, intent),
            Msg::Asked(request, reply) => self.answer(request, reply),
            Msg::Frame(arrived) => self.framed(arrived),
            Msg::Hidden(true) => self.hide(),
            Msg::Hidden(false) => self.show(),
            Msg::Preferences => self.update_preferences(),
            Msg::Sized(part, size) => self.resize(part, size),
            Msg::Navigated => self.navigated(),
            Msg::StorageChanged => self.refresh_drafts(),
            Msg::WriteAddress => self.write_address(ctx),
            Msg::FullScreenRefused => {
                self.notice = Some(act::text_notice("The browser does not allow full screen here"));
                true
            }
            Msg::Copied(worked) => {
                if self.dialog == Some(Dialog::Share) {
                    self.shared.copied = Some(worked);
                } else {
                    self.notice = Some(act::text_notice(if worked { COPIED } else { NOT_COPIED }));
                }
                true
            }
            Msg::FilePicked => {
                let read = ctx.link().callback(Msg::FileRead);
                self.opening = crate::ports::files::Opening::start(view::FILE_FIELD, read);
                false
            }
            Msg::FileRead(read) => self.file_read(read),
            Msg::NoteExpired => {
                self.notice.take_if(|notice| matches!(notice, Notice::Foreign(..))).is_some()
            }
            Msg::DialogClosed => {
                self.dialog = None;
                self.dialog_closed();
                self.open_dialog = None;
                true
            }
            Msg::ModelCheckProgress(line) => self.update_model_check(&line),
            Msg::ExperimentProgress(line) => self.update_experiment(&line),
            Msg::SeedsProgress(line) => self.update_seeds(&line),
            Msg::Printing(begins) => {
                if begins {
                    self.prepare_handout();
                } else {
                    self.presenting.handout = None;
                }
                true
            }
            Msg::SpeakerTick => {
                self.brief_speaker();
                false
            }
            Msg::Pointed(slot, pointed) => {
                let turned = pointed.begins() && self.turn_to(slot);
                self.pointed(ctx, &pointed) || turned
            }
            Msg::OnStage(slot, intent) => {
                self.turn_to(slot);
                self.act(ctx, intent)
            }
        }
    }

    /// Runs a timer while the note of a link is shown.
    fn time_note(&mut self) {
        if !matches!(self.notice, Some(Notice::Foreign(..))) {
            self.note_timer = None;
        } else if self.note_timer.is_none() {
            self.note_timer =
                Some(Later::after(NOTE_MS, self.link.callback(|()| Msg::NoteExpired)));
        }
    }

    /// Scrolls the story to its end when it has new lines or its tab is opened again.
    fn follow_events(&mut self) {
        if !self.shows(Tab::Events) {
            self.followed = (None, None);
            return;
        }
        let last = self.pane.shown.story.lines.last().map(|line| line.step);
        let (before, left_at) = self.followed;
        if last != before {
            self.followed = (last, document::follow_end(EVENT_LOG_ID, left_at));
        }
    }

    /// Scrolls the script once to the pause point at which the run stands.
    fn follow_plan(&mut self) {
        let line = self.pane.shown.settled.pause_point.filter(|_| self.shows(Tab::Plan));
        if line != self.followed_line {
            self.followed_line = line;
            document::bring_into(PANEL_ID, NOW_ID);
        }
    }

    fn framed(&mut self, arrived: (f64, f64)) -> bool {
        let frame = self.frames.take(arrived, PLAY_MS);
        self.frame_began = Some(frame.began_ms);
        // The layout of the last frame is still valid here; after rendering, scrolling forces one.
        self.follow_events();
        self.pass(frame)
    }

    /// Records the script time of this frame so far.
    fn measure(&mut self) {
        if let Some(began) = self.frame_began.take() {
            self.frame_ms = frames::now_ms() - began;
        }
    }
}
