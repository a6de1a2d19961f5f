//! The compare dialog: chooses a second run to show beside this one.

use catalog::SYSTEMS;
use system_api::SystemEntry;
use view_model::{SettingForm, SettingKind};
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, Properties, SubmitEvent, function_component,
    html, use_state,
};

use crate::app::System;
use crate::intent::{Action, Intent, PairIntent, Rival};
use crate::look::{self, ByAddress};
use crate::ports::events;

/// See [`Compare`].
#[derive(Properties)]
pub(crate) struct CompareProps {
    /// The system of this run.
    pub(crate) system: System,
    /// Its settings.
    pub(crate) forms: ByAddress<Vec<SettingForm>>,
    /// The last notice, such as an error.
    pub(crate) notice: Option<AttrValue>,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

impl PartialEq for CompareProps {
    fn eq(&self, other: &Self) -> bool {
        let of = |props: &Self| (props.system.name, props.forms.clone(), props.notice.clone());
        of(self) == of(other)
    }
}

/// The dialog: one button for each system, and one setting to change.
#[function_component]
pub(crate) fn Compare(props: &CompareProps) -> Html {
    let others = SYSTEMS.iter().filter(|system| system.name != props.system.name);
    let button = |system: &SystemEntry| {
        let (name, intent) = (system.name.to_owned(), props.intent.clone());
        let onclick =
            move |_| intent.emit(Intent::Pair(PairIntent::Compare(Rival::System(name.clone()))));
        html! { <button type="button" class="button" id={format!("rival-{}", system.name)} {onclick}>{ system.title }</button> }
    };
    html! {
        <>
            if let Some(words) = &props.notice { <p class="dialog-notice" role="alert">{ words.clone() }</p> }
            <h3 class="panel-title">{ "Another system" }</h3>
            <p>{ "The second system gets the same network, faults and common settings. The Metrics tab lists what still differs." }</p>
            <p class="button-row">{ for others.map(button) }</p>
            <h3 class="panel-title">{ "Same system, one setting changed" }</h3>
            <OneSetting forms={props.forms.clone()} intent={props.intent.clone()} />
            <h3 class="panel-title">{ "Many runs" }</h3>
            <p>{ "A single run depends on its seed. The Metrics tab repeats a comparison with many seeds, and experiments do so for cluster sizes or timeouts." }</p>
            <p class="button-row">{ look::button(Action::Experiments, "", &props.intent) }</p>
        </>
    }
}

/// See [`OneSetting`].
#[derive(Properties, PartialEq)]
struct OneSettingProps {
    forms: ByAddress<Vec<SettingForm>>,
    intent: Callback<Intent>,
}

/// Chooses a setting, an injected bug or the seed, and its other value.
#[function_component]
fn OneSetting(props: &OneSettingProps) -> Html {
    let forms = props.forms.clone();
    // The most common comparison is with another seed.
    let first = forms.iter().position(|form| form.key == "seed").unwrap_or(0);
    let chosen = use_state(|| (first, another(&forms[first])));
    let (place, value) = (*chosen).clone();
    let form = &props.forms[place];
    let choose = {
        let (chosen, forms) = (chosen.clone(), forms.clone());
        move |event: Event| {
            let place = events::chosen(&event).parse().unwrap_or(0);
            chosen.set((place, another(&forms[place])));
        }
    };
    let set = {
        let chosen = chosen.clone();
        Callback::from(move |value: String| chosen.set((place, value)))
    };
    let oninput = set.reform(|event: InputEvent| events::typed(&event));
    let onchange = set.reform(|event: Event| events::chosen(&event));
    let onsubmit = {
        let (intent, key, value) = (props.intent.clone(), form.key.clone(), value.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let values = vec![(key.clone(), value.clone())];
            intent.emit(Intent::Pair(PairIntent::Compare(Rival::Settings(values))));
        }
    };
    let option = |(at, form): (usize, &SettingForm)| {
        html! { <option value={at.to_string()} selected={at == place}>{ form.label.clone() }</option> }
    };
    html! {
        <form class="rival-form" {onsubmit}>
            <select class="field" id="rival-key" aria-label="Setting" onchange={choose}>{ for forms.iter().enumerate().map(option) }</select>
            if let SettingKind::Choice(choices) = &form.kind {
                <select class="field" id="rival-value" aria-label="New value" {onchange}>
                    { for choices.iter().map(|(choice, label)| html! {
                        <option value={choice.clone()} selected={*choice == value}>{ label.clone() }</option>
                    }) }
                </select>
            } else {
                <input class="field" type="text" id="rival-value" aria-label="New value" maxlength="60" {value} {oninput} />
            }
            <button type="submit" class="button primary">{ "Compare" }</button>
        </form>
    }
}

/// Suggests a new value: the next number or another choice. Free text is left for the user to edit.
fn another(form: &SettingForm) -> String {
    match &form.kind {
        SettingKind::Number(_, max) => {
            let next = form.value.parse::<u64>().map_or(0, |value| value.saturating_add(1));
            if next <= *max { next.to_string() } else { form.value.clone() }
        }
        SettingKind::Choice(choices) => {
            let other = choices.iter().find(|(value, _)| *value != form.value);
            other.map_or_else(|| form.value.clone(), |(value, _)| value.clone())
        }
        SettingKind::Words => form.value.clone(),
    }
}
