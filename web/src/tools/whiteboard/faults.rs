//! The buttons for the most common faults. Each label names what the next click does.

use view_model::MenuAction;
use yew::{Callback, Html, classes, html};

use crate::ui::intent::{Action, FaultAction, Intent, action_info};
use crate::ui::widgets::with_icon;

/// The faults that have keyboard shortcuts, by the verb of their menu action.
const VERBS: [(&str, Action); 5] = [
    ("crash", Action::Fault(FaultAction::Crash)),
    ("cut", Action::Fault(FaultAction::Isolate)),
    ("slow", Action::Fault(FaultAction::Slow)),
    ("pause", Action::Fault(FaultAction::PauseNode)),
    ("jump", Action::Fault(FaultAction::JumpClock)),
];

/// The buttons of those faults with these verbs that are possible.
pub(super) fn possible_faults(
    actions: &[MenuAction],
    verbs: &[&str],
    intent: &Callback<Intent>,
) -> Html {
    let named = VERBS.iter().filter(|(verb, _)| verbs.contains(verb));
    let possible = named.filter_map(|(verb, action)| {
        let entry = actions.iter().find(|entry| entry.verb == *verb && entry.disabled.is_none())?;
        Some(button(*action, entry, intent))
    });
    possible.collect()
}

fn button(action: Action, entry: &MenuAction, intent: &Callback<Intent>) -> Html {
    let row = action_info(action);
    let icon = if entry.active {
        "rotate-ccw"
    } else if action == Action::Fault(FaultAction::PauseNode) {
        "circle-pause"
    } else {
        "zap"
    };
    html! {
        <button
            type="button"
            id={format!("verb-{}", row.id)}
            class={classes!("button", "quiet", "verb", entry.active.then_some("is-on"))}
            title={format!("{} ({})", entry.help, row.keys[0].label())}
            onclick={intent.reform(move |_| Intent::Do(action))}
        >
            { with_icon(icon, &entry.label) }
        </button>
    }
}
