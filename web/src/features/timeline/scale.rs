//! The scale of the timeline: linear, but stretched where stops would crowd together.

use crate::base::{round_to_u64, to_f64};
use crate::session::player::timeline_end_us;

/// The minimum distance between two stops, as a fraction of the line before stretching.
const GAP_MIN: f64 = 0.08;

/// A stretch of the line has a break if time passes this many times faster than on the slowest.
const BREAK_FROM: f64 = 3.0;

/// A piecewise linear map between simulated time and a fraction of the line.
#[derive(Clone)]
pub(crate) struct Scale {
    /// Pairs of time in microseconds and fraction, both strictly increasing.
    knots: Vec<[f64; 2]>,
}

impl Scale {
    /// The scale of a run that was played up to `tip_us`.
    pub(crate) fn new(tip_us: u64, stop_times_us: &[u64]) -> Self {
        let end_us = timeline_end_us(tip_us);
        let mut knots = vec![[0.0, 0.0]];
        let (mut last_us, mut length) = (0, 0.0);
        for at_us in stop_times_us.iter().copied().chain([end_us]) {
            if last_us < at_us {
                length += (to_f64(at_us - last_us) / to_f64(end_us)).max(GAP_MIN);
                knots.push([to_f64(at_us), length]);
                last_us = at_us;
            }
        }
        knots.iter_mut().for_each(|knot| knot[1] /= length);
        Self { knots }
    }

    /// The position of a time on the line, from 0 to 1.
    pub(crate) fn fraction(&self, at_us: u64) -> f64 {
        self.interpolate(to_f64(at_us), 0, 1)
    }

    /// The time at a position on the line.
    pub(crate) fn time_us(&self, fraction: f64) -> u64 {
        round_to_u64(self.interpolate(fraction, 1, 0))
    }

    /// The start and the end of each stretch in which time is compressed, as fractions of the line.
    pub(crate) fn breaks(&self) -> impl Iterator<Item = (f64, f64)> {
        let pace = |ends: &[[f64; 2]]| (ends[1][0] - ends[0][0]) / (ends[1][1] - ends[0][1]);
        let (slowest, fastest) = (self.knots.windows(2).map(pace))
            .fold((f64::MAX, 0.0_f64), |(min, max), it| (min.min(it), max.max(it)));
        let threshold = (BREAK_FROM * slowest).max(fastest / BREAK_FROM);
        let compressed = self.knots.windows(2).filter(move |ends| threshold <= pace(ends));
        compressed.map(|ends| (ends[0][1], ends[1][1]))
    }

    fn interpolate(&self, value: f64, from: usize, to: usize) -> f64 {
        let next = self.knots.partition_point(|knot| knot[from] < value);
        let next = next.clamp(1, self.knots.len() - 1);
        let (left, right) = (self.knots[next - 1], self.knots[next]);
        let along = ((value - left[from]) / (right[from] - left[from])).min(1.0);
        left[to] + along * (right[to] - left[to])
    }
}

#[cfg(test)]
mod tests {
    use super::Scale;

    #[test]
    fn linear_without_stops() {
        let scale = Scale::new(500_000, &[]);
        assert_eq!([0.0, 0.25, 1.0].map(|at| scale.time_us(at)), [0, 250_000, 1_000_000]);
        assert_eq!(scale.breaks().count(), 0);
    }

    #[test]
    fn spreads_close_stops() {
        let scripted_stops = [0, 15_000, 25_000, 25_000, 40_000, 900_000];
        let scale = Scale::new(1_200_000, &scripted_stops);
        assert!(0.05 < scale.fraction(25_000) - scale.fraction(15_000));
        let idle = (scale.fraction(40_000), scale.fraction(900_000));
        assert_eq!(scale.breaks().next(), Some(idle));
        for at_us in scripted_stops.into_iter().chain([33_333, 1_200_000]) {
            assert_eq!(scale.time_us(scale.fraction(at_us)), at_us);
        }
    }
}
