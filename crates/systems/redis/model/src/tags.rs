//! Tags: the short labels drawn on messages in flight.

use fenced_storage::Outcome;
use protocol::NodeId;
use redis::{Bytes, Message, Purpose, Reply, join_line};
use view_model::Tag;

/// The tag of a message; empty for periodic monitoring and replication traffic.
pub(crate) fn message_tag(message: &Message) -> Tag {
    let tag = match message {
        Message::Command(id, args) => command(id.purpose, args),
        Message::Reply(_, Reply::Error(error)) => {
            Tag::spaced("(error)", error.split_whitespace().next().unwrap_or_default())
        }
        Message::Reply(_, Reply::Disconnected) => Tag::new("connection reset"),
        Message::Reply(_, Reply::Integer(number)) => Tag::spaced("(integer)", number),
        Message::Reply(_, reply) => Tag::new(&reply.one_line()),
        Message::Write(write) => match write.fence {
            Some(token) => Tag::separated("write", ", ", format!("token {token}")),
            None => Tag::new("write"),
        },
        Message::Written(_, Outcome::Accepted) => Tag::new("accepted"),
        Message::Written(..) => Tag::new("rejected"),
        Message::Sync => Tag::new("PSYNC"),
        Message::FullResync(_) => Tag::new("FULLRESYNC"),
        Message::Replicate { changes, .. } => match changes.first() {
            Some((key, Some(_))) => Tag::spaced("replicate", format!("SET {key}")),
            Some((key, None)) => Tag::spaced("replicate", format!("DEL {key}")),
            None => Tag::default(),
        },
        Message::ReplicaOf(None) => Tag::spaced("REPLICAOF", "NO ONE"),
        Message::ReplicaOf(Some(master)) => Tag::spaced("REPLICAOF", server(*master)),
        Message::IsMasterDown { epoch: None, .. } => Tag::new("is-master-down?"),
        Message::IsMasterDown { epoch: Some(epoch), .. } => {
            Tag::spaced("vote request", format!("e{epoch}"))
        }
        Message::MasterState { vote: Some((epoch, _)), .. } => {
            Tag::spaced("vote", format!("e{epoch}"))
        }
        Message::MasterState { is_down: true, .. } => Tag::new("down"),
        Message::MasterState { .. } => Tag::new("not down"),
        Message::GetMaster => Tag::new("get-master-addr"),
        Message::Master(master) => Tag::separated("master", " is ", server(*master)),
        Message::Ack(_)
        | Message::Disconnect
        | Message::Ping
        | Message::Pong(_)
        | Message::Hello { .. }
        | Message::HelloReply => Tag::default(),
    };
    tag.clipped()
}

/// The tag of a command. A worker's commands omit their token and timeouts, and name their scripts.
fn command(purpose: Purpose, args: &[Bytes]) -> Tag {
    match (purpose, args) {
        (Purpose::Acquire, _) => Tag::spaced("SET", "lock NX PX"),
        (Purpose::Extend, _) => Tag::new("compare-and-extend"),
        (Purpose::Release, [_, _, _, ..]) => Tag::new("compare-and-delete"),
        (Purpose::Wait, [command @ .., _]) => verbatim(command),
        _ => verbatim(args),
    }
}

fn verbatim(args: &[Bytes]) -> Tag {
    let (name, arguments) = args.split_at(args.len().min(1));
    Tag::spaced(&join_line(name), join_line(arguments))
}

/// The servers are the first nodes of a run.
fn server(id: NodeId) -> String {
    format!("s{}", id.0 + 1)
}
