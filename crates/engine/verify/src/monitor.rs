//! A monitor checks one invariant after every step. Systems declare theirs with
//! `system_api::invariant`, which implements this trait.

use std::hash::Hasher;

use sim::{Event, Sentence, System, World};

use crate::change_set::ChangeSet;
use crate::script::SystemUnderTest;

/// A property that a system guarantees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Property {
    /// Its name in the literature: `Election Safety`.
    pub name: &'static str,
    /// The statement: `At most one leader per term`.
    pub statement: &'static str,
    /// Its source: `Raft figure 3`.
    pub source: &'static str,
    /// What is wrong with a reply that violates it, in a few words: `applied twice`.
    pub reply_flaw: Option<&'static str>,
}

/// Checks one property.
///
/// Invariant: a monitor never changes the world, and its own state is not part of any digest. So a
/// run is the same with and without monitors.
pub trait Monitor<S: System> {
    /// The property that it checks.
    fn property(&self) -> Property;
    /// Checks a step, given its events and the world after it. Returns the evidence of a violation.
    fn observe(&mut self, world: &World<S>, events: &[Event<S::Node>]) -> Option<Sentence>;
    /// The condition under which the property is guaranteed, beyond those of the whole system:
    /// `Clock drift stays within the configured bound`.
    fn assumption(&self) -> Option<&'static str> {
        None
    }
    /// Describes how the run broke that assumption, if this explains the violation that
    /// [`Self::observe`] has just returned. Such a violation is expected: it is not a bug.
    ///
    /// A monitor that reports a violation again at later steps must explain it again, even if the
    /// fault has been healed. Of several violations at once, it reports an unexpected one.
    fn broken_assumption(&self, _: &World<S>) -> Option<String> {
        None
    }
    /// The parts of the system that it reads. It is skipped after a step that changed none of them
    /// according to [`SystemUnderTest::changes`], since it would see the same as before.
    fn depends_on(&self) -> ChangeSet {
        ChangeSet::ALL
    }
    /// Hashes the state that the world does not show. The model checker merges two paths to the same
    /// world only if this is equal too, so state that is left out could hide a violation.
    ///
    /// A copy of a node's state may be left out if only steps of that node use it. The model checker
    /// reuses a result only for the same step, the same hash, and the same state of the nodes read.
    fn hash_state(&self, hasher: &mut dyn Hasher);
    /// A copy, for a checkpoint.
    fn clone_box(&self) -> Box<dyn Monitor<S>>;
}

impl<S: System> Clone for Box<dyn Monitor<S>> {
    fn clone(&self) -> Self {
        self.clone_box()
    }
}

/// The broken assumption behind the violation that this monitor has just reported, if there is one.
pub(crate) fn broken_assumption<S: SystemUnderTest>(
    monitor: &dyn Monitor<S>,
    world: &World<S>,
) -> Option<String> {
    S::broken_assumption(world).or_else(|| monitor.broken_assumption(world))
}
