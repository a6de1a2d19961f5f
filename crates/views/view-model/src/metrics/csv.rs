//! Metrics as CSV, for the command line and the page. `docs/reference/metrics.md` documents the
//! format.

use std::fmt;

use super::Unit;
use crate::Series;

/// Formats a [`Series`] as CSV: one row per sample, one column per metric.
///
/// Every field is a number or a built-in name, so none needs quoting or can be read as a formula.
#[derive(Clone, Copy, Debug)]
pub struct Csv<'a>(pub &'a Series);

impl fmt::Display for Csv<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(series) = self;
        write!(out, "time_seconds")?;
        for signal in &series.signals {
            let percentile = if signal.unit == Unit::Time { "_p99" } else { "" };
            write!(out, ",{}{percentile}", signal.name)?;
        }
        writeln!(out)?;
        for (index, at_us) in series.sample_times() {
            write!(out, "{}", exact_seconds(at_us))?;
            for signal in &series.signals {
                match (signal.values[index], signal.unit) {
                    (None, _) => write!(out, ",")?,
                    (Some(us), Unit::Time | Unit::Duration) => {
                        write!(out, ",{}", exact_seconds(us))?;
                    }
                    (Some(value), _) => write!(out, ",{value}")?,
                }
            }
            writeln!(out)?;
        }
        Ok(())
    }
}

/// Formats microseconds as seconds without rounding: `0.0105`.
pub fn exact_seconds(us: u64) -> String {
    let text = format!("{}.{:06}", us / 1_000_000, us % 1_000_000);
    let digits = text.trim_end_matches('0');
    if digits.ends_with('.') { format!("{digits}0") } else { digits.to_owned() }
}
