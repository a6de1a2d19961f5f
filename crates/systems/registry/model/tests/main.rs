//! The integration tests of the service registry model.

mod backends;
mod bound;
mod callers;
mod console;
mod deployment;
mod instances;
mod invariants;
mod metrics;
mod picture;
mod simulation;
