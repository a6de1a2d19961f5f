//! The invariants: Raft's, those of etcd's API, and those of the recipes, with their assumptions.

mod check;
mod holders;
mod leases;
mod linearizability;
mod waiters;
mod watch;

use check::monitor;
use system_api::Cluster;
use verify::Monitor;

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

/// One monitor for each invariant, in the order of the page.
pub(crate) fn monitors() -> Vec<Box<dyn Monitor<Cluster>>> {
    let mut all = raft_view::monitors::<Etcd>();
    all.extend([
        monitor::<linearizability::Linearizability>(
            LINEARIZABILITY,
            "Writes and default reads take effect at one instant between call and reply",
            GUARANTEES,
        ),
        monitor::<watch::WatchGuarantees>(
            WATCH_GUARANTEES,
            "A watch receives its events in order, once, and without gaps",
            GUARANTEES,
        ),
        monitor::<leases::LeaseIntegrity>(
            "Lease Integrity",
            "No key outlives the lease that it is attached to",
            LEASES,
        ),
        monitor::<leases::LeaseDuration>(
            LEASE_DURATION,
            "No lease expires within a TTL of its last renewal by the current leader",
            LEASES,
        ),
        monitor::<leases::LeaseRenewal>(
            LEASE_RENEWAL,
            "A client keeps renewing a lease for as long as it relies on it",
            LEASES,
        ),
        monitor::<holders::Ownership>(
            LOCK_OWNERSHIP,
            "A client becomes the holder or leader only with the oldest key",
            RECIPES,
        ),
        monitor::<holders::MutualExclusion>(
            MUTUAL_EXCLUSION,
            "At most one client acts as the holder or leader",
            "Jepsen, etcd 3.4.3",
        ),
        monitor::<holders::NoStaleWrite>(
            "No Stale Write",
            "No earlier holder overwrites a later holder's write",
            "Kleppmann, How to do distributed locking",
        ),
        monitor::<holders::NoOrphanedLock>(
            NO_ORPHANED_LOCK,
            "A holder's key ends with its session",
            RECIPES,
        ),
        monitor::<waiters::SingleWakeUp>(
            SINGLE_WAKEUP,
            "In a queue, each deletion wakes at most one waiter",
            RECIPES,
        ),
        monitor::<waiters::NoLostWakeUp>(
            NO_LOST_WAKEUP,
            "A waiter's watch includes the deletion that it waits for",
            RECIPES,
        ),
    ]);
    all
}
