//! The text of a chart: values with their units, and descriptions for screen readers.

use view_model::{Series, Signal, Timeline, Unit, format_duration};

use super::ink::MARKS;
use crate::ui::widgets::seconds;

/// A description lists at most this many times.
const LISTED_MAX: usize = 8;

/// A value with its unit.
pub(super) fn value(value: Option<u64>, unit: Unit) -> String {
    match (value, unit) {
        (None, _) => "no data".to_owned(),
        (Some(0), Unit::Boolean) => "no".to_owned(),
        (Some(_), Unit::Boolean) => "yes".to_owned(),
        (Some(count), Unit::Number | Unit::Total) => count.to_string(),
        (Some(us), Unit::Time | Unit::Duration) => format_duration(us),
    }
}

/// How the values are aggregated; empty for a gauge.
pub(super) fn aggregation(signal: &Signal, series: &Series) -> String {
    match signal.unit {
        Unit::Boolean | Unit::Number | Unit::Duration => String::new(),
        Unit::Total => "total".to_owned(),
        Unit::Time => format!("p99, last {}", format_duration(series.window_us)),
    }
}

/// Describes the curve of a metric.
pub(super) fn summary(signal: &Signal, series: &Series) -> String {
    let samples = series.sample_times().filter_map(|(nth, at)| Some((at, signal.values[nth]?)));
    let mut changes: Vec<(u64, u64)> = samples.collect();
    changes.dedup_by_key(|(_, value)| *value);
    let show = |&(at_us, sample): &(u64, u64)| {
        format!("{} at {}", value(Some(sample), signal.unit), seconds(at_us))
    };
    let lowest = changes.iter().min_by_key(|(_, value)| *value);
    let highest = changes.iter().max_by_key(|(_, value)| *value);
    let curve = match lowest.zip(highest) {
        None => "no data".to_owned(),
        Some(_) if signal.unit == Unit::Boolean => list(changes.iter().map(show)),
        Some((only, _)) if changes.len() == 1 => {
            format!("constant at {}", value(Some(only.1), signal.unit))
        }
        Some((lowest, highest)) => format!("minimum {}, maximum {}", show(lowest), show(highest)),
    };
    format!("{}: {curve}.{}", signal.label, alerts(signal, series))
}

fn alerts(signal: &Signal, series: &Series) -> String {
    let mut alerts = series.alerts.iter().filter(|alert| alert.label == signal.label).peekable();
    let Some(rule) = alerts.peek().map(|alert| &alert.rule) else {
        let never = |limit| format!(" Never above the threshold of {}.", format_duration(limit));
        return signal.limit.map_or_default(never);
    };
    let spans = alerts.map(|it| format!("from {} to {}", seconds(it.from_us), seconds(it.to_us)));
    format!(" Alert: {rule}, {}.", list(spans))
}

/// Describes the marks, which are the same in every chart.
pub(super) fn marks(timeline: &Timeline) -> String {
    let sentences = MARKS.iter().filter_map(|(kind, _, label)| {
        let marks = timeline.marks.iter().filter(|mark| mark.kind == *kind);
        let times = list(marks.map(|mark| seconds(mark.at_us)));
        (!times.is_empty()).then(|| format!("{label} at {times}."))
    });
    sentences.collect::<Vec<_>>().join(" ")
}

fn list(mut items: impl Iterator<Item = String>) -> String {
    let listed = items.by_ref().take(LISTED_MAX).collect::<Vec<_>>().join(", ");
    match items.count() {
        0 => listed,
        more => format!("{listed} and {more} more"),
    }
}
