//! The Raft lab: a cluster of the key-value store, its clients, its invariants, and the texts and
//! pictures for them.

mod acked_writes;
mod admin;
mod assumptions;
mod config;
pub mod coverage;
mod depict;
mod facts;
mod flaws;
mod fuzz;
mod history;
mod kinds;
mod message_view;
mod messages;
pub mod monitors;
mod notes;
mod offers;
mod panels;
mod quorum;
mod scenarios;
mod script;
mod search;
mod settings;
pub mod stall;
mod status;
mod system;
mod system_view;
mod trace;

pub use config::ClusterConfig;
pub use fuzz::FUZZER;
pub use history::HISTORY;
pub use scenarios::{ENTRY, SCENARIOS, first};
pub use search::MODEL_CHECKER;
pub use system::Cluster;
pub use trace::TRACE;
