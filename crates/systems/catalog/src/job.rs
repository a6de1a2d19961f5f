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
}

/// A message from a worker to the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum JobProgress {
    /// The totals of a model check.
    ModelCheck(ModelCheckProgress),
    /// The index and outcome of each run that has finished since the previous message.
    Batch(Vec<(usize, Outcome)>),
    /// An error message for the user. The scripts in `web/shell` also send this variant.
    Failed(String),
}

/// A job that runs in slices.
#[expect(missing_debug_implementations, reason = "the work is behind trait objects")]
pub struct Job(State);

enum State {
    ModelCheck(Box<ModelCheck>),
    Batch { batch: Box<dyn Batch>, next: usize },
    Finished,
}

impl Job {
    /// Starts a job. The error is a message for the user.
    pub fn new(request: &Request) -> Result<Self, String> {
        let batch = |batch| State::Batch { batch, next: 0 };
        Ok(Self(match request {
            Request::ModelCheck(request) => State::ModelCheck(Box::new(ModelCheck::new(request)?)),
            Request::Experiment(request) => batch(Box::new(Experiment::new(request)?)),
            Request::Seeds(request) => batch(Box::new(Seeds::from_request(request)?)),
        }))
    }

    /// Visits about `budget` states, or plays a corresponding number of runs. `elapsed_ms` reads
    /// the real time since the job started. Returns `None` once the job has finished.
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
            State::Finished => return None,
        };
        if is_finished {
            self.0 = State::Finished;
        }
        Some(progress)
    }
}
