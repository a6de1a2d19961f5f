//! Repeats a run or a comparison with many seeds, to show how typical its metrics are.

use playback::Simulation;
use run_format::{SavedRun, file, pair};
use scene::Window;
use serde::{Deserialize, Serialize};
use view_model::{Frame, MetricRow};

use crate::batch::{Batch, Measurements, Spread, Unit, column_and_seed};
use crate::decks::seek_time;
use crate::open_valid;

/// One or two runs, each played to its `until_us` with the seeds from 1 on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seeds {
    runs: Vec<SavedRun>,
    seeds: usize,
}

/// [`Seeds`] in the form that is sent to a worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeedsRequest {
    /// The scenario file of the runs.
    file: String,
    seeds: usize,
}

/// One metric over many seeds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MetricSpread {
    /// The label of its [`MetricRow`].
    pub label: String,
    /// The unit of the metric.
    pub unit: Unit,
    /// The percentiles of the metric.
    pub spread: Spread,
}

/// One run of [`Seeds`], at its end.
#[expect(missing_debug_implementations, reason = "it holds a whole run")]
pub struct PlayedSeed {
    /// Its seed.
    pub seed: u64,
    /// The run.
    pub simulation: Simulation,
    /// Its last frame.
    pub frame: Frame,
}

impl PlayedSeed {
    /// Its metrics, for [`Seeds::spreads`].
    pub fn measurements(&self) -> Measurements {
        self.frame.metrics.rows().into_iter().map(|row| row.number).collect()
    }
}

impl Seeds {
    /// Repeats these runs, which must be valid, with this many seeds.
    pub fn new(first: &SavedRun, second: Option<&SavedRun>, seeds: usize) -> Self {
        let without_digests =
            |run: &SavedRun| SavedRun { digests: Vec::new(), position: None, ..run.clone() };
        Self { runs: [first].into_iter().chain(second).map(without_digests).collect(), seeds }
    }

    /// The request with which a worker plays them.
    pub fn request(&self) -> SeedsRequest {
        let file = match &self.runs[..] {
            [first, second] => pair::write(first, second),
            runs => file::write(&runs[0]),
        };
        SeedsRequest { file, seeds: self.seeds }
    }

    /// The inverse of [`Self::request`].
    pub(crate) fn from_request(request: &SeedsRequest) -> Result<Self, String> {
        let SeedsRequest { file, seeds } = request;
        let (first, second) = (run_format::read(file)?, pair::second(file).transpose()?);
        Ok(Self::new(&first, second.as_ref(), *seeds))
    }

    /// Plays the run with this index in the batch.
    pub fn play_to_end(&self, index: usize) -> PlayedSeed {
        let (column, seed) = column_and_seed(index, self.runs.len());
        let run = SavedRun { seed, ..self.runs[column].clone() };
        let mut simulation = open_valid(&run);
        seek_time(&mut simulation, run.until_us);
        PlayedSeed { seed, frame: simulation.frame(Window::default()), simulation }
    }

    /// The metrics of each run over the finished seeds, without those that no seed measured.
    pub fn spreads(&self, outcomes: &[(usize, Measurements)]) -> Vec<Vec<MetricSpread>> {
        let run_spreads = |(index, run): (usize, &SavedRun)| {
            let run_outcomes =
                outcomes.iter().filter(|(run_index, _)| run_index % self.runs.len() == index);
            let metric = |(measure, row): (usize, MetricRow)| {
                let unit =
                    if row.unit == view_model::Unit::Time { Unit::Time } else { Unit::Number };
                let spread = Spread::of(run_outcomes.clone(), measure)?;
                Some(MetricSpread { label: row.label, unit, spread })
            };
            let rows = open_valid(run).frame(Window::default()).metrics.rows();
            rows.into_iter().enumerate().filter_map(metric).collect()
        };
        self.runs.iter().enumerate().map(run_spreads).collect()
    }
}

impl Batch for Seeds {
    fn runs(&self) -> usize {
        self.runs.len() * self.seeds
    }

    fn play(&self, index: usize) -> Measurements {
        self.play_to_end(index).measurements()
    }
}
