//! The moves of Paxos: Prepare, with a value, and Accept.

use system_api::whiteboard::{Phase, WhiteboardSpec};
use system_api::{Button, NodeConditions};

pub(crate) const WHITEBOARD: WhiteboardSpec = WhiteboardSpec {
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
    goals: &[
        NodeConditions { prefixes: &["s", "a"], examples: &["accepted {value}"] },
        NodeConditions { prefixes: &["s", "l"], examples: &["learned {value}"] },
    ],
    ..WhiteboardSpec::PLAIN
};
