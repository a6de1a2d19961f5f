//! Settings: restarts the scenario with another cluster size, timeouts, network or seed.

use catalog::{LISTINGS, Listing};
use view_model::{SettingForm, SettingKind};
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, Properties, SubmitEvent, UseStateHandle,
    function_component, html, use_state,
};

use crate::base::ByAddress;
use crate::ports::events;
use crate::ui::intent::{Intent, RunIntent};

/// The id of the list of systems.
pub(crate) const SYSTEM_FIELD: &str = "system-field";

#[derive(Properties, PartialEq)]
pub(crate) struct SettingsProps {
    pub(crate) forms: ByAddress<Vec<SettingForm>>,
    /// The key of an invalid setting, and the error.
    pub(crate) error: Option<(AttrValue, AttrValue)>,
    pub(crate) intent: Callback<Intent>,
}

/// The values in the form, in the order of the settings.
type Values = UseStateHandle<Vec<String>>;

#[function_component]
pub(crate) fn Settings(props: &SettingsProps) -> Html {
    let values: Values = use_state(|| props.forms.iter().map(|form| form.value.clone()).collect());
    let (intent, changed, forms) = (props.intent.clone(), values.clone(), props.forms.clone());
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        intent.emit(Intent::Run(RunIntent::Settings(changed_values(&forms, &changed))));
    };
    html! {
        <>
            <form class="settings" {onsubmit}>
                { for props.forms.iter().enumerate().map(|(index, form)| field(
                    index,
                    form,
                    &values,
                    props.error.as_ref(),
                )) }
                <p class="hint">
                    { "Applying keeps the script and discards your own faults and commands. You can return to the previous run." }
                </p>
                <div class="button-row">
                    <button type="submit" class="button primary">{ "Apply and restart" }</button>
                </div>
            </form>
        </>
    }
}

/// The list of systems. Choosing one opens it at once.
pub(super) fn systems(current: &str, intent: &Callback<Intent>) -> Html {
    let onchange =
        intent.reform(|event: Event| Intent::Run(RunIntent::System(events::input_value(&event))));
    let option = |system: &Listing| {
        html! {
            <option value={system.name} selected={system.name == current}>{ system.title }</option>
        }
    };
    let unlisted = Some(&catalog::user_node::LISTING).filter(|system| system.name == current);
    html! {
        <div class="setting">
            <label class="setting-label" for={SYSTEM_FIELD}>{ "System" }</label>
            <select class="field" id={SYSTEM_FIELD} {onchange}>
                { for LISTINGS.iter().chain(unlisted).map(option) }
            </select>
        </div>
    }
}

fn changed_values(forms: &[SettingForm], values: &[String]) -> Vec<(String, String)> {
    let changed = forms.iter().zip(values).filter(|(form, value)| form.value != **value);
    changed.map(|(form, value)| (form.key.clone(), value.clone())).collect()
}

fn field(
    index: usize,
    form: &SettingForm,
    values: &Values,
    error: Option<&(AttrValue, AttrValue)>,
) -> Html {
    let error = error.filter(|(key, _)| *key == form.key).map(|(_, message)| message.clone());
    let set = |values: &Values| {
        let values = values.clone();
        Callback::from(move |value: String| {
            let mut changed = (*values).clone();
            changed[index] = value;
            values.set(changed);
        })
    };
    let oninput = set(values).reform(|event: InputEvent| events::input_value(&event));
    let onchange = set(values).reform(|event: Event| events::input_value(&event));
    let value = values[index].clone();
    let (id, hint) = (format!("setting-{}", form.key), format!("setting-{}-help", form.key));
    let hint_id = hint.clone();
    let invalid = error.is_some().then_some("true");
    let input = match &form.kind {
        SettingKind::Number(min, max) => html! {
            <input
                class="field"
                type="number"
                aria-invalid={invalid}
                {id}
                min={min.to_string()}
                max={max.to_string()}
                {value}
                {oninput}
                aria-describedby={hint_id}
            />
        },
        SettingKind::Text => html! {
            <input
                class="field"
                type="text"
                aria-invalid={invalid}
                {id}
                {value}
                {oninput}
                aria-describedby={hint_id}
            />
        },
        SettingKind::Choice(choices) => html! {
            <select class="field" {id} {onchange} aria-describedby={hint_id}>
                { for choices.iter().map(|(choice, label)| html! {
                    <option value={choice.clone()} selected={*choice == value}>
                        { label.clone() }
                    </option>
                }) }
            </select>
        },
    };
    html! {
        <div class="setting">
            <label class="setting-label" for={format!("setting-{}", form.key)}>
                { form.label.clone() }
            </label>
            { input }
            if let Some(message) = error { <p class="dialog-notice" role="alert">{ message }</p> }
            <p class="hint" id={hint}>{ form.help.clone() }</p>
        </div>
    }
}
