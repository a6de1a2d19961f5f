//! The actual state of the instances, which the registry and the callers can only estimate.

use protocol::NodeId;
use registry::{Behaviour, InstancePhase};
use sim::{Fault, World};
use system_api::Cluster;

use crate::nodes::Nodes;

/// Whether the process of an instance is crashed or stopped.
pub(crate) fn is_dead(world: &World<Cluster>, id: NodeId) -> bool {
    world.instance(id).is_none_or(|instance| instance.phase() == InstancePhase::Stopped)
}

/// Why an instance cannot serve requests now, as a short label. `None` if it can.
pub(crate) fn instance_fault(world: &World<Cluster>, id: NodeId) -> Option<&'static str> {
    let Some(instance) = world.instance(id) else { return Some("down") };
    let is_too_slow = world.registry().request_timeout <= world.registry().slow_latency;
    match (instance.phase(), instance.behaviour()) {
        (InstancePhase::Stopped, _) => Some("stopped"),
        _ if world.host_of(id).paused => Some("paused"),
        (InstancePhase::Starting, _) => Some("starting"),
        (_, Behaviour::Hanging) => Some("hanging"),
        (_, Behaviour::Failing) => Some("failing"),
        (_, Behaviour::Slow) if is_too_slow => Some("too slow"),
        (_, Behaviour::Slow | Behaviour::Healthy) => None,
    }
}

/// Why requests from this caller to this instance fail now. `None` if they can succeed.
pub(crate) fn request_fault(
    world: &World<Cluster>,
    caller: NodeId,
    id: NodeId,
) -> Option<&'static str> {
    instance_fault(world, id).or_else(|| is_unreachable(world, caller, id).then_some("unreachable"))
}

/// Whether network faults make a running instance unreachable for this caller or registry node.
pub(crate) fn is_unreachable(world: &World<Cluster>, node: NodeId, id: NodeId) -> bool {
    let loses = |kind: &str, from, to| {
        world.active_faults().selective_losses.iter().any(|loss| {
            loss.permille == Fault::LOSS_PERMILLE_MAX
                && loss.kind == kind
                && loss.from.is_none_or(|it| it == from)
                && loss.to.is_none_or(|it| it == to)
        })
    };
    system_api::outage(world, id, [node].into_iter().collect()).is_some()
        || if world.registry().server_ids().contains(node) {
            loses("heartbeat", id, node)
        } else {
            loses("request", node, id)
                || loses("response", id, node)
                || world.registry().request_timeout.0 < system_api::round_trip_us(world, node, id)
        }
}
