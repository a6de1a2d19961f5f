//! The alert rules, evaluated at each sample of a run. `docs/reference/metrics.md` lists them.

use protocol::{Micros, NodeId};
use scene::Order;
use system_api::Config;
use view_model::{Alert, Interval, Lane, Lanes, Signal, Topic, format_duration};

use super::Counts;
use crate::observe::lanes::STALL_US_MAX;

/// The longest time without a leader that raises no alert.
pub(super) const NO_LEADER_US_MAX: u64 = 30_000_000;
/// The longest time for which a request may be pending.
pub(super) const PENDING_US_MAX: u64 = 60_000_000;
/// The most leader changes within an hour.
const CHANGES_MAX: u32 = 3;
const HOUR_US: u64 = 3_600_000_000;

/// The labels of the metrics that have rules of their own.
pub(super) const HAS_LEADER: &str = "Has leader";
pub(super) const LEADER_CHANGES: &str = "Leader changes";
pub(super) const PENDING: &str = "Pending requests";
pub(super) const FAILED: &str = "Failed requests";
pub(super) const WRITE_STALL: &str = "Write stall";
/// The label of the alerts about holders, which have no metric.
const HOLDERS: &str = "Holders";

/// The alert for a time in which several clients act as the holder. It has the exact times of its
/// interval, so that none is missed between two samples.
pub(crate) fn conflict_alert(config: &Config, topic: Topic, interval: Interval) -> Alert {
    let names = (0..config.roster.count()).map(|id| config.roster.name(NodeId(id))).collect();
    let (from_us, to_us) = (interval.from_us, interval.to_us);
    let lane = Lane { topic, intervals: vec![interval] };
    let display_names = config.roster.display_names().clone();
    let lanes = Lanes { names, display_names, ..Lanes::default() };
    let rule = lanes.change(&lane, 0).capitalised().into();
    Alert { from_us, to_us, label: HOLDERS, rule }
}

/// The counters of a run, in order of time.
pub(super) struct Samples<'a> {
    pub(super) all: Vec<(Micros, &'a Counts)>,
    /// The window of the latency percentiles, in microseconds.
    pub(super) window_us: u64,
}

impl Samples<'_> {
    /// The alerts of these metrics, by their start.
    pub(super) fn alerts(&self, signals: &[Signal]) -> Vec<Alert> {
        let mut alerts: Vec<Alert> = signals.iter().flat_map(|it| self.alerts_of(it)).collect();
        alerts.order_by_key(|alert| alert.from_us);
        alerts
    }

    fn alerts_of(&self, signal: &Signal) -> Vec<Alert> {
        let label = signal.label;
        // An outage or a wait may also begin and end between two samples.
        match (label, signal.limit) {
            (HAS_LEADER, _) => {
                let rule = format!("No leader for more than {}", format_duration(NO_LEADER_US_MAX));
                self.intervals(label, &rule, |index, at, counts| {
                    NO_LEADER_US_MAX < counts.outages.outage_us(at)
                        || 0 < self.increase(index, 1, |it| it.outages.long_outages())
                })
            }
            (LEADER_CHANGES, _) => {
                let rule = format!("More than {CHANGES_MAX} leader changes in an hour");
                self.intervals(label, &rule, |index, _, _| {
                    CHANGES_MAX < self.increase(index, HOUR_US, |it| it.outages.changes())
                })
            }
            (PENDING, _) => {
                let rule =
                    format!("A request pending for more than {}", format_duration(PENDING_US_MAX));
                self.intervals(label, &rule, |index, at, counts| {
                    PENDING_US_MAX < counts.longest_pending_us(at)
                        || 0 < self.increase(index, 1, |it| it.long_waits)
                })
            }
            (FAILED, _) => self.intervals(label, "Requests are failing", |index, _, _| {
                0 < self.increase(index, self.window_us, Counts::failed)
            }),
            (WRITE_STALL, _) => {
                let rule =
                    format!("No write succeeded for more than {}", format_duration(STALL_US_MAX));
                self.intervals(label, &rule, |index, at, counts| {
                    let previous = index.checked_sub(1).map(|index| self.all[index].0);
                    counts.lanes.stalls().map(|it| it.all_clients).is_some_and(|stall| {
                        STALL_US_MAX < stall.current_us(at) || previous < stall.alerted_until(at)
                    })
                })
            }
            (_, Some(limit)) => {
                let rule = format!("{label} above {}", format_duration(limit));
                self.intervals(label, &rule, |index, _, _| Some(limit) < signal.values[index])
            }
            (_, None) => Vec::new(),
        }
    }

    /// How much a counter has grown by this sample, since the last one that is at least this old.
    fn increase(&self, index: usize, back_us: u64, counter: fn(&Counts) -> u32) -> u32 {
        let (at, counts) = self.all[index];
        let older = self.all.partition_point(|(then, _)| then.0 + back_us <= at.0);
        counter(counts) - older.checked_sub(1).map_or(0, |index| counter(self.all[index].1))
    }

    /// One alert for each series of consecutive samples at which a rule holds.
    fn intervals(
        &self,
        label: &'static str,
        rule: &str,
        holds: impl Fn(usize, Micros, &Counts) -> bool,
    ) -> Vec<Alert> {
        let (mut alerts, mut held) = (Vec::<Alert>::new(), false);
        for (index, (at, counts)) in self.all.iter().enumerate() {
            let holds = holds(index, *at, counts);
            match alerts.last_mut() {
                Some(last) if held && holds => last.to_us = at.0,
                _ if holds => {
                    alerts.push(Alert { from_us: at.0, to_us: at.0, label, rule: rule.to_owned() });
                }
                _ => {}
            }
            held = holds;
        }
        alerts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consecutive_samples_form_one_alert() {
        let counts = Counts::default();
        let all = (0..5).map(|index| (Micros(100 * index), &counts)).collect();
        let alerts = Samples { all, window_us: 0 }.intervals("", "", |index, _, _| index % 3 != 0);
        let spans: Vec<_> = alerts.iter().map(|alert| (alert.from_us, alert.to_us)).collect();
        assert_eq!(spans, [(100, 200), (400, 400)]);
    }
}
