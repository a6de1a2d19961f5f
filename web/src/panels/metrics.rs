//! The Metrics tab: charts over time, and totals at the playhead. In a comparison the totals of
//! both runs come first.

use lab::{Difference, MetricRow, MetricTable};
use yew::{Callback, Html, html};

use super::DrawerProps;
use super::charts::Charts;
use crate::intent::Intent;
use crate::look::seconds;

/// The results of a comparison.
#[derive(Clone, PartialEq)]
pub(crate) struct Compared {
    /// The metrics of both runs.
    pub(crate) table: MetricTable,
    /// Where two runs of one system diverge, once that is known.
    pub(crate) difference: Option<Difference>,
}

/// The tab.
pub(super) fn metrics(drawer: &DrawerProps) -> Html {
    let frame = &drawer.frame;
    html! {
        <div class="contents">
            if let Some(Compared { table, difference }) = &drawer.compared {
                { for difference.iter().map(|it| divergence(it, &drawer.intent)) }
                { both("Totals", &table.names, &table.main) }
                { both("Messages by type", &table.names, &table.kinds) }
            }
            <Charts series={drawer.series.clone()} timeline={drawer.timeline.clone()} at_us={frame.position.at_us} intent={drawer.intent.clone()} />
            if drawer.compared.is_none() {
                { totals("Totals", &frame.metrics.rows()) }
                { totals("Messages by type", &frame.metrics.kinds()) }
            }
        </div>
    }
}

fn totals(title: &'static str, rows: &[MetricRow]) -> Html {
    html! {
        <>
            <h2 class="panel-title">{ title }</h2>
            <table class="table numbers">
                <tbody>{ for rows.iter().map(|row| html! {
                    <tr><th scope="row" title={row.help}>{ row.label.clone() }</th><td>{ row.value.clone() }</td></tr>
                }) }</tbody>
            </table>
        </>
    }
}

fn both(title: &'static str, names: &[String; 2], lines: &[(String, [String; 2])]) -> Html {
    html! {
        <table class="table numbers compared">
            <thead><tr>
                <th scope="col">{ title }</th>
                { for names.iter().map(|name| html! { <th scope="col">{ name.clone() }</th> }) }
            </tr></thead>
            <tbody>{ for lines.iter().map(|(label, values)| html! {
                <tr><th scope="row">{ label.clone() }</th>{ for values.iter().map(|value| html! { <td>{ value.clone() }</td> }) }</tr>
            }) }</tbody>
        </table>
    }
}

fn divergence(difference: &Difference, intent: &Callback<Intent>) -> Html {
    let Difference { step, at_us, sentences: [one, other] } = difference;
    let (step, at) = (*step, seconds(*at_us));
    let words = if one == other {
        format!("The runs diverge at {at}, in the time or effect of this event: {one}")
    } else {
        format!("The runs diverge at {at}. First run: {one} Second run: {other}")
    };
    let onclick = intent.reform(move |_| Intent::AfterStep(step));
    html! {
        <p class="difference">
            <span>{ words }</span>
            <button type="button" id="go-difference" class="button small" {onclick}>{ "Jump" }</button>
        </p>
    }
}
