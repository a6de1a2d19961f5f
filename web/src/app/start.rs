//! Starts the page: with the run of the address, the run of this tab, or the first run.

use catalog::SYSTEMS;
use lab::{Travel, Window};
use yew::html::Scope;
use yew::{Callback, Component, NodeRef};

use super::answer::State;
use super::course::{Course, LECTURE};
use super::drawer::DrawerState;
use super::pane::{Measured, Pane};
use super::player::{PendingSeek, Player, SPEEDS};
use super::run::{Origin, Run, System};
use super::shown::Size;
use super::trees::{Trees, view_of};
use super::{App, Msg, Notice, Part, Preferences, Shared, Subscriptions, run, store};
use crate::dialogs::Draft;
use crate::intent::{Action, Intent, of_press};
use crate::look::ByAddress;
use crate::ports::address::{self, AddressBar};
use crate::ports::api::{Api, Reads};
use crate::ports::focus::FocusKeeper;
use crate::ports::frames::FrameSource;
use crate::ports::keyboard::{self, Press};
use crate::ports::{document, media, shell};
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
        let Beginning { run, notice, travel } = begin();
        let preferences = read_preferences();
        document::set_theme(preferences.theme);
        let player = first_player(&run, travel, &preferences);
        let said = said().unwrap_or_default();
        let trees = Trees::new(view_of(&said));
        let course = Course::of(run.system, run.title());
        let mut drawer = DrawerState::default();
        drawer.adapt_to(&run);
        let mut app = Self {
            pane: Pane::new(Slot::First, run, trees, STAGE, link),
            beside: None,
            to_both: true,
            difference: None,
            explained: None,
            arranged: super::arrange::of_link(&said),
            player,
            lecture: said.contains(LECTURE) || address::has("lecture=on"),
            course,
            drawer,
            dialog: None,
            menu_at: Default::default(),
            paused_by_dialog: super::point::PausedByDialog::default(),
            cards: ByAddress::default(),
            glossary: ByAddress::default(),
            filter: String::new(),
            draft: Draft::default(),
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
            address: AddressBar::default(),
            write_later: None,
            opening: None,
            painting: None,
            intent: link.callback(Msg::Intent),
            link: link.clone(),
            open_dialog: None,
            followed: (None, None),
            arrived_ms: 0.0,
            followed_line: None,
            _subscriptions: subscriptions(link),
        };
        if !said.is_empty() {
            app.open_second(&said);
        }
        if app.is_busy() {
            app.frames.ask();
        }
        app.name_page();
        app.tell_shell();
        app
    }

    /// Starts to watch the sizes of elements that have just appeared.
    pub(super) fn watch_sizes(&mut self) {
        let link = self.link.clone();
        self.track.watch(Part::Track, &link);
        let has_diagram = self.arrangement() != saved::Arrangement::Cluster;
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
    player.pause_points = preferences.pauses(run.origin);
    player.discrete = media::reduced_motion();
    // Inside another page nothing moves before the reader asks for it.
    player.playing = travel.is_none() && !run.is_stopped() && !address::is_embedded();
    let travel = travel.or(run.is_stopped().then_some(Travel::To(0)));
    player.pending_seek =
        travel.map(|travel| PendingSeek { travel, reply: None, then_play: false });
    player.anchor(run.lab.position().at_us);
    player
}

/// The run in the address, as a fragment. A page without an address of its own, such as one inside
/// another page, has the run that this tab kept before a reload.
fn said() -> Option<String> {
    address::shared().or_else(|| store::kept().filter(|_| !address::is_own()))
}

/// The run of the address, else the run of this tab after a reload, else the first one.
fn begin() -> Beginning {
    let first = |notice| Beginning { run: about_to_begin(&SYSTEMS[0]), notice, travel: None };
    let Some(text) = said() else { return first(None) };
    let own = store::kept().is_some_and(|kept| kept == text);
    let (saved, origin) = match run::read(&text) {
        Ok((saved, origin)) => match (own, origin) {
            (false, origin) => (saved, origin),
            // After a reload it stops at its pause points as before.
            (true, Origin::PausingLink) => (saved, Origin::Scenario),
            (true, Origin::Page | Origin::Scenario | Origin::Link | Origin::File) => {
                (saved, Origin::Page)
            }
        },
        Err(trouble) => return first(Some(Notice::Trouble(trouble))),
    };
    let moment = saved.moment.map(|_| Travel::Moment);
    let travel = shell::reopen_at_us().map(Travel::To).or(moment);
    let opened = run::find_system(&saved.lab).and_then(|system| Run::open(system, saved, origin));
    match opened {
        Ok(run) => {
            let notice = super::open::foreign(&run).filter(|_| !own);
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
    let theme_chosen = store::theme();
    Preferences {
        theme_chosen,
        theme: theme_chosen.unwrap_or_else(media::theme),
        single_keys: store::single_keys(),
        pause_points: store::pause_points(),
        welcomed: store::welcomed(),
        speed: 0,
    }
}

fn subscriptions(link: &Scope<App>) -> Subscriptions {
    let hidden = link.callback(Msg::Hidden);
    let preferences = link.callback(|()| Msg::Preferences);
    let mut listeners = media::on_change(&preferences);
    listeners.extend(media::on_hidden(&hidden));
    listeners.push(address::on_change(link.callback(Msg::AddressChanged)));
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
fn keys(link: &Scope<App>) -> Callback<Press, bool> {
    let link = link.clone();
    Callback::from(move |press: Press| {
        let listens = link.get_component().map(|app| {
            let has_pause_points = app.pane.shown.frame.plan.iter().any(|plan| plan.pause_point);
            (app.dialog, app.preferences.single_keys, has_pause_points)
        });
        // An open dialog has the keyboard to itself; the browser closes it on Escape.
        let Some((None, single_keys, has_pause_points)) = listens else { return false };
        let Some(intent) = of_press(&press, single_keys) else { return false };
        let to_pause_point =
            [Action::NextPausePoint, Action::PreviousPausePoint].map(Intent::Do).contains(&intent);
        if to_pause_point && !has_pause_points {
            return false;
        }
        link.send_message(<App as Component>::Message::Intent(intent));
        true
    })
}
