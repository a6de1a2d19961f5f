//! The integration tests of this crate, linked as one binary.

mod acceptance;
mod by_hand;
mod common;
mod console;
mod coverage;
mod fingerprint;
mod fuzz;
mod glances;
mod liveness;
mod model_check;
mod network;
mod pause_points;
mod picture;
mod raft_rules;
mod random_menu;
mod random_schedule;
mod record;
mod run_history;
