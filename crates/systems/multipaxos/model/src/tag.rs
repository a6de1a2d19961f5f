//! Tags: the short labels drawn on messages. `#3` is slot 3.

use kv_store::{Answer, Outcome, ShortString};
use multipaxos::{Message, Promise, Slot, Value};
use view_model::Tag;

use crate::notes::{servers, short};

/// The label of a message. Heartbeats have none.
pub(crate) fn tag(message: &Message) -> Tag {
    let tag = match message {
        Message::Client(kv_store::Message::Request(request)) => {
            let (verb, operands) = request.operation.verb_and_operands();
            Tag::spaced(verb, operands)
        }
        Message::Client(kv_store::Message::Read { key, .. }) => Tag::spaced("get", key),
        Message::Client(kv_store::Message::Reply { outcome, .. }) => reply(*outcome),
        Message::Prepare { ballot, .. } => Tag::call("Prepare", ballot),
        Message::Promise(Promise { ballot, accepted, .. }) => match &accepted[..] {
            [] => Tag::call("Promise", ballot),
            [it] => Tag::call("Promise", format!("{ballot}, {}", entry(it.slot, &it.value))),
            all => Tag::call("Promise", format!("{ballot}, {} slots", all.len())),
        },
        Message::Accept(it) => {
            Tag::call("Accept", format!("{}, {}", it.ballot, entry(it.slot, &it.value)))
        }
        Message::Accepted { ballot, slot } => {
            Tag::call("Accepted", format!("{ballot}, #{}", slot.0))
        }
        Message::Refused { ballot, promised } => {
            Tag::call("Refused", format!("{ballot} < {promised}"))
        }
        Message::Chosen(values) => match &values[..] {
            [(slot, value)] => Tag::call("Chosen", entry(*slot, value)),
            all => Tag::call("Chosen", format!("{} slots", all.len())),
        },
        Message::Heartbeat { .. } => Tag::default(),
        Message::LeaseExtended { .. } => Tag::new("Lease granted"),
        Message::CatchUp { executed } => Tag::call("Ask", format!("from #{}", executed.next().0)),
        Message::Checkpoint(state) => Tag::call("Checkpoint", format!("#{}", state.executed().0)),
    };
    tag.clipped()
}

/// `#3 x=7`.
fn entry(slot: Slot, value: &Value) -> String {
    let value = if let Value::Members(members) = value { servers(*members) } else { short(value) };
    format!("#{} {value}", slot.0)
}

/// A short label for the outcome of a request.
pub(crate) fn reply(outcome: Outcome) -> Tag {
    let found = |value: Option<ShortString>| {
        value.map_or(Tag::new("not found"), |it| Tag::spaced("value", it))
    };
    match outcome {
        Outcome::Applied(Answer::Value(value)) | Outcome::Read { value, .. } => found(value),
        Outcome::Applied(Answer::Done) => Tag::new("OK"),
        Outcome::Applied(Answer::Mismatch(_)) => Tag::new("compare failed"),
        Outcome::Applied(Answer::TooLong) => Tag::new("no space"),
        Outcome::Applied(Answer::Registered(session)) => Tag::spaced("session", session.0),
        Outcome::Applied(Answer::NoSession) => Tag::new("session expired"),
        Outcome::Applied(Answer::Superseded) => Tag::new("superseded"),
        Outcome::NotLeader(_) => Tag::new("not leader"),
        Outcome::Unknown => Tag::new("outcome unknown"),
    }
}
