//! Appearance of messages: the tag drawn on them, and their one-line description.

use raft::{Append, AppendResult, Message};
use scene::{PacketKind, Tone};
use view_model::{MessageView, Tag};

use crate::has_raft::HasRaft;
use crate::node_view::entry_cell;

/// Appearance of a message. It has the colour of its term.
pub fn message_view<T: HasRaft>(message: &Message<T::Op>) -> MessageView {
    let (letter, kind, label) = describe(message);
    let term = message.term().0;
    let tone = if term == 0 { Tone::Plain } else { Tone::Term(term) };
    MessageView { letter, kind, tone, label, tag: tag::<T>(message).clipped() }
}

/// Heartbeats have no tag, and neither do the replies that accept them.
fn tag<T: HasRaft>(message: &Message<T::Op>) -> Tag {
    let with_term = |name| Tag::spaced(name, format!("t{}", message.term().0));
    let result = |name, granted| Tag::spaced(name, if granted { "granted" } else { "denied" });
    match message {
        Message::RequestVote(_) => with_term("RequestVote"),
        Message::VoteReply(reply) => result("Vote", reply.granted),
        Message::PreVote(_) => with_term("PreVote"),
        Message::PreVoteReply(reply) => result("PreVote", reply.granted),
        Message::Append(append) => append_tag::<T>(append).with_detail(previous_entry(append)),
        Message::AppendReply(reply) => match reply.result {
            AppendResult::Matched(_) if reply.to_heartbeat => Tag::default(),
            AppendResult::Matched(index) => Tag::spaced("Ack", format!("entry {}", index.0)),
            AppendResult::Refused { .. } => with_term("Reject"),
        },
        Message::Confirm(_) => Tag::new("Confirm leader"),
        Message::Confirmed(_) => Tag::new("Confirmed"),
        Message::ReadIndex(_) => Tag::new("ReadIndex"),
        Message::ReadIndexReply(reply) => Tag::spaced("ReadIndex", format!("= {}", reply.index.0)),
        Message::TimeoutNow(_) => Tag::new("TimeoutNow"),
        Message::Snapshot(_) => Tag::new("InstallSnapshot"),
    }
}

/// Names a single entry by its content if that fits, and otherwise entries by their indexes.
fn append_tag<T: HasRaft>(append: &Append<T::Op>) -> Tag {
    let previous = append.previous.index.0;
    let tag = |entries: String| Tag::call("AppendEntries", entries);
    match append.entries.len() {
        0 => Tag::default(),
        1 => {
            let command: String = append.entries.iter().map(|it| entry_cell::<T>(&it)).collect();
            let has_command = !command.is_empty();
            let content = tag(command);
            if has_command && content.fits() {
                content
            } else {
                tag(format!("entry {}", previous + 1))
            }
        }
        count => tag(format!("{}–{}", previous + 1, previous + count)),
    }
}

/// The entry that the follower must have (Raft §5.3). Every log has the start, and a heartbeat is
/// not about its entry.
fn previous_entry<O: Clone + Eq>(append: &Append<O>) -> String {
    let (index, term) = (append.previous.index.0, append.previous.term.0);
    if index == 0 || append.entries.is_empty() {
        return String::new();
    }
    format!("prev {index}, term {term}")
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
