//! The callbacks through which components reach the root.

use yew::Callback;
use yew::html::Scope;

use super::{App, Msg};
use crate::pane::Pane;
use crate::pane::stage::PointerInput;
use crate::ui::intent::Intent;
use crate::ui::slot::Slot;

/// The callbacks that components get. They are created once, so that unchanged props compare equal.
pub(crate) struct Callbacks {
    pub(super) intent: Callback<Intent>,
    /// The callbacks of each pane, by slot.
    panes: [(Callback<Intent>, Callback<PointerInput>); 2],
}

impl Callbacks {
    pub(super) fn new(link: &Scope<App>) -> Self {
        let panes = [Slot::First, Slot::Second].map(|slot| {
            let on_intent = link.callback(move |intent| Msg::PaneIntent(slot, intent));
            (on_intent, link.callback(move |event| Msg::Pointer(slot, event)))
        });
        Self { intent: link.callback(Msg::Intent), panes }
    }

    pub(super) fn of(&self, pane: &Pane) -> (Callback<Intent>, Callback<PointerInput>) {
        self.panes[usize::from(pane.slot == Slot::Second)].clone()
    }
}
