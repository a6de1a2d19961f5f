//! Sums up the links that carry no messages: who is cut off, and which other links are cut.

use protocol::{NodeId, NodeSet};
use sim::World;
use system_api::{Cluster, can_deliver};

/// The cuts between the nodes that are up.
pub(super) struct Cuts {
    /// The nodes that exchange messages with nobody on the larger side.
    pub(super) cut_off: NodeSet,
    /// The links between the others that are cut, in one direction or both.
    pub(super) links: Vec<(NodeId, NodeId)>,
}

impl Cuts {
    /// `servers` are those in the picture.
    pub(super) fn of(world: &World<Cluster>, servers: NodeSet) -> Self {
        let shown = servers.iter().chain(world.config().roster.clients());
        let nodes: NodeSet = shown.filter(|node| world.process(*node).is_some()).collect();
        let is_linked = |one: NodeId, other: NodeId| {
            one == other || can_deliver(world, one, other) && can_deliver(world, other, one)
        };
        let side = |node| nodes.iter().filter(|other| is_linked(node, *other)).collect::<NodeSet>();
        let sides: Vec<(NodeId, NodeSet)> = nodes.iter().map(|node| (node, side(node))).collect();

        // Servers decide which side is larger. But one alone does not outweigh all of its clients.
        let size = |side: &NodeSet| (side.intersection(servers).count().max(1), side.count());
        let larger = sides.iter().map(|(_, side)| *side).max_by_key(size).unwrap_or_default();
        // If nobody reaches anybody, no side is larger.
        let larger = if 1 < nodes.count() && sides.iter().all(|(_, side)| side.count() == 1) {
            NodeSet::default()
        } else {
            larger
        };
        let apart = sides.iter().filter(|(_, side)| side.intersection(larger).is_empty());
        let cut_off: NodeSet = apart.map(|(node, _)| *node).collect();

        let mut links = Vec::new();
        for &(node, side) in sides.iter().filter(|(node, _)| !cut_off.contains(*node)) {
            let unreached = nodes.without(side).without(cut_off);
            links.extend(unreached.iter().filter(|other| node < *other).map(|other| (node, other)));
        }
        Self { cut_off, links }
    }
}
