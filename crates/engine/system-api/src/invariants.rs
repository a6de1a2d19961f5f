//! Invariants as values: a property, and a function that looks for a violation.

use std::hash::{Hash, Hasher};

use sim::{Event, World};
use verify::{Monitor, Property};

use crate::{Cluster, Node};

/// The past of a run, as far as the invariants of a system need it.
pub trait Memory: Clone + Default + Hash + 'static {
    /// Takes in the events of a step.
    fn take_in(&mut self, world: &World<Cluster>, events: &[Event<Node>]);
}

impl Memory for () {
    fn take_in(&mut self, _: &World<Cluster>, _: &[Event<Node>]) {}
}

/// Returns the violation in words, if there is one.
type Check<M> = fn(&World<Cluster>, &M) -> Option<String>;

/// A safety property, checked after every step.
#[derive(Debug)]
pub struct Invariant<M> {
    property: Property,
    check: Check<M>,
    begin: fn() -> M,
    assumption: Option<(&'static str, Check<M>)>,
}

/// An invariant by its name in the literature, its statement and its source.
pub const fn invariant<M: Memory>(
    check: Check<M>,
    name: &'static str,
    words: &'static str,
    source: &'static str,
) -> Invariant<M> {
    Invariant {
        property: Property { name, words, source },
        check,
        begin: M::default,
        assumption: None,
    }
}

impl<M> Invariant<M> {
    /// The same, guaranteed only under this assumption. `broken` is called at each violation: see
    /// [`Monitor::broken_assumption`].
    #[must_use]
    pub const fn assuming(self, statement: &'static str, broken: Check<M>) -> Self {
        Self { assumption: Some((statement, broken)), ..self }
    }

    /// The same with a memory that begins like this, so that it keeps only what this invariant needs.
    #[must_use]
    pub const fn with(self, begin: fn() -> M) -> Self {
        Self { begin, ..self }
    }
}

/// Checks one invariant. Each has a memory of its own, because a monitor sees no other one.
struct Watch<M: 'static> {
    invariant: &'static Invariant<M>,
    memory: M,
}

/// A monitor for each of these invariants.
pub fn monitors<M: Memory>(all: &'static [Invariant<M>]) -> Vec<Box<dyn Monitor<Cluster>>> {
    let watch = |invariant| -> Box<dyn Monitor<Cluster>> {
        Box::new(Watch { invariant, memory: (invariant.begin)() })
    };
    all.iter().map(watch).collect()
}

impl<M: Memory> Monitor<Cluster> for Watch<M> {
    fn property(&self) -> Property {
        self.invariant.property
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        self.memory.take_in(world, events);
        (self.invariant.check)(world, &self.memory)
    }

    fn assumption(&self) -> Option<&'static str> {
        self.invariant.assumption.map(|(statement, _)| statement)
    }

    fn broken_assumption(&self, world: &World<Cluster>) -> Option<String> {
        let (_, broken) = self.invariant.assumption?;
        broken(world, &self.memory)
    }

    fn remember(&self, mut into: &mut dyn Hasher) {
        self.memory.hash(&mut into);
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(Self { invariant: self.invariant, memory: self.memory.clone() })
    }
}
