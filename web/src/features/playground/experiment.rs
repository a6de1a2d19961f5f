//! The thing to try that the row shows. The user pages through them, and nothing is ticked off.
//! With an injected bug, it is the harm that the bug can do.

use view_model::Bug;
use yew::{Callback, Html, classes, html};

use crate::ui::intent::{Intent, PlaygroundIntent};

/// One of the experiments of a playground.
pub(crate) struct Experiment {
    pub(crate) data: &'static system_api::Experiment,
    /// Whether **Show me** has steps left.
    pub(crate) is_showing: bool,
    pub(crate) number: usize,
    pub(crate) count: usize,
    /// Whether the run still has what the user did for an earlier one.
    pub(crate) needs_new_start: bool,
}

impl Experiment {
    pub(crate) fn view(&self, intent: &Callback<Intent>) -> Html {
        let send =
            |sent: PlaygroundIntent| intent.reform(move |_| Intent::Playground(sent.clone()));
        html! {
            <div class="experiment">
                <button
                    type="button"
                    id="next-experiment"
                    title="Show the next thing to try"
                    onclick={send(PlaygroundIntent::NextExperiment)}
                >
                    { format!("Try {} of {} ›", self.number, self.count) }
                </button>
                <p aria-live="polite">
                    if self.needs_new_start {
                        <button type="button" onclick={send(PlaygroundIntent::StartOver)}>
                            { "Start over." }
                        </button>
                        { " " }
                    }
                    { self.data.text }
                </p>
                <button
                    type="button"
                    id="show-me"
                    class={classes!("button", (!self.is_showing).then_some("primary"))}
                    title="Start again, and watch how it is done. Undo returns to your run"
                    onclick={send(PlaygroundIntent::ShowMe)}
                >
                    { "Show me" }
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
