//! The kind, appearance and fields of each message.

use kv_store::{Answer, Outcome};
use multipaxos::{Message, Promise};
use scene::PacketKind::{Granted, Refused, Request};
use system_api::{Fields, MessageText, fill};
use view_model::{MessageView, Tag};

use crate::notes::{ballot, list, reports, slot, tone, value};
use crate::tag::{reply, tag};

/// The kinds of messages, as scripts name them: `lose promise 1000`.
pub(crate) const KINDS: &[&str] = &[
    "request",
    "read",
    "reply",
    "prepare",
    "promise",
    "accept",
    "accepted",
    "refused",
    "chosen",
    "heartbeat",
    "extended",
    "ask",
    "checkpoint",
];

/// The kind of a message: one of [`KINDS`].
pub(crate) const fn kind(message: &Message) -> &'static str {
    match message {
        Message::Client(kv_store::Message::Request(_)) => "request",
        Message::Client(kv_store::Message::Read { .. }) => "read",
        Message::Client(kv_store::Message::Reply { .. }) => "reply",
        Message::Prepare { .. } => "prepare",
        Message::Promise(_) => "promise",
        Message::Accept(_) => "accept",
        Message::Accepted { .. } => "accepted",
        Message::Refused { .. } => "refused",
        Message::Chosen(_) => "chosen",
        Message::Heartbeat { .. } => "heartbeat",
        Message::LeaseExtended { .. } => "extended",
        Message::CatchUp { .. } => "ask",
        Message::Checkpoint(_) => "checkpoint",
    }
}

/// The label, tag and fields of a message.
pub(crate) fn text(message: &Message) -> MessageText {
    let (letter, kind, tone_ballot, template, fields) = match message {
        Message::Client(it) => return client(it, tag(message)),
        Message::Prepare { ballot: it, from } => {
            let label = "Prepare {ballot}, from slot {slot}";
            ('P', Request, Some(*it), label, vec![ballot(*it), slot(*from)])
        }
        Message::Promise(Promise { ballot: it, compacted, accepted }) => {
            let values = accepted.iter().map(|it| (it.slot, &it.value));
            let fields =
                vec![ballot(*it), ("accepted", list(values)), ("dropped", compacted.0.to_string())];
            ('P', Granted, Some(*it), "Promise {ballot}, accepted {accepted}", fields)
        }
        Message::Accept(it) => {
            let fields = vec![slot(it.slot), ballot(it.ballot), value(&it.value)];
            let label = "Accept {value} for slot {slot}, ballot {ballot}";
            ('A', Request, Some(it.ballot), label, fields)
        }
        Message::Accepted { ballot: it, slot: at } => {
            let label = "Accepted slot {slot}, ballot {ballot}";
            ('A', Granted, Some(*it), label, vec![slot(*at), ballot(*it)])
        }
        Message::Refused { ballot: it, promised } => {
            let fields = vec![ballot(*it), ("promised", promised.to_string())];
            ('R', Refused, Some(*promised), "Refused {ballot}, promised {promised}", fields)
        }
        Message::Chosen(values) => {
            let values = list(values.iter().map(|(slot, value)| (*slot, value)));
            ('C', Granted, None, "Chosen: {values}", vec![("values", values)])
        }
        Message::Heartbeat { ballot: it, executed, round } => {
            let mut fields = vec![ballot(*it), ("executed", executed.0.to_string())];
            fields.extend(round.map(|round| ("lease round", round.to_string())));
            ('H', Request, Some(*it), "Heartbeat, ballot {ballot}", fields)
        }
        Message::LeaseExtended { ballot: it, round } => {
            let fields = vec![ballot(*it), ("lease round", round.to_string())];
            ('H', Granted, Some(*it), "Lease extended, ballot {ballot}", fields)
        }
        Message::CatchUp { executed } => {
            let fields = vec![("executed", executed.0.to_string())];
            ('L', Request, None, "Request for chosen values after slot {executed}", fields)
        }
        Message::Checkpoint(state) => {
            ('L', Granted, None, "Checkpoint after slot {slot}", vec![slot(state.executed())])
        }
    };
    let label = fill(template, &[detailed_fields(message), fields.clone()].concat());
    let view = MessageView { letter, kind, tone: tone(tone_ballot), label, tag: tag(message) };
    MessageText { view, fields }
}

/// The fields that the page shows in more detail than a trace does.
pub(crate) fn detailed_fields(message: &Message) -> Fields {
    let Message::Promise(promise) = message else { return Fields::new() };
    vec![("accepted", reports(&promise.accepted))]
}

/// A client message. Its fields have the wording of traces, so its label is not made from them.
fn client(message: &kv_store::Message, tag: Tag) -> MessageText {
    let (kind, label, fields) = match message {
        kv_store::Message::Request(request) => {
            let operation = request.operation.to_string();
            (Request, operation.clone(), vec![("operation", operation)])
        }
        kv_store::Message::Read { key, mode, .. } => (
            Request,
            format!("Read {key} {}", mode.describe()),
            vec![("key", key.to_string()), ("how", mode.to_string())],
        ),
        kv_store::Message::Reply { outcome, .. } => {
            let kind = match outcome {
                Outcome::Applied(_) | Outcome::Read { .. } => Granted,
                Outcome::NotLeader(_) | Outcome::Unknown => Refused,
            };
            (kind, format!("Reply: {}", reply(*outcome)), vec![("outcome", outcome_text(*outcome))])
        }
    };
    MessageText { view: MessageView { letter: 'C', kind, tone: tone(None), label, tag }, fields }
}

/// The outcome of a request, without the request. Traces store these strings.
pub(crate) fn outcome_text(outcome: Outcome) -> String {
    let found = |value: Option<kv_store::ShortString>| {
        value.map_or("unset".to_owned(), |value| value.to_string())
    };
    match outcome {
        Outcome::Applied(Answer::Value(value)) => found(value),
        Outcome::Read { value, mode } => format!("{}, {mode}", found(value)),
        Outcome::Applied(Answer::Done) => "done".to_owned(),
        Outcome::Applied(Answer::Mismatch(value)) => format!("not done, it is {}", found(value)),
        Outcome::Applied(Answer::TooLong) => "not done, it does not fit".to_owned(),
        Outcome::Applied(Answer::Registered(session)) => format!("session {}", session.0),
        Outcome::Applied(Answer::NoSession) => "no such session".to_owned(),
        Outcome::Applied(Answer::Superseded) => "a later request was applied".to_owned(),
        Outcome::NotLeader(_) => "refused, not the leader".to_owned(),
        Outcome::Unknown => "unknown".to_owned(),
    }
}
