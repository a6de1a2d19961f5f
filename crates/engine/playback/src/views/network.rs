//! The network in a scene: the sides of a partition, and latencies that differ.

use protocol::{NodeId, NodeSet};
use scene::{ActorId, Latency, Order, Partition, Scene};
use sim::ActiveFaults;
use system_api::round_trip_us;

use super::Picture;

impl Picture<'_> {
    /// Adds the partition and the latencies to a scene that has its actors and channels.
    pub(super) fn with_network(&self, scene: Scene) -> Scene {
        Scene { partition: self.partition(&scene), latencies: self.latencies(&scene), ..scene }
    }

    /// The sides, in the order in which the command named them.
    fn partition(&self, scene: &Scene) -> Partition {
        let world = self.world;
        if !world.active_faults().has_link_faults() {
            return Partition::default();
        }
        // A flapping link would send the nodes back and forth.
        let lasting = ActiveFaults { flaps: Vec::new(), ..world.active_faults().clone() };
        let blocks = |from, to| lasting.blocks(NodeId(from), NodeId(to), self.at);
        let mut partition = Partition::find(scene, |a, b| blocks(a, b) && blocks(b, a));
        partition.sides.order_by_key(|side| {
            let groups = lasting.partition.iter();
            groups.take_while(|group| !group.contains(NodeId(side.actors[0]))).count()
        });
        for side in &mut partition.sides {
            let nodes: NodeSet = side.actors.iter().copied().map(NodeId).collect();
            side.quorum =
                self.system.electorate(world, nodes).and_then(|it| it.count(world, nodes));
        }
        partition
    }

    fn latencies(&self, scene: &Scene) -> Vec<Latency> {
        let (world, faults) = (self.world, self.world.active_faults());
        let has_delay = !faults.slow_nodes.is_empty() || !faults.delays.is_empty();
        let latency = |&(from, to): &(ActorId, ActorId)| {
            let (a, b) = (NodeId(from), NodeId(to));
            let delay_us = (!faults.clogs(a, b)).then(|| round_trip_us(world, a, b) / 2);
            (has_delay || delay_us.is_none()).then_some(Latency { from, to, delay_us })
        };
        if has_delay || !faults.clogs.is_empty() {
            scene.channels.iter().filter_map(latency).collect()
        } else {
            Vec::new()
        }
    }
}
