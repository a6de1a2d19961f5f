//! The compare dialog, which leads to every way of varying a run: a second run beside this one,
//! many seeds, and experiments.

use catalog::{LISTINGS, Listing};
use view_model::{SettingForm, SettingKind};
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, Properties, SubmitEvent, function_component,
    html, use_state,
};

use crate::base::ByAddress;
use crate::pane::Pane;
use crate::ports::events;
use crate::session::open_runs::OpenRuns;
use crate::ui::intent::{ComparisonAction, ComparisonIntent, DialogAction, Intent, Variation};
use crate::ui::widgets::{self, never_empty, on_action};

#[derive(Properties, PartialEq)]
struct CompareProps {
    /// The name of the active run's system.
    system: &'static str,
    /// The settings of the active run.
    forms: ByAddress<Vec<SettingForm>>,
    /// The user's last fault, as in `crash s1`, if the run without it can be put beside this one.
    fault: Option<AttrValue>,
    /// Whether there is a second run already.
    is_pair: bool,
    notice: Option<AttrValue>,
    intent: Callback<Intent>,
}

#[function_component]
fn Compare(props: &CompareProps) -> Html {
    let is_built_in = LISTINGS.iter().any(|system| system.name == props.system);
    let others = LISTINGS.iter().filter(|system| system.name != props.system);
    let button = |system: &Listing| {
        let compare = ComparisonIntent::Compare(Variation::System(system.name.to_owned()));
        let onclick = props.intent.reform(move |_| Intent::Comparison(compare.clone()));
        html! {
            <button type="button" class="button" id={format!("rival-{}", system.name)} {onclick}>
                { system.title }
            </button>
        }
    };
    never_empty(html! {
        <>
            if let Some(notice) = &props.notice {
                <p class="dialog-notice" role="alert">{ notice.clone() }</p>
            }
            if let Some(fault) = &props.fault {
                <h3 class="panel-title">{ "Without your fault" }</h3>
                <p class="button-row">
                    <button
                        type="button"
                        class="button"
                        id="rival-baseline"
                        onclick={on_action(ComparisonAction::CompareWithBaseline, &props.intent)}
                    >
                        { format!("Without {fault}") }
                    </button>
                </p>
            }
            <h3 class="panel-title">{ "Another system" }</h3>
            if is_built_in {
                <p>
                    { "The second system gets the same network, faults and common settings. The Metrics tab lists what still differs." }
                </p>
                <p class="button-row">{ for others.map(button) }</p>
            } else {
                <p>
                    { "The built-in systems have other clients than your code, so they cannot repeat this run." }
                </p>
            }
            <h3 class="panel-title">{ "Same system, one setting changed" }</h3>
            <SettingPicker forms={props.forms.clone()} intent={props.intent.clone()} />
            { many_runs(props) }
        </>
    })
}

fn many_runs(CompareProps { is_pair, intent, .. }: &CompareProps) -> Html {
    let onclick = intent.reform(|_| Intent::Comparison(ComparisonIntent::RunSeeds));
    html! {
        <>
            <h3 class="panel-title">{ "Many runs" }</h3>
            <p>
                { "One run depends on its seed. Once you compare two, you can repeat both with \
                many seeds. Experiments measure cluster sizes or timeouts." }
            </p>
            <p class="button-row">
                <button type="button" class="button" id="rival-seeds" disabled={!is_pair} {onclick}>
                    { "Run many seeds" }
                </button>
                { widgets::button(DialogAction::Experiments, "", intent) }
            </p>
        </>
    }
}

/// The dialog for the open runs.
pub(super) fn view(runs: &OpenRuns, notice: Option<AttrValue>, intent: Callback<Intent>) -> Html {
    let Pane { run, data, .. } = &runs.active;
    let shows_baseline = runs.changed_run().is_some();
    let fault =
        if shows_baseline { None } else { run.simulation.consequences().interventions_text() };
    html! {
        <Compare
            system={run.system.name}
            forms={data.settings.clone()}
            fault={fault.map(AttrValue::from)}
            is_pair={runs.comparison.is_some()}
            {notice}
            {intent}
        />
    }
}

#[derive(Properties, PartialEq)]
struct SettingPickerProps {
    forms: ByAddress<Vec<SettingForm>>,
    intent: Callback<Intent>,
}

/// Chooses a setting, an injected bug or the seed, and its value in the second run.
#[function_component]
fn SettingPicker(props: &SettingPickerProps) -> Html {
    let forms = props.forms.clone();
    // The most common comparison is with another seed.
    let seed_index = forms.iter().position(|form| form.key == "seed").unwrap_or(0);
    // A link may open another system while the dialog is up, so the choice is kept by its key.
    let selected = use_state(|| None::<(String, String)>);
    let chosen = (*selected)
        .clone()
        .and_then(|(key, value)| Some((forms.iter().position(|form| form.key == key)?, value)));
    let (index, value) = chosen.unwrap_or_else(|| (seed_index, suggest_value(&forms[seed_index])));
    let form = &props.forms[index];
    let on_setting = {
        let (selected, forms) = (selected.clone(), forms.clone());
        move |event: Event| {
            let index: usize = events::input_value(&event).parse().unwrap_or(0);
            selected.set(forms.get(index).map(|form| (form.key.clone(), suggest_value(form))));
        }
    };
    let set_value = {
        let (selected, key) = (selected.clone(), form.key.clone());
        Callback::from(move |value: String| selected.set(Some((key.clone(), value))))
    };
    let oninput = set_value.reform(|event: InputEvent| events::input_value(&event));
    let onchange = set_value.reform(|event: Event| events::input_value(&event));
    let onsubmit = {
        let (intent, key) = (props.intent.clone(), form.key.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let values = vec![(key.clone(), events::value_of("rival-value"))];
            intent.emit(Intent::Comparison(ComparisonIntent::Compare(Variation::Settings(values))));
        }
    };
    let option = |(position, form): (usize, &SettingForm)| {
        html! {
            <option value={position.to_string()} selected={position == index}>
                { form.label.clone() }
            </option>
        }
    };
    html! {
        <form class="rival-form" {onsubmit}>
            <select class="field" id="rival-key" aria-label="Setting" onchange={on_setting}>
                { for forms.iter().enumerate().map(option) }
            </select>
            if let SettingKind::Choice(choices) = &form.kind {
                <select class="field" id="rival-value" aria-label="New value" {onchange}>
                    { for choices.iter().map(|(choice, label)| html! {
                        <option value={choice.clone()} selected={*choice == value}>
                            { label.clone() }
                        </option>
                    }) }
                </select>
            } else {
                <input
                    class="field"
                    type="text"
                    id="rival-value"
                    aria-label="New value"
                    {value}
                    {oninput}
                />
            }
            <button type="submit" class="button primary">{ "Compare" }</button>
        </form>
    }
}

/// Suggests a new value: the next number or another choice. Free text is left for the user to edit.
fn suggest_value(form: &SettingForm) -> String {
    match &form.kind {
        SettingKind::Number(_, max) => {
            let next = form.value.parse::<u64>().map_or(0, |value| value.saturating_add(1));
            if next <= *max { next.to_string() } else { form.value.clone() }
        }
        SettingKind::Choice(choices) => {
            let other = choices.iter().find(|(value, _)| *value != form.value);
            other.map_or_else(|| form.value.clone(), |(value, _)| value.clone())
        }
        SettingKind::Text => form.value.clone(),
    }
}
