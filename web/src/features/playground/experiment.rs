//! The thing to try that the row shows. The user pages through them, and nothing is ticked off.
//! With an injected bug, it is the harm that the bug can do.

use view_model::Bug;
use yew::{Callback, Html, html};

use crate::ui::intent::{Intent, PlaygroundIntent};

/// One of the experiments of a playground.
pub(crate) struct ListedExperiment {
    pub(crate) data: &'static system_api::Experiment,
    /// Its task and its question, with the user's names for the nodes.
    pub(crate) text: String,
    /// While **Show me** is on its way to the answer, the number of its step and how many it has.
    pub(crate) progress: Option<(usize, usize)>,
    pub(crate) number: usize,
    pub(crate) count: usize,
    /// Whether the run still has what the user did for an earlier one.
    pub(crate) needs_new_start: bool,
}

impl ListedExperiment {
    pub(crate) fn view(&self, intent: &Callback<Intent>) -> Html {
        let send =
            |sent: PlaygroundIntent| intent.reform(move |_| Intent::Playground(sent.clone()));
        // One element is both buttons, so that it keeps the focus.
        let (id, class, title, label, pressed) = if self.progress.is_some() {
            let title = "End the experiment here, and keep this run";
            ("stop-show", "button", title, "Stop", PlaygroundIntent::StopShow)
        } else {
            let title = "Start again, and watch how it is done. Undo returns to your run";
            ("show-me", "button primary", title, "Show me", PlaygroundIntent::ShowMe)
        };
        html! {
            <div class="experiment">
                if let Some((step, steps)) = self.progress {
                    <b id="show-progress">{ format!("Step {step} of {steps}") }</b>
                } else {
                    <button
                        type="button"
                        id="next-experiment"
                        title="Show the next thing to try"
                        onclick={send(PlaygroundIntent::NextExperiment)}
                    >
                        { format!("Try {} of {} ›", self.number, self.count) }
                    </button>
                }
                <p aria-live="polite">
                    if self.needs_new_start {
                        <button type="button" onclick={send(PlaygroundIntent::StartOver)}>
                            { "Start over." }
                        </button>
                        { " " }
                    }
                    { self.text.clone() }
                </p>
                <button type="button" {id} {class} {title} onclick={send(pressed)}>
                    { label }
                </button>
            </div>
        }
    }
}

/// What to cause with a bug, and the way back to the correct protocol.
pub(crate) fn harm(bug: &Bug, intent: &Callback<Intent>) -> Html {
    html! {
        <div class="experiment">
            <p id="harm" aria-live="polite"><b>{ "Try to cause this: " }</b>{ bug.harm }</p>
            <button
                type="button"
                id="restore-rule"
                class="button"
                title="Start again on the correct protocol"
                onclick={intent.reform(|_| Intent::Playground(PlaygroundIntent::RestoreRule))}
            >
                { "Restore the rule" }
            </button>
        </div>
    }
}
