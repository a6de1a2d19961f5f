//! The metrics of a run, at the playhead and over time.

use system_api::LeaderElection;
use view_model::{Histogram, Metrics, Series};

use super::Simulation;
use crate::metrics::{MetricsConfig, Sample};

impl Simulation {
    /// The metrics of the whole run over time.
    pub fn series(&self) -> Series {
        self.recorder.series(&self.metrics_config(), (self.at, &self.counts), self.last_sample())
    }

    /// The latency histograms behind [`Self::series`], for export.
    pub fn histograms(&self) -> Vec<Histogram> {
        self.recorder.histograms(&self.metrics_config(), self.last_sample())
    }

    /// How many voters may fail before the rest lacks a quorum. None if no server has voters now.
    pub fn failures_tolerated(&self) -> Option<u64> {
        let servers = self.config().roster.servers();
        let mut statuses = servers.map(|node| self.system.status(self.world(), node));
        statuses.find(|status| !status.voters.is_empty()).map(|status| status.failures_tolerated())
    }

    pub(super) fn metrics(&self) -> Metrics {
        let config = self.config();
        let counters = self.system.counters(config).iter().enumerate();
        let counters = counters.map(|(index, counter)| (*counter, self.counts.total(index)));
        Metrics { counters: counters.collect(), ..self.counts.metrics(self.at) }
    }

    /// The tip of the run, with its counters.
    fn last_sample(&self) -> Sample<'_> {
        let is_at_tip = self.step_count() == self.history.len();
        (self.tip, if is_at_tip { &self.counts } else { &self.tip_counts })
    }

    fn metrics_config(&self) -> MetricsConfig {
        let config = self.config();
        MetricsConfig {
            prefix: self.system.metrics_prefix(),
            has_leader: config.election().is_some(),
            has_embedded_leader: config.election().is_some_and(LeaderElection::is_embedded),
            election_timeout: self.system.peer_timeout(config),
            counters: self.system.counters(config),
        }
    }
}
