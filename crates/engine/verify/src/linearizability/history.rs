//! A history: the operations that processes invoked, and their results, in real-time order (Herlihy
//! and Wing 1990, §2). The results have the same meaning as in Jepsen.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::Model;

/// A sequential process. After an operation that completed as [`Completion::Info`] it invokes no more,
/// and its client continues as another process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Process(pub u64);

/// A value in a history.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    /// No value: the initial state of a register.
    Null,
    /// A number, as it is written in JSON.
    Number(String),
    /// A string.
    Text(String),
}

/// The name of a register, an entry or a lock.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub Value);

/// An operation of a process.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Operation {
    /// Reads the value.
    Read,
    /// Sets the value.
    Write(Value),
    /// Sets the value if it is the expected one.
    CompareAndSet {
        /// The expected value.
        from: Value,
        /// The new value.
        to: Value,
    },
    /// Appends a string to the value.
    Append(Value),
    /// Takes the lock.
    Acquire,
    /// Releases the lock.
    Release,
}

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Completion {
    /// The operation took effect. A read carries the value that it returned.
    Ok(Option<Value>),
    /// The operation did not take effect, and never will.
    Fail,
    /// The outcome is unknown: the operation may have taken effect, or may do so later, or never.
    Info,
}

/// A position in the order of all invocations and completions, starting at 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position(pub u32);

/// The index of an operation in its history, in order of invocation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CallId(pub u32);

/// One operation of a process, from its invocation to its completion.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Call {
    /// The invoking process.
    pub process: Process,
    /// The key that the operation accesses.
    pub key: Key,
    /// The operation.
    pub operation: Operation,
    /// The position of the invocation.
    pub invoked: Position,
    /// The position and the result of the completion. `None` if the operation is still open, which
    /// is equivalent to [`Completion::Info`].
    pub completion: Option<(Position, Completion)>,
}

/// Why an event cannot be appended to a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidEvent {
    /// The model has no such operation.
    #[error("invokes an operation that the {0} model does not have")]
    UnsupportedOperation(Model),
    /// The process already has an open operation.
    #[error("invokes an operation before its previous one has completed")]
    Busy,
    /// The last operation of the process completed as [`Completion::Info`].
    #[error("continues after an `info` completion; use a new process for later operations")]
    Crashed,
    /// The process has no open operation.
    #[error("completes an operation that it did not invoke")]
    NotInvoked,
    /// A read took effect, but has no value.
    #[error("completes a read without a value")]
    ReadWithoutValue,
}

/// All invocations and completions of operations, in real-time order.
///
/// Invariant: each process has at most one open operation, and the model supports every operation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct History {
    model: Model,
    calls: Vec<Call>,
    /// The operation of each invocation and each completion.
    events: Vec<CallId>,
    open: BTreeMap<Process, CallId>,
    crashed: BTreeSet<Process>,
}

impl History {
    /// An empty history.
    pub const fn new(model: Model) -> Self {
        Self {
            model,
            calls: Vec::new(),
            events: Vec::new(),
            open: BTreeMap::new(),
            crashed: BTreeSet::new(),
        }
    }

    /// Records the invocation of an operation.
    pub fn invoke(
        &mut self,
        process: Process,
        key: Key,
        operation: Operation,
    ) -> Result<CallId, InvalidEvent> {
        if self.model.operation_name(&operation).is_none() {
            return Err(InvalidEvent::UnsupportedOperation(self.model));
        }
        if self.crashed.contains(&process) {
            return Err(InvalidEvent::Crashed);
        }
        if self.open.contains_key(&process) {
            return Err(InvalidEvent::Busy);
        }
        let id = CallId(u32::try_from(self.calls.len()).expect("fewer than 2^32 operations"));
        let invoked = self.next_position();
        self.calls.push(Call { process, key, operation, invoked, completion: None });
        self.events.push(id);
        self.open.insert(process, id);
        Ok(id)
    }

    /// Records the completion of a process's open operation.
    pub fn complete(
        &mut self,
        process: Process,
        completion: Completion,
    ) -> Result<CallId, InvalidEvent> {
        if self.crashed.contains(&process) {
            return Err(InvalidEvent::Crashed);
        }
        let id = *self.open.get(&process).ok_or(InvalidEvent::NotInvoked)?;
        let position = self.next_position();
        let call = &mut self.calls[id.0 as usize];
        if call.operation == Operation::Read && completion == Completion::Ok(None) {
            return Err(InvalidEvent::ReadWithoutValue);
        }
        if completion == Completion::Info {
            self.crashed.insert(process);
        }
        call.completion = Some((position, completion));
        self.events.push(id);
        self.open.remove(&process);
        Ok(id)
    }

    /// The model, which defines the possible operations and their effects.
    pub const fn model(&self) -> Model {
        self.model
    }

    /// Every operation, in order of invocation.
    pub fn calls(&self) -> &[Call] {
        &self.calls
    }

    /// The operation with this ID.
    pub fn call(&self, id: CallId) -> &Call {
        &self.calls[id.0 as usize]
    }

    /// Describes an operation, with the value that it read or wrote: `get "x" returned 7`.
    pub fn describe(&self, id: CallId) -> String {
        let call = self.call(id);
        let name = self.model.operation_name(&call.operation).expect("`invoke` checked the model");
        let key = match &call.key.0 {
            Value::Null => String::new(),
            key @ (Value::Number(_) | Value::Text(_)) => format!(" {key}"),
        };
        let value = match (&call.operation, &call.completion) {
            (Operation::Read, Some((_, Completion::Ok(Some(read))))) => format!(" returned {read}"),
            (Operation::Read | Operation::Acquire | Operation::Release, _) => String::new(),
            (Operation::Write(value) | Operation::Append(value), _) => format!(" {value}"),
            (Operation::CompareAndSet { from, to }, _) => format!(" {from} {to}"),
        };
        format!("{name}{key}{value}")
    }

    /// The open operation of a process.
    pub fn open(&self, process: Process) -> Option<&Call> {
        self.open.get(&process).map(|id| self.call(*id))
    }

    /// All invocations and completions, in order: each with its operation, and a completion also
    /// with its result.
    pub fn events(&self) -> impl Iterator<Item = (&Call, Option<&Completion>)> {
        (0..).map(Position).zip(&self.events).map(|(position, id)| {
            let call = self.call(*id);
            let end = call.completion.as_ref().filter(|(end, _)| *end == position);
            (call, end.map(|(_, completion)| completion))
        })
    }

    fn next_position(&self) -> Position {
        Position(u32::try_from(self.events.len()).expect("fewer than 2^32 events"))
    }
}

impl Value {
    /// The text without quotes; empty for null.
    pub fn text(&self) -> &str {
        match self {
            Self::Null => "",
            Self::Number(text) | Self::Text(text) => text,
        }
    }
}

impl From<i64> for Value {
    fn from(number: i64) -> Self {
        Self::Number(number.to_string())
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => f.write_str("null"),
            Self::Number(text) => f.write_str(text),
            Self::Text(text) => write!(f, "{text:?}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: Key = Key(Value::Null);
    const P: Process = Process(1);

    #[test]
    fn rejects_invalid_events() {
        let mut history = History::new(Model::Register);
        assert_eq!(history.complete(P, Completion::Fail), Err(InvalidEvent::NotInvoked));
        assert!(history.invoke(P, KEY, Operation::Read).is_ok());
        assert_eq!(history.invoke(P, KEY, Operation::Read), Err(InvalidEvent::Busy));
        assert_eq!(history.complete(P, Completion::Ok(None)), Err(InvalidEvent::ReadWithoutValue));
        assert!(history.complete(P, Completion::Info).is_ok());
        assert_eq!(history.invoke(P, KEY, Operation::Read), Err(InvalidEvent::Crashed));
        assert_eq!(history.complete(P, Completion::Fail), Err(InvalidEvent::Crashed));
        let locks = Err(InvalidEvent::UnsupportedOperation(Model::Register));
        assert_eq!(history.invoke(Process(2), KEY, Operation::Acquire), locks);
        let counts = (history.calls().len(), history.events().count());
        assert_eq!(counts, (1, 2), "rejected events are not recorded");
    }

    #[test]
    fn iterates_events_in_order() {
        let mut history = History::new(Model::Register);
        history.invoke(P, KEY, Operation::Write(Value::from(1))).unwrap();
        history.invoke(Process(2), KEY, Operation::Read).unwrap();
        history.complete(P, Completion::Ok(None)).unwrap();
        let events: Vec<_> =
            history.events().map(|(it, end)| (it.process.0, end.cloned())).collect();
        assert_eq!(events, [(1, None), (2, None), (1, Some(Completion::Ok(None)))]);
    }
}
