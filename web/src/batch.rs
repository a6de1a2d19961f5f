//! The progress of a batch of runs in a worker: an experiment, or a comparison with many seeds.

use std::rc::Rc;

use catalog::batch::{Batch, Outcome};
use catalog::slices::outcomes;
use yew::{Html, html};

/// A batch and its outcomes so far.
pub(crate) struct BatchProgress<B> {
    /// The runs.
    pub(crate) batch: Rc<B>,
    /// What the finished ones gave, with their numbers.
    pub(crate) outcomes: Vec<(usize, Outcome)>,
    /// Is it running?
    pub(crate) running: bool,
}

impl<B: Batch> BatchProgress<B> {
    /// A batch that has just begun.
    pub(crate) fn started(batch: B) -> Self {
        Self { batch: Rc::new(batch), outcomes: Vec::new(), running: true }
    }

    /// The same, ended by the user.
    pub(crate) fn stopped(&self) -> Self {
        Self { batch: Rc::clone(&self.batch), outcomes: self.outcomes.clone(), running: false }
    }

    /// The same after a line of the worker: the rate, then what `catalog::slices::Slices` answers.
    /// The error is a message for the user.
    pub(crate) fn after(&self, line: &str) -> Result<Self, String> {
        let parts: Vec<&str> = line.split('\t').collect();
        let part = |place: usize| parts.get(place).copied().unwrap_or_default();
        if part(5) == "wrong" {
            return Err(part(6).to_owned());
        }
        let mut next = Self { running: part(5).is_empty(), ..self.stopped() };
        next.outcomes.extend(outcomes(part(6)));
        Ok(next)
    }

    /// A progress bar, and the same in words.
    pub(crate) fn status(&self) -> Html {
        let (done, all) = (self.outcomes.len(), self.batch.runs());
        let words = match (self.running, done == all) {
            (false, false) => format!("Stopped after {done} of {all} runs"),
            _ => format!("{done} of {all} runs"),
        };
        html! {
            <>
                <progress max={all.to_string()} value={done.to_string()} aria-label="Completed runs"></progress>
                <span class="hint">{ words }</span>
            </>
        }
    }
}
