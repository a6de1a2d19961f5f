//! ZooKeeper, described with the kit: an ensemble with its clients, its invariants, and the texts and
//! drawings for the page.
//!
//! Left out: histories of what clients saw. ZooKeeper orders reads only within one client, and a
//! multi or the end of a session changes several nodes at once. So no model of a single key or lock
//! can judge them; `monitors` check the guarantees instead.

mod actions;
mod bugs;
mod commands;
mod conditions;
mod config_file;
mod console_output;
mod data;
mod facts;
mod format;
mod fuzz;
mod history;
pub mod invariants;
mod messages;
mod model_check;
mod node_view;
mod notes;
mod observed_state;
mod panels;
mod replay;
mod scenarios;
mod settings;
mod status;
mod syntax;
mod system;
mod tags;
mod trace;
mod waits;

pub use replay::REPLAY;
pub use scenarios::{ENTRY, FUZZER, MODEL_CHECKER, SCENARIOS, default_run};
pub use settings::ensemble;
pub use system::ZooKeeper;
pub use trace::TRACE;
