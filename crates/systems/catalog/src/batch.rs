//! Many independent runs, and the spread of what they measure.
//!
//! The command line plays them on all processors, and the page one after the other in a worker.

use view_model::spaced;

/// Runs that can be played in any order.
pub trait Batch: Sync {
    /// How many there are.
    fn runs(&self) -> usize;
    /// Plays one of them.
    fn play(&self, nth: usize) -> Outcome;
}

/// What one run gave, in the order of the measures. None if there was nothing to measure.
pub type Outcome = Vec<Option<u64>>;

const SEEDS_MAX: usize = 10_000;

/// Reads a number of seeds. The error is a message for the user.
pub fn read_seeds(text: &str) -> Result<usize, String> {
    let seeds = text.parse().ok().filter(|seeds| (1..=SEEDS_MAX).contains(seeds));
    seeds.ok_or_else(|| format!("Enter a number of seeds from 1 to {SEEDS_MAX}"))
}

/// The column and the seed of a run, in a batch that plays each of its columns with the seeds from
/// 1 on. The first runs are of all columns, so that each has a value early.
pub(crate) const fn column_and_seed(nth: usize, columns: usize) -> (usize, u64) {
    (nth % columns, (nth / columns) as u64 + 1)
}

/// Values of many runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spread {
    /// The 10th percentile.
    pub low: u64,
    /// The median.
    pub median: u64,
    /// The 90th percentile.
    pub high: u64,
    /// The number of a run that gave the median.
    pub median_run: usize,
}

impl Spread {
    /// The spread of one measure in the outcomes of these runs, if any has a value for it.
    pub fn of<'a>(
        outcomes: impl IntoIterator<Item = &'a (usize, Outcome)>,
        measure: usize,
    ) -> Option<Self> {
        let values = outcomes.into_iter().filter_map(|(nth, it)| Some((it[measure]?, *nth)));
        let mut values: Vec<(u64, usize)> = values.collect();
        values.sort_unstable();
        let rank = |percent: usize| (values.len() * percent).div_ceil(100).checked_sub(1);
        let value = |percent| rank(percent).map(|rank| values[rank]);
        let (median, median_run) = value(50)?;
        Some(Self { low: value(10)?.0, median, high: value(90)?.0, median_run })
    }

    /// `53 ms (51 ms to 60 ms)`, or one value if all are the same.
    pub fn shown(&self, unit: Unit) -> String {
        let [low, median, high] = [self.low, self.median, self.high].map(|it| unit.shown(it));
        if low == high { median } else { format!("{median} ({low} to {high})") }
    }
}

/// What the values of a measure are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Tenths of a percent.
    Permille,
    /// Microseconds.
    Time,
    /// Tenths of a number.
    Tenths,
    /// A whole number.
    Number,
}

impl Unit {
    /// A value as people read it.
    pub fn shown(self, value: u64) -> String {
        match self {
            Self::Permille => format!("{}.{} %", value / 10, value % 10),
            Self::Time if 10_000 <= value => spaced(value / 1_000 * 1_000),
            Self::Time => spaced(value),
            Self::Tenths | Self::Number => self.plain(value),
        }
    }

    /// A value as other programs read it: percent, seconds, numbers.
    pub fn plain(self, value: u64) -> String {
        match self {
            Self::Permille | Self::Tenths => format!("{}.{}", value / 10, value % 10),
            Self::Time => format!("{}.{:06}", value / 1_000_000, value % 1_000_000),
            Self::Number => value.to_string(),
        }
    }
}
