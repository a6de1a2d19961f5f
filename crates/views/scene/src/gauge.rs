//! The fill level and the remaining time of a gauge: a countdown bar, as for a TTL or a lease.

use crate::geometry::{Rect, elapsed};
use crate::model::Gauge;

impl Gauge {
    /// The fill level, which falls from 1 to 0.
    pub fn fraction(&self, at_us: u64) -> f64 {
        elapsed(0, self.full_us.max(1), self.due_us.saturating_sub(at_us))
    }

    /// The part of a bar that is filled at this time.
    pub fn filled(&self, track: Rect, at_us: u64) -> Rect {
        Rect { width: track.width * self.fraction(at_us), ..track }
    }

    /// The label and the remaining time: `expires in 6.5 s`. The time is rounded up, so that it is
    /// zero only when the gauge is empty.
    pub fn reading(&self, at_us: u64) -> String {
        let ms = self.due_us.saturating_sub(at_us).div_ceil(1_000);
        let time = match ms.div_ceil(100) {
            0 => "0 s".to_owned(),
            1..10 if ms < 100 || self.full_us < 1_000_000 => format!("{ms} ms"),
            tenths @ 1..1_000 => format!("{}.{} s", tenths / 10, tenths % 10),
            1_000..100_000 => format!("{} s", ms.div_ceil(1_000)),
            _ => format!("{} h", ms.div_ceil(3_600_000)),
        };
        if self.label.is_empty() { time } else { format!("{} {time}", self.label) }
    }
}

#[cfg(test)]
mod tests {
    use crate::model::{Gauge, Tone};

    #[test]
    fn countdown_bar_stays_between_full_and_empty() {
        let gauge =
            Gauge { label: "for", full_us: 10_000_000, due_us: 200_000_000, tone: Tone::Plain };
        for (at_us, fraction, reading) in [
            (0, 1.0, "for 200 s"),
            (193_500_000, 0.65, "for 6.5 s"),
            (199_999_999, 0.0, "for 1 ms"),
            (300_000_000, 0.0, "for 0 s"),
        ] {
            assert!((gauge.fraction(at_us) - fraction).abs() < 1e-6, "{at_us}");
            assert_eq!(gauge.reading(at_us), reading);
        }
    }

    #[test]
    fn subsecond_countdown_is_shown_in_ms() {
        let gauge = Gauge { label: "for", full_us: 150_000, due_us: 150_000, tone: Tone::Plain };
        assert_eq!(gauge.reading(8_000), "for 142 ms");
    }
}
