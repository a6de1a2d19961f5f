//! The context menu: every action for the selection.

use view_model::{Frame, MenuGroup};
use yew::{Callback, Html, KeyboardEvent, Properties, function_component, html};

use crate::faults;
use crate::intent::{Action, Intent};
use crate::look::{ByAddress, Usable, button_again};
use crate::ports::document;

#[derive(Properties, PartialEq)]
pub(crate) struct MenuProps {
    pub(crate) groups: ByAddress<Vec<MenuGroup>>,
    pub(crate) frame: ByAddress<Frame>,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let MenuProps { groups, frame, intent } = props;
    let onkeydown = |event: KeyboardEvent| document::walk(&event, document::MENU_BUTTONS);
    html! {
        <div class="menu-body" {onkeydown}>
            { faults::groups(groups, intent) }
            <div class="console-end">
                { button_again(Usable::from(frame.can_undo), Action::Undo, intent) }
                { button_again(Usable::from(!frame.faults.is_empty()), Action::HealAll, intent) }
            </div>
        </div>
    }
}
