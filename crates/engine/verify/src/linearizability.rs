//! Linearizability checker (Herlihy and Wing 1990). A history is linearizable if each operation can
//! take effect at one instant between its invocation and its completion, so that every response is
//! correct.
//!
//! A history is linearizable if the history of each key is (the same paper, theorem 1), so each key
//! is checked separately. An operation with an unknown result may take effect at any time after its
//! invocation, or never. A failed operation never takes effect.
//!
//! Not covered: operations on several keys at once, and weaker models such as sequential
//! consistency.

use std::collections::{BTreeMap, BTreeSet};

mod generate;
mod history;
mod model;
mod recorder;
mod search;

pub use generate::{HistoryShape, generate};
pub use history::{
    Call, CallId, Completion, History, InvalidEvent, Key, Operation, Position, Process, Value,
};
pub use model::Model;
pub use recorder::{HasHistory, HistoryEvent, HistoryRecorder, Timestamp};

/// The maximum number of states that the checker visits for each key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StateLimit(pub u64);

/// The result of a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Some order of the operations explains every response.
    Linearizable,
    /// No order does. The history became impossible at the completion of this operation; failed
    /// operations do not count. If another key was not decided, that one may have become impossible
    /// earlier.
    NotLinearizable(CallId),
    /// The state limit was reached first. Callers must treat this as a failure.
    Unknown,
}

impl StateLimit {
    /// Enough for every history that is not adversarial. It needs a few hundred megabytes.
    pub const DEFAULT: Self = Self(1_000_000);
}

/// Checks whether a history is linearizable.
pub fn check(history: &History, limit: StateLimit) -> Verdict {
    let mut first: Option<CallId> = None;
    let mut is_decided = true;
    for ids in by_key(history).values() {
        let calls = ids.iter().map(|id| (*id, history.call(*id)));
        match search::search(calls, limit, None) {
            Verdict::Linearizable => {}
            Verdict::NotLinearizable(id) => {
                let end = |id| history.call(id).completion.as_ref().map(|(end, _)| *end);
                if first.is_none_or(|first| end(id) < end(first)) {
                    first = Some(id);
                }
            }
            Verdict::Unknown => is_decided = false,
        }
    }
    match first {
        Some(id) => Verdict::NotLinearizable(id),
        None if is_decided => Verdict::Linearizable,
        None => Verdict::Unknown,
    }
}

/// For each key, its operations in an order that explains every response. Those that need not have
/// taken effect are left out. `None` unless the history is linearizable.
pub fn linearization(history: &History, limit: StateLimit) -> Option<Vec<Vec<CallId>>> {
    let order_of = |ids: Vec<CallId>| {
        let (calls, mut order) = (ids.iter().map(|id| (*id, history.call(*id))), Vec::new());
        (search::search(calls, limit, Some(&mut order)) == Verdict::Linearizable).then_some(order)
    };
    by_key(history).into_values().map(order_of).collect()
}

/// The values that a key could have had for an operation that reads it, given all that had completed
/// before. `None` if they cannot be listed: there are appends, many writes, or too many states.
pub fn possible_values(history: &History, id: CallId, limit: StateLimit) -> Option<Vec<Value>> {
    const CANDIDATES_MAX: usize = 32;
    let asked = history.call(id);
    let (end, _) = asked.completion.as_ref()?;
    let mut calls: Vec<(CallId, Call)> = (0..).map(CallId).zip(history.calls().to_vec()).collect();
    calls.retain(|(_, call)| call.key == asked.key && call.invoked < *end);
    let mut candidates = BTreeSet::from([Value::Null]);
    for (_, call) in &mut calls {
        // What completes later is still open, but a failure never takes effect.
        call.completion.take_if(|(at, result)| end < at && *result != Completion::Fail);
        match &call.operation {
            Operation::Write(value) | Operation::CompareAndSet { to: value, .. } => {
                candidates.insert(value.clone());
            }
            Operation::Read => {}
            Operation::Append(_) | Operation::Acquire | Operation::Release => return None,
        }
    }
    if CANDIDATES_MAX < candidates.len() {
        return None;
    }
    let mut possible = Vec::new();
    for value in candidates {
        let completion = Some((*end, Completion::Ok(Some(value.clone()))));
        let read = Call { operation: Operation::Read, completion, ..asked.clone() };
        let with_read =
            calls.iter().map(|(own, call)| (*own, if *own == id { &read } else { call }));
        match search::search(with_read, limit, None) {
            Verdict::Linearizable => possible.push(value),
            Verdict::NotLinearizable(_) => {}
            Verdict::Unknown => return None,
        }
    }
    Some(possible)
}

fn by_key(history: &History) -> BTreeMap<&Key, Vec<CallId>> {
    let mut keys: BTreeMap<&Key, Vec<CallId>> = BTreeMap::new();
    for (id, call) in (0..).map(CallId).zip(history.calls()) {
        keys.entry(&call.key).or_default().push(id);
    }
    keys
}
