//! The exercises in Learn, with the steps that the reader has passed.

use yew::{Callback, Html, html};

use crate::ui::intent::{Intent, PageAction, WorkbenchIntent};
use crate::ui::widgets::button;
use crate::workspace::ExerciseSummary;

pub(super) fn shelf(exercises: &[ExerciseSummary], intent: &Callback<Intent>) -> Html {
    html! {
        <>
            <p class="learn-lead">
                { "Write a server in JavaScript. Synod runs a cluster of it, and tests it with crashes and lost messages." }
            </p>
            <ul class="exercise-list">{ for exercises.iter().map(|it| item(it, intent)) }</ul>
            <div class="button-row">
                <span class="hint">{ "Has your teacher given you an exercise?" }</span>
                { button(PageAction::OpenFile, "", intent) }
            </div>
        </>
    }
}

fn item(exercise: &ExerciseSummary, intent: &Callback<Intent>) -> Html {
    let ExerciseSummary { id, title, about, .. } = exercise;
    let progress = match (exercise.steps_passed, exercise.step_titles.len()) {
        (0, 0 | 1) => String::new(),
        (0, steps) => format!("{steps} steps"),
        (passed, steps) if passed == steps => "✓ Passed".to_owned(),
        (passed, steps) => format!("{passed} of {steps} steps passed"),
    };
    let send = |it: WorkbenchIntent| intent.reform(move |_| it.clone().into());
    html! {
        <li>
            <button
                type="button"
                class="exercise-tile"
                id={format!("exercise-{id}")}
                onclick={send(WorkbenchIntent::Open(id.clone()))}
            >
                <span class="card-text">
                    <span>
                        <b>{ title.clone() }</b>
                        { " " }
                        <span class="card-eyebrow">{ progress }</span>
                    </span>
                    <span class="card-about">{ about.clone() }</span>
                </span>
            </button>
            if exercise.is_from_file {
                <button
                    type="button"
                    class="button quiet small"
                    aria-label={format!("Remove {title}")}
                    title="Remove this exercise. Your code for it is kept"
                    onclick={send(WorkbenchIntent::Forget(id.clone()))}
                >
                    { "✕" }
                </button>
            }
        </li>
    }
}
