//! A bar chart of successes and failures over time, and its geometry.

use std::fmt::Write as _;
use std::ops::Range;

use serde::Serialize;

use crate::geometry::{Rect, elapsed, number};

/// The width of a bar as a fraction of its slot.
const BAR_WIDTH: f64 = 0.8;

/// Successes and failures in equal intervals of time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ChartPanel {
    /// What is counted, in the plural: `Requests`.
    pub subject: &'static str,
    /// The start of the first interval, in seconds.
    pub from_s: u64,
    /// The length of an interval, in seconds.
    pub interval_s: u64,
    /// The number of intervals on the axis, including those still to come.
    pub slots: usize,
    /// The counts of each interval so far.
    pub bars: Vec<Outcomes>,
    /// The counts of the whole run.
    pub total: Outcomes,
}

/// Counts of successes and failures.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Outcomes {
    /// The successes.
    pub succeeded: u32,
    /// The failures.
    pub failed: u32,
    /// Those of the successes that took [`ChartPanel::SLOW_S`] or longer.
    pub slow: u32,
}

impl std::ops::AddAssign for Outcomes {
    fn add_assign(&mut self, other: Self) {
        self.succeeded += other.succeeded;
        self.failed += other.failed;
        self.slow += other.slow;
    }
}

impl ChartPanel {
    /// The latency from which a success is slow, in seconds.
    pub const SLOW_S: u64 = 1;

    /// The heading: `Requests per 2 s`.
    pub fn title(&self) -> String {
        match self.interval_s {
            1 => format!("{} per second", self.subject),
            seconds => format!("{} per {seconds} s", self.subject),
        }
    }

    /// The labels of the colours: `58 succeeded`, `4 took ≥ 1 s` if any did, and `2 failed`.
    pub fn legend(&self) -> [Option<String>; 3] {
        let Outcomes { succeeded, failed, slow } = self.total;
        let slow = (0 < slow).then(|| format!("{slow} took ≥ {} s", Self::SLOW_S));
        [Some(format!("{succeeded} succeeded")), slow, Some(format!("{failed} failed"))]
    }

    /// The count at the top of the chart.
    pub fn peak(&self) -> u32 {
        self.bars.iter().map(|bar| bar.succeeded + bar.failed).max().unwrap_or(0).max(1)
    }

    /// The labels at the start, the middle and the end of the time axis.
    pub fn ticks(&self) -> [String; 3] {
        [0, self.slots / 2, self.slots].map(|slot| format!("{} s", self.start_s(slot)))
    }

    /// The SVG paths of the fast successes, the slow ones and the failures, stacked in this order.
    pub fn paths(&self, area: Rect) -> [String; 3] {
        self.paths_within(area, &(self.start_us(0)..self.start_us(self.slots)))
    }

    /// The same on the time axis of another view. Bars outside its range are left out.
    pub fn paths_within(&self, area: Rect, range_us: &Range<u64>) -> [String; 3] {
        let x_of =
            |slot| area.x + area.width * elapsed(range_us.start, range_us.end, self.start_us(slot));
        let unit = area.height / f64::from(self.peak());
        let mut paths = <[String; 3]>::default();
        for (slot, bar) in self.bars.iter().enumerate() {
            let (left, right) = (x_of(slot), x_of(slot + 1));
            if right <= left {
                continue;
            }
            let [x, width] = [left, (right - left) * BAR_WIDTH].map(number);
            let mut y = area.bottom();
            let parts = paths.iter_mut().zip([bar.succeeded - bar.slow, bar.slow, bar.failed]);
            for (path, count) in parts.filter(|(_, count)| 0 < *count) {
                let [base, top] = [y, y - f64::from(count) * unit].map(number);
                write!(path, "M{x} {base}V{top}h{width}V{base}z").expect("a String takes any text");
                y -= f64::from(count) * unit;
            }
        }
        paths
    }

    /// Describes the chart as text: the totals, and the time range of the visible failures.
    pub fn describe(&self) -> String {
        let has_failures = |bar: &Outcomes| 0 < bar.failed;
        let first = self.bars.iter().position(has_failures);
        let span = first.zip(self.bars.iter().rposition(has_failures)).map(|(first, last)| {
            format!("; failures between {} s and {} s", self.start_s(first), self.start_s(last + 1))
        });
        let totals: Vec<String> = self.legend().into_iter().flatten().collect();
        format!("{}: {}{}", self.subject, totals.join(", "), span.unwrap_or_default())
    }

    const fn start_us(&self, slot: usize) -> u64 {
        self.start_s(slot) * 1_000_000
    }

    const fn start_s(&self, slot: usize) -> u64 {
        self.from_s + slot as u64 * self.interval_s
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chart_stacks_bars_and_summarises_failures() {
        let bars = [(4, 0, 1), (1, 3, 0), (0, 0, 0)].map(|(succeeded, failed, slow)| Outcomes {
            succeeded,
            failed,
            slow,
        });
        let chart = ChartPanel {
            subject: "Requests",
            from_s: 10,
            interval_s: 2,
            slots: 4,
            bars: bars.to_vec(),
            total: Outcomes { succeeded: 5, failed: 3, slow: 1 },
        };
        assert_eq!(
            chart.paths(Rect::new(0.0, 0.0, 40.0, 8.0)),
            ["M0 8V2h8V8zM10 8V6h8V8z", "M0 2V0h8V2z", "M10 6V0h8V6z"]
        );
        let [_, _, failed] =
            chart.paths_within(Rect::new(0.0, 0.0, 40.0, 8.0), &(12_000_000..16_000_000));
        assert_eq!(failed, "M0 6V0h16V6z");
        assert_eq!(chart.ticks(), ["10 s", "14 s", "18 s"]);
        assert_eq!(
            chart.describe(),
            "Requests: 5 succeeded, 1 took ≥ 1 s, 3 failed; failures between 12 s and 14 s"
        );
    }
}
