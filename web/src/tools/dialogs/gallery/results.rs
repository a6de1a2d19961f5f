//! The results of a search in the gallery, by kind, or suggestions if there are none.

use catalog::{LISTINGS, glossary};
use yew::{Callback, Html, html};

use super::index::{Group, Kind, Results, SUGGESTIONS};
use super::scenarios::Overline;
use super::{GalleryProps, SEARCH_FIELD, exercises, lessons, scenarios};
use crate::ports::document;
use crate::tools::dialogs::glossary::definition;
use crate::ui::intent::{DialogAction, DialogIntent, Intent, ToolIntent, WorkbenchIntent};
use crate::ui::widgets::{on_action, playground_link};

const NAMES_HINT: &str =
    "Call a server “Frankfurt”, and cut it off. Every playground has this under Cluster.";

pub(super) fn view(results: &Results, props: &GalleryProps) -> Html {
    let query = props.query.trim();
    html! {
        <>
            if results.groups.is_empty() {
                <p class="gallery-empty">
                    { format!("Nothing matches “{query}”. Try one of these:") }
                </p>
                { suggestions(&props.intent) }
            } else if let Some(similar) = &results.similar_query {
                <p class="gallery-empty">
                    { format!("Nothing matches “{query}”. These match “{similar}”.") }
                </p>
            }
            <div>{ for results.groups.iter().map(|it| group(it, props)) }</div>
        </>
    }
}

/// Opens the best result. A term of the glossary is on screen already.
pub(super) fn open_best(results: &Results, props: &GalleryProps) -> Option<Intent> {
    let Group { kind, indices } = results.groups.first()?;
    let index = *indices.first()?;
    match kind {
        Kind::Lesson => Some(props.lessons[index].open()),
        Kind::Scenario => Some(Intent::Tool(ToolIntent::Scenario(index))),
        Kind::Exercise => Some(WorkbenchIntent::Open(props.exercises[index].id.clone()).into()),
        Kind::Playground => Some(Intent::open_playground(LISTINGS[index].name)),
        Kind::Names => Some(Intent::of(DialogAction::Rename)),
        Kind::Term => None,
    }
}

/// What a screen reader says after each change of the query.
pub(super) fn count_label(results: &Results) -> String {
    let count: usize = results.groups.iter().map(|it| it.indices.len()).sum();
    let label = if count == 1 { "1 result".to_owned() } else { format!("{count} results") };
    match &results.similar_query {
        Some(similar) => format!("{label} for “{similar}”"),
        None => label,
    }
}

fn suggestions(intent: &Callback<Intent>) -> Html {
    let suggestion = |query: &'static str| {
        let onclick = intent.reform(move |_| {
            // The results replace this button.
            document::focus(SEARCH_FIELD);
            Intent::Dialog(DialogIntent::SetQuery(query.to_owned()))
        });
        html! { <button type="button" class="button" {onclick}>{ query }</button> }
    };
    html! {
        <div class="button-row suggestions">{ for SUGGESTIONS.into_iter().map(suggestion) }</div>
    }
}

/// The best results of a kind. The others are collapsed, so that the next kind stays in reach.
fn group(Group { kind, indices }: &Group, props: &GalleryProps) -> Html {
    let (heading, shown) = match kind {
        Kind::Lesson => ("Lessons", 3),
        Kind::Scenario => ("Scenarios", 4),
        Kind::Exercise => ("Exercises", 3),
        Kind::Playground => ("Playgrounds", LISTINGS.len()),
        Kind::Names => ("Data centres and regions", 1),
        Kind::Term => ("Glossary", 3),
    };
    let (best, others) = indices.split_at(indices.len().min(shown));
    html! {
        <section key={heading} class="results" aria-label={heading}>
            <h3 class="gallery-heading">{ heading }</h3>
            { list(*kind, best, props) }
            if !others.is_empty() {
                <details class="gallery-section">
                    <summary>{ format!("{} more", others.len()) }</summary>
                    { list(*kind, others, props) }
                </details>
            }
        </section>
    }
}

fn list(kind: Kind, indices: &[usize], props: &GalleryProps) -> Html {
    let intent = &props.intent;
    let indices = indices.iter().copied();
    match kind {
        Kind::Lesson => lessons::list(&props.lessons, indices, None, intent),
        Kind::Scenario => scenarios::grid(&props.cards, indices, Overline::System, intent),
        Kind::Exercise => exercises::list(indices.map(|it| &props.exercises[it]), intent),
        Kind::Playground => {
            let systems = indices.map(|index| &LISTINGS[index]);
            let links =
                systems.map(|system| playground_link(system.name, system.title, "button", intent));
            html! { <div class="button-row">{ for links }</div> }
        }
        Kind::Names => {
            let onclick = on_action(DialogAction::Rename, intent);
            html! {
                <div class="button-row">
                    <button type="button" class="button" {onclick}>{ "Name the nodes…" }</button>
                    <p>{ NAMES_HINT }</p>
                </div>
            }
        }
        Kind::Term => {
            let entries = glossary::entries();
            html! { <dl class="words-list">{ for indices.map(|it| definition(&entries[it])) }</dl> }
        }
    }
}
