//! The reports of runs and decks, as text, JSON and metrics.

pub(crate) mod code;
pub(crate) mod deck;
mod lanes_json;
mod lanes_text;
pub(crate) mod metrics;
pub(crate) mod moves_text;
mod prediction;
pub(crate) mod run_json;
pub(crate) mod run_result;
pub(crate) mod run_text;
pub(crate) mod steps;
