//! Completeness: callers stop using a dead instance within the computed window.

use protocol::{Micros, NodeId, SortedMap};
use registry::InstancePhase;
use sim::{World, sentence};
use system_api::{Cluster, Events, Finding};

use super::delay_cause::DelayCauses;
use crate::nodes::Nodes;

#[derive(Clone, Default, Hash)]
pub(super) struct Completeness {
    dead_since: SortedMap<NodeId, Micros>,
    delay_causes: DelayCauses,
    /// A violation lasts for many steps. After the first, only an unexpected one is reported.
    has_reported: bool,
}

impl Completeness {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Finding> {
        let (config, now) = (world.registry(), world.now());
        self.delay_causes.observe(world, events);
        for id in config.instance_ids().iter() {
            if world.instance(id).is_some_and(|it| it.phase() != InstancePhase::Stopped) {
                self.dead_since.remove(id);
            } else if !self.dead_since.contains(id) {
                self.dead_since.insert(id, now);
            }
        }

        let window = config.failure_window(DelayCauses::latency_limit(config));
        let overdue = self.dead_since.iter().filter(|(_, since)| since.0 + window.0 < now.0);
        let stale = overdue.flat_map(|(instance, _)| {
            let uses = move |id: &NodeId| {
                world.caller(*id).is_some_and(|it| it.targets().contains(instance))
            };
            config.caller_ids().iter().filter(uses).map(move |caller| (instance, caller))
        });
        let explain =
            |(id, caller)| (id, caller, self.delay_causes.recent(world, window, id, caller));
        let (id, caller, cause) = stale.map(explain).min_by_key(|(.., cause)| cause.is_some())?;
        if std::mem::replace(&mut self.has_reported, true) && cause.is_some() {
            return None;
        }
        let window = view_model::format_duration(window.0);
        let message = sentence!(
            world,
            "{} still listed {}, which had been down for more than {window}",
            caller,
            id
        );
        Some(Finding::new(message).because(cause.map(|it| it.explain(world))))
    }
}
