//! The PBFT lab: replicas that agree though some of them lie, their clients, their invariants, and the
//! texts and pictures for them. It is described with [`lab::kit`].

mod behaviours;
mod certificates;
mod checks;
mod commands;
mod depict;
mod facts;
mod flaws;
mod invariants;
mod message;
mod note;
mod past;
mod scenarios;
mod service;
mod settings;
mod status;
mod system;

pub use scenarios::{ENTRY, SCENARIOS, first};
pub use service::Store;
pub use system::Pbft;
