//! Diagnoses why no client acquires the lock although a quorum is healthy. An obstacle makes a
//! stall expected only if it was observed shortly before the time limit. `healthy` is the set of
//! nodes that the fuzzer keeps healthy and connected.

use protocol::{Micros, NodeId, NodeSet, majority};
use redis::{Deployment, Phase};
use sim::World;
use system_api::Cluster;
use verify::fuzz::{Diagnosis, StallCause, StallExcuse};

use crate::nodes::Nodes;

/// The causes of a stall, in the order of [`Stall`].
pub(crate) const CAUSES: &[StallCause] = &[
    StallCause {
        name: "no acquisition",
        description: "no client acquires the lock",
        source: "Distributed Locks with Redis",
    },
    StallCause {
        name: "clock set back",
        description: "keys that block every quorum outlive their TTL, because they were set by a clock that was ahead",
        source: "Redis documentation, EXPIRE",
    },
    StallCause {
        name: "master unusable",
        description: "the master answers Sentinels, but its clients or replicas cannot use it",
        source: "Redis Sentinel documentation",
    },
    StallCause {
        name: "split majority",
        description: "contenders keep parts of a majority while they wait for a silent master, far longer than their retry delay",
        source: "Distributed Locks with Redis, step 2",
    },
];

#[derive(Clone, Copy)]
enum Stall {
    NoAcquisition,
    ClockSetBack,
    MasterUnusable,
    SplitMajority,
}

/// When each obstacle was last observed.
#[derive(Clone, Copy, Default)]
pub(crate) struct Obstacles {
    overdue_keys: Option<Micros>,
    unhealthy_master: Option<Micros>,
    split: Option<Micros>,
}

impl Obstacles {
    pub(crate) fn observe(&mut self, world: &World<Cluster>, healthy: NodeSet) {
        for (last, is_present) in [
            (&mut self.overdue_keys, overdue_keys_block(world, healthy)),
            (&mut self.unhealthy_master, unhealthy_master_replies(world, healthy)),
            (&mut self.split, is_split(world, healthy)),
        ] {
            if is_present {
                *last = Some(world.now());
            }
        }
    }

    /// `recovery` is the time that an acquisition may take once an obstacle is gone.
    pub(crate) fn diagnose(self, now: Micros, recovery: Micros) -> Diagnosis {
        let is_recent = |at: Option<Micros>| at.is_some_and(|at| now.0 <= at.0 + recovery.0);
        let (stall, excuse) = if is_recent(self.overdue_keys) {
            (Stall::ClockSetBack, StallExcuse::Always)
        } else if is_recent(self.unhealthy_master) {
            (Stall::MasterUnusable, StallExcuse::DisruptiveServer)
        } else if is_recent(self.split) {
            (Stall::SplitMajority, StallExcuse::UnhealedFault)
        } else {
            (Stall::NoAcquisition, StallExcuse::Never)
        };
        Diagnosis { stall: stall as usize, excuse }
    }
}

/// Whether a server's key has more time left than its original TTL, and more than the configured
/// TTL.
fn has_overdue_key(world: &World<Cluster>, server: NodeId) -> bool {
    world.lock(server).is_some_and(|key| {
        let original_ms = key.expires_ms.map_or(0, |at| at.abs_diff(key.since_ms));
        let limit_ms = original_ms.max(world.redis().ttl.0 / 1_000);
        world.ttl_ms(server, key).is_some_and(|left_ms| limit_ms < left_ms)
    })
}

/// Whether overdue keys are on every client's master, which may be a deposed one, or in Redlock
/// leave no majority of healthy masters.
fn overdue_keys_block(world: &World<Cluster>, healthy: NodeSet) -> bool {
    if world.redis().deployment != Deployment::Redlock {
        let mut clients = world.redis().client_ids().iter().filter_map(|id| world.client(id));
        return clients.all(|client| has_overdue_key(world, client.master()));
    }
    let servers = world.redis().server_ids();
    let free = servers.intersection(healthy).iter().filter(|id| !has_overdue_key(world, *id));
    (free.count() as u64) < majority(servers.count())
}

/// Whether a healthy Sentinel has just received a message from its master, which is not healthy.
fn unhealthy_master_replies(world: &World<Cluster>, healthy: NodeSet) -> bool {
    world.arrived().is_some_and(|id| {
        healthy.contains(id.to())
            && !healthy.contains(id.from())
            && world.sentinel(id.to()).is_some_and(|it| it.state().master == id.from())
    })
}

/// Whether a contender holds some healthy masters, is denied by others that its rivals hold, and
/// waits for an unhealthy one. A retry delay as long as that wait would separate the contenders.
fn is_split(world: &World<Cluster>, healthy: NodeSet) -> bool {
    let config = world.redis();
    if config.deployment != Deployment::Redlock || config.timeout <= config.retry_delay {
        return false;
    }
    let attempts = || {
        let clients = config.client_ids().iter().filter_map(|id| world.client(id));
        clients.filter(|it| it.phase() == Phase::Acquiring).filter_map(redis::Client::attempt)
    };
    attempts().any(|attempt| {
        let answered = attempt.granted.union(attempt.denied).union(attempt.failed);
        let is_waiting = !config.server_ids().without(healthy).without(answered).is_empty();
        let has_rival = attempts().any(|it| !it.granted.intersection(attempt.denied).is_empty());
        is_waiting && has_rival && !attempt.granted.intersection(healthy).is_empty()
    })
}
