//! A brute-force checker for one register and at most sixteen operations. For every set of
//! operations, in the order of their numbers as bits, it computes the values that the register can
//! have after exactly these took effect.

use synod_verify::linearizability::{Call, Completion, History, Operation, Value};

/// An operation whose values are encoded as indices.
struct EncodedCall {
    invoked: u32,
    /// `None` if its result is unknown.
    completed: Option<u32>,
    effect: Effect,
}

enum Effect {
    /// `None` if the value that it read is unknown.
    Read(Option<u32>),
    Write(u32),
    CompareAndSet(u32, u32),
}

pub(crate) fn is_linearizable(history: &History) -> bool {
    let mut values = vec![&Value::Null];
    let calls: Vec<EncodedCall> =
        history.calls().iter().filter_map(|call| encode(call, &mut values)).collect();
    let all: usize = (1 << calls.len()) - 1;
    // For each operation, those that must have taken effect before it is invoked.
    let earlier: Vec<usize> = calls.iter().map(|call| before(call.invoked, &calls)).collect();
    let needed = before(u32::MAX, &calls);
    // For each set of operations, the possible values as bits.
    let mut possible = vec![0_u32; all + 1];
    possible[0] = 1;
    for taken in 0..=all {
        if possible[taken] == 0 {
            continue;
        }
        if taken & needed == needed {
            return true;
        }
        for (nth, call) in calls.iter().enumerate() {
            if taken & (1 << nth) == 0 && taken & earlier[nth] == earlier[nth] {
                possible[taken | (1 << nth)] |= after(possible[taken], &call.effect);
            }
        }
    }
    false
}

fn encode<'a>(call: &'a Call, values: &mut Vec<&'a Value>) -> Option<EncodedCall> {
    let mut number = |value: &'a Value| {
        let existing = values.iter().position(|existing| *existing == value);
        let index = existing.unwrap_or(values.len());
        if existing.is_none() {
            values.push(value);
        }
        u32::try_from(index).unwrap()
    };
    let (completed, read) = match &call.completion {
        Some((_, Completion::Fail)) => return None,
        Some((end, Completion::Ok(read))) => (Some(end.0), read.as_ref()),
        Some((_, Completion::Info)) | None => (None, None),
    };
    let effect = match &call.operation {
        Operation::Read => Effect::Read(read.map(number)),
        Operation::Write(value) => Effect::Write(number(value)),
        Operation::CompareAndSet { from, to } => {
            let from = number(from);
            Effect::CompareAndSet(from, number(to))
        }
        Operation::Append(_) | Operation::Acquire | Operation::Release => {
            panic!("a register has no such operation")
        }
    };
    Some(EncodedCall { invoked: call.invoked.0, completed, effect })
}

/// The operations that completed before this position, as bits.
fn before(position: u32, calls: &[EncodedCall]) -> usize {
    let completed = calls.iter().enumerate();
    let completed = completed.filter(|(_, call)| call.completed.is_some_and(|end| end < position));
    completed.map(|(nth, _)| 1 << nth).sum()
}

fn after(values: u32, effect: &Effect) -> u32 {
    match *effect {
        Effect::Read(None) => values,
        Effect::Read(Some(value)) => values & (1 << value),
        Effect::Write(value) => 1 << value,
        Effect::CompareAndSet(from, to) => ((values >> from) & 1) << to,
    }
}
