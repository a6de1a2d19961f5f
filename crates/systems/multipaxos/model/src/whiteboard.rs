//! The moves of Multi-Paxos: Run for leader, Write, and Send the log.

use multipaxos::{BallotReason, Note, ValueSource};
use system_api::whiteboard::{Phase, WhiteboardSpec};
use system_api::{Button, NodeConditions};

pub(crate) const WHITEBOARD: WhiteboardSpec = WhiteboardSpec {
    // Without a session, a client gives up a write at its first timeout.
    settings: &[("clients", "1"), ("sessions", "off")],
    phases: &[
        Phase::new("Repeat Prepare", &["prepare"]),
        Phase {
            noun: "its log",
            ..Phase::new("Send the log", &["accept", "heartbeat", "chosen", "checkpoint"])
        },
    ],
    moves: &[
        Button::new("timeout {node}", "", "").first_for_others("Run for leader"),
        Button::new("{client} put {key} {value} to {node}", "", "").first_for_leader("Write"),
        Button::only_first("put {key} {value} to leader", "c", "Write"),
        Button::only_first("get {key} to leader", "c", "Read"),
    ],
    election_timer: Some("election"),
    log_timer: Some(("heartbeat", 1)),
    is_attempt: |note| {
        matches!(
            note.get(),
            Note::Prepared {
                reason: BallotReason::NoLeader | BallotReason::TimedOut | BallotReason::Manual,
                ..
            } | Note::Proposed { source: ValueSource::Queue, .. }
        )
    },
    sentences: include_str!("whiteboard.txt"),
    goals: &[NodeConditions { prefixes: &["s"], examples: &["leads", "executed 1", "executed 2"] }],
    ..WhiteboardSpec::PLAIN
};
