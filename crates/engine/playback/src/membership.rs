//! Which servers are members of the cluster, and which are only spares.

use protocol::{NodeId, NodeSet};
use sim::World;
use system_api::Cluster;

pub(crate) fn members(world: &World<Cluster>) -> NodeSet {
    world.config().system.quorums(world).first().map_or_default(|(voters, _)| *voters)
}

/// The servers that are no members, and either are switched off or have never taken part. Only a
/// system whose members can change has any.
pub(crate) fn spares(world: &World<Cluster>) -> NodeSet {
    let system = world.config().system;
    if system.spec().playground.is_none_or(|playground| playground.membership.is_none()) {
        return NodeSet::default();
    }
    let is_idle = |node: &NodeId| {
        world.process(*node).is_none()
            || system.status(world, *node).epoch.is_none_or(|epoch| epoch.number == 0)
    };
    let servers: NodeSet = world.config().roster.servers().collect();
    servers.without(members(world)).iter().filter(is_idle).collect()
}
