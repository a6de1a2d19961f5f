//! The invariants about how a server's table changes.

use protocol::{NodeId, SortedMap};
use registry::{Health, Incarnation, RemovalReason, ServerNote, Status};
use sim::{Sentence, World, sentence};
use system_api::{Cluster, Events, Finding};

use super::server_notes;
use crate::nodes::Nodes;

#[derive(Clone, Default, Hash)]
pub(super) struct NoResurrection {
    /// By server and instance: the last incarnation that deregistered, and the server's boot then.
    deregistered: SortedMap<(NodeId, NodeId), (Incarnation, u32)>,
}

impl NoResurrection {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Vec<Finding> {
        let check_note = |(server, note)| {
            let boots = world.host_of(server).boots;
            if let ServerNote::Removed(id, incarnation, RemovalReason::Deregistered) = note {
                self.deregistered.insert((server, id), (incarnation, boots));
            }
            let ServerNote::Registered { instance: id, incarnation, .. } = note else {
                return None;
            };
            let (last, last_boots) = *self.deregistered.get((server, id))?;
            if last < incarnation {
                return None;
            }
            let cause = if last_boots == boots {
                (world.member(server).is_some() && incarnation < last).then(|| {
                    format!(
                        "An earlier incarnation of {} wrote its key late, and etcd cannot \
                         compare that with a deleted key.",
                        world.display_name(id)
                    )
                })
            } else {
                Some(format!(
                    "{} restarted and forgot the deregistration.",
                    world.display_name(server)
                ))
            };
            let message =
                sentence!(world, "{} lists {} again, although it has deregistered", server, id);
            Some(Finding::new(message).because(cause))
        };
        server_notes(events).filter_map(check_note).collect()
    }
}

#[derive(Clone, Default, Hash)]
pub(super) struct InitialHealth {
    /// The consecutive successful checks of each instance that has not yet had enough of them.
    initial_successes: SortedMap<NodeId, u64>,
}

impl InitialHealth {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Vec<Sentence> {
        let Some(checks) = world.registry().checks else { return Vec::new() };
        let check_note = |(server, note): (NodeId, _)| {
            if let ServerNote::Registered { instance, .. } = note {
                self.initial_successes.insert(instance, 0);
            } else if let ServerNote::Checked(instance, status) = note {
                let passed = self.initial_successes.get_mut(instance)?;
                *passed = if status == Some(Status::Ok) { *passed + 1 } else { 0 };
                self.initial_successes.retain(|_, passed| *passed < checks.successes);
            }
            let (ServerNote::Registered { instance: id, health: Health::Passing, .. }
            | ServerNote::HealthChanged(id, Health::Passing, _)) = note
            else {
                return None;
            };
            self.initial_successes.contains(id).then(|| {
                sentence!(
                    world,
                    "{} lists {} as passing before its health check has passed",
                    server,
                    id
                )
            })
        };
        server_notes(events).filter_map(check_note).collect()
    }
}

pub(super) fn bounded_eviction(world: &World<Cluster>, events: &Events) -> Option<Sentence> {
    let is_eviction =
        |note: &ServerNote| matches!(note, ServerNote::Removed(.., RemovalReason::Expired));
    let mut evictions = server_notes(events).filter(|(_, note)| is_eviction(note));
    let (id, _) = evictions.next()?;
    let (config, server) = (world.registry(), world.server(id)?);
    let evicted = 1 + evictions.count() as u64;
    let before = evicted + world.node(id)?.rows().len() as u64;
    let (limit, threshold) = (config.eviction_limit(before), config.renewal_threshold(before));
    if limit < evicted {
        return Some(sentence!(
            world,
            "{} evicted {evicted} of {before} instances in one scan, and the limit is {limit}",
            id
        ));
    }
    let received = server.renewals()?.received;
    (server.has_self_preservation() && received <= threshold).then(|| {
        sentence!(
            world,
            "{} evicted with a heartbeat count of {received}, and needs more than {threshold}",
            id
        )
    })
}
