//! The invariants of a registry. A run lists only those that apply to its settings.

use protocol::NodeId;
use registry::{Backend, CallerNote, Config, Discovery, Note, ServerNote};
use sim::Event;
use system_api::{Events, Invariant, invariant};

mod accuracy;
mod completeness;
mod disturbance;
mod lists;
mod reregistration;
mod table;

use self::accuracy::Accuracy;
use self::completeness::Completeness;
use self::lists::{ConsistentView, MonotonicReads};
use self::reregistration::Reregistration;
use self::table::{InitialHealth, NoResurrection};
use crate::system::Registry;

pub(crate) const COMPLETENESS: &str = "Completeness";
pub(crate) const ACCURACY: &str = "Accuracy";
pub(crate) const NO_RESURRECTION: &str = "No Resurrection";
pub(crate) const CONSISTENT_VIEW: &str = "Consistent View";
pub(crate) const REREGISTRATION: &str = "Re-registration";
pub(crate) const MONOTONIC_READS: &str = "Monotonic Reads";
pub(crate) const RELIABLE_WATCH: &str = "Reliable Watch";
pub(crate) const HEALTHY_ROUTING: &str = "Healthy Routing";
pub(crate) const INITIAL_HEALTH: &str = "Initial Health";
pub(crate) const BOUNDED_EVICTION: &str = "Bounded Eviction";

/// The invariants of a run, in display order.
pub(crate) fn all(config: &Config) -> Vec<Invariant> {
    let is_etcd = config.backend == Backend::Consistent;
    let mut all = common_invariants();
    if config.backend != Backend::Available {
        all.push(
            invariant(
                MONOTONIC_READS,
                "The index of a caller's list never decreases",
                "Consul documentation, Blocking queries",
            )
            .assuming("A single server does not restart, and etcd's reads are linearizable")
            .stateful(MonotonicReads::default(), MonotonicReads::check),
        );
    }
    // A gap in an etcd watch shows as a violation of Consistent View.
    if config.discovery == Discovery::Watch && !is_etcd {
        all.push(
            invariant(
                RELIABLE_WATCH,
                "Every change of a list answers the watches that wait for it",
                "Consul documentation, Blocking queries",
            )
            .stateless(lists::reliable_watch),
        );
    }
    // Only the single server marks instances as critical.
    if config.backend == Backend::Single {
        all.push(
            invariant(
                HEALTHY_ROUTING,
                "A caller sends no request to an instance that its list marks critical",
                "Consul documentation, Define health checks",
            )
            .stateless(lists::healthy_routing),
        );
    }
    if config.checks.is_some() {
        all.push(
            invariant(
                INITIAL_HEALTH,
                "A new instance is critical until its health check has passed",
                "Consul documentation, Define health checks",
            )
            .stateful(InitialHealth::default(), InitialHealth::check),
        );
    }
    if config.self_preservation {
        all.push(
            invariant(
                BOUNDED_EVICTION,
                "A scan evicts a limited share, and nothing during self-preservation",
                "Eureka, AbstractInstanceRegistry.evict",
            )
            .stateless(table::bounded_eviction),
        );
    }
    if is_etcd {
        all.extend(raft_view::invariants::<Registry>());
    }
    all
}

fn common_invariants() -> Vec<Invariant> {
    vec![
        invariant(
            COMPLETENESS,
            "A dead instance leaves every caller's list within the computed window",
            "Chandra and Toueg, Unreliable Failure Detectors",
        )
        .assuming("The registry is up, reachable and prompt, and does not suspend eviction")
        .stateful(Completeness::default(), Completeness::check),
        invariant(
            ACCURACY,
            "The lease of a running instance does not expire",
            "Chandra and Toueg, Unreliable Failure Detectors",
        )
        .assuming(
            "A heartbeat arrives within every TTL, and the registry's clock does not run fast",
        )
        .stateful(Accuracy::default(), Accuracy::check),
        invariant(
            NO_RESURRECTION,
            "A server lists a deregistered instance again only after a new start",
            "Das, Gupta and Motivala, SWIM §4.2 (incarnation numbers)",
        )
        .assuming("The server still knows of the deregistration")
        .stateful(NoResurrection::default(), NoResurrection::check),
        invariant(
            CONSISTENT_VIEW,
            "A caller's list is what the registry held at the list's index",
            "etcd documentation, API guarantees",
        )
        .stateful(ConsistentView::default(), ConsistentView::check),
        invariant(
            REREGISTRATION,
            "After a rejected heartbeat, an instance registers before it sends another",
            "Eureka, DiscoveryClient.renew",
        )
        .stateful(Reregistration::default(), Reregistration::check),
    ]
}

/// The guarantees that the settings give up, so that no invariant checks them.
pub(crate) fn unchecked(config: &Config) -> Vec<&'static str> {
    let monotonic = "Monotonic Reads, because each peer has its own table and its own index \
        (Eureka wiki, peer-to-peer communication)";
    (config.backend == Backend::Available).then_some(monotonic).into_iter().collect()
}

fn server_notes(events: &Events) -> impl Iterator<Item = (NodeId, ServerNote)> {
    system_api::notes(events)
        .filter_map(|(id, note)| if let Note::Server(it) = note { Some((id, *it)) } else { None })
}

fn caller_notes(events: &Events) -> impl Iterator<Item = (NodeId, CallerNote)> {
    system_api::notes(events)
        .filter_map(|(id, note)| if let Note::Caller(it) = note { Some((id, *it)) } else { None })
}

/// The node that booted in this step.
fn started(events: &Events) -> Option<NodeId> {
    events.iter().find_map(|event| if let Event::Started(id) = event { Some(*id) } else { None })
}
