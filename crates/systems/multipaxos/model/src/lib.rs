//! The model of Multi-Paxos: its settings, invariants, event log texts and views.

mod ballots;
mod bugs;
mod commands;
mod copies;
mod facts;
mod fuzz;
mod invariants;
mod messages;
mod milestones;
mod model_check;
mod node_view;
mod notes;
mod panels;
mod playground;
mod rules;
mod scenarios;
mod settings;
mod stall;
mod status;
mod system;
mod tag;
mod trace;
mod waits;
mod whiteboard;

pub use scenarios::{ENTRY, SCENARIOS, default_run};
pub use system::MultiPaxos;
