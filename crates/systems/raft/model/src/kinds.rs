//! The kinds of messages, under the names that a user types: `lose append 1000`.

use kv_server::ReadMode;
use protocol::NodeId;

use crate::config::ClusterConfig;

/// All kinds: Raft's and those of clients. Fuzz seeds depend on their order.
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

/// The kinds that fuzz runs drop selectively. Adding a kind would change the run of every seed.
pub(crate) const FUZZED: &[&str] = ALL.split_at(9).0;

/// Whether this node sends messages of this kind with these settings.
pub(crate) fn is_sent(config: &ClusterConfig, node: NodeId, kind: &str) -> bool {
    let (raft, reads) = (&config.store.raft, config.store.workload.reads);
    let is_client = config.servers <= node.0;
    match kind {
        "request" => is_client,
        "read" => is_client && reads != ReadMode::Log,
        _ if is_client => false,
        "reply" => true,
        "confirm" | "confirmed" | "read-index" | "read-index-reply" => {
            matches!(reads, ReadMode::ReadIndex | ReadMode::Lease)
        }
        _ => raft_view::sends(raft, kind),
    }
}

/// The kind of a message.
pub(crate) const fn kind(message: &kv_server::Message) -> &'static str {
    match message {
        kv_server::Message::Raft(message) => raft_view::kind(message),
        kv_server::Message::Read { .. } => "read",
        kv_server::Message::Request { .. } => "request",
        kv_server::Message::Reply { .. } => "reply",
    }
}
