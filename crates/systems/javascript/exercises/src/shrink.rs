//! Shrinks a random run that violates an invariant, one attempt at a time and within a budget.
//!
//! It removes faults with their repairs, many at a time and then singly (delta debugging, Zeller
//! and Hildebrandt 2002), and then the waits between them. An attempt is kept if the same invariant
//! is violated first. The fuzzer's shrinker cannot be paused, and makes too many attempts for code
//! that is interpreted.

use std::collections::VecDeque;
use std::ops::Range;

use run_format::{Intervention, SavedRun};

use crate::Failure;
use crate::player::{Counterexample, Player};

/// How much later than before an attempt may fail.
const SLACK_US: u64 = 300_000;
/// The least that an attempt costs, in steps. One that ends early has still started every node.
const ATTEMPT_STEPS_MIN: u64 = 200;
/// A shorter wait between two commands is left alone.
const WAIT_US_MIN: u64 = 40_000;

/// A change that may keep the violation.
enum Edit {
    /// Removes the faults with these numbers.
    Remove(Range<usize>),
    /// Makes the intervention with this index, and all after it, this much earlier.
    Hasten { from: usize, by_us: u64 },
}

pub(crate) struct Shrinker {
    best: Counterexample,
    /// The edits of `best` that have not been tried.
    edits: VecDeque<Edit>,
    /// The number of steps that attempts may still take. The last attempt may exceed it.
    budget: u64,
}

impl Shrinker {
    pub(crate) fn new(found: Counterexample, budget: u64) -> Self {
        let is_violation = found.failure.invariant.is_some();
        let edits = if is_violation { edits(&found, usize::MAX) } else { VecDeque::new() };
        Self { best: found, edits, budget }
    }

    /// The smallest failure so far.
    pub(crate) const fn best(&self) -> &Failure {
        &self.best.failure
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.edits.is_empty() || self.budget == 0
    }

    /// Tries the next edit.
    pub(crate) fn attempt(&mut self) {
        let Some(edit) = self.edits.pop_front() else { return };
        let (interventions, faults) = edit.apply(&self.best).unzip::<_, _, _, Vec<usize>>();
        let best = &self.best.failure;
        let mut player =
            Player::reopen(SavedRun { interventions, until_us: 0, ..best.run.clone() });
        while player.advance(best.at_us + SLACK_US).is_some() {}
        self.budget = self.budget.saturating_sub(player.world().steps().max(ATTEMPT_STEPS_MIN));

        let size = |it: &Failure| (it.faults, it.steps);
        let is_better = |it: &Counterexample| {
            it.failure.invariant == best.invariant && size(&it.failure) < size(best)
        };
        if let Some(better) = player.counterexample(&faults).filter(is_better) {
            self.best = better;
            self.best.failure.is_shrunk = true;
            let count = if let Edit::Remove(faults) = edit { faults.len() } else { 1 };
            self.edits = edits(&self.best, count);
        }
    }
}

/// The edits to try in order, removing at most `count_max` faults at a time.
fn edits(found: &Counterexample, count_max: usize) -> VecDeque<Edit> {
    let (faults, interventions) = (found.failure.faults, &found.failure.run.interventions);
    let mut edits = VecDeque::new();
    let mut count = faults.min(count_max);
    while 0 < count {
        let starts = (0..faults).step_by(count);
        edits.extend(starts.map(|start| Edit::Remove(start..faults.min(start + count))));
        count = if count == 1 { 0 } else { count.div_ceil(2) };
    }
    let mut previous_us = 0;
    for (from, intervention) in interventions.iter().enumerate() {
        let wait_us = intervention.at_us - previous_us;
        previous_us = intervention.at_us;
        if WAIT_US_MIN <= wait_us {
            let amounts = [wait_us - wait_us / 10, wait_us / 2];
            edits.extend(amounts.map(|by_us| Edit::Hasten { from, by_us }));
        }
    }
    edits
}

impl Edit {
    /// The edited interventions, each with the number of its fault.
    fn apply(&self, found: &Counterexample) -> impl Iterator<Item = (Intervention, usize)> {
        let all = found.failure.run.interventions.iter().cloned().zip(found.faults.iter().copied());
        all.enumerate().filter_map(move |(index, (mut intervention, fault))| {
            match self {
                Self::Remove(faults) if faults.contains(&fault) => return None,
                Self::Hasten { from, by_us } if *from <= index => intervention.at_us -= by_us,
                Self::Remove(_) | Self::Hasten { .. } => {}
            }
            Some((intervention, fault))
        })
    }
}
