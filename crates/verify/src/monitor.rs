//! Monitors: each checks one property after every step, and keeps the state that it needs for that.

use std::hash::Hasher;

use sim::{Event, System, World};

use crate::change_set::ChangeSet;

/// A property that a system guarantees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Property {
    /// Its name in the literature: `Election Safety`.
    pub name: &'static str,
    /// The statement: `At most one leader per term`.
    pub words: &'static str,
    /// Its source: `Raft figure 3`.
    pub source: &'static str,
}

/// Checks one property.
///
/// Invariant: a monitor never changes the world, and its own state is not part of any digest. So a
/// run is the same with and without monitors.
pub trait Monitor<S: System> {
    /// The property that it checks.
    fn property(&self) -> Property;
    /// Checks the world and the events of a step after it. Returns the violation in words, if there
    /// is one.
    fn observe(&mut self, world: &World<S>, events: &[Event<S::Node>]) -> Option<String>;
    /// The parts of the system that it reads. It is skipped after a step that changed none of them
    /// according to [`Subject::changes`], since it would see the same as before.
    ///
    /// [`Subject::changes`]: crate::Subject::changes
    fn looks_at(&self) -> ChangeSet {
        ChangeSet::ALL
    }
    /// Hashes the part of its state that the world does not show. A search takes two paths to the
    /// same world for one only if this is equal too. State that is missing here could hide a
    /// violation. It may leave out a copy of a node's state if it uses that only in steps of this
    /// node: a search does not repeat a check whose step, memory and read machines it has seen.
    fn remember(&self, into: &mut dyn Hasher);
    /// A copy, for a checkpoint.
    fn copy(&self) -> Box<dyn Monitor<S>>;
}

impl<S: System> Clone for Box<dyn Monitor<S>> {
    fn clone(&self) -> Self {
        self.copy()
    }
}
