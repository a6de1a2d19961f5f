//! The etcd model: settings, console, captions, views, invariants and scenarios. Start at
//! `system.rs`. Everything about Raft itself comes from [`raft_view`].

mod actions;
mod bugs;
mod commands;
mod conditions;
mod console_output;
mod copies;
mod display;
mod facts;
mod fuzz;
mod history;
mod invariants;
mod lanes;
mod messages;
mod metrics;
mod milestones;
mod model_check;
mod node_view;
mod nodes;
mod notes;
mod observations;
mod playground;
mod replay;
mod scenarios;
mod settings;
mod system;
mod tree;
mod waits;
mod whiteboard;

pub use scenarios::{ENTRY, SCENARIOS, default_run};
pub use system::Etcd;
