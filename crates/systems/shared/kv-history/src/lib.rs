//! Converts the outputs of key-value clients into a history for the linearizability checker
//! (`docs/reference/history.md`).

use kv_store::{Answer, ClientOutput, Operation as KvOperation, ShortString};
use verify::linearizability::{Completion, HistoryEvent, Key, Operation, Value};

/// Why a client drops a command, as the rest of a sentence that begins with its name.
pub const QUEUE_FULL: &str = "cannot queue more than 16 commands";

/// Explains which assumption a stale local read violates.
pub fn local_read(server: &str, client: &str) -> String {
    format!(
        "Local reads may be stale: {server} answered {client} from its own state, without asking a quorum (Raft thesis §6.4)."
    )
}

/// The history event for a client's output, if there is one.
pub fn event(output: &ClientOutput) -> Option<HistoryEvent> {
    match output {
        ClientOutput::Invoked(request) => invocation(&request.operation),
        ClientOutput::Answered { answer, .. } => Some(HistoryEvent::Complete(completion(*answer))),
        ClientOutput::Failed { .. } => Some(HistoryEvent::Rejected),
        ClientOutput::Unknown { .. } => Some(HistoryEvent::Complete(Completion::Info)),
    }
}

/// The invocation of an operation. A deletion counts as a write of null. Opening a session is not
/// part of the history.
pub fn invocation(operation: &KvOperation) -> Option<HistoryEvent> {
    let (key, operation) = match operation {
        KvOperation::Put { key, value } => (key, Operation::Write(value_of(value))),
        KvOperation::Get { key } => (key, Operation::Read),
        KvOperation::Delete { key } => (key, Operation::Write(Value::Null)),
        KvOperation::CompareAndSet { key, expected, value } => {
            let (from, to) = (value_of(expected), value_of(value));
            (key, Operation::CompareAndSet { from, to })
        }
        KvOperation::Append { key, value } => (key, Operation::Append(value_of(value))),
        KvOperation::Register => return None,
    };
    Some(HistoryEvent::Invoke(Key(value_of(key)), operation))
}

/// The completion of an operation. One that changed nothing has failed, and the value that a
/// compare-and-set found is not recorded. Session errors have an unknown outcome.
pub fn completion(answer: Answer) -> Completion {
    match answer {
        Answer::Done => Completion::Ok(None),
        Answer::Value(value) => Completion::Ok(Some(value.as_ref().map_or(Value::Null, value_of))),
        Answer::Mismatch(_) | Answer::TooLong => Completion::Fail,
        Answer::Registered(_) | Answer::NoSession | Answer::Superseded => Completion::Info,
    }
}

fn value_of(string: &ShortString) -> Value {
    Value::from(string.as_str())
}
