//! Runs a batch incrementally in the page's worker, `web/shell/search.js`. Responses are
//! tab-separated text, as for a model check.

use crate::batch::{Batch, Outcome};
use crate::experiment::Experiment;
use crate::seeds::Seeds;

/// A batch in progress.
#[expect(missing_debug_implementations, reason = "the batch is behind a trait")]
pub struct Slices {
    batch: Box<dyn Batch>,
    next: usize,
}

/// The cost of one run in the worker's units. Its first slice has this size.
const EFFORT: u32 = 500;

impl Slices {
    /// Begins an experiment; see [`Experiment::read`] for the request.
    pub fn experiment(request: &str) -> Result<Self, String> {
        Ok(Self { batch: Box::new(Experiment::read(request)?), next: 0 })
    }

    /// Begins to play runs with many seeds; see [`Seeds::request`].
    pub fn seeds(request: &str) -> Result<Self, String> {
        Ok(Self { batch: Box::new(Seeds::read(request)?), next: 0 })
    }

    /// Plays one run, or several if the effort is large. The response has the fields of a model
    /// check: the finished runs, the total, two empty fields, `complete` at the end, and the new
    /// outcomes, which [`outcomes`] parses.
    pub fn advance(&mut self, effort: u32) -> String {
        let runs = usize::try_from(effort / EFFORT).unwrap_or(1).max(1);
        let last = (self.next + runs).min(self.batch.runs());
        let line = |index| {
            let values = self.batch.play(index).into_iter();
            let values = values.map(|value| value.map_or("-".to_owned(), |it| it.to_string()));
            format!("{index} {}", values.collect::<Vec<_>>().join(" "))
        };
        let lines: Vec<String> = (self.next..last).map(line).collect();
        self.next = last;
        let all = self.batch.runs();
        let end = if last == all { "complete" } else { "" };
        format!("{last}\t{all}\t\t\t{end}\t{}", lines.join("\n"))
    }
}

/// Parses the outcomes in a response of [`Slices::advance`], with the indices of their runs.
pub fn outcomes(lines: &str) -> Vec<(usize, Outcome)> {
    let outcome = |line: &str| {
        let (index, values) = line.split_once(' ')?;
        Some((index.parse().ok()?, values.split(' ').map(|value| value.parse().ok()).collect()))
    };
    lines.lines().filter_map(outcome).collect()
}
