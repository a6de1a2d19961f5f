//! The injected bugs.

use view_model::Bug;

use crate::invariants::{
    ACCURACY, BOUNDED_EVICTION, COMPLETENESS, CONSISTENT_VIEW, HEALTHY_ROUTING, INITIAL_HEALTH,
    MONOTONIC_READS, NO_RESURRECTION, RELIABLE_WATCH, REREGISTRATION,
};

const SINGLE: (&str, &str) = ("backend", "single");

view_model::bugs! {
    type Variant = registry::Bug;

    (registry::Bug::HeartbeatResurrects, ["added"]) => Bug {
        name: "heartbeat-resurrects",
        label: "Register on any heartbeat",
        behaviour: "A heartbeat from an unknown instance registers it, even after it has deregistered.",
        harm: "A delayed heartbeat brings back an instance that has stopped.",
        source: "Das, Gupta and Motivala, SWIM §4.2 (incarnation numbers)",
        violates: &[NO_RESURRECTION],
        needs: &[SINGLE],
        found_by_model_check: true,
    },
    (registry::Bug::SilentRecovery, ["health health=passing"]) => Bug {
        name: "silent-recovery",
        label: "Do not report recovery",
        behaviour: "The index stays the same when a critical instance becomes passing again.",
        harm: "Watchers keep avoiding a healthy instance until their watch times out.",
        source: "Consul documentation, Blocking queries",
        violates: &[RELIABLE_WATCH],
        needs: &[SINGLE, ("discovery", "watch")],
        found_by_model_check: false,
    },
    (
        registry::Bug::WallClockExpiry,
        ["health health=critical cause=ttl", "removed why=expired"],
    ) => Bug {
        name: "wall-clock-expiry",
        label: "Measure leases by the wall clock",
        behaviour: "The registry measures the age of a heartbeat by its wall clock.",
        harm: "A forward jump of that clock expires healthy instances.",
        source: "Kleppmann, Designing Data-Intensive Applications, chapter 8",
        violates: &[ACCURACY, COMPLETENESS],
        needs: &[SINGLE],
        found_by_model_check: false,
    },
    (registry::Bug::NoSelfPreservation, ["removed why=expired"]) => Bug {
        name: "no-self-preservation",
        label: "Evict without a limit",
        behaviour: "A peer evicts every expired lease, although self-preservation is configured.",
        harm: "A peer that is cut off from the instances empties its registry.",
        source: "Eureka, AbstractInstanceRegistry.evict",
        violates: &[BOUNDED_EVICTION],
        needs: &[("backend", "available"), ("self-preservation", "on")],
        found_by_model_check: false,
    },
    (registry::Bug::InitiallyPassing, ["added"]) => Bug {
        name: "initially-passing",
        label: "Start as passing",
        behaviour: "A new instance is passing before its first health check.",
        harm: "Callers send requests to an instance that is still starting.",
        source: "Consul documentation, Define health checks",
        violates: &[INITIAL_HEALTH],
        needs: &[SINGLE, ("check-interval", "1s"), ("check-timeout", "100ms")],
        found_by_model_check: false,
    },
    (registry::Bug::IgnoreHealth, ["failed"]) => Bug {
        name: "ignore-health",
        label: "Ignore health when balancing",
        behaviour: "A caller balances over all listed instances, including critical ones.",
        harm: "Requests keep failing after the registry has detected the failure.",
        source: "Consul documentation, Health HTTP API",
        violates: &[HEALTHY_ROUTING, COMPLETENESS],
        needs: &[SINGLE],
        found_by_model_check: false,
    },
    (registry::Bug::LateReply, ["index-went-back"]) => Bug {
        name: "late-reply",
        label: "Accept late replies",
        behaviour: "A caller accepts the reply to a query that has already timed out.",
        harm: "An old list replaces a newer one.",
        source: "Consul documentation, Blocking queries",
        violates: &[MONOTONIC_READS],
        needs: &[SINGLE],
        found_by_model_check: true,
    },
    (registry::Bug::MergeLists, ["listed"]) => Bug {
        name: "merge-lists",
        label: "Never drop an instance",
        behaviour: "A caller adds the instances of a new list to its old one, and removes none.",
        harm: "An instance that has left the registry keeps receiving requests.",
        source: "etcd documentation, gRPC naming and discovery",
        violates: &[CONSISTENT_VIEW, COMPLETENESS],
        needs: &[],
        found_by_model_check: false,
    },
    (registry::Bug::NoReregistration, ["forgotten"]) => Bug {
        name: "no-reregistration",
        label: "Register only once",
        behaviour: "An instance ignores that its heartbeat was rejected, and keeps sending heartbeats.",
        harm: "Once its lease is lost, a healthy instance gets no requests until it restarts.",
        source: "Eureka, DiscoveryClient.renew",
        violates: &[REREGISTRATION],
        needs: &[],
        found_by_model_check: false,
    },
}
