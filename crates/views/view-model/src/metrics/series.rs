//! The metrics of a run as time series.

use serde::Serialize;

use crate::Durations;

/// The metrics of a run from its start to the furthest time that it was played to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Series {
    /// The sampling interval in microseconds. The first sample is at time zero.
    pub interval_us: u64,
    /// The time of the last sample, which is the end of the run and may come sooner than the interval.
    pub end_us: u64,
    /// The window of the latency percentiles, in microseconds.
    pub window_us: u64,
    /// What the names of the metrics begin with: `etcd`.
    pub prefix: &'static str,
    /// The metrics, all with the same number of samples.
    pub signals: Vec<Signal>,
    /// The alerts, by their start.
    pub alerts: Vec<Alert>,
}

/// One metric over time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Signal {
    /// Its name in exported files: `etcd_server_has_leader`.
    pub name: String,
    /// Its label in charts: `Has leader`.
    pub label: &'static str,
    /// Its definition, if the label needs one.
    pub help: Option<&'static str>,
    /// The unit of its values.
    pub unit: Unit,
    /// Its samples. A latency has no value while nothing completes.
    pub values: Vec<Option<u64>>,
    /// Its exact value at the playhead, which usually lies between two samples.
    pub current: Option<u64>,
    /// The alert threshold.
    pub limit: Option<u64>,
}

/// The unit of a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// 1 for yes, 0 for no.
    Boolean,
    /// A gauge.
    Number,
    /// A counter, cumulative from the start of the run.
    Total,
    /// A p99 latency in microseconds, over the last [`Series::window_us`].
    Time,
    /// A gauge in microseconds.
    Duration,
}

/// An interval in which an alert rule held.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Alert {
    /// Its first sample, in microseconds.
    pub from_us: u64,
    /// Its last sample, in microseconds.
    pub to_us: u64,
    /// The label of the metric.
    pub label: &'static str,
    /// The rule: `No leader for more than 30 s`.
    pub rule: String,
}

/// A cumulative latency histogram for each sample of a [`Series`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Histogram {
    /// The name of its [`Signal`].
    pub name: String,
    /// The durations up to each time.
    pub durations: Vec<Durations>,
}

impl Series {
    /// The index and the time of each sample, in microseconds.
    pub fn sample_times(&self) -> impl Iterator<Item = (usize, u64)> {
        let count = self.signals.first().map_or(0, |signal| signal.values.len());
        let at_us = move |index| {
            if index + 1 == count { self.end_us } else { index as u64 * self.interval_us }
        };
        (0..count).map(move |index| (index, at_us(index)))
    }
}
