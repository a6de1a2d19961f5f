//! The challenges by topic, with those that the reader has won.

use yew::{Callback, Html, html};

use super::course::{Course, Lesson, Level};
use crate::ui::intent::Intent;

pub(super) fn shelf(course: &Course, intent: &Callback<Intent>) -> Html {
    let level = |level: &Level| {
        let open = level.open();
        html! {
            <li>
                <button
                    type="button"
                    id={format!("level-{}", level.id)}
                    class="topic-row"
                    onclick={intent.reform(move |_| open.clone())}
                >
                    <b>{ format!("{}. {}", level.index + 1, level.title) }</b>
                    if level.is_won { { " " }<span class="is-done">{ "✓ solved" }</span> }
                </button>
            </li>
        }
    };
    let topic = |lesson: &Lesson| {
        let levels = course.levels_of(lesson);
        html! {
            if !levels.is_empty() {
                <section>
                    <h2>{ lesson.topic().to_owned() }</h2>
                    <ul>{ for levels.into_iter().map(level) }</ul>
                </section>
            }
        }
    };
    html! {
        <>
            <p class="learn-lead">
                { "In each, one rule is missing. Decide who hears what, until the cluster breaks." }
            </p>
            <div class="more-topics">{ for course.lessons.iter().map(topic) }</div>
        </>
    }
}
