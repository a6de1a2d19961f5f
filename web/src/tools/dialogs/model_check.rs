//! The dialog "Model check": a worker explores every state within bounds for a violation.

use catalog::job::{JobProgress, Request};
use catalog::model_check::{
    ModelCheckProgress, ModelCheckRequest, Verdict, describe_expected, describe_missed_bug,
};
use view_model::Bug;
use yew::{Callback, Html, SubmitEvent, html};

use crate::pane::Pane;
use crate::pane::run::{Origin, Run};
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

/// The form, and the latest check. A result is shown only below the form that has asked for it.
#[derive(Default)]
pub(crate) struct ModelCheckState {
    form: ModelCheckRequest,
    /// The bug of the run for which the form was filled in.
    bug_of_run: Option<&'static str>,
    checked: ModelCheckRequest,
    check: Check,
}

#[derive(Default)]
enum Check {
    #[default]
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
struct InjectedBug {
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
    pub(crate) fn edit(&mut self, form: ModelCheckRequest, pane: &Pane) {
        (self.form, self.bug_of_run) = (form, pane.data.frame.bug.map(|bug| bug.name));
    }

    /// Starts a model check, and cancels a running one.
    pub(crate) fn start(&mut self, request: ModelCheckRequest, pane: &Pane, fx: &mut Effects) {
        self.edit(request.clone(), pane);
        self.checked = request.clone();
        self.check = request.describe_bounds().map_or_else(Check::Failed, |bounds| {
            let injected = InjectedBug::of(&request);
            fx.push(Effect::StartJob(JobKind::ModelCheck, Request::ModelCheck(request)));
            Check::Started { bounds, injected, progress: None, is_running: true }
        });
    }

    pub(crate) const fn is_running(&self) -> bool {
        matches!(self.check, Check::Started { is_running: true, .. })
    }

    pub(crate) fn update(&mut self, update: JobProgress) {
        match (update, &mut self.check) {
            (JobProgress::Failed(error), _) => self.check = Check::Failed(error),
            (JobProgress::ModelCheck(latest), Check::Started { progress, is_running, .. }) => {
                *is_running = latest.verdict.is_none();
                *progress = Some(latest);
            }
            _ => {}
        }
    }

    pub(crate) const fn stop(&mut self) {
        if let Check::Started { is_running, .. } = &mut self.check {
            *is_running = false;
        }
    }

    /// The form as the user has left it, unless the run has since got another system or bug.
    fn form_for(&self, pane: &Pane) -> ModelCheckRequest {
        let (system, injected) = (pane.run.system, pane.data.frame.bug);
        if self.form.system == system.name && self.bug_of_run == injected.map(|bug| bug.name) {
            return self.form.clone();
        }
        let bug = injected.or_else(|| system.bugs.iter().find(|bug| bug.found_by_model_check));
        let bug = bug.map_or("", |bug| bug.name).to_owned();
        ModelCheckRequest { system: system.name.to_owned(), bug, ..ModelCheckRequest::default() }
    }

    /// A check that still runs stays in view, so that it can be stopped.
    fn shows_result(&self, form: &ModelCheckRequest) -> bool {
        self.checked == *form || self.is_running()
    }

    /// Opens the counterexample, or else the first expected violation, as a scenario with captions.
    pub(crate) fn open_counterexample(&self, workspace: &mut Workspace, fx: &mut Effects) {
        let Check::Started { progress: Some(progress), .. } = &self.check else { return };
        let counterexample = match (&progress.verdict, &progress.expected) {
            (Some(Verdict::Violated(found)), _) => found,
            (_, Some((_, expected))) => expected,
            _ => return,
        };
        let result = Run::open(counterexample.run(&self.checked.system), Origin::Page)
            .and_then(|run| {
                playback::captioned_scenario(run.simulation.timeline()).map_err(|it| it.to_string())
            })
            .and_then(|scenario| workspace.open(scenario, Origin::Scenario, fx));
        if fx.report(result).is_some() {
            fx.push(Effect::CloseDialog);
        }
    }

    pub(super) fn view(&self, pane: &Pane, intent: &Callback<Intent>) -> Html {
        let (system, frame) = (pane.run.system, &pane.data.frame);
        let form = self.form_for(pane);
        let report = self.report(intent).filter(|_| self.shows_result(&form));
        let read_form = move || {
            let [servers, crashes, drops, states] = BOUNDS.map(|(id, ..)| value_of(id));
            let (system, bug, invariant) =
                (system.name.to_owned(), value_of(BUG.0), value_of(INVARIANT.0));
            Box::new(ModelCheckRequest { system, bug, invariant, servers, crashes, drops, states })
        };
        let oninput = intent.reform(move |_| Intent::Tool(ToolIntent::EditModelCheck(read_form())));
        let onsubmit = intent.reform(move |event: SubmitEvent| {
            event.prevent_default();
            Intent::Tool(ToolIntent::ModelCheck(read_form()))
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
        let invariants =
            invariants.into_iter().map(|name| option(name, name, &form.invariant)).collect();
        let bounds =
            BOUNDS.into_iter().zip([&form.servers, &form.crashes, &form.drops, &form.states]);
        html! {
            <>
                <p>
                    { "Explores every order of events in a small cluster, within bounds, and checks the invariants in each state. The search is breadth-first, so it finds a shortest counterexample." }
                </p>
                <form class="settings" {oninput} {onsubmit}>
                    { select(
                        BUG,
                        option("", "None (correct protocol)", &form.bug),
                        bug_options(system.bugs, &form.bug),
                    ) }
                    { select(INVARIANT, option("", "All", &form.invariant), invariants) }
                    { for bounds.map(|((id, label, hint), value)| field(id, label, hint, html! {
                        <input
                            class="field"
                            type="number"
                            {id}
                            min="0"
                            placeholder="default"
                            value={value.clone()}
                        />
                    })) }
                    <div class="button-row">
                        if let Some(report) = report {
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
        let (bounds, injected, progress) = match &self.check {
            Check::Idle => return None,
            Check::Failed(error) => {
                return Some(html! { <p class="dialog-notice" role="alert">{ error.clone() }</p> });
            }
            Check::Started { bounds, injected, progress, .. } => {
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
        let system = catalog::listing(&self.checked.system)?.title;
        let subject = match injected {
            Some(injected) => format!("{system} with the bug “{}”.", injected.bug.label),
            None => format!("{system} without a bug."),
        };
        Some(html! {
            <>
                { verdict }
                <p class="hint">{ subject }{ " " }{ bounds }</p>
                <p class="hint">{ status }</p>
            </>
        })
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
            (ModelCheckState::default(), workspace(""), &mut Effects::default());
        let (system, bug) = ("raft".to_owned(), "half-quorum".to_owned());
        state.start(
            ModelCheckRequest { system, bug, ..ModelCheckRequest::default() },
            workspace.pane(),
            fx,
        );
        assert!(state.is_running());
        run_job(fx, |progress| state.update(progress));
        assert!(!state.is_running());
        state.open_counterexample(&mut workspace, fx);
        assert!(workspace.pane().run.title().starts_with("Counterexample to "));
    }

    #[test]
    fn deep_bug_offers_its_example() {
        let (mut state, fx) = (ModelCheckState::default(), &mut Effects::default());
        let (system, bug) = ("raft".to_owned(), "old-term-commit".to_owned());
        state.start(
            ModelCheckRequest { system, bug, ..ModelCheckRequest::default() },
            workspace("").pane(),
            fx,
        );
        let Check::Started { injected: Some(injected), .. } = state.check else {
            panic!("the check has a bug");
        };
        assert_eq!(injected.example, Some("old-term-entry-broken"));
    }

    #[test]
    fn invalid_request_starts_no_worker() {
        let (mut state, mut fx) = (ModelCheckState::default(), Effects::default());
        state.start(ModelCheckRequest::default(), workspace("").pane(), &mut fx);
        assert!(matches!(state.check, Check::Failed(_)) && fx.queue.is_empty());
    }

    #[test]
    fn result_stays_with_its_form() {
        let (raft, paxos) = (workspace("#play=raft"), workspace("#play=paxos"));
        let mut state = ModelCheckState::default();
        let with_bug = state.form_for(raft.pane());
        let correct = ModelCheckRequest { bug: String::new(), ..with_bug.clone() };
        state.start(correct.clone(), raft.pane(), &mut Effects::default());
        state.stop();
        assert!(state.form_for(raft.pane()) == correct && state.shows_result(&correct));
        assert!(!state.shows_result(&with_bug));
        assert!(!state.shows_result(&state.form_for(paxos.pane())));
    }
}
