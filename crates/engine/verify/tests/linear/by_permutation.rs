//! A brute-force checker that tries every order of the operations of a whole history, with all its
//! keys, and every subset of those with an unknown result.

use std::collections::BTreeMap;

use synod_verify::linearizability::{
    Call, CallId, Completion, History, Key, Operation, Position, Value, Verdict,
};

/// Whether some order explains all that happened before this position.
fn is_linearizable(history: &History, until: Position) -> bool {
    let invoked = history.calls().iter().filter(|call| call.invoked < until);
    let happened: Vec<&Call> =
        invoked.filter(|call| !matches!(call.completion, Some((_, Completion::Fail)))).collect();
    can_extend(&happened, &vec![false; happened.len()], &BTreeMap::new(), until)
}

/// The verdict, with the first operation whose completion makes the history non-linearizable.
pub(crate) fn check(history: &History) -> Verdict {
    let ends = history.calls().iter().zip(0..).filter_map(|(call, number)| {
        let (end, completion) = call.completion.as_ref()?;
        (*completion != Completion::Fail).then_some((Position(end.0 + 1), CallId(number)))
    });
    let mut ends: Vec<(Position, CallId)> = ends.collect();
    ends.sort();
    let first = ends.into_iter().find(|(until, _)| !is_linearizable(history, *until));
    first.map_or(Verdict::Linearizable, |(_, id)| Verdict::NotLinearizable(id))
}

fn can_extend(
    calls: &[&Call],
    taken: &[bool],
    values: &BTreeMap<Key, Value>,
    until: Position,
) -> bool {
    let missing = || calls.iter().zip(taken).filter(|(_, taken)| !**taken).map(|(call, _)| *call);
    if missing().all(|call| end(call, until).is_none()) {
        return true;
    }
    let may_be_next =
        |call: &Call| missing().all(|other| end(other, until).is_none_or(|end| call.invoked < end));
    (0..calls.len()).any(|nth| {
        if taken[nth] || !may_be_next(calls[nth]) {
            return false;
        }
        let Some(values) = apply(calls[nth], values, until) else { return false };
        let mut taken = taken.to_vec();
        taken[nth] = true;
        can_extend(calls, &taken, &values, until)
    })
}

/// The completion of an operation that took effect, if that is before this position.
fn end(call: &Call, until: Position) -> Option<Position> {
    let (end, completion) = call.completion.as_ref()?;
    (*end < until && matches!(completion, Completion::Ok(_))).then_some(*end)
}

fn apply(
    call: &Call,
    values: &BTreeMap<Key, Value>,
    until: Position,
) -> Option<BTreeMap<Key, Value>> {
    let old = values.get(&call.key).cloned().unwrap_or(Value::Null);
    let held = Value::from("held");
    let new = match &call.operation {
        Operation::Read => {
            let read = match &call.completion {
                Some((end, Completion::Ok(read))) if *end < until => read.clone(),
                _ => None,
            };
            if read.is_some_and(|read| read != old) {
                return None;
            }
            old
        }
        Operation::Write(value) => value.clone(),
        Operation::CompareAndSet { from, to } if *from == old => to.clone(),
        Operation::Append(suffix) => Value::Text(format!("{}{}", old.text(), suffix.text())),
        Operation::Acquire if old == Value::Null => held,
        Operation::Release if old == held => Value::Null,
        Operation::CompareAndSet { .. } | Operation::Acquire | Operation::Release => return None,
    };
    let mut values = values.clone();
    values.insert(call.key.clone(), new);
    Some(values)
}
