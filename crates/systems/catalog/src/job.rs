//! The messages between the page and its worker, and the job that the worker runs.
//!
//! The page sends one [`Request`]. The worker then calls [`Job::advance`] repeatedly, and sends each
//! [`JobProgress`] back. The page cancels a job by terminating the worker.
//!
//! Several workers share the checks of a user's node: see [`exercises::CheckJob`].

use exercises::CheckJob;
use serde::{Deserialize, Serialize};

use crate::batch::{Batch, Measurements};
use crate::challenges::{Search, SearchProgress, SearchRequest};
use crate::experiment::{ExperimentRequest, Study};
use crate::model_check::{ModelCheck, ModelCheckProgress, ModelCheckRequest};
use crate::seeds::{Seeds, SeedsRequest};
use system_api::in_part;

/// The cost of one run of a batch, relative to one state of a model check.
const RUN_COST: u32 = 500;
/// The same for one move of a search.
const MOVE_COST: u32 = 10;

/// A message from the page to a worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Runs a model check.
    ModelCheck(ModelCheckRequest),
    /// Plays the runs of an experiment.
    Experiment(ExperimentRequest),
    /// Plays a run or a comparison with many seeds.
    Seeds(SeedsRequest),
    /// Searches for the moves that solve a task.
    Search(SearchRequest),
    /// Checks a user's node, given [`exercises::CheckRequest::to_json`]. As text, the request and
    /// its reports keep their types out of the page's main module.
    Checks(String),
}

/// A message from a worker to the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum JobProgress {
    /// The totals of a model check.
    ModelCheck(ModelCheckProgress),
    /// How far the search for a solution has come.
    Search(SearchProgress),
    /// The index and outcome of each run that has finished since the previous message.
    Batch(Vec<(usize, Measurements)>),
    /// The state of the checks of a user's node.
    Checks {
        /// For [`exercises::Report::from_json`].
        report: String,
        /// The real time since they started.
        elapsed_ms: u64,
    },
    /// An error message for the user. The scripts in `web/shell` also send this variant.
    Failed(String),
}

/// A job that runs in slices.
#[expect(missing_debug_implementations, reason = "the work is behind a trait object")]
pub struct Job(Option<Box<dyn Work>>);

/// One kind of job. As trait objects, the kinds stay in their parts of the page.
trait Work {
    /// Runs one slice, and returns its progress, if any, and whether it was the last.
    fn advance(&mut self, budget: u32, elapsed_ms: &dyn Fn() -> u64)
    -> (Option<JobProgress>, bool);

    // Only the checks are shared between workers. As methods, these too stay in their part.
    fn play(&mut self, _run: usize) -> Option<String> {
        None
    }

    fn receive(&mut self, _played: &str) {}

    fn is_waiting(&self) -> bool {
        false
    }
}

type Start<R> = fn(&R) -> Result<Box<dyn Work>, String>;

impl Job {
    /// Starts a job. The error is a message for the user.
    pub fn new(request: &Request) -> Result<Self, String> {
        let work = match request {
            Request::ModelCheck(request) => in_part!(
                tools,
                fn model_check_job() -> Start<ModelCheckRequest> {
                    |request| Ok(Box::new(ModelCheck::new(request)?))
                }
            )
            .map(|start| start(request)),
            Request::Experiment(request) => in_part!(
                tools,
                fn experiment_job() -> Start<ExperimentRequest> {
                    |request| Ok(BatchRuns::boxed(Study::new(request)?))
                }
            )
            .map(|start| start(request)),
            Request::Seeds(request) => in_part!(
                tools,
                fn seeds_job() -> Start<SeedsRequest> {
                    |request| Ok(BatchRuns::boxed(Seeds::from_request(request)?))
                }
            )
            .map(|start| start(request)),
            Request::Search(request) => in_part!(
                tools,
                fn search_job() -> Start<SearchRequest> {
                    |request| Ok(Box::new(Search::new(request)?))
                }
            )
            .map(|start| start(request)),
            Request::Checks(request) => in_part!(
                javascript,
                fn checks_job() -> Start<str> {
                    |request| Ok(Box::new(CheckJob::new(request)?))
                }
            )
            .map(|start| start(request)),
        };
        Ok(Self(Some(work.ok_or("A part of the page has not loaded yet")??)))
    }

    /// Visits about `budget` states, or plays a corresponding number of runs. Checks play one run.
    /// `elapsed_ms` reads the real time since the job started. Returns `None` once the job has
    /// finished.
    pub fn advance(&mut self, budget: u32, elapsed_ms: impl Fn() -> u64) -> Option<JobProgress> {
        let (progress, is_last) = self.0.as_mut()?.advance(budget, &elapsed_ms);
        self.0.take_if(|_| is_last);
        progress
    }

    /// See [`CheckJob::play`]. No other job has runs to share.
    pub fn play(&mut self, run: usize) -> Option<String> {
        self.0.as_mut()?.play(run)
    }

    /// See [`CheckJob::receive`].
    pub fn receive(&mut self, played: &str) {
        if let Some(work) = &mut self.0 {
            work.receive(played);
        }
    }

    /// See [`CheckJob::is_waiting`].
    pub fn is_waiting(&self) -> bool {
        self.0.as_ref().is_some_and(|work| work.is_waiting())
    }
}

impl Work for ModelCheck {
    fn advance(
        &mut self,
        budget: u32,
        elapsed_ms: &dyn Fn() -> u64,
    ) -> (Option<JobProgress>, bool) {
        let progress = self.advance(budget, elapsed_ms);
        let is_last = progress.verdict.is_some();
        (Some(JobProgress::ModelCheck(progress)), is_last)
    }
}

impl Work for Search {
    fn advance(&mut self, budget: u32, _: &dyn Fn() -> u64) -> (Option<JobProgress>, bool) {
        let progress = self.advance((budget / MOVE_COST).max(1).into());
        let is_last = progress.is_finished;
        (Some(JobProgress::Search(progress)), is_last)
    }
}

/// The runs of a batch, from the next one on.
struct BatchRuns {
    batch: Box<dyn Batch>,
    next: usize,
}

impl BatchRuns {
    fn boxed(batch: impl Batch + 'static) -> Box<dyn Work> {
        Box::new(Self { batch: Box::new(batch), next: 0 })
    }
}

impl Work for BatchRuns {
    fn advance(&mut self, budget: u32, _: &dyn Fn() -> u64) -> (Option<JobProgress>, bool) {
        let count = usize::try_from(budget / RUN_COST).unwrap_or(1).max(1);
        let slice = self.next..self.batch.runs().min(self.next + count);
        self.next = slice.end;
        let outcomes = slice.map(|index| (index, self.batch.play(index))).collect();
        (Some(JobProgress::Batch(outcomes)), self.next == self.batch.runs())
    }
}

impl Work for CheckJob {
    fn advance(&mut self, _: u32, elapsed_ms: &dyn Fn() -> u64) -> (Option<JobProgress>, bool) {
        let Some(report) = self.advance() else { return (None, true) };
        let progress = JobProgress::Checks { report: report.to_json(), elapsed_ms: elapsed_ms() };
        (Some(progress), report.is_finished())
    }

    fn play(&mut self, run: usize) -> Option<String> {
        self.play(run)
    }

    fn receive(&mut self, played: &str) {
        self.receive(played);
    }

    fn is_waiting(&self) -> bool {
        self.is_waiting()
    }
}
