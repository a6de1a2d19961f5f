//! The injected bugs.

use view_model::Flaw;

use crate::invariants::{
    ACCURACY, BOUNDED_EVICTION, COMPLETENESS, CONSISTENT_VIEW, HEALTHY_ROUTING, INITIAL_HEALTH,
    MONOTONIC_READS, NO_RESURRECTION, RELIABLE_WATCH, REREGISTRATION,
};

const SINGLE: (&str, &str) = ("backend", "single");

pub(crate) const BUGS: &[Flaw] = &[
    Flaw {
        name: "heartbeat-resurrects",
        label: "Register on any heartbeat",
        instead: "A heartbeat from an unknown instance registers it, even after it has deregistered.",
        cost: "A delayed heartbeat brings back an instance that has stopped.",
        source: "Das, Gupta and Motivala, SWIM §4.2 (incarnation numbers)",
        breaks: &[NO_RESURRECTION],
        needs: &[SINGLE],
        searched: true,
    },
    Flaw {
        name: "silent-recovery",
        label: "Do not report recovery",
        instead: "The index stays the same when a critical instance becomes passing again.",
        cost: "Watchers keep avoiding a healthy instance until their watch times out.",
        source: "Consul documentation, Blocking queries",
        breaks: &[RELIABLE_WATCH],
        needs: &[SINGLE, ("discovery", "watch")],
        searched: false,
    },
    Flaw {
        name: "wall-clock-expiry",
        label: "Measure leases by the wall clock",
        instead: "The registry measures the age of a heartbeat by its wall clock.",
        cost: "A forward jump of that clock expires healthy instances.",
        source: "Kleppmann, Designing Data-Intensive Applications, chapter 8",
        breaks: &[ACCURACY, COMPLETENESS],
        needs: &[SINGLE],
        searched: false,
    },
    Flaw {
        name: "no-self-preservation",
        label: "Evict without a limit",
        instead: "A peer evicts every expired lease, although self-preservation is configured.",
        cost: "A peer that is cut off from the instances empties its registry.",
        source: "Eureka, AbstractInstanceRegistry.evict",
        breaks: &[BOUNDED_EVICTION],
        needs: &[("backend", "available"), ("self-preservation", "on")],
        searched: false,
    },
    Flaw {
        name: "initially-passing",
        label: "Start as passing",
        instead: "A new instance is passing before its first health check.",
        cost: "Callers send requests to an instance that is still starting.",
        source: "Consul documentation, Define health checks",
        breaks: &[INITIAL_HEALTH],
        needs: &[SINGLE, ("check-interval", "1s")],
        searched: false,
    },
    Flaw {
        name: "ignore-health",
        label: "Ignore health when balancing",
        instead: "A caller balances over all listed instances, including critical ones.",
        cost: "Requests keep failing after the registry has detected the failure.",
        source: "Consul documentation, Health HTTP API",
        breaks: &[HEALTHY_ROUTING, COMPLETENESS],
        needs: &[SINGLE],
        searched: false,
    },
    Flaw {
        name: "late-reply",
        label: "Accept late replies",
        instead: "A caller accepts the reply to a query that has already timed out.",
        cost: "An old list replaces a newer one.",
        source: "Consul documentation, Blocking queries",
        breaks: &[MONOTONIC_READS],
        needs: &[SINGLE],
        searched: true,
    },
    Flaw {
        name: "merge-lists",
        label: "Never drop an instance",
        instead: "A caller adds the instances of a new list to its old one, and removes none.",
        cost: "An instance that has left the registry keeps receiving requests.",
        source: "etcd documentation, gRPC naming and discovery",
        breaks: &[CONSISTENT_VIEW, COMPLETENESS],
        needs: &[],
        searched: false,
    },
    Flaw {
        name: "no-reregistration",
        label: "Register only once",
        instead: "An instance ignores that its heartbeat was rejected, and keeps sending heartbeats.",
        cost: "Once its lease is lost, a healthy instance gets no requests until it restarts.",
        source: "Eureka, DiscoveryClient.renew",
        breaks: &[REREGISTRATION],
        needs: &[],
        searched: false,
    },
];

/// For each bug, the patterns of the notes in which it takes effect.
pub(crate) const NOTES: &[(&str, &[&str])] = &[
    ("heartbeat-resurrects", &["added"]),
    ("silent-recovery", &["health health=passing"]),
    ("wall-clock-expiry", &["health health=critical cause=ttl", "removed why=expired"]),
    ("no-self-preservation", &["removed why=expired"]),
    ("initially-passing", &["added"]),
    ("ignore-health", &["failed"]),
    ("late-reply", &["index-went-back"]),
    ("merge-lists", &["listed"]),
    ("no-reregistration", &["forgotten"]),
];

pub(crate) fn to_core(bug: &Flaw) -> registry::Bug {
    match bug.name {
        "heartbeat-resurrects" => registry::Bug::HeartbeatResurrects,
        "silent-recovery" => registry::Bug::SilentRecovery,
        "wall-clock-expiry" => registry::Bug::WallClockExpiry,
        "no-self-preservation" => registry::Bug::NoSelfPreservation,
        "initially-passing" => registry::Bug::InitiallyPassing,
        "ignore-health" => registry::Bug::IgnoreHealth,
        "late-reply" => registry::Bug::LateReply,
        "merge-lists" => registry::Bug::MergeLists,
        "no-reregistration" => registry::Bug::NoReregistration,
        other => unreachable!("unknown bug {other}"),
    }
}
