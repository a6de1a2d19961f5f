//! The service registry model: settings, console, captions, views, invariants and scenarios. Start
//! at `system.rs`. `ground_truth.rs` has the actual state, which nodes can only estimate.

mod bugs;
mod commands;
mod console;
mod copies;
mod etcd_backend;
mod facts;
mod fuzz;
mod ground_truth;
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
mod outages;
mod playground;
mod scenarios;
mod settings;
mod staleness;
mod status;
mod system;
mod waits;
mod whiteboard;

pub use scenarios::{ENTRY, SCENARIOS, default_run};
pub use system::Registry;
