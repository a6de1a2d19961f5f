//! The Metrics tab: lanes and charts over time, and totals at the playhead. In a comparison the totals of
//! both runs come first.

use catalog::MetricSpread;
use catalog::batch::Spread;
use playback::Difference;
use view_model::MetricRow;
use yew::{Callback, Html, classes, html};

use super::DrawerProps;
use super::charts::Charts;
use crate::session::comparison::ComparisonResults;
use crate::ui::intent::{ComparisonIntent, ExportAction, Intent, PlaybackIntent};
use crate::ui::widgets::{button, seconds};

pub(crate) fn metrics(drawer: &DrawerProps) -> Html {
    let frame = &drawer.frame;
    html! {
        <div class="contents">
            if let Some(compared) = &drawer.compared {
                { comparison(compared, frame.position.at_us, &drawer.intent) }
            }
            { drawer.lanes.clone() }
            <Charts
                series={drawer.series.clone()}
                timeline={drawer.timeline.clone()}
                at_us={frame.position.at_us}
                intent={drawer.intent.clone()}
            />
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
                <tbody>
                    { for rows.iter().map(|row| html! {
                    <tr>
                        <th scope="row" title={row.help}>{ row.label.clone() }</th>
                        <td>{ row.value.clone() }</td>
                    </tr>
                }) }
                </tbody>
            </table>
        </>
    }
}

fn comparison(compared: &ComparisonResults, at_us: u64, intent: &Callback<Intent>) -> Html {
    let ComparisonResults { table, difference, differences, seeds } = compared;
    let seeds = seeds.as_deref().filter(|seeds| seeds.until_us == at_us);
    let spreads = seeds.map_or(&[][..], |seeds| &seeds.spreads);
    html! {
        <>
            { for difference.iter().map(|it| divergence(it, intent)) }
            { match differences.as_deref() {
                None => Html::default(),
                Some([]) => html! {
                    <p class="difference" id="no-differences">
                        { "Both runs have the same common settings and the same faults." }
                    </p>
                },
                Some(lines) => comparison_table(
                    "differences",
                    "Differences",
                    &table.names,
                    lines,
                    &[],
                ),
            } }
            <p class="difference many-seeds">
                if let Some(seeds) = seeds {
                    { seeds.progress.status() }
                } else {
                    <span>{ "These totals depend on the seed." }</span>
                    <button
                        type="button"
                        id="run-seeds"
                        class="button small"
                        onclick={intent.reform(|_| Intent::Comparison(ComparisonIntent::RunSeeds))}
                    >
                        { "Run many seeds" }
                    </button>
                }
            </p>
            if seeds.is_some() {
                <p class="hint">
                    { "Below each total: the median over the seeds, with p10 to p90. A fault that names a node hits that node with every seed, whatever its role." }
                </p>
            }
            { comparison_table("compared", "Totals", &table.names, &table.main, spreads) }
            { comparison_table("compared", "Messages by type", &table.names, &table.kinds, &[]) }
            <p class="button-row">{ button(ExportAction::CopyTable, "small", intent) }</p>
        </>
    }
}

/// A table with a column for each run. `spreads` has each run's spreads over seeds, or is empty.
fn comparison_table(
    class: &'static str,
    title: &'static str,
    names: &[String; 2],
    lines: &[(String, [String; 2])],
    spreads: &[Vec<MetricSpread>],
) -> Html {
    let cell = |label: &str, (side, value): (usize, &String)| {
        let spread = spreads.get(side).and_then(|all| all.iter().find(|it| it.label == label));
        html! { <td>{ value.clone() }{ spread.map(over_seeds) }</td> }
    };
    html! {
        <table class={classes!("table", "numbers", class)}>
            <thead>
                <tr>
                    <th scope="col">{ title }</th>
                    { for names.iter().map(|name| html! { <th scope="col">{ name.clone() }</th> }) }
                </tr>
            </thead>
            <tbody>
                { for lines.iter().map(|(label, values)| html! {
                <tr>
                    <th scope="row">{ label.clone() }</th>
                    { for values.iter().enumerate().map(|value| cell(label, value)) }
                </tr>
            }) }
            </tbody>
        </table>
    }
}

/// The median and the range. The range is never split across lines.
fn over_seeds(metric: &MetricSpread) -> Html {
    let Spread { low, median, high, .. } = metric.spread;
    let [low, median, high] = [low, median, high].map(|it| metric.unit.format(it));
    let range = (low != high).then(|| format!("({low} to {high})"));
    let median = if range.is_some() { median + " " } else { median };
    html! { <small class="seed-spread">{ median }<span>{ range }</span></small> }
}

fn divergence(difference: &Difference, intent: &Callback<Intent>) -> Html {
    let Difference { step, at_us, sentences: [one, other] } = difference;
    let (step, at) = (*step, seconds(*at_us));
    let text = if one == other {
        format!("The runs diverge at {at}, in the time or effect of this event: {one}")
    } else {
        format!("The runs diverge at {at}. First run: {one} Second run: {other}")
    };
    let onclick = intent.reform(move |_| Intent::Playback(PlaybackIntent::AfterStep(step)));
    html! {
        <p class="difference">
            <span>{ text }</span>
            <button type="button" id="go-difference" class="button small" {onclick}>
                { "Jump" }
            </button>
        </p>
    }
}
