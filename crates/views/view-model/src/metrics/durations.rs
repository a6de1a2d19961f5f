//! A compact histogram of durations.

/// A histogram whose buckets are durations rounded up to two significant digits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Durations {
    /// The duration in microseconds and the count of each bucket, in ascending order.
    counts: Vec<(u32, u32)>,
    count: u32,
    total_us: u64,
}

impl Durations {
    /// Records a duration.
    pub fn add(&mut self, us: u64) {
        self.count += 1;
        self.total_us += us;
        let us = round_up(us);
        match self.counts.binary_search_by_key(&us, |(time, _)| *time) {
            Ok(index) => self.counts[index].1 += 1,
            Err(index) => self.counts.insert(index, (us, 1)),
        }
    }

    /// The number of durations.
    pub const fn count(&self) -> u32 {
        self.count
    }

    /// The exact sum of all durations, in microseconds.
    pub const fn total_us(&self) -> u64 {
        self.total_us
    }

    /// The number of durations up to this one. It is exact at a bucket boundary.
    pub fn at_most(&self, us: u32) -> u32 {
        self.counts.iter().take_while(|(time, _)| *time <= us).map(|(_, count)| count).sum()
    }

    /// A percentile, in microseconds. None if the histogram is empty.
    pub fn percentile(&self, percent: u64) -> Option<u32> {
        self.percentile_since(&Self::default(), percent)
    }

    /// A percentile of the durations added since `before`, an earlier state of this histogram.
    pub fn percentile_since(&self, before: &Self, percent: u64) -> Option<u32> {
        let added = u64::from(self.count - before.count);
        let (rank, mut left) = ((added * percent).div_ceil(100).max(1), added);
        // From the longest down, since high percentiles are asked for most.
        let mut earlier = before.counts.iter().rev().peekable();
        let mut counts = self.counts.iter().rev().filter(|_| 0 < added);
        let reached = counts.find(|(time, count)| {
            let known = earlier.next_if(|(then, _)| then == time).map_or(0, |(_, count)| *count);
            left -= u64::from(count - known);
            left < rank
        });
        reached.map(|(time, _)| *time)
    }
}

/// Rounds a duration up to two significant digits.
fn round_up(us: u64) -> u32 {
    let mut unit = 1;
    while 99 * unit < us {
        unit *= 10;
    }
    u32::try_from(us.div_ceil(unit) * unit).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn times(all: &[u64]) -> Durations {
        let mut times = Durations::default();
        all.iter().for_each(|us| times.add(*us));
        times
    }

    #[test]
    fn rounds_to_two_digits() {
        let all =
            [(0, 0), (99, 99), (100, 100), (101, 110), (12_001, 13_000), (999_999, 1_000_000)];
        for (us, rounded) in all {
            assert_eq!(round_up(us), rounded, "{us}");
        }
    }

    #[test]
    fn computes_percentiles() {
        assert_eq!(Durations::default().percentile(50), None);
        let times = times(&[30, 10, 20, 90]);
        assert_eq!((times.percentile(50), times.percentile(99)), (Some(20), Some(90)));
        assert_eq!((times.at_most(29), times.at_most(30), times.total_us()), (2, 3, 150));
    }

    #[test]
    fn percentile_since_skips_older_values() {
        let (before, after) = (times(&[10, 20]), times(&[10, 20, 20, 5]));
        assert_eq!([50, 51].map(|it| after.percentile_since(&before, it)), [Some(5), Some(20)]);
        assert_eq!(after.percentile_since(&after, 99), None);
    }
}
