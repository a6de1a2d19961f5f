//! The PBFT lab: replicas that tolerate Byzantine faults, their clients and invariants, and the texts
//! and pictures for them. It is described with [`lab::kit`].

mod behaviours;
mod bugs;
mod commands;
mod deviations;
mod facts;
mod fuzz;
mod invariants;
mod labels;
mod messages;
mod model_check;
mod node_view;
mod note_context;
mod notes;
mod panels;
mod past;
mod scenarios;
mod service;
mod settings;
mod status;
mod system;
mod trace;
mod waits;

pub use scenarios::{ENTRY, SCENARIOS, default_run};
pub use service::Store;
pub use system::Pbft;
