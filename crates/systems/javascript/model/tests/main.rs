//! The integration tests of this crate.

mod harness;
mod history;
mod interface;
mod portable;
mod views;
mod workloads;
