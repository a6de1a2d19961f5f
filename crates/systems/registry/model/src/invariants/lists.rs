//! The invariants about the lists that callers receive and use.

use protocol::{NodeId, NodeSet, SortedMap};
use registry::{Backend, CachedList, CallerNote, ServerNote, ServiceId};
use rpds::RedBlackTreeSet;
use sim::{Event, PacketId, Sentence, World, sentence};
use system_api::{Cluster, Events, Finding};

use super::{caller_notes, server_notes, started};
use crate::nodes::Nodes;

/// The caller that received a list in this step, and its list now.
fn received_list<'a>(
    world: &'a World<Cluster>,
    events: &Events,
) -> Option<(NodeId, &'a CachedList)> {
    let (id, _) =
        caller_notes(events).find(|(_, note)| matches!(note, CallerNote::ListReceived { .. }))?;
    Some((id, world.caller(id)?.cached()?))
}

/// The instance whose entry this note changed.
const fn changed_instance(note: ServerNote) -> Option<NodeId> {
    if let ServerNote::Registered { instance, .. }
    | ServerNote::HealthChanged(instance, ..)
    | ServerNote::Removed(instance, ..) = note
    {
        Some(instance)
    } else {
        None
    }
}

#[derive(Clone, Default, Hash)]
pub(super) struct ConsistentView {
    /// The passing instances that each in-memory server has had, by service and index. etcd keeps
    /// its own history.
    history: RedBlackTreeSet<(NodeId, ServiceId, u64, NodeSet)>,
}

impl ConsistentView {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let config = world.registry();
        for (id, note) in server_notes(events) {
            if let (Some(server), Some(instance)) = (world.server(id), changed_instance(note)) {
                let listing = server.listing(config.service_of(instance));
                self.history.insert_mut((id, listing.service, listing.index, listing.passing()));
            }
        }
        let (caller, CachedList { listing, from, .. }) = received_list(world, events)?;
        let (service, index, passing) = (listing.service, listing.index, listing.passing());
        let is_consistent = if config.backend == Backend::Consistent {
            let members = config.server_ids().iter().filter_map(|id| world.member(id));
            members.filter_map(|it| it.listing_at(service, index)).all(|held| held == *listing)
        } else {
            index == 1 && passing.is_empty()
                || self.history.contains(&(*from, service, index, passing))
        };
        (!is_consistent).then(|| {
            sentence!(world, "{} has a list that {} did not hold at index {index}", caller, from)
        })
    }
}

/// One incarnation of a server: its ID, and the number of its earlier stops.
type ServerProcess = (NodeId, u32);

#[derive(Clone, Default, Hash)]
pub(super) struct MonotonicReads {
    /// For each caller, the index of its list and the process that made it.
    last: SortedMap<NodeId, (u64, ServerProcess)>,
    /// How often each server has stopped.
    stops: SortedMap<NodeId, u32>,
    /// The messages to callers that have outlived their process. Duplicates count as the original.
    orphaned_packets: SortedMap<PacketId, ServerProcess>,
}

impl MonotonicReads {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Finding> {
        let config = world.registry();
        if let Some(node) = started(events) {
            self.last.remove(node);
        }
        for event in events {
            if let Event::Stopped(node) = event
                && config.server_ids().contains(*node)
            {
                self.record_stop(world, *node);
            }
        }
        let (caller, CachedList { listing, from, .. }) = received_list(world, events)?;
        let process = world.arrived().map_or_else(|| self.process(*from), |id| self.sender(id));
        let index = listing.index;
        let (before, earlier) = self.last.insert(caller, (index, process))?;
        (index < before).then(|| {
            let server = world.display_name(*from);
            // The index of one process never decreases, so only a change of process explains this.
            let cause = if config.backend == Backend::Single {
                (earlier < process).then(|| format!("{server} restarted with an empty registry."))
            } else {
                (config.stale_reads && earlier != process)
                    .then(|| format!("{server} answered a stale read from its own state."))
            };
            let message =
                sentence!(world, "The list of {} went back from index {before} to {index}", caller);
            Finding::new(message).because(cause)
        })
    }

    fn process(&self, server: NodeId) -> ServerProcess {
        (server, self.stops.get(server).copied().unwrap_or(0))
    }

    /// The process that sent this message.
    fn sender(&self, id: PacketId) -> ServerProcess {
        let stopped_sender = self.orphaned_packets.get(id.with_copy(0)).copied();
        stopped_sender.unwrap_or_else(|| self.process(id.from()))
    }

    fn record_stop(&mut self, world: &World<Cluster>, server: NodeId) {
        let callers = world.registry().caller_ids();
        let in_flight = world.packets().map(|(id, _)| id).filter(|id| callers.contains(id.to()));
        let orphaned_packets = in_flight
            .filter(|id| id.from() == server || self.orphaned_packets.contains(id.with_copy(0)))
            .map(|id| (id.with_copy(0), self.sender(id)));
        self.orphaned_packets = orphaned_packets.collect();
        *self.stops.entry(server) += 1;
    }
}

pub(super) fn reliable_watch(world: &World<Cluster>, events: &Events) -> Option<Sentence> {
    let config = world.registry();
    server_notes(events).find_map(|(id, note)| {
        let service = if let ServerNote::CacheRefreshed(service, _) = note {
            service
        } else {
            config.service_of(changed_instance(note).filter(|_| config.response_cache.is_none())?)
        };
        let (caller, _) = world.server(id)?.watchers().find(|(_, watched)| *watched == service)?;
        Some(sentence!(
            world,
            "The list of {} changed, but it did not answer the watch of {}",
            id,
            caller
        ))
    })
}

pub(super) fn healthy_routing(world: &World<Cluster>, events: &Events) -> Option<Sentence> {
    caller_notes(events).find_map(|(id, note)| {
        let CallerNote::Sent { to, .. } = note else { return None };
        (!world.caller(id)?.balancer_list()?.listing.passing().contains(to)).then(|| {
            sentence!(world, "{} sent a request to {}, which its list marks as critical", id, to)
        })
    })
}
