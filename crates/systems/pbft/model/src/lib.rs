//! The PBFT system: its settings, invariants, scenarios, texts and pictures.

mod acceptances;
mod behaviours;
mod bugs;
mod commands;
mod deviations;
mod facts;
mod fuzz;
mod history;
mod invariants;
mod labels;
mod messages;
mod milestones;
mod model_check;
mod node_view;
mod note_context;
mod notes;
mod panels;

mod copies;
mod playground;
mod rules;
mod scenarios;
mod service;
mod settings;
mod status;
mod system;
mod trace;
mod waits;
mod whiteboard;

pub use scenarios::{ENTRY, SCENARIOS, default_run};
pub use service::Store;
pub use system::Pbft;
