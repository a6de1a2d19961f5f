//! The dialog "Experiments": a worker simulates many runs, and a table shows the results so far.

use std::collections::BTreeSet;

use catalog::experiment::{Experiment, Measure, PLACES, Row, Spread, outcomes};
use scene::shapes::number;
use yew::{
    Callback, Event, Html, Properties, SubmitEvent, classes, function_component, html, use_state,
};

use crate::app::System;
use crate::intent::{Action, Intent};
use crate::look::{ByAddress, button, field, real};
use crate::ports::events;

/// An experiment and its results so far.
#[derive(Clone)]
pub(crate) struct ExperimentProgress {
    experiment: Experiment,
    outcomes: Vec<(usize, Vec<Option<u64>>)>,
    /// Is it running?
    pub(crate) running: bool,
}

impl ExperimentProgress {
    /// An experiment that has just begun. The error is a message for the user.
    pub(crate) fn started(request: &str) -> Result<Self, String> {
        Ok(Self { experiment: Experiment::read(request)?, outcomes: Vec::new(), running: true })
    }

    /// The same, ended by the user.
    pub(crate) fn stopped(&self) -> Self {
        Self { running: false, ..self.clone() }
    }

    /// Reads a line of the worker: the rate, then what `catalog::experiment::Slices` answers.
    pub(crate) fn add(&mut self, line: &str) -> Result<(), String> {
        let parts: Vec<&str> = line.split('\t').collect();
        let part = |place: usize| parts.get(place).copied().unwrap_or_default();
        if part(5) == "wrong" {
            return Err(part(6).to_owned());
        }
        self.outcomes.extend(outcomes(part(6)));
        self.running = part(5).is_empty();
        Ok(())
    }
}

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

const QUESTIONS: [(&str, &str); 2] =
    [("servers", "How many servers?"), ("timeouts", "Which timeouts?")];
/// The choice of a custom network.
const OWN: &str = "own";
const QUESTION_ID: &str = "try-question";
const PLACE_ID: &str = "try-place";
const DELAY_ID: &str = "try-delay";
const FSYNC_ID: &str = "try-fsync";
const SEEDS_ID: &str = "try-seeds";

/// The dialog.
#[function_component]
pub(crate) fn Experiments(props: &ExperimentsProps) -> Html {
    let own = use_state(|| false);
    let onchange = {
        let own = own.clone();
        move |event: Event| own.set(events::chosen(&event) == OWN)
    };
    let (intent, lab) = (props.intent.clone(), props.system.name);
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let [question, place, delay, fsync, seeds] =
            [QUESTION_ID, PLACE_ID, DELAY_ID, FSYNC_ID, SEEDS_ID].map(events::value_of);
        let request = [&question, lab, &place, &delay, &fsync, &seeds].join("\t");
        intent.emit(Intent::Experiment(request));
    };
    let running = props
        .progress
        .as_deref()
        .is_some_and(|it| it.as_ref().is_ok_and(|progress| progress.running));
    html! {
        <>
            <p class="about">{ format!("Simulates {} with many seeds in the background. Each cell shows the median, and its line spans p10 to p90.", props.system.title) }</p>
            <form class="settings trial-form" {onsubmit}>
                { field(QUESTION_ID, "Question", "Compare cluster sizes under random crashes, or heartbeat intervals and election timeouts when the leader crashes", html! {
                    <select class="field" id={QUESTION_ID}>{ for QUESTIONS.iter().enumerate().map(|(nth, (value, label))| html! { <option value={*value} selected={nth == 0}>{ *label }</option> }) }</select>
                }) }
                { field(PLACE_ID, "Network", "Where the servers are deployed", html! {
                    <select class="field" id={PLACE_ID} {onchange}>
                        { for PLACES.iter().enumerate().map(|(nth, place)| html! { <option value={place.name} selected={nth == 0}>{ place.title }</option> }) }
                        <option value={OWN}>{ "Custom" }</option>
                    </select>
                }) }
                if *own {
                    { field(DELAY_ID, "Network latency", "One-way, between any two servers", html! { <input class="field" id={DELAY_ID} placeholder="uniform 10ms 15ms" maxlength="60" /> }) }
                    { field(FSYNC_ID, "fsync latency", "Time until a write is durable", html! { <input class="field" id={FSYNC_ID} placeholder="uniform 1ms 2ms" maxlength="60" /> }) }
                }
                { field(SEEDS_ID, "Runs per row", "Each run uses a different seed; more runs reduce noise", html! { <input class="field" type="number" id={SEEDS_ID} min="1" max="1000" placeholder="20" /> }) }
                <div class="button-row">
                    <button type="submit" class="button primary" id="try">{ "Run" }</button>
                    if running { { button(Action::StopExperiment, "", &props.intent) } }
                    { props.progress.as_deref().map(status) }
                </div>
            </form>
            if let Some(Ok(progress)) = props.progress.as_deref() { { table(progress) } }
        </>
    }
}

fn status(progress: &Result<ExperimentProgress, String>) -> Html {
    let progress = match progress {
        Ok(progress) => progress,
        Err(why) => return html! { <p class="dialog-notice" role="alert">{ why.clone() }</p> },
    };
    let (done, all) = (progress.outcomes.len(), progress.experiment.runs());
    let words = match (progress.running, done == all) {
        (false, false) => format!("Stopped after {done} of {all} runs"),
        _ => format!("{done} of {all} runs"),
    };
    html! {
        <>
            <progress max={all.to_string()} value={done.to_string()} aria-label="Completed runs"></progress>
            <span class="hint">{ words }</span>
        </>
    }
}

/// The rows with a small chart in each cell.
fn table(progress: &ExperimentProgress) -> Html {
    let Experiment { factors, measures, advice, .. } = &progress.experiment;
    let rows = progress.experiment.rows(&progress.outcomes);
    let highest = |nth: usize| {
        let spreads = rows.iter().filter_map(|row| row.spreads[nth]);
        spreads.map(|spread| spread.high).max().unwrap_or(0).max(1)
    };
    let tops: Vec<u64> = (0..measures.len()).map(highest).collect();
    html! {
        <>
            if !advice.is_empty() { { region(factors, measures, &rows) }<p class="hint">{ *advice }</p> }
            <div class="table-room" role="region" aria-label="Results" tabindex="0">
                <table class="table trial">
                    <thead><tr>{ for factors.iter().chain(*measures).map(|it| html! { <th scope="col">{ it.label }</th> }) }</tr></thead>
                    <tbody>{ for rows.iter().map(|row| line(row, factors, measures, &tops)) }</tbody>
                </table>
            </div>
        </>
    }
}

/// A grid of two factors, showing the measure behind the advice and the recommended region.
fn region(factors: &[Measure], measures: &[Measure], rows: &[Row]) -> Html {
    let ([down, across], [_, measure, ..]) = (factors, measures) else { return Html::default() };
    let side = |place: usize| rows.iter().map(|row| row.values[place]).collect::<BTreeSet<u64>>();
    let columns = side(1);
    let cell = |values: [u64; 2]| {
        let row = rows.iter().find(|row| row.values == values);
        let median =
            row.and_then(|row| row.spreads[1]).map(|spread| measure.unit.shown(spread.median));
        let is_advised = row.is_some_and(|row| row.is_advised);
        html! { <td class={classes!(is_advised.then_some("is-advised"))}>{ median }</td> }
    };
    html! {
        <div class="table-room" role="region" aria-label="Recommended settings" tabindex="0">
            <table class="table region">
                <caption>{ format!("{}: recommended settings are outlined", measure.label) }</caption>
                <thead><tr>
                    <th scope="col">{ format!("{} ↓ {} →", down.label, across.label) }</th>
                    { for columns.iter().map(|value| html! { <th scope="col">{ across.unit.shown(*value) }</th> }) }
                </tr></thead>
                <tbody>{ for side(0).into_iter().map(|value| html! {
                    <tr>
                        <th scope="row">{ down.unit.shown(value) }</th>
                        { for columns.iter().map(|column| cell([value, *column])) }
                    </tr>
                }) }</tbody>
            </table>
        </div>
    }
}

fn line(row: &Row, factors: &[Measure], measures: &[Measure], tops: &[u64]) -> Html {
    let values = row.values.iter().zip(factors);
    let spreads = row.spreads.iter().zip(measures).zip(tops);
    html! {
        <tr class={classes!(row.is_advised.then_some("is-advised"))}>
            { for values.map(|(value, factor)| html! { <th scope="row">{ factor.unit.shown(*value) }</th> }) }
            { for spreads.map(|((spread, measure), top)| html! {
                <td>{ spread.map(|spread| cell(&spread, measure, *top)) }</td>
            }) }
        </tr>
    }
}

fn cell(spread: &Spread, measure: &Measure, top: u64) -> Html {
    let x = |value: u64| 100.0 * real(value) / real(top);
    let (low, high) = (x(spread.low), x(spread.high));
    html! {
        <span title={spread.shown(measure.unit)}>
            { measure.unit.shown(spread.median) }
            <svg viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true" focusable="false">
                <rect class="trial-median" width={number(x(spread.median))} height="6" />
                <rect class="trial-spread" x={number(low)} y="2" width={number((high - low).max(0.5))} height="2" />
            </svg>
        </span>
    }
}
