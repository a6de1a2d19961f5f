//! One attempt to acquire the lock: which servers granted it, and which assumption failed for it.

use fenced_storage::Write;
use protocol::{Micros, NodeId, SortedMap};
use redis::{Bytes, Client, Deployment, Timer};
use sim::World;
use system_api::Cluster;

use super::cause::Cause;
use super::grant::Grant;
use crate::nodes::Nodes;

/// A client's request for a new TTL.
#[derive(Clone, Copy, Hash)]
struct Round {
    /// The accumulated drift of the client's monotonic clock at the start.
    drift_us: i64,
    /// The highest count that `WAIT` returned.
    replicas: u64,
}

#[derive(Clone, Hash)]
pub(super) struct Lease {
    pub(super) client: NodeId,
    number: u64,
    pub(super) token: Bytes,
    /// The position in the order of all acquisitions: by when the fencing token was issued, or
    /// without one, by when the client acquired the lock.
    pub(super) rank: u64,
    /// The fencing tokens issued to the client during this attempt, each with its rank.
    pub(super) fences: SortedMap<u64, u64>,
    /// When the worker stopped.
    pub(super) abandoned: Option<Micros>,
    /// The assumption to blame if this lease's write arrives after that of a later holder.
    pub(super) late_write: Option<Cause>,
    pub(super) grants: SortedMap<NodeId, Grant>,
    round: Round,
    /// The round from which the validity time was computed.
    confirmed: Round,
}

impl Lease {
    pub(super) fn new(world: &World<Cluster>, client: NodeId, number: u64, token: Bytes) -> Self {
        let round = Round { drift_us: world.drift_us(client), replicas: 0 };
        Self {
            client,
            number,
            token,
            rank: 0,
            fences: SortedMap::default(),
            abandoned: None,
            late_write: Some(Cause::LateWrite(client)),
            grants: SortedMap::default(),
            round,
            confirmed: round,
        }
    }

    pub(super) fn is_source_of(&self, write: &Write) -> bool {
        (self.client, self.number) == (write.client, write.acquisition)
    }

    pub(super) fn start_round(&mut self, world: &World<Cluster>) {
        self.round = Round { drift_us: world.drift_us(self.client), replicas: 0 };
    }

    pub(super) fn record_replicas(&mut self, replicas: u64) {
        self.round.replicas = self.round.replicas.max(replicas);
    }

    pub(super) const fn confirm_round(&mut self) {
        self.confirmed = self.round;
    }

    /// A promoted replica that has the key takes over the old master's grant.
    pub(super) fn promoted(&mut self, world: &World<Cluster>, server: NodeId) {
        let inherited = self.grants.values().find_map(|grant| grant.inherited(world, server));
        if let Some(grant) = inherited {
            self.grants.insert(server, grant);
        }
    }

    /// Why another client could take the lock while this one still acts as the holder.
    pub(super) fn explain_overlap(&self, world: &World<Cluster>, later: &Self) -> Option<Cause> {
        let causes = [
            self.overrun(world),
            self.lost(world, later),
            later.lost(world, self),
            self.failover(world, later),
            self.slow_clock(world),
            later.slow_clock(world),
        ];
        causes.into_iter().flatten().next()
    }

    /// Why this lease's key did not exclude the other lease. In Redlock, only a master that granted
    /// both is to blame; in other deployments, a deletion is also replicated.
    fn lost(&self, world: &World<Cluster>, other: &Self) -> Option<Cause> {
        let is_redlock = world.redis().deployment == Deployment::Redlock;
        self.grants.iter().find_map(|(server, grant)| match other.grants.get(server) {
            Some(rival) => grant.explain_loss(world, rival),
            None => grant.dropped.filter(|_| !is_redlock),
        })
    }

    /// An overrun is a valid cause only if the worker could not stop: its write is in flight, or it
    /// has not run since its validity time ended.
    fn overrun(&self, world: &World<Cluster>) -> Option<Cause> {
        let attempt = world.client(self.client).and_then(Client::attempt)?;
        let is_unaware = attempt.valid_until? <= world.clocks(self.client).monotonic
            && world.due(self.client, Timer::Validity).is_some();
        let is_over = attempt.is_overdue || is_unaware;
        let cause =
            if world.host_of(self.client).paused { Cause::Paused } else { Cause::ValidityExceeded };
        is_over.then(|| cause(self.client))
    }

    fn slow_clock(&self, world: &World<Cluster>) -> Option<Cause> {
        let lag_us = self.confirmed.drift_us - world.drift_us(self.client);
        (world.redis().drift_allowance().0.cast_signed() <= lag_us)
            .then_some(Cause::SlowClock(self.client))
    }

    /// A failover is not a valid cause if a client took the lock with fewer replicas than
    /// configured.
    fn failover(&self, world: &World<Cluster>, later: &Self) -> Option<Cause> {
        let config = world.redis();
        let replicas = self.confirmed.replicas.min(later.confirmed.replicas);
        if config.deployment != Deployment::Sentinel || replicas < config.wait_replicas.into() {
            return None;
        }
        let replaced = |one: &Self, other: &Self| {
            let is_replaced =
                |(id, grant): &(NodeId, &Grant)| grant.is_replaced || !other.grants.contains(*id);
            one.grants.iter().find(is_replaced).map(|(id, _)| Cause::Failover(id))
        };
        replaced(self, later).or_else(|| replaced(later, self))
    }
}
