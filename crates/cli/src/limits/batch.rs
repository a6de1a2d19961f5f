//! Executes many runs on a thread pool, and returns the results in order.

use std::num::NonZero;
use std::ops::{ControlFlow, Range};
use std::thread;

use catalog::batch::{Batch, Measurements};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use crate::limits::{code_time, threads};
use crate::output::progress::Progress;

/// Runs per thread between two progress reports. Larger chunks keep the threads busier, but waste
/// more work after an early exit.
const CHUNK: usize = 32;

/// The option `--jobs`.
#[derive(Clone, Copy, Default, clap::Args)]
pub(crate) struct Jobs {
    /// Number of threads, which does not affect the results [default: one per CPU]
    #[arg(long, value_name = "NUMBER", value_parser = read_jobs)]
    jobs: Option<usize>,
}

impl Jobs {
    /// The threads, each with enough stack for the JavaScript engine.
    pub(crate) fn pool(self) -> rayon::ThreadPool {
        let cpus = thread::available_parallelism().map_or(1, NonZero::get);
        // With 0, rayon chooses the number.
        let threads = match (self.jobs, threads::threads_max()) {
            (None, max) if cpus <= max => 0,
            (jobs, max) => jobs.unwrap_or(cpus).min(max),
        };
        let pool = || rayon::ThreadPoolBuilder::new().num_threads(threads);
        threads::start_threads(|bytes| pool().stack_size(bytes).build())
    }

    /// Passes the result for each index to `consume`, until that breaks.
    pub(crate) fn for_each<T: Send, B>(
        self,
        indices: Range<u64>,
        play: impl Fn(u64) -> T + Sync,
        mut consume: impl FnMut(T) -> ControlFlow<B>,
    ) -> ControlFlow<B> {
        let pool = self.pool();
        let size = CHUNK * pool.current_num_threads();
        for start in indices.clone().step_by(size) {
            let chunk = start..indices.end.min(start.saturating_add(size as u64));
            let results: Vec<T> = pool.install(|| chunk.into_par_iter().map(&play).collect());
            results.into_iter().try_for_each(&mut consume)?;
        }
        ControlFlow::Continue(())
    }

    /// The outcomes of all runs of a batch, with their indices.
    pub(crate) fn play(self, batch: &dyn Batch) -> Vec<(usize, Measurements)> {
        self.play_all(batch.runs(), |index| batch.play(index))
    }

    /// Plays this many runs with a progress report, and returns each outcome with its index.
    pub(crate) fn play_all<T: Send>(
        self,
        runs: usize,
        play: impl Fn(usize) -> T + Sync,
    ) -> Vec<(usize, T)> {
        let runs = runs as u64;
        code_time::plan_runs(runs);
        let (mut progress, mut outcomes) = (Progress::new(Some(runs)), Vec::new());
        let play = |index| play(usize::try_from(index).expect("a run index fits in usize"));
        let ControlFlow::<std::convert::Infallible>::Continue(()) =
            self.for_each(0..runs, play, |outcome| {
                outcomes.push((outcomes.len(), outcome));
                progress.set(outcomes.len() as u64, format!("{} of {runs} runs", outcomes.len()));
                ControlFlow::Continue(())
            });
        outcomes
    }
}

fn read_jobs(text: &str) -> Result<usize, &'static str> {
    let jobs = text.parse().ok().filter(|jobs| (1..=256).contains(jobs));
    jobs.ok_or("enter a whole number from 1 to 256")
}
