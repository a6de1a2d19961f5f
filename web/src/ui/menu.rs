//! Drop-down menus: a button with a popover, and items from the table of actions.

use yew::{
    Callback, Event, Html, KeyboardEvent, UseStateHandle, classes, hook, html, use_state_eq,
};

use super::intent::{Action, Intent, action_info};
use super::widgets::{Enabled, forward};
use crate::ports::{document, events};

/// The controls that the arrow keys cycle through.
const ITEMS: &str = ":popover-open :is(button, input, summary)";

/// A menu. Its body is rendered only once its button is focused or clicked, so that a closed menu
/// costs neither loading time nor time in each frame.
pub(crate) struct Menu(UseStateHandle<bool>);

/// The state of one menu.
#[hook]
pub(crate) fn use_menu() -> Menu {
    Menu(use_state_eq(|| false))
}

impl Menu {
    /// A button that opens a popover. The popover has this id, and the button `ID-button`.
    pub(crate) fn view(
        &self,
        id: &'static str,
        class: &'static str,
        label: Html,
        body: impl FnOnce() -> Html,
    ) -> Html {
        let is_rendered = self.0.setter();
        let render_body = Callback::from(move |()| is_rendered.set(true));
        html! {
            <div class="menu-room" onkeydown={follow_arrow_key}>
                <button
                    type="button"
                    id={format!("{id}-button")}
                    class={classes!("button", class)}
                    popovertarget={id}
                    onfocus={render_body.reform(|_| ())}
                    onclick={render_body.reform(|_| ())}
                >
                    { label }
                </button>
                <div {id} class="popover" popover="auto">if *self.0 { { body() } }</div>
            </div>
        }
    }
}

/// A popover that a button elsewhere opens.
pub(crate) fn popover(id: String, body: Html) -> Html {
    html! { <div {id} class="popover" popover="auto">{ body }</div> }
}

#[expect(clippy::needless_pass_by_value, reason = "it is a listener")]
fn follow_arrow_key(event: KeyboardEvent) {
    if !events::is_in_select(&event) {
        document::focus_by_arrow_key(&event, ITEMS);
    }
}

/// The item for an action.
pub(crate) fn item(action: impl Into<Action>, intent: &Callback<Intent>) -> Html {
    let action = action.into();
    labelled_item(action, action_info(action).label, Enabled::Yes, intent)
}

/// An item with a custom label, which may be disabled. A disabled item can still have the focus.
pub(crate) fn labelled_item(
    action: Action,
    label: &str,
    enabled: Enabled,
    intent: &Callback<Intent>,
) -> Html {
    let row = action_info(action);
    let onclick = forward(intent, move |_| (enabled == Enabled::Yes).then_some(Intent::Do(action)));
    html! {
        <button
            type="button"
            class="menu-item"
            data-action={row.id}
            title={row.title()}
            data-repeats={row.repeats_on_click().then_some("")}
            aria-disabled={(enabled == Enabled::No).then_some("true")}
            {onclick}
        >
            <span>{ label.to_owned() }</span>
            { for row.keys.first().map(|key| html! {
                <kbd translate="no" aria-hidden="true">{ key.label() }</kbd>
            }) }
        </button>
    }
}

/// An item with a checkbox.
#[expect(clippy::fn_params_excessive_bools, reason = "the state of the checkbox")]
pub(crate) fn checkbox_item(
    id: &'static str,
    label: &'static str,
    checked: bool,
    on_change: &Callback<bool>,
) -> Html {
    let onchange = on_change.reform(|event: Event| events::is_checked(&event));
    html! {
        <label class="menu-item">
            <span>{ label }</span>
            <input type="checkbox" {id} {checked} {onchange} />
        </label>
    }
}
