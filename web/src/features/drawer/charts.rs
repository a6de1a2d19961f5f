//! The metrics of a run as charts over the time range of the timeline, with export.

mod axis;
mod export;
mod ink;
mod plot;
mod text;

use render::shapes::number;
use scene::Order;
use view_model::{Csv, Series, Signal, Timeline, Unit, format_duration};
use yew::{Callback, Html, MouseEvent, Properties, classes, function_component, html, use_state};

use self::ink::MARKS;
use self::plot::{Context, Element, Plot};
use crate::base::{ByAddress, round_to_u64, to_f64};
use crate::ports::{events, files};
use crate::session::player::timeline_end_us;
use crate::ui::intent::{Intent, PlaybackIntent};
use crate::ui::widgets::{forward, mark_symbol};

/// The width of a chart in its own coordinates. The style sheet scales it to the panel.
const WIDTH: f64 = 350.0;

#[derive(Properties, PartialEq)]
pub(crate) struct ChartsProps {
    /// The metrics, read while the playhead was at `at_us`.
    pub(crate) series: ByAddress<Series>,
    /// The timeline, which gives the time range and the fault marks.
    pub(crate) timeline: ByAddress<Timeline>,
    /// The time of the playhead.
    pub(crate) at_us: u64,
    pub(crate) intent: Callback<Intent>,
}

/// One chart for each metric. A click on a chart seeks to that time.
#[function_component]
pub(crate) fn Charts(props: &ChartsProps) -> Html {
    let failed = use_state(|| false);
    let context = context(&props.series, &props.timeline, props.at_us);
    let save_csv = {
        let (series, failed) = (props.series.clone(), failed.clone());
        move |_| failed.set(!files::save("metrics.csv", "text/csv", &Csv(&series).to_string()))
    };
    let save_svg = {
        let (series, timeline, at_us) = (props.series.clone(), props.timeline.clone(), props.at_us);
        let failed = failed.clone();
        move |_| {
            let svg = export::svg(&self::context(&series, &timeline, at_us));
            failed.set(!files::save("metrics.svg", "image/svg+xml", &svg));
        }
    };
    let (end_us, tip_us) = (context.end_us, props.timeline.tip_us);
    let seek = forward(&props.intent, move |event: MouseEvent| {
        let fraction = events::target_fraction(&event)?;
        Some(Intent::Playback(PlaybackIntent::Seek(
            round_to_u64(fraction * to_f64(end_us)).min(tip_us),
        )))
    });
    html! {
        <section class="charts" aria-label="Charts">
            <div class="charts-bar">
                <p class="charts-legend" aria-hidden="true">
                    { for MARKS.iter().map(|(kind, ink, label)| html! {
                        <span>
                            <b class={ink.class()}>{ mark_symbol(*kind).0 }</b>{ " " }{ *label }
                        </span>
                    }) }
                </p>
                <div class="charts-export">
                    <button type="button" class="button small" id="export-csv" onclick={save_csv}>
                        { "Export CSV" }
                    </button>
                    <button type="button" class="button small" id="export-svg" onclick={save_svg}>
                        { "Export SVG" }
                    </button>
                </div>
            </div>
            if *failed {
                <p class="dialog-notice" role="alert">{ "The browser blocked the download." }</p>
            }
            <p class="unseen">
                { text::marks(&props.timeline) }
            </p>
            <ul class="chart-list">
                { for ordered(&props.series).into_iter().map(|signal| {
                    chart(signal, &context, &seek)
                }) }
            </ul>
            <p class="hint">
                { format!(
                    "Sampled every {}. Click a chart to jump to that time.",
                    format_duration(props.series.interval_us),
                ) }
            </p>
        </section>
    }
}

fn context<'a>(series: &'a Series, timeline: &'a Timeline, at_us: u64) -> Context<'a> {
    Context { series, timeline, at_us, end_us: timeline_end_us(timeline.tip_us) }
}

/// The metrics in the order of a dashboard: availability, the system's own, latencies, then counts.
fn ordered(series: &Series) -> Vec<&Signal> {
    let mut signals: Vec<&Signal> = series.signals.iter().collect();
    signals.order_by_key(|signal| match signal.unit {
        Unit::Boolean => 0,
        _ if signal.help.is_some() => 1,
        Unit::Time | Unit::Duration => 2,
        Unit::Number | Unit::Total => 3,
    });
    signals
}

fn chart(signal: &Signal, context: &Context<'_>, seek: &Callback<MouseEvent>) -> Html {
    let Plot { height, left, right, figures } = Plot::new(signal, context, WIDTH);
    let mut alerts = context.series.alerts.iter().filter(|alert| alert.label == signal.label);
    let alert = alerts.find(|alert| (alert.from_us..=alert.to_us).contains(&context.at_us));
    let note =
        alert.map_or_else(|| text::aggregation(signal, context.series), |it| it.rule.clone());
    let tooltip = match signal.help {
        Some(help) => format!("{}: {help}", signal.name),
        None => signal.name.clone(),
    };
    html! {
        <li class={classes!("chart", alert.map(|_| "is-alert"))}>
            <p class="chart-head">
                <span class="chart-label" title={tooltip}>{ signal.label }</span>
                <span class="chart-note">{ note }</span>
                <span class="chart-value">{ text::value(signal.current, signal.unit) }</span>
            </p>
            <svg
                viewBox={format!("0 0 {} {}", number(WIDTH), number(height))}
                role="img"
                aria-label={text::summary(signal, context.series)}
            >
                { for figures.into_iter().map(figure) }
                <rect
                    class="chart-seek"
                    x={number(left)}
                    width={number(right - left)}
                    height={number(height)}
                    onclick={seek}
                />
            </svg>
        </li>
    }
}

fn figure(figure: Element) -> Html {
    match figure {
        Element::Stroke { ink, width, dashes, path } => html! {
            <path
                class={ink.class()}
                d={path}
                stroke-width={number(width)}
                stroke-dasharray={dashes}
            />
        },
        Element::Text { ink, at, anchor, text } => html! {
            <text class={ink.class()} x={number(at.x)} y={number(at.y)} text-anchor={anchor}>
                { text }
            </text>
        },
    }
}
