//! The badge of invariants, which opens a list of them with their status and assumptions.

use view_model::{Frame, InvariantState, InvariantStatus};
use yew::{Callback, Html, html};

use crate::pane::run::Finding;
use crate::ui::intent::Intent;
use crate::ui::menu::Menu;
use crate::ui::widgets::glossary_term;

pub(super) fn badge(
    menu: &Menu,
    frame: &Frame,
    finding: Option<Finding>,
    intent: &Callback<Intent>,
) -> Html {
    let all = &frame.invariants;
    let violated: Vec<&InvariantStatus> =
        all.iter().filter(|it| it.state == InvariantState::Violated).collect();
    // A narrow header has room only for the icon and one word.
    let (class, icon, word, text) = match (&violated[..], finding) {
        ([], None) => ("badge is-good", "✓", "", format!("{} invariants hold", all.len())),
        ([], Some(Finding::FailedCheck)) => {
            ("badge is-bad", "!", "Failed", "Check failed".to_owned())
        }
        ([], Some(Finding::NoVerdict)) => ("badge is-doubt", "?", "", "No verdict".to_owned()),
        ([one], _) => ("badge is-bad", "!", "Violation", format!("{} violated", one.name)),
        _ => ("badge is-bad", "!", "Violation", format!("{} invariants violated", violated.len())),
    };
    let label = html! {
        <>
            <span aria-hidden="true">
                { icon }
                if !word.is_empty() { <span class="narrow-only">{ word }</span> }
            </span>
            <span class="badge-text">{ text }</span>
        </>
    };
    menu.view("invariants", class, label, || invariants(frame, intent))
}

/// Lists all invariants, violated ones first, so that they are visible without scrolling.
fn invariants(frame: &Frame, intent: &Callback<Intent>) -> Html {
    let invariants = &frame.invariants;
    let in_state = |state: InvariantState| invariants.iter().filter(move |it| it.state == state);
    let sorted = in_state(InvariantState::Violated).chain(in_state(InvariantState::Holds));
    let mut shared = invariants.first().map_or_default(|first| first.assumptions.clone());
    shared.retain(|assumption| invariants.iter().all(|it| it.assumptions.contains(assumption)));
    html! {
        <section class="invariants" aria-label="Invariants">
            <p class="invariants-title">{ "Invariants, checked after every event" }</p>
            <ul class="invariant-list">{ for sorted.map(|it| invariant(it, &shared, intent)) }</ul>
            { for frame.unchecked.iter().map(|it| html! {
                <p class="assumptions"><b>{ "Not checked: " }</b>{ *it }</p>
            }) }
            if !shared.is_empty() { { assumptions("Assumptions of all invariants", &shared) } }
        </section>
    }
}

fn invariant(invariant: &InvariantStatus, shared: &[&str], intent: &Callback<Intent>) -> Html {
    let (class, icon, status) = match invariant.state {
        InvariantState::Holds => ("invariant", "✓", "holds: "),
        InvariantState::Violated => ("invariant is-violated", "!", "violated: "),
    };
    let specific: Vec<&str> =
        invariant.assumptions.iter().copied().filter(|it| !shared.contains(it)).collect();
    html! {
        <li {class} title={invariant.source.clone()}>
            <i class="invariant-sign" aria-hidden="true">{ icon }</i>
            <div>
                <span class="unseen">{ status }</span>
                { glossary_term(&invariant.name, intent) }
                <p class="invariant-words">{ &invariant.statement }</p>
                if let Some(broken) = &invariant.broken_assumption {
                    <p class="assumptions"><b>{ "Expected violation. " }</b>{ broken }</p>
                }
                if !specific.is_empty() {
                    { assumptions("Assumptions", &specific) }
                }
            </div>
        </li>
    }
}

fn assumptions(title: &'static str, list: &[&'static str]) -> Html {
    html! {
        <details class="assumptions">
            <summary>{ title }</summary>
            { for list.iter().map(|assumption| html! { <p>{ *assumption }</p> }) }
        </details>
    }
}
