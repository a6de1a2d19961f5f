//! The inputs that a server has had since its start, each with what the code did in response.
//!
//! Histories form trees. A step owns the one before it, and knows those after it without owning
//! them. So a step stays cached exactly as long as some world or context has got that far, and a
//! world that is behind finds it without running any code.

use std::cell::RefCell;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::{Rc, Weak};

use javascript_wire::{self as wire, Boot, Clocks, Request};
use protocol::{Canonical, Digest, NodeId};

use crate::action::Action;
use crate::config::{Source, node_name};
use crate::json::Json;
use crate::values::Values;

/// Roughly the memory that a step takes without its actions.
const STEP_BYTES: u64 = 200;

/// A history, by its last step. Cloning, comparing and hashing it take constant time.
#[derive(Clone)]
pub(crate) struct History(Rc<Step>);

struct Step {
    previous: Option<History>,
    input: Input,
    actions: Box<[Action]>,
    /// The digest of all inputs so far.
    digest: u64,
    /// The number of steps so far, and the size of their effects.
    count: u64,
    effect_bytes: u64,
    next: RefCell<Vec<WeakHistory>>,
}

/// A history that does not keep its steps cached.
pub(crate) struct WeakHistory(Weak<Step>);

/// The input of a step.
pub(crate) struct Input {
    pub(crate) now: Clocks,
    pub(crate) cause: Cause,
}

/// What makes the code run.
pub(crate) enum Cause {
    Start(Box<Start>),
    Message(NodeId, Json),
    /// A message that [states](crate::Message::src) its sender.
    MessageAs(Rc<str>, Json),
    Timer(Rc<str>),
}

/// What a server starts with.
pub(crate) struct Start {
    pub(crate) source: Rc<Source>,
    pub(crate) servers: u8,
    pub(crate) node: NodeId,
    pub(crate) incarnation: u32,
    pub(crate) disk: Values,
    pub(crate) maelstrom_rules: bool,
}

/// What the code did in one step.
#[derive(Default)]
pub(crate) struct StepOutput {
    pub(crate) actions: Vec<Action>,
    pub(crate) bytes: u64,
}

impl Input {
    /// The digest of a history that ends with this input.
    pub(crate) fn digest_after(&self, previous: Option<&History>) -> u64 {
        let Clocks { monotonic_us, wall_us } = self.now;
        let mut digest = Digest::of([previous.map_or(0, |it| it.0.digest), monotonic_us, wall_us]);
        match &self.cause {
            Cause::Start(start) => {
                let Start { source, servers, node, incarnation, disk, maelstrom_rules } = &**start;
                digest.variant(source.key, &(node, u64::from(*servers), u64::from(*incarnation)));
                digest.word(u64::from(*maelstrom_rules));
                for (key, value) in disk.iter() {
                    digest.text(key);
                    digest.text(&value.to_json());
                }
            }
            Cause::Message(from, body) => (1_u64, from, body).canonical(&mut digest),
            Cause::MessageAs(src, body) => {
                digest.variant(3, body);
                digest.text(src);
            }
            Cause::Timer(name) => {
                digest.word(2);
                digest.text(name);
            }
        }
        digest.value()
    }

    /// The request that gives this input to a context.
    pub(crate) fn request(&self, context: u32, servers: u8) -> Request {
        let input = match &self.cause {
            Cause::Start(start) => {
                return Request::Start { context, now: self.now, boot: start.boot() };
            }
            Cause::Message(from, body) => wire::Input::Message {
                src: node_name(*from, servers),
                body: body.as_str().to_owned(),
            },
            Cause::MessageAs(src, body) => {
                wire::Input::Message { src: src.to_string(), body: body.as_str().to_owned() }
            }
            Cause::Timer(name) => wire::Input::Timer(name.to_string()),
        };
        Request::Step { context, now: self.now, input }
    }
}

impl Start {
    fn boot(&self) -> Boot {
        let Self { source, servers, node, incarnation, disk, maelstrom_rules } = self;
        Boot {
            files: source.files().to_vec(),
            id: node_name(*node, *servers),
            all: (0..*servers).map(|id| node_name(NodeId(id), *servers)).collect(),
            seed: Digest::of([source.seed, node.0.into(), (*incarnation).into()]).value(),
            disk: disk.iter().map(|(key, value)| (key.to_owned(), value.to_json())).collect(),
            maelstrom_rules: *maelstrom_rules,
            parameters: source.parameters.clone(),
        }
    }
}

impl History {
    /// Adds a step to a history, or begins one.
    pub(crate) fn new(previous: Option<&Self>, input: Input, outcome: StepOutput) -> Self {
        let history = Self(Rc::new(Step {
            previous: previous.cloned(),
            digest: input.digest_after(previous),
            input,
            actions: outcome.actions.into(),
            count: previous.map_or(0, |it| it.0.count) + 1,
            effect_bytes: previous.map_or(0, Self::effect_bytes) + outcome.bytes,
            next: RefCell::default(),
        }));
        if let Some(previous) = previous {
            let mut next = previous.0.next.borrow_mut();
            next.retain(WeakHistory::is_cached);
            next.reserve_exact(1);
            next.push(history.downgrade());
        }
        history
    }

    /// The cached history that continues this one, and has this digest.
    pub(crate) fn continuation(&self, digest: u64) -> Option<Self> {
        let next = self.0.next.borrow();
        next.iter().filter_map(WeakHistory::upgrade).find(|it| it.0.digest == digest)
    }

    /// What the code did in the last step.
    pub(crate) fn actions(&self) -> &[Action] {
        &self.0.actions
    }

    /// Its approximate size, which is the same on every platform.
    pub(crate) fn bytes(&self) -> u64 {
        self.0.count * STEP_BYTES + self.0.effect_bytes
    }

    /// The part of its size that the code has caused.
    pub(crate) fn effect_bytes(&self) -> u64 {
        self.0.effect_bytes
    }

    /// All inputs, from the start.
    pub(crate) fn inputs(&self) -> Vec<&Input> {
        let steps = std::iter::successors(Some(self), |it| it.0.previous.as_ref());
        let mut inputs: Vec<&Input> = steps.map(|it| &it.0.input).collect();
        inputs.reverse();
        inputs
    }

    pub(crate) fn downgrade(&self) -> WeakHistory {
        WeakHistory(Rc::downgrade(&self.0))
    }
}

impl WeakHistory {
    pub(crate) fn upgrade(&self) -> Option<History> {
        self.0.upgrade().map(History)
    }

    pub(crate) fn is_cached(&self) -> bool {
        0 < self.0.strong_count()
    }
}

/// Frees the earlier steps in a loop, because a recursion as deep as a history would overflow the
/// stack.
impl Drop for Step {
    fn drop(&mut self) {
        let mut previous = self.previous.take();
        while let Some(mut step) = previous.and_then(|history| Rc::into_inner(history.0)) {
            previous = step.previous.take();
        }
    }
}

impl PartialEq for History {
    fn eq(&self, other: &Self) -> bool {
        self.0.digest == other.0.digest
    }
}

impl Eq for History {}

impl Hash for History {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.digest.hash(hasher);
    }
}

impl fmt::Debug for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "History({:016x})", self.0.digest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tick(monotonic_us: u64) -> Input {
        Input { now: Clocks { monotonic_us, wall_us: 0 }, cause: Cause::Timer("tick".into()) }
    }

    #[test]
    fn step_is_cached_while_a_later_one_lives() {
        let first = History::new(None, tick(0), StepOutput::default());
        let second = History::new(Some(&first), tick(1), StepOutput::default());
        let third = History::new(Some(&second), tick(2), StepOutput::default());
        drop(second);
        let find = |us| first.continuation(tick(us).digest_after(Some(&first)));
        assert!(find(1).is_some() && find(2).is_none());
        drop(third);
        assert!(find(1).is_none());
    }

    #[test]
    fn long_history_is_freed_without_recursion() {
        let mut history = History::new(None, tick(0), StepOutput::default());
        let first = history.downgrade();
        for us in 1..200_000 {
            history = History::new(Some(&history), tick(us), StepOutput::default());
        }
        drop(history);
        assert!(!first.is_cached());
    }
}
