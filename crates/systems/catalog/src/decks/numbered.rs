//! What the numbers mean in a link that names its slide by number, as release `c90ad958` did.
//!
//! Invariant: such a link keeps its run and its moment, however the lessons change.

/// The ids of the slides of each built-in deck, in the order of their numbers.
const SLIDES: &[(&str, &str)] = &[
    (
        "raft",
        "raft replicated-state-machines introduction split-vote \
         the-rules-that-protect-a-committed-entry leader-crash log-repair task-leader-returns \
         summary sources",
    ),
    (
        "zookeeper",
        "zookeeper first-write building-blocks-for-coordination election \
         a-session-can-expire-while-its-client-runs leader-crash-in-write stale-read exercise \
         summary sources",
    ),
    (
        "etcd",
        "etcd first-put compare-and-swap-txn leases-and-watches leased-keys serializable-get \
         watch-resume a-lock-from-keys-leases-and-watches mutex-with-fencing exercise summary \
         sources",
    ),
    (
        "paxos",
        "paxos the-consensus-problem two-phases the-rules adopted-value duel \
         safety-and-liveness forgetful-acceptor exercise summary sources",
    ),
    (
        "multipaxos",
        "multi-paxos from-one-value-to-a-log one-phase adopted-slot filled-gap reads lease-read \
         exercise summary sources",
    ),
    (
        "pbft",
        "practical-byzantine-fault-tolerance the-byzantine-fault-model normal-case view-changes \
         two-stories prepared-request three-replicas exercise summary sources",
    ),
    (
        "redis",
        "redis-locks first-lock a-lock-with-a-ttl-is-a-lease paused-holder fencing-tokens \
         fencing-token failover-loses-lock redlock redlock-two-crashes exercise summary sources",
    ),
    (
        "registry",
        "service-discovery register-and-discover stale-cache the-failure-window retry-elsewhere \
         gray-failure replicating-the-registry a-partition-on-etcd-and-on-peers dead-or-cut-off \
         exercise summary sources",
    ),
    (
        "operations",
        "choosing-and-operating-a-consensus-system the-cost-of-a-write \
         crash-faults-or-byzantine-faults writes-in-raft-and-in-pbft \
         failover-in-raft-and-in-multi-paxos five-instead-of-three \
         short-vs-long-election-timeouts stalled-leader what-to-monitor exercise summary \
         sources",
    ),
];

/// The times of the numbered pause points in microseconds, for each run whose pause points have
/// changed since. A run is named by its scenario, or as `deck/id` if a built-in deck holds it.
const PAUSE_POINTS: &[(&str, &[u64])] = &[
    ("lease-read", &[198_000, 219_000, 229_000, 240_000, 250_000]),
    ("prepared-request", &[16_000, 49_000, 54_000, 106_000, 117_000, 149_000]),
];

/// The id of the slide with this number in a built-in deck, or of the nearest one.
pub(super) fn slide_id(deck: &str, number: usize) -> Option<&'static str> {
    let (_, ids) = SLIDES.iter().find(|(name, _)| *name == deck)?;
    ids.split(' ').take(number.max(1)).last()
}

/// The times of a run's numbered pause points. `None` if their numbers are still the same.
pub(super) fn pause_points_us(run: &str) -> Option<&'static [u64]> {
    PAUSE_POINTS.iter().find(|(name, _)| *name == run).map(|(_, times)| *times)
}
