//! Many independent runs, and percentiles of their measurements.
//!
//! The command line plays them in parallel, and the page sequentially in a worker.

use view_model::format_duration;

/// Runs that can be played in any order.
pub trait Batch: Sync {
    /// The number of runs.
    fn runs(&self) -> usize;
    /// Plays the run with this index.
    fn play(&self, index: usize) -> Measurements;
}

/// The measurements of one run. A value is `None` if there was nothing to measure.
pub type Measurements = Vec<Option<u64>>;

const SEEDS_MAX: usize = 10_000;

/// Parses a number of seeds. The error is a message for the user.
pub fn parse_seeds(text: &str) -> Result<usize, String> {
    let seeds = text.parse().ok().filter(|seeds| (1..=SEEDS_MAX).contains(seeds));
    seeds.ok_or_else(|| format!("Enter a number of seeds from 1 to {SEEDS_MAX}"))
}

/// The column and the seed of a run, in a batch that plays each of its columns with seeds 1, 2,
/// and so on. The columns are interleaved, so that each has a value early.
pub(crate) const fn column_and_seed(index: usize, columns: usize) -> (usize, u64) {
    (index % columns, (index / columns) as u64 + 1)
}

/// Percentiles of one measure over many runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spread {
    /// The 10th percentile.
    pub low: u64,
    /// The median.
    pub median: u64,
    /// The 90th percentile.
    pub high: u64,
    /// The index of a run that produced the median.
    pub median_run: usize,
}

impl Spread {
    /// The spread of one measure in the outcomes of these runs, if any has a value for it.
    pub fn of<'a>(
        outcomes: impl IntoIterator<Item = &'a (usize, Measurements)>,
        measure: usize,
    ) -> Option<Self> {
        let values = outcomes.into_iter().filter_map(|(index, it)| Some((it[measure]?, *index)));
        let mut values: Vec<(u64, usize)> = values.collect();
        values.sort_unstable();
        let rank = |percent: usize| (values.len() * percent).div_ceil(100).checked_sub(1);
        let value = |percent| rank(percent).map(|rank| values[rank]);
        let (median, median_run) = value(50)?;
        Some(Self { low: value(10)?.0, median, high: value(90)?.0, median_run })
    }

    /// `53 ms (51 ms to 60 ms)`, or one value if all are the same.
    pub fn format(&self, unit: Unit) -> String {
        let [low, median, high] = [self.low, self.median, self.high].map(|it| unit.format(it));
        if low == high { median } else { format!("{median} ({low} to {high})") }
    }
}

/// The unit of a measure.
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
    /// Formats a value for people.
    pub fn format(self, value: u64) -> String {
        match self {
            Self::Permille => format!("{}.{} %", value / 10, value % 10),
            Self::Time if 10_000 <= value => format_duration(value / 1_000 * 1_000),
            Self::Time => format_duration(value),
            Self::Tenths | Self::Number => self.format_plain(value),
        }
    }

    /// Formats a value for CSV: in percent, in seconds, or as a plain number.
    pub fn format_plain(self, value: u64) -> String {
        match self {
            Self::Permille | Self::Tenths => format!("{}.{}", value / 10, value % 10),
            Self::Time => format!("{}.{:06}", value / 1_000_000, value % 1_000_000),
            Self::Number => value.to_string(),
        }
    }
}
