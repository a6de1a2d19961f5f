//! The context menu: every action for the selection.

use view_model::{Frame, MenuGroup};
use yew::{Callback, Html, KeyboardEvent, Properties, function_component, html};

use crate::faults;
use crate::intent::{Action, Intent};
use crate::ports::document;
use crate::widgets::{ByAddress, Enabled, button_without_id};

#[derive(Properties, PartialEq)]
pub(crate) struct MenuProps {
    pub(crate) groups: ByAddress<Vec<MenuGroup>>,
    pub(crate) frame: ByAddress<Frame>,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let MenuProps { groups, frame, intent } = props;
    let onkeydown =
        |event: KeyboardEvent| document::focus_by_arrow_key(&event, document::MENU_BUTTONS);
    html! {
        <div class="menu-body" {onkeydown}>
            { faults::groups(groups, intent) }
            <div class="console-end">
                { button_without_id(Enabled::from(frame.can_undo), Action::Undo, intent) }
                { button_without_id(Enabled::from(!frame.faults.is_empty()), Action::HealAll, intent) }
            </div>
        </div>
    }
}
