//! The invariants of a lock, each with its assumptions. The [`Ledger`] finds their violations.

use fenced_storage::Fencing;
use redis::{Config, Deployment};
use sim::World;
use system_api::{Cluster, Events, Finding, Invariant, invariant};

use crate::ledger::Ledger;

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
        from_ledger(
            OWNERSHIP,
            "Only the holder deletes or extends the lock",
            "Distributed Locks with Redis",
            "No console command bypasses the token check",
        ),
        from_ledger(
            MUTUAL_EXCLUSION,
            "At most one client acts as the lock holder",
            "Distributed Locks with Redis",
            exclusion,
        ),
        from_ledger(
            NO_STALE_WRITE,
            "No earlier holder overwrites a later holder's write",
            "Kleppmann, How to do distributed locking",
            order,
        ),
        from_ledger(
            NO_ORPHANED_LOCK,
            "An abandoned lock has a TTL, and is not renewed beyond one TTL",
            "Distributed Locks with Redis, deadlock freedom",
            "No console command leaves the key without a TTL",
        ),
    ]
}

fn from_ledger(
    name: &'static str,
    statement: &'static str,
    source: &'static str,
    assumption: &'static str,
) -> Invariant {
    let check = move |ledger: &mut Ledger, world: &World<Cluster>, events: &Events| {
        ledger.observe(world, events);
        let finding = ledger.finding(name)?;
        Some(Finding::new(finding.text.clone()).because(finding.cause.map(|it| it.explain(world))))
    };
    invariant(name, statement, source).assuming(assumption).stateful(Ledger::default(), check)
}
