//! The liveness check: waits for new work while a majority is healthy, and diagnoses a stall.
//! A stall is *excused*, and so not a bug, if a known limitation of the protocol explains it.

use protocol::{Micros, NodeId, NodeSet};
use sim::{Event, World};

use super::{
    Diagnosis, FuzzFailure, FuzzParams, Fuzzable, PROGRESS, StallExcuse, healthy, injector,
};

/// A known cause of a stall.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StallCause {
    /// A short name.
    pub name: &'static str,
    /// The description: a sentence without a full stop.
    pub description: &'static str,
    /// The citation.
    pub source: &'static str,
}

/// The servers that must be healthy, which also decides the time limit for new work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Requirement {
    /// A majority, whatever happens to the others. The limit is ten times the maximum election
    /// timeout.
    Majority,
    /// All servers, except those whose disks are lost. The limit is [`FuzzParams::recovery_limit`].
    All,
}

/// A check that new work completes before a deadline.
pub(super) struct LivenessCheck<S: Fuzzable> {
    requirement: Requirement,
    majority: NodeSet,
    pub(super) deadline: Micros,
    pub(super) has_progressed: bool,
    /// Whether a message from a server outside the majority has reached the majority or a client.
    is_disrupted: bool,
    tracker: S::Tracker,
}

impl<S: Fuzzable> LivenessCheck<S> {
    /// Starts the check now. Returns `None` if too few servers are healthy for the requirement.
    pub(super) fn start(world: &World<S>, requirement: Requirement) -> Option<Self> {
        let params = S::params(world.config());
        let majority = healthy::find(world, max_healthy_delay(&params))?;
        if requirement == Requirement::All
            && !healthy::with_disks(world).without(majority).is_empty()
        {
            return None;
        }
        let deadline = injector::after::<S>(world.now(), time_limit(&params, requirement).0);
        Some(Self {
            requirement,
            majority,
            deadline,
            has_progressed: false,
            is_disrupted: false,
            tracker: S::Tracker::default(),
        })
    }

    pub(super) const fn majority(&self) -> NodeSet {
        self.majority
    }

    pub(super) fn outside(&self, world: &World<S>) -> NodeSet {
        (0..S::servers(world.config())).map(NodeId).collect::<NodeSet>().without(self.majority)
    }

    pub(super) fn observe(&mut self, world: &World<S>, events: &[Event<S::Node>]) {
        self.has_progressed |= S::track_progress(&mut self.tracker, world, self.majority, events);
        if let Some(id) = world.arrived() {
            let outside = self.outside(world);
            self.is_disrupted |= outside.contains(id.from()) && !outside.contains(id.to());
        }
    }

    /// Diagnoses a stall, once the time limit has passed without new work.
    pub(super) fn diagnose(&self, world: &World<S>) -> Diagnosis {
        S::diagnose(&self.tracker, world, self.majority)
    }

    /// The diagnosis of the stall, if it is expected.
    pub(super) fn excuse(&self, world: &World<S>) -> Option<Diagnosis> {
        Some(self.diagnose(world)).filter(|diagnosis| match diagnosis.excuse {
            StallExcuse::Never => false,
            StallExcuse::DisruptiveServer => {
                self.requirement == Requirement::Majority && self.is_disrupted
            }
            StallExcuse::UnhealedFault => self.requirement == Requirement::Majority,
            StallExcuse::Always => true,
        })
    }

    pub(super) fn failure(&self, world: &World<S>) -> FuzzFailure {
        let stall = self.diagnose(world).stall;
        let StallCause { description, source, .. } = S::params(world.config()).stall_causes[stall];
        let state = match self.requirement {
            Requirement::Majority => "A majority is healthy",
            Requirement::All => "All faults are healed",
        };
        let message =
            format!("{state}, but the cluster makes no progress: {description} ({source})");
        let failure = FuzzFailure::new(PROGRESS, message, self.deadline, world.steps());
        FuzzFailure { stall: Some(stall), ..failure }
    }
}

pub(super) const fn time_limit(params: &FuzzParams, requirement: Requirement) -> Micros {
    match requirement {
        Requirement::Majority => Micros(10 * params.election_timeout.max.0),
        Requirement::All => params.recovery_limit,
    }
}

/// The longest message delay between healthy nodes: a tenth of the shortest election timeout, so
/// that the timing requirement holds (Raft §5.6).
pub(super) const fn max_healthy_delay(params: &FuzzParams) -> Micros {
    Micros(params.election_timeout.min.0 / 10)
}
