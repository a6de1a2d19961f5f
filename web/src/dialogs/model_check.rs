//! The dialog "Model check": a worker explores every state within bounds for a violation.

use run_format::{ClockMode, Expect, Intervention, SavedRun, Setting};
use view_model::{Flaw, InvariantStatus};
use yew::{Callback, Html, Properties, SubmitEvent, function_component, html};

use crate::intent::{Action, Intent};
use crate::look::{self, button};
use crate::ports::events;

/// The last reported progress of a search.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct ModelCheckProgress {
    /// Is it running?
    pub(crate) running: bool,
    /// Its bounds, in sentences.
    bounds: String,
    /// States per second.
    rate: String,
    states: String,
    depth: String,
    frontier: String,
    /// Empty while it runs; then `complete`, `bounded`, `found` or `wrong`.
    end: String,
    /// The violated invariant, or the error message.
    what: String,
    evidence: String,
    settings: String,
    steps: String,
}

impl ModelCheckProgress {
    /// A search that has just begun.
    pub(crate) fn started(bounds: String) -> Self {
        Self { running: true, bounds, ..Self::default() }
    }

    /// Reads a line of the worker: the rate, then the fields that `catalog::ModelCheck` writes.
    pub(crate) fn read(self, line: &str) -> Self {
        let mut parts = line.split('\t').map(str::to_owned);
        let mut part = || parts.next().unwrap_or_default();
        let (rate, states, _steps, depth) = (part(), part(), part(), part());
        let (frontier, end, what, evidence) = (part(), part(), part(), part());
        let (settings, steps) = (part(), part());
        Self {
            running: end.is_empty(),
            bounds: self.bounds,
            rate,
            states,
            depth,
            frontier,
            end,
            what,
            evidence,
            settings,
            steps,
        }
    }

    /// A search that could not begin.
    pub(crate) fn failed(why: String) -> Self {
        Self { end: "wrong".to_owned(), what: why, ..Self::default() }
    }

    /// The run that was found, in a system of this name.
    pub(crate) fn run(&self, lab: &str) -> SavedRun {
        let setting = |line: &str| {
            let (key, value) = line.split_once(' ')?;
            Some(Setting { key: key.to_owned(), value: value.to_owned() })
        };
        let step = |line: &str| {
            let mut parts = line.splitn(3, ' ');
            let (at_us, nth) = (parts.next()?.parse().ok()?, parts.next()?.parse().ok()?);
            Some(Intervention { at_us, nth, words: parts.next()?.to_owned() })
        };
        SavedRun {
            title: format!("Counterexample to {}", self.what),
            about: self.evidence.clone(),
            config: self.settings.lines().filter_map(setting).collect(),
            clock: ClockMode::Stopped,
            interventions: self.steps.lines().filter_map(step).collect(),
            expect: Some(Expect::Breaks(self.what.clone())),
            ..SavedRun::new(lab)
        }
    }
}

/// See [`ModelCheck`].
#[derive(Properties, PartialEq)]
pub(crate) struct ModelCheckProps {
    /// The name of the system.
    pub(crate) lab: &'static str,
    /// The bugs that can be injected.
    pub(crate) flaws: &'static [Flaw],
    /// The bug that is injected in this run.
    pub(crate) now: Option<&'static Flaw>,
    /// The invariants of this run.
    pub(crate) invariants: Vec<InvariantStatus>,
    /// The progress of the search, if there is one.
    pub(crate) progress: Option<ModelCheckProgress>,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The dialog.
#[function_component]
pub(crate) fn ModelCheck(props: &ModelCheckProps) -> Html {
    let (intent, lab) = (props.intent.clone(), props.lab);
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let parts = FIELDS.map(|(id, ..)| events::value_of(id));
        intent.emit(Intent::ModelCheck(format!("{lab}\t{}", parts.join("\t"))));
    };
    let mut invariants: Vec<&str> =
        props.invariants.iter().map(|invariant| invariant.name.as_str()).collect();
    // A bug may need other settings, which add further invariants.
    let searched = props.flaws.iter().filter(|flaw| flaw.searched);
    for invariant in searched.flat_map(|flaw| flaw.breaks) {
        if !invariants.contains(invariant) {
            invariants.push(invariant);
        }
    }
    let invariants = invariants.into_iter().map(|name| (name, name.to_owned()));
    let now = props.chosen();
    html! {
        <>
            <p>{ "Explores every order of events in a small cluster, within bounds, and checks the invariants in each state. The search is breadth-first, so it finds a shortest counterexample." }</p>
            <form class="settings" {onsubmit}>
                { list(0, props.bug_options(), "None (correct protocol)", now) }
                { list(1, choices(invariants, ""), "All", "") }
                { number(2) }{ number(3) }{ number(4) }{ number(5) }
                <div class="button-row">
                    if let Some(progress) = &props.progress { { report(progress, &props.intent) } }
                    <button type="submit" class="button primary">{ "Check" }</button>
                    if props.progress.as_ref().is_some_and(|progress| progress.running) { { button(Action::StopModelCheck, "", &props.intent) } }
                </div>
            </form>
        </>
    }
}

/// The fields, in the order of a request.
const FIELDS: [(&str, &str, &str); 6] = [
    ("seek-flaw", "Injected bug", "Without a bug, no violation is expected"),
    ("seek-promise", "Invariant", "The property to check"),
    ("seek-servers", "Servers", "Usually 3 by default; more servers reduce the depth reached"),
    ("seek-crashes", "Crash limit", "Per run; the default depends on the bug"),
    ("seek-drops", "Message loss limit", "Per run; the default depends on the bug"),
    ("seek-states", "State limit", "About 10 million by default"),
];

impl ModelCheckProps {
    /// The preselected bug: the one in this run, or else the first that a model check finds.
    fn chosen(&self) -> &'static str {
        let first = self.flaws.iter().find(|flaw| flaw.searched);
        self.now.or(first).map_or("", |flaw| flaw.name)
    }

    /// The bugs, grouped by whether a model check finds them.
    fn bug_options(&self) -> Html {
        let now = self.chosen();
        let group = |searched: bool, label: &'static str| {
            let flaws = self.flaws.iter().filter(|flaw| flaw.searched == searched);
            let has_any = flaws.clone().next().is_some();
            let flaws = choices(flaws.map(|flaw| (flaw.name, flaw.label.to_owned())), now);
            html! { if has_any { <optgroup {label}>{ flaws }</optgroup> } }
        };
        html! {
            <>
                { group(true, "Found by model checking") }
                { group(false, "Found by fuzzing; usually too deep for model checking") }
            </>
        }
    }
}

fn choices(choices: impl Iterator<Item = (impl AsRef<str>, String)>, now: &str) -> Html {
    choices
        .map(|(value, label)| {
            let value = value.as_ref().to_owned();
            let selected = value == now;
            html! { <option {selected} {value}>{ label }</option> }
        })
        .collect()
}

fn list(place: usize, options: Html, none: &'static str, now: &str) -> Html {
    let (id, ..) = FIELDS[place];
    field(
        place,
        html! {
            <select class="field" {id}><option value="" selected={now.is_empty()}>{ none }</option>{ options }</select>
        },
    )
}

fn number(place: usize) -> Html {
    let (id, ..) = FIELDS[place];
    field(place, html! { <input class="field" type="number" {id} min="0" placeholder="default" /> })
}

fn field(place: usize, input: Html) -> Html {
    let (id, label, hint) = FIELDS[place];
    look::field(id, label, hint, input)
}

fn report(progress: &ModelCheckProgress, intent: &Callback<Intent>) -> Html {
    let ModelCheckProgress { bounds, rate, states, depth, frontier, end, what, evidence, .. } =
        progress;
    let so_far = if states.is_empty() {
        "Starting…".to_owned()
    } else {
        format!("{states} states found, {frontier} queued, depth {depth}, {rate} states/s.")
    };
    let verdict = match end.as_str() {
        "found" => html! {
            <>
                <p class="model-check-violation">{ format!("{what} is violated: {evidence}.") }</p>
                <p>{ button(Action::OpenCounterexample, "primary", intent) }</p>
            </>
        },
        "complete" => {
            html! { <p><b>{ format!("No violation in {states} states. The search is complete within the bounds.") }</b></p> }
        }
        "bounded" => {
            html! { <p><b>{ format!("No violation in {states} states. The search reached its state or depth limit, so it is incomplete.") }</b></p> }
        }
        "wrong" => html! { <p class="dialog-notice" role="alert">{ what.clone() }</p> },
        _ if progress.running => Html::default(),
        _ => html! { <p><b>{ format!("Stopped. No violation in {states} states.") }</b></p> },
    };
    html! { <div class="model-check-progress" aria-live="polite">if end != "wrong" { <p class="hint">{ bounds.clone() }</p><p class="hint">{ so_far }</p> }{ verdict }</div> }
}
