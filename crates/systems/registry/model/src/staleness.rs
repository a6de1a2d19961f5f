//! Measures how long the callers' lists have been missing a change.
//!
//! The time since a list arrived is not enough: a partitioned or deposed registry node keeps
//! returning its stale state.

use protocol::{Micros, NodeId, NodeSet, SortedMap};
use registry::{CallerNote, Health, InstancePhase, Listing, Note, ServerNote};
use sim::{Event, World};
use system_api::Cluster;

use crate::ground_truth;
use crate::nodes::Nodes;

/// The load balancer entries that lag behind the registry.
#[derive(Clone, Debug, Default)]
pub(crate) struct Staleness {
    /// When each entry became stale, by caller and instance.
    since: SortedMap<(NodeId, NodeId), Micros>,
}

impl Staleness {
    /// Updates the stale entries with the events of a step.
    pub(crate) fn observe(&mut self, world: &World<Cluster>, events: &[Event<system_api::Node>]) {
        let has_stopped = events.iter().any(|event| matches!(event, Event::Stopped(_)));
        if !has_stopped && !system_api::notes(events).any(|(_, note)| changes_list(note)) {
            return;
        }
        let mut since = SortedMap::default();
        for caller in world.registry().caller_ids().iter() {
            let Some(list) = world.caller(caller).and_then(|it| it.balancer_list()) else {
                continue;
            };
            for key in missed_changes(world, &list.listing).iter().map(|id| (caller, id)) {
                since.insert(key, self.since.get(key).copied().unwrap_or(world.now()));
            }
        }
        self.since = since;
    }

    /// The age of the oldest change that a caller is still missing, in microseconds.
    pub(crate) fn longest_us(&self, now: Micros) -> u64 {
        self.since.values().map(|since| now.0 - since.0).max().unwrap_or(0)
    }
}

const fn changes_list(note: &Note) -> bool {
    matches!(
        note,
        Note::Caller(CallerNote::ListReceived { .. } | CallerNote::BalancerRefreshed { .. })
            | Note::Server(
                ServerNote::Registered { .. }
                    | ServerNote::HealthChanged(..)
                    | ServerNote::Removed(..)
            )
    )
}

/// The instances that are wrong in `listing` but correct on some registry node. An etcd member
/// counts only if its revision is ahead of the list.
fn missed_changes(world: &World<Cluster>, listing: &Listing) -> NodeSet {
    let config = world.registry();
    let is_wrong = |id: &NodeId| {
        let serves = ground_truth::instance_fault(world, *id).is_none()
            && world.instance(*id).is_some_and(|it| it.phase() == InstancePhase::Serving);
        config.service_of(*id) == listing.service && serves != listing.passing().contains(*id)
    };
    let wrong: NodeSet = config.instance_ids().iter().filter(is_wrong).collect();
    let is_ahead = |id: &NodeId| match world.member(*id) {
        Some(member) => listing.index < member.etcd().store().revision(),
        None => world.server(*id).is_some(),
    };
    let differences = |id| {
        let rows = world.rows(id).into_iter().filter(|row| row.endpoint.health == Health::Passing);
        let passing: NodeSet = rows.map(|row| row.endpoint.registration.instance).collect();
        passing.union(listing.passing()).without(passing.intersection(listing.passing()))
    };
    let ahead = config.server_ids().iter().filter(|_| !wrong.is_empty()).filter(is_ahead);
    ahead.map(differences).fold(NodeSet::default(), NodeSet::union).intersection(wrong)
}
