//! Appearance of messages: the tag drawn on them, and their one-line description.

use kv_server::{Answer, Outcome};
use scene::{PacketKind, Tone};
use view_model::{MessageView, Tag};

use crate::node_view::value_text;
use crate::system::RaftKv;

/// Appearance of a message.
pub(crate) fn message_view(message: &kv_server::Message) -> MessageView {
    let client = |kind, label, tag: Tag| MessageView {
        letter: 'C',
        kind,
        tone: Tone::Plain,
        label,
        tag: tag.clipped(),
    };
    match message {
        kv_server::Message::Raft(message) => raft_view::message_view::<RaftKv>(message),
        kv_server::Message::Request(request) => {
            let (verb, operands) = request.operation.verb_and_operands();
            let tag = Tag::spaced(verb, operands);
            client(PacketKind::Request, format!("Request: {tag}"), tag)
        }
        kv_server::Message::Read { key, mode, .. } => client(
            PacketKind::Request,
            format!("Read {key} {}", mode.describe()),
            Tag::spaced("get", key),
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

fn reply_tag(outcome: Outcome) -> Tag {
    Tag::new(match outcome {
        Outcome::Read { value, .. } | Outcome::Applied(Answer::Value(value)) => {
            return Tag::separated("Value", ": ", value_text(value));
        }
        Outcome::Applied(Answer::Done | Answer::Registered(_)) => "OK",
        Outcome::Applied(Answer::Mismatch(_)) => "No match",
        Outcome::Applied(Answer::TooLong) => "Too long",
        Outcome::Applied(Answer::NoSession) => "Session expired",
        Outcome::Applied(Answer::Superseded) => "Superseded",
        Outcome::NotLeader(_) => "Not leader",
        Outcome::Unknown => "Outcome unknown",
    })
}
