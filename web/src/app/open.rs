//! Opens another run in place of this one: a scenario, a link, a file, other settings.

use catalog::decks::Runs;
use playback::{OpenError, OpensAt, Simulation, Travel};
use run_format::check::Place;
use run_format::{SavedRun, alias};
use system_api::Shows;
use view_model::Flaw;

use super::course::{Course, LECTURE};
use super::point::PausedByDialog;
use super::recall::Recall;
use super::run::{self, Origin, Run};
use super::shown::Shown;
use super::trees::view_of;
use super::{App, Dialog, Notice, Trouble, TroubleKind};
use crate::dialogs::Card;
use crate::intent::{Tab, View};
use crate::look::ByAddress;
use crate::panels::PANEL_ID;
use crate::ports::document;

/// How many replaced runs are kept to return to.
const EARLIER_MAX: usize = 20;

/// The author's note of a run from a link or file, or else its title.
pub(super) fn foreign(run: &Run) -> Option<Notice> {
    let note = [&run.saved.about, &run.saved.title].into_iter().find(|text| !text.is_empty())?;
    Some(Notice::Foreign(note.clone().into()))
}

impl App {
    pub(super) fn show_gallery(&mut self) {
        self.find_cards();
        self.filter.clear();
        self.dialog = Some(Dialog::Gallery);
    }

    /// Shows the bugs that can be injected, with their example scenarios.
    pub(super) fn show_bugs(&mut self) {
        self.find_cards();
        self.dialog = Some(Dialog::Bugs);
    }

    /// Reads the scenarios on first use. They are kept, with their thumbnails.
    fn find_cards(&mut self) {
        if self.cards.is_empty() {
            self.cards = ByAddress::new(Card::all());
        }
    }

    /// Opens the first run of another system.
    pub(super) fn show_system(&mut self, name: &str) {
        if name == self.pane.run.system.name && self.talk.is_none() {
            return;
        }
        let opened =
            run::find_system(name).and_then(|system| self.open((system.first)(), Origin::Page));
        if let Err(why) = opened {
            self.notice = Some(Notice::Text(why.into()));
        }
    }

    /// Opens a scenario of the gallery, and shows its script with its questions.
    pub(super) fn open_scenario(&mut self, place: usize) {
        let Some(card) = self.cards.get(place) else { return };
        let (first, second) = (card.it.run.clone(), card.it.with.clone());
        self.open_runs(Runs { first, second, shows: card.it.shows });
    }

    /// Opens a scenario or a comparison.
    pub(super) fn open_runs(&mut self, Runs { first, second, shows }: Runs) {
        self.open_lesson(first, shows);
        if let Some(Err(why)) = second.map(|with| self.stand_beside(with)) {
            self.notice = Some(Notice::Text(why.into()));
        }
    }

    /// Opens a scenario that shows the servers or the tree.
    pub(super) fn open_lesson(&mut self, saved: SavedRun, shows: Shows) {
        match self.open(saved, Origin::Scenario) {
            Ok(()) => {
                self.drawer.tab = Tab::Plan;
                // Only a system with a tree has views. Otherwise the user's choice stays for the
                // next system.
                if self.pane.run.system.has_tree {
                    self.view_as(shows.into());
                }
                document::close_dialog();
                // Not the button that opened the gallery: playing comes next.
                self.focus.request("do-continue");
            }
            Err(why) => self.notice = Some(Notice::Text(why.into())),
        }
    }

    pub(super) fn apply_settings(&mut self, values: &[(String, String)]) {
        let mut saved = self.pane.run.fresh();
        for (key, value) in values {
            if let Err(why) = run::set(&mut saved, key, value) {
                self.refuse_setting(key, &why);
                return;
            }
        }
        if self.reopen(saved.clone()) {
            document::close_dialog();
            return;
        }
        let refused = Simulation::open(self.pane.run.system.system, &saved).err();
        if let Some(OpenError { words, place: Some(Place::SettingValue(at)) }) = refused {
            let key = saved.config[at].key.clone();
            let prefix = format!("Setting “{}”: ", alias::standard_key(&key));
            let why = words.strip_prefix(&prefix).unwrap_or(&words);
            self.refuse_setting(&key, why);
        }
    }

    /// Shows why a setting is invalid, beside its field if that is open.
    fn refuse_setting(&mut self, key: &str, why: &str) {
        if self.dialog.is_none() && self.shows(Tab::Settings) {
            self.notice = Some(Notice::Setting(key.to_owned().into(), why.to_owned().into()));
            document::focus(&format!("setting-{key}"));
        } else {
            let form = self.pane.shown.settings.iter().find(|form| form.key == key);
            let label = form.map_or(key, |form| &form.label);
            self.notice = Some(Notice::Text(format!("{label}: {why}").into()));
        }
    }

    /// Restarts the script with this bug injected, or with none.
    pub(super) fn inject_bug(&mut self, flaw: Option<&'static Flaw>) {
        let needs = flaw.map_or(&[][..], |flaw| flaw.needs);
        let name = flaw.map_or("none", |flaw| flaw.name);
        let flaw = [("flaw", name)];
        let values =
            needs.iter().chain(&flaw).map(|(key, value)| ((*key).to_owned(), (*value).to_owned()));
        self.apply_settings(&values.collect::<Vec<_>>());
    }

    /// Opens another version of this run, or says why not.
    pub(super) fn replace(&mut self, saved: SavedRun) {
        self.reopen(saved);
    }

    /// Opens another version of this run. Returns whether it opened.
    pub(super) fn reopen(&mut self, saved: SavedRun) -> bool {
        let origin = self.pane.run.origin;
        self.leave_plan();
        // The other run of a comparison stays, and so does the deck.
        let (beside, talk) = (self.beside.take(), self.talk.take());
        let opened = self.open(saved, origin);
        (self.beside, self.talk) = (beside, talk);
        self.player.pause_points |= self.talk.is_some();
        self.difference = None;
        if let Err(why) = &opened {
            self.notice = Some(Notice::Text(why.clone().into()));
        }
        opened.is_ok()
    }

    pub(super) fn return_to_earlier(&mut self) {
        let Some(saved) = self.earlier.pop() else { return };
        if let Err(why) = self.install(saved, Origin::Page) {
            self.notice = Some(Notice::Text(why.into()));
        }
    }

    /// Opens a link, a fragment or the text of a file. The error is a message for the user.
    pub(super) fn open_text(&mut self, text: &str) -> Result<(), String> {
        self.open_deck_or_named(text).unwrap_or_else(|| self.open_link_or_file(text))?;
        self.report_divergence(text);
        Ok(())
    }

    /// Says so if this version plays the runs of a link differently from the one that made it.
    pub(super) fn report_divergence(&mut self, link: &str) {
        if let Some(sentence) = self.links.divergence(link) {
            self.notice = Some(Notice::Diverged(sentence.into()));
        }
    }

    /// Applies the view options of a link to the open runs.
    pub(super) fn apply_view_options(&mut self, link: &str) {
        self.lecture |= link.contains(LECTURE);
        self.arranged = super::arrange::of_link(link);
        // A run without a tree leaves the user's choice for the next system.
        if self.pane.run.system.has_tree {
            self.panes().for_each(|pane| pane.trees.view = view_of(link));
        }
    }

    fn open_link_or_file(&mut self, text: &str) -> Result<(), String> {
        match run::read(text) {
            Ok((saved, origin)) => {
                let is_link = origin != Origin::File;
                let opened = self.open(saved, origin);
                if opened.is_ok() {
                    self.open_second(text);
                }
                match &opened {
                    // A file does not record the view.
                    Ok(()) if is_link => self.apply_view_options(text),
                    Ok(()) => {}
                    Err(why) => self.notice = Some(Notice::Text(why.clone().into())),
                }
                opened
            }
            Err(trouble) => {
                let cause = trouble.cause.clone();
                self.notice = Some(Notice::Trouble(trouble));
                Err(cause)
            }
        }
    }

    /// Opens a deck, or a link that names a built-in scenario, if the text is one.
    pub(super) fn open_deck_or_named(&mut self, text: &str) -> Option<Result<(), String>> {
        let is_file = text.trim().contains(['\n', '\r']);
        let link = if is_file { "" } else { text };
        let opened = match super::deck::read(text) {
            Some(deck) => deck.map(|deck| self.open_deck(deck, link)),
            None => catalog::linked_scenario(text)?.map(|mut runs| {
                runs.shows = match view_of(link) {
                    Some(View::Tree) => Shows::Tree,
                    Some(View::Logs) => Shows::Cluster,
                    None => runs.shows,
                };
                self.open_runs(runs);
                self.arranged = super::arrange::of_link(link);
                self.lecture |= link.contains(LECTURE);
            }),
        };
        if let Err(cause) = opened.clone() {
            let kind = if is_file { TroubleKind::File } else { TroubleKind::Link };
            self.notice = Some(Notice::Trouble(Trouble { cause, kind }));
        }
        Some(opened)
    }

    /// Opens a run in place of this one, and keeps this one to return to.
    pub(super) fn open(&mut self, saved: SavedRun, origin: Origin) -> Result<(), String> {
        let old = self.pane.run.lab.saved(OpensAt::Moment);
        self.install(saved, origin)?;
        self.earlier.push(old);
        if EARLIER_MAX < self.earlier.len() {
            self.earlier.remove(0);
        }
        Ok(())
    }

    pub(super) fn install(&mut self, saved: SavedRun, origin: Origin) -> Result<(), String> {
        let travel = saved.moment.is_some();
        let system = run::find_system(&saved.lab)?;
        let run = Run::open(system, saved, origin)?;
        self.end_comparison();
        self.talk = None;
        self.pane.diagram.reset(&run.saved);
        if run.saved.script.iter().any(|action| action.view().is_some()) {
            self.arranged = None;
        }
        self.pane.run = run;
        self.course = Course::of(system, self.pane.run.title());
        self.pane.selection = None;
        self.refused = None;
        self.followed = (None, None);
        self.pane.trees.node = None;
        self.pane.window = scene::Window::default();
        self.pane.violation_read = None;
        self.pane.recall = Recall::default();
        self.player.pending_seek = None;
        self.paused_by_dialog = PausedByDialog::Nothing;
        self.player.restart(self.pane.run.lab.position().at_us);
        self.player.pause_points = self.preferences.pauses(&self.pane.run);
        let look = self.pane.trees.look(None, self.pane.table.size);
        let room = self.pane.stage.size;
        self.pane.shown = Shown::new(&mut self.pane.run.lab, room, &look);
        document::scroll_up(&[PANEL_ID]);
        self.notice = matches!(origin, Origin::Link | Origin::PausingLink | Origin::File)
            .then(|| foreign(&self.pane.run))
            .flatten();
        self.name_page();
        self.run_changed();
        self.drawer.adapt_to(&self.pane.run);
        if travel {
            self.go(Travel::Moment);
        } else if self.pane.run.is_stopped() {
            // With a stopped clock only the nodes start by themselves; the user picks the rest.
            self.player.playing = false;
            self.go(Travel::To(0));
        } else {
            self.play();
        }
        Ok(())
    }

    /// Opens a file that was read, or shows why it could not be read.
    pub(super) fn file_read(&mut self, read: Result<String, String>) -> bool {
        self.opening = None;
        match read {
            Ok(text) => {
                if self.open_text(&format!("{text}\n")).is_ok() {
                    document::close_dialog();
                }
            }
            Err(why) => self.notice = Some(Notice::Text(why.into())),
        }
        true
    }
}
