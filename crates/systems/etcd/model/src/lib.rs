//! The etcd model: settings, console, captions, views, invariants and scenarios. Start at
//! `system.rs`. Everything about Raft itself comes from [`raft_view`].

mod bugs;
mod commands;
mod conditions;
mod config_file;
mod console_output;
mod counters;
mod depict;
mod facts;
mod fuzz;
mod history;
mod invariants;
mod messages;
mod model_check;
mod nodes;
mod notes;
mod observed;
mod offers;
mod replay;
mod scenarios;
mod settings;
mod system;
mod tree;
mod waits;
mod words;

pub use scenarios::{ENTRY, SCENARIOS, first};
pub use system::Etcd;
