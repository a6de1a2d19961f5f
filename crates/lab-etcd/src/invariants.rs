//! The invariants: Raft's, those of etcd's API, and those of the recipes, with their assumptions.

mod check;
mod holders;
mod leases;
mod linearizability;
mod waiters;
mod watch;

use lab::kit::{self, Cluster};
use verify::Monitor;

use crate::system::Etcd;
use check::{cause, invariant};

pub(crate) const LINEARIZABILITY: &str = "Linearizability";
pub(crate) const WATCH_GUARANTEES: &str = "Watch Guarantees";
pub(crate) const LEASE_DURATION: &str = "Lease Duration";
pub(crate) const LEASE_RENEWAL: &str = "Lease Renewal";
pub(crate) const LOCK_OWNERSHIP: &str = "Lock Ownership";
pub(crate) const MUTUAL_EXCLUSION: &str = "Mutual Exclusion";
pub(crate) const NO_ORPHANED_LOCK: &str = "No Orphaned Lock";
pub(crate) const SINGLE_WAKE_UP: &str = "Single Wake-up";
pub(crate) const NO_LOST_WAKE_UP: &str = "No Lost Wake-up";

const GUARANTEES: &str = "etcd API guarantees";
const LEASES: &str = "etcd API, Lease";
const RECIPES: &str = "etcd, package concurrency";

/// One monitor for each invariant, in the order of the page.
pub(crate) fn monitors() -> Vec<Box<dyn Monitor<Cluster>>> {
    let all = raft_view::monitors::<Etcd>().into_iter();
    all.chain(of_api().into_iter().flatten()).chain(of_recipes().into_iter().flatten()).collect()
}

fn of_api() -> [Vec<Box<dyn Monitor<Cluster>>>; 5] {
    [
        kit::monitors(
            &const {
                [invariant::<linearizability::Linearizability>(
                    LINEARIZABILITY,
                    "Each request, unless serializable, takes effect at one instant before its reply",
                    GUARANTEES,
                )]
            },
        ),
        kit::monitors(
            &const {
                [invariant::<watch::WatchGuarantees>(
                    WATCH_GUARANTEES,
                    "A watch receives its events in order, once, and without gaps",
                    GUARANTEES,
                )]
            },
        ),
        kit::monitors(
            &const {
                [invariant::<leases::LeaseIntegrity>(
                    "Lease Integrity",
                    "No key outlives the lease that it is attached to",
                    LEASES,
                )]
            },
        ),
        kit::monitors(
            &const {
                [invariant::<leases::LeaseDuration>(
                    LEASE_DURATION,
                    "No lease expires within a TTL of its last renewal by the current leader",
                    LEASES,
                )
                .assuming("The leader's clock does not run fast", cause)]
            },
        ),
        kit::monitors(
            &const {
                [invariant::<leases::LeaseRenewal>(
                    LEASE_RENEWAL,
                    "A client keeps renewing a lease for as long as it relies on it",
                    LEASES,
                )]
            },
        ),
    ]
}

fn of_recipes() -> [Vec<Box<dyn Monitor<Cluster>>>; 6] {
    [
        kit::monitors(
            &const {
                [invariant::<holders::Ownership>(
                    LOCK_OWNERSHIP,
                    "A client becomes the holder or leader only with the oldest key",
                    RECIPES,
                )]
            },
        ),
        kit::monitors(
            &const {
                [invariant::<holders::MutualExclusion>(
                    MUTUAL_EXCLUSION,
                    "At most one client acts as the holder or leader",
                    "Jepsen, etcd 3.4.3",
                )
                .assuming("A holder stops before its lease ends or its key is deleted", cause)]
            },
        ),
        kit::monitors(
            &const {
                [invariant::<holders::NoStaleWrite>(
                    "No Stale Write",
                    "No earlier holder overwrites a later holder's write",
                    "Kleppmann, How to do distributed locking",
                )
                .assuming("Fencing is on, or each write arrives while its lock is held", cause)]
            },
        ),
        kit::monitors(
            &const {
                [invariant::<holders::NoOrphanedLock>(
                    NO_ORPHANED_LOCK,
                    "A holder's key ends with its session",
                    RECIPES,
                )
                .assuming("No console command overwrites a holder's key", cause)]
            },
        ),
        kit::monitors(
            &const {
                [invariant::<waiters::SingleWakeUp>(
                    SINGLE_WAKE_UP,
                    "In a queue, each deletion wakes at most one waiter",
                    RECIPES,
                )]
            },
        ),
        kit::monitors(
            &const {
                [invariant::<waiters::NoLostWakeUp>(
                    NO_LOST_WAKE_UP,
                    "A waiter's watch includes the deletion that it waits for",
                    RECIPES,
                )]
            },
        ),
    ]
}
