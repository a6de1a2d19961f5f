//! The metrics of a run over time, as those who operate such a system know them.
//!
//! The names are those of etcd (<https://etcd.io/docs/v3.6/metrics/>), with the name of another system
//! in place of `etcd`. etcd reports for each member; these are of the whole cluster.

use protocol::Micros;
use serde::Serialize;

use super::{Counter, Counts, Times};

/// The metrics of a run from its start to the furthest time that it was played to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Series {
    /// The first value is that of time zero, and each further one is so many microseconds later.
    pub every_us: u64,
    /// What was measured.
    pub signals: Vec<Signal>,
}

/// One metric over time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Signal {
    /// Its name for operators: `etcd_server_has_leader`.
    pub name: String,
    /// Its name for everybody else: `Has a leader`.
    pub label: &'static str,
    /// Its definition, if the label needs one.
    pub help: Option<&'static str>,
    /// What its values are.
    pub unit: Unit,
    /// Its value at each time.
    pub values: Vec<Option<u64>>,
    /// A higher value is an alert.
    pub limit: Option<u64>,
}

/// What the values of a metric are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Unit {
    /// 1 for yes, 0 for no.
    Truth,
    /// A number at that time.
    Number,
    /// How often something has happened from the start of the run on.
    Total,
    /// Microseconds: within this time, 99 of 100 ended that ended in the last second. If there is
    /// less than one value a second, those since the value before.
    Time,
}

/// How long something took from the start of the run up to each time of a [`Series`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Histogram {
    /// The name of its [`Signal`].
    pub name: String,
    /// The durations up to each time.
    pub times: Vec<Times>,
}

/// A stretch of time in which a metric was above its limit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Alert {
    /// Its start, in microseconds.
    pub from_us: u64,
    /// Its end, in microseconds.
    pub to_us: u64,
    /// The label of the metric.
    pub label: &'static str,
}

/// What the metrics of a system depend on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Operated {
    /// What the names begin with: `etcd`.
    pub(crate) prefix: &'static str,
    pub(crate) has_leader: bool,
    /// How long a server waits for its leader at least, before it wants another one.
    pub(crate) election_timeout: Option<Micros>,
    pub(crate) counters: &'static [Counter],
}

/// Writes to the disk should end within 10 ms (<https://etcd.io/docs/v3.6/faq/>).
const FSYNC_US_MAX: u64 = 10_000;
/// The time between two values of a short run.
const EVERY_US: u64 = 100_000;
/// A longer run has its values further apart, so that it has no more than these.
const VALUES_MAX: usize = 600;
/// Times are of what ended within the last second.
const WINDOW_US: u64 = 1_000_000;

/// Keeps the counters of a run at equal distances of time.
#[derive(Clone, Debug)]
pub(crate) struct Recorder {
    every_us: u64,
    counts: Vec<Counts>,
    /// The values of [`TIMED`] at each time. The page asks for them again and again.
    lately: Vec<[Option<u64>; 3]>,
}

impl Default for Recorder {
    fn default() -> Self {
        Self { every_us: EVERY_US, counts: Vec::new(), lately: Vec::new() }
    }
}

impl Recorder {
    /// Keeps the counters of all times before this one. Nothing has happened since they were `counts`.
    pub(crate) fn pass(&mut self, now: Micros, counts: &Counts) {
        while self.next_us() < now.0 {
            self.counts.push(counts.clone());
            if VALUES_MAX < self.counts.len() {
                let mut nth = 0..;
                self.counts.retain(|_| nth.next().is_some_and(|nth| nth % 2 == 0));
                self.every_us *= 2;
                self.lately.clear();
            }
            let new = self.lately.len()..self.counts.len();
            let lately = |nth| TIMED.map(|(.., times)| self.lately(nth, times));
            let lately: Vec<_> = new.map(lately).collect();
            self.lately.extend(lately);
        }
    }

    fn next_us(&self) -> u64 {
        self.counts.len() as u64 * self.every_us
    }

    /// Forgets this time and all later ones, because they belong to another plan.
    pub(crate) fn cut_at(&mut self, at: Micros) {
        let kept = at.0.div_ceil(self.every_us);
        let kept = usize::try_from(kept).unwrap_or(usize::MAX);
        self.counts.truncate(kept);
        self.lately.truncate(kept);
    }

    /// The metrics over time.
    pub(crate) fn series(&self, of: &Operated) -> Series {
        let signal = |name: &str, label, unit, limit, value: &dyn Fn(&Counts) -> u64| Signal {
            name: format!("{}_{name}", of.prefix),
            label,
            help: None,
            unit,
            values: self.counts.iter().map(|counts| Some(value(counts))).collect(),
            limit,
        };
        let time = |place: usize, limit| Signal {
            name: format!("{}_{}", of.prefix, TIMED[place].0),
            label: TIMED[place].1,
            help: None,
            unit: Unit::Time,
            values: self.lately.iter().map(|values| values[place]).collect(),
            limit,
        };
        let half_election_timeout =
            of.election_timeout.map(|election_timeout| election_timeout.0 / 2);
        let mut signals = Vec::new();
        if of.has_leader {
            let (leads, changes) = ("server_has_leader", "server_leader_changes_seen_total");
            signals.push(signal(leads, "Has a leader", Unit::Truth, None, &|counts| {
                u64::from(counts.leadership().0)
            }));
            signals.push(signal(changes, "Changes of leader", Unit::Total, None, &|counts| {
                counts.leadership().1.into()
            }));
        }
        if self.counts.last().is_some_and(|counts| counts.committed.is_some()) {
            let name = "server_proposals_committed_total";
            signals.push(signal(name, "Committed", Unit::Total, None, &|counts| {
                counts.committed.unwrap_or(0)
            }));
        }
        let (pending, failed) = ("server_proposals_pending", "server_proposals_failed_total");
        signals.extend([
            signal(pending, "Pending requests", Unit::Number, None, &|it| it.pending().into()),
            signal(failed, "Failed requests", Unit::Total, None, &|it| it.failed().into()),
            time(0, Some(FSYNC_US_MAX)),
            time(1, half_election_timeout),
            time(2, None),
            signal("network_messages_sent_total", "Messages sent", Unit::Total, None, &|it| {
                it.messages()[0].into()
            }),
            signal("network_messages_lost_total", "Messages lost", Unit::Total, None, &|it| {
                it.messages()[1].into()
            }),
        ]);
        for (index, Counter { name, label, help }) in of.counters.iter().enumerate() {
            let total =
                signal(&format!("{name}_total"), label, Unit::Total, None, &|it| it.total(index));
            signals.push(Signal { help: Some(help), ..total });
        }
        Series { every_us: self.every_us, signals }
    }

    /// The time within which 99 of 100 ended that ended shortly before this value.
    fn lately(&self, nth: usize, times: fn(&Counts) -> &Times) -> Option<u64> {
        let back = usize::try_from(WINDOW_US.div_ceil(self.every_us)).expect("a window is short");
        let now = times(&self.counts[nth]);
        let recent = match nth.checked_sub(back) {
            Some(before) => now.since(times(&self.counts[before])).within(99),
            None => now.within(99),
        };
        recent.map(u64::from)
    }

    /// All durations over time.
    pub(crate) fn histograms(&self, of: &Operated) -> Vec<Histogram> {
        let histogram = |(name, _, times): Timed| Histogram {
            name: format!("{}_{name}", of.prefix),
            times: self.counts.iter().map(|counts| times(counts).clone()).collect(),
        };
        TIMED.map(histogram).into()
    }
}

/// Something with a duration: its name for operators, its name for others, and the counter.
type Timed = (&'static str, &'static str, fn(&Counts) -> &Times);

const TIMED: [Timed; 3] = [
    ("disk_wal_fsync_duration_seconds", "Disk write", |counts| &counts.fsyncs),
    ("network_peer_round_trip_time_seconds", "Round trip", |counts| &counts.round_trips),
    ("server_request_duration_seconds", "Time to answer", |counts| &counts.waits),
];

impl Signal {
    /// When it was above its limit, in order.
    pub fn alerts(&self, every_us: u64) -> Vec<Alert> {
        let Some(limit) = self.limit else { return Vec::new() };
        let mut alerts: Vec<Alert> = Vec::new();
        for (nth, value) in (0..).zip(&self.values) {
            let at_us: u64 = nth * every_us;
            if value.is_none_or(|value| value <= limit) {
                continue;
            }
            match alerts.last_mut().filter(|last| last.to_us + every_us == at_us) {
                Some(last) => last.to_us = at_us,
                None => alerts.push(Alert { from_us: at_us, to_us: at_us, label: self.label }),
            }
        }
        alerts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_run_has_no_more_values_than_a_short_one() {
        let (mut recorder, counts) = (Recorder::default(), Counts::default());
        recorder.pass(Micros(1), &counts);
        assert_eq!((recorder.counts.len(), recorder.next_us()), (1, EVERY_US));
        recorder.pass(Micros(3_600_000_000), &counts);
        assert!((VALUES_MAX / 2..=VALUES_MAX).contains(&recorder.counts.len()));
        assert!(3_600_000_000 <= recorder.next_us());
    }

    #[test]
    fn another_plan_begins_with_the_values_before_it() {
        let (mut recorder, counts) = (Recorder::default(), Counts::default());
        recorder.pass(Micros(5 * EVERY_US + 1), &counts);
        assert_eq!(recorder.counts.len(), 6);
        recorder.cut_at(Micros(5 * EVERY_US));
        assert_eq!(recorder.counts.len(), 5, "what happens at this very time is not over");
        recorder.cut_at(Micros(2 * EVERY_US + 1));
        assert_eq!(recorder.counts.len(), 3);
    }

    #[test]
    fn values_above_the_limit_that_follow_each_other_are_one_alert() {
        let values = [1, 9, 9, 1, 9].map(Some).into();
        let signal = Signal {
            name: String::new(),
            label: "Disk",
            help: None,
            unit: Unit::Time,
            values,
            limit: Some(8),
        };
        let spans = signal.alerts(100).into_iter().map(|alert| (alert.from_us, alert.to_us));
        assert_eq!(spans.collect::<Vec<_>>(), [(100, 200), (400, 400)]);
    }
}
