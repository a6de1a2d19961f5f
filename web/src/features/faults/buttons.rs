//! The buttons for the most common faults. Each label names what the next click does.

use view_model::MenuAction;
use yew::{Callback, Html, classes, html};

use crate::ui::intent::{Action, FaultAction, Intent, action_info};

/// The faults that have keyboard shortcuts, by the verb of their menu action.
const VERBS: [(&str, Action); 5] = [
    ("crash", Action::Fault(FaultAction::Crash)),
    ("cut", Action::Fault(FaultAction::Isolate)),
    ("slow", Action::Fault(FaultAction::Slow)),
    ("pause", Action::Fault(FaultAction::PauseNode)),
    ("jump", Action::Fault(FaultAction::JumpClock)),
];

/// The row of buttons, with ids that begin with `prefix`. For a system that reads the wall clock,
/// the faults that break leases replace Slow.
pub(crate) fn fault_buttons(
    actions: &[MenuAction],
    prefix: &str,
    intent: &Callback<Intent>,
) -> Html {
    let menu_action = |verb: &str| actions.iter().find(|entry| entry.verb == verb);
    let hidden: &[&str] =
        if menu_action("jump").is_some() { &["slow"] } else { &["pause", "jump"] };
    let shown = VERBS.iter().filter(|(verb, _)| !hidden.contains(verb));
    html! {
        <div class="verbs" role="group" aria-label="Common faults">
            { for shown.map(|(verb, action)| button(*action, prefix, menu_action(verb), intent)) }
        </div>
    }
}

/// The buttons of those faults with these verbs that are possible.
pub(crate) fn possible_faults(
    actions: &[MenuAction],
    verbs: &[&str],
    lit: Option<&str>,
    intent: &Callback<Intent>,
) -> Html {
    let named = VERBS.iter().filter(|(verb, _)| verbs.contains(verb));
    let possible = named.filter_map(|(verb, action)| {
        let entry = actions.iter().find(|entry| entry.verb == *verb && entry.disabled.is_none())?;
        let button = button(*action, "verb", Some(entry), intent);
        Some(if lit == Some(verb) {
            html! { <span class="is-lit">{ button }</span> }
        } else {
            button
        })
    });
    possible.collect()
}

fn button(
    action: Action,
    prefix: &str,
    entry: Option<&MenuAction>,
    intent: &Callback<Intent>,
) -> Html {
    let row = action_info(action);
    let disabled = entry.and_then(|entry| entry.disabled.clone());
    let active = entry.is_some_and(|entry| entry.active);
    let label = entry.map_or(row.label, |entry| entry.label.as_str()).to_owned();
    let help = entry.map_or("Select a node first", |entry| &entry.help);
    let is_disabled = entry.is_none() || disabled.is_some();
    let title = disabled.unwrap_or_else(|| format!("{help} ({})", row.keys[0].label()));
    let onclick = intent.reform(move |_| Intent::Do(action));
    html! {
        <button
            type="button"
            id={format!("{prefix}-{}", row.id)}
            class={classes!("button", "verb", active.then_some("is-on"))}
            aria-disabled={is_disabled.then_some("true")}
            {title}
            {onclick}
        >
            { label }
        </button>
    }
}
