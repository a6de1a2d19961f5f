//! Writes the view into the options of a link, and reads it back.

use catalog::links::LinkOptions;

use super::ViewState;
use crate::session::Session;
use crate::ui::intent::MainView;

impl ViewState {
    /// The view options that a link needs to reproduce the page.
    pub(crate) fn link_options(&self, session: &Session) -> LinkOptions {
        let pane = &session.runs.active;
        let is_default = |main_view: &MainView| {
            *main_view == MainView::Tree && session.runs.default_main_view() == MainView::Tree
        };
        LinkOptions {
            main_view: session
                .runs
                .main_view(pane)
                .filter(|main_view| !is_default(main_view))
                .map(Into::into),
            arrangement: self.custom_arrangement(pane),
            pauses: session.player.waits_at_stops && session.runs.stops().exist(),
            lecture: self.is_lecture,
            playground: session.is_free(),
            rules: self.rules.is_open,
        }
    }

    pub(crate) fn apply_link_options(&mut self, options: LinkOptions, session: &mut Session) {
        self.is_lecture |= options.lecture;
        self.pin_arrangement(options.arrangement);
        self.rules.is_open = options.rules;
        session.runs.suggest_main_view(options.main_view.map(Into::into));
    }
}
