//! The true state of the instances, which the registry and the callers can only estimate.

use lab::kit::Cluster;
use protocol::NodeId;
use registry::{Behaviour, Phase};
use sim::World;

use crate::nodes::Nodes;

/// Whether the process of an instance is crashed or stopped.
pub(crate) fn is_dead(world: &World<Cluster>, id: NodeId) -> bool {
    world.instance(id).is_none_or(|instance| instance.phase() == Phase::Stopped)
}

/// Why an instance cannot serve a request now, in a word. None if it can.
pub(crate) fn defect(world: &World<Cluster>, id: NodeId) -> Option<&'static str> {
    let Some(instance) = world.instance(id) else { return Some("down") };
    let is_too_slow = world.registry().request_timeout <= world.registry().slow_latency;
    match (instance.phase(), instance.behaviour()) {
        (Phase::Stopped, _) => Some("stopped"),
        _ if world.machine(id).paused => Some("paused"),
        (Phase::Starting, _) => Some("starting"),
        (_, Behaviour::Hanging) => Some("hanging"),
        (_, Behaviour::Failing) => Some("failing"),
        (_, Behaviour::Slow) if is_too_slow => Some("too slow"),
        (_, Behaviour::Slow | Behaviour::Healthy) => None,
    }
}

/// Why requests from this caller to this instance fail now. None if they can succeed.
pub(crate) fn obstacle(world: &World<Cluster>, caller: NodeId, id: NodeId) -> Option<&'static str> {
    let blocks = |from, to| world.active_faults().blocks(from, to, world.now());
    defect(world, id)
        .or_else(|| (blocks(caller, id) || blocks(id, caller)).then_some("unreachable"))
}
