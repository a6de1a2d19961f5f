//! The row below the stage of a run with pause points: its question, or what comes next.

use lab::{Frame, Plan, PlanState};
use sim::saved;
use yew::{AttrValue, Callback, Html, Properties, function_component, html};

use crate::intent::{Action, Intent};
use crate::look::{ByAddress, Usable, button, button_again};

/// See [`Lesson`].
#[derive(Properties, PartialEq)]
pub(crate) struct LessonProps {
    /// The frame that is shown.
    pub(crate) frame: ByAddress<Frame>,
    /// Is the run playing?
    pub(crate) playing: bool,
    /// What happened since the run last stood still.
    pub(crate) recall: AttrValue,
    /// The title of the scenario that follows in the gallery.
    pub(crate) next: Option<AttrValue>,
    /// Is the introduction offered?
    pub(crate) welcome: bool,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The row. It is there as long as the run is, so that the stage keeps its size.
#[function_component]
pub(crate) fn Lesson(props: &LessonProps) -> Html {
    let plan = &props.frame.plan;
    if !plan.iter().any(|plan| plan.pause_point) {
        return if props.welcome { welcome(&props.intent) } else { Html::default() };
    }
    if let Some(task) = open_task(plan) {
        let asks = props.frame.pause_point.is_some_and(|at| plan[at].ask == task) && !props.playing;
        let to = props.intent.clone();
        let start = move |_| to.emit(Intent::Do(Action::Reveal));
        return html! {
            <section class="question task" aria-label="A task">
                <p role="status">{ task.to_owned() }</p>
                if asks { <button type="button" class="button primary" id="start-task" onclick={start}>{ "Start" }</button> }
            </section>
        };
    }
    let asked = props.frame.pause_point.map(|at| &plan[at].ask);
    if let Some(question) = asked.filter(|ask| !ask.is_empty() && !props.playing) {
        return html! {
            <section class="question" aria-label="A question">
                <p role="status">{ question.clone() }</p>
                { button(Action::Reveal, "primary", &props.intent) }
            </section>
        };
    }
    let ahead = |plan: &&Plan| plan.pause_point && !matches!(plan.state, PlanState::Done(_));
    let left = plan.iter().filter(ahead).count();
    html! {
        <section class="plan-row" aria-label="The plan">
            if 0 < left {
                <p>{ match left { 1 => "One more pause point".to_owned(), left => format!("{left} more pause points") } }</p>
                if !props.playing { { button_again(Usable::Yes, Action::NextPausePoint, &props.intent) } }
            } else if let Some(next) = &props.next {
                <p>{ "Next: " }<b>{ next.clone() }</b></p>
                { button(Action::NextScenario, "", &props.intent) }
            } else {
                <p>{ "The plan is done; the run goes on" }</p>
            }
            if !props.playing { <p class="recall">{ props.recall.clone() }</p> }
        </section>
    }
}

/// The task that the user is at: its next pause point is still ahead.
fn open_task(plan: &[Plan]) -> Option<&str> {
    let is_done = |plan: &&Plan| matches!(plan.state, PlanState::Done(_));
    let last = plan.iter().filter(|plan| plan.pause_point).take_while(is_done).last()?;
    last.ask.starts_with(saved::Action::TASK).then_some(&last.ask)
}

/// Offers the introduction to whoever is here for the first time.
fn welcome(intent: &Callback<Intent>) -> Html {
    let to = intent.clone();
    let onclick = move |_| to.emit(Intent::Welcomed);
    html! {
        <section class="plan-row welcome" aria-label="Welcome">
            <p><b>{ "New here?" }</b>{ " See what a cluster is for, one idea at a time." }</p>
            { button(Action::FirstMinute, "primary", intent) }
            <button type="button" class="button quiet" {onclick}>{ "Not now" }</button>
        </section>
    }
}
