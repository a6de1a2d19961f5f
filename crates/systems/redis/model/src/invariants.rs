//! The invariants of a lock, each with its assumptions. The [`LockHistory`] finds their violations.

use fenced_storage::Fencing;
use redis::{Config, Deployment};
use sim::World;
use system_api::{Cluster, Events, Finding, Invariant, invariant};

use crate::lock_history::LockHistory;

pub(crate) const OWNERSHIP: &str = "Ownership";
pub(crate) const MUTUAL_EXCLUSION: &str = "Mutual Exclusion";
pub(crate) const NO_STALE_WRITE: &str = "No Stale Write";
pub(crate) const NO_ORPHANED_LOCK: &str = "No Orphaned Lock";

/// The invariants of a run. The assumptions depend on its deployment and on fencing.
pub(crate) fn all(config: &Config) -> Vec<Invariant> {
    let exclusion = if config.deployment == Deployment::Sentinel {
        "Holders finish in time, clocks are synchronised, and no restart or failover loses the lock"
    } else {
        "Holders finish in time, clock drift is bounded, and no restart loses the lock"
    };
    let order = match config.fencing {
        Fencing::On => "Fencing tokens only increase",
        Fencing::Off => "Mutual exclusion holds, and each write arrives while its lock is held",
    };
    vec![
        from_lock_history(
            OWNERSHIP,
            "Only the holder deletes or extends the lock",
            "Distributed Locks with Redis",
            "No console command bypasses the token check",
        ),
        from_lock_history(
            MUTUAL_EXCLUSION,
            "At most one client acts as the lock holder",
            "Distributed Locks with Redis",
            exclusion,
        ),
        from_lock_history(
            NO_STALE_WRITE,
            "No earlier holder overwrites a later holder's write",
            "Kleppmann, How to do distributed locking",
            order,
        ),
        from_lock_history(
            NO_ORPHANED_LOCK,
            "An abandoned lock has a TTL, and is not renewed beyond one TTL",
            "Distributed Locks with Redis, deadlock freedom",
            "No console command leaves the key without a TTL",
        ),
    ]
}

fn from_lock_history(
    name: &'static str,
    statement: &'static str,
    source: &'static str,
    assumption: &'static str,
) -> Invariant {
    let check = move |locks: &mut LockHistory, world: &World<Cluster>, events: &Events| {
        locks.observe(world, events);
        let finding = locks.finding(name)?;
        Some(Finding::new(finding.text.clone()).because(finding.cause.map(|it| it.explain(world))))
    };
    invariant(name, statement, source).assuming(assumption).stateful(LockHistory::default(), check)
}
