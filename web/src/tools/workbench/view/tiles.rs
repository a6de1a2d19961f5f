//! The exercises in the gallery.

use yew::{Callback, Html, html};

use crate::tools::workbench::library::{Entry, Library};
use crate::tools::workbench::state::FREE;
use crate::ui::intent::{Intent, WorkbenchIntent};

const FREE_TITLE: &str = "Free mode";
const FREE_ABOUT: &str = "Write any node in JavaScript, or open a program for Maelstrom. Choose a workload, and let Synod break it.";
/// A search for these finds every exercise.
const KEYWORDS: &str = "exercises write your own node code javascript workbench";

/// A tile for each exercise that has all words of the query. `None` if there is none.
pub(crate) fn tiles(
    library: &Library,
    passed: &[String],
    query: &str,
    intent: &Callback<Intent>,
) -> Option<Html> {
    let query = query.to_lowercase();
    let matches = |title: &str, about: &str| {
        let text = format!("{title} {about} {KEYWORDS}").to_lowercase();
        query.split_whitespace().all(|word| text.contains(word))
    };
    let is_hidden = |it: &Entry| {
        it.is_built_in
            && library
                .0
                .iter()
                .any(|other| !other.is_built_in && other.exercise.id == it.exercise.id)
    };
    let entries = library.0.iter().filter(|it| !is_hidden(it));
    let entries = entries.filter(|it| matches(&it.exercise.title, &it.exercise.about));
    let mut tiles: Vec<Html> = entries.map(|it| exercise(it, passed, intent)).collect();
    if matches(FREE_TITLE, FREE_ABOUT) {
        tiles.push(html! { <li>{ tile(FREE, FREE_TITLE, FREE_ABOUT, "", intent) }</li> });
    }
    (!tiles.is_empty()).then(|| html! { <ul class="deck-list exercise-list">{ for tiles }</ul> })
}

fn exercise(
    Entry { exercise, is_built_in }: &Entry,
    passed: &[String],
    intent: &Callback<Intent>,
) -> Html {
    let done = exercise.steps.iter().filter(|step| passed.contains(&step.key)).count();
    let progress = match (done, exercise.steps.len()) {
        (0, 1) => String::new(),
        (0, steps) => format!("{steps} steps"),
        (_, steps) if done == steps => "✓ Passed".to_owned(),
        (_, steps) => format!("{done} of {steps} steps passed"),
    };
    let id = exercise.id.clone();
    html! {
        <li>
            { tile(&exercise.id, &exercise.title, &exercise.about, &progress, intent) }
            if !is_built_in {
                <button type="button" class="button quiet small" aria-label={format!("Remove {}", exercise.title)} title="Remove this exercise. Your code for it is kept"
                    onclick={intent.reform(move |_| WorkbenchIntent::Forget(id.clone()).into())}>{ "✕" }</button>
            }
        </li>
    }
}

fn tile(id: &str, title: &str, about: &str, progress: &str, intent: &Callback<Intent>) -> Html {
    let open = WorkbenchIntent::Open(id.to_owned());
    html! {
        <button type="button" class="exercise-tile" id={format!("exercise-{id}")} title={about.to_owned()} onclick={intent.reform(move |_| open.clone().into())}>
            <span class="card-text">
                <span><b>{ title }</b>{ " " }<span class="card-eyebrow">{ progress }</span></span>
                <span class="card-about">{ about }</span>
            </span>
        </button>
    }
}
