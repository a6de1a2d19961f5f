//! Counts the faults, coverage goals and stalls of fuzz runs. A stall is *excused* if a broken
//! assumption explains it.

use std::collections::BTreeMap;

use super::fault_kind::FaultKind;
use super::{FuzzParams, FuzzRun, Fuzzer, StallCause};

/// How often each fault, coverage goal and excused stall occurred in one run, by index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counts {
    pub(super) faults: Vec<u64>,
    pub(super) custom_faults: Vec<(&'static str, u64)>,
    pub(super) coverage_goals: Vec<u64>,
    pub(super) stalls: Vec<u64>,
}

impl Counts {
    pub(super) fn new(params: &FuzzParams) -> Self {
        Self {
            faults: vec![0; FaultKind::ALL.len()],
            custom_faults: params.custom_faults.iter().map(|name| (*name, 0)).collect(),
            coverage_goals: vec![0; params.coverage_goals.len()],
            stalls: vec![0; params.stall_causes.len()],
        }
    }
}

/// How often something happened, and in how many runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Count {
    /// The name.
    pub name: &'static str,
    /// The number of occurrences.
    pub times: u64,
    /// The number of runs in which it occurred.
    pub runs: u64,
}

/// The totals of many runs. They do not depend on the order in which outcomes are added.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The number of runs.
    pub runs: u64,
    /// The total number of steps.
    pub steps: u64,
    /// The total duration, in microseconds of simulated time.
    pub duration_us: u64,
    /// The number of runs with an unexpected violation.
    pub failed: u64,
    /// How many runs had an expected violation or an expected stall.
    pub excused: u64,
    /// How many client histories were checked for linearizability.
    pub histories: u64,
    /// For each property, the number of runs that violated it outside its assumptions.
    pub expected: BTreeMap<&'static str, u64>,
    /// The injected faults: the common ones, then the system's custom ones.
    pub faults: Vec<Count>,
    /// The coverage goals.
    pub coverage_goals: Vec<Count>,
    /// The excused stalls, by cause.
    pub stalls: Vec<Count>,
}

impl Report {
    /// An empty report for these coverage goals and stall causes.
    pub fn new(coverage_goals: &[&'static str], stalls: &[StallCause]) -> Self {
        let count = |name| Count { name, ..Count::default() };
        Self {
            faults: FaultKind::ALL.iter().map(|kind| count(kind.name())).collect(),
            coverage_goals: coverage_goals.iter().copied().map(count).collect(),
            stalls: stalls.iter().map(|stall| count(stall.name)).collect(),
            ..Self::default()
        }
    }

    /// Adds the outcome of a run.
    pub fn add(&mut self, outcome: &FuzzRun) {
        self.runs += 1;
        self.steps += outcome.steps;
        self.duration_us += outcome.duration.0;
        self.failed += u64::from(outcome.failure.is_some());
        self.excused += u64::from(!outcome.excuses.is_empty());
        self.histories += u64::from(outcome.checked_operations > 0);
        for excuse in outcome.excuses.iter().filter(|excuse| excuse.stall.is_none()) {
            *self.expected.entry(excuse.invariant).or_default() += 1;
        }
        let Counts { faults, custom_faults, coverage_goals, stalls } = &outcome.counts;
        if self.faults.len() == faults.len() {
            self.faults
                .extend(custom_faults.iter().map(|(name, _)| Count { name, ..Count::default() }));
        }
        add(&mut self.faults, faults.iter().chain(custom_faults.iter().map(|(_, times)| times)));
        add(&mut self.coverage_goals, coverage_goals);
        add(&mut self.stalls, stalls);
    }

    /// The faults and coverage goals that never occurred. Administrative commands are omitted for a
    /// system that has none.
    pub fn missing(&self, fuzzer: &Fuzzer) -> Vec<&'static str> {
        let is_unsupported = |kind: &FaultKind| {
            !fuzzer.has_admin_commands
                && matches!(kind, FaultKind::AdminCommand | FaultKind::ConflictingCommands)
        };
        let faults =
            FaultKind::ALL.iter().zip(&self.faults).filter(|(kind, _)| !is_unsupported(kind));
        let custom = &self.faults[FaultKind::ALL.len()..];
        let all = faults.map(|(_, count)| count).chain(custom).chain(&self.coverage_goals);
        all.filter(|count| count.times == 0).map(|count| count.name).collect()
    }
}

fn add<'a>(counts: &mut [Count], times: impl IntoIterator<Item = &'a u64>) {
    for (count, times) in counts.iter_mut().zip(times) {
        count.times += times;
        count.runs += u64::from(*times > 0);
    }
}
