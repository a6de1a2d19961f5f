//! The state of the Details drawer, which is a bottom sheet on a phone.

use super::App;
use super::run::Run;
use crate::intent::Tab;
use crate::panels::{PANEL_ID, tab_id};
use crate::ports::{document, focus, media};

/// Whether the drawer is open, and on which tab.
#[derive(Clone, Copy)]
pub(super) struct DrawerState {
    pub(super) is_open: bool,
    pub(super) tab: Tab,
}

impl Default for DrawerState {
    fn default() -> Self {
        Self { is_open: false, tab: Tab::Events }
    }
}

impl DrawerState {
    /// A run with a stopped clock and no script advances only through the inboxes, so they open.
    pub(super) fn adapt_to(&mut self, run: &Run) {
        if run.is_stopped() && run.saved.script.is_empty() {
            *self = Self { is_open: true, tab: Tab::Inbox };
        } else if self.tab == Tab::Inbox {
            self.tab = Tab::Events;
        }
    }
}

impl App {
    /// Is the drawer on screen?
    pub(super) const fn shows_drawer(&self) -> bool {
        self.drawer.is_open && !self.lecture
    }

    /// Is this tab on screen?
    pub(super) fn shows(&self, tab: Tab) -> bool {
        self.shows_drawer() && self.drawer.tab == tab
    }

    /// Opens the drawer on this tab. That ends the lecture view, which has no drawer.
    pub(super) fn open_tab(&mut self, tab: Tab) {
        self.drawer = DrawerState { is_open: true, tab };
        self.lecture = false;
        document::scroll_up(&[PANEL_ID]);
        self.refresh_panels();
    }

    /// The same, and moves the focus there.
    pub(super) fn focus_tab(&mut self, tab: Tab) {
        self.open_tab(tab);
        self.focus.request(tab_id(tab));
    }

    pub(super) fn toggle_drawer(&mut self) {
        if !self.shows_drawer() {
            self.open_tab(self.drawer.tab);
            return;
        }
        if focus::is_within(".drawer") {
            self.focus.request("do-details");
        }
        self.drawer.is_open = false;
    }

    /// Turns the drawer to a new selection. On a phone a selection always opens it.
    pub(super) fn show_selection(&mut self) {
        if !self.shows(Tab::Faults) {
            self.drawer.tab = Tab::Inspect;
            document::scroll_up(&[PANEL_ID]);
        }
        self.drawer.is_open |= !self.lecture && media::is_narrow();
    }
}
