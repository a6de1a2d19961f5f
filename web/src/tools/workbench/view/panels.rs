//! The panels beside the editor, and the tabs that choose among them.

use yew::{Callback, Html, classes, html};

use super::changes::Changes;
use super::checks;
use super::console::Console;
use super::interface::Interface;
use super::task::Task;
use crate::ports::storage::Store;
use crate::tools::workbench::checks::Phase;
use crate::tools::workbench::state::State;
use crate::ui::intent::{Intent, Panel, WorkbenchIntent};
use crate::workspace::Workspace;

/// How the panels share their side of the window.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    /// Only one panel is visible.
    Tabbed,
    /// The run and the checks are always visible.
    Together,
}

pub(super) fn view<S: Store>(
    state: &State<S>,
    layout: Layout,
    workspace: &Workspace,
    intent: &Callback<Intent>,
) -> Html {
    let is_tabbed = layout == Layout::Tabbed;
    let selected = if is_tabbed { state.panel } else { state.text_panel };
    let tab = |panel: Panel, id: &'static str, label: String| {
        html! {
            <button
                type="button"
                {id}
                class="panel-tab"
                aria-pressed={(panel == selected).to_string()}
                onclick={intent.reform(move |_| WorkbenchIntent::SelectPanel(panel).into())}
            >
                { label }
            </button>
        }
    };
    // A panel stays in the page while it is behind, and so keeps what the user has opened in it.
    let behind = |panel: Panel| (is_tabbed && panel != selected).then_some("is-behind");
    html! {
        <>
            <div class="panel-tabs" role="group" aria-label="Panels">
                if state.place.is_some() { { tab(Panel::Task, "show-task", "Task".to_owned()) } }
                if has_changes(state) {
                    { tab(Panel::Changes, "show-changes", "Changes".to_owned()) }
                }
                if is_tabbed {
                    { tab(Panel::Run, "show-run", "Run".to_owned()) }
                    { tab(Panel::Checks, "show-checks", checks_label(state, workspace)) }
                }
                { tab(Panel::Console, "show-console", console_label(state)) }
                { tab(Panel::Interface, "show-interface", "Interface".to_owned()) }
            </div>
            <div class="panel-action">{ checks::run_button(state, workspace, intent) }</div>
            <div class={classes!("text-panel", behind(state.text_panel))}>
                { text(state, workspace, intent) }
            </div>
            <div class={classes!("checks-panel", behind(Panel::Checks))}>
                { checks::panel(state, workspace, intent) }
            </div>
        </>
    }
}

pub(super) fn has_changes<S: Store>(state: &State<S>) -> bool {
    state.earlier.as_ref().is_some_and(|earlier| !earlier.changes.is_empty())
}

fn text<S: Store>(state: &State<S>, workspace: &Workspace, intent: &Callback<Intent>) -> Html {
    match (state.text_panel, &state.place, &state.earlier) {
        (Panel::Task, Some(place), _) => {
            html! { <Task place={place.clone()} hints={state.hints} intent={intent.clone()} /> }
        }
        (Panel::Changes, _, Some(earlier)) => html! {
            <Changes
                since={earlier.title.clone()}
                changes={earlier.changes.clone()}
                code={state.program.files[0].text.clone()}
                intent={intent.clone()}
            />
        },
        (Panel::Interface, ..) => html! {
            <Interface
                workload={workspace.pane().data.workload().to_owned()}
                problem={state.program.problem.clone()}
            />
        },
        _ => html! { <Console transcript={state.transcript.clone()} /> },
    }
}

/// The tab tells the result, because the user may be looking at another panel.
fn checks_label<S: Store>(state: &State<S>, workspace: &Workspace) -> String {
    let current = state.current_checks().filter(|checks| !state.is_stale(checks, workspace));
    let Some(checks) = current else { return "Checks".to_owned() };
    match checks.report.checks.iter().filter(|check| check.status.failure().is_some()).count() {
        0 if checks.phase == Phase::Running => "Checks…".to_owned(),
        0 if checks.report.has_passed() => "Checks: passed".to_owned(),
        0 => "Checks".to_owned(),
        failed => format!("Checks: {failed} failed"),
    }
}

fn console_label<S: Store>(state: &State<S>) -> String {
    match state.transcript.outputs.len() {
        0 => "Console".to_owned(),
        count => format!("Console ({count})"),
    }
}
