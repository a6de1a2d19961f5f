//! Accuracy: the lease of a running instance does not expire.

use lab::kit::Cluster;
use protocol::{Micros, NodeId, SortedMap};
use registry::{Cause, Health, Incarnation, Phase, Removal, ServerNote};
use sim::World;

use super::{ACCURACY, Check, Events, Finding, server_notes};
use crate::nodes::Nodes;

/// The last heartbeat of an instance at a server.
#[derive(Clone, Copy, Hash)]
struct Renewal {
    incarnation: Incarnation,
    /// By true time, and by the server's monotonic clock. None if an etcd member has only applied
    /// the key: its lease began earlier, and perhaps on another leader.
    at: Option<(Micros, Micros)>,
}

#[derive(Clone, Default, Hash)]
pub(super) struct Accuracy {
    /// By server and instance.
    renewals: SortedMap<(NodeId, NodeId), Renewal>,
}

impl Check for Accuracy {
    const NAME: &str = ACCURACY;
    const STATEMENT: &str = "The lease of a running instance does not expire";
    const SOURCE: &str = "Chandra and Toueg, Unreliable Failure Detectors";
    const ASSUMPTION: Option<&str> =
        Some("A heartbeat arrives within every TTL, and the registry's clock does not run fast");

    fn observe(&mut self, world: &World<Cluster>, events: Events<'_>) -> Option<Finding> {
        Finding::worst(server_notes(events).filter_map(|(server, note)| {
            let (now, is_etcd) =
                ((world.now(), world.clock(server)), world.member(server).is_some());
            if let ServerNote::Registered { instance, incarnation, .. } = note {
                self.renewals.insert(
                    (server, instance),
                    Renewal { incarnation, at: (!is_etcd).then_some(now) },
                );
            } else if let ServerNote::Renewed(instance) = note {
                self.renewals.get_mut((server, instance))?.at = Some(now);
            } else if let ServerNote::HealthChanged(instance, Health::Critical, Cause::Ttl)
            | ServerNote::LeaseExpired(instance) = note
            {
                return self.expired(world, server, instance);
            } else if let ServerNote::Removed(instance, _, Removal::Expired) = note
                && !is_etcd
            {
                return self.expired(world, server, instance);
            }
            None
        }))
    }
}

impl Accuracy {
    fn expired(&self, world: &World<Cluster>, server: NodeId, id: NodeId) -> Option<Finding> {
        let (last, instance) = (self.renewals.get((server, id))?, world.instance(id)?);
        let is_running = matches!(instance.phase(), Phase::Starting | Phase::Serving);
        if !is_running || instance.registration().incarnation != last.incarnation {
            return None;
        }
        let (local, ttl) = (world.clock(server), world.registry().ttl);
        let (server, instance) = (world.name(server), world.name(id));
        let cause = match last.at {
            None => Some(format!("{server} received no heartbeat for this lease of {instance}.")),
            Some((at, _)) if at.0 + ttl.0 <= world.now().0 => {
                let silence = lab::spaced(world.now().0 - at.0);
                Some(format!("{server} received no heartbeat from {instance} for {silence}."))
            }
            Some((_, then)) => {
                (then.0 + ttl.0 <= local.0).then(|| format!("The clock of {server} ran fast."))
            }
        };
        Some(Finding {
            text: format!("{server} expired the lease of {instance}, which is still running"),
            cause,
        })
    }
}
