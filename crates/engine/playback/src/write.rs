//! Writes a run for other tools, or as a scenario.

pub mod history;
pub(crate) mod scenario;
pub mod trace;
