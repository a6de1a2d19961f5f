//! Decides between the simple player and all controls.

use super::{Environment, Workspace};
use crate::features::view_state::{Level, ViewState};
use crate::pane::run::Origin;
use crate::ui::effect::{Effect, Effects};

impl Environment {
    /// Switches to the other level as the user's own choice, and returns it.
    pub(crate) fn toggle_level(&mut self, view: &mut ViewState, fx: &mut Effects) -> Level {
        let level = if view.is_simple() { Level::AllControls } else { Level::Simple };
        self.preferred_level = level;
        view.show_level(level, fx);
        fx.push(Effect::FocusAfterRender("do-all-controls"));
        level
    }
}

impl Workspace {
    /// Shows the level that suits what has just been opened.
    pub(super) fn choose_level(&mut self, fx: &mut Effects) {
        // An exercise needs its timeline.
        let level = if self.has_editor() {
            Level::AllControls
        } else if self.environment.is_embedded() || self.session.is_free() || self.is_challenge() {
            Level::Simple
        } else if self.has_stops() {
            self.environment.preferred_level
        } else {
            Level::AllControls
        };
        self.view.set_level(level, fx);
    }

    /// Only the simple player has the buttons of a challenge.
    fn is_challenge(&self) -> bool {
        match &self.deck {
            Some(deck) => deck.is(catalog::decks::CHALLENGES),
            None => self.pane().run.saved.opens_with_challenge(),
        }
    }

    /// Whether the code of the run can be edited beside it.
    pub(crate) fn has_editor(&self) -> bool {
        self.pane().run.program().is_some() && self.deck.is_none()
    }

    /// Whether a reader follows it from stop to stop. An author who tries a run does not.
    fn has_stops(&self) -> bool {
        let is_followed = self.session.player.waits_at_stops
            && self.stops().exist()
            && self.pane().run.origin != Origin::Page;
        self.deck.is_some() || self.edited_slide.is_some() || is_followed
    }
}

#[cfg(test)]
mod tests {
    use catalog::links::Link;

    use super::*;
    use crate::ports::address::Host;
    use crate::test_support::{install_engine, workspace};
    use crate::ui::intent::ViewAction;
    use crate::workspace::Destination;

    fn open(page: &mut Workspace, link: &str) -> Level {
        let fx = &mut Effects::default();
        page.follow_link(&Link::parse(link), fx).unwrap();
        page.refresh(fx);
        page.view.level
    }

    #[test]
    fn level_follows_from_run_choice_and_host() {
        use Level::{AllControls, Simple};
        install_engine();
        let free_run = workspace("").bookmark(playback::OpensAt::Start).quick_fragment();
        let links = ["#deck=raft", "#scenario=split-vote", &free_run, "#exercise=raft"];
        for (preferred_level, host, expected) in [
            (Simple, None, [Simple, Simple, AllControls, AllControls]),
            (AllControls, None, [AllControls; 4]),
            (AllControls, Some(Host::Page), [Simple, Simple, Simple, AllControls]),
        ] {
            let mut page = workspace("");
            (page.environment.preferred_level, page.environment.host) = (preferred_level, host);
            assert_eq!(links.map(|link| open(&mut page, link)), expected, "{host:?}");
        }
    }

    #[test]
    fn simple_player_offers_slider_only_at_last_stop() {
        for (preferred_level, stop, is_shown) in
            [(Level::Simple, 1, false), (Level::Simple, 5, true), (Level::AllControls, 1, true)]
        {
            let mut page = workspace("");
            page.environment.preferred_level = preferred_level;
            open(&mut page, &format!("#deck=paxos&slide=duel&stop={stop}"));
            assert_eq!(
                page.deck.unwrap().shows_slider(&page.session, &page.view),
                is_shown,
                "{preferred_level:?} at {stop}"
            );
        }
    }

    #[test]
    fn revealed_controls_survive_a_reload_but_are_no_choice() {
        let fx = &mut Effects::default();
        let mut page = workspace("");
        page.environment.preferred_level = Level::Simple;
        open(&mut page, "#deck=raft&slide=tied-vote");
        page.perform_view_action(ViewAction::Metrics, fx);
        assert!(page.view.shows_drawer());

        let Destination::Entry(entry) = Destination::of_entry(page.history_entry()) else {
            panic!("a slide is not the home page")
        };
        assert_eq!(open(&mut page, "#scenario=duel"), Level::Simple);
        page.restore(&entry, fx);
        page.refresh(fx);
        assert_eq!(page.view.level, Level::AllControls);
    }
}
