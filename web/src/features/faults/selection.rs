//! The few actions that the page offers for whatever is selected.

use system_api::Act;
use view_model::{Inspection, MenuAction, Selection, Verbs};
use yew::{
    Callback, FocusEvent, Html, InputEvent, Properties, SubmitEvent, classes, function_component,
    html, use_state,
};

use super::buttons::possible_faults;
use super::quick_actions;
use crate::pane::Pane;
use crate::pane::run::Origin;
use crate::pane::tree::{candidate_button, is_candidate};
use crate::ports::{document, events};
use crate::ui::intent::{FaultIntent, Intent};

/// The id of the group of buttons.
pub(crate) const SELECTION_BUTTONS: &str = "selection-buttons";
/// The id of the field for a request.
pub(crate) const REQUEST_FIELD: &str = "verb-text";
/// The most fields of a message that are named beside its actions.
const FIELDS_MAX: usize = 6;

/// The actions on the selection of a pane, followed by the button `last`.
pub(crate) fn view(pane: &Pane, last: Html, intent: &Callback<Intent>) -> Option<Html> {
    let actions = &pane.data.actions;
    let buttons = match pane.selection.as_ref()? {
        Selection::Actor(_) => of_node(pane, intent),
        Selection::Link(..) => quick_actions(actions, &["cut", "slow"], intent),
        Selection::Packet(_) => html! {
            <>
                { for pane.data.inspection.as_deref().map(message) }
                { quick_actions(actions, &["drop", "hold", "duplicate"], intent) }
            </>
        },
    };
    Some(html! {
        <div
            id={SELECTION_BUTTONS}
            class="selection-buttons"
            role="group"
            tabindex="-1"
            aria-label="Actions for the selection"
        >
            { buttons }
            { last }
            if let Some(error) = pane.command_error.clone() {
                <p class="selection-error" role="alert">{ error }</p>
            }
        </div>
    })
}

/// The name and the metadata of the selected znode or key.
pub(crate) fn tree_node(pane: &Pane) -> Option<Html> {
    let id = pane.tree_node?;
    let node =
        render::tree::panel(&pane.data.frame.scene)?.nodes.iter().find(|node| node.id == id)?;
    let facts: Vec<String> =
        node.facts.iter().map(|(label, value)| format!("{label}: {value}")).collect();
    Some(html! {
        <p class="selection-name of-tree" title={facts.join("\n")}>
            <b>{ node.path.clone() }</b>{ " " }{ facts.join(" · ") }
        </p>
    })
}

fn message(inspection: &Inspection) -> Html {
    let contents = inspection.groups.iter().take(1).flat_map(|group| &group.facts);
    let facts = contents.filter(|fact| fact.label != "type").take(FIELDS_MAX);
    let fields: Vec<String> = facts.map(|fact| format!("{}: {}", fact.label, fact.value)).collect();
    html! {
        <p class="selection-name">
            <b>{ inspection.subtitle.clone() }</b>{ " " }{ fields.join(" · ") }
        </p>
    }
}

fn of_node(pane: &Pane, intent: &Callback<Intent>) -> Html {
    let (actions, verbs) = (&pane.data.actions, &pane.data.verbs);
    let queue = pane.data.layout.tree.as_ref().and_then(|_| candidate_button(pane, intent));
    let is_candidate = queue.is_some() && is_candidate(pane);
    // A lease is broken by a pause of its holder, or by a jump of its server's clock.
    let has_leases = is_candidate || actions.iter().any(|action| action.verb == "jump");
    let is_client = pane.selected_client().is_some();
    let has_field = verbs.example.is_some() && is_client && !is_candidate;
    let mut faults = if has_field {
        vec!["crash"]
    } else if has_leases && (is_candidate || verbs.actions.len() <= 2) {
        vec!["crash", "cut", if is_client { "pause" } else { "jump" }]
    } else if verbs.actions.is_empty() && verbs.obstacle.is_none() {
        vec!["crash", "cut", "slow"]
    } else {
        vec!["crash", "cut"]
    };
    // Whatever is broken can be repaired here.
    faults.extend(actions.iter().filter(|action| action.active).map(|action| action.verb.as_str()));
    let faults = possible_faults(actions, &faults, pane.lit.and_then(Act::fault), intent);
    // A lesson's bar has no room for the requests of a candidate.
    let has_verbs = !is_candidate
        || pane.run.simulation.playground().is_some()
        || pane.run.origin == Origin::EditedSlide;
    let lit = if let Some(Act::Press(_, verb)) = pane.lit { Some(verb) } else { None };
    let form = html! {
        <>
            if let Some(obstacle) = verbs.obstacle.clone() {
                <p class="obstacle">{ obstacle }</p>
            }
            if has_verbs && !verbs.actions.is_empty() {
                <VerbForm verbs={Verbs::clone(verbs)} {lit} intent={intent.clone()} />
            }
        </>
    };
    if has_verbs && is_client {
        html! { <>{ form }{ queue }{ faults }</> }
    } else {
        html! { <>{ faults }{ form }{ queue }</> }
    }
}

#[derive(Properties, PartialEq)]
struct VerbFormProps {
    verbs: Verbs,
    /// The verb of the button that **Show me** points at.
    lit: Option<&'static str>,
    intent: Callback<Intent>,
}

/// The verbs of a node with their field. Enter performs the first.
#[function_component]
fn VerbForm(VerbFormProps { verbs, lit, intent }: &VerbFormProps) -> Html {
    let typed = use_state(|| None::<String>);
    let example = verbs.example.unwrap_or_default();
    // A key and Enter can come between two renders, so the text is read when it is sent.
    let text = {
        let typed = typed.clone();
        move || typed.as_deref().unwrap_or(example).to_owned()
    };
    let onsubmit = {
        let (command, text) = (verbs.actions[0].command.clone(), text.clone());
        intent.reform(move |event: SubmitEvent| {
            event.prevent_default();
            // Space should pause again. A text with a mistake keeps the focus, to be corrected.
            if Verbs::fill(&command, &text()).is_ok() {
                document::focus(SELECTION_BUTTONS);
            }
            Intent::Fault(FaultIntent::Verb { command: command.clone(), text: text() })
        })
    };
    let button = |(index, action): (usize, &MenuAction)| {
        let (command, text) = (action.command.clone(), text.clone());
        let send =
            move |_| Intent::Fault(FaultIntent::Verb { command: command.clone(), text: text() });
        let is_default = index == 0 && verbs.example.is_some() && lit.is_none();
        let light = (*lit == Some(&action.verb)).then_some("is-lit");
        html! {
            <button
                type="button"
                class={classes!("button", is_default.then_some("primary"), light)}
                onclick={intent.reform(send)}
            >
                { action.label.clone() }
            </button>
        }
    };
    let oninput = move |event: InputEvent| typed.set(Some(events::input_value(&event)));
    html! {
        <form class="verb-form" {onsubmit}>
            if let Some(example) = verbs.example {
                <input
                    id={REQUEST_FIELD}
                    class="field"
                    aria-label={format!("What to send, such as {example}")}
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    value={text()}
                    {oninput}
                    onfocus={|event: FocusEvent| events::select_text(&event)}
                />
            }
            { for verbs.actions.iter().enumerate().map(button) }
        </form>
    }
}
