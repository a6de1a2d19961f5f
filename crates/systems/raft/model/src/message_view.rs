//! Appearance of messages: the tag drawn on them, and their one-line description.

use kv_server::{Answer, Outcome};
use scene::{PacketKind, Tone, clip};
use view_model::MessageView;

use crate::node_view::value_text;
use crate::system::RaftKv;

/// The maximum length of a tag, in characters.
const TAG_MAX: usize = 24;

/// Appearance of a message.
pub(crate) fn message_view(message: &kv_server::Message) -> MessageView {
    let client = |kind, label, tag| MessageView {
        letter: 'C',
        kind,
        tone: Tone::Plain,
        label,
        tag: clip(tag, TAG_MAX),
    };
    match message {
        kv_server::Message::Raft(message) => raft_view::message_view::<RaftKv>(message),
        kv_server::Message::Request(request) => {
            let operation = request.operation.to_string();
            client(PacketKind::Request, format!("Request: {operation}"), operation)
        }
        kv_server::Message::Read { key, mode, .. } => client(
            PacketKind::Request,
            format!("Read {key} {}", mode.describe()),
            format!("get {key}"),
        ),
        kv_server::Message::Reply { outcome, .. } => {
            let (kind, label) = match outcome {
                Outcome::Applied(_) => (PacketKind::Granted, "Reply: applied"),
                Outcome::Read { .. } => (PacketKind::Granted, "Reply: read without a log entry"),
                Outcome::NotLeader(_) => (PacketKind::Refused, "Reply: not the leader"),
                Outcome::Unknown => {
                    (PacketKind::Refused, "Reply: leadership lost, outcome unknown")
                }
            };
            client(kind, label.to_owned(), reply_tag(*outcome))
        }
    }
}

fn reply_tag(outcome: Outcome) -> String {
    let tag = match outcome {
        Outcome::Read { value, .. } | Outcome::Applied(Answer::Value(value)) => {
            return format!("Value: {}", value_text(value));
        }
        Outcome::Applied(Answer::Done | Answer::Registered(_)) => "OK",
        Outcome::Applied(Answer::Mismatch(_)) => "No match",
        Outcome::Applied(Answer::TooLong) => "Too long",
        Outcome::Applied(Answer::NoSession) => "Session expired",
        Outcome::Applied(Answer::Superseded) => "Superseded",
        Outcome::NotLeader(_) => "Not leader",
        Outcome::Unknown => "Outcome unknown",
    };
    tag.to_owned()
}
