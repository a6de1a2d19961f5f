//! The panel of the checks: their progress, their results, and the way on.

use catalog::exercises::{CheckReport, Status, StepVerdict};
use yew::{Callback, Html, classes, html};

use super::misstep;
use super::task::{inline, paragraphs};
use crate::ports::storage::Store;
use crate::tools::workbench::checks::{Checks, Phase};
use crate::tools::workbench::library::Place;
use crate::tools::workbench::state::State;
use crate::ui::intent::{Intent, LearnAction, WorkbenchIntent};
use crate::workspace::Workspace;

pub(super) fn panel<S: Store>(
    state: &State<S>,
    workspace: &Workspace,
    intent: &Callback<Intent>,
) -> Html {
    let checks = state.current_checks();
    let is_stale = checks.is_some_and(|it| state.is_stale(it, workspace));
    let is_running = checks.is_some_and(|it| it.phase == Phase::Running);
    let has_passed = has_passed(state, workspace);
    let place = state.place.as_ref();
    let status = match checks {
        None => "Will it survive faults?".to_owned(),
        Some(_) if is_stale && !is_running => "These results are out of date.".to_owned(),
        Some(checks) => summary(checks),
    };
    // The misstep of a check is in its row. That of a link or of edited code has none.
    let misstep = state.misstep().map(|it| misstep::paragraph(it, intent));
    let replayed = checks.and_then(|it| it.report.checks.get(it.replayed?)?.status.failure());
    let is_in_row = !is_stale && replayed.is_some_and(|it| it.misstep.as_ref() == state.misstep());
    let (in_row, on_top) = if is_in_row { (misstep, None) } else { (None, misstep) };
    html! {
        <section
            class={classes!(
                "checks",
                is_stale.then_some("is-stale"),
                has_passed.then_some("is-passed"),
            )}
            aria-label="Checks"
        >
            <div class="checks-head">
                <p id="checks-status" role="status">{ status }</p>
                if let Some((done, total)) = checks.filter(|_| is_running).map(|it| {
                    it.report.progress()
                }) {
                    <progress
                        max={total.to_string()}
                        value={done.to_string()}
                        aria-label="Progress of the checks"
                    />
                }
                // Outside the status, so that a screen reader does not announce each estimate.
                if let Some(time_left) = checks.and_then(Checks::time_left) {
                    <span id="checks-time-left" class="hint">{ time_left }</span>
                }
                if let Some(place) = place.filter(|_| has_passed) { { next(place, intent) } }
            </div>
            { on_top }
            if let Some(checks) = checks {
                <div class="checks-body" tabindex="0" role="group" aria-label="Results">
                    if let Some(place) = place.filter(|_| has_passed) {
                        { paragraphs(&place.step().explanation) }
                    }
                    if let Some(StepVerdict::NoVerdict(reason)) = checks.report.verdict() {
                        <p id="no-verdict">{ inline(reason) }</p>
                    }
                    { rows(checks, in_row.as_ref(), intent) }
                </div>
            }
        </section>
    }
}

/// Whether the code in the editor has passed all checks.
fn has_passed<S: Store>(state: &State<S>, workspace: &Workspace) -> bool {
    let current = state.current_checks().filter(|checks| !state.is_stale(checks, workspace));
    current.is_some_and(|checks| checks.phase == Phase::Finished && checks.report.has_passed())
}

/// The button that starts or stops the checks.
pub(super) fn run_button<S: Store>(
    state: &State<S>,
    workspace: &Workspace,
    intent: &Callback<Intent>,
) -> Html {
    let is_running = state.current_checks().is_some_and(|checks| checks.phase == Phase::Running);
    let (label, sent) = match is_running {
        true => ("Stop", WorkbenchIntent::StopChecks),
        false => ("Run checks", WorkbenchIntent::RunChecks),
    };
    let is_primary = !(is_running || has_passed(state, workspace) && state.place.is_some());
    html! {
        <button
            type="button"
            id="run-checks"
            class={classes!("button", is_primary.then_some("primary"))}
            title={(!is_running).then_some("Run the checks (Ctrl+Enter)")}
            onclick={intent.reform(move |_| sent.clone().into())}
        >
            { label }
        </button>
    }
}

fn summary(Checks { report, phase, .. }: &Checks) -> String {
    let count =
        |is_it: fn(&Status) -> bool| report.checks.iter().filter(|it| is_it(&it.status)).count();
    let (failed, total) = (count(|it| it.failure().is_some()), report.checks.len());
    match phase {
        Phase::Running if report.is_searching() && 0 < failed => {
            format!("{failed} of {total} checks failed so far. Searching…")
        }
        // Nearly every bug fails one of these, so the user need not wait for the rest.
        Phase::Running if failed == 0 && report.has_passed_schedules() => {
            "✓ The scripted checks passed. The search for rarer faults goes on…".to_owned()
        }
        Phase::Running => "Checking…".to_owned(),
        Phase::Stopped => "Stopped.".to_owned(),
        Phase::Aborted(error) => format!("The checks could not finish. {error}"),
        Phase::Finished if 0 < failed => format!("{failed} of {total} checks failed."),
        Phase::Finished if !report.has_passed() => "No verdict.".to_owned(),
        Phase::Finished => match count(|it| *it == Status::Passed) {
            passed if passed == total => "✓ All checks passed.".to_owned(),
            passed => format!("✓ {passed} passed, and the rest do not apply."),
        },
    }
}

fn next(place: &Place, intent: &Callback<Intent>) -> Html {
    let (label, sent) = match place.next() {
        Some(step) => ("Next step", WorkbenchIntent::Open(step.key.clone()).into()),
        None => ("More exercises", Intent::of(LearnAction::Exercises)),
    };
    html! {
        <button
            type="button"
            id="next-step"
            class="button primary"
            onclick={intent.reform(move |_| sent.clone())}
        >
            { label }
        </button>
    }
}

/// The failures come first, because the list may be longer than its room. Those that follow from
/// an earlier one are folded below it.
fn rows(checks: &Checks, misstep: Option<&Html>, intent: &Callback<Intent>) -> Html {
    let report = &checks.report;
    let row = |index: usize| row(index, &report.checks[index], checks, misstep, intent);
    let (failed, others): (Vec<_>, Vec<_>) =
        (0..report.checks.len()).partition(|at| report.checks[*at].status.failure().is_some());
    let mut items = Vec::new();
    for index in failed.into_iter().filter(|index| report.cause_of(*index).is_none()) {
        items.push(row(index));
        let later = report.consequences_of(index);
        let summary = match later.len() {
            0 => continue,
            1 => "1 more failure follows from it".to_owned(),
            count => format!("{count} more failures follow from it"),
        };
        items.push(html! {
            <li key={format!("after {index}")} class="later-failures">
                <details>
                    <summary>{ summary }</summary>
                    <ul>{ for later.into_iter().map(row) }</ul>
                </details>
            </li>
        });
    }
    items.extend(others.into_iter().map(row));
    html! { <ul>{ for items.into_iter() }</ul> }
}

fn row(
    index: usize,
    check: &CheckReport,
    checks: &Checks,
    misstep: Option<&Html>,
    intent: &Callback<Intent>,
) -> Html {
    let is_running = checks.phase == Phase::Running;
    let (class, sign, word) = match check.status {
        Status::Passed => ("is-passed", "✓", "Passed: "),
        Status::Failed(_) | Status::Shrinking(_) => ("is-failed", "✕", "Failed: "),
        Status::Running if is_running => ("", "›", "Running: "),
        Status::Skipped(_) => ("", "–", "Skipped: "),
        Status::NoVerdict(_) => ("", "?", "No verdict: "),
        Status::Waiting | Status::Running => ("", "·", "Not finished: "),
    };
    let failure = check.status.failure();
    let is_idle = matches!(check.status, Status::Waiting)
        || matches!(check.status, Status::Running) && check.seeds.is_none();
    html! {
        <li key={index} class={classes!("check", class)}>
            <span class="check-sign" aria-hidden="true">{ sign }</span>
            <b><span class="unseen">{ word }</span>{ check.title.clone() }</b>
            <span class="check-summary">if !is_idle { { check.summary() } }</span>
            if failure.is_some() {
                <button
                    type="button"
                    class="button small replay"
                    aria-label={format!("Replay {}", check.title)}
                    onclick={intent.reform(move |_| WorkbenchIntent::Replay(index).into())}
                >
                    { "Replay" }
                </button>
            }
            if let Some(failure) = failure {
                <p class="check-detail">{ failure.explanation.clone() }</p>
            }
            if failure.is_some() && checks.replayed == Some(index) {
                { misstep.cloned() }
                if !check.hint.is_empty() {
                    <p class="check-detail hint">{ inline(&check.hint) }</p>
                }
            }
            if let Some(caveat) = check.caveat() {
                <p class="check-detail hint">{ inline(caveat) }</p>
            }
            if let Status::Skipped(reason) = &check.status {
                <p class="check-detail hint">{ reason.clone() }</p>
            }
        </li>
    }
}
