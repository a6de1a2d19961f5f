//! Saves the open run for each entry of the tab's history, so that it survives a reload, Back and
//! Forward.
//!
//! The address alone is not enough: browsers limit how often it is written, a long run does not fit
//! into it, and a reload reads it before the page learns that it is being left. So each entry has
//! an id in its history state, and its latest run is in the tab's storage under that id.

use std::hash::{DefaultHasher, Hash, Hasher};

use catalog::decks;
use playback::OpensAt;
use run_format::{link, pair};
use serde::{Deserialize, Serialize};
use yew::Context;

use super::run::{Origin, PAUSES};
use super::{App, Msg};
use crate::ports::address::{self, AddressBar, Written};
use crate::ports::later::Later;
use crate::ports::shell;
use crate::ports::storage::{Keep, Store};

const KEY_PREFIX: &str = "synod.visit.";
/// The id of the entry that the tab shows. `WebKit` drops the history state on a reload. The shell
/// removes this key when it reloads the page with another run.
const CURRENT_KEY: &str = "synod.entry";
/// Where releases without history ids kept the tab's one run, as a fragment.
const RELEASED_KEY: &str = "synod.run";
/// The most visits that a tab keeps. Browsers keep 50 to 100 history entries.
const VISITS_MAX: usize = 100;
/// The fragment of a run that is too long for a link.
pub(super) const IN_TAB: &str = "#run=file";
/// The delay from a change to writing the address, so that quick changes write it once.
const SOON_MS: u32 = 400;

/// What an entry of the history shows.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Visit {
    /// The run or the place in a deck, with the view options.
    fragment: String,
    /// The file of the deck, if it is too long for a link.
    deck: Option<String>,
    /// The file of the runs, if they are too long for a link or differ from their slide.
    runs: Option<String>,
    is_playing: bool,
}

/// The current entry of the tab's history.
pub(super) struct HistoryEntry {
    id: String,
    address: AddressBar,
    write_later: Option<Later>,
    /// Has the run changed since it was saved?
    is_changed: bool,
}

impl HistoryEntry {
    /// The entry with which the page starts, and what it showed before a reload.
    pub(super) fn initial() -> (Self, Option<Visit>) {
        let entry = Self::new(address::entry_id().or_else(id_before_reload));
        let visit = entry.visit().or_else(released_visit);
        // After a failure, the shell's link and time take precedence.
        (entry, visit.filter(|_| shell::reopen_at_us().is_none()))
    }

    fn new(id: Option<String>) -> Self {
        let id = id.unwrap_or_else(|| {
            let keys = Keep::Tab.keys(KEY_PREFIX);
            let oldest = &keys[..keys.len().saturating_sub(VISITS_MAX)];
            oldest.iter().for_each(|key| Keep::Tab.remove(key));
            address::new_entry_id()
        });
        let entry =
            Self { address: AddressBar::claim(&id), id, write_later: None, is_changed: false };
        entry.mark_current();
        entry
    }

    fn mark_current(&self) {
        // If storage is forbidden, there is no visit to find either.
        let _stored = address::is_embedded() || Keep::Tab.write(CURRENT_KEY, &self.id);
    }

    fn key(&self) -> String {
        format!("{KEY_PREFIX}{}", self.id)
    }

    fn visit(&self) -> Option<Visit> {
        Keep::Tab.read_json(&self.key())
    }

    /// Notes that the entry's address or its saved visit is what the page shows.
    pub(super) const fn mark_opened(&mut self) {
        self.is_changed = false;
    }
}

/// The id of an entry that has lost its history state.
fn id_before_reload() -> Option<String> {
    if !address::is_embedded() {
        return Keep::Tab.read(CURRENT_KEY).filter(|_| address::is_reloaded());
    }
    // A frame gets a new entry when the page around it reloads, so its address identifies it.
    let mut hasher = DefaultHasher::new();
    address::shared().hash(&mut hasher);
    Some(format!("frame-{:016x}", hasher.finish()))
}

/// The run that an earlier release kept in this tab, if it is newer than the address. It is read
/// once, since visits replace it.
fn released_visit() -> Option<Visit> {
    let fragment = Keep::Tab.read(RELEASED_KEY)?;
    Keep::Tab.remove(RELEASED_KEY);
    let deck_of = |link: &str| link.split_once("&slide=").map(|(deck, _)| deck.to_owned());
    let is_newer = address::shared().map_or(!address::is_own(), |address| {
        deck_of(&fragment).is_some() && deck_of(&fragment) == deck_of(&address)
    });
    is_newer.then(|| Visit { fragment, ..Visit::default() })
}

/// Is the link short enough to be opened again?
fn fits_a_link(fragment: &str) -> bool {
    fragment.split("&with=").all(|run| run.len() <= link::LINK_MAX)
}

impl App {
    /// Notes that the run has changed, and gives it to the shell, which offers it after a failure.
    pub(super) fn run_changed(&mut self) {
        self.history.is_changed = true;
        let (first, second) = self.saved(OpensAt::Start);
        let link = pair::encode_optional(&first, second.as_ref());
        shell::run(&format!("#{link}{}", self.manner().concat()));
    }

    /// Saves a changed run at once, and writes the address soon after any change or move.
    pub(super) fn save_changes(&mut self, ctx: &Context<Self>) {
        let is_changed = std::mem::take(&mut self.history.is_changed);
        if is_changed {
            self.save_visit();
        }
        if is_changed || !self.is_busy() && self.history.address.stands_at() != Some(self.stand()) {
            self.write_soon(ctx);
        }
    }

    /// The state that the address should hold.
    fn stand(&self) -> Written {
        let position = self.pane.run.lab.position();
        let slide = self.talk.as_ref().map(|talk| (talk.index, self.pause_points_passed()));
        (position.version, position.at_us, slide, self.manner())
    }

    fn write_soon(&mut self, ctx: &Context<Self>) {
        let write = || Later::after(SOON_MS, ctx.link().callback(|()| Msg::WriteAddress));
        self.history.write_later.get_or_insert_with(write);
    }

    /// Saves the run, and writes it into the address unless that was written too recently.
    pub(super) fn write_address(&mut self, ctx: &Context<Self>) -> bool {
        self.history.write_later = None;
        self.save_visit();
        if self.history.address.is_resting() {
            self.write_soon(ctx);
        } else {
            self.show_address();
        }
        false
    }

    /// Saves the run and writes the address at once, because the page is being left.
    pub(super) fn write_now(&mut self) {
        self.save_visit();
        self.show_address();
    }

    fn show_address(&mut self) {
        let fragment = self.deck_address().unwrap_or_else(|| {
            let link = self.fragment(OpensAt::Moment);
            if fits_a_link(&link) { link } else { format!("{IN_TAB}{}", self.manner().concat()) }
        });
        let state = self.stand();
        self.history.address.write(&fragment, state);
    }

    fn save_visit(&mut self) {
        if shell::has_failed() {
            return;
        }
        // The page may have come back from the browser's cache.
        self.history.mark_current();
        let (first, second) = self.saved(OpensAt::Moment);
        let file = || pair::write_optional(&first, second.as_ref());
        let (fragment, runs) = if let Some(place) = self.deck_address() {
            (place, self.is_off_plan().then(file))
        } else {
            let link = pair::encode_optional(&first, second.as_ref());
            let options = self.manner().concat();
            if fits_a_link(&link) && !link::is_too_large(&first) {
                (format!("#{link}{options}"), None)
            } else {
                (format!("{IN_TAB}{options}"), Some(file()))
            }
        };
        let deck = self.talk.as_ref().and_then(super::deck::Talk::file_if_too_long);
        let resumes = self.player.pending_seek.as_ref().is_some_and(|seek| seek.then_play);
        let visit = Visit { fragment, deck, runs, is_playing: self.player.playing || resumes };
        if !Keep::Tab.write_json(&self.history.key(), &visit) {
            // The address is then the best record, and an older visit must not hide it.
            Keep::Tab.remove(&self.history.key());
        }
    }

    /// Follows the user to another entry of the history: Back, Forward, or a link in the address bar.
    pub(super) fn navigated(&mut self) -> bool {
        if shell::has_failed() {
            return false;
        }
        let (id, link) = (address::entry_id(), address::fragment());
        if id.as_ref().map_or(link.is_none(), |id| *id == self.history.id) {
            // An anchor within the page: both entries show the same run.
            self.history.address = AddressBar::claim(&self.history.id);
            return false;
        }
        self.save_visit();
        self.history = HistoryEntry::new(id);
        match (self.history.visit(), link) {
            (Some(visit), _) => self.restore(&visit),
            (None, Some(link)) => {
                if self.open_text(&link).is_err() {
                    self.pause();
                }
            }
            (None, None) => {}
        }
        self.history.mark_opened();
        true
    }

    /// Shows what an entry of the history showed.
    pub(super) fn restore(&mut self, visit: &Visit) {
        let Visit { fragment, deck, runs, is_playing } = visit;
        let deck = deck.as_deref().map_or_else(|| super::deck::read(fragment), decks::read);
        let restored = match deck {
            Some(deck) => deck.and_then(|deck| {
                self.open_deck(deck, fragment);
                runs.as_deref().map_or(Ok(()), |runs| self.restore_slide(runs, fragment))
            }),
            None => self.restore_runs(runs.as_deref().unwrap_or(fragment), fragment),
        };
        if let Err(why) = restored {
            self.notice = Some(super::Notice::Text(why.into()));
        } else if *is_playing && !address::is_embedded() {
            match &mut self.player.pending_seek {
                Some(seek) => seek.then_play = true,
                None => self.play(),
            }
        }
    }

    /// Opens the runs in a link or file as the user's own, with the view options of a fragment.
    fn restore_runs(&mut self, text: &str, fragment: &str) -> Result<(), String> {
        let origin = if fragment.contains(PAUSES) { Origin::Scenario } else { Origin::Page };
        self.install(run_format::read(text)?, origin)?;
        self.open_second(text);
        self.apply_view_options(fragment);
        Ok(())
    }

    /// Replaces the runs of the current slide by the presenter's changed ones.
    fn restore_slide(&mut self, runs: &str, fragment: &str) -> Result<(), String> {
        self.leave_plan();
        let (talk, view, arranged) = (self.talk.take(), self.pane.trees.view, self.arranged.take());
        let restored = self.restore_runs(runs, fragment);
        (self.talk, self.arranged, self.player.pause_points) = (talk, arranged, true);
        self.panes().for_each(|pane| pane.trees.view = view);
        self.name_page();
        restored
    }
}
