//! The messages between the page and its worker, and the job that the worker runs.
//!
//! The page sends one [`Request`]. The worker then calls [`Job::advance`] repeatedly, and sends each
//! [`JobProgress`] back. The page cancels a job by terminating the worker.

use serde::{Deserialize, Serialize};

use crate::batch::{Batch, Outcome};
use crate::experiment::{Experiment, ExperimentRequest};
use crate::model_check::{ModelCheck, ModelCheckProgress, ModelCheckRequest};
use crate::seeds::{Seeds, SeedsRequest};

/// The cost of one run of a batch, relative to one state of a model check.
const RUN_COST: u32 = 500;

/// A message from the page to a worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Runs a model check.
    ModelCheck(ModelCheckRequest),
    /// Plays the runs of an experiment.
    Experiment(ExperimentRequest),
    /// Plays a run or a comparison with many seeds.
    Seeds(SeedsRequest),
    /// Checks a user's node, given [`exercises::CheckRequest::to_json`]. As text, the request and
    /// its reports keep their types out of the page's main module.
    Checks(String),
}

/// A message from a worker to the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum JobProgress {
    /// The totals of a model check.
    ModelCheck(ModelCheckProgress),
    /// The index and outcome of each run that has finished since the previous message.
    Batch(Vec<(usize, Outcome)>),
    /// The state of the checks of a user's node, for [`exercises::Report::from_json`].
    Checks(String),
    /// An error message for the user. The scripts in `web/shell` also send this variant.
    Failed(String),
}

/// A job that runs in slices.
#[expect(missing_debug_implementations, reason = "the work is behind trait objects")]
pub struct Job(State);

enum State {
    ModelCheck(Box<ModelCheck>),
    Batch { batch: Box<dyn Batch>, next: usize },
    Checks(Reports),
    Finished,
}

/// The reports of the checks of a user's node, one after each run.
type Reports = Box<dyn Iterator<Item = String>>;

impl Job {
    /// Starts a job. The error is a message for the user.
    pub fn new(request: &Request) -> Result<Self, String> {
        let batch = |batch| State::Batch { batch, next: 0 };
        Ok(Self(match request {
            Request::ModelCheck(request) => State::ModelCheck(Box::new(ModelCheck::new(request)?)),
            Request::Experiment(request) => batch(Box::new(Experiment::new(request)?)),
            Request::Seeds(request) => batch(Box::new(Seeds::from_request(request)?)),
            Request::Checks(request) => State::Checks(start_checks(request)?),
        }))
    }

    /// Visits about `budget` states, or plays a corresponding number of runs. Checks play one run.
    /// `elapsed_ms` reads the real time since the job started. Returns `None` once the job has
    /// finished.
    pub fn advance(
        &mut self,
        budget: u32,
        elapsed_ms: impl FnOnce() -> u64,
    ) -> Option<JobProgress> {
        let (is_finished, progress) = match &mut self.0 {
            State::ModelCheck(check) => {
                let progress = check.advance(budget, elapsed_ms);
                (progress.verdict.is_some(), JobProgress::ModelCheck(progress))
            }
            State::Batch { batch, next } => {
                let count = usize::try_from(budget / RUN_COST).unwrap_or(1).max(1);
                let slice = *next..batch.runs().min(*next + count);
                *next = slice.end;
                let outcomes = slice.map(|index| (index, batch.play(index))).collect();
                (*next == batch.runs(), JobProgress::Batch(outcomes))
            }
            State::Checks(reports) => return reports.next().map(JobProgress::Checks),
            State::Finished => return None,
        };
        if is_finished {
            self.0 = State::Finished;
        }
        Some(progress)
    }
}

/// Starts the checks through a split point, which keeps their code in the part `javascript`.
#[cfg(feature = "split")]
fn start_checks(request: &str) -> Result<Reports, String> {
    type Start = fn(&str) -> Result<Reports, String>;

    #[wasm_split_helpers::wasm_split(javascript, fallible)]
    fn checks_job() -> Result<Start, wasm_split_helpers::SplitLoaderError> {
        Ok(exercises::start_job)
    }
    let start = crate::systems::without_waiting(checks_job()).and_then(Result::ok);
    start.ok_or("The checks have not loaded yet")?(request)
}

#[cfg(not(feature = "split"))]
fn start_checks(request: &str) -> Result<Reports, String> {
    exercises::start_job(request)
}
