//! The dialog "Model check": a worker explores every state within bounds for a violation.

use catalog::job::{JobProgress, Request};
use catalog::model_check::{
    ModelCheckProgress, ModelCheckRequest, Verdict, describe_expected, describe_missed_bug,
};
use view_model::{Bug, Frame};
use yew::{Callback, Html, SubmitEvent, html};

use crate::pane::run::{Origin, Run, System};
use crate::ports::events::value_of;
use crate::ui::effect::{Effect, Effects, JobKind};
use crate::ui::intent::{Intent, RunIntent, ToolAction, ToolIntent};
use crate::ui::widgets::{button, field};
use crate::workspace::Workspace;

/// The id, label and hint of a form field. The ids are stored names, which browser tests use.
type Field = (&'static str, &'static str, &'static str);

const BUG: Field = ("seek-flaw", "Injected bug", "Without a bug, no violation is expected");
const INVARIANT: Field = ("seek-promise", "Invariant", "The property to check");
const BOUNDS: [Field; 4] = [
    ("seek-servers", "Servers", "Usually 3 by default; more servers reduce the depth reached"),
    ("seek-crashes", "Crash limit", "Per run; the default depends on the bug"),
    ("seek-drops", "Message loss limit", "Per run; the default depends on the bug"),
    ("seek-states", "State limit", "About 10 million by default"),
];

/// The state of the latest model check.
pub(crate) enum ModelCheckState {
    Idle,
    Failed(String),
    Started {
        /// A description of the bounds.
        bounds: String,
        injected: Option<InjectedBug>,
        /// `None` until the worker's first report.
        progress: Option<ModelCheckProgress>,
        is_running: bool,
    },
}

/// The bug of a model check, and where to see it if the check does not find it.
#[derive(Clone, Copy)]
pub(crate) struct InjectedBug {
    bug: &'static Bug,
    /// The name of a scenario that shows it.
    example: Option<&'static str>,
}

impl InjectedBug {
    fn of(request: &ModelCheckRequest) -> Option<Self> {
        let entry = catalog::find(&request.system)?;
        let bug = entry.bugs.iter().find(|bug| bug.name == request.bug)?;
        Some(Self { bug, example: catalog::bug_example(entry, bug).map(|scenario| scenario.slug) })
    }

    fn view_as_missed(self, intent: &Callback<Intent>) -> Html {
        let example = self.example.map(|name| {
            let onclick =
                intent.reform(move |_| Intent::Run(RunIntent::Open(format!("#scenario={name}"))));
            html! {
                <p>
                    <button type="button" class="button primary" {onclick}>
                        { "Open its example" }
                    </button>
                </p>
            }
        });
        html! {
            <>
                <p class="model-check-violation">{ describe_missed_bug(self.bug) }</p>
                { example }
            </>
        }
    }
}

impl ModelCheckState {
    /// Starts a model check, and cancels a running one.
    pub(crate) fn start(&mut self, request: ModelCheckRequest, fx: &mut Effects) {
        *self = request.describe_bounds().map_or_else(Self::Failed, |bounds| {
            let injected = InjectedBug::of(&request);
            fx.push(Effect::StartJob(JobKind::ModelCheck, Request::ModelCheck(request)));
            Self::Started { bounds, injected, progress: None, is_running: true }
        });
    }

    pub(crate) const fn is_running(&self) -> bool {
        matches!(self, Self::Started { is_running: true, .. })
    }

    pub(crate) fn update(&mut self, update: JobProgress) {
        match (update, &mut *self) {
            (JobProgress::Failed(error), _) => *self = Self::Failed(error),
            (JobProgress::ModelCheck(latest), Self::Started { progress, is_running, .. }) => {
                *is_running = latest.verdict.is_none();
                *progress = Some(latest);
            }
            _ => {}
        }
    }

    pub(crate) const fn stop(&mut self) {
        if let Self::Started { is_running, .. } = self {
            *is_running = false;
        }
    }

    /// Opens the counterexample, or else the first expected violation, as a scenario with captions.
    pub(crate) fn open_counterexample(&self, workspace: &mut Workspace, fx: &mut Effects) {
        let Self::Started { progress: Some(progress), .. } = self else { return };
        let counterexample = match (&progress.verdict, &progress.expected) {
            (Some(Verdict::Violated(found)), _) => found,
            (_, Some((_, expected))) => expected,
            _ => return,
        };
        let result = Run::open(counterexample.run(workspace.pane().run.system.name), Origin::Page)
            .and_then(|run| {
                playback::captioned_scenario(run.simulation.timeline()).map_err(|it| it.to_string())
            })
            .and_then(|scenario| workspace.open(scenario, Origin::Scenario, fx));
        if fx.report(result).is_some() {
            fx.push(Effect::CloseDialog);
        }
    }

    pub(super) fn view(&self, system: System, frame: &Frame, intent: &Callback<Intent>) -> Html {
        let onsubmit = intent.reform(move |event: SubmitEvent| {
            event.prevent_default();
            let [servers, crashes, drops, states] = BOUNDS.map(|(id, ..)| value_of(id));
            let (system, bug, invariant) =
                (system.name.to_owned(), value_of(BUG.0), value_of(INVARIANT.0));
            let request =
                ModelCheckRequest { system, bug, invariant, servers, crashes, drops, states };
            Intent::Tool(ToolIntent::ModelCheck(Box::new(request)))
        });
        let findable = || system.bugs.iter().filter(|bug| bug.found_by_model_check);
        let mut invariants: Vec<&str> =
            frame.invariants.iter().map(|it| it.name.as_str()).collect();
        // A bug may need other settings, which add further invariants.
        for invariant in findable().flat_map(|bug| bug.violates) {
            if !invariants.contains(invariant) {
                invariants.push(invariant);
            }
        }
        let invariants = invariants.into_iter().map(|name| option(name, name, "")).collect();
        let selected_bug = frame.bug.or(findable().next()).map_or("", |bug| bug.name);
        html! {
            <>
                <p>
                    { "Explores every order of events in a small cluster, within bounds, and checks the invariants in each state. The search is breadth-first, so it finds a shortest counterexample." }
                </p>
                <form class="settings" {onsubmit}>
                    { select(
                        BUG,
                        option("", "None (correct protocol)", selected_bug),
                        bug_options(system.bugs, selected_bug),
                    ) }
                    { select(INVARIANT, option("", "All", ""), invariants) }
                    { for BOUNDS.map(|(id, label, hint)| field(id, label, hint, html! {
                        <input class="field" type="number" {id} min="0" placeholder="default" />
                    })) }
                    <div class="button-row">
                        if let Some(report) = self.report(intent) {
                            <div class="model-check-progress" aria-live="polite">{ report }</div>
                        }
                        <button type="submit" class="button primary">
                            { "Check" }
                        </button>
                        if self.is_running() { { button(ToolAction::StopModelCheck, "", intent) } }
                    </div>
                </form>
            </>
        }
    }

    fn report(&self, intent: &Callback<Intent>) -> Option<Html> {
        let (bounds, injected, progress) = match self {
            Self::Idle => return None,
            Self::Failed(error) => {
                return Some(html! { <p class="dialog-notice" role="alert">{ error.clone() }</p> });
            }
            Self::Started { bounds, injected, progress, .. } => {
                (bounds, *injected, progress.as_ref())
            }
        };
        let status = progress.map_or("Starting…".to_owned(), |progress| {
            let ModelCheckProgress { states, frontier, depth, states_per_second, .. } = progress;
            format!("{states} states found, {frontier} queued, depth {depth}, {states_per_second} states/s.")
        });
        let verdict = match progress.and_then(|progress| progress.verdict.as_ref()) {
            Some(Verdict::Violated(found)) => html! {
                <>
                    <p class="model-check-violation">
                        { format!("{} is violated: {}.", found.invariant, found.evidence) }
                    </p>
                    <p>{ button(ToolAction::OpenCounterexample, "primary", intent) }</p>
                </>
            },
            None if self.is_running() => Html::default(),
            _ => nothing_found(injected, progress, intent),
        };
        Some(html! { <>{ verdict }<p class="hint">{ bounds }</p><p class="hint">{ status }</p></> })
    }
}

/// The result of a check that has ended or was stopped without a finding, with what it has missed.
fn nothing_found(
    injected: Option<InjectedBug>,
    progress: Option<&ModelCheckProgress>,
    intent: &Callback<Intent>,
) -> Html {
    let states = progress.map_or(0, |progress| progress.states);
    let expected = progress.and_then(|progress| progress.expected.as_ref());
    let none = if expected.is_some() { "No unexpected violation" } else { "No violation" };
    let extent = match progress.and_then(|progress| progress.verdict.as_ref()) {
        Some(Verdict::Complete) => {
            format!("{none} in {states} states. The search is complete within the bounds.")
        }
        Some(_) => format!(
            "{none} in {states} states. The search reached its state or depth limit, so it is \
             incomplete."
        ),
        None => format!("Stopped. {none} in {states} states."),
    };
    html! {
        <>
            if let Some(injected) = injected {
                { injected.view_as_missed(intent) }
                <p>{ extent }</p>
            } else {
                <p><b>{ extent }</b></p>
            }
            if let Some((count, first)) = expected {
                <p>{ describe_expected(*count, first) }</p>
                <p>{ button(ToolAction::OpenCounterexample, "", intent) }</p>
            }
        </>
    }
}

/// The bugs, grouped by whether a model check finds them.
fn bug_options(bugs: &[Bug], selected: &str) -> Html {
    let group = |(is_findable, label): (bool, &'static str)| {
        let bugs = bugs.iter().filter(|bug| bug.found_by_model_check == is_findable);
        let options: Vec<Html> = bugs.map(|bug| option(bug.name, bug.label, selected)).collect();
        html! { if !options.is_empty() { <optgroup {label}>{ for options }</optgroup> } }
    };
    let groups = [
        (true, "Found by model checking"),
        (false, "Found by fuzzing; usually too deep for model checking"),
    ];
    groups.into_iter().map(group).collect()
}

fn option(value: &str, label: &str, selected: &str) -> Html {
    html! { <option selected={value == selected} value={value.to_owned()}>{ label }</option> }
}

fn select((id, label, hint): Field, default: Html, options: Html) -> Html {
    field(id, label, hint, html! { <select class="field" {id}>{ default }{ options }</select> })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{run_job, workspace};

    #[test]
    fn counterexample_opens_as_scenario() {
        let (mut state, mut workspace, fx) =
            (ModelCheckState::Idle, workspace(""), &mut Effects::default());
        let (system, bug) = ("raft".to_owned(), "half-quorum".to_owned());
        state.start(ModelCheckRequest { system, bug, ..ModelCheckRequest::default() }, fx);
        assert!(state.is_running());
        run_job(fx, |progress| state.update(progress));
        assert!(!state.is_running());
        state.open_counterexample(&mut workspace, fx);
        assert!(workspace.pane().run.title().starts_with("Counterexample to "));
    }

    #[test]
    fn deep_bug_offers_its_example() {
        let (mut state, fx) = (ModelCheckState::Idle, &mut Effects::default());
        let (system, bug) = ("raft".to_owned(), "old-term-commit".to_owned());
        state.start(ModelCheckRequest { system, bug, ..ModelCheckRequest::default() }, fx);
        let ModelCheckState::Started { injected: Some(injected), .. } = state else {
            panic!("the check has a bug");
        };
        assert_eq!(injected.example, Some("old-term-entry-broken"));
    }

    #[test]
    fn invalid_request_starts_no_worker() {
        let (mut state, mut fx) = (ModelCheckState::Idle, Effects::default());
        state.start(ModelCheckRequest::default(), &mut fx);
        assert!(matches!(state, ModelCheckState::Failed(_)) && fx.queue.is_empty());
    }
}
