//! The invariants of a registry. A run lists only those that apply to its settings.

use protocol::NodeId;
use registry::{Backend, CallerNote, Config, Discovery, Note, ServerNote};
use sim::Event;
use system_api::{Events, Invariant, invariant};

mod accuracy;
mod completeness;
mod delay_cause;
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

// The sources that the invariants cite.
const BLOCKING: &str = "Consul documentation, Blocking queries";
const CHECKS: &str = "Consul documentation, Define health checks";
const EVICT: &str = "Eureka, AbstractInstanceRegistry.evict";
const DETECTORS: &str = "Chandra and Toueg, Unreliable Failure Detectors";

/// The invariants of a run, in display order.
pub(crate) fn all(config: &Config) -> Vec<Invariant> {
    let is_etcd = config.backend == Backend::Consistent;
    let mut all = common_invariants();
    let monotonic_reads =
        invariant(MONOTONIC_READS, "The index of a caller's list never decreases", BLOCKING)
            .assuming("A single server does not restart, and etcd's reads are linearizable")
            .stateful(MonotonicReads::default(), MonotonicReads::check);
    all.extend((config.backend != Backend::Available).then_some(monotonic_reads));
    // A gap in an etcd watch shows as a violation of Consistent View.
    if config.discovery == Discovery::Watch && !is_etcd {
        let statement = "Every change of a list answers the watches that wait for it";
        all.push(invariant(RELIABLE_WATCH, statement, BLOCKING).stateless(lists::reliable_watch));
    }
    // Only the single server marks instances as critical.
    if config.backend == Backend::Single {
        let statement = "A caller sends no request to an instance that its list marks critical";
        all.push(invariant(HEALTHY_ROUTING, statement, CHECKS).stateless(lists::healthy_routing));
    }
    if config.checks.is_some() {
        let statement = "A new instance is critical until its health check has passed";
        let initial_health = invariant(INITIAL_HEALTH, statement, CHECKS);
        all.push(initial_health.stateful(InitialHealth::default(), InitialHealth::check));
    }
    if config.self_preservation {
        let statement = "A scan evicts a limited share, and nothing during self-preservation";
        all.push(invariant(BOUNDED_EVICTION, statement, EVICT).stateless(table::bounded_eviction));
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
            DETECTORS,
        )
        .assuming("The registry is up, reachable and prompt, and does not suspend eviction")
        .stateful(Completeness::default(), Completeness::check),
        invariant(ACCURACY, "The lease of a running instance does not expire", DETECTORS)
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
