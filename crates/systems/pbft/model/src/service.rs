//! The key-value store as the replicated service, and the syntax of its operations.

use kv_store::{Answer, Machine, Serial};
use pbft::{Encode, Encoder, Service};
use protocol::{Micros, NodeId};

/// The contents of the store.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store(pub(crate) Machine);

/// The operation of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Operation(pub(crate) kv_store::Operation);

/// The result of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct OpResult(pub(crate) Answer);

impl Service for Store {
    const USES_TIME: bool = false;

    type Operation = Operation;
    type Output = OpResult;

    fn apply(&mut self, _: NodeId, operation: &Operation, _: Micros) -> OpResult {
        OpResult(self.0.apply(operation.0))
    }

    fn generate_operation(client: NodeId, count: u64) -> Operation {
        let serial = Serial(u32::try_from(count).unwrap_or(u32::MAX));
        Operation(kv_store::generated_operation(client, serial))
    }

    fn falsify(result: &OpResult) -> OpResult {
        OpResult(match result.0 {
            Answer::Value(_) => Answer::Value("lie".parse().ok()),
            Answer::Done => Answer::TooLong,
            Answer::Mismatch(_)
            | Answer::TooLong
            | Answer::Registered(_)
            | Answer::NoSession
            | Answer::Superseded => Answer::Done,
        })
    }
}

/// Parses `put x 7`, `get x`, `delete x`, `cas x 7 8` or `append x 7`.
pub(crate) fn parse_operation(tokens: &[&str]) -> Option<Operation> {
    use kv_store::Operation::{Append, CompareAndSet, Delete, Get, Put};
    let [verb, key, values @ ..] = tokens else { return None };
    let key = key.parse().ok()?;
    let values: Vec<kv_store::ShortString> =
        values.iter().map(|it| it.parse().ok()).collect::<Option<_>>()?;
    Some(Operation(match (*verb, &values[..]) {
        ("put", [value]) => Put { key, value: *value },
        ("append", [value]) => Append { key, value: *value },
        ("get", []) => Get { key },
        ("delete", []) => Delete { key },
        ("cas", [expected, value]) => CompareAndSet { key, expected: *expected, value: *value },
        _ => return None,
    }))
}

/// A result as the page shows it.
pub(crate) fn result_text(result: OpResult) -> String {
    match result.0 {
        Answer::Mismatch(Some(value)) => format!("failed (value is {value})"),
        Answer::Mismatch(None) => "failed (no value)".to_owned(),
        // It is also the lie about a write, for which "too long" would make no sense.
        Answer::TooLong => "failed".to_owned(),
        Answer::Done
        | Answer::Value(_)
        | Answer::Registered(_)
        | Answer::NoSession
        | Answer::Superseded => stored_result(result),
    }
}

/// A result as digests, traces and script conditions spell it. These strings must not change.
pub(crate) fn stored_result(result: OpResult) -> String {
    match result.0 {
        Answer::Done => "done".to_owned(),
        Answer::Value(Some(value)) => value.to_string(),
        Answer::Value(None) => "no value".to_owned(),
        Answer::Mismatch(Some(value)) => format!("refused, it is {value}"),
        Answer::Mismatch(None) => "refused, it has no value".to_owned(),
        Answer::TooLong => "refused, it is too long".to_owned(),
        Answer::Registered(_) | Answer::NoSession | Answer::Superseded => "no session".to_owned(),
    }
}

impl Encode for Store {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(self.0.contents().count() as u64);
        self.0.contents().for_each(|(key, value)| (key.as_str(), value.as_str()).encode(sink));
    }
}

impl Encode for Operation {
    fn encode(&self, sink: &mut impl Encoder) {
        self.0.to_string().as_str().encode(sink);
    }
}

impl Encode for OpResult {
    fn encode(&self, sink: &mut impl Encoder) {
        stored_result(*self).as_str().encode(sink);
    }
}
