//! Below the logs of a playground: the key state of the selected server, or the fields of a message.

use system_api::Playground;
use view_model::{Fact, Inspection, Selection};
use yew::{Html, html};

use crate::pane::Pane;

/// It keeps its room without a selection, so that selecting moves nothing.
pub(crate) fn view(pane: &Pane, playground: &Playground) -> Html {
    let card = match (&pane.selection, pane.data.inspection.as_deref()) {
        (Some(Selection::Actor(_)), Some(inspection)) => server(inspection, playground.key_facts),
        (Some(Selection::Packet(_)), Some(inspection)) => message(inspection),
        _ => None,
    };
    html! { <div class="selection-card">{ card }</div> }
}

fn server(inspection: &Inspection, labels: &[&str]) -> Option<Html> {
    // What is on disk is also in memory, and is listed only once.
    let mut unlisted = labels.to_vec();
    let mut groups = Vec::new();
    for group in &inspection.groups {
        let facts: Vec<&Fact> =
            group.facts.iter().filter(|fact| unlisted.contains(&fact.label.as_str())).collect();
        unlisted.retain(|label| facts.iter().all(|fact| fact.label != *label));
        if !facts.is_empty() {
            groups.push(html! { <div><p>{ group.title.clone() }</p>{ list(&facts) }</div> });
        }
    }
    (!groups.is_empty()).then(|| {
        html! {
            <section aria-label="State of the selected server">
                <b translate="no">{ inspection.title.clone() }</b>
                { for groups }
            </section>
        }
    })
}

fn message(inspection: &Inspection) -> Option<Html> {
    let contents = &inspection.groups.first()?.facts;
    let (types, fields): (Vec<&Fact>, _) = contents.iter().partition(|fact| fact.label == "type");
    let name = types.first().map_or(&inspection.subtitle, |fact| &fact.value);
    Some(html! {
        <section class="of-message" aria-label="Fields of the selected message">
            <div><p>{ name.clone() }</p>{ list(&fields) }</div>
        </section>
    })
}

fn list(facts: &[&Fact]) -> Html {
    html! {
        <dl>
            { for facts.iter().map(|Fact { label, value, .. }| html! {
                <div title={value.clone()}>
                    <dt>{ label.clone() }</dt><dd>{ value.clone() }</dd>
                </div>
            }) }
        </dl>
    }
}
