//! The buttons for the most common faults. The label of each is its next effect.

use lab::MenuAction;
use yew::{Callback, Html, classes, html};

use crate::intent::{Action, Intent, row_of};

/// The faults that have keys, by their verb among the offers.
pub(super) const VERBS: [(&str, Action); 5] = [
    ("crash", Action::Crash),
    ("cut", Action::Cut),
    ("slow", Action::Slow),
    ("pause", Action::PauseNode),
    ("jump", Action::JumpClock),
];

/// The row of buttons, with ids that begin with `prefix`. A system that reads the wall clock shows
/// the faults that break leases in place of Slow.
pub(crate) fn fault_buttons(
    offers: &[MenuAction],
    prefix: &str,
    intent: &Callback<Intent>,
) -> Html {
    let offer_of = |verb: &str| offers.iter().find(|offer| offer.verb == verb);
    let hidden: &[&str] = if offer_of("jump").is_some() { &["slow"] } else { &["pause", "jump"] };
    let shown = VERBS.iter().filter(|(verb, _)| !hidden.contains(verb));
    html! {
        <div class="verbs" role="group" aria-label="Common faults">
            { for shown.map(|(verb, action)| button(*action, prefix, offer_of(verb), intent)) }
        </div>
    }
}

fn button(
    action: Action,
    prefix: &str,
    offer: Option<&MenuAction>,
    intent: &Callback<Intent>,
) -> Html {
    let row = row_of(action);
    let disabled = offer.and_then(|offer| offer.disabled.clone());
    let active = offer.is_some_and(|offer| offer.active);
    let label = offer.map_or(row.label, |offer| offer.label.as_str()).to_owned();
    let help = offer.map_or("Select a node first", |offer| &offer.help);
    let cannot = offer.is_none() || disabled.is_some();
    let title = disabled.unwrap_or_else(|| format!("{help} ({})", row.keys[0].shown()));
    let onclick = intent.reform(move |_| Intent::Do(action));
    html! {
        <button type="button" id={format!("{prefix}-{}", row.id)} class={classes!("button", "verb", active.then_some("is-on"))}
            aria-disabled={cannot.then_some("true")} {title} {onclick}>{ label }</button>
    }
}
