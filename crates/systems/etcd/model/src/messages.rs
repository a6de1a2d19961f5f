//! Message kinds, how messages are drawn, and their fields in traces.

use etcd::{Config, Message, Request, Response, WatchResponse};
use fenced_storage::Outcome;
use mvcc::Error;
use protocol::NodeId;
use raft_view::HasRaft;
use scene::PacketKind::{self, Granted, Refused};
use scene::{Tone, clip};
use system_api::{Data, Datum, data};
use view_model::MessageView;

use crate::display;
use crate::system::Etcd;

/// The maximum length of the text drawn on a message, in characters.
const TAG_MAX: usize = 24;

const MEMBER_KINDS: [&str; 6] =
    ["propose", "forward", "forward-reply", "connected", "reply", "watch-response"];
const CLIENT_KINDS: [&str; 5] = ["connect", "request", "watch", "cancel-watch", "write"];
const STORAGE_KINDS: [&str; 1] = ["write-reply"];

/// All message kinds, as named in commands such as `lose propose 1000`.
pub(crate) const KINDS: &[&str] = &{
    let parts: [&[&str]; 4] = [raft_view::KINDS, &MEMBER_KINDS, &CLIENT_KINDS, &STORAGE_KINDS];
    let mut all = [""; raft_view::KINDS.len()
        + MEMBER_KINDS.len()
        + CLIENT_KINDS.len()
        + STORAGE_KINDS.len()];
    let (mut part, mut filled) = (0, 0);
    while part < parts.len() {
        all.split_at_mut(filled).1.split_at_mut(parts[part].len()).0.copy_from_slice(parts[part]);
        filled += parts[part].len();
        part += 1;
    }
    all
};

pub(crate) const fn kind(message: &Message) -> &'static str {
    match message {
        Message::Raft(message) => raft_view::kind(message),
        Message::Heartbeat { .. } => "append",
        Message::Propose(_) => "propose",
        Message::Forward(..) => "forward",
        Message::ForwardReply(..) => "forward-reply",
        Message::Connect => "connect",
        Message::Connected => "connected",
        Message::Request(..) => "request",
        Message::Reply(..) => "reply",
        Message::Watch(..) => "watch",
        Message::CancelWatch(_) => "cancel-watch",
        Message::WatchReply(..) => "watch-response",
        Message::Write(_) => "write",
        Message::WriteReply(..) => "write-reply",
    }
}

pub(crate) fn sends(config: &Config, node: NodeId, kind: &str) -> bool {
    if config.member.ids().contains(node) {
        MEMBER_KINDS.contains(&kind) || raft_view::sends(&config.member.raft, kind)
    } else if config.storage_id() == Some(node) {
        STORAGE_KINDS.contains(&kind)
    } else {
        CLIENT_KINDS.contains(&kind) && (kind != "write" || config.storage.is_some())
    }
}

/// Requests refer only to members, so names can be derived from node IDs.
fn request_text(request: &Request) -> String {
    display::request(request, &|member| format!("s{}", member.0 + 1))
}

fn result_text(result: Result<&Response, &Error>) -> (PacketKind, String) {
    match result {
        Ok(response) => (Granted, display::response(response)),
        Err(error) => (Refused, error.summary().to_owned()),
    }
}

fn watch_text(response: &WatchResponse) -> (PacketKind, String) {
    match response {
        WatchResponse::Created(_) => (Granted, "watch created".to_owned()),
        WatchResponse::Events(events) => (PacketKind::Request, display::events(events)),
        WatchResponse::Progress(revision) => (Granted, format!("progress, rev {revision}")),
        WatchResponse::Compacted(revision) => (Refused, format!("compacted at rev {revision}")),
        WatchResponse::Cancelled(it) => (Refused, format!("cancelled: {}", it.summary())),
    }
}

pub(crate) fn view(message: &Message) -> MessageView {
    use PacketKind::Request;
    let (letter, (kind, label)) = match message {
        Message::Raft(message) => return raft_view::message_view::<Etcd>(message),
        Message::Heartbeat { commit } => {
            ('H', (Request, format!("Heartbeat, commit {}", commit.0)))
        }
        Message::Propose(op) => ('F', (Request, format!("Propose({})", Etcd::op_cell(op)))),
        Message::Forward(_, request) => ('F', (Request, request_text(request))),
        Message::ForwardReply(_, result) => ('F', result_text(result.as_deref())),
        Message::Connect => ('C', (Request, "connect".to_owned())),
        Message::Connected => ('C', (Granted, "connected".to_owned())),
        Message::Request(_, request) => ('Q', (Request, request_text(request))),
        Message::Reply(_, result) => ('Q', result_text(result.as_deref().map(|it| &it.response))),
        Message::Watch(_, watch) => {
            let from =
                if watch.start == 0 { String::new() } else { format!(" --rev {}", watch.start) };
            ('W', (Request, format!("watch {}{from}", display::keys(&watch.keys))))
        }
        Message::CancelWatch(_) => ('W', (Request, "cancel watch".to_owned())),
        Message::WatchReply(_, response) => ('W', watch_text(response)),
        Message::Write(write) => {
            let token = write.fence.map(|fence| format!(", token {fence}"));
            ('D', (Request, format!("write{}", token.unwrap_or_default())))
        }
        Message::WriteReply(_, Outcome::Accepted) => ('D', (Granted, "written".to_owned())),
        Message::WriteReply(_, Outcome::Rejected { .. }) => {
            ('D', (Refused, "stale token".to_owned()))
        }
    };
    let is_long_proposal =
        matches!(message, Message::Propose(_)) && TAG_MAX < label.chars().count();
    let tag = if is_long_proposal { "Propose" } else { &label };
    let is_background =
        matches!(message, Message::Connect | Message::Connected | Message::CancelWatch(_));
    let is_event = matches!(message, Message::WatchReply(_, WatchResponse::Events(_)));
    MessageView {
        letter,
        kind,
        tone: if is_event { Tone::Warning } else { Tone::Plain },
        tag: if is_background { String::new() } else { clip(tag.to_owned(), TAG_MAX) },
        label,
    }
}

fn result_data(result: Result<&Response, &Error>) -> Data {
    match result {
        Ok(response) => data! { response: display::response(response) },
        Err(error) => data! { error: error.message() },
    }
}

/// The fields of a message on a watch stream.
pub(crate) fn watch_data(response: &WatchResponse) -> Data {
    match response {
        WatchResponse::Created(revision) => data! { response: "created", revision: *revision },
        WatchResponse::Events(events) => data! {
            response: "events",
            revision: events.last().map(mvcc::Event::revision),
            events: events.chunks(1).map(display::events).collect::<Datum>(),
        },
        WatchResponse::Progress(revision) => data! { response: "progress", revision: *revision },
        WatchResponse::Compacted(revision) => data! { response: "compacted", revision: *revision },
        WatchResponse::Cancelled(error) => data! { response: "cancelled", error: error.message() },
    }
}

pub(crate) fn data(from: NodeId, message: &Message) -> Data {
    match message {
        Message::Raft(message) => raft_view::message_data::<Etcd>(from, message),
        Message::Heartbeat { commit } => data! { leaderId: from, leaderCommit: commit.0 },
        Message::Propose(op) => Etcd::op_data(op),
        Message::Forward(caller, request) => {
            data! { client: caller.client, request: request_text(request) }
        }
        Message::ForwardReply(caller, result) => {
            [data! { client: caller.client }, result_data(result.as_deref())].concat()
        }
        Message::Connect | Message::Connected => Data::new(),
        Message::Request(serial, request) => {
            data! { id: serial.number, request: request_text(request) }
        }
        Message::Reply(serial, result) => {
            let revision = result.as_ref().ok().map(|reply| reply.header.revision);
            let result = result_data(result.as_deref().map(|reply| &reply.response));
            [data! { id: serial.number, revision: revision }, result].concat()
        }
        Message::Watch(serial, watch) => data! {
            id: serial.number, keys: display::keys(&watch.keys), start_revision: watch.start,
            require_leader: watch.require_leader,
        },
        Message::CancelWatch(serial) => data! { id: serial.number },
        Message::WatchReply(serial, response) => {
            [data! { id: serial.number }, watch_data(response)].concat()
        }
        Message::Write(write) => data! { token: write.fence },
        Message::WriteReply(write, outcome) => {
            data! { token: write.fence, accepted: *outcome == Outcome::Accepted }
        }
    }
}
