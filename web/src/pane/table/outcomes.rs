//! A chart below the stage: successes and failures over time.

use scene::{ChartPanel, Rect};
use yew::{Html, classes, html};

/// The classes of the parts of a bar, from the bottom.
const CLASSES: [&str; 3] = ["is-succeeded", "is-slow", "is-failed"];

/// Renders the chart. Its bars stretch to any size, so its text is outside the SVG.
pub(crate) fn outcomes(chart: &ChartPanel, label: String) -> Html {
    let keys =
        CLASSES.into_iter().zip(chart.legend()).filter_map(|(class, text)| Some((class, text?)));
    html! {
        <section class="outcomes" aria-label={label}>
            <div class="outcomes-head">
                <span class="outcomes-title">{ chart.title() }</span>
                { for keys.map(|(class, text)| html! {
                    <span class={classes!("outcomes-key", class)}>{ text }</span>
                }) }
            </div>
            <span class="outcomes-peak" aria-hidden="true">{ chart.peak() }</span>
            <svg
                viewBox="0 0 1000 100"
                preserveAspectRatio="none"
                role="img"
                aria-label={chart.describe()}
            >
                { bars(chart.paths(Rect::new(0.0, 0.0, 1000.0, 100.0))) }
            </svg>
            <div class="outcomes-ticks" aria-hidden="true">
                { for chart.ticks().map(|tick| html! { <span>{ tick }</span> }) }
            </div>
        </section>
    }
}

/// The [paths](ChartPanel::paths) of a chart.
pub(crate) fn bars(paths: [String; 3]) -> Html {
    CLASSES.into_iter().zip(paths).map(|(class, d)| html! { <path {class} {d} /> }).collect()
}
