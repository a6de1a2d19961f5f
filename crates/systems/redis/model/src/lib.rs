//! The model of Redis locks: settings, console, captions, node views, invariants and scenarios.
//! Start at `system.rs`; `lock_history.rs` distinguishes a bug from a broken assumption.

mod bugs;
mod commands;
mod console_output;
mod copies;
mod counters;
mod facts;
mod fuzz;
mod invariants;
mod lanes;
mod lock_history;
mod messages;
mod milestones;
mod model_check;
mod node_view;
mod nodes;
mod notes;
mod playground;
mod replay;
mod rules;
mod scenarios;
mod settings;
mod stall;
mod status;
mod syntax;
mod system;
mod tags;
mod waits;
mod whiteboard;

pub use scenarios::{ENTRY, SCENARIOS, default_run};
pub use system::Redis;
