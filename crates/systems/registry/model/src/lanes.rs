//! The lanes of service discovery: whether the list of each caller is right.

use protocol::NodeId;
use registry::InstancePhase;
use sim::World;
use system_api::{Cluster, Reading};
use view_model::{LaneValue, Topic};

use crate::ground_truth::request_fault;
use crate::node_view::active_targets;
use crate::nodes::Nodes;

pub(crate) fn read(world: &World<Cluster>) -> Vec<Reading> {
    let callers = world.registry().caller_ids().iter();
    callers.filter_map(|id| Some((Topic::List(id), list(world, id)?))).collect()
}

/// The list that a running caller's load balancer uses, against the true state of the instances.
fn list(world: &World<Cluster>, id: NodeId) -> Option<LaneValue> {
    let config = world.registry();
    let caller = world.caller(id)?;
    // The load balancer needs no copy of an empty list.
    let has_empty_list = caller.cached().is_some_and(|list| list.listing.passing().is_empty());
    if caller.balancer_list().is_none() && !has_empty_list {
        return Some(LaneValue::Nobody);
    }
    let fails = |instance: &NodeId| request_fault(world, id, *instance).is_some();
    let should_be_listed = |instance: &NodeId| {
        config.service_of(*instance) == config.service_of(id)
            && world.instance(*instance).is_some_and(|it| it.phase() == InstancePhase::Serving)
            && !fails(instance)
    };
    let unlisted = config.instance_ids().without(caller.targets());
    Some(LaneValue::List {
        dead: active_targets(caller).iter().filter(fails).collect(),
        missing: unlisted.iter().filter(should_be_listed).collect(),
    })
}
