//! The user's faults: their badge, and partitions. This file lists the actions for
//! the selection, in the fault console, the context menu and the inspector.

pub(crate) mod badge;
mod input;
pub(crate) mod partition;

use view_model::{MenuAction, MenuGroup};
use yew::{Callback, Html, classes, html};

use crate::ui::intent::{FaultIntent, Intent};
use crate::ui::widgets::Enabled;

/// The id of the group of buttons that acts on the selection.
pub(crate) const SELECTION_BUTTONS: &str = "selection-buttons";
/// The id of the field for a request.
pub(crate) const REQUEST_FIELD: &str = "verb-text";

/// Groups of actions, each under its title.
pub(crate) fn groups(groups: &[MenuGroup], intent: &Callback<Intent>) -> Html {
    html! { <>{ for groups.iter().map(|group| section(&group.title, &group.actions, intent)) }</> }
}

/// A list of actions under a title.
pub(crate) fn section(title: &str, actions: &[MenuAction], intent: &Callback<Intent>) -> Html {
    html! {
        <section class="offers">
            <h3 class="panel-title">{ title.to_owned() }</h3>
            { list(actions, intent) }
        </section>
    }
}

/// A list of actions, each with its variants and its help.
pub(crate) fn list(actions: &[MenuAction], intent: &Callback<Intent>) -> Html {
    html! { <ul>{ for actions.iter().map(|it| action(it, intent)) }</ul> }
}

fn action(action: &MenuAction, intent: &Callback<Intent>) -> Html {
    let is_disabled = action.disabled.is_some();
    let class = if action.active { "is-on" } else { "" };
    html! {
        <li class={classes!("offer", is_disabled.then_some("is-disabled"))}>
            <span class="offer-buttons">
                { command_button(
                    &action.label,
                    &action.label,
                    &action.command,
                    class,
                    Enabled::from(!is_disabled),
                    intent,
                ) }
                { for action.variants.iter().filter(|_| !is_disabled).map(|(label, command)| {
                    command_button(
                        label,
                        &format!("{}: {label}", action.label),
                        command,
                        "step",
                        Enabled::Yes,
                        intent,
                    )
                }) }
            </span>
            <span class="offer-help">
                { action.disabled.as_ref().unwrap_or(&action.help).clone() }
            </span>
        </li>
    }
}

/// A button that sends this command to the run.
fn command_button(
    label: &str,
    name: &str,
    command: &str,
    class: &'static str,
    enabled: Enabled,
    intent: &Callback<Intent>,
) -> Html {
    let to_send = command.to_owned();
    let onclick = intent.reform(move |_| Intent::Fault(FaultIntent::Intervene(to_send.clone())));
    html! {
        <button
            type="button"
            class={classes!("button", "small", class)}
            aria-label={name.to_owned()}
            title={command.to_owned()}
            disabled={enabled == Enabled::No}
            {onclick}
        >
            { label.to_owned() }
        </button>
    }
}
