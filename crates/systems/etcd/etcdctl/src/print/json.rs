//! `--write-out=json`, with the field order and `omitempty` behaviour of Go's encoder.

use std::fmt::{self, Display};

use data_encoding::BASE64;
use mvcc::{Event, EventKind, KeyValue, LeaseId, OpResponse, Response, Revision};

use crate::go::{self, quote};
use crate::{Header, Health, Member, Reply, Status, TimeToLive};

/// The values that are omitted from a protobuf message.
const ZERO_VALUES: [&str; 4] = ["0", "false", "\"\"", "[]"];

#[derive(Default)]
struct Object(Vec<String>);

impl Object {
    fn always(mut self, name: &str, value: impl Display) -> Self {
        self.0.push(format!("\"{name}\":{value}"));
        self
    }

    fn unless_zero(self, name: &str, value: impl Display) -> Self {
        let value = value.to_string();
        if ZERO_VALUES.contains(&value.as_str()) { self } else { self.always(name, value) }
    }

    fn optional(self, name: &str, value: Option<impl Display>) -> Self {
        value.into_iter().fold(self, |object, value| object.always(name, value))
    }
}

impl Display for Object {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{{{}}}", self.0.join(","))
    }
}

fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    let items: Vec<_> = items.into_iter().map(|item| item.to_string()).collect();
    format!("[{}]", items.join(","))
}

fn base64(bytes: &[u8]) -> String {
    quote(BASE64.encode(bytes))
}

pub(super) fn print(header: Header, reply: &Reply) -> String {
    let without_revision = Header { revision: 0, ..header };
    let object = match reply {
        Reply::Store(response) => store(header, response),
        Reply::Events(events) => watch(header, events, 0),
        Reply::Compacted(revision) => watch(without_revision, &[], *revision),
        Reply::Renewed(id, ttl) => inline(header).always("ID", id.0).always("TTL", ttl),
        Reply::TimeToLive(id, state) => time_to_live(header, *id, state.as_ref()),
        Reply::Leases(ids) => {
            let ids = ids.iter().map(|id| Object::default().always("id", id.0));
            inline(header).always("leases", list(ids))
        }
        Reply::Members(all) => {
            nested(without_revision).unless_zero("members", list(all.iter().map(member)))
        }
        Reply::MemberAdded(id, all) => nested(without_revision)
            .optional("member", all.iter().find(|it| it.id == *id).map(member))
            .unless_zero("members", list(all.iter().map(member))),
        Reply::LeaderMoved(_) => Object::default(),
        Reply::Status(all) => return list(all.iter().map(status)),
        Reply::Health(all) => return list(all.iter().map(health)),
    };
    object.to_string()
}

/// The fields of the header. Lease responses embed them directly.
fn inline(header: Header) -> Object {
    Object::default()
        .unless_zero("cluster_id", header.cluster_id)
        .unless_zero("member_id", header.member_id)
        .unless_zero("revision", header.revision)
        .unless_zero("raft_term", header.raft_term)
}

fn nested(header: Header) -> Object {
    Object::default().always("header", inline(header))
}

fn kv(kv: &KeyValue) -> Object {
    Object::default()
        .unless_zero("key", base64(&kv.key))
        .unless_zero("create_revision", kv.create_revision)
        .unless_zero("mod_revision", kv.mod_revision)
        .unless_zero("version", kv.version)
        .unless_zero("value", base64(&kv.value))
        .optional("lease", kv.lease.map(|id| id.0))
}

fn store(header: Header, response: &Response) -> Object {
    let header = Header { revision: response.revision(), ..header };
    let object = nested(header);
    match response {
        Response::Range(range) => object
            .unless_zero("kvs", list(range.kvs.iter().map(kv)))
            .unless_zero("more", range.more)
            .unless_zero("count", range.count),
        Response::Put(put) => object.optional("prev_kv", put.prev_kv.as_ref().map(kv)),
        Response::DeleteRange(del) => object
            .unless_zero("deleted", del.deleted)
            .unless_zero("prev_kvs", list(del.prev_kvs.iter().map(kv))),
        Response::Txn(txn) => object
            .unless_zero("succeeded", txn.succeeded)
            .unless_zero("responses", list(txn.responses.iter().map(operation))),
        Response::LeaseGrant { id, ttl, .. } => {
            inline(header).always("ID", id.0).always("TTL", ttl).always("Error", quote(""))
        }
        Response::Compact(_) | Response::LeaseRevoke(_) | Response::LeaseCheckpoint(_) => object,
    }
}

fn operation(response: &OpResponse) -> Object {
    let name = match response {
        OpResponse::Range(_) => "ResponseRange",
        OpResponse::Put(_) => "ResponsePut",
        OpResponse::DeleteRange(_) => "ResponseDeleteRange",
    };
    let inner = store(Header::default(), &response.clone().into());
    Object::default().always("Response", Object::default().always(name, inner))
}

fn watch(header: Header, events: &[Event], compacted: Revision) -> Object {
    let event = |event: &Event| {
        Object::default()
            .unless_zero("type", u8::from(event.kind == EventKind::Delete))
            .always("kv", kv(&event.kv))
            .optional("prev_kv", event.prev_kv.as_ref().map(kv))
    };
    Object::default()
        .always("Header", inline(header))
        .always("Events", list(events.iter().map(event)))
        .always("CompactRevision", compacted)
        .always("Canceled", compacted > 0)
        .always("Created", false)
}

fn time_to_live(header: Header, id: LeaseId, state: Option<&TimeToLive>) -> Object {
    let keys = state.map(|state| &state.keys).filter(|keys| !keys.is_empty());
    let keys = keys.map(|keys| list(keys.iter().map(|key| base64(key))));
    inline(header)
        .always("id", id.0.cast_signed())
        .always("ttl", state.map_or(-1, |state| state.remaining.cast_signed()))
        .always("granted-ttl", state.map_or(0, |state| state.granted))
        .always("keys", keys.as_deref().unwrap_or("null"))
}

fn member(member: &Member) -> Object {
    Object::default()
        .always("ID", member.id)
        .always("name", quote(&member.name))
        .always("peerURLs", list([quote(&member.peer_url)]))
        .always("clientURLs", list([quote(&member.client_url)]))
        .unless_zero("isLearner", member.is_learner)
}

fn status(status: &Status) -> Object {
    let inner = nested(status.header)
        .always("version", quote(Status::VERSION))
        .unless_zero("dbSize", status.db_size)
        .optional("leader", status.leader)
        .unless_zero("raftIndex", status.raft_index)
        .unless_zero("raftTerm", status.header.raft_term)
        .unless_zero("raftAppliedIndex", status.applied_index)
        .unless_zero("errors", list(status.error().map(quote)))
        .unless_zero("dbSizeInUse", status.db_size)
        .unless_zero("isLearner", status.is_learner);
    Object::default().always("Endpoint", quote(&status.endpoint)).always("Status", inner)
}

fn health(health: &Health) -> Object {
    Object::default()
        .always("endpoint", quote(&health.endpoint))
        .always("health", health.error.is_none())
        .always("took", quote(go::duration(health.took_us)))
        .optional("error", health.error.as_ref().map(quote))
}
