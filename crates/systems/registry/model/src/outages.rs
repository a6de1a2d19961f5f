//! Measures the detection time and the failure window. An instance that a node cannot reach counts
//! as failed for that node.

use protocol::{Micros, NodeId, NodeSet, SortedMap};
use registry::{CallerNote, Health, Note, RemovalReason, ServerNote};
use sim::{Event, World};
use system_api::Cluster;

use crate::ground_truth;
use crate::nodes::Nodes;

/// The instance outages, tracked separately for each caller and registry node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outages {
    /// The ongoing outages, by instance and affected node.
    current: SortedMap<(NodeId, NodeId), Outage>,
    /// The instances that cannot serve any request.
    faulty: NodeSet,
    has_network_fault: bool,
    /// The latest detection time, in microseconds.
    pub(crate) detection_us: u64,
    /// The latest failure window, in microseconds.
    pub(crate) window_us: u64,
}

#[derive(Clone, Copy, Debug)]
struct Outage {
    since: Micros,
    is_detected: bool,
}

impl Outages {
    /// Updates the outages with the events of a step.
    pub(crate) fn observe(&mut self, world: &World<Cluster>, events: &[Event<system_api::Node>]) {
        self.update(world);
        for (node, note) in system_api::notes(events) {
            self.measure(world.now(), node, note);
        }
    }

    fn update(&mut self, world: &World<Cluster>) {
        let (config, faults) = (world.registry(), world.active_faults());
        let instances = config.instance_ids();
        let is_faulty = |id: &NodeId| ground_truth::instance_fault(world, *id).is_some();
        let faulty: NodeSet = instances.iter().filter(is_faulty).collect();
        let has_network_fault = faults.has_link_faults()
            || !(faults.selective_losses.is_empty()
                && faults.slow_nodes.is_empty()
                && faults.delays.is_empty())
            || world.setup().network.loss_permille == sim::Fault::LOSS_PERMILLE_MAX;
        if faulty == self.faulty && !has_network_fault && !self.has_network_fault {
            return;
        }
        (self.faulty, self.has_network_fault) = (faulty, has_network_fault);
        let nodes = config.server_ids().union(config.caller_ids());
        for (id, node) in instances.iter().flat_map(|id| nodes.iter().map(move |node| (id, node))) {
            if !faulty.contains(id) && !ground_truth::is_unreachable(world, node, id) {
                self.current.remove((id, node));
            } else if !self.current.contains((id, node)) {
                self.current.insert((id, node), Outage { since: world.now(), is_detected: false });
            }
        }
    }

    fn measure(&mut self, now: Micros, node: NodeId, note: &Note) {
        if let Note::Caller(CallerNote::Sent { to, .. }) = *note
            && let Some(outage) = self.current.get((to, node))
        {
            self.window_us = now.0 - outage.since.0;
        } else if let Note::Server(
            ServerNote::HealthChanged(id, Health::Critical, _)
            | ServerNote::Removed(id, _, RemovalReason::Expired),
        ) = *note
            && let Some(outage) = self.current.get((id, node)).filter(|it| !it.is_detected)
        {
            self.detection_us = now.0 - outage.since.0;
            // Only the first registry node to notice counts.
            for key in self.current.keys().filter(|(it, _)| *it == id).collect::<Vec<_>>() {
                self.current.get_mut(key).expect("the key is in the map").is_detected = true;
            }
        }
    }
}
