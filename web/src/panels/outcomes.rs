//! A chart below the stage: successes and failures over time.

use scene::{ChartPanel, Rect};
use yew::{Html, html};

/// Renders the chart. Its bars stretch to any size, so its text is outside the SVG.
pub(super) fn outcomes(chart: &ChartPanel, label: String) -> Html {
    let [succeeded, failed] = chart.paths(Rect::new(0.0, 0.0, 1000.0, 100.0));
    let [successes, failures] = chart.legend();
    html! {
        <section class="outcomes" aria-label={label}>
            <div class="outcomes-head">
                <span>{ chart.title() }</span>
                <span class="outcomes-key is-succeeded">{ successes }</span>
                <span class="outcomes-key is-failed">{ failures }</span>
            </div>
            <span class="outcomes-peak" aria-hidden="true">{ chart.peak() }</span>
            <svg viewBox="0 0 1000 100" preserveAspectRatio="none" role="img" aria-label={chart.describe()}>
                <path class="is-succeeded" d={succeeded} />
                <path class="is-failed" d={failed} />
            </svg>
            <div class="outcomes-ticks" aria-hidden="true">
                { for chart.ticks().map(|tick| html! { <span>{ tick }</span> }) }
            </div>
        </section>
    }
}
