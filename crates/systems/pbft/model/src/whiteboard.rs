//! The moves of PBFT: a request, each phase, and a change of the view.

use system_api::whiteboard::{Mover, Phase, WhiteboardSpec};
use system_api::{Button, NodeConditions};

use crate::system::Message;

fn view(message: &system_api::Message) -> u64 {
    let message: &Message = message.get();
    if let Message::Prepare(prepare) = message {
        prepare.0.view.0
    } else if let Message::Commit(commit) = message {
        commit.0.view.0
    } else {
        0
    }
}

/// A phase in which every replica that has come so far sends to all others.
const fn joint(label: &'static str, noun: &'static str, kinds: &'static [&'static str]) -> Phase {
    Phase { noun, view, mover: Mover::All, ..Phase::new(label, kinds) }
}

pub(crate) const WHITEBOARD: WhiteboardSpec = WhiteboardSpec {
    phases: &[
        joint("Pre-prepare", "PRE-PREPARE", &["pre-prepare"]),
        joint("Prepare", "PREPARE", &["prepare"]),
        joint("Commit", "COMMIT", &["commit"]),
        joint("Checkpoint", "CHECKPOINT", &["checkpoint"]),
        joint("View change", "VIEW-CHANGE", &["view-change"]),
        joint("New view", "NEW-VIEW", &["new-view"]),
        joint("Status", "STATUS", &["status"]),
    ],
    moves: &[
        Button::new("{client} put {key} {value}", "", "").first_for_leader("Request"),
        Button::only_first("change-view", "s", "Change view"),
        Button::only_first("put {key} {value}", "c", "Request"),
    ],
    sentences: include_str!("whiteboard.txt"),
    goals: &[
        NodeConditions {
            prefixes: &["s"],
            examples: &["prepared 1", "committed 1", "executed 1", "view 1"],
        },
        NodeConditions { prefixes: &["c"], examples: &["done 1"] },
    ],
    ..WhiteboardSpec::PLAIN
};
