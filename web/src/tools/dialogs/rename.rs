//! The form for display names. It has a field for every node, so that one visit names a whole cluster.

use run_format::names::LENGTH_MAX;
use yew::{
    AttrValue, Callback, FocusEvent, Html, InputEvent, Properties, SubmitEvent, function_component,
    html, use_state,
};

use crate::pane::Pane;
use crate::ports::events;
use crate::ui::intent::{Intent, ToolIntent};

/// The id of the field that gets the focus: that of the selected node, or else the first.
pub(super) const FOCUSED_FIELD: &str = "rename-selected";

pub(super) fn view(pane: &Pane, notice: Option<AttrValue>, intent: Callback<Intent>) -> Html {
    let actors = &pane.data.frame.scene.actors;
    let entries: Vec<_> =
        actors.iter().map(|actor| (actor.name.clone(), actor.display_name.clone())).collect();
    let selected = actors.iter().position(|actor| Some(actor.id) == pane.selected_actor());
    html! { <RenameForm {entries} focused={selected.unwrap_or(0)} {notice} {intent} /> }
}

#[derive(Properties, PartialEq)]
struct RenameFormProps {
    /// The id and the name of each node.
    entries: Vec<(String, String)>,
    focused: usize,
    notice: Option<AttrValue>,
    intent: Callback<Intent>,
}

#[function_component]
fn RenameForm(RenameFormProps { entries, focused, notice, intent }: &RenameFormProps) -> Html {
    let typed = use_state(|| entries.clone());
    let field = |(index, (id, name)): (usize, &(String, String))| {
        let typed = typed.clone();
        let oninput = move |event: InputEvent| {
            let mut entries = Vec::clone(&typed);
            entries[index].1 = events::input_value(&event);
            typed.set(entries);
        };
        html! {
            <label class="name-field">
                <span translate="no">{ id.clone() }</span>
                <input
                    class="field"
                    type="text"
                    id={(index == *focused).then_some(FOCUSED_FIELD)}
                    name={id.clone()}
                    dir="auto"
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    autofocus={index == *focused}
                    value={name.clone()}
                    {oninput}
                    onfocus={|event: FocusEvent| events::select_text(&event)}
                />
            </label>
        }
    };
    let latest = typed.clone();
    let onsubmit = intent.reform(move |event: SubmitEvent| {
        event.prevent_default();
        Intent::Tool(ToolIntent::Rename(Vec::clone(&latest)))
    });
    html! {
        <form class="rename" {onsubmit}>
            <p class="offer-help">
                { format!("Up to {LENGTH_MAX} characters, such as “Frankfurt”. ") }
                { "The picture and the captions use the names, and commands keep the ids." }
            </p>
            <div class="name-fields">{ for typed.iter().enumerate().map(field) }</div>
            <div class="rename-end">
                if let Some(notice) = notice {
                    <p class="dialog-notice" role="alert">{ notice.clone() }</p>
                }
                <button type="submit" id="rename-apply" class="button primary">{ "Rename" }</button>
            </div>
        </form>
    }
}
