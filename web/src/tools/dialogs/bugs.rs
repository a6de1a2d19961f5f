//! The dialog "Inject a bug": lists the bugs of a system, each of which disables one of its rules.

use verify::fuzz::PROGRESS;
use view_model::Bug;
use yew::{Callback, Html, Properties, classes, function_component, html};

use crate::pane::run::System;
use crate::ui::intent::{Intent, RunIntent};
use crate::ui::widgets::never_empty;

/// Added for the liveness property. The page cannot check it, because no single state violates it.
const LIVENESS_NOTE: &str =
    ", a liveness property that the page does not check: watch for elections and commits to stall";

#[derive(Properties, PartialEq)]
pub(crate) struct BugsProps {
    /// The name of the system.
    pub(crate) system: &'static str,
    /// The bug that is injected in this run.
    pub(crate) injected: Option<&'static Bug>,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Bugs(props: &BugsProps) -> Html {
    let Some(system) = catalog::find(props.system) else { return never_empty(Html::default()) };
    let remove = props.intent.reform(|_| Intent::Run(RunIntent::InjectBug(None)));
    html! {
        <>
            <p>
                { "Each bug disables one rule of the protocol. Watch the harm in its example, \
                cause it yourself in a challenge, or inject the bug into this run, which \
                then restarts." }
            </p>
            if props.injected.is_some() {
                <p class="button-row">
                    <button type="button" class="button small" onclick={remove}>
                        { "Remove the bug" }
                    </button>
                </p>
            }
            <ul
                class="bugs"
            >
                { for system.bugs.iter().map(|bug| card(system, bug, props)) }
            </ul>
        </>
    }
}

fn card(system: System, bug: &'static Bug, props: &BugsProps) -> Html {
    let example =
        catalog::bug_example(system, bug).map(|found| format!("#scenario={}", found.slug));
    let button = |label, sent| bug_button(label, bug, sent, &props.intent);
    let is_injected = props.injected.is_some_and(|it| it.name == bug.name);
    let liveness = if bug.violates == [PROGRESS] { LIVENESS_NOTE } else { "" };
    html! {
        <li class={classes!("bug-card", is_injected.then_some("is-on"))}>
            <h3>{ bug.label }</h3>
            <p>{ bug.behaviour }</p>
            <p><b>{ "Consequence: " }</b>{ bug.harm }</p>
            <p class="hint">
                { bug.source }
                { " · Can violate " }
                { bug.violates.join(", ") }
                { liveness }
            </p>
            if is_injected { <p class="bug-active">{ "Injected in this run" }</p> }
            <div class="button-row">
                if let Some(link) = example { { button("Open example", RunIntent::Open(link)) } }
                if catalog::challenges::exists(bug) {
                    { button("Take the challenge", RunIntent::TryBug(bug)) }
                }
                if !is_injected {
                    { button("Inject", RunIntent::InjectBug(Some(bug))) }
                }
            </div>
        </li>
    }
}

/// The name of the button has that of its bug, because every card has the same labels.
fn bug_button(label: &'static str, bug: &Bug, sent: RunIntent, intent: &Callback<Intent>) -> Html {
    let onclick = intent.reform(move |_| Intent::Run(sent.clone()));
    let name = format!("{label}: {}", bug.label);
    html! {
        <button type="button" class="button small" aria-label={name} {onclick}>{ label }</button>
    }
}
