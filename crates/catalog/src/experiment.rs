//! Experiments: one question, many runs. Each combination of settings is played with many seeds, and
//! what the runs gave is shown with its spread.
//!
//! The runs are independent of each other, so the command line plays them on all processors, and the
//! page one after the other in a worker.

use lab::{Simulation, Stop, Travel, spaced};
use sim::saved::{SavedRun, Setting};

mod place;
mod servers;
mod slices;
mod timeouts;

pub use place::{PLACES, Place};
pub use slices::{Slices, outcomes};

/// An experiment with all its runs.
#[derive(Clone, Debug)]
pub struct Experiment {
    /// What is varied: `Servers`.
    pub factors: &'static [Measure],
    /// What is measured in each run.
    pub measures: &'static [Measure],
    /// How a reader finds the rows that are recommended. Empty if none are.
    pub advice: &'static str,
    cells: Vec<Cell>,
    seeds: usize,
    probe: fn(&SavedRun) -> Outcome,
    advise: fn(&mut [Row]),
}

/// One combination of settings.
#[derive(Clone, Debug)]
struct Cell {
    /// The value of each factor.
    values: Vec<u64>,
    run: SavedRun,
}

/// Something that is varied, or measured in each run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measure {
    /// Its heading: `Time with a leader`.
    pub label: &'static str,
    /// Its name in CSV: `with_leader_percent`.
    pub name: &'static str,
    /// What its values are.
    pub unit: Unit,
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

/// What one run gave, in the order of the measures. None if there was nothing to measure.
pub type Outcome = Vec<Option<u64>>;

/// What the runs of one combination gave.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The value of each factor.
    pub values: Vec<u64>,
    /// How many of its runs are over.
    pub runs: usize,
    /// Each measure over these runs.
    pub spreads: Vec<Option<Spread>>,
    /// Whether these settings are recommended.
    pub is_advised: bool,
}

/// Values of many runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spread {
    /// One of ten runs gave this or less.
    pub low: u64,
    /// Half of the runs gave this or less.
    pub median: u64,
    /// Nine of ten runs gave this or less.
    pub high: u64,
}

impl Experiment {
    /// Reads a request. Its parts are separated by tabs: `servers` or `timeouts`, the system, the name
    /// of a [`Place`] or `own`, for `own` the delay of messages and that of disks, and the number of
    /// seeds. An empty part has its default. The error is a message for the user.
    pub fn read(request: &str) -> Result<Self, String> {
        let mut parts = request.split('\t');
        let mut part = || parts.next().unwrap_or_default();
        let (question, system, place) = (part(), part(), part());
        let (delay, fsync, seeds) = (part(), part(), part());
        let system = crate::find(system).ok_or_else(|| format!("Unknown system “{system}”"))?;
        let place = if place == "own" {
            Place::own(delay, fsync)?
        } else {
            let known = PLACES.iter().find(|known| known.name == place);
            known.cloned().ok_or_else(|| {
                format!("Unknown network “{place}” (choose from rack, zones, continents)")
            })?
        };
        let seeds = if seeds.is_empty() { SEEDS } else { seeds };
        let seeds = seeds.parse().ok().filter(|seeds| (1..=SEEDS_MAX).contains(seeds));
        let seeds =
            seeds.ok_or_else(|| format!("Enter a number of seeds from 1 to {SEEDS_MAX}"))?;
        let mut experiment = match question {
            "servers" => servers::experiment(system, &place),
            "timeouts" => timeouts::experiment(system, &place),
            _ => {
                return Err(format!(
                    "Unknown experiment “{question}” (choose from servers, timeouts)"
                ));
            }
        }?;
        experiment.seeds = seeds;
        Ok(experiment)
    }

    /// How many runs it has.
    pub fn runs(&self) -> usize {
        self.cells.len() * self.seeds
    }

    /// Plays one of its runs. Every combination is played with the same seeds.
    pub fn play(&self, nth: usize) -> Outcome {
        // The first runs are of all combinations, so that each has a value early.
        let (seed, cell) = (nth / self.cells.len(), nth % self.cells.len());
        let mut run = self.cells[cell].run.clone();
        run.seed = seed as u64 + 1;
        (self.probe)(&run)
    }

    /// The table of the runs that are over, by their numbers.
    pub fn rows(&self, outcomes: &[(usize, Outcome)]) -> Vec<Row> {
        let row = |(nth, cell): (usize, &Cell)| {
            let own = outcomes.iter().filter(|(run, _)| run % self.cells.len() == nth);
            let own: Vec<&Outcome> = own.map(|(_, outcome)| outcome).collect();
            let spread = |measure| Spread::of(own.iter().filter_map(|it| it[measure]).collect());
            Row {
                values: cell.values.clone(),
                runs: own.len(),
                spreads: (0..self.measures.len()).map(spread).collect(),
                is_advised: false,
            }
        };
        let mut rows: Vec<Row> = self.cells.iter().enumerate().map(row).collect();
        (self.advise)(&mut rows);
        rows
    }
}

/// The usual number of seeds, and the most.
const SEEDS: &str = "20";
const SEEDS_MAX: usize = 10_000;
/// The most steps in one call of `travel`.
const STEPS: u32 = 100_000;

impl Spread {
    /// `53 ms (51 ms to 60 ms)`, or one value if all are the same.
    pub fn shown(&self, unit: Unit) -> String {
        let [low, median, high] = [self.low, self.median, self.high].map(|it| unit.shown(it));
        if low == high { median } else { format!("{median} ({low} to {high})") }
    }

    /// The spread of these values, if there are any.
    pub fn of(mut values: Vec<u64>) -> Option<Self> {
        values.sort_unstable();
        let rank = |percent: usize| (values.len() * percent).div_ceil(100).checked_sub(1);
        let value = |percent| rank(percent).map(|rank| values[rank]);
        Some(Self { low: value(10)?, median: value(50)?, high: value(90)? })
    }
}

impl Unit {
    /// A value as people read it.
    pub fn shown(self, value: u64) -> String {
        match self {
            Self::Permille => format!("{}.{} %", value / 10, value % 10),
            Self::Time if 10_000 <= value => spaced(value / 1_000 * 1_000),
            Self::Time => spaced(value),
            Self::Tenths => format!("{}.{}", value / 10, value % 10),
            Self::Number => value.to_string(),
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

/// The run with this setting.
fn set(run: &mut SavedRun, key: &str, value: &str) {
    run.config.retain(|setting| setting.key != key);
    run.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
}

/// Plays a run to this time.
fn play_to(run: &mut dyn Simulation, us: u64) {
    while matches!(run.travel(Travel::To(us), STEPS).stop, Stop::Budget | Stop::Violation) {}
}

/// Opens the run of an experiment, which has opened before with another seed.
fn opened(run: &SavedRun) -> Box<dyn Simulation> {
    let system = crate::find(&run.lab).expect("an experiment has a system");
    (system.open)(run).expect("these settings have opened before")
}
