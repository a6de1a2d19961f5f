//! Estimates how long the checks will still take.

use std::collections::VecDeque;

/// Only the latest runs count, because those of different checks differ in length.
const WINDOW_MS: u64 = 10_000;
/// A shorter time says too little, and checks that end within it need no estimate.
const OBSERVED_MS_MIN: u64 = 3_000;

/// How fast runs have passed recently.
#[derive(Default)]
pub(super) struct Pace {
    /// The time since the start and the number of runs that had passed by then, oldest first.
    samples: VecDeque<(u64, u32)>,
}

impl Pace {
    pub(super) fn record(&mut self, elapsed_ms: u64, passed: u32) {
        self.samples.push_back((elapsed_ms, passed));
        while self.samples.get(1).is_some_and(|(at_ms, _)| at_ms + WINDOW_MS <= elapsed_ms) {
            self.samples.pop_front();
        }
    }

    /// The time for this many more runs, rounded up so that it seldom changes.
    pub(super) fn time_left(&self, runs: u32) -> Option<String> {
        let (first_ms, first_passed) = self.samples.front()?;
        let (last_ms, last_passed) = self.samples.back()?;
        // The user may have set the clock back.
        let observed_ms = last_ms.saturating_sub(*first_ms);
        let passed = u64::from(last_passed - first_passed);
        if observed_ms < OBSERVED_MS_MIN || passed == 0 {
            return None;
        }
        let seconds = (u64::from(runs) * observed_ms / passed).div_ceil(1_000).max(1);
        Some(match seconds {
            ..=30 => format!("about {} s left", seconds.next_multiple_of(5)),
            31..=90 => format!("about {} s left", seconds.next_multiple_of(10)),
            _ => format!("about {} min left", (seconds + 30) / 60),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn time_left(samples: &[(u64, u32)], runs: u32) -> Option<String> {
        let mut pace = Pace::default();
        for (elapsed_ms, passed) in samples {
            pace.record(*elapsed_ms, *passed);
        }
        pace.time_left(runs)
    }

    #[test]
    fn needs_time_and_passed_runs() {
        assert_eq!(time_left(&[(0, 1), (2_000, 50)], 100), None);
        assert_eq!(time_left(&[(0, 1), (9_000, 1)], 100), None);
    }

    #[test]
    fn follows_latest_runs() {
        // A hundred runs a second, and then ten.
        let samples = [(0, 0), (5_000, 500), (10_000, 550), (15_000, 600)];
        for (runs, expected) in [(1, "5 s"), (120, "15 s"), (410, "50 s"), (1_700, "3 min")] {
            assert_eq!(time_left(&samples, runs), Some(format!("about {expected} left")));
        }
    }
}
