//! Raft's moves: Run for leader, Write, and Send the log.

use std::ops::RangeInclusive;

use kv_server::{Message, Note, ServerNote};
use sim::{PacketId, World};
use system_api::whiteboard::{LogParts, Phase, WhiteboardSpec};
use system_api::{Button, Cluster, NodeConditions};

use crate::system::RaftKv;

pub(crate) const WHITEBOARD: WhiteboardSpec = WhiteboardSpec {
    // Without a session, a client gives up a write at its first timeout.
    settings: &[
        ("noop", "off"),
        ("batch", "1"),
        ("spare", "0"),
        ("clients", "1"),
        ("sessions", "off"),
    ],
    unlike_paper: "no-ops, and several entries in a message",
    phases: &[
        Phase::new("Ask for votes", &["request-vote", "pre-vote"]),
        Phase {
            noun: "its log",
            ..Phase::new("Send the log", &["append", "heartbeat", "snapshot", "confirm"])
        },
        Phase::new("Hand over", &["timeout-now"]),
    ],
    moves: &[
        Button::new("timeout {node}", "", "").first_for_others("Run for leader"),
        Button::new("{client} put {key} {value} to {node}", "", "").first_for_leader("Write"),
        Button::only_first("put {key} {value} to leader", "c", "Write"),
        Button::only_first("get {key} to leader", "c", "Read"),
    ],
    alike: Some("s"),
    election_timer: Some("election"),
    log_timer: Some(("heartbeat", 1)),
    is_attempt: |note| {
        matches!(
            note.get(),
            Note::Raft(raft::Note::Campaigned { .. } | raft::Note::PreCampaigned { .. })
                | Note::Server(ServerNote::Accepted { .. })
        )
    },
    log: Some(LogParts {
        length: |world, node| raft_view::log_of::<RaftKv>(world, node).len(),
        added,
    }),
    sentences: include_str!("whiteboard.txt"),
    goals: &[NodeConditions {
        prefixes: &["s"],
        examples: &["leads", "entries 1", "entries 2", "committed 1", "committed 2"],
    }],
    ..WhiteboardSpec::PLAIN
};

/// A follower that rejects a message adds nothing, and the leader needs that reply to back up.
fn added(world: &World<Cluster>, id: PacketId) -> Option<RangeInclusive<u64>> {
    let Message::Raft(raft::Message::Append(append)) = world.packet(id)?.message.get() else {
        return None;
    };
    let previous = append.previous;
    let log = raft_view::server::<RaftKv>(world, id.to())?.log();
    let is_stored =
        !append.entries.is_empty() && raft::log::position(log, previous.index) == Some(previous);
    is_stored.then(|| previous.index.0 + 1..=previous.index.0 + append.entries.len())
}
