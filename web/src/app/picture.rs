//! The picture: each run's cluster with its key table, and in a comparison its name and metrics.

use run_format::Arrangement;
use scene::Panel;
use view_model::{Metrics, spaced};
use yew::{Callback, Html, TouchEvent, classes, html};

use super::pane::Pane;
use super::{App, Dialog};
use crate::intent::{Action, Intent, PairIntent, View, row_of};
use crate::look::{sign_button, verdict};
use crate::panels::{Logs, Tree};
use crate::stage::{Slot, Stage};

impl App {
    /// The shown runs from left to right.
    pub(super) fn panes_in_order(&self) -> Vec<&Pane> {
        let mut panes: Vec<&Pane> = std::iter::once(&self.pane).chain(&self.beside).collect();
        panes.sort_by_key(|pane| pane.slot == Slot::Second);
        panes
    }

    pub(super) fn whole_picture(&self) -> Html {
        // A long press opens the context menu under the finger. Lifting it must not click an item.
        let has_menu = self.dialog == Some(Dialog::Menu);
        let ontouchend = move |event: TouchEvent| {
            if has_menu && event.cancelable() {
                event.prevent_default();
            }
        };
        html! {
            <div class={classes!("picture", self.beside.is_some().then_some("is-pair"))} id="stage" tabindex="-1" {ontouchend}>
                // A list of its own, so that the keys count and a pane keeps its measured elements.
                <>{ for self.panes_in_order().into_iter().map(|pane| self.pane(pane)) }</>
                { self.why_panel() }
            </div>
        }
    }

    fn pane(&self, pane: &Pane) -> Html {
        let view = self.view_of(pane);
        let has_tree = view == Some(View::Tree);
        let with_logs = pane.shown.tree.as_ref().is_some_and(|tree| tree.drawing.style.with_logs);
        let arrangement = self.arrangement();
        let logs = || {
            html! {
                <Logs slot={pane.slot} frame={pane.shown.settled.clone()} width={pane.table.size.0}
                    first={pane.window.log_first} intent={pane.intent.clone()} />
            }
        };
        html! {
            <div key={pane.slot.id("pane")} class={classes!("pane", has_tree.then_some("has-tree"), format!("shows-{}", arrangement.name()))}>
                if self.beside.is_some() { { self.pane_title(pane) } }
                <div class="stage-room" ref={pane.stage.node.clone()}>
                    <Stage picture={pane.picture()} reading={pane.shown.reading.clone()}
                        canvas={pane.canvas_node.clone()} pointed={pane.pointed.clone()} intent={pane.intent.clone()} />
                </div>
                if let Some(diagnosis) = pane.diagnosis.clone() {
                    <button type="button" class="diagnosis" title={row_of(Action::Why).title()}
                        onclick={pane.intent.reform(|_| Intent::Do(Action::Why))}>{ diagnosis }</button>
                }
                <div class="key-table" ref={pane.table.node.clone()}>
                    if let Some(view) = view { { views(view, &pane.intent) } }
                    if has_tree {
                        if let Some(tree) = pane.tree() { <Tree ..tree /> }
                    } else {
                        { logs() }
                    }
                </div>
                if has_tree && with_logs && self.beside.is_none() { <div class="log-strip">{ logs() }</div> }
                if self.beside.is_some() && !has_chart(pane) { { key_metrics(&pane.shown.settled.metrics) } }
                if arrangement != Arrangement::Cluster { { self.sequence(pane) } }
            </div>
        }
    }

    /// The name of a compared run: a button that selects it.
    fn pane_title(&self, pane: &Pane) -> Html {
        let (slot, intent) = (pane.slot, self.intent.clone());
        let is_active = slot == self.pane.slot;
        let onclick = move |_| intent.emit(Intent::Pair(PairIntent::TurnTo(slot)));
        let verdict = pane.shown.frame.violation.as_ref().map(verdict);
        html! {
            <div class="pane-title">
                <h2>
                    <button type="button" id={slot.id("choose")} class="pane-name" aria-pressed={is_active.to_string()}
                        title="Show this run in Details and on the timeline" {onclick}>
                        { self.name_of(pane) }
                    </button>
                </h2>
                if let Some(verdict) = verdict { <span class="pane-verdict">{ verdict }</span> }
                if slot == Slot::Second {
                    { sign_button(Action::Alone, row_of(Action::Alone).label, "quiet small", html! { "✕" }, &self.intent) }
                }
            </div>
        }
    }
}

/// The switch between the tree and the logs.
fn views(now: View, intent: &Callback<Intent>) -> Html {
    let choice = |view: View, label: &'static str| {
        let onclick = intent.reform(move |_| Intent::View(view));
        html! {
            <button type="button" class="view" title={row_of(Action::Tree).title()} {onclick}
                aria-pressed={(view == now).to_string()}>{ label }</button>
        }
    };
    html! {
        <div class="views" role="group" aria-label="Key table">
            { choice(View::Tree, "Tree") }{ choice(View::Logs, "Logs") }
        </div>
    }
}

/// A chart of outcomes takes the place of the key metrics.
fn has_chart(pane: &Pane) -> bool {
    pane.shown.settled.scene.panels.iter().any(|panel| matches!(panel, Panel::Chart(_)))
}

/// The metrics that most comparisons are about. The Metrics tab has all of them.
fn key_metrics(metrics: &Metrics) -> Html {
    let time = |us: Option<u64>| us.map_or_else(|| "–".to_owned(), spaced);
    let rows = [
        ("Completed", metrics.requests.answered.to_string()),
        ("p99 latency", time(metrics.requests.p99_us.map(u64::from))),
        ("Downtime", time(metrics.leader.map(|leader| leader.downtime_us))),
        ("Messages", metrics.messages().to_string()),
        ("fsyncs", metrics.disk_writes.to_string()),
    ];
    html! {
        <dl class="key-metrics">
            { for rows.into_iter().map(|(label, value)| html! { <div><dt>{ label }</dt><dd>{ value }</dd></div> }) }
        </dl>
    }
}
