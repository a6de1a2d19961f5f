//! The kinds of messages, under the names that a user types: `lose append 1000`.

use kv::How;
use protocol::NodeId;
use raft::Message;

use crate::config::ClusterConfig;

/// All kinds.
pub(crate) const ALL: &[&str] = &[
    "request-vote",
    "vote-reply",
    "append",
    "append-reply",
    "heartbeat",
    "pre-vote",
    "pre-vote-reply",
    "request",
    "reply",
    "snapshot",
    "timeout-now",
    "confirm",
    "confirmed",
    "read-index",
    "read-index-reply",
    "read",
];

/// The kinds that fuzz runs lose by name. The others came later, and drawing them too would change
/// the result of every seed.
pub(crate) const FUZZED: &[&str] = ALL.split_at(9).0;

/// True if this node sends messages of this kind with these settings.
pub(crate) fn is_sent(config: &ClusterConfig, node: NodeId, kind: &str) -> bool {
    let (raft, reads) = (&config.store.raft, config.store.workload.reads);
    let is_client = config.roster.is_client(node);
    match kind {
        "request" => is_client,
        "read" => is_client && reads != How::Log,
        _ if is_client => false,
        "pre-vote" | "pre-vote-reply" => raft.pre_vote,
        "snapshot" => raft.snapshot_count.is_some(),
        "confirm" | "confirmed" | "read-index" | "read-index-reply" => {
            matches!(reads, How::ReadIndex | How::Lease)
        }
        _ => true,
    }
}

/// The kind of a message. A heartbeat is an `AppendEntries` without entries.
pub(crate) const fn of(message: &kv::Message) -> &'static str {
    match message {
        kv::Message::Raft(Message::RequestVote(_)) => "request-vote",
        kv::Message::Raft(Message::VoteReply(_)) => "vote-reply",
        kv::Message::Raft(Message::Append(append)) if append.entries.is_empty() => "heartbeat",
        kv::Message::Raft(Message::Append(_)) => "append",
        kv::Message::Raft(Message::AppendReply(_)) => "append-reply",
        kv::Message::Raft(Message::PreVote(_)) => "pre-vote",
        kv::Message::Raft(Message::PreVoteReply(_)) => "pre-vote-reply",
        kv::Message::Raft(Message::Snapshot(_)) => "snapshot",
        kv::Message::Raft(Message::TimeoutNow(_)) => "timeout-now",
        kv::Message::Raft(Message::Confirm(_)) => "confirm",
        kv::Message::Raft(Message::Confirmed(_)) => "confirmed",
        kv::Message::Raft(Message::ReadIndex(_)) => "read-index",
        kv::Message::Raft(Message::ReadIndexReply(_)) => "read-index-reply",
        kv::Message::Read { .. } => "read",
        kv::Message::Request { .. } => "request",
        kv::Message::Reply { .. } => "reply",
    }
}
