//! The links to the open runs and deck.

use catalog::links::LinkOptions;
use playback::OpensAt;
use run_format::deck::Deck;
use run_format::{SavedRun, link, pair};

use super::Workspace;
use crate::ui::intent::MainView;

impl Workspace {
    /// The view options that a link needs to reproduce the page.
    pub(super) fn link_options(&self) -> LinkOptions {
        let (session, pane) = (&self.session, self.pane());
        let is_default = |main_view: &MainView| {
            *main_view == MainView::Tree && session.runs.default_main_view() == MainView::Tree
        };
        LinkOptions {
            main_view: session
                .runs
                .main_view(pane)
                .filter(|main_view| !is_default(main_view))
                .map(Into::into),
            arrangement: self.view.custom_arrangement(pane),
            pauses: session.player.stops_at_pause_points && pane.has_pause_points(),
            lecture: self.view.is_lecture,
        }
    }

    /// Completes a fragment, which starts with `#`, to a URL.
    pub(crate) fn url(&self, fragment: &str) -> String {
        format!("{}{fragment}", self.environment.base_url)
    }

    /// The fragment of a link to these runs, with their digests and the view options.
    pub(crate) fn fragment_of(&self, (first, second): &(SavedRun, Option<SavedRun>)) -> String {
        format!("#{}{}", self.links.to_runs(first, second.as_ref()), self.link_options().encode())
    }

    pub(crate) fn fragment(&mut self, opens_at: OpensAt) -> String {
        let runs = self.session.save(opens_at);
        self.fragment_of(&runs)
    }

    /// The fragment for the shell to show after a crash. It has no digests, which take a replay.
    pub(crate) fn recovery_fragment(&mut self) -> String {
        let (first, second) = self.session.save(OpensAt::Start);
        format!(
            "#{}{}",
            pair::encode_optional(&first, second.as_ref()),
            self.link_options().encode()
        )
    }

    /// The URL of a deck. `None` if the deck is too long for a link.
    pub(crate) fn deck_url(&self, deck: &Deck) -> Option<String> {
        self.links.to_deck(deck).map(|link| self.url(&format!("#{link}")))
    }

    /// The label and URL of a link to the whole deck, or to the scenario by name.
    pub(crate) fn short_link(&self) -> Option<(&'static str, String)> {
        let (label, fragment) = match self.deck.as_ref().and_then(|deck| deck.link.as_ref()) {
            Some(link) => ("Link to the whole deck", format!("#{link}")),
            None => (
                "Short link to the scenario",
                format!("#scenario={}", self.session.runs.scenario_name()?),
            ),
        };
        Some((label, self.url(&fragment)))
    }

    /// The shortest fragment for the current position. A shorter link gives a coarser QR code,
    /// which scans from further away.
    pub(crate) fn shortest_fragment(&mut self) -> String {
        let mut candidates = Vec::new();
        if let Some(deck) = self.deck.as_ref().filter(|deck| deck.link.is_some()) {
            if deck.card().is_some() {
                return deck.fragment(&self.session);
            }
            let is_at_stop = self.pane().data.frame.pause_point.is_some()
                || deck.is_at_slide_start(&self.session);
            if is_at_stop && !self.is_off_script() {
                candidates.push(deck.fragment(&self.session));
            }
        }
        // The audience uses phones, so the lecture view is left out.
        let options = LinkOptions { lecture: false, ..self.link_options() }.encode();
        let (first, second) = self.session.save(OpensAt::Playhead);
        let suffix = self.links.digest_part(&first, second.as_ref()) + &options;
        if second.as_ref().is_none_or(|second| {
            (&second.interventions, &second.suspension) == (&first.interventions, &first.suspension)
        }) && let Some(name) = self.session.runs.scenario_name()
        {
            let SavedRun { interventions, suspension, digests, position, .. } = first.clone();
            let changes = SavedRun {
                interventions,
                suspension,
                digests,
                position,
                ..SavedRun::new(&first.system)
            };
            let changes = link::encode(&changes).replacen('s', "then", 1);
            candidates.push(format!("#scenario={name}&{changes}{suffix}"));
        }
        let full = format!("#{}{suffix}", pair::encode_optional(&first, second.as_ref()));
        candidates.into_iter().fold(full, |a, b| if a.len() < b.len() { a } else { b })
    }
}
