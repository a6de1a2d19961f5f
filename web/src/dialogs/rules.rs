//! The dialog "Inject a bug": a new run of a system with one of its own rules switched off.

use lab::Flaw;
use lab::fuzz::PROGRESS;
use yew::{Callback, Html, Properties, classes, function_component, html};

use super::Card;
use crate::intent::Intent;
use crate::look::ByAddress;

/// Added for the progress property. It has no status on the page, since no single moment shows that
/// nothing will ever happen again.
const UNSEEN: &str =
    ", which no lamp can show: see whether anybody is elected and anything is still committed";

/// See [`Rules`].
#[derive(Properties, PartialEq)]
pub(crate) struct RulesProps {
    /// The rules that can be switched off.
    pub(crate) flaws: &'static [Flaw],
    /// The rule that is switched off in this run.
    pub(crate) now: Option<&'static Flaw>,
    /// The title of the system.
    pub(crate) system: &'static str,
    /// The scenarios of all systems.
    pub(crate) cards: ByAddress<Vec<Card>>,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The dialog of rules.
#[function_component]
pub(crate) fn Rules(props: &RulesProps) -> Html {
    html! {
        <>
            <p>{ "Each bug leaves one rule of the protocol out, and restarts this run with the same script. \
                The promises are still checked: see which one breaks, and when. Most rules matter only when \
                something fails. So crash or cut something at the wrong time, or watch a scenario in which \
                it happens." }</p>
            if props.now.is_some() {
                <p class="button-row">{ start(None, "Keep every rule again", &props.intent) }</p>
            }
            <ul class="rules">{ for props.flaws.iter().map(|it| rule(it, props)) }</ul>
        </>
    }
}

impl RulesProps {
    /// The scenario of this system with this rule switched off, if there is one.
    fn scenario(&self, flaw: &Flaw) -> Option<usize> {
        self.cards
            .iter()
            .position(|card| card.it.system == self.system && card.it.bug == Some(flaw))
    }
}

fn rule(flaw: &'static Flaw, rules: &RulesProps) -> Html {
    let is_on = rules.now.is_some_and(|now| now.name == flaw.name);
    let unseen = if flaw.breaks == [PROGRESS] { UNSEEN } else { "" };
    html! {
        <li class={classes!("rule-card", is_on.then_some("is-on"))}>
            <h3>{ flaw.label }</h3>
            <p>{ flaw.instead }</p>
            <p class="rule-cost">{ "What it should cost: " }{ flaw.cost }</p>
            <p class="hint">{ flaw.source }{ " · breaks " }{ flaw.breaks.join(", ") }{ unseen }</p>
            if is_on { <p class="rule-now">{ "Broken in this run" }</p> }
            <div class="button-row">
                if !is_on { { start(Some(flaw), "Break it", &rules.intent) } }
                if let Some(place) = rules.scenario(flaw) {
                    { watch(place, flaw, &rules.intent) }
                }
            </div>
        </li>
    }
}

/// A button that opens a scenario with this rule switched off.
fn watch(place: usize, flaw: &'static Flaw, intent: &Callback<Intent>) -> Html {
    let intent = intent.clone();
    let onclick = move |_| intent.emit(Intent::Scenario(place));
    let name = format!("Watch a scenario: {}", flaw.label);
    html! { <button type="button" class="button small" aria-label={name} {onclick}>{ "Watch a scenario" }</button> }
}

fn start(flaw: Option<&'static Flaw>, label: &'static str, intent: &Callback<Intent>) -> Html {
    let intent = intent.clone();
    let onclick = move |_| intent.emit(Intent::Break(flaw));
    let name = flaw.map(|flaw| format!("{label}: {}", flaw.label));
    html! { <button type="button" class="button small" aria-label={name} {onclick}>{ label }</button> }
}
