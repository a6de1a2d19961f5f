//! Counts coverage goals.

use std::collections::BTreeMap;

use sim::{Choice, Event, Fault, World};
use synod_raft_model::coverage::{CoverageGoal, CoverageTracker, observe_before};
use system_api::{Cluster, Node};

/// How often each coverage goal was reached, in one run or in several.
#[derive(Debug, Default)]
pub(crate) struct CoverageCounts {
    counts: BTreeMap<&'static str, u64>,
    steps: u64,
    tracker: CoverageTracker,
}

impl CoverageCounts {
    /// Counts steps.
    pub(crate) fn steps(&mut self, steps: u64) {
        self.steps += steps;
    }

    /// Adds the counts of another run.
    pub(crate) fn add(&mut self, other: Self) {
        self.steps += other.steps;
        for (goal, count) in other.counts {
            *self.counts.entry(goal).or_default() += count;
        }
    }

    /// Prints the counts, and asserts that each of these goals was reached.
    pub(crate) fn assert_reached(&self, wanted: &[CoverageGoal]) {
        eprintln!("{} steps: {:?}", self.steps, self.counts);
        for goal in wanted {
            assert!(self.counts.contains_key(goal.name()), "goal not reached: {}", goal.name());
        }
    }

    /// Counts the goals that can only be detected before this fault.
    pub(crate) fn before(&mut self, world: &World<Cluster>, fault: &Fault) {
        let counts = &mut self.counts;
        let mut count = |goal: CoverageGoal| *counts.entry(goal.name()).or_default() += 1;
        observe_before(world, &Choice::Fault(Box::new(fault.clone())), &mut count);
    }

    /// Counts the goals that a step has reached.
    pub(crate) fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) {
        let counts = &mut self.counts;
        self.tracker
            .observe(world, events, &mut |goal| *counts.entry(goal.name()).or_default() += 1);
    }
}

/// Prints the seed when a test fails, whatever the reason.
pub(crate) struct Seed(pub(crate) u64);

impl Drop for Seed {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("this was seed {}", self.0);
        }
    }
}
