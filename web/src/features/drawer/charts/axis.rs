//! Round tick values for the axes of a chart, and their labels.

use render::shapes::decimal;
use view_model::{Unit, format_duration};

use super::text;
use crate::base::to_f64;

/// The ticks of a value axis, from zero up to the first one that is at least `highest`.
pub(super) fn value_ticks(highest: u64) -> Vec<u64> {
    let step = round_step(highest, 3);
    (0..=highest.div_ceil(step).max(1)).map(|nth| nth * step).collect()
}

/// The ticks of a time axis that ends at `end_us`.
pub(super) fn time_ticks(end_us: u64) -> Vec<u64> {
    let step = round_step(end_us, 6);
    (0..=end_us / step).map(|nth| nth * step).collect()
}

/// The smallest of 1, 2, 5, 10, 20, … that covers `range` in at most `intervals` steps.
fn round_step(range: u64, intervals: u64) -> u64 {
    let min_step = range.div_ceil(intervals).max(1);
    let power = 10_u64.pow(min_step.ilog10());
    [1, 2, 5].map(|it| it * power).into_iter().find(|step| min_step <= *step).unwrap_or(10 * power)
}

/// The label of a tick on the value axis.
pub(super) fn value_label(value: u64, unit: Unit) -> String {
    match (unit, value) {
        (Unit::Boolean, _) => text::value(Some(value), unit),
        (Unit::Time | Unit::Duration, 1..) => format_duration(value),
        (_, 1_000_000..) => format!("{}M", decimal(to_f64(value) / 1e6, 1)),
        (_, 10_000..) => format!("{}k", value / 1_000),
        _ => value.to_string(),
    }
}

/// The label of a tick on the time axis.
pub(super) fn time_label(at_us: u64) -> String {
    format!("{} s", decimal(to_f64(at_us) / 1e6, 3))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn value_ticks_cover_data() {
        assert_eq!(value_ticks(0), [0, 1]);
        assert_eq!(value_ticks(3), [0, 1, 2, 3]);
        assert_eq!(value_ticks(7), [0, 5, 10]);
        assert_eq!(value_ticks(1427), [0, 500, 1000, 1500]);
        assert_eq!(value_ticks(1501), [0, 1000, 2000]);
    }

    #[test]
    fn time_ticks_stay_in_range() {
        let labels: Vec<String> = time_ticks(2_250_000).into_iter().map(time_label).collect();
        assert_eq!(labels, ["0 s", "0.5 s", "1 s", "1.5 s", "2 s"]);
    }

    #[test]
    fn value_labels_are_abbreviated() {
        assert_eq!(value_label(20_000, Unit::Time), "20 ms");
        assert_eq!(value_label(20_000, Unit::Total), "20k");
        assert_eq!(value_label(1_500_000, Unit::Total), "1.5M");
    }
}
