//! Accuracy: the lease of a running instance does not expire.
//!
//! On etcd, a leader only proposes to revoke a lease, and may have been deposed. The lease expires
//! when that proposal is applied.

use protocol::{Micros, NodeId, SortedMap};
use raft::Term;
use registry::{
    Health, HealthCause, Incarnation, InstancePhase, Output, RemovalReason, ServerNote,
};
use sim::{World, sentence};
use system_api::{Cluster, Events, Finding};

use super::server_notes;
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
    /// By term and instance: the violation if that leader's proposal to revoke the lease commits.
    proposed: SortedMap<(Term, NodeId), (Incarnation, Finding)>,
}

impl Accuracy {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Vec<Finding> {
        let findings = server_notes(events)
            .filter_map(|(server, note)| {
                let (now, is_etcd) =
                    ((world.now(), world.clock(server)), world.member(server).is_some());
                if let ServerNote::Registered { instance, incarnation, .. } = note {
                    self.renewals.insert(
                        (server, instance),
                        Renewal { incarnation, at: (!is_etcd).then_some(now) },
                    );
                } else if let ServerNote::Renewed(instance) = note {
                    self.renewals.get_mut((server, instance))?.at = Some(now);
                } else if let ServerNote::HealthChanged(
                    instance,
                    Health::Critical,
                    HealthCause::Ttl,
                ) = note
                {
                    return self.expired(world, server, instance);
                } else if let ServerNote::LeaseExpired(instance) = note {
                    let term = world.member(server)?.etcd().raft().term();
                    let incarnation = world.instance(instance)?.registration().incarnation;
                    let finding = self.expired(world, server, instance)?;
                    self.proposed.insert((term, instance), (incarnation, finding));
                } else if let ServerNote::Removed(instance, _, RemovalReason::Expired) = note {
                    return if is_etcd {
                        self.revoked(world, events, instance)
                    } else {
                        self.expired(world, server, instance)
                    };
                }
                None
            })
            .collect();
        // A proposal of an earlier term than an applied entry can no longer commit.
        if let Some(applied) = applied_terms(events).last() {
            self.proposed.retain(|(term, _), _| applied <= term);
        }
        findings
    }

    /// An etcd member has applied the revocation of this instance's lease.
    fn revoked(&mut self, world: &World<Cluster>, events: &Events, id: NodeId) -> Option<Finding> {
        let (incarnation, finding) =
            applied_terms(events).find_map(|term| self.proposed.remove((term, id)))?;
        is_running(world, id, incarnation).then_some(finding)
    }

    fn expired(&self, world: &World<Cluster>, server: NodeId, id: NodeId) -> Option<Finding> {
        let last =
            self.renewals.get((server, id)).filter(|it| is_running(world, id, it.incarnation))?;
        let (local, ttl) = (world.clock(server), world.registry().ttl);
        let evidence =
            sentence!(world, "{} expired the lease of {}, which is still running", server, id);
        let (server, instance) = (world.name(server), world.name(id));
        let cause = match last.at {
            None => Some(format!("{server} received no heartbeat for this lease of {instance}.")),
            Some((at, _)) if at.0 + ttl.0 <= world.now().0 => {
                let silence = view_model::format_duration(world.now().0 - at.0);
                Some(format!("{server} received no heartbeat from {instance} for {silence}."))
            }
            Some((_, then)) => {
                (then.0 + ttl.0 <= local.0).then(|| format!("The clock of {server} ran fast."))
            }
        };
        Some(Finding::new(evidence).because(cause))
    }
}

fn is_running(world: &World<Cluster>, id: NodeId, incarnation: Incarnation) -> bool {
    world.instance(id).is_some_and(|instance| {
        matches!(instance.phase(), InstancePhase::Starting | InstancePhase::Serving)
            && instance.registration().incarnation == incarnation
    })
}

/// The terms of the entries that an etcd member applied in this step.
fn applied_terms(events: &Events) -> impl Iterator<Item = Term> {
    system_api::outputs(events).filter_map(|(_, output)| {
        if let Output::Applied(applied) = output { Some(applied.entry.term) } else { None }
    })
}
