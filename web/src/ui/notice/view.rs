//! Notices. Toasts float above the player, so that the picture keeps its size. A link that fails to
//! open or replays differently gets a banner, as does a run with warnings.

use catalog::links::Form;
use run_format::SavedRun;
use yew::{AttrValue, Callback, Html, Properties, function_component, html, use_state};

use super::{LoadError, Notice};
use crate::base::ByAddress;
use crate::ui::intent::{Intent, LearnAction};
use crate::ui::widgets::{Enabled, button_without_id, never_empty, open_link_on_submit};

#[derive(Properties, PartialEq)]
pub(crate) struct NoticesProps {
    pub(crate) notice: Option<Notice>,
    /// Where this build's replay first diverges from the recorded run, if it does.
    pub(crate) divergence: Option<String>,
    /// The banner of [`Warnings`], if there are any.
    pub(crate) warnings: Html,
    /// What the user is waiting for, if anything.
    pub(crate) wait: Option<&'static str>,
    /// How much of that wait is over, from 0 to 1, if that is known.
    pub(crate) progress: Option<f64>,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Notices(props: &NoticesProps) -> Html {
    let intent = &props.intent;
    html! {
        <div class="notices" role="region" aria-label="Notices" aria-live="polite">
            if let Some(wait) = props.wait {
                <p class="notice toast">
                    { wait }
                    if let Some(share) = props.progress {
                        // A screen reader would announce each change in this live region.
                        <progress aria-hidden="true" value={format!("{share:.2}")} />
                    }
                </p>
            }
            if let Some(divergence) = &props.divergence {
                <p class="notice is-doubt">
                    <b>{ "This version replays the run differently. " }</b>
                    { divergence.clone() }
                </p>
            }
            { props.warnings.clone() }
            { match &props.notice {
                // A rejected setting shows its error beside its field.
                None | Some(Notice::InvalidSetting(..)) => Html::default(),
                Some(Notice::Text(text)) => toast(text, intent),
                Some(Notice::AuthorNote(note)) => author_note(note, intent),
                Some(Notice::Diverged(sentence)) => diverged(sentence, intent),
                Some(Notice::LoadFailed(error)) => open_error(error, intent),
            } }
        </div>
    }
}

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct WarningsProps {
    /// The run. Opening it again shows dismissed warnings again.
    pub(crate) run: ByAddress<SavedRun>,
    pub(crate) messages: Vec<AttrValue>,
}

/// The unknown nodes and unused settings of a run, until the user dismisses them.
#[function_component]
pub(crate) fn Warnings(props: &WarningsProps) -> Html {
    let dismissed = use_state(|| None::<WarningsProps>);
    if dismissed.as_ref() == Some(props) {
        return never_empty(Html::default());
    }
    let shown = props.clone();
    let onclick = move |_| dismissed.set(Some(shown.clone()));
    html! {
        <div class="notice is-warning">
            <ul>
                { for props.messages.iter().map(|it| html! {
                    <li><b>{ "Warning. " }</b>{ it.clone() }</li>
                }) }
            </ul>
            <button type="button" class="button small" {onclick}>{ "Dismiss" }</button>
        </div>
    }
}

fn dismiss(intent: &Callback<Intent>) -> Html {
    let onclick = intent.reform(|_| Intent::Dismiss);
    html! { <button type="button" class="button small" {onclick}>{ "Dismiss" }</button> }
}

fn toast(text: &AttrValue, intent: &Callback<Intent>) -> Html {
    html! { <div class="notice toast"><p>{ text.clone() }</p>{ dismiss(intent) }</div> }
}

/// The note in a link or file. It is marked as a quotation, because it is untrusted.
fn author_note(note: &AttrValue, intent: &Callback<Intent>) -> Html {
    html! {
        <div class="notice toast">
            <p>{ "From the author of this run: " }<q>{ note.clone() }</q></p>
            { dismiss(intent) }
        </div>
    }
}

/// The banner for a link that this version replays differently.
fn diverged(sentence: &AttrValue, intent: &Callback<Intent>) -> Html {
    html! {
        <div class="notice is-doubt">
            <p>
                <b>{ "This version replays the link differently. " }</b>
                { sentence.clone() }
                { "." }
            </p>
            { dismiss(intent) }
        </div>
    }
}

/// The id of the field for pasting a complete link.
const LINK_FIELD: &str = "notice-link";

/// The banner for a link or file that failed to open, with the cause and a remedy.
fn open_error(error: &LoadError, intent: &Callback<Intent>) -> Html {
    let heading = match error.form {
        Form::Link => "This link could not be opened",
        Form::File => "This file could not be opened",
    };
    html! {
        <div class="notice is-bad bad-link" role="alert">
            <p><b>{ heading }{ ". " }</b>{ error.cause.clone() }</p>
            <form class="bad-link-form" onsubmit={open_link_on_submit(LINK_FIELD, intent)}>
                <label for={LINK_FIELD}>{ "Paste the complete link" }</label>
                <input
                    type="text"
                    class="field"
                    id={LINK_FIELD}
                    autocomplete="off"
                    spellcheck="false"
                />
                <button type="submit" class="button small primary">{ "Open" }</button>
                { button_without_id(Enabled::Yes, LearnAction::Scenarios, intent) }
                { dismiss(intent) }
            </form>
        </div>
    }
}
