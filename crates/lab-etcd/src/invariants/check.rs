//! What the invariants share: a checker as a monitor, and the committed store.

use std::hash::Hash;

use etcd::Applied;
use lab::kit::{self, Cluster, Invariant, Memory, Node};
use mvcc::Store;
use raft::Index;
use sim::{Event, World};

/// A violation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Finding {
    text: String,
    /// The broken assumption that explains it.
    cause: Option<String>,
}

impl Finding {
    pub(super) const fn new(text: String) -> Self {
        Self { text, cause: None }
    }

    pub(super) fn because(self, cause: Option<String>) -> Self {
        Self { cause, ..self }
    }
}

/// Checks one invariant, step by step.
pub(super) trait Check: Clone + Default + Hash + 'static {
    /// Takes in the events of a step, and reports the violations among them.
    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>], found: &mut Vec<Finding>);
}

/// A checker with its finding in the last step.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Checked<C> {
    check: C,
    finding: Option<Finding>,
}

impl<C: Check> Memory for Checked<C> {
    fn take_in(&mut self, world: &World<Cluster>, events: &[Event<Node>]) {
        let mut found = Vec::new();
        self.check.observe(world, events, &mut found);
        self.finding = found.into_iter().min_by_key(|finding| finding.cause.is_some());
    }
}

/// An invariant without assumptions of its own.
pub(super) const fn invariant<C: Check>(
    name: &'static str,
    words: &'static str,
    source: &'static str,
) -> Invariant<Checked<C>> {
    kit::invariant(|_, it| Some(it.finding.as_ref()?.text.clone()), name, words, source)
}

/// The broken assumption behind the finding, for [`Invariant::assuming`].
pub(super) fn cause<C>(_: &World<Cluster>, checked: &Checked<C>) -> Option<String> {
    checked.finding.as_ref()?.cause.clone()
}

/// The store after the last entry that any member has applied.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Committed {
    index: Index,
    pub(super) store: Store,
}

impl Committed {
    /// Takes in an applied entry. If it is new, returns the events that it caused.
    pub(super) fn follow<'a>(&mut self, applied: &'a Applied) -> Option<&'a [mvcc::Event]> {
        if applied.index <= self.index {
            return None;
        }
        let (before, store) = (self.store.revision(), &applied.store);
        (self.index, self.store) = (applied.index, store.clone());
        Some(if before < store.revision() { store.events_at(store.revision()) } else { &[] })
    }
}
