//! How a system declares its invariants: a name, a statement, a source, and a function that checks
//! each step.

use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use sim::{Event, Sentence, World};
use verify::{ChangeSet, Monitor, Property};

use crate::{Cluster, Node};

/// A safety property that is checked after every step. [`invariant`] declares one.
pub type Invariant = Box<dyn Monitor<Cluster>>;

/// The events of one step.
pub type Events = [Event<Node>];

/// Declares an invariant by its name in the literature, its statement and its source.
pub const fn invariant(
    name: &'static str,
    statement: &'static str,
    source: &'static str,
) -> InvariantBuilder {
    let property = Property { name, statement, source, reply_flaw: None };
    InvariantBuilder { property, assumption: None, depends_on: ChangeSet::ALL }
}

/// An invariant that still needs its check.
///
/// A check returns the violations in a step, as an `Option` or a `Vec` of [`Sentence`]s or
/// [`Finding`]s. The first unexpected one is reported, or else the first expected one.
#[derive(Clone, Copy, Debug)]
#[must_use]
pub struct InvariantBuilder {
    property: Property,
    assumption: Option<&'static str>,
    depends_on: ChangeSet,
}

impl InvariantBuilder {
    /// Makes the guarantee conditional. See [`Finding::because`].
    pub const fn assuming(self, assumption: &'static str) -> Self {
        Self { assumption: Some(assumption), ..self }
    }

    /// Gives the words that follow a client's result in the picture, if that reply is the violation.
    pub const fn with_reply_flaw(self, flaw: &'static str) -> Self {
        Self { property: Property { reply_flaw: Some(flaw), ..self.property }, ..self }
    }

    /// Skips the check after steps that change none of these parts. See [`Monitor::depends_on`].
    pub const fn depends_on(self, parts: ChangeSet) -> Self {
        Self { depends_on: parts, ..self }
    }

    /// Checks each step on its own.
    pub fn stateless<R: IntoIterator<Item: Into<Finding>>>(
        self,
        check: impl Fn(&World<Cluster>, &Events) -> R + Copy + 'static,
    ) -> Invariant {
        self.stateful((), move |(), world, events| check(world, events))
    }

    /// Checks each step against a state that the check updates.
    ///
    /// Every checkpoint clones the state, so large parts belong behind an `Rc`. The model checker
    /// hashes it, and merges two worlds only if their states are equal too.
    pub fn stateful<S: Clone + Hash + 'static, R: IntoIterator<Item: Into<Finding>>>(
        self,
        state: S,
        check: impl Fn(&mut S, &World<Cluster>, &Events) -> R + Copy + 'static,
    ) -> Invariant {
        let check = move |state: &mut S, world: &World<Cluster>, events: &Events| {
            let findings = check(state, world, events).into_iter().map(Into::<Finding>::into);
            findings.min_by_key(|finding| finding.broken_assumption.is_some())
        };
        Box::new(Checker { declaration: Rc::new(self), state, check, broken_assumption: None })
    }
}

/// A violation that a check has found.
#[derive(Clone, Debug, Hash)]
pub struct Finding {
    evidence: Sentence,
    broken_assumption: Option<String>,
}

impl Finding {
    /// A violation that only a bug explains.
    pub const fn new(evidence: Sentence) -> Self {
        Self { evidence, broken_assumption: None }
    }

    /// Marks the violation as expected if a broken assumption explains it. See
    /// [`Monitor::broken_assumption`].
    #[must_use]
    pub fn because(self, broken_assumption: Option<String>) -> Self {
        Self { broken_assumption, ..self }
    }
}

impl From<Sentence> for Finding {
    fn from(evidence: Sentence) -> Self {
        Self::new(evidence)
    }
}

/// A part of an invariant's state that the model checker ignores. It must follow from the world or
/// from the rest of the state, or else a model check could miss a violation.
#[derive(Clone, Copy, Debug, Default)]
pub struct Unhashed<T>(pub T);

impl<T> Hash for Unhashed<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl<T> Deref for Unhashed<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Unhashed<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}

#[derive(Clone)]
struct Checker<S, F> {
    declaration: Rc<InvariantBuilder>,
    state: S,
    check: F,
    /// The cause of the latest violation.
    broken_assumption: Option<String>,
}

impl<S, F> Monitor<Cluster> for Checker<S, F>
where
    S: Clone + Hash + 'static,
    F: Fn(&mut S, &World<Cluster>, &Events) -> Option<Finding> + Copy + 'static,
{
    fn property(&self) -> Property {
        self.declaration.property
    }

    fn observe(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let finding = (self.check)(&mut self.state, world, events)?;
        self.broken_assumption = finding.broken_assumption;
        Some(finding.evidence)
    }

    fn assumption(&self) -> Option<&'static str> {
        self.declaration.assumption
    }

    fn broken_assumption(&self, _: &World<Cluster>) -> Option<String> {
        self.broken_assumption.clone()
    }

    fn depends_on(&self) -> ChangeSet {
        self.declaration.depends_on
    }

    fn hash_state(&self, mut hasher: &mut dyn Hasher) {
        self.state.hash(&mut hasher);
    }

    fn clone_box(&self) -> Invariant {
        Box::new(self.clone())
    }
}
