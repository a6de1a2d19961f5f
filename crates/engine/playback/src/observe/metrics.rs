//! Computes the metrics of a run from its events, by one definition for all systems. Those of
//! leaders and outages sum up the lanes, so they cannot disagree with them.

mod alerts;
mod counts;
mod outages;
mod series;

pub(crate) use alerts::conflict_alert;
pub(crate) use counts::Counts;
pub(crate) use series::{MetricsConfig, Recorder, Sample};
