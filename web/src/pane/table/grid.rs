//! A table below the stage whose rows are not nodes. Decided cells are solid, and tentative ones
//! dashed.

use scene::{GridCell, GridColumn, GridPanel, GridRow, Panel, Scene, Spotlight, Subject};
use yew::{Html, classes, html};

use crate::ui::spotlight::prominence_class;
use crate::ui::widgets::tone_class;

/// More columns than this are as wide as their texts, instead of equally wide.
const EQUAL_COLUMNS_MAX: usize = 4;

/// Renders the table, with space reserved for future rows.
pub(crate) fn grid(panel: &GridPanel, label: String, spotlight: &Spotlight) -> Html {
    let missing = panel.rows_max.saturating_sub(panel.rows.len());
    let is_dense = EQUAL_COLUMNS_MAX < panel.columns.len();
    let shape = if panel.has_bands { Some("has-bands") } else { is_dense.then_some("is-dense") };
    html! {
        <section class={classes!("logs", "grid", shape)} aria-label={label} tabindex="0">
            <table>
                <thead>
                    <tr class="log-head">
                        <th scope="col" class="log-title">{ panel.title.clone() }</th>
                        { for panel.columns.iter().map(|column| heading(column, spotlight)) }
                    </tr>
                </thead>
                <tbody>
                    { for panel.rows.iter().map(|it| row(it, spotlight)) }
                    { for (0..missing).map(|_| html! {
                        <tr aria-hidden="true">
                            <th />
                            { for panel.columns.iter().map(|_| html! { <td /> }) }
                        </tr>
                    }) }
                </tbody>
            </table>
            if let Some(footnote) = &panel.footnote {
                <p class="grid-remark" title={footnote.clone()}>{ footnote.clone() }</p>
            }
        </section>
    }
}

/// While a lesson hides this table, keeps its room, so that no node moves when it appears.
pub(crate) fn reserve_grid(panel: &GridPanel, scene: &Scene) -> Html {
    html! {
        if !scene.panels.iter().any(|it| matches!(it, Panel::Grid(_))) {
            <div
                class={classes!(
                    "logs",
                    "grid",
                    "is-reserved",
                    panel.has_bands.then_some("has-bands"),
                )}
                aria-hidden="true"
            >
                <table>
                    <thead><tr class="log-head"><td /></tr></thead>
                    <tbody>{ for (0..panel.rows_max).map(|_| html! { <tr><td></td></tr> }) }</tbody>
                </table>
                if panel.footnote.is_some() { <p class="grid-remark" /> }
            </div>
        }
    }
}

fn heading(column: &GridColumn, spotlight: &Spotlight) -> Html {
    let class = classes!(spotlight.highlights_column(column).then_some("is-subject"));
    let subject = column.actor.map(|actor| Subject::Actor(actor).to_string());
    html! { <th scope="col" {class} data-subject={subject}>{ column.to_string() }</th> }
}

fn row(row: &GridRow, spotlight: &Spotlight) -> Html {
    html! {
        <tr class={prominence_class(spotlight.of_row(row))} data-subject={row.subject.to_string()}>
            <th scope="row" translate="no">
                <span class={classes!("grid-sign", tone_class(row.tone))} />
                { row.name.clone() }
            </th>
            { for row.cells.iter().map(|it| html! { <td>{ cell(it) }</td> }) }
        </tr>
    }
}

fn cell(cell: &GridCell) -> Html {
    if cell.text.is_empty() {
        return Html::default();
    }
    let state = if cell.is_solid { "is-committed" } else { "is-open" };
    let GridCell { text, detail, discarded, .. } = cell.clone();
    html! {
        <span
            class={classes!("cell", state, tone_class(cell.tone))}
            title={(!detail.is_empty()).then(|| detail.clone())}
        >
            <span>
                if !discarded.is_empty() { <del>{ discarded }</del>{ " " } }
                { text }
                if !detail.is_empty() {
                    <span class="cell-detail">{ format!(" ({detail})") }</span>
                }
            </span>
        </span>
    }
}
