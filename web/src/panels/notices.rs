//! Notices above the stage, which never cover it. A violation stands in the corner of the side
//! panel, so that the stage keeps its place at this very moment.

use lab::ViolationReport;
use yew::{AttrValue, Callback, Html, Properties, function_component, html};

use crate::app::{Notice, Trouble, TroubleKind};
use crate::intent::{Action, Intent};
use crate::look::{button, opens_field, seconds, verdict};

/// See [`Notices`].
#[derive(Properties, PartialEq)]
pub(crate) struct NoticesProps {
    /// The last notice.
    pub(crate) notice: Option<Notice>,
    /// A violation that the user has not dismissed.
    pub(crate) violation: Option<ViolationReport>,
    /// Where this build first plays the run differently, if it does.
    pub(crate) drift: Option<String>,
    /// Is a seek in progress?
    pub(crate) travelling: bool,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The notices to show.
#[function_component]
pub(crate) fn Notices(props: &NoticesProps) -> Html {
    let intent = &props.intent;
    html! {
        <div class="notices" role="region" aria-label="Notices" aria-live="polite">
            if props.travelling { <p class="notice">{ "Playing on… Esc stops" }</p> }
            { for props.violation.as_ref().map(|it| violation(it, intent)) }
            if let Some(drift) = &props.drift {
                <p class="notice is-doubt"><b>{ "This build plays the run differently. " }</b>{ drift.clone() }</p>
            }
            { match &props.notice {
                // A refused setting is told beside its field.
                None | Some(Notice::Setting(..)) => Html::default(),
                Some(Notice::Said(words)) => said(words, intent),
                Some(Notice::Foreign(title, about)) => foreign(title, about, intent),
                Some(Notice::Trouble(trouble)) => bad_link(trouble, intent),
            } }
        </div>
    }
}

fn dismiss(intent: &Callback<Intent>) -> Html {
    let intent = intent.clone();
    let onclick = move |_| intent.emit(Intent::Dismiss);
    html! { <button type="button" class="button small" {onclick}>{ "Dismiss" }</button> }
}

fn said(words: &AttrValue, intent: &Callback<Intent>) -> Html {
    html! { <div class="notice"><p>{ words.clone() }</p>{ dismiss(intent) }</div> }
}

fn foreign(title: &AttrValue, about: &AttrValue, intent: &Callback<Intent>) -> Html {
    html! {
        <div class="notice">
            <p>
                { "Scenario from a link, in its author's words: " }<q>{ title.clone() }</q>
                if !about.is_empty() { { " " }<q class="about">{ about.clone() }</q> }
            </p>
            { dismiss(intent) }
        </div>
    }
}

fn violation(violation: &ViolationReport, intent: &Callback<Intent>) -> Html {
    let (step, to) = (violation.step, intent.clone());
    let onclick = move |_| to.emit(Intent::AfterStep(step));
    html! {
        <div class="notice is-bad is-breach" role="alert">
            <p>
                <b>{ format!("{} at {}: {}. ", verdict(violation), seconds(violation.at_us), violation.invariant) }</b>
                if let Some(assumption) = &violation.broken_assumption { <span class="beyond">{ assumption }{ " " }</span> }
                <span class="evidence">{ violation.words.clone() }</span>
            </p>
            <button type="button" class="button small" {onclick}>{ "Go there" }</button>
            { button(Action::Share, "small", intent) }
            { dismiss(intent) }
        </div>
    }
}

/// The field for a whole link.
const LINK_FIELD: &str = "notice-link";

/// A link or file that did not open: why, and what to do.
fn bad_link(trouble: &Trouble, intent: &Callback<Intent>) -> Html {
    let (what, advice) = match trouble.kind {
        TroubleKind::Link => (
            "This link did not open",
            "Ask whoever sent it for the complete link: messengers cut long ones.",
        ),
        TroubleKind::File => ("This file did not open", "Its text may have been changed."),
    };
    html! {
        <div class="notice is-bad bad-link" role="alert">
            <p><b>{ what }{ ". " }</b>{ trouble.cause.clone() }</p>
            <p class="bad-link-more">
                { format!("{} characters arrived. {advice} ", trouble.received) }
                { "Below is a fresh run; nothing else was changed." }
            </p>
            <form class="bad-link-form" onsubmit={opens_field(LINK_FIELD, intent)}>
                <label for={LINK_FIELD}>{ "Paste the whole link" }</label>
                <input type="text" class="field" id={LINK_FIELD} autocomplete="off" spellcheck="false" />
                <button type="submit" class="button small primary">{ "Open" }</button>
                { button(Action::Gallery, "small", intent) }
                { fresh(intent) }
            </form>
        </div>
    }
}

fn fresh(intent: &Callback<Intent>) -> Html {
    let intent = intent.clone();
    let onclick = move |_| intent.emit(Intent::Dismiss);
    html! { <button type="button" class="button small" {onclick}>{ "Start fresh" }</button> }
}
