//! Short descriptions of requests, replies and events, in `etcdctl`'s terms.

use etcd::{CallError, EndReason, Request, Response};
use mvcc::{
    Bytes, Event, EventKind, KeyRange, KeyValue, Op, Put, RangeResponse, Relation, Target, Txn,
};
use scene::clip;
use sim::Names;

/// The maximum length of a key or value in a sentence, in characters.
const TEXT_MAX: usize = 28;

/// `1 key`, `2 keys`.
pub(crate) fn plural(count: impl TryInto<u64>, noun: &str) -> String {
    let count = count.try_into().unwrap_or(u64::MAX);
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// A key or value, truncated if it is long.
pub(crate) fn text(bytes: &Bytes) -> String {
    if bytes.is_empty() { "\"\"".to_owned() } else { clip(bytes.to_string(), TEXT_MAX) }
}

/// The prefix, if `keys` is exactly a prefix range.
pub(crate) fn prefix(keys: &KeyRange) -> Option<Bytes> {
    if *keys == KeyRange::all() {
        return Some(Bytes::default());
    }
    (*keys == KeyRange::prefix(keys.key.clone())).then(|| keys.key.clone())
}

/// `color`, `app/*` or `[a, c)`.
pub(crate) fn keys(keys: &KeyRange) -> String {
    match prefix(keys) {
        Some(prefix) => format!("{}*", clip(prefix.to_string(), TEXT_MAX)),
        None if keys.end.is_empty() => text(&keys.key),
        None if keys.is_open_ended() => format!("[{}, ∞)", text(&keys.key)),
        None => format!("[{}, {})", text(&keys.key), text(&keys.end)),
    }
}

/// `color = blue`, or only the key if its value is empty.
pub(crate) fn key_value(key: &Bytes, value: &Bytes) -> String {
    if value.is_empty() { text(key) } else { format!("{} = {}", text(key), text(value)) }
}

fn put(put: &Put) -> String {
    let value = if put.value.is_empty() { String::new() } else { format!(" {}", text(&put.value)) };
    format!("put {}{value}", text(&put.key))
}

/// Describes a transaction by its first success operation.
fn txn(txn: &Txn) -> String {
    match txn.success.first() {
        None => "txn".to_owned(),
        Some(Op::Put(put)) => format!("txn: put {}", text(&put.key)),
        Some(op @ (Op::Range(_) | Op::DeleteRange(_))) => {
            format!("txn: {}", store_request(&op.clone().into()))
        }
    }
}

pub(crate) fn store_request(request: &mvcc::Request) -> String {
    match request {
        mvcc::Request::Range(range) if 0 < range.revision => {
            format!("get {} --rev {}", keys(&range.keys), range.revision)
        }
        mvcc::Request::Range(range) => format!("get {}", keys(&range.keys)),
        mvcc::Request::Put(it) => put(it),
        mvcc::Request::DeleteRange(delete) => format!("del {}", keys(&delete.keys)),
        mvcc::Request::Txn(it) => txn(it),
        mvcc::Request::Compact(revision) => format!("compaction {revision}"),
        mvcc::Request::LeaseGrant { ttl, .. } => format!("lease grant {ttl}"),
        mvcc::Request::LeaseRevoke(lease) => format!("lease revoke {lease}"),
        mvcc::Request::LeaseCheckpoint(_) => "lease checkpoint".to_owned(),
    }
}

/// A request abbreviated for a log cell.
pub(crate) fn log_cell(request: &mvcc::Request) -> String {
    match request {
        mvcc::Request::Put(put) if put.value.is_empty() => text(&put.key),
        mvcc::Request::Put(put) => format!("{}={}", text(&put.key), text(&put.value)),
        mvcc::Request::Txn(txn) => txn_cell(txn),
        mvcc::Request::LeaseGrant { ttl, .. } => format!("grant {ttl} s"),
        mvcc::Request::LeaseRevoke(lease) => format!("revoke {lease}"),
        mvcc::Request::LeaseCheckpoint(_) => "checkpoint".to_owned(),
        mvcc::Request::Range(_) | mvcc::Request::DeleteRange(_) | mvcc::Request::Compact(_) => {
            store_request(request)
        }
    }
}

/// The first operation of a transaction, and its first comparison: `stock=0 if mod=2`.
fn txn_cell(txn: &Txn) -> String {
    let first = txn.success.first();
    let action = first.map_or("txn".to_owned(), |op| log_cell(&op.clone().into()));
    let Some(compare) = txn.compare.first() else { return action };
    let is_same_key = matches!(first, Some(Op::Put(put)) if put.key == compare.keys.key);
    let key = if is_same_key { String::new() } else { format!("({})", keys(&compare.keys)) };
    let (field, operand) = match &compare.target {
        Target::Create(0) if is_same_key && compare.relation == Relation::Equal => {
            return format!("{action} if absent");
        }
        Target::Version(number) => ("version", number.to_string()),
        Target::Create(number) => ("create", number.to_string()),
        Target::Mod(number) => ("mod", number.to_string()),
        Target::Lease(number) => ("lease", number.to_string()),
        Target::Value(value) => ("value", text(value)),
    };
    let relation = match compare.relation {
        Relation::Equal => "=",
        Relation::Greater => ">",
        Relation::Less => "<",
        Relation::NotEqual => "≠",
    };
    format!("{action} if {field}{key}{relation}{operand}")
}

pub(crate) fn request(request: &Request, names: Names<'_>) -> String {
    match request {
        Request::Store(request) => store_request(request),
        Request::LeaseKeepAlive(lease) => format!("keep-alive {lease}"),
        Request::LeaseTimeToLive(lease) => format!("lease timetolive {lease}"),
        Request::LeaseLeases => "lease list".to_owned(),
        Request::MemberList => "member list".to_owned(),
        Request::MemberAdd(node) => format!("member add {}", names(*node)),
        Request::MemberAddLearner(node) => format!("member add {} --learner", names(*node)),
        Request::MemberPromote(node) => format!("member promote {}", names(*node)),
        Request::MemberRemove(node) => format!("member remove {}", names(*node)),
        Request::Status => "endpoint status".to_owned(),
        Request::MoveLeader(node) => format!("move-leader {}", names(*node)),
    }
}

fn range(range: &RangeResponse) -> String {
    match &range.kvs[..] {
        [] => "no key".to_owned(),
        [KeyValue { key, value, .. }] => key_value(key, value),
        kvs => plural(kvs.len(), "key"),
    }
}

pub(crate) fn response(response: &Response) -> String {
    use mvcc::Response::{
        Compact, DeleteRange, LeaseCheckpoint, LeaseGrant, LeaseRevoke, Put, Range, Txn,
    };
    match response {
        Response::Store(Range(it)) => range(it),
        Response::Store(Put(put)) => format!("OK, rev {}", put.revision),
        Response::Store(DeleteRange(delete)) => format!("{} deleted", delete.deleted),
        Response::Store(Txn(txn)) => {
            format!("{}, rev {}", if txn.succeeded { "SUCCESS" } else { "FAILURE" }, txn.revision)
        }
        Response::Store(Compact(_)) => "compacted".to_owned(),
        Response::Store(LeaseGrant { id, ttl, .. }) => format!("lease {id}, TTL {ttl} s"),
        Response::Store(LeaseRevoke(_)) => "revoked".to_owned(),
        Response::LeaseKeepAlive(0) | Response::LeaseTimeToLive(None) => "lease expired".to_owned(),
        Response::LeaseKeepAlive(ttl) => format!("TTL {ttl} s"),
        Response::LeaseTimeToLive(Some(lease)) => format!("{} s remaining", lease.remaining),
        Response::LeaseLeases(leases) => plural(leases.len(), "lease"),
        Response::Members(members) => plural(members.members().count(), "member"),
        Response::Status(status) => format!("Raft index {}", status.commit.0),
        Response::Store(LeaseCheckpoint(_)) | Response::MoveLeader => "OK".to_owned(),
    }
}

pub(crate) fn call_error(failure: CallError) -> &'static str {
    match failure {
        CallError::Etcd(it) => it.summary(),
        CallError::DeadlineExceeded => "deadline exceeded",
        CallError::Unavailable => "connection lost",
    }
}

/// An error to show beside a node, in at most 20 characters.
pub(crate) fn short_call_error(failure: CallError) -> &'static str {
    use mvcc::Error::{Compacted, FutureRevision, LeaseNotFound, Timeout, TimeoutLeaderFailure};
    match failure {
        CallError::Etcd(Compacted) => "revision compacted",
        CallError::Etcd(FutureRevision) => "future revision",
        CallError::Etcd(LeaseNotFound) => "lease not found",
        CallError::Etcd(Timeout | TimeoutLeaderFailure) => "request timed out",
        CallError::Etcd(_) | CallError::DeadlineExceeded | CallError::Unavailable => {
            Some(call_error(failure)).filter(|text| text.len() <= 20).unwrap_or("request refused")
        }
    }
}

/// The trace code and the node label of an end reason.
pub(crate) const fn end_reason(reason: EndReason) -> (&'static str, &'static str) {
    match reason {
        EndReason::Released => ("released", "released"),
        EndReason::SessionExpired => ("session_expired", "session expired"),
        EndReason::KeyLost => ("key_lost", "key was deleted"),
        EndReason::Fenced => ("fenced", "write rejected"),
        EndReason::WriteTimedOut => ("write_timed_out", "write timed out"),
        EndReason::ReportFailed => ("report_failed", "stepped down"),
        EndReason::Rejected(_) => ("refused", "request refused"),
    }
}

/// `PUT color = blue`, `DELETE color` or `3 events`.
pub(crate) fn events(events: &[Event]) -> String {
    let [Event { kind, kv, .. }] = events else { return plural(events.len(), "event") };
    match kind {
        EventKind::Put => format!("PUT {}", key_value(&kv.key, &kv.value)),
        EventKind::Delete => format!("DELETE {}", text(&kv.key)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_key_ranges() {
        let between = KeyRange { key: "a".into(), end: "c".into() };
        let ranges =
            [KeyRange::key("a"), KeyRange::prefix("a/"), KeyRange::all(), KeyRange::from_key("a")];
        let shown: Vec<String> = ranges.iter().chain([&between]).map(keys).collect();
        assert_eq!(shown, ["a", "a/*", "*", "[a, ∞)", "[a, c)"]);
    }
}
