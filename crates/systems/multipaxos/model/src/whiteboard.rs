//! The moves of Multi-Paxos: Run for leader, Write, and Send the log.

use system_api::Button;
use system_api::whiteboard::{Phase, Whiteboard};

pub(crate) const WHITEBOARD: Whiteboard = Whiteboard {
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
    sentences: include_str!("whiteboard.txt"),
    ..Whiteboard::PLAIN
};
