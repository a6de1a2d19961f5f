//! The dialog "Experiments": a worker simulates many runs, and a table shows the results so far.

mod results;

use catalog::SYSTEMS;
use catalog::experiment::{Experiment, PLACES, QUESTIONS, Question, Results};
use yew::{
    Callback, Event, Html, Properties, SubmitEvent, function_component, html, use_memo, use_state,
};

use crate::app::System;
use crate::batch::BatchProgress;
use crate::intent::{Action, Intent};
use crate::look::{ByAddress, button, field};
use crate::ports::{events, files};
use results::Tables;

/// An experiment and its results so far.
pub(crate) type ExperimentProgress = BatchProgress<Experiment>;

/// See [`Experiments`].
#[derive(Properties)]
pub(crate) struct ExperimentsProps {
    /// The system of this run.
    pub(crate) system: System,
    /// The last experiment, or why it did not begin.
    pub(crate) progress: Option<ByAddress<Result<ExperimentProgress, String>>>,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

impl PartialEq for ExperimentsProps {
    fn eq(&self, other: &Self) -> bool {
        self.system.name == other.system.name && self.progress == other.progress
    }
}

/// The choice of a custom network.
const OWN: &str = "own";
const QUESTION_ID: &str = "try-question";
const PLACE_ID: &str = "try-place";
const DELAY_ID: &str = "try-delay";
const FSYNC_ID: &str = "try-fsync";
const SEEDS_ID: &str = "try-seeds";
const PAUSE_ID: &str = "try-pause";

/// The questions that a system can answer.
fn offered(system: System) -> Vec<Question> {
    QUESTIONS.into_iter().filter(|question| question.refusal(system).is_none()).collect()
}

/// The dialog.
#[function_component]
pub(crate) fn Experiments(props: &ExperimentsProps) -> Html {
    let system = props.system;
    let questions = use_memo(system.name, |_| offered(system));
    let (own, chosen, blocked) = (use_state(|| false), use_state(String::new), use_state(|| false));
    let Some(question) = questions.iter().find(|it| it.name == *chosen).or(questions.first())
    else {
        return unavailable(system);
    };
    let on_place = {
        let own = own.clone();
        move |event: Event| own.set(events::chosen(&event) == OWN)
    };
    let on_question = move |event: Event| chosen.set(events::chosen(&event));
    let intent = props.intent.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let [question, place, delay, fsync, seeds, pause] =
            [QUESTION_ID, PLACE_ID, DELAY_ID, FSYNC_ID, SEEDS_ID, PAUSE_ID].map(events::value_of);
        let request = [&question, system.name, &place, &delay, &fsync, &seeds, &pause].join("\t");
        intent.emit(Intent::Experiment(request));
    };
    let progress = props.progress.as_deref().and_then(|it| it.as_ref().ok());
    let results = progress.map(|it| (it, it.batch.results(&it.outcomes)));
    let export = results.as_ref().map(|(progress, results)| {
        let (csv, blocked) = (progress.batch.csv(&results.rows), blocked.clone());
        move |_| blocked.set(!files::save("experiment.csv", "text/csv", &csv))
    });
    html! {
        <>
            <form class="settings trial-form" {onsubmit}>
                { field(QUESTION_ID, "Question", "What to compare", html! {
                    <select class="field" id={QUESTION_ID} onchange={on_question}>{ for questions.iter().map(|it| html! { <option value={it.name} selected={it.name == question.name}>{ it.title }</option> }) }</select>
                }) }
                { field(PLACE_ID, "Network", "Where the servers are deployed", html! {
                    <select class="field" id={PLACE_ID} onchange={on_place}>
                        { for PLACES.iter().map(|place| html! { <option value={place.name} selected={place.name == "zones"}>{ place.title }</option> }) }
                        <option value={OWN}>{ "Custom" }</option>
                    </select>
                }) }
                if *own {
                    { field(DELAY_ID, "Network latency", "One-way, between any two servers", html! { <input class="field" id={DELAY_ID} placeholder="uniform 10ms 15ms" maxlength="60" /> }) }
                    { field(FSYNC_ID, "fsync latency", "Time until a write is durable", html! { <input class="field" id={FSYNC_ID} placeholder="uniform 1ms 2ms" maxlength="60" /> }) }
                }
                if question.has_pause {
                    { field(PAUSE_ID, "Pause length", "Your longest GC pause or disk stall", html! { <input class="field" id={PAUSE_ID} placeholder="500ms" maxlength="20" /> }) }
                }
                { field(SEEDS_ID, "Runs per row", "Each run uses a different seed", html! { <input class="field" type="number" id={SEEDS_ID} min="1" max="1000" placeholder="20" /> }) }
                <div class="button-row">
                    <button type="submit" class="button primary" id="try">{ "Run" }</button>
                    if progress.is_some_and(|it| it.running) { { button(Action::StopExperiment, "", &props.intent) } }
                    if let Some(onclick) = export { <button type="button" class="button" id="try-export" {onclick}>{ "Export CSV" }</button> }
                    if let Some(progress) = progress { { progress.status() } }
                </div>
                if let Some(Err(why)) = props.progress.as_deref() { <p class="dialog-notice" role="alert">{ why.clone() }</p> }
                if *blocked { <p class="dialog-notice" role="alert">{ "The browser blocked the download." }</p> }
            </form>
            if let Some((progress, results)) = results { { report(progress, &results, &props.intent) } }
        </>
    }
}

/// Says why this system has no experiment, and which systems have one.
fn unavailable(system: System) -> Html {
    let why = QUESTIONS[0].refusal(system).unwrap_or_default().replacen("This", "An", 1);
    let others = SYSTEMS.iter().filter(|other| QUESTIONS[0].refusal(other).is_none());
    let others: Vec<&str> = others.map(|other| other.title).collect();
    html! { <p class="about" id="try-unavailable">{ format!("{why}. Switch to one of these systems: {}.", others.join(", ")) }</p> }
}

fn report(progress: &ExperimentProgress, results: &Results, intent: &Callback<Intent>) -> Html {
    let tables = Tables { experiment: &progress.batch, rows: &results.rows, intent };
    let conclusion = results.conclusion.clone().filter(|_| !progress.running);
    html! {
        <>
            <p class="trial-conclusion" role="status">{ conclusion }</p>
            { tables.region() }
            if progress.batch.factors.len() == 1 { { tables.all() } }
            <h3 class="panel-title">{ "Assumptions" }</h3>
            <ul class="trial-assumptions">{ for progress.batch.assumptions.iter().map(|it| html! { <li>{ it.clone() }</li> }) }</ul>
            if 1 < progress.batch.factors.len() { { tables.all() } }
        </>
    }
}
