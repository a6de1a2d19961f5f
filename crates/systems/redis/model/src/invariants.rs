//! The invariants of a lock, each with its assumptions. The [`Ledger`] finds their violations.

use std::hash::{Hash, Hasher};

use fenced_storage::Fencing;
use redis::{Config, Deployment};
use sim::{Event, World};
use system_api::{Cluster, Memory, Node};
use verify::{Monitor, Property};

use crate::ledger::Ledger;

pub(crate) const OWNERSHIP: &str = "Ownership";
pub(crate) const MUTUAL_EXCLUSION: &str = "Mutual Exclusion";
pub(crate) const NO_STALE_WRITE: &str = "No Stale Write";
pub(crate) const NO_ORPHANED_LOCK: &str = "No Orphaned Lock";

/// The monitors of a run. The assumptions depend on its deployment and on fencing.
pub(crate) fn monitors(config: &Config) -> Vec<Box<dyn Monitor<Cluster>>> {
    let monitor = |name, words, source, assumption| -> Box<dyn Monitor<Cluster>> {
        Box::new(Checker {
            property: Property { name, words, source },
            assumption,
            ledger: Ledger::default(),
        })
    };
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
        monitor(
            OWNERSHIP,
            "Only the holder deletes or extends the lock",
            "Distributed Locks with Redis",
            Some("No console command bypasses the token check"),
        ),
        monitor(
            MUTUAL_EXCLUSION,
            "At most one client acts as the lock holder",
            "Distributed Locks with Redis",
            Some(exclusion),
        ),
        monitor(
            NO_STALE_WRITE,
            "No earlier holder overwrites a later holder's write",
            "Kleppmann, How to do distributed locking",
            Some(order),
        ),
        monitor(
            NO_ORPHANED_LOCK,
            "An abandoned lock has a TTL, and is not renewed beyond one TTL",
            "Distributed Locks with Redis, deadlock freedom",
            Some("No console command leaves the key without a TTL"),
        ),
    ]
}

#[derive(Clone)]
struct Checker {
    property: Property,
    assumption: Option<&'static str>,
    ledger: Ledger,
}

impl Monitor<Cluster> for Checker {
    fn property(&self) -> Property {
        self.property
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        self.ledger.take_in(world, events);
        Some(self.ledger.finding(self.property.name)?.text.clone())
    }

    fn assumption(&self) -> Option<&'static str> {
        self.assumption
    }

    fn broken_assumption(&self, world: &World<Cluster>) -> Option<String> {
        Some(self.ledger.finding(self.property.name)?.cause?.explain(world))
    }

    fn remember(&self, mut into: &mut dyn Hasher) {
        self.ledger.hash(&mut into);
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}
