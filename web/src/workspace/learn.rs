//! The page Learn. It has an address of its own, and the open run waits behind it.

use catalog::links::Shelf;

use super::Workspace;
use crate::ui::effect::{Derived, Effect, Effects};

/// What Learn shows.
pub(crate) struct Learn {
    pub(crate) shelf: Shelf,
    /// While it has any text, its results replace the shelf.
    pub(crate) query: String,
    /// Whether the run behind it goes on when it is closed.
    was_playing: bool,
}

impl Workspace {
    /// Whether the page is the player, and neither the home page nor Learn.
    pub(crate) const fn shows_player(&self) -> bool {
        !self.is_home && self.learn.is_none()
    }

    /// Back returns to what was open. The shelves share one entry of the tab's history.
    pub(crate) fn open_learn(&mut self, shelf: Shelf, fx: &mut Effects) {
        let was_playing = if let Some(open) = &self.learn {
            open.was_playing
        } else {
            self.replaced = Some(self.history_entry());
            // The list of keys links here, and holds the run while it is open.
            self.session.resume();
            self.session.player.will_play()
        };
        self.learn = Some(Learn { shelf, query: String::new(), was_playing });
        self.session.pause(fx);
        self.with_workbench(|workbench, _| workbench.reload_storage());
        fx.push(Effect::CloseDialog);
        fx.invalidate(Derived::Title);
        fx.invalidate(Derived::SavedRun);
    }

    pub(crate) fn search(&mut self, query: String, fx: &mut Effects) {
        if let Some(learn) = &mut self.learn {
            learn.query = query;
            fx.invalidate(Derived::SavedRun);
        }
    }

    /// Returns to the run or the home page behind Learn.
    pub(super) fn close_learn(&mut self, fx: &mut Effects) {
        self.replaced = Some(self.history_entry());
        self.uncover(fx);
    }

    /// The same without a new entry in the tab's history.
    pub(crate) fn uncover(&mut self, fx: &mut Effects) {
        if self.learn.take().is_some_and(|learn| learn.was_playing) {
            self.session.play();
        }
        fx.invalidate(Derived::Title);
    }
}

#[cfg(test)]
mod tests {
    use catalog::links::Link;

    use super::*;
    use crate::test_support::workspace;

    #[test]
    fn escape_returns_to_the_run_with_its_undo() {
        let (mut page, fx) = (workspace("#play=raft"), &mut Effects::default());
        page.session.inject("crash s2", fx);
        page.open_learn(Shelf::Scenarios, fx);
        page.refresh(fx);
        assert_eq!(page.history_entry().address, "#learn=scenarios");
        assert!(!page.session.player.will_play());

        page.escape(fx);
        page.refresh(fx);
        assert!(page.shows_player() && page.session.player.will_play());
        assert!(page.pane().data.frame.can_undo);
    }

    #[test]
    fn link_to_the_covered_playground_keeps_its_run() {
        let (mut page, fx) = (workspace("#play=raft"), &mut Effects::default());
        page.session.inject("crash s2", fx);
        page.open_learn(Shelf::Course, fx);
        page.open_link(&Link::parse("#play=raft"), fx).unwrap();
        page.refresh(fx);
        assert!(page.shows_player() && page.pane().data.frame.can_undo);
    }

    #[test]
    fn back_from_a_result_restores_the_search() {
        let (mut page, fx) = (workspace("#play=raft"), &mut Effects::default());
        page.open_learn(Shelf::Course, fx);
        page.search("split vote".to_owned(), fx);
        page.open_link(&Link::parse("#scenario=split-vote"), fx).unwrap();
        page.refresh(fx);
        assert!(page.shows_player());

        let left = page.replaced.take().unwrap();
        page.restore(&left.parse(), fx);
        page.refresh(fx);
        assert_eq!(page.learn.unwrap().query, "split vote");
    }
}
