//! Saves a workspace as a [`HistoryEntry`] for the browser's Back button, and restores it.

use catalog::decks;
use playback::OpensAt;
use run_format::{deck, link, pair};
use serde::{Deserialize, Serialize};

use super::Workspace;
use super::link_options::LinkOptions;
use crate::pane::run::{Origin, Run};
use crate::ports::address::AddressState;
use crate::ui::effect::Effects;

/// Replaces the link of a run that is too long for one. The tab's storage then holds its file.
pub(crate) const RUN_IN_STORAGE: &str = "run=file";

/// What a history entry shows. It is stored as JSON under these field names.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct HistoryEntry {
    /// The runs or the position in a deck, with the view options.
    fragment: String,
    /// The file of the deck, if it is too long for a link.
    deck: Option<String>,
    /// The file of the runs, if they are too long for a link or differ from their slide.
    runs: Option<String>,
    is_playing: bool,
}

impl HistoryEntry {
    pub(crate) fn of_fragment(fragment: String) -> Self {
        Self { fragment, ..Self::default() }
    }

    /// Its link and its files.
    pub(crate) fn into_texts(self) -> impl Iterator<Item = String> {
        [Some(self.fragment), self.deck, self.runs].into_iter().flatten()
    }
}

impl Workspace {
    /// A value that is cheap to compute, and changes whenever the address should.
    pub(crate) fn address_key(&self) -> AddressState {
        let position = self.pane().position();
        let slide = self.deck.as_ref().map(|deck| {
            let value = deck.slider.as_ref().map_or(0, |slider| slider.index);
            [deck.index, self.pane().pause_points_passed(), value]
        });
        (position.version, position.at_us, slide, self.link_options().parts())
    }

    /// The fragment for the address bar.
    pub(crate) fn address_fragment(&mut self) -> String {
        self.deck_fragment().unwrap_or_else(|| {
            let fragment = self.fragment(OpensAt::Playhead);
            let options = self.link_options().encode();
            if fits_in_link(&fragment) && !self.is_code_too_long_for_link() {
                fragment
            } else {
                format!("#{RUN_IN_STORAGE}{options}")
            }
        })
    }

    fn deck_fragment(&self) -> Option<String> {
        let options = LinkOptions { lecture: self.view.is_lecture, ..LinkOptions::default() };
        Some(self.deck.as_ref()?.fragment(&self.session) + &options.encode())
    }

    pub(crate) fn history_entry(&mut self) -> HistoryEntry {
        let (first, second) = self.session.save(OpensAt::Playhead);
        let file = || pair::write_optional(&first, second.as_ref());
        let (fragment, runs) = if let Some(fragment) = self.deck_fragment() {
            (fragment, self.is_off_script().then(file))
        } else {
            let (link, options) =
                (pair::encode_optional(&first, second.as_ref()), self.link_options().encode());
            if fits_in_link(&link) && !link::is_too_large(&first) {
                (format!("#{link}{options}"), None)
            } else {
                (format!("#{RUN_IN_STORAGE}{options}"), Some(file()))
            }
        };
        let deck =
            self.deck.as_ref().filter(|it| it.link.is_none()).map(|it| deck::write(&it.deck));
        HistoryEntry { fragment, deck, runs, is_playing: self.session.player.will_play() }
    }

    pub(crate) fn restore(&mut self, history_entry: &HistoryEntry, fx: &mut Effects) {
        let HistoryEntry { fragment, deck, runs, is_playing } = history_entry;
        let result = match deck.as_deref().map_or_else(|| self.parse_deck(fragment), decks::read) {
            Some(deck) => deck.and_then(|deck| {
                self.open_deck_link(deck, fragment, fx);
                runs.as_deref().map_or(Ok(()), |runs| self.restore_changed_slide(runs, fx))
            }),
            None => self.restore_runs(runs.as_deref().unwrap_or(fragment), fragment, fx),
        };
        if fx.report(result).is_some() && *is_playing && !self.environment.is_embedded {
            match &mut self.session.player.pending_seek {
                Some(seek) => seek.resumes = true,
                None => self.session.play(),
            }
        }
    }

    /// Opens the runs of a link or file as the user's own, with the view options of a fragment.
    fn restore_runs(&mut self, text: &str, fragment: &str, fx: &mut Effects) -> Result<(), String> {
        let options = LinkOptions::parse(fragment);
        let origin = if options.pauses { Origin::Scenario } else { Origin::Page };
        self.load(Run::open(run_format::read(text)?, origin)?, fx);
        self.session.open_second_run(text, fx);
        self.apply_link_options(options);
        Ok(())
    }

    /// Replaces the runs of the current slide by the presenter's changed ones.
    fn restore_changed_slide(&mut self, file: &str, fx: &mut Effects) -> Result<(), String> {
        self.session.record_change();
        let run = Run::open(run_format::read(file)?, Origin::Page)?;
        self.view.adapt_drawer_to(&run);
        self.session.end_comparison(fx);
        self.session.replace_active(run, fx);
        self.session.open_second_run(file, fx);
        self.session.player.stops_at_pause_points = true;
        Ok(())
    }
}

/// Whether the decoder accepts the length of each run in the fragment.
fn fits_in_link(fragment: &str) -> bool {
    fragment.split("&with=").all(|run| run.len() <= link::LINK_MAX)
}
