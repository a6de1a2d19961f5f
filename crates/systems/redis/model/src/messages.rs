//! The kind, appearance and trace fields of each message.

use fenced_storage::Outcome;
use protocol::NodeSet;
use redis::{Bytes, Change, Config, Deployment, Message, Purpose, Reply, join_line};
use scene::PacketKind::{Granted, Refused, Request};
use scene::Tone;
use system_api::{Data, Datum, data};
use view_model::MessageView;

use crate::tags;

/// The message kinds, as named in commands such as `lose replicate 1000`.
pub(crate) const KINDS: &[&str] = &[
    "command",
    "reply",
    "write",
    "write-reply",
    "sync",
    "full-resync",
    "replicate",
    "heartbeat",
    "ack",
    "disconnect",
    "ping",
    "pong",
    "replicaof",
    "hello",
    "hello-reply",
    "is-master-down",
    "master-state",
    "get-master",
    "master-address",
];

pub(crate) const fn kind(message: &Message) -> &'static str {
    match message {
        Message::Command(..) => "command",
        Message::Reply(..) => "reply",
        Message::Write(_) => "write",
        Message::Written(..) => "write-reply",
        Message::Sync => "sync",
        Message::FullResync(_) => "full-resync",
        Message::Replicate { changes, .. } if changes.is_empty() => "heartbeat",
        Message::Replicate { .. } => "replicate",
        Message::Ack(_) => "ack",
        Message::Disconnect => "disconnect",
        Message::Ping => "ping",
        Message::Pong(_) => "pong",
        Message::ReplicaOf(_) => "replicaof",
        Message::Hello { .. } => "hello",
        Message::HelloReply => "hello-reply",
        Message::IsMasterDown { .. } => "is-master-down",
        Message::MasterState { .. } => "master-state",
        Message::GetMaster => "get-master",
        Message::Master(_) => "master-address",
    }
}

/// The nodes that send messages of this kind.
pub(crate) fn senders(config: &Config, kind: &str) -> NodeSet {
    match kind {
        "command" | "write" => config.client_ids(),
        "reply" => config.server_ids(),
        "write-reply" => [config.storage_id()].into_iter().collect(),
        _ if config.deployment != Deployment::Sentinel => NodeSet::default(),
        "get-master" => config.client_ids(),
        "sync" | "full-resync" | "replicate" | "heartbeat" | "ack" | "disconnect" | "pong" => {
            config.server_ids()
        }
        _ => config.sentinel_ids(),
    }
}

/// Requests that concern the lock are coloured; monitoring stays plain.
pub(crate) fn view(message: &Message) -> MessageView {
    let success_style =
        |is_success| if is_success { (Granted, Tone::Good) } else { (Refused, Tone::Bad) };
    let (request, routine, response) =
        ((Request, Tone::Warning), (Request, Tone::Plain), (Granted, Tone::Plain));
    let (label, (kind, tone)) = match message {
        Message::Command(id, args) => (command(id.purpose, args), request),
        Message::Reply(_, reply) => {
            let is_failure = matches!(
                reply,
                Reply::Nil | Reply::Integer(0) | Reply::Error(_) | Reply::Disconnected
            );
            (reply.one_line(), success_style(!is_failure))
        }
        Message::Write(write) => {
            (write.fence.map_or("Write".into(), |it| format!("Write, token {it}")), request)
        }
        Message::Written(_, Outcome::Accepted) => ("Write accepted".into(), success_style(true)),
        Message::Written(..) => ("Write rejected".into(), success_style(false)),
        Message::Sync => ("PSYNC".into(), routine),
        Message::FullResync(data) => {
            (format!("FULLRESYNC, offset {}", data.history.offset()), request)
        }
        Message::Replicate { changes, .. } if !changes.is_empty() => {
            (changes.iter().map(effect).collect::<Vec<_>>().join("; "), request)
        }
        Message::Replicate { .. } | Message::Ping => ("PING".into(), routine),
        Message::Ack(offset) => (format!("REPLCONF ACK {offset}"), response),
        Message::Disconnect | Message::Pong(None) => {
            ("Connection closed".into(), (Refused, Tone::Plain))
        }
        Message::Pong(Some(_)) => ("PONG".into(), response),
        Message::ReplicaOf(None) => ("REPLICAOF NO ONE".into(), request),
        Message::ReplicaOf(Some(_)) => ("REPLICAOF".into(), request),
        Message::Hello { config_epoch, .. } => {
            (format!("Hello, config epoch {config_epoch}"), routine)
        }
        Message::HelloReply => ("Hello received".into(), response),
        Message::IsMasterDown { epoch: None, .. } => ("Is the master down?".into(), request),
        Message::IsMasterDown { epoch: Some(epoch), .. } => {
            (format!("Vote request, epoch {epoch}"), request)
        }
        Message::MasterState { vote: Some((epoch, _)), .. } => {
            (format!("Voted in epoch {epoch}"), response)
        }
        Message::MasterState { is_down, .. } => {
            (if *is_down { "Down" } else { "Not down" }.into(), success_style(*is_down))
        }
        Message::GetMaster => ("Get master address".into(), routine),
        Message::Master(_) => ("Master address".into(), response),
    };
    let letter = label.chars().next().unwrap_or('?');
    MessageView { letter, kind, tone, label, tag: tags::message_tag(message) }
}

/// The label of a command. A worker's Lua scripts are summarised.
fn command(purpose: Purpose, args: &[Bytes]) -> String {
    match (purpose, args) {
        (Purpose::Release, [_, _, _, _, token]) => format!("DEL lock if it is {token}"),
        (Purpose::Extend, [_, _, _, _, token, _]) => format!("Extend lock if it is {token}"),
        _ => join_line(args),
    }
}

fn effect((key, entry): &Change) -> String {
    let Some(entry) = entry else { return format!("DEL {key}") };
    let expiry = entry.expires_ms.map_or(String::new(), |ms| format!(" PXAT {ms}"));
    format!("SET {key} {}{expiry}", entry.value)
}

pub(crate) fn data(message: &Message) -> Data {
    match message {
        Message::Command(_, args) => data! { command: join_line(args) },
        Message::Reply(_, reply) => data! { reply: reply.to_string() },
        Message::Write(write) => data! { fence: write.fence },
        Message::Written(write, outcome) => {
            data! { fence: write.fence, accepted: *outcome == Outcome::Accepted }
        }
        Message::FullResync(data) => {
            data! { keys: data.keys.entries().len() as u64, offset: data.history.offset() }
        }
        Message::Replicate { changes, .. } => {
            data! { effects: changes.iter().map(effect).collect::<Datum>() }
        }
        Message::Ack(offset) => data! { offset: *offset },
        Message::Pong(Some(info)) => data! { master: info.master, offset: info.offset },
        Message::ReplicaOf(master) => data! { master: *master },
        Message::Hello { master, config_epoch, current_epoch } => {
            data! { master: *master, config_epoch: *config_epoch, epoch: *current_epoch }
        }
        Message::IsMasterDown { master, epoch } => data! { master: *master, epoch: *epoch },
        Message::MasterState { master, is_down, vote } => {
            let (epoch, candidate) = vote.unzip();
            data! { master: *master, down: *is_down, epoch: epoch, candidate: candidate }
        }
        Message::Master(master) => data! { master: *master },
        Message::Sync
        | Message::Disconnect
        | Message::Ping
        | Message::Pong(None)
        | Message::HelloReply
        | Message::GetMaster => Data::new(),
    }
}
