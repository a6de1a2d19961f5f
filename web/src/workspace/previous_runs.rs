//! The runs that others have replaced.

use playback::OpensAt;
use run_format::SavedRun;

use crate::pane::run::{Origin, Run};

/// How many replaced runs "Reopen the previous run" can return to.
const PREVIOUS_RUNS_MAX: usize = 20;

/// The replaced runs, newest last.
#[derive(Default)]
pub(crate) struct PreviousRuns(Vec<(SavedRun, Origin)>);

impl PreviousRuns {
    pub(super) fn remember(&mut self, run: &Run) {
        if self.0.len() == PREVIOUS_RUNS_MAX {
            self.0.remove(0);
        }
        let origin = if run.origin == Origin::Playground { run.origin } else { Origin::Page };
        self.0.push((run.save(OpensAt::Playhead), origin));
    }

    pub(super) fn pop(&mut self) -> Option<(SavedRun, Origin)> {
        self.0.pop()
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_newest_runs() {
        let mut previous = PreviousRuns::default();
        for seed in 0..=20 {
            let saved = SavedRun { seed, ..SavedRun::new("raft") };
            previous.remember(&Run::open(saved, Origin::Page).unwrap());
        }
        let seeds = std::iter::from_fn(|| previous.pop()).map(|(run, _)| run.seed);
        assert!(seeds.eq((1..=20).rev()));
    }
}
