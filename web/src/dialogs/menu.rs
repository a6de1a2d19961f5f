//! The context menu: every action for the selected thing, at the place of the pointer.

use view_model::{Frame, MenuGroup};
use yew::{Callback, Html, KeyboardEvent, Properties, function_component, html};

use crate::faults::groups;
use crate::intent::{Action, Intent};
use crate::look::{ByAddress, Usable, button_again};
use crate::ports::document;

/// See [`Menu`].
#[derive(Properties, PartialEq)]
pub(crate) struct MenuProps {
    /// The actions.
    pub(crate) console: ByAddress<Vec<MenuGroup>>,
    /// The frame that is shown.
    pub(crate) frame: ByAddress<Frame>,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The context menu.
#[function_component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let MenuProps { console, frame, intent } = props;
    let onkeydown = |event: KeyboardEvent| document::walk(&event, document::MENU_BUTTONS);
    html! {
        <div class="menu-body" {onkeydown}>
            { groups(console, intent) }
            <div class="console-end">
                { button_again(Usable::from(frame.can_undo), Action::Undo, intent) }
                { button_again(Usable::from(!frame.faults.is_empty()), Action::HealAll, intent) }
            </div>
        </div>
    }
}
