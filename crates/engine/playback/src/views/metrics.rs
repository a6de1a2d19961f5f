//! The metrics of a run, at the playhead and over time.

use scene::Order;
use system_api::LeaderElection;
use view_model::{Histogram, Metrics, Series};

use crate::observe::metrics::{MetricsConfig, Recorder, Sample, conflict_alert};
use crate::timeline::Timeline;
use crate::timeline::playhead::Playhead;

/// The metrics of a run.
pub struct RunMetrics<'a> {
    timeline: &'a Timeline,
    playhead: &'a Playhead,
    samples: &'a Recorder,
    tip: Sample<'a>,
}

impl<'a> RunMetrics<'a> {
    pub(crate) fn of(timeline: &'a Timeline) -> Self {
        let playhead = timeline.playhead();
        let history = timeline.history();
        Self { timeline, playhead, samples: &history.samples, tip: history.last_sample(playhead) }
    }

    /// The metrics of the whole run over time.
    pub fn series(&self) -> Series {
        let current = (self.playhead.at, &self.playhead.counts);
        let mut series = self.samples.series(&self.config(), current, self.tip);
        let (at, counts) = self.tip;
        let conflicts = self.timeline.history().lanes.conflicts(&counts.lanes, at);
        let config = self.playhead.world().config();
        series
            .alerts
            .extend(conflicts.into_iter().map(|(topic, it)| conflict_alert(config, topic, it)));
        series.alerts.order_by_key(|alert| alert.from_us);
        series
    }

    /// The latency histograms behind [`Self::series`], for export.
    pub fn histograms(&self) -> Vec<Histogram> {
        self.samples.histograms(&self.config(), self.tip)
    }

    /// How many voters may fail before the rest lacks a quorum. None if no server has voters now.
    pub fn failures_tolerated(&self) -> Option<u64> {
        let world = self.playhead.world();
        let config = world.config();
        let mut statuses = config.roster.servers().map(|node| config.system.status(world, node));
        statuses.find(|status| !status.voters.is_empty()).map(|status| status.failures_tolerated())
    }

    /// The values at the playhead.
    pub(crate) fn current(&self) -> Metrics {
        let Playhead { run, counts, at, .. } = self.playhead;
        let config = run.world().config();
        let counters = config.system.counters(config).iter().enumerate();
        let counters = counters.map(|(index, counter)| (*counter, counts.total(index)));
        Metrics { counters: counters.collect(), ..counts.metrics(*at) }
    }

    fn config(&self) -> MetricsConfig {
        let config = self.playhead.world().config();
        MetricsConfig {
            prefix: config.system.spec().metrics_prefix,
            has_leader: config.election().is_some(),
            has_embedded_leader: config.election().is_some_and(LeaderElection::is_embedded),
            election_timeout: config.system.peer_timeout(config),
            counters: config.system.counters(config),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::input::control::{Seek, StopReason};
    use crate::test_support::{SECOND_US, action, simulation};

    #[test]
    fn series_does_not_depend_on_how_a_quiet_time_was_played() {
        let crashes = ["crash s1", "crash s2", "crash s3", "crash s4", "crash s5"];
        let script = crashes.map(|command| action(1, command));
        let mut sought = simulation(&script);
        sought.seek(Seek::To(3 * SECOND_US), u32::MAX);
        let mut narrated = simulation(&script);
        while narrated.advance_narrated(3 * SECOND_US, u32::MAX).stop != StopReason::Idle {}
        assert_eq!(narrated.metrics().series(), sought.metrics().series());
    }
}
