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

/// The last heartbeat that a server received from an instance.
#[derive(Clone, Copy, Hash)]
struct Renewal {
    incarnation: Incarnation,
    /// When it arrived, in true time and on the server's clock. `None` if an etcd member has only
    /// applied the key: its lease began earlier, and perhaps on another leader.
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
        let notes = server_notes(events);
        let findings =
            notes.filter_map(|(id, note)| self.on_note(world, events, id, note)).collect();
        // A proposal of an earlier term than an applied entry can no longer commit.
        if let Some(applied) = applied_terms(events).last() {
            self.proposed.retain(|(term, _), _| applied <= term);
        }
        findings
    }

    fn on_note(
        &mut self,
        world: &World<Cluster>,
        events: &Events,
        server: NodeId,
        note: ServerNote,
    ) -> Option<Finding> {
        let (now, is_etcd) = ((world.now(), world.clock(server)), world.member(server).is_some());
        if let ServerNote::Registered { instance, incarnation, .. } = note {
            let at = (!is_etcd).then_some(now);
            self.renewals.insert((server, instance), Renewal { incarnation, at });
        } else if let ServerNote::Renewed(id) = note {
            self.renewals.get_mut((server, id))?.at = Some(now);
        } else if let ServerNote::HealthChanged(id, Health::Critical, HealthCause::Ttl) = note {
            return self.expired(world, server, id);
        } else if let ServerNote::LeaseExpired(id) = note {
            let term = world.member(server)?.etcd().raft().term();
            let incarnation = world.instance(id)?.registration().incarnation;
            let finding = self.expired(world, server, id)?;
            self.proposed.insert((term, id), (incarnation, finding));
        } else if let ServerNote::Removed(id, _, RemovalReason::Expired) = note {
            return if is_etcd {
                self.revoked(world, events, id)
            } else {
                self.expired(world, server, id)
            };
        }
        None
    }

    /// Handles an etcd member applying the revocation of this instance's lease.
    fn revoked(&mut self, world: &World<Cluster>, events: &Events, id: NodeId) -> Option<Finding> {
        let (incarnation, finding) =
            applied_terms(events).find_map(|term| self.proposed.remove((term, id)))?;
        is_running(world, id, incarnation).then_some(finding)
    }

    fn expired(&self, world: &World<Cluster>, server: NodeId, id: NodeId) -> Option<Finding> {
        let last =
            self.renewals.get((server, id)).filter(|it| is_running(world, id, it.incarnation))?;
        let (local, ttl) = (world.clock(server), world.registry().ttl);
        let message =
            sentence!(world, "{} expired the lease of {}, which was still running", server, id);
        let (server, instance) = (world.display_name(server), world.display_name(id));
        let cause = match last.at {
            None => Some(format!("{server} received no heartbeat for this lease of {instance}.")),
            Some((at, _)) if at.0 + ttl.0 <= world.now().0 => {
                let silence = view_model::format_duration(world.now().0 - at.0);
                Some(format!("{server} received no heartbeat from {instance} for {silence}."))
            }
            Some((_, local_at)) => {
                (local_at.0 + ttl.0 <= local.0).then(|| format!("The clock of {server} ran fast."))
            }
        };
        Some(Finding::new(message).because(cause))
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
