//! The progress of a batch of runs in a worker: an experiment, or a comparison with many seeds.

use std::rc::Rc;

use catalog::batch::{Batch, Measurements};
use catalog::job::JobProgress;
use yew::{Html, html};

/// A batch and its outcomes so far.
pub(crate) struct BatchProgress<B> {
    pub(crate) batch: Rc<B>,
    /// The index and outcome of each finished run.
    pub(crate) outcomes: Vec<(usize, Measurements)>,
    pub(crate) running: bool,
}

impl<B: Batch> BatchProgress<B> {
    pub(crate) fn new(batch: B) -> Self {
        Self { batch: Rc::new(batch), outcomes: Vec::new(), running: true }
    }

    /// A copy that is no longer running.
    pub(crate) fn stopped(&self) -> Self {
        Self { batch: Rc::clone(&self.batch), outcomes: self.outcomes.clone(), running: false }
    }

    /// A copy with the worker's new outcomes. The error is a message for the user.
    pub(crate) fn updated(&self, update: JobProgress) -> Result<Self, String> {
        let mut next = self.stopped();
        match update {
            JobProgress::Batch(outcomes) => next.outcomes.extend(outcomes),
            JobProgress::Failed(error) => return Err(error),
            JobProgress::ModelCheck(_) | JobProgress::Search(_) | JobProgress::Checks { .. } => {
                unreachable!("the worker of a batch runs no other job")
            }
        }
        Ok(Self { running: next.outcomes.len() < next.batch.runs(), ..next })
    }

    /// A progress bar with a caption.
    pub(crate) fn status(&self) -> Html {
        let (done, total) = (self.outcomes.len(), self.batch.runs());
        let prefix = if !self.running && done < total { "Stopped after " } else { "" };
        html! {
            <>
                <progress
                    max={total.to_string()}
                    value={done.to_string()}
                    aria-label="Completed runs"
                />
                <span class="hint">{ format!("{prefix}{done} of {total} runs") }</span>
            </>
        }
    }
}
