//! Starts the page: with the run of the address, the run of this tab, or the first run.

use catalog::SYSTEMS;
use catalog::links::Links;
use playback::Travel;
use scene::Window;
use yew::html::Scope;
use yew::{Callback, Component, NodeRef};

use super::answer::State;
use super::course::{Course, LECTURE};
use super::deck::{DeckDraft, Presenting};
use super::drawer::DrawerState;
use super::editor_draft::EditorDraft;
use super::pane::{Measured, Pane};
use super::player::{PendingSeek, Player, SPEEDS};
use super::run::{Run, System};
use super::shown::Size;
use super::trees::{Trees, view_of};
use super::visit::{HistoryEntry, Visit};
use super::{App, Dialog, Msg, Notice, Part, Preferences, Shared, Subscriptions, preferences, run};
use crate::intent::{Action, Intent, in_deck, of_press};
use crate::look::ByAddress;
use crate::ports::api::{Api, Reads};
use crate::ports::files::Opening;
use crate::ports::focus::FocusKeeper;
use crate::ports::frames::FrameSource;
use crate::ports::keyboard::{self, Press};
use crate::ports::{address, document, media, shell, storage};
use crate::stage::Slot;

/// The sizes that are assumed until the parts are measured.
const TRACK: Size = (520.0, 48.0);
const STAGE: Size = (1280.0, 440.0);

/// The most steps that are skipped to reach the first message.
const SKIPPED_MAX: u32 = 100;

/// The run with which the page begins.
struct Beginning {
    run: Run,
    notice: Option<Notice>,
    /// The moment at which it opens paused; if none, it plays.
    travel: Option<Travel>,
}

impl App {
    pub(super) fn start(link: &Scope<Self>) -> Self {
        let (history, visit) = HistoryEntry::initial();
        let fragment = address::shared().filter(|_| visit.is_none()).unwrap_or_default();
        let Beginning { run, notice, travel } = begin(&fragment);
        let preferences = read_preferences();
        document::set_theme(preferences.theme);
        let player = first_player(&run, travel, &preferences);
        let trees = Trees::new(view_of(&fragment));
        let course = Course::of(run.system, run.title());
        let mut drawer = DrawerState::default();
        drawer.adapt_to(&run);
        let mut app = Self {
            pane: Pane::new(Slot::First, run, trees, STAGE, link),
            beside: None,
            to_both: true,
            difference: None,
            explained: None,
            arranged: super::arrange::of_link(&fragment),
            player,
            lecture: fragment.contains(LECTURE) || address::has("lecture=on"),
            course,
            talk: None,
            presenting: Presenting::default(),
            deck_draft: DeckDraft::default(),
            drawer,
            dialog: None,
            menu_at: Default::default(),
            paused_by_dialog: super::point::PausedByDialog::default(),
            cards: ByAddress::default(),
            glossary: ByAddress::default(),
            filter: String::new(),
            editor: EditorDraft::load(),
            model_check_job: None,
            model_check: None,
            contrast: None,
            experiment_job: None,
            experiment: None,
            notice,
            refused: None,
            shared: Shared::default(),
            earlier: Vec::new(),
            preferences,
            hidden: false,
            announced: Default::default(),
            panels_refreshed_ms: 0.0,
            frame_ms: 0.0,
            frame_began: None,
            track: Measured::new(TRACK),
            dialog_node: NodeRef::default(),
            focus: FocusKeeper::default(),
            note_timer: None,
            frames: FrameSource::new(link.callback(Msg::Frame)),
            history,
            links: Links::default(),
            opening: None,
            painting: None,
            intent: link.callback(Msg::Intent),
            link: link.clone(),
            open_dialog: None,
            followed: (None, None),
            arrived_ms: f64::NEG_INFINITY,
            followed_line: None,
            _subscriptions: subscriptions(link),
        };
        app.finish_start(&fragment, visit);
        app
    }

    /// Opens what this tab showed before a reload, or what the address holds besides a single run.
    fn finish_start(&mut self, fragment: &str, visit: Option<Visit>) {
        if let Some(visit) = visit {
            self.restore(&visit);
        } else if !fragment.is_empty() {
            if self.open_deck_or_named(fragment).is_none() {
                self.open_second(fragment);
            }
            self.report_divergence(fragment);
        } else if address::has(super::visit::IN_TAB.trim_start_matches('#')) {
            let text = "This run is too long for a link. Open its file instead";
            self.notice = Some(Notice::Text(text.into()));
        }
        if self.is_busy() {
            self.frames.ask();
        }
        self.name_page();
        self.run_changed();
        self.history.mark_opened();
    }

    /// Starts to watch the sizes of elements that have just appeared.
    pub(super) fn watch_sizes(&mut self) {
        let link = self.link.clone();
        self.track.watch(Part::Track, &link);
        let has_diagram = self.arrangement() != run_format::Arrangement::Cluster;
        for pane in self.panes() {
            pane.find_canvas();
            if has_diagram {
                pane.diagram.room.watch(Part::Diagram(pane.slot), &link);
            } else {
                pane.diagram.unmount();
            }
            pane.stage.watch(Part::Stage(pane.slot), &link);
            pane.table.watch(Part::Table(pane.slot), &link);
        }
    }
}

/// The player of the run that the page begins with: paused at `travel`, or else playing.
fn first_player(run: &Run, travel: Option<Travel>, preferences: &Preferences) -> Player {
    let speed = SPEEDS[preferences.speed].1;
    let mut player = Player::new(speed);
    player.pause_points = preferences.pauses(run);
    player.discrete = media::reduced_motion();
    // Inside another page nothing moves before the reader asks for it.
    player.playing = travel.is_none() && !run.is_stopped() && !address::is_embedded();
    let travel = travel.or(run.is_stopped().then_some(Travel::To(0)));
    player.pending_seek =
        travel.map(|travel| PendingSeek { travel, reply: None, then_play: false });
    player.anchor(run.lab.position().at_us);
    player
}

/// The run of the address, or else the first one.
fn begin(fragment: &str) -> Beginning {
    let first = |notice| Beginning { run: about_to_begin(&SYSTEMS[0]), notice, travel: None };
    let has_part = |key| run_format::deck::link::part(fragment, key).is_some();
    if fragment.is_empty() || ["d", "deck", "scenario"].into_iter().any(has_part) {
        return first(None);
    }
    let (saved, origin) = match run::read(fragment) {
        Ok(read) => read,
        Err(trouble) => return first(Some(Notice::Trouble(trouble))),
    };
    let moment = saved.moment.map(|_| Travel::Moment);
    let travel = shell::reopen_at_us().map(Travel::To).or(moment);
    let opened = run::find_system(&saved.lab).and_then(|system| Run::open(system, saved, origin));
    match opened {
        Ok(run) => {
            let notice = super::open::foreign(&run);
            Beginning { run, notice, travel }
        }
        Err(words) => first(Some(Notice::Text(words.into()))),
    }
}

/// The first run at its first message, so that a visitor sees movement at once.
fn about_to_begin(system: System) -> Run {
    let mut run = Run::first(system);
    for _ in 0..SKIPPED_MAX {
        if !run.lab.frame(Window::default()).scene.packets.is_empty() {
            break;
        }
        run.lab.travel(Travel::Step, 1);
    }
    run
}

fn read_preferences() -> Preferences {
    let theme_chosen = preferences::theme();
    Preferences {
        theme_chosen,
        theme: theme_chosen.unwrap_or_else(media::theme),
        single_keys: preferences::single_keys(),
        pause_points: preferences::pause_points(),
        welcomed: preferences::welcomed(),
        speed: 0,
    }
}

fn subscriptions(link: &Scope<App>) -> Subscriptions {
    let hidden = link.callback(Msg::Hidden);
    let preferences = link.callback(|()| Msg::Preferences);
    let mut listeners = media::on_change(&preferences);
    listeners.extend(media::on_hidden(&hidden));
    listeners.extend(address::on_navigation(&link.callback(|()| Msg::Navigated)));
    listeners.push(storage::on_change(link.callback(|()| Msg::StorageChanged)));
    listeners.extend(document::on_print(&link.callback(Msg::Printing)));
    listeners.extend(Opening::on_drop(link.callback(Msg::FileRead)));
    listeners.push(keyboard::listen(keys(link)));
    listeners.push(keyboard::release_after_pointer());
    listeners.push(keyboard::release_after_choice());
    let (state, digest) = (link.clone(), link.clone());
    let reads = Reads {
        state: Callback::from(move |()| state.get_component().map(|app| State::of(&app))),
        digest: Callback::from(move |()| {
            digest.get_component().map(|app| app.pane.run.lab.position().digest)
        }),
    };
    let asked = link.callback(|(request, reply)| Msg::Asked(request, reply));
    Subscriptions { _listeners: listeners, _api: Api::offer(&asked, reads) }
}

/// Turns key presses into intents. The callback returns whether the page uses the key.
pub(super) fn keys(link: &Scope<App>) -> Callback<Press, bool> {
    let link = link.clone();
    Callback::from(move |press: Press| {
        let intent = link.get_component().and_then(|app| app.intent_of(&press));
        let Some(intent) = intent else { return false };
        link.send_message(<App as Component>::Message::Intent(intent));
        true
    })
}

impl App {
    /// The request that a key press stands for in the current state of the page.
    fn intent_of(&self, press: &Press) -> Option<Intent> {
        let intent = of_press(press, self.preferences.single_keys)?;
        let has_deck = self.talk.is_some();
        let intent = if has_deck { in_deck(intent) } else { intent };
        let is_any = |actions: [Action; 2]| actions.map(Intent::Do).contains(&intent);
        let is_paging = is_any([Action::NextPausePoint, Action::PreviousPausePoint]);
        let is_used = match self.dialog {
            Some(Dialog::Qr) => is_paging || intent == Intent::Do(Action::QrCode),
            // An open dialog has the keyboard to itself; the browser closes it on Escape.
            Some(_) => false,
            None if is_paging => has_deck || self.has_pause_points(),
            // Elsewhere F5 reloads the page.
            None => has_deck || self.lecture || !is_any([Action::StartPresenting, Action::Blank]),
        };
        is_used.then_some(intent)
    }
}
