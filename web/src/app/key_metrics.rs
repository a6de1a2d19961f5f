//! The metrics that most comparisons are about, as a bar chart below each run. The Metrics tab has
//! all of them.

use view_model::{Metrics, rounded_duration};
use yew::{Html, classes, html};

/// One metric of one run.
struct KeyMetric {
    label: &'static str,
    /// None if the run has nothing to measure yet.
    number: Option<u64>,
    text: String,
}

impl KeyMetric {
    fn count(label: &'static str, count: u32) -> Self {
        Self { label, number: Some(count.into()), text: count.to_string() }
    }

    fn time(label: &'static str, us: Option<u64>) -> Self {
        Self { label, number: us, text: us.map_or_else(|| "–".to_owned(), rounded_duration) }
    }
}

fn figures(metrics: &Metrics) -> [KeyMetric; 5] {
    let last_outage_us = metrics.leader.map(|leader| leader.last_outage_us);
    [
        KeyMetric::count("Completed", metrics.requests.succeeded),
        KeyMetric::time("p99 latency", metrics.requests.p99_us.map(u64::from)),
        KeyMetric::time("Last outage", last_outage_us.filter(|us| 0 < *us)),
        KeyMetric::count("Messages", metrics.messages()),
        KeyMetric::count("fsyncs", metrics.disk_writes),
    ]
}

/// The chart of one run. Each metric has one scale for all `compared` runs, and recedes while they
/// agree in it.
pub(super) fn view<'a>(metrics: &Metrics, compared: impl Iterator<Item = &'a Metrics>) -> Html {
    let compared: Vec<[KeyMetric; 5]> = compared.map(figures).collect();
    let column = |(index, figure): (usize, KeyMetric)| {
        let peers = || compared.iter().map(|run| &run[index]);
        let is_equal = peers().all(|it| it.text == figure.text);
        let largest = peers().filter_map(|it| it.number).max().unwrap_or(0).max(1);
        let percent = figure.number.unwrap_or(0).saturating_mul(100) / largest;
        html! {
            <div class={classes!(is_equal.then_some("is-equal"))}>
                <dt>{ figure.label }</dt>
                <dd>
                    { figure.text }
                    <svg aria-hidden="true">
                        <rect width={format!("{percent}%")} height="100%" rx="2" />
                    </svg>
                </dd>
            </div>
        }
    };
    html! {
        <dl class="key-metrics">{ for figures(metrics).into_iter().enumerate().map(column) }</dl>
    }
}
