//! The labels drawn on messages. `#3` is slot 3.

use kv_store::{Answer, Outcome, Word};
use multipaxos::{Message, Promise, Slot, Value};

use crate::notes::{servers, short};

/// The maximum length of [`view_model::MessageView::tag`], in characters.
const TAG_MAX: usize = 24;

/// The label of a message. Heartbeats have none.
pub(crate) fn tag(message: &Message) -> String {
    let tag = match message {
        Message::Client(kv_store::Message::Request(request)) => request.operation.to_string(),
        Message::Client(kv_store::Message::Read { key, .. }) => format!("get {key}"),
        Message::Client(kv_store::Message::Reply { outcome, .. }) => reply(*outcome),
        Message::Prepare { ballot, .. } => format!("Prepare({ballot})"),
        Message::Promise(Promise { ballot, accepted, .. }) => match &accepted[..] {
            [] => format!("Promise({ballot})"),
            [it] => format!("Promise({ballot}, {})", entry(it.slot, &it.value)),
            all => format!("Promise({ballot}, {} slots)", all.len()),
        },
        Message::Accept(it) => format!("Accept({}, {})", it.ballot, entry(it.slot, &it.value)),
        Message::Accepted { ballot, slot } => format!("Accepted({ballot}, #{})", slot.0),
        Message::Refused { ballot, promised } => format!("Refused({ballot} < {promised})"),
        Message::Chosen(values) => match &values[..] {
            [(slot, value)] => format!("Chosen({})", entry(*slot, value)),
            all => format!("Chosen({} slots)", all.len()),
        },
        Message::Heartbeat { .. } => String::new(),
        Message::Extended { .. } => "Lease granted".to_owned(),
        Message::Ask { executed } => format!("Ask(from #{})", executed.next().0),
        Message::Checkpoint(state) => format!("Checkpoint(#{})", state.executed().0),
    };
    if tag.chars().count() <= TAG_MAX {
        return tag;
    }
    let end = if tag.ends_with(')') { "…)" } else { "…" };
    tag.chars().take(TAG_MAX - 2).chain(end.chars()).collect()
}

/// `#3 x=7`.
fn entry(slot: Slot, value: &Value) -> String {
    let value = if let Value::Members(members) = value { servers(*members) } else { short(value) };
    format!("#{} {value}", slot.0)
}

/// A short label for the outcome of a request.
pub(crate) fn reply(outcome: Outcome) -> String {
    let found =
        |value: Option<Word>| value.map_or("not found".to_owned(), |it| format!("value {it}"));
    match outcome {
        Outcome::Applied(Answer::Value(value)) | Outcome::Read { value, .. } => found(value),
        Outcome::Applied(Answer::Done) => "OK".to_owned(),
        Outcome::Applied(Answer::Mismatch(_)) => "compare failed".to_owned(),
        Outcome::Applied(Answer::TooLong) => "no space".to_owned(),
        Outcome::Applied(Answer::Registered(session)) => format!("session {}", session.0),
        Outcome::Applied(Answer::NoSession) => "session expired".to_owned(),
        Outcome::Applied(Answer::Superseded) => "superseded".to_owned(),
        Outcome::NotLeader(_) => "not leader".to_owned(),
        Outcome::Unknown => "outcome unknown".to_owned(),
    }
}
