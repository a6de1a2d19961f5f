//! Samples the counters of a run into time series.
//!
//! The names follow etcd's (<https://etcd.io/docs/v3.6/metrics/>), with each system's own prefix.
//! etcd reports per member; these cover the whole cluster.

use protocol::Micros;
use view_model::{Counter, Durations, Histogram, Series, Signal, Unit};

use super::Counts;
use super::alerts::{FAILED, HAS_LEADER, LEADER_CHANGES, PENDING, Samples, WRITE_STALL};
use crate::observe::lanes::{STALL_US_MAX, Stalls};

/// What the metrics of a system depend on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MetricsConfig {
    /// The prefix of the names: `etcd`.
    pub(crate) prefix: &'static str,
    pub(crate) has_leader: bool,
    /// The metrics of an embedded cluster come last, so that the others have the same columns in
    /// every deployment.
    pub(crate) has_embedded_leader: bool,
    /// The minimum election timeout.
    pub(crate) election_timeout: Option<Micros>,
    pub(crate) counters: &'static [Counter],
}

/// The p99 fsync latency should stay below 10 ms (<https://etcd.io/docs/v3.6/faq/>).
const FSYNC_US_MAX: u64 = 10_000;
/// The sampling interval of a short run.
const INTERVAL_US: u64 = 100_000;
/// The interval doubles whenever a run would have more samples than this.
const SAMPLES_MAX: usize = 600;
/// The window of latency percentiles, before it is rounded up to whole sampling intervals.
const WINDOW_US: u64 = 1_000_000;

/// Samples the counters of a run at a fixed interval.
#[derive(Clone, Debug)]
pub(crate) struct Recorder {
    interval_us: u64,
    counts: Vec<Counts>,
    /// The samples of [`LATENCIES`], cached because the page reads them several times a second.
    p99s: Vec<[Option<u64>; 3]>,
}

impl Default for Recorder {
    fn default() -> Self {
        Self { interval_us: INTERVAL_US, counts: Vec::new(), p99s: Vec::new() }
    }
}

impl Recorder {
    /// Records `counts` for every sample before `now` that is still missing.
    pub(crate) fn sample_until(&mut self, now: Micros, counts: &Counts) {
        while self.next_us() < now.0 {
            self.counts.push(counts.clone());
            if SAMPLES_MAX < self.counts.len() {
                let mut index = 0..;
                self.counts.retain(|_| index.next().is_some_and(|index| index % 2 == 0));
                self.interval_us *= 2;
                self.p99s.clear();
            }
            for index in self.p99s.len()..self.counts.len() {
                let p99s = LATENCIES.map(|(.., times)| self.p99(index, &self.counts[index], times));
                self.p99s.push(p99s);
            }
        }
    }

    fn next_us(&self) -> u64 {
        self.counts.len() as u64 * self.interval_us
    }

    /// Drops the samples from this time on, because they belong to another branch.
    pub(crate) fn truncate(&mut self, at: Micros) {
        let kept = at.0.div_ceil(self.interval_us);
        let kept = usize::try_from(kept).unwrap_or(usize::MAX);
        self.counts.truncate(kept);
        self.p99s.truncate(kept);
    }

    /// The samples before the end of the run, and one at its end.
    fn samples<'a>(&'a self, end: Sample<'a>) -> Vec<Sample<'a>> {
        let times = (0..).map(|index| Micros(index * self.interval_us));
        times.zip(&self.counts).take_while(|(at, _)| *at < end.0).chain([end]).collect()
    }

    /// The time series up to the end of the run, with the current values at the playhead.
    pub(crate) fn series(
        &self,
        config: &MetricsConfig,
        playhead: Sample<'_>,
        end: Sample<'_>,
    ) -> Series {
        let (all, current) = (self.samples(end), playhead.1);
        let p99_at = |(at, counts): Sample<'_>, metric: usize| {
            let next = usize::try_from(at.0.div_ceil(self.interval_us)).unwrap_or(usize::MAX);
            self.p99(next, counts, LATENCIES[metric].2)
        };
        let signal = |name: &str, label, unit, limit, value: &dyn Fn(&Counts) -> u64| Signal {
            name: format!("{}_{name}", config.prefix),
            label,
            help: None,
            unit,
            values: all.iter().map(|(_, counts)| Some(value(counts))).collect(),
            current: Some(value(current)),
            limit,
        };
        let time = |metric: usize, limit| Signal {
            name: format!("{}_{}", config.prefix, LATENCIES[metric].0),
            label: LATENCIES[metric].1,
            help: None,
            unit: Unit::Time,
            values: (self.p99s[..all.len() - 1].iter().map(|values| values[metric]))
                .chain([p99_at(end, metric)])
                .collect(),
            current: p99_at(playhead, metric),
            limit,
        };
        let mut signals = Vec::new();
        if config.has_leader {
            let (leads, changes) = ("server_has_leader", "server_leader_changes_seen_total");
            signals.push(signal(leads, HAS_LEADER, Unit::Boolean, None, &|it| {
                it.outages.is_available().into()
            }));
            signals.push(signal(changes, LEADER_CHANGES, Unit::Total, None, &|counts| {
                counts.outages.changes().into()
            }));
        }
        if end.1.lanes.leader.committed.is_some() {
            let name = "server_proposals_committed_total";
            signals.push(signal(name, "Committed entries", Unit::Total, None, &|counts| {
                counts.lanes.leader.committed.unwrap_or(0)
            }));
        }
        let embedded = if config.has_embedded_leader { signals.len() } else { 0 };
        let (pending, failed) = ("server_proposals_pending", "server_proposals_failed_total");
        signals.extend([
            signal(pending, PENDING, Unit::Number, None, &|it| it.pending().into()),
            signal(failed, FAILED, Unit::Total, None, &|it| it.failed().into()),
            time(0, Some(FSYNC_US_MAX)),
            time(1, config.election_timeout.map(|timeout| timeout.0 / 2)),
            time(2, None),
            signal("network_messages_sent_total", "Messages sent", Unit::Total, None, &|it| {
                it.messages()[0].into()
            }),
            signal("network_messages_lost_total", "Messages lost", Unit::Total, None, &|it| {
                it.messages()[1].into()
            }),
        ]);
        for (index, counter) in config.counters.iter().enumerate() {
            signals.push(counter_signal(counter, config.prefix, &all, current, index));
        }
        signals.extend(stall_signals(config.prefix, &all, playhead));
        signals.rotate_left(embedded);
        let (interval_us, prefix) = (self.interval_us, config.prefix);
        let window_us = WINDOW_US.next_multiple_of(interval_us);
        let alerts = Samples { all, window_us }.alerts(&signals);
        Series { interval_us, end_us: end.0.0, window_us, prefix, signals, alerts }
    }

    /// The p99 of a latency in `counts`, over the window that ends at sample `index`.
    fn p99(&self, index: usize, counts: &Counts, times: fn(&Counts) -> &Durations) -> Option<u64> {
        let back =
            usize::try_from(WINDOW_US.div_ceil(self.interval_us)).expect("a window is short");
        let now = times(counts);
        let recent = match index.checked_sub(back) {
            Some(start) => now.percentile_since(times(self.counts.get(start)?), 99),
            None => now.percentile(99),
        };
        recent.map(u64::from)
    }

    /// The latency histograms.
    pub(crate) fn histograms(&self, config: &MetricsConfig, end: Sample<'_>) -> Vec<Histogram> {
        let all = self.samples(end);
        let histogram = |(name, _, times): LatencyMetric| Histogram {
            name: format!("{}_{name}", config.prefix),
            durations: all.iter().map(|(_, counts)| times(counts).clone()).collect(),
        };
        LATENCIES.map(histogram).into()
    }
}

/// The write stalls of all clients together, and of the worst one.
fn stall_signals(prefix: &str, samples: &[Sample<'_>], playhead: Sample<'_>) -> [Signal; 2] {
    let signal = |name: &str, label, help, limit, stall_us: fn(&Stalls, Micros) -> u64| {
        let value = |(at, counts): Sample<'_>| counts.lanes.stalls().map(|it| stall_us(it, at));
        Signal {
            name: format!("{prefix}_{name}_seconds"),
            label,
            help: Some(help),
            unit: Unit::Duration,
            values: samples.iter().copied().map(value).collect(),
            current: value(playhead),
            limit,
        }
    };
    let all = "How long clients have tried to write while none succeeded";
    let one = "How long the worst affected client has tried to write without success";
    [
        signal("write_stall", WRITE_STALL, all, Some(STALL_US_MAX), |stalls, at| {
            stalls.all_clients.current_us(at)
        }),
        signal("client_stall", "Client stall", one, None, Stalls::one_client_us),
    ]
}

/// A time, and the counters at that time.
pub(crate) type Sample<'a> = (Micros, &'a Counts);

/// A latency metric: its name, its label, and its histogram.
type LatencyMetric = (&'static str, &'static str, fn(&Counts) -> &Durations);

const LATENCIES: [LatencyMetric; 3] = [
    ("disk_wal_fsync_duration_seconds", "fsync latency", |counts| &counts.fsyncs),
    ("network_peer_round_trip_time_seconds", "Peer round-trip time", |counts| &counts.round_trips),
    ("server_request_duration_seconds", "Request latency", |counts| &counts.request_latencies),
];

/// The samples of the system-specific counter with this index.
fn counter_signal(
    counter: &Counter,
    prefix: &str,
    samples: &[Sample<'_>],
    current: &Counts,
    index: usize,
) -> Signal {
    let is_total = counter.unit == Unit::Total;
    let value = |counts: &Counts| Some(counts.total(index)).filter(|it| is_total || 0 < *it);
    Signal {
        name: format!("{prefix}_{}_{}", counter.name, if is_total { "total" } else { "seconds" }),
        label: counter.label,
        help: Some(counter.help),
        unit: counter.unit,
        values: samples.iter().map(|(_, counts)| value(counts)).collect(),
        current: value(current),
        limit: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sample_count_is_bounded() {
        let (mut recorder, counts) = (Recorder::default(), Counts::default());
        recorder.sample_until(Micros(1), &counts);
        assert_eq!((recorder.counts.len(), recorder.next_us()), (1, INTERVAL_US));
        recorder.sample_until(Micros(3_600_000_000), &counts);
        assert!((SAMPLES_MAX / 2..=SAMPLES_MAX).contains(&recorder.counts.len()));
        assert!(3_600_000_000 <= recorder.next_us());
    }

    #[test]
    fn truncate_keeps_earlier_samples() {
        let (mut recorder, counts) = (Recorder::default(), Counts::default());
        recorder.sample_until(Micros(5 * INTERVAL_US + 1), &counts);
        assert_eq!(recorder.counts.len(), 6);
        recorder.truncate(Micros(5 * INTERVAL_US));
        assert_eq!(recorder.counts.len(), 5, "the sample at the cut is dropped");
        recorder.truncate(Micros(2 * INTERVAL_US + 1));
        assert_eq!(recorder.counts.len(), 3);
    }
}
