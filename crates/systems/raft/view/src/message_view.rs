//! Appearance of messages: the tag drawn on them, and their one-line description.

use raft::{Append, AppendResult, Message};
use scene::{PacketKind, Tone, clip};
use view_model::MessageView;

use crate::has_raft::HasRaft;
use crate::node_view::entry_cell;

/// The maximum length of a tag, in characters.
const TAG_MAX: usize = 24;

/// Appearance of a message. It has the colour of its term.
pub fn message_view<T: HasRaft>(message: &Message<T::Op>) -> MessageView {
    let (letter, kind, label) = describe(message);
    let term = message.term().0;
    let tone = if term == 0 { Tone::Plain } else { Tone::Term(term) };
    MessageView { letter, kind, tone, label, tag: clip(tag::<T>(message), TAG_MAX) }
}

/// Heartbeats have no tag, and neither do the replies that accept them.
fn tag<T: HasRaft>(message: &Message<T::Op>) -> String {
    let term = message.term().0;
    let result = |granted| if granted { "granted" } else { "denied" };
    match message {
        Message::RequestVote(_) => format!("RequestVote t{term}"),
        Message::VoteReply(reply) => format!("Vote {}", result(reply.granted)),
        Message::PreVote(_) => format!("PreVote t{term}"),
        Message::PreVoteReply(reply) => format!("PreVote {}", result(reply.granted)),
        Message::Append(append) => append_tag::<T>(append),
        Message::AppendReply(reply) => match reply.result {
            AppendResult::Matched(_) if reply.to_heartbeat => String::new(),
            AppendResult::Matched(index) => format!("Ack entry {}", index.0),
            AppendResult::Refused { .. } => format!("Reject t{term}"),
        },
        Message::Confirm(_) => "Confirm leader".to_owned(),
        Message::Confirmed(_) => "Confirmed".to_owned(),
        Message::ReadIndex(_) => "ReadIndex".to_owned(),
        Message::ReadIndexReply(reply) => format!("ReadIndex = {}", reply.index.0),
        Message::TimeoutNow(_) => "TimeoutNow".to_owned(),
        Message::Snapshot(_) => "InstallSnapshot".to_owned(),
    }
}

/// Names a single entry by its content if that fits, and otherwise entries by their indexes.
fn append_tag<T: HasRaft>(append: &Append<T::Op>) -> String {
    let previous = append.previous.index.0;
    let entries = match append.entries.len() {
        0 => return String::new(),
        1 => {
            let content: String = append.entries.iter().map(|it| entry_cell::<T>(&it)).collect();
            let fits = content.chars().count() + "AppendEntries()".len() <= TAG_MAX;
            if fits { content } else { format!("entry {}", previous + 1) }
        }
        count => format!("{}–{}", previous + 1, previous + count),
    };
    format!("AppendEntries({entries})")
}

fn describe<O: Clone + Eq>(message: &Message<O>) -> (char, PacketKind, String) {
    use PacketKind::{Granted, Refused, Request};
    let (letter, kind, label) = match message {
        Message::RequestVote(_) => ('V', Request, "RequestVote".to_owned()),
        Message::VoteReply(reply) if reply.granted => ('V', Granted, "Vote granted".to_owned()),
        Message::VoteReply(_) => ('V', Refused, "Vote denied".to_owned()),
        Message::PreVote(_) => ('P', Request, "PreVote".to_owned()),
        Message::PreVoteReply(reply) if reply.granted => {
            ('P', Granted, "PreVote granted".to_owned())
        }
        Message::PreVoteReply(_) => ('P', Refused, "PreVote denied".to_owned()),
        Message::Append(append) => match append.entries.len() {
            0 => ('H', Request, "AppendEntries as heartbeat".to_owned()),
            1 => ('A', Request, "AppendEntries, 1 entry".to_owned()),
            count => ('A', Request, format!("AppendEntries, {count} entries")),
        },
        Message::AppendReply(reply) => match reply.result {
            AppendResult::Matched(index) => {
                ('A', Granted, format!("Log matches up to {}", index.0))
            }
            AppendResult::Refused { probed, .. } => {
                ('A', Refused, format!("AppendEntries rejected at {}", probed.0))
            }
        },
        Message::Confirm(it) => ('R', Request, format!("Leadership check, round {}", it.round)),
        Message::Confirmed(it) => {
            ('R', Granted, format!("Leadership confirmed, round {}", it.round))
        }
        Message::ReadIndex(_) => ('R', Request, "ReadIndex request".to_owned()),
        Message::ReadIndexReply(it) => ('R', Granted, format!("ReadIndex is {}", it.index.0)),
        Message::TimeoutNow(_) => ('T', Request, "TimeoutNow".to_owned()),
        Message::Snapshot(it) => {
            ('S', Request, format!("InstallSnapshot up to {}", it.snapshot.last.index.0))
        }
    };
    (letter, kind, format!("{label}, term {}", message.term().0))
}
