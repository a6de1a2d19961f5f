//! Sequential specifications: the effects of operations that happen one after another. Histories
//! are checked against them (Herlihy and Wing 1990, §2.2).

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::history::{Operation, Value};

/// The kind of object that a history is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Model {
    /// Registers with read, write and compare-and-set, initially null.
    Register,
    /// A key-value store whose keys are initially null. Writing null deletes a key.
    Kv,
    /// Locks, initially free. As in Jepsen's `mutex`, a lock does not know its holder: any process
    /// may release it.
    Mutex,
}

/// An interned value, so that states are cheap to compare and copy; 0 is null.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ValueId(u32);

/// The precondition and the effect of an operation. The precondition of a read is the value that it
/// read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Effect {
    Read(ValueId),
    Write(ValueId),
    CompareAndSet { from: ValueId, to: ValueId },
    Append(ValueId),
    Acquire,
    Release,
}

/// The interned values of one key.
#[derive(Debug, Default)]
pub(super) struct Values {
    all: Vec<Value>,
    ids: BTreeMap<Value, ValueId>,
    joined: BTreeMap<(ValueId, ValueId), ValueId>,
    /// Whether an operation appends to the key, which then holds only strings.
    has_appends: bool,
    /// The values that were read or expected.
    observed: BTreeSet<ValueId>,
    /// Caches for each value whether it is a prefix of one that was read or expected.
    may_be_observed: BTreeMap<ValueId, bool>,
}

impl Model {
    /// Every model.
    pub const ALL: [Self; 3] = [Self::Register, Self::Kv, Self::Mutex];

    /// The name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::Kv => "kv",
            Self::Mutex => "mutex",
        }
    }

    /// The name of an operation; `None` if the model does not support it.
    pub const fn operation_name(self, operation: &Operation) -> Option<&'static str> {
        match (self, operation) {
            (Self::Register, Operation::Read) => Some("read"),
            (Self::Register, Operation::Write(_)) => Some("write"),
            (Self::Kv, Operation::Read) => Some("get"),
            (Self::Kv, Operation::Write(_)) => Some("put"),
            (Self::Register | Self::Kv, Operation::CompareAndSet { .. }) => Some("cas"),
            (Self::Kv, Operation::Append(_)) => Some("append"),
            (Self::Mutex, Operation::Acquire) => Some("acquire"),
            (Self::Mutex, Operation::Release) => Some("release"),
            _ => None,
        }
    }
}

impl fmt::Display for Model {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl Effect {
    pub(super) fn is_read_only(self) -> bool {
        match self {
            Self::Read(_) => true,
            Self::CompareAndSet { from, to } => from == to,
            Self::Write(_) | Self::Append(_) | Self::Acquire | Self::Release => false,
        }
    }

    /// Whether the previous value is irrelevant.
    pub(super) const fn overwrites(self) -> bool {
        matches!(self, Self::Write(_))
    }

    /// The value that the operation requires, if any.
    pub(super) const fn precondition(self) -> Option<ValueId> {
        match self {
            Self::Read(value) => Some(value),
            Self::CompareAndSet { from, .. } => Some(from),
            Self::Acquire => Some(Values::INITIAL),
            Self::Release => Some(Values::HELD),
            Self::Write(_) | Self::Append(_) => None,
        }
    }

    /// The resulting value; `None` if it depends on the previous value.
    pub(super) const fn result(self) -> Option<ValueId> {
        match self {
            Self::Read(value) | Self::Write(value) => Some(value),
            Self::CompareAndSet { to, .. } => Some(to),
            Self::Acquire => Some(Values::HELD),
            Self::Release => Some(Values::INITIAL),
            Self::Append(_) => None,
        }
    }
}

impl Values {
    pub(super) const INITIAL: ValueId = ValueId(0);
    /// A lock that is held; one that is free is [`Self::INITIAL`].
    const HELD: ValueId = ValueId(1);

    pub(super) fn of<'a>(mut operations: impl Iterator<Item = &'a Operation>) -> Self {
        let has_appends = operations.any(|operation| matches!(operation, Operation::Append(_)));
        let ids = BTreeMap::from([(Value::Null, Self::INITIAL)]);
        Self { all: vec![Value::Null], ids, has_appends, ..Self::default() }
    }

    /// The effect of an operation; `None` for a read with an unknown result.
    pub(super) fn effect(&mut self, operation: &Operation, read: Option<&Value>) -> Option<Effect> {
        Some(match operation {
            Operation::Read => {
                let value = self.intern(read?);
                self.observed.insert(value);
                Effect::Read(value)
            }
            Operation::Write(value) => Effect::Write(self.intern(value)),
            Operation::CompareAndSet { from, to } => {
                let from = self.intern(from);
                self.observed.insert(from);
                Effect::CompareAndSet { from, to: self.intern(to) }
            }
            Operation::Append(value) => Effect::Append(self.intern(value)),
            Operation::Acquire => Effect::Acquire,
            Operation::Release => Effect::Release,
        })
    }

    /// The value after this effect; `None` if it was not possible.
    pub(super) fn apply(&mut self, state: ValueId, effect: Effect) -> Option<ValueId> {
        if effect.precondition().is_some_and(|needed| needed != state) {
            return None;
        }
        match effect {
            Effect::Append(value) => Some(self.join(state, value)),
            Effect::Read(_)
            | Effect::Write(_)
            | Effect::CompareAndSet { .. }
            | Effect::Acquire
            | Effect::Release => effect.result(),
        }
    }

    /// Whether this value is a prefix of one that was read or expected. Always true for keys
    /// without appends.
    pub(super) fn may_be_observed(&mut self, state: ValueId) -> bool {
        if !self.has_appends {
            return true;
        }
        if let Some(cached) = self.may_be_observed.get(&state) {
            return *cached;
        }
        let text = |state: ValueId| self.all[state.0 as usize].text();
        let is_observed =
            self.observed.iter().any(|observed| text(*observed).starts_with(text(state)));
        self.may_be_observed.insert(state, is_observed);
        is_observed
    }

    fn intern(&mut self, value: &Value) -> ValueId {
        let value = match value {
            Value::Number(text) if self.has_appends => Value::Text(text.clone()),
            Value::Null | Value::Number(_) | Value::Text(_) => value.clone(),
        };
        if let Some(cached) = self.ids.get(&value) {
            return *cached;
        }
        let new = ValueId(u32::try_from(self.all.len()).expect("fewer than 2^32 values"));
        self.all.push(value.clone());
        self.ids.insert(value, new);
        new
    }

    fn join(&mut self, state: ValueId, value: ValueId) -> ValueId {
        if let Some(cached) = self.joined.get(&(state, value)) {
            return *cached;
        }
        let text = |state: ValueId| self.all[state.0 as usize].text();
        let text = format!("{}{}", text(state), text(value));
        let joined = self.intern(&Value::Text(text));
        self.joined.insert((state, value), joined);
        joined
    }
}
