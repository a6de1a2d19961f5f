//! What the invariants share: a checker as a monitor, and the committed store.

use std::hash::{Hash, Hasher};

use etcd::Applied;
use mvcc::Store;
use raft::Index;
use sim::{Event, World};
use system_api::{Cluster, Node};
use verify::{Monitor, Property};

/// A violation.
#[derive(Clone, Debug)]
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
    /// The condition under which it is guaranteed. A [`Finding`] names a breach as its cause.
    const ASSUMPTION: Option<&'static str> = None;

    /// Takes in the events of a step, and reports the violations among them.
    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>], found: &mut Vec<Finding>);
}

/// A checker, with its finding in the last step.
#[derive(Clone)]
struct Checked<C> {
    property: Property,
    check: C,
    finding: Option<Finding>,
}

/// The monitor of an invariant, by its name, its statement and its source.
pub(super) fn monitor<C: Check>(
    name: &'static str,
    words: &'static str,
    source: &'static str,
) -> Box<dyn Monitor<Cluster>> {
    let property = Property { name, words, source };
    Box::new(Checked { property, check: C::default(), finding: None })
}

impl<C: Check> Monitor<Cluster> for Checked<C> {
    fn property(&self) -> Property {
        self.property
    }

    fn assumption(&self) -> Option<&'static str> {
        C::ASSUMPTION
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let mut found = Vec::new();
        self.check.observe(world, events, &mut found);
        self.finding = found.into_iter().min_by_key(|finding| finding.cause.is_some());
        Some(self.finding.as_ref()?.text.clone())
    }

    fn broken_assumption(&self, _: &World<Cluster>) -> Option<String> {
        self.finding.as_ref()?.cause.clone()
    }

    fn remember(&self, mut into: &mut dyn Hasher) {
        self.check.hash(&mut into);
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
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
