//! The short labels drawn on messages, with the packet names of `Leader.java` and the commands of
//! `zkCli`.

use scene::clip;
use zab::{FromLeader, FromLearner, ServerState};
use zookeeper::{
    CreateMode, Message, Op, Outcome, Path, PeerPacket, Response, Sequential, ToClient, ToServer,
    WatchEvent, ZabMessage,
};

use crate::format::{self, short_name};
use crate::messages::sets_watch;
use crate::node_view::short_zxid;

/// The maximum length of a tag, in characters.
const TAG_MAX: usize = 24;

/// The tag of a message; empty for pings and their replies.
pub(crate) fn message_tag(message: &Message) -> String {
    let tag = match message {
        Message::Zab(message) => zab_tag(message),
        Message::Peer { packet, .. } => peer_tag(packet),
        Message::ToServer { packet, .. } => match packet {
            ToServer::Connect { session: None, .. } => "connect".to_owned(),
            ToServer::Connect { session: Some(_), .. } => "reconnect".to_owned(),
            ToServer::Request { op, .. } => request(op),
            ToServer::Ping => String::new(),
            ToServer::Close => "disconnect".to_owned(),
        },
        Message::ToClient { packet, .. } => match packet {
            ToClient::Connected { session: Some(_) } => "connected".to_owned(),
            ToClient::Connected { session: None } => "session expired".to_owned(),
            ToClient::Reply { outcome, .. } => reply(outcome),
            ToClient::Notify(event) => notification(event, TAG_MAX),
            ToClient::Pong => String::new(),
            ToClient::Close => "disconnect".to_owned(),
        },
    };
    clip(tag, TAG_MAX)
}

fn zab_tag(message: &ZabMessage) -> String {
    match message {
        zab::Message::Notification(notification) => match notification.vote {
            None => "no vote".to_owned(),
            Some(vote) if notification.server_state == ServerState::Looking => {
                format!("vote s{}, zxid {}", vote.leader.0 + 1, short_zxid(vote.zxid))
            }
            Some(vote) => format!("leader is s{}", vote.leader.0 + 1),
        },
        zab::Message::ToLeader { packet, .. } => match packet {
            FromLearner::Info { .. } => "FOLLOWERINFO".to_owned(),
            FromLearner::AckEpoch { .. } => "ACKEPOCH".to_owned(),
            FromLearner::Ack { zxid } if zxid.is_epoch_start() => "ACK NEWLEADER".to_owned(),
            FromLearner::Ack { zxid } => format!("ACK {}", short_zxid(*zxid)),
            FromLearner::Pong => String::new(),
            FromLearner::Close => "disconnect".to_owned(),
        },
        zab::Message::ToLearner { packet, .. } => match packet {
            FromLeader::Info { epoch } => format!("LEADERINFO e{}", epoch.0),
            FromLeader::Diff { .. } => "DIFF".to_owned(),
            FromLeader::Trunc { to } => format!("TRUNC to {}", short_zxid(*to)),
            FromLeader::Snap(image) => format!("SNAP {}", short_zxid(image.zxid)),
            FromLeader::Proposal(entry) => format!("PROPOSAL {}", short_zxid(entry.zxid)),
            FromLeader::Commit { zxid } => format!("COMMIT {}", short_zxid(*zxid)),
            FromLeader::Inform(entry) => format!("INFORM {}", short_zxid(entry.zxid)),
            FromLeader::NewLeader { epoch } => format!("NEWLEADER e{}", epoch.0),
            FromLeader::UpToDate => "UPTODATE".to_owned(),
            FromLeader::Ping => String::new(),
            FromLeader::Close => "disconnect".to_owned(),
        },
    }
}

fn peer_tag(packet: &PeerPacket) -> String {
    match packet {
        PeerPacket::Request(_) => "REQUEST",
        PeerPacket::Sync { .. } => "SYNC",
        PeerPacket::Synced { .. } => "SYNC reply",
        PeerPacket::Revalidate { .. } => "REVALIDATE",
        PeerPacket::Revalidated { timeout_ms: Some(_), .. } => "session valid",
        PeerPacket::Revalidated { timeout_ms: None, .. } => "session expired",
        PeerPacket::Touch(_) => "",
    }
    .to_owned()
}

/// A request as a `zkCli` command, without its data and with a short path.
pub(crate) fn request(op: &Op) -> String {
    let (command, path) = match op {
        Op::Create { path, mode, sequential, .. } => {
            let command = match (*sequential == Sequential::Yes, *mode == CreateMode::Ephemeral) {
                (true, true) => "create -s -e",
                (true, false) => "create -s",
                (false, true) => "create -e",
                (false, false) => "create",
            };
            (command, path)
        }
        Op::Delete { path, .. } => ("delete", path),
        Op::Set { path, data, .. } => return format!("set {} {data}", znode(path)),
        Op::Check { path, .. } => ("check", path),
        Op::Get { path, .. } => ("get", path),
        Op::Exists { path, .. } => ("stat", path),
        Op::Children { path, .. } => ("ls", path),
        Op::Sync { path } => ("sync", path),
        Op::AddWatch { path, .. } => return format!("addWatch {}", znode(path)),
        Op::Ephemerals { path } => ("getEphemerals", path),
        Op::RemoveWatches { path } => ("removewatches", path),
        Op::Multi(_) => return "multi".to_owned(),
        Op::SetWatches(_) => return "setWatches".to_owned(),
        Op::Close => return "closeSession".to_owned(),
    };
    format!("{command}{} {}", if sets_watch(op) { " -w" } else { "" }, znode(path))
}

/// The result of a request.
pub(crate) fn reply(outcome: &Outcome) -> String {
    match outcome {
        Err(code) => code.name().to_owned(),
        Ok(Response::Created { path, .. }) => format!("created {}", znode(path)),
        Ok(Response::Data { data, .. }) if !data.is_empty() => format!("“{data}”"),
        Ok(Response::Children { names, .. }) => {
            let names: Vec<String> = names.iter().map(|name| short_name(name)).collect();
            format!("[{}]", names.join(", "))
        }
        Ok(Response::Multi(results)) if results.iter().any(Result::is_err) => {
            "multi failed".to_owned()
        }
        Ok(_) => "OK".to_owned(),
    }
}

/// The type of a watch notification, and its znode if both fit in `max` characters.
pub(crate) fn notification(event: &WatchEvent, max: usize) -> String {
    let kind = format::event_type(event.kind);
    let full = format!("{kind} {}", znode(&event.path));
    if full.chars().count() <= max { full } else { kind.to_owned() }
}

/// A short name for a znode: its path at the top level, and its [`short_name`] below.
pub(crate) fn znode(path: &Path) -> String {
    let is_top = path.parent().is_none_or(|parent| parent.parent().is_none());
    format!("{}{}", if is_top { "/" } else { "" }, short_name(path.name()))
}
