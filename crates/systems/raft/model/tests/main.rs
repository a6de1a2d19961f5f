//! The integration tests of this crate, linked as one binary.

mod acceptance;
mod common;
mod coverage;
mod fault_menu;
mod fingerprint;
mod fuzz;
mod liveness;
mod minimal;
mod model_check;
mod monitor_skipping;
mod picture;
mod raft_rules;
mod random_menu;
mod random_schedule;
mod record;
mod run_history;
mod scripted_stops;
mod seeking;
