//! The dialog "Inject a bug": restarts the run with one rule of the protocol disabled.

use verify::fuzz::PROGRESS;
use view_model::Flaw;
use yew::{Callback, Html, Properties, classes, function_component, html};

use super::Card;
use crate::intent::Intent;
use crate::look::ByAddress;

/// Added for the liveness property. The page cannot check it, because no single state violates it.
const LIVENESS_NOTE: &str =
    ", a liveness property that the page does not check: watch for elections and commits to stall";

/// See [`Bugs`].
#[derive(Properties, PartialEq)]
pub(crate) struct BugsProps {
    /// The bugs that can be injected.
    pub(crate) flaws: &'static [Flaw],
    /// The bug that is injected in this run.
    pub(crate) now: Option<&'static Flaw>,
    /// The title of the system.
    pub(crate) system: &'static str,
    /// The scenarios of all systems.
    pub(crate) cards: ByAddress<Vec<Card>>,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The dialog.
#[function_component]
pub(crate) fn Bugs(props: &BugsProps) -> Html {
    html! {
        <>
            <p>{ "Each bug disables one rule of the protocol and restarts this run. Most rules matter only \
                during failures, so add a crash or a partition and see which invariant is violated, or open \
                an example." }</p>
            if props.now.is_some() {
                <p class="button-row">{ inject_button(None, "Remove the bug", &props.intent) }</p>
            }
            <ul class="bugs">{ for props.flaws.iter().map(|it| card(it, props)) }</ul>
        </>
    }
}

impl BugsProps {
    /// The scenario of this system with this bug, if there is one.
    fn scenario(&self, flaw: &Flaw) -> Option<usize> {
        self.cards
            .iter()
            .position(|card| card.it.system == self.system && card.it.bug == Some(flaw))
    }
}

fn card(flaw: &'static Flaw, props: &BugsProps) -> Html {
    let is_on = props.now.is_some_and(|now| now.name == flaw.name);
    let liveness = if flaw.breaks == [PROGRESS] { LIVENESS_NOTE } else { "" };
    html! {
        <li class={classes!("bug-card", is_on.then_some("is-on"))}>
            <h3>{ flaw.label }</h3>
            <p>{ flaw.instead }</p>
            <p><b>{ "Consequence: " }</b>{ flaw.cost }</p>
            <p class="hint">{ flaw.source }{ " · Can violate " }{ flaw.breaks.join(", ") }{ liveness }</p>
            if is_on { <p class="bug-active">{ "Injected in this run" }</p> }
            <div class="button-row">
                if !is_on { { inject_button(Some(flaw), "Inject", &props.intent) } }
                if let Some(place) = props.scenario(flaw) {
                    { example_button(place, flaw, &props.intent) }
                }
            </div>
        </li>
    }
}

/// A button that opens a scenario with this bug.
fn example_button(place: usize, flaw: &'static Flaw, intent: &Callback<Intent>) -> Html {
    let intent = intent.clone();
    let onclick = move |_| intent.emit(Intent::Scenario(place));
    let name = format!("Open example: {}", flaw.label);
    html! { <button type="button" class="button small" aria-label={name} {onclick}>{ "Open example" }</button> }
}

fn inject_button(
    flaw: Option<&'static Flaw>,
    label: &'static str,
    intent: &Callback<Intent>,
) -> Html {
    let intent = intent.clone();
    let onclick = move |_| intent.emit(Intent::InjectBug(flaw));
    let name = flaw.map(|flaw| format!("{label}: {}", flaw.label));
    html! { <button type="button" class="button small" aria-label={name} {onclick}>{ label }</button> }
}
