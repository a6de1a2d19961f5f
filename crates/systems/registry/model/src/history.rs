//! The history that the chart and the metrics need: request outcomes and outages.

use std::collections::BTreeMap;

use protocol::{Micros, NodeId};
use registry::Output;
use scene::{ChartPanel, Outcomes};
use sim::{Event, World};
use system_api::Cluster;

use crate::console::Consoles;
use crate::outages::Outages;
use crate::staleness::Staleness;

/// The number of bars in the chart.
const SLOTS: u64 = 100;
/// The maximum interval of a bar, in seconds. Longer runs scroll the chart.
const INTERVAL_S_MAX: u64 = 4;

/// The history of a run. Its size is bounded.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    /// The outcomes of the requests that started in each second, within the chart's range.
    seconds: BTreeMap<u64, Outcomes>,
    /// When each pending request started, by caller and request number.
    pending: BTreeMap<(NodeId, u64), Micros>,
    total: Outcomes,
    pub(crate) outages: Outages,
    pub(crate) staleness: Staleness,
    pub(crate) consoles: Consoles,
}

impl History {
    /// Updates the history with the events of a step.
    pub(crate) fn observe(&mut self, world: &World<Cluster>, events: &[Event<system_api::Node>]) {
        let now = world.now();
        self.outages.observe(world, events);
        self.staleness.observe(world, events);
        for event in events {
            if let Event::Output { node, output } = event {
                self.record(now, *node, output.get());
            } else if let Event::Stopped(node) = event {
                self.pending.retain(|(caller, _), _| caller != node);
            }
        }
        self.consoles.observe(world, events);
    }

    /// A request counts in the second in which it started, so that timeouts do not shift failures.
    fn record(&mut self, now: Micros, caller: NodeId, output: &Output) {
        let second = now.0 / 1_000_000;
        if let Output::Requested(request) = output {
            self.pending.insert((caller, *request), now);
        } else if let Output::Succeeded(request) | Output::Failed(request) = output {
            let failed = u32::from(matches!(output, Output::Failed(_)));
            let start = self.pending.remove(&(caller, *request)).unwrap_or(now);
            let is_slow = failed == 0 && ChartPanel::SLOW_S * 1_000_000 <= now.0 - start.0;
            let outcome = Outcomes { succeeded: 1 - failed, failed, slow: is_slow.into() };
            *self.seconds.entry(start.0 / 1_000_000).or_default() += outcome;
            self.total += outcome;
        }
        while let Some(oldest) = self.seconds.first_entry()
            && oldest.key() + SLOTS * INTERVAL_S_MAX <= second
        {
            oldest.remove();
        }
    }

    /// The request chart up to `now`. Its bars widen to cover the whole run.
    pub(crate) fn chart(&self, now: Micros) -> ChartPanel {
        let second = now.0 / 1_000_000;
        let interval_s = (second / SLOTS + 1).next_power_of_two().min(INTERVAL_S_MAX);
        let from_s = (second / interval_s + 1).saturating_sub(SLOTS) * interval_s;
        let slot = |second: u64| usize::try_from(second.checked_sub(from_s)? / interval_s).ok();
        let mut bars = vec![Outcomes::default(); slot(second).map_or(0, |last| last + 1)];
        for (second, outcomes) in &self.seconds {
            if let Some(bar) = slot(*second).and_then(|slot| bars.get_mut(slot)) {
                *bar += *outcomes;
            }
        }
        let slots = usize::try_from(SLOTS).expect("the bar count fits in usize");
        ChartPanel { subject: "Requests", from_s, interval_s, slots, bars, total: self.total }
    }
}
