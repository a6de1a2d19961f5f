//! Decides whether a run has its timeline while Details is closed, and whether that is remembered.

use super::Workspace;
use crate::pane::run::Origin;
use crate::ui::effect::{Derived, Effects};

impl Workspace {
    /// Gives what has just been opened a timeline, if nothing else leads through it.
    pub(super) fn choose_timeline(&mut self, fx: &mut Effects) {
        let has_own_way = self.environment.is_embedded()
            || self.session.is_free()
            || self.is_challenge()
            || self.has_stops();
        // Code is debugged event by event.
        self.view.needs_timeline = self.has_editor() || !has_own_way;
        fx.invalidate(Derived::Panels);
    }

    /// Whether the browser remembers that Details is open. On a phone it covers half the picture,
    /// and what a reader does in somebody's article says nothing about the page itself.
    pub(crate) fn keeps_details(&self) -> bool {
        self.shows_player()
            && !self.view.is_lecture
            && !self.environment.is_embedded()
            && !(self.view.is_narrow)()
    }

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

    fn open(page: &mut Workspace, link: &str) -> bool {
        let fx = &mut Effects::default();
        page.follow_link(&Link::parse(link), fx).unwrap();
        page.refresh(fx);
        page.view.is_detailed()
    }

    #[test]
    fn timeline_follows_from_run_and_host() {
        install_engine();
        let free_run = workspace("").bookmark(playback::OpensAt::Start).own_fragment();
        let links = ["#deck=raft", "#scenario=split-vote", &free_run, "#exercise=raft"];
        for (host, expected) in
            [(None, [false, false, true, true]), (Some(Host::Page), [false, false, false, true])]
        {
            let mut page = workspace("");
            page.environment.host = host;
            assert_eq!(links.map(|link| open(&mut page, link)), expected, "{host:?}");
        }
    }

    #[test]
    fn details_take_nothing_away() {
        for link in ["#deck=paxos&slide=duel&stop=1", "#play=raft"] {
            let mut page = workspace(link);
            let shown = |page: &Workspace| {
                let has_slider = page.deck.as_ref().map(|deck| deck.shows_slider(&page.session));
                (page.playground().is_some(), has_slider, page.caption_row().text)
            };
            let before = shown(&page);
            assert!(before.0 || before.1 == Some(true), "{link}");

            let fx = &mut Effects::default();
            page.perform_view_action(ViewAction::Details, fx);
            page.refresh(fx);
            assert!(page.view.is_detailed() && shown(&page) == before, "{link}");
            page.perform_view_action(ViewAction::Details, fx);
            assert!(!page.view.is_detailed(), "{link}");
        }
    }
}
