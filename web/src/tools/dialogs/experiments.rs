//! The dialog "Experiments": a worker simulates many runs, and a table shows the results so far.

mod results;

use catalog::experiment::{ExperimentRequest, QUESTIONS, Results, Study, TOPOLOGIES};
use catalog::job::{JobProgress, Request};
use results::Tables;
use yew::{
    Callback, Event, Html, Properties, SubmitEvent, function_component, html, use_memo, use_state,
};

use crate::base::ByAddress;
use crate::pane::run::System;
use crate::ports::{events, files};
use crate::ui::batch::BatchProgress;
use crate::ui::effect::{Effect, Effects, JobKind};
use crate::ui::intent::{Intent, ToolAction, ToolIntent};
use crate::ui::widgets::{button, field, never_empty};

/// An experiment and its results so far.
type ExperimentProgress = BatchProgress<Study>;

/// The latest experiment, or why it failed.
#[derive(Default)]
pub(crate) struct ExperimentState(Option<ByAddress<Result<ExperimentProgress, String>>>);

impl ExperimentState {
    /// Starts an experiment, and cancels a running one.
    pub(crate) fn start(&mut self, request: ExperimentRequest, fx: &mut Effects) {
        let progress = Study::new(&request).map(BatchProgress::new);
        if progress.is_ok() {
            fx.push(Effect::StartJob(JobKind::Experiment, Request::Experiment(request)));
        }
        self.0 = Some(ByAddress::new(progress));
    }

    pub(crate) fn is_running(&self) -> bool {
        self.progress().is_some_and(|progress| progress.running)
    }

    pub(crate) fn update(&mut self, update: JobProgress) {
        self.0 = self.progress().map(|progress| ByAddress::new(progress.updated(update)));
    }

    pub(crate) fn stop(&mut self) {
        self.0 = self.progress().map(|progress| ByAddress::new(Ok(progress.stopped())));
    }

    fn progress(&self) -> Option<&ExperimentProgress> {
        self.0.as_deref()?.as_ref().ok()
    }

    /// Renders the dialog. Results of another system are hidden.
    pub(super) fn view(&self, system: System, intent: Callback<Intent>) -> Html {
        let is_visible = self.progress().is_none_or(|it| it.batch.system() == system.name);
        html! { <Experiments {system} progress={self.0.clone().filter(|_| is_visible)} {intent} /> }
    }
}

#[derive(Properties)]
struct ExperimentsProps {
    system: System,
    progress: Option<ByAddress<Result<ExperimentProgress, String>>>,
    intent: Callback<Intent>,
}

impl PartialEq for ExperimentsProps {
    fn eq(&self, other: &Self) -> bool {
        self.system.name == other.system.name && self.progress == other.progress
    }
}

/// The option value of a custom network.
const CUSTOM: &str = "own";
// The element ids are stored names, which browser tests use.
const QUESTION_ID: &str = "try-question";
const NETWORK_ID: &str = "try-place";
const DELAY_ID: &str = "try-delay";
const FSYNC_ID: &str = "try-fsync";
const SEEDS_ID: &str = "try-seeds";
const PAUSE_ID: &str = "try-pause";

#[function_component]
fn Experiments(props: &ExperimentsProps) -> Html {
    let system = props.system;
    let questions = use_memo(system.name, |_| {
        let supported = QUESTIONS.into_iter().filter(|it| it.missing_feature(system).is_none());
        supported.collect::<Vec<_>>()
    });
    let (is_custom, selected, is_blocked) =
        (use_state(|| false), use_state(String::new), use_state(|| false));
    let Some(question) = questions.iter().find(|it| it.name == *selected).or(questions.first())
    else {
        return never_empty(unavailable(system));
    };
    let on_network = {
        let is_custom = is_custom.clone();
        move |event: Event| is_custom.set(events::input_value(&event) == CUSTOM)
    };
    let on_question = move |event: Event| selected.set(events::input_value(&event));
    let intent = props.intent.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let [question, network, delay, fsync, seeds, pause] =
            [QUESTION_ID, NETWORK_ID, DELAY_ID, FSYNC_ID, SEEDS_ID, PAUSE_ID].map(events::value_of);
        let system = system.name.to_owned();
        let request = ExperimentRequest { question, system, network, delay, fsync, seeds, pause };
        intent.emit(Intent::Tool(ToolIntent::Experiment(Box::new(request))));
    };
    let progress = props.progress.as_deref().and_then(|it| it.as_ref().ok());
    let results = progress.map(|it| (it, it.batch.results(&it.outcomes)));
    let export = results.as_ref().map(|(progress, results)| {
        let (csv, is_blocked) = (progress.batch.csv(&results.rows), is_blocked.clone());
        move |_| is_blocked.set(!files::save("experiment.csv", "text/csv", &csv))
    });
    html! {
        <>
            <form class="settings trial-form" {onsubmit}>
                { field(QUESTION_ID, "Question", "What to compare", html! {
                    <select class="field" id={QUESTION_ID} onchange={on_question}>
                        { for questions.iter().map(|it| html! {
                            <option value={it.name} selected={it.name == question.name}>
                                { it.title }
                            </option>
                        }) }
                    </select>
                }) }
                { field(NETWORK_ID, "Network", "Where the servers are deployed", html! {
                    <select class="field" id={NETWORK_ID} onchange={on_network}>
                        { for TOPOLOGIES.iter().map(|network| html! {
                            <option value={network.name} selected={network.name == "zones"}>
                                { network.title }
                            </option>
                        }) }
                        <option value={CUSTOM}>{ "Custom" }</option>
                    </select>
                }) }
                if *is_custom {
                    { field(DELAY_ID, "Network latency", "One-way, between any two servers", html! {
                        <input class="field" id={DELAY_ID} placeholder="uniform 10ms 15ms" />
                    }) }
                    { field(FSYNC_ID, "fsync latency", "Time until a write is durable", html! {
                        <input class="field" id={FSYNC_ID} placeholder="uniform 1ms 2ms" />
                    }) }
                }
                if question.has_pause {
                    { field(PAUSE_ID, "Pause length", "Your longest GC pause or disk stall", html! {
                        <input class="field" id={PAUSE_ID} placeholder="500ms" />
                    }) }
                }
                { field(SEEDS_ID, "Runs per row", "Each run uses a different seed", html! {
                    <input
                        class="field"
                        type="number"
                        id={SEEDS_ID}
                        min="1"
                        max="1000"
                        placeholder="20"
                    />
                }) }
                <div class="button-row">
                    <button type="submit" class="button primary" id="try">{ "Run" }</button>
                    if progress.is_some_and(|it| it.running) {
                        { button(ToolAction::StopExperiment, "", &props.intent) }
                    }
                    if let Some(onclick) = export {
                        <button type="button" class="button" id="try-export" {onclick}>
                            { "Export CSV" }
                        </button>
                    }
                    if let Some(progress) = progress { { progress.status() } }
                </div>
                if let Some(Err(reason)) = props.progress.as_deref() {
                    <p class="dialog-notice" role="alert">{ reason.clone() }</p>
                }
                if *is_blocked {
                    <p class="dialog-notice" role="alert">
                        { "The browser blocked the download." }
                    </p>
                }
            </form>
            if let Some((progress, results)) = results {
                { report(progress, &results, &props.intent) }
            }
        </>
    }
}

/// Explains why this system has no experiment, and lists the systems that have one.
fn unavailable(system: System) -> Html {
    let feature = QUESTIONS[0].missing_feature(system).unwrap_or_default();
    let reason = format!("An experiment needs {feature}, which {} does not have", system.title);
    let others =
        catalog::loaded_systems().filter(|other| QUESTIONS[0].missing_feature(other).is_none());
    let others: Vec<&str> = others.map(|other| other.title).collect();
    html! {
        <p class="about" id="try-unavailable">
            { format!("{reason}. Switch to one of these systems: {}.", others.join(", ")) }
        </p>
    }
}

fn report(progress: &ExperimentProgress, results: &Results, intent: &Callback<Intent>) -> Html {
    let tables = Tables { experiment: &progress.batch, rows: &results.rows, intent };
    let conclusion = results.conclusion.clone().filter(|_| !progress.running);
    html! {
        <>
            <p class="trial-conclusion" role="status">{ conclusion }</p>
            { tables.grid() }
            if progress.batch.factors.len() == 1 { { tables.list() } }
            <h3 class="panel-title">{ "Assumptions" }</h3>
            <ul class="trial-assumptions">
                {
                    for progress.batch.assumptions
                        .iter()
                        .map(|it| html! { <li>{ it.clone() }</li> })
                }
            </ul>
            if 1 < progress.batch.factors.len() { { tables.list() } }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::run_job;

    #[test]
    fn runs_until_all_outcomes_arrive() {
        let (mut state, fx) = (ExperimentState::default(), &mut Effects::default());
        let [question, system, network, seeds] =
            ["servers", "raft", "rack", "1"].map(str::to_owned);
        let request = ExperimentRequest { question, system, network, seeds, ..Default::default() };
        state.start(request, fx);
        run_job(fx, |progress| {
            assert!(state.is_running());
            state.update(progress);
        });
        assert!(!state.is_running());
        assert_eq!(state.progress().unwrap().outcomes.len(), 5);
    }
}
