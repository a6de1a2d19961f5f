//! Tags: the short labels drawn on messages in flight.

use fenced_storage::Outcome;
use protocol::NodeId;
use redis::{Bytes, Message, Purpose, Reply, join_line};

/// The maximum length of a tag, in characters.
const TAG_MAX: usize = 24;

/// The tag of a message; empty for periodic monitoring and replication traffic.
pub(crate) fn message_tag(message: &Message) -> String {
    let tag = match message {
        Message::Command(tag, args) => command(tag.purpose, args),
        Message::Reply(_, Reply::Error(error)) => {
            format!("(error) {}", error.split_whitespace().next().unwrap_or_default())
        }
        Message::Reply(_, Reply::Disconnected) => "connection reset".to_owned(),
        Message::Reply(_, reply) => reply.one_line(),
        Message::Write(write) => {
            write.fence.map_or("write".to_owned(), |token| format!("write, token {token}"))
        }
        Message::Written(_, Outcome::Accepted) => "accepted".to_owned(),
        Message::Written(..) => "rejected".to_owned(),
        Message::Sync => "PSYNC".to_owned(),
        Message::FullResync(_) => "FULLRESYNC".to_owned(),
        Message::Replicate { changes, .. } => match changes.first() {
            Some((key, Some(_))) => format!("replicate SET {key}"),
            Some((key, None)) => format!("replicate DEL {key}"),
            None => String::new(),
        },
        Message::ReplicaOf(None) => "REPLICAOF NO ONE".to_owned(),
        Message::ReplicaOf(Some(master)) => format!("REPLICAOF {}", server(*master)),
        Message::IsMasterDown { epoch: None, .. } => "is-master-down?".to_owned(),
        Message::IsMasterDown { epoch: Some(epoch), .. } => format!("vote request e{epoch}"),
        Message::MasterState { vote: Some((epoch, _)), .. } => format!("vote e{epoch}"),
        Message::MasterState { is_down: true, .. } => "down".to_owned(),
        Message::MasterState { .. } => "not down".to_owned(),
        Message::GetMaster => "get-master-addr".to_owned(),
        Message::Master(master) => format!("master is {}", server(*master)),
        Message::Ack(_)
        | Message::Disconnect
        | Message::Ping
        | Message::Pong(_)
        | Message::Hello { .. }
        | Message::HelloReply => String::new(),
    };
    scene::clip(tag, TAG_MAX)
}

/// The tag of a command. A worker's commands omit their token and timeouts, and name their scripts.
fn command(purpose: Purpose, args: &[Bytes]) -> String {
    match (purpose, args) {
        (Purpose::Acquire, _) => "SET lock NX PX".to_owned(),
        (Purpose::Extend, _) => "compare-and-extend".to_owned(),
        (Purpose::Release, [_, _, _, ..]) => "compare-and-delete".to_owned(),
        (Purpose::Wait, [command @ .., _]) => join_line(command),
        _ => join_line(args),
    }
}

/// The servers are the first nodes of a run.
fn server(id: NodeId) -> String {
    format!("s{}", id.0 + 1)
}
