//! The invariants about how a server's table changes.

use protocol::{NodeId, SortedMap};
use registry::{Health, Incarnation, Removal, ServerNote, Status};
use sim::World;
use system_api::Cluster;

use super::{
    BOUNDED_EVICTION, Check, Events, Finding, INITIAL_HEALTH, NO_RESURRECTION, server_notes,
};
use crate::nodes::Nodes;

#[derive(Clone, Default, Hash)]
pub(super) struct NoResurrection {
    /// By server and instance: the last incarnation that deregistered, and the server's boot then.
    deregistered: SortedMap<(NodeId, NodeId), (Incarnation, u32)>,
}

impl Check for NoResurrection {
    const NAME: &str = NO_RESURRECTION;
    const STATEMENT: &str = "A server lists a deregistered instance again only after a new start";
    const SOURCE: &str = "Das, Gupta and Motivala, SWIM §4.2 (incarnation numbers)";
    const ASSUMPTION: Option<&str> = Some("The server still knows of the deregistration");

    fn observe(&mut self, world: &World<Cluster>, events: Events<'_>) -> Option<Finding> {
        Finding::worst(server_notes(events).filter_map(|(server, note)| {
            let boots = world.machine(server).boots;
            if let ServerNote::Removed(instance, incarnation, Removal::Deregistered) = note {
                self.deregistered.insert((server, instance), (incarnation, boots));
            }
            let ServerNote::Registered { instance, incarnation, .. } = note else { return None };
            let (last, boots_then) = *self.deregistered.get((server, instance))?;
            (incarnation <= last).then(|| { let id = server;
                let (server, instance) = (world.name(server), world.name(instance));
                let cause = if boots_then != boots {
 Some(format!("{server} restarted and forgot the deregistration."))
} else if world.member(id).is_some() && incarnation < last {
 Some(format!("An earlier incarnation of {instance} wrote its key late, and etcd cannot compare that with a deleted key."))
} else { None };
Finding { text: format!("{server} lists {instance} again, although it has deregistered"),
                    cause,
                }
            })
        }))
    }
}

#[derive(Clone, Default, Hash)]
pub(super) struct InitialHealth {
    /// The consecutive successful checks of each instance that has not yet had enough of them.
    unproven: SortedMap<NodeId, u64>,
}

impl Check for InitialHealth {
    const NAME: &str = INITIAL_HEALTH;
    const STATEMENT: &str = "A new instance is critical until its health check has passed";
    const SOURCE: &str = "Consul documentation, Define health checks";

    fn observe(&mut self, world: &World<Cluster>, events: Events<'_>) -> Option<Finding> {
        let needed = world.registry().checks?.successes;
        Finding::worst(server_notes(events).filter_map(|(server, note)| {
            if let ServerNote::Registered { instance, .. } = note {
                self.unproven.insert(instance, 0);
            } else if let ServerNote::Checked(instance, status) = note {
                let passed = self.unproven.get_mut(instance)?;
                *passed = if status == Some(Status::Ok) { *passed + 1 } else { 0 };
                self.unproven.retain(|_, passed| *passed < needed);
            }
            let (ServerNote::Registered { instance, health: Health::Passing, .. }
            | ServerNote::HealthChanged(instance, Health::Passing, _)) = note
            else {
                return None;
            };
            self.unproven.contains(instance).then(|| {
                let (server, instance) = (world.name(server), world.name(instance));
                Finding::unexpected(format!(
                    "{server} lists {instance} as passing before its health check has passed"
                ))
            })
        }))
    }
}

#[derive(Clone, Default, Hash)]
pub(super) struct BoundedEviction;

impl Check for BoundedEviction {
    const NAME: &str = BOUNDED_EVICTION;
    const STATEMENT: &str = "A scan evicts a limited share, and nothing during self-preservation";
    const SOURCE: &str = "Eureka, AbstractInstanceRegistry.evict";

    fn observe(&mut self, world: &World<Cluster>, events: Events<'_>) -> Option<Finding> {
        let is_eviction =
            |note: &ServerNote| matches!(note, ServerNote::Removed(.., Removal::Expired));
        let mut evictions = server_notes(events).filter(|(_, note)| is_eviction(note));
        let (id, _) = evictions.next()?;
        let (config, server, name) = (world.registry(), world.server(id)?, world.name(id));
        let evicted = 1 + evictions.count() as u64;
        let before = evicted + world.node(id)?.rows().len() as u64;
        let (limit, threshold) = (config.eviction_limit(before), config.renewal_threshold(before));
        if limit < evicted {
            return Some(Finding::unexpected(format!(
                "{name} evicted {evicted} of {before} instances in one scan, and the limit is {limit}"
            )));
        }
        let received = server.renewals()?.received;
        (server.has_self_preservation() && received <= threshold).then(|| {
            Finding::unexpected(format!(
                "{name} evicted with a heartbeat count of {received}, and needs more than {threshold}"
            ))
        })
    }
}
