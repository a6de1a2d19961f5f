//! The moves of Paxos: Prepare, with a value, and Accept.

use system_api::Button;
use system_api::whiteboard::{Phase, Whiteboard};

pub(crate) const WHITEBOARD: Whiteboard = Whiteboard {
    phases: &[Phase::new("Repeat Prepare", &["prepare"]), Phase::new("Accept", &["accept"])],
    moves: &[
        Button::only_first("{client} propose {value} to {node}", "p", "Prepare"),
        Button::only_first("prepare", "p", "Prepare"),
        Button::only_first("{client} propose {value} to {node}", "s", "Prepare"),
        Button::only_first("prepare", "s", "Prepare"),
        Button::only_first("propose {value}", "c", "Propose"),
    ],
    listeners: Some("l"),
    alike: Some("a"),
    sentences: include_str!("whiteboard.txt"),
    ..Whiteboard::PLAIN
};
