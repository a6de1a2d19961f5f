//! The callbacks through which components reach the root.

use yew::Callback;
use yew::html::Scope;

use super::{App, Msg};
use crate::ui::intent::Intent;
use crate::ui::slot::Slot;

/// The callbacks that components get. They are created once, so that unchanged props compare equal.
pub(crate) struct Callbacks {
    pub(super) intent: Callback<Intent>,
    /// The callback of each pane, by slot.
    panes: [Callback<Intent>; 2],
}

impl Callbacks {
    pub(super) fn new(link: &Scope<App>) -> Self {
        let panes = [Slot::First, Slot::Second]
            .map(|slot| link.callback(move |intent| Msg::PaneIntent(slot, intent)));
        Self { intent: link.callback(Msg::Intent), panes }
    }

    pub(super) fn of(&self, slot: Slot) -> Callback<Intent> {
        self.panes[usize::from(slot == Slot::Second)].clone()
    }
}
