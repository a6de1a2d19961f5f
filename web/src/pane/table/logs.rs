//! Logs side by side. An entry shows its term as a colour and a number, and is filled once
//! it is committed. A discarded one is struck out. Marks show the leader's replication progress.

use render::log_columns::{Column, Columns, Ring, has_only_terms, non_column_width, prominence};
use render::table_alone::{self, Fit};
use scene::{
    Actor, EntryState, Group, LogCell, LogComparison, LogPanel, LogRow, Panel, Point, Prominence,
    Scene, Subject,
};
use view_model::Frame;
use yew::{Callback, Html, InputEvent, Properties, classes, function_component, html};

use super::grid::grid;
use super::outcomes::outcomes;
use crate::base::ByAddress;
use crate::pane::stage::pieces;
use crate::ports::events;
use crate::ui::intent::{Intent, ViewIntent};
use crate::ui::slot::Slot;
use crate::ui::spotlight::prominence_class;
use crate::ui::widgets::{forward, never_empty, term_class};

#[derive(Properties, PartialEq)]
pub(crate) struct LogsProps {
    /// The run that the logs belong to.
    pub(crate) slot: Slot,
    pub(crate) frame: ByAddress<Frame>,
    /// The available width, in CSS pixels.
    pub(crate) width: f64,
    /// How they fill the room, if they take the place of the cluster.
    pub(crate) fit: Option<Fit>,
    /// The first column if the user chose one, or `None` to show the newest entries.
    pub(crate) first: Option<u64>,
    pub(crate) intent: Callback<Intent>,
}

/// All logs, tables and charts below the stage.
#[function_component]
pub(crate) fn Logs(props: &LogsProps) -> Html {
    let scene = &props.frame.scene;
    let has_logs = has_logs(scene);
    never_empty(html! {
        { for scene.panels.iter().filter_map(|panel| match panel {
            Panel::Log(panel) => Some(log(panel, scene, props)),
            Panel::Grid(panel) => (!has_logs).then(|| grid(
                panel,
                props.slot.label(&panel.title),
                &scene.spotlight,
            )),
            Panel::Chart(chart) => Some(outcomes(chart, props.slot.label(chart.subject))),
            Panel::Table(_) | Panel::Quorum(_) | Panel::Tree(_) | Panel::Console(_) => None,
        }) }
    })
}

/// While a lesson hides the logs, keeps their room, so that no node moves when they appear.
pub(crate) fn reserve_logs(scene: &Scene) -> Html {
    let servers = scene.actors.iter().filter(|actor| actor.group == Group::Server);
    html! {
        if !has_logs(scene) {
            <div class="logs has-terms is-reserved">
                <div class="log-table">
                    <div class="log-row log-head"><span class="log-title" /></div>
                    { for servers.map(|_| html! {
                        <div class="log-row"><span class="log-who"></span></div>
                    }) }
                </div>
                <p class="log-footer" />
                <div class="log-scroll" />
            </div>
        }
    }
}

/// Whether the scene has logs. They displace a table of rounds to the State tab.
pub(crate) fn has_logs(scene: &Scene) -> bool {
    scene.panels.iter().any(|panel| matches!(panel, Panel::Log(_)))
}

fn log(panel: &LogPanel, scene: &Scene, logs: &LogsProps) -> Html {
    let width = logs.fit.map_or(logs.width, |fit| logs.width / fit.zoom() - fit.state_width());
    let columns = Columns::of(panel, scene, logs.first, width - non_column_width(panel, scene));
    let has_states = logs.fit.is_some_and(|fit| fit.has_states);
    let rows = (0..panel.rows.len()).map(|number| row(number, panel, &columns, scene, logs.fit));
    let class = classes!(
        "logs",
        panel.has_terms().then_some("has-terms"),
        scene.shows_next_index.then_some("shows-next-index")
    );
    html! {
        <section {class} aria-label={logs.slot.label(&panel.title)} tabindex="0">
            <div class="log-table">
                <div class="log-row log-head">
                    <span class="log-title" />
                    if has_states { <span class="log-state" /> }
                    <span class="log-cells" aria-hidden="true">
                        { for columns.shown.iter().map(|column| html! {
                            <span class="log-index">{ column.header() }</span>
                        }) }
                    </span>
                </div>
                { for rows }
            </div>
            if panel.has_terms() { { footer(scene) } }
            { scroll(&columns, logs) }
        </section>
    }
}

/// The result of the newest comparison, and the legend.
fn footer(scene: &Scene) -> Html {
    html! {
        <p class="log-footer">
            if let Some(comparison) = scene.comparisons.first() {
                <b class={verdict_class(comparison)}>{ comparison.describe(scene) }</b>
            }
            if scene.shows_next_index {
                <span class="log-legend">
                    <i class="next-mark" />{ "nextIndex" }<i class="match-mark" />{ "matchIndex" }
                </span>
            } else if scene.comparisons.is_empty() {
                <span class="log-legend log-key" aria-hidden="true">{ for key(scene) }</span>
            }
        </p>
    }
}

/// The states that the entries have now.
fn key(scene: &Scene) -> impl Iterator<Item = Html> {
    let words = [
        (EntryState::Committed, "committed"),
        (EntryState::Unaware, "committed, unaware"),
        (EntryState::Stored, "stored"),
    ];
    let occurs = |state| {
        let has =
            |row: &LogRow| row.cells.iter().any(|it| scene.entry_state(row.actor, it) == state);
        scene.log_rows().any(has)
    };
    words.into_iter().filter(move |(state, _)| occurs(*state)).map(|(state, word)| {
        html! { <><i class={classes!("swatch", state_class(state))} />{ word }</> }
    })
}

fn verdict_class(comparison: &LogComparison) -> &'static str {
    if comparison.has_failed() { "is-mismatch" } else { "is-match" }
}

/// A slider for a log that is longer than its window. Its space is always reserved, so that the
/// layout does not shift when it appears.
fn scroll(columns: &Columns<'_>, logs: &LogsProps) -> Html {
    let newest = columns.newest_first;
    if newest == 1 {
        return html! { <div class="log-scroll" /> };
    }
    let oninput = forward(&logs.intent, move |event: InputEvent| {
        let first: u64 = events::input_value(&event).parse().ok()?;
        Some(Intent::View(ViewIntent::ScrollLogs((first < newest).then_some(first))))
    });
    html! {
        <input
            class="log-scroll"
            type="range"
            min="1"
            max={newest.to_string()}
            value={columns.first.to_string()}
            aria-label="First log index shown"
            title="Scroll the logs; at the right end they follow the newest entry"
            {oninput}
        />
    }
}

fn row(
    number: usize,
    panel: &LogPanel,
    columns: &Columns<'_>,
    scene: &Scene,
    fit: Option<Fit>,
) -> Html {
    let row = &panel.rows[number];
    let has_state = fit.is_some_and(|fit| fit.has_states);
    let slot = |column: &Column<'_>| match *column {
        Column::Entries { panel, index } => {
            let ring = Ring::of(scene, panel, &panel.rows[number], index).map(|ring| match ring {
                Ring::Differs => "is-mismatch",
                Ring::Matches => "is-match",
                Ring::Subject => "is-stressed",
            });
            let narrow = has_only_terms(panel, index).then_some("is-narrow");
            // The spotlight is on this log, and on an entry that only others have here.
            let has_subject =
                |row| matches!(Ring::of(scene, panel, row, index), Some(Ring::Subject));
            let is_lacking = ring.is_none()
                && scene.spotlight.of_actor(row.actor) == Prominence::Highlighted
                && panel.rows.iter().any(has_subject);
            html! {
                <span
                    class={classes!("log-slot", narrow, ring, is_lacking.then_some("is-lacking"))}
                    data-node={row.actor.to_string()}
                    data-index={index.to_string()}
                >
                    { cell(index, &panel.rows[number], panel, scene) }
                    { marks(index, row) }
                </span>
            }
        }
        Column::Fold { first, count } => {
            let own = (row.length + 1).saturating_sub(first).min(count);
            html! {
                <span class="log-fold" title={format!("{own} more")}>
                    { if 0 < own { "…" } else { "" } }
                </span>
            }
        }
    };
    let actor = scene.actor(row.actor);
    let tone = scene.tone_of(&Subject::Actor(row.actor)).map(crate::ui::widgets::tone_class);
    html! {
        <div class="log-row">
            <span
                class={classes!(
                    "log-who",
                    tone,
                    prominence_class(scene.spotlight.of_actor(row.actor)),
                )}
                data-subject={Subject::Actor(row.actor).to_string()}
                title={row_tooltip(row)}
            >
                { actor.map(role_icon) }
                <b translate="no">{ actor.map(|actor| actor.shown_name().to_owned()) }</b>
            </span>
            if let Some(actor) = actor.filter(|_| has_state) { { state(actor, scene) } }
            <span class="log-cells">
                { for columns.shown.iter().map(|column| html! { <span>{ slot(column) }</span> }) }
            </span>
        </div>
    }
}

/// What the cluster would show of a node.
fn state(actor: &Actor, scene: &Scene) -> Html {
    let [heading, line] = table_alone::state(actor);
    html! {
        <span class={classes!("log-state", prominence_class(scene.spotlight.of_actor(actor.id)))}>
            <b>{ heading }</b>
            { line }
        </span>
    }
}

fn row_tooltip(row: &LogRow) -> String {
    format!(
        "{} entries, {} committed, {} durable; last applied: {}",
        row.length, row.commit, row.durable, row.applied_name
    )
}

/// Its crown or its badge. The room is kept for either.
fn role_icon(actor: &Actor) -> Html {
    html! {
        <svg class="role-sign" width="16" height="16" aria-hidden="true" focusable="false">
            { pieces(&render::cast::row_sign(actor, Point::new(8.0, 8.0))) }
        </svg>
    }
}

fn cell(index: u64, row: &LogRow, panel: &LogPanel, scene: &Scene) -> Html {
    let discarded = row.discarded_cell(index).map(|cell| discarded_cell(cell, panel, scene));
    let current = match row.cell(index) {
        None if discarded.is_some() => Html::default(),
        None if index <= row.compacted => {
            let title = format!("Entries up to {} are compacted into a snapshot", row.compacted);
            let subject = Subject::Entry(panel.header(index));
            let is_subject = scene.spotlight.prominence(&subject) == Prominence::Highlighted;
            let class = classes!("cell", "is-compacted", is_subject.then_some("is-subject"));
            html! {
                <span {class} {title} data-subject={subject.to_string()}>
                    { if index == row.compacted { "snap." } else { "" } }
                </span>
            }
        }
        None => html! { <i class="cell is-none" /> },
        Some(cell) => entry_cell(cell, panel, row, scene),
    };
    html! { <>{ current }{ discarded }</> }
}

fn discarded_cell(cell: &LogCell, panel: &LogPanel, scene: &Scene) -> Html {
    let (subject, epoch_name) = (Subject::Entry(cell.text.clone()), scene.epoch_name);
    let is_subject = scene.spotlight.prominence(&subject) == Prominence::Highlighted;
    let title = format!("{}: discarded", describe(cell, epoch_name));
    html! {
        <del
            class={classes!(
                "cell",
                "is-discarded",
                term_class(cell.term),
                is_subject.then_some("is-subject"),
            )}
            {title}
            data-subject={subject.to_string()}
        >
            <span class="unseen">{ "discarded: " }</span>
            { term(cell, panel) }
            <span class="cell-text">{ panel.text(cell) }</span>
        </del>
    }
}

fn describe(cell: &LogCell, epoch_name: &str) -> String {
    let content = if cell.text.is_empty() { "an entry" } else { &cell.text };
    format!("{}: {content} in {epoch_name} {}", cell.name, cell.term_name)
}

fn term(cell: &LogCell, panel: &LogPanel) -> Option<Html> {
    let label = panel.term_label(cell);
    (!label.is_empty()).then(|| html! { <sup>{ label.to_owned() }</sup> })
}

/// The class of an entry in this state.
pub(crate) const fn state_class(state: EntryState) -> &'static str {
    match state {
        EntryState::Given => "is-given",
        EntryState::Stored => "is-open",
        EntryState::Unaware => "is-unaware",
        EntryState::Committed => "is-committed",
    }
}

fn entry_cell(cell: &LogCell, panel: &LogPanel, row: &LogRow, scene: &Scene) -> Html {
    let (text, epoch_name) = (panel.text(cell), scene.epoch_name);
    // The heading already shows the entry's name, so only screen readers get it in the cell.
    let announces_name = !panel.headers.is_empty() && panel.header(cell.index) == cell.name;
    let durable = cell.index <= row.durable;
    let (state, subject) = (scene.entry_state(row.actor, cell), Subject::Entry(cell.name.clone()));
    let class = classes!(
        "cell",
        term_class(cell.term),
        state_class(state),
        cell.is_skipped.then_some("is-skipped"),
        (!durable).then_some("is-volatile"),
        cell.has_wide_term().then_some("has-wide-term"),
        prominence_class(prominence(scene, row, cell)),
    );
    let title = format!(
        "{}: {}, {}",
        describe(cell, epoch_name),
        match state {
            EntryState::Committed => "committed",
            EntryState::Unaware => "committed, which this node does not know",
            EntryState::Stored | EntryState::Given => "not known to be committed",
        },
        if durable { "on disk" } else { "not yet on disk" },
    );
    html! {
        <span {class} {title} data-subject={subject.to_string()}>
            if announces_name { <span class="unseen">{ format!("{}: ", cell.name) }</span> }
            { term(cell, panel) }
            <span class="cell-text">{ text }</span>
        </span>
    }
}

/// The leader's progress with this log: a dot at the last match, an arrow at the next entry to
/// send.
fn marks(index: u64, row: &LogRow) -> Html {
    let Some(progress) = row.progress else { return Html::default() };
    let matched = match progress.next {
        Some(_) => "matchIndex: the leader knows that this log matches up to here",
        None => "Acknowledged to the leader up to here",
    };
    html! {
        <>
            if progress.matched == index { <span class="match-mark" title={matched} /> }
            if progress.matched == 0 && index == 1 && progress.next.is_some() {
                <span class="match-mark is-zero" title={matched} />
            }
            if progress.next == Some(index) {
                <span class="next-mark" title="nextIndex: the leader sends this entry next" />
            }
        </>
    }
}
