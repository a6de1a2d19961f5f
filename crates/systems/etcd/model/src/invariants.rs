//! The invariants: Raft's, those of etcd's API, and those of the recipes, with their assumptions.

mod committed;
mod holders;
mod leases;
mod linearizability;
mod waiters;
mod watch;

use system_api::{Invariant, invariant};

use self::holders::{MutualExclusion, NoOrphanedLock, NoStaleWrite, Ownership};
use self::leases::LeaseDuration;
use self::linearizability::Linearizability;
use self::waiters::{NoLostWakeup, SingleWakeup};
use self::watch::WatchGuarantees;
use crate::system::Etcd;

pub(crate) const LINEARIZABILITY: &str = "Linearizability";
pub(crate) const WATCH_GUARANTEES: &str = "Watch Guarantees";
pub(crate) const LEASE_DURATION: &str = "Lease Duration";
pub(crate) const LEASE_RENEWAL: &str = "Lease Renewal";
pub(crate) const LOCK_OWNERSHIP: &str = "Lock Ownership";
pub(crate) const MUTUAL_EXCLUSION: &str = "Mutual Exclusion";
pub(crate) const NO_ORPHANED_LOCK: &str = "No Orphaned Lock";
pub(crate) const SINGLE_WAKEUP: &str = "Single Wakeup";
pub(crate) const NO_LOST_WAKEUP: &str = "No Lost Wakeup";

const GUARANTEES: &str = "etcd documentation, API guarantees";
const LEASES: &str = "etcd documentation, API";
const RECIPES: &str = "etcd concurrency package";

/// All invariants, in display order.
pub(crate) fn all() -> Vec<Invariant> {
    let mut all = raft_view::invariants::<Etcd>();
    all.extend(api_invariants());
    all.extend(recipe_invariants());
    all
}

fn api_invariants() -> Vec<Invariant> {
    vec![
        invariant(
            LINEARIZABILITY,
            "Writes and default reads take effect at one instant between call and reply",
            GUARANTEES,
        )
        .stateful(Linearizability::default(), Linearizability::check),
        invariant(
            WATCH_GUARANTEES,
            "A watch receives its events in order, once, and without gaps",
            GUARANTEES,
        )
        .stateful(WatchGuarantees::default(), WatchGuarantees::check),
        invariant("Lease Integrity", "No key outlives the lease that it is attached to", LEASES)
            .stateless(leases::lease_integrity),
        invariant(
            LEASE_DURATION,
            "No lease expires within a TTL of its last renewal by the current leader",
            LEASES,
        )
        .assuming("The leader's clock does not run fast")
        .stateful(LeaseDuration::default(), LeaseDuration::check),
        invariant(
            LEASE_RENEWAL,
            "A client keeps renewing a lease for as long as it relies on it",
            LEASES,
        )
        .stateless(leases::lease_renewal),
    ]
}

fn recipe_invariants() -> Vec<Invariant> {
    vec![
        invariant(
            LOCK_OWNERSHIP,
            "A client becomes the holder or leader only with the oldest key",
            RECIPES,
        )
        .stateful(Ownership::default(), Ownership::check),
        invariant(
            MUTUAL_EXCLUSION,
            "At most one client acts as the holder or leader",
            "Jepsen, etcd 3.4.3",
        )
        .assuming("A holder stops before its lease ends or its key is deleted")
        .stateful(MutualExclusion::default(), MutualExclusion::check),
        invariant(
            "No Stale Write",
            "No earlier holder overwrites a later holder's write",
            "Kleppmann, How to do distributed locking",
        )
        .assuming("Fencing is on, or each write arrives while its lock is held")
        .stateful(NoStaleWrite::default(), NoStaleWrite::check),
        invariant(NO_ORPHANED_LOCK, "A holder's key ends with its session", RECIPES)
            .assuming("No console command overwrites a holder's key")
            .stateful(NoOrphanedLock::default(), NoOrphanedLock::check),
        invariant(SINGLE_WAKEUP, "In a queue, each deletion wakes at most one waiter", RECIPES)
            .stateful(SingleWakeup::default(), SingleWakeup::check),
        invariant(
            NO_LOST_WAKEUP,
            "A waiter's watch includes the deletion that it waits for",
            RECIPES,
        )
        .stateful(NoLostWakeup::default(), NoLostWakeup::check),
    ]
}
