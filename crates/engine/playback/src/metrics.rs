//! Computes the metrics of a run from its events, by one definition for all systems.

mod alerts;
mod counts;
mod leaders;
mod series;
mod stalls;

pub(crate) use alerts::STALL_US_MAX;
pub(crate) use counts::Counts;
pub(crate) use series::{MetricsConfig, Recorder, Sample};
pub(crate) use stalls::{Access, Stalls};
