//! A server's latest `SET` or extension of a lock. It should last for one TTL of global time, and
//! records the cause if it does not.

use protocol::{Clock, Micros, NodeId};
use redis::{Entry, Persistence};
use sim::World;
use system_api::Cluster;

use super::cause::Cause;
use crate::nodes::Nodes;

#[derive(Clone, Hash)]
pub(super) struct Grant {
    server: NodeId,
    key: Entry,
    until: Micros,
    /// The errors of the server's wall clock and monotonic clock when it set the key.
    skew_us: i64,
    drift_us: i64,
    /// Why the key was expired or deleted early, if it was.
    pub(super) dropped: Option<Cause>,
    /// Whether a restart lost the key.
    is_lost: bool,
    is_delay_over: bool,
    /// Whether the server has since copied another master's dataset.
    pub(super) is_replaced: bool,
    /// With `appendfsync always`, the versions back to the durable one. A power loss may undo a
    /// change that no client has observed, and so restore one of these.
    earlier: Vec<Self>,
}

impl Grant {
    pub(super) fn new(world: &World<Cluster>, server: NodeId, key: &Entry) -> Self {
        Self {
            server,
            key: key.clone(),
            until: Micros(world.now().0 + world.redis().ttl.0),
            skew_us: world.host_of(server).clocks.skew_us,
            drift_us: world.drift_us(server),
            dropped: None,
            is_lost: false,
            is_delay_over: false,
            is_replaced: false,
            earlier: Vec::new(),
        }
    }

    pub(super) fn renew(&mut self, world: &World<Cluster>, key: &Entry) {
        *self = Self { earlier: self.versions(world), ..Self::new(world, self.server, key) };
    }

    /// The value of [`Self::earlier`] after a change.
    fn versions(&mut self, world: &World<Cluster>) -> Vec<Self> {
        let mut versions = std::mem::take(&mut self.earlier);
        if world.redis().persistence == Persistence::Always {
            versions.push(self.clone());
            let disk = world.disk(self.server);
            let durable = versions.iter().rposition(|it| disk.data.keys.lock() == Some(&it.key));
            versions.drain(..durable.unwrap_or(0));
        }
        versions
    }

    /// The same grant on a promoted replica, if it has the key. Expiry times are absolute, so they
    /// now depend on that server's clock.
    pub(super) fn inherited(&self, world: &World<Cluster>, server: NodeId) -> Option<Self> {
        let mut grant = Self { until: self.until, ..Self::new(world, server, &self.key) };
        if grant.ends_early(world) {
            grant.dropped = self.dropped.or(Some(Cause::ClockOffset(server)));
        }
        grant.is_stored(world).then_some(grant)
    }

    fn is_valid(&self, world: &World<Cluster>) -> bool {
        world.now() < self.until && self.dropped.is_none() && !self.is_lost && !self.is_replaced
    }

    fn is_stored(&self, world: &World<Cluster>) -> bool {
        world.server(self.server).and_then(|it| it.data().keys.lock()) == Some(&self.key)
    }

    /// Whether the key will expire too soon by the server's current clock.
    fn ends_early(&self, world: &World<Cluster>) -> bool {
        let remaining_ms = self.until.0.saturating_sub(world.now().0) / 1_000;
        world.ttl_ms(self.server, &self.key).is_some_and(|ttl_ms| ttl_ms < remaining_ms)
    }

    /// Records that a console command changed the key. `kept` is the new entry, if it still has the
    /// token.
    pub(super) fn edited(&mut self, world: &World<Cluster>, client: NodeId, kept: Option<&Entry>) {
        if let Some(key) = kept {
            self.earlier = self.versions(world);
            self.key = key.clone();
            self.skew_us = world.host_of(self.server).clocks.skew_us;
            self.drift_us = world.drift_us(self.server);
        }
        if self.is_valid(world) && (kept.is_none() || self.ends_early(world)) {
            self.dropped = Some(Cause::Console(client));
        }
    }

    pub(super) fn expired(&mut self, world: &World<Cluster>, key: &Entry) {
        let id = self.server;
        let Some(server) = world.server(id).filter(|_| self.is_valid(world)) else { return };
        let has_jumped = self.skew_us < world.host_of(id).clocks.skew_us;
        self.dropped = match world.redis().expiry_clock {
            _ if !key.is_expired(server.time_ms(world.clocks(id))) => Some(Cause::EarlyTimer(id)),
            Clock::Wall => has_jumped.then_some(Cause::ClockJump(id)),
            Clock::Monotonic => {
                (self.drift_us < world.drift_us(id)).then_some(Cause::EarlyTimer(id))
            }
        };
    }

    /// Records a restart. Even with monotonic expiry, a boot reads the wall clock.
    pub(super) fn restarted(&mut self, world: &World<Cluster>) {
        if let Some(recovered) = self.earlier.iter().rfind(|it| it.is_stored(world)) {
            *self = recovered.clone();
        }
        if self.is_valid(world) {
            self.drift_us = world.drift_us(self.server);
            self.is_lost = !self.is_stored(world);
            if !self.is_lost && self.ends_early(world) {
                self.dropped = Some(Cause::ClockJump(self.server));
            }
        }
    }

    pub(super) const fn delay_ended(&mut self) {
        self.is_delay_over |= self.is_lost;
    }

    /// The assumption that failed, given that the same server also made the rival grant. A restart
    /// is not a valid cause if `appendfsync always` or a restart delay should have covered it.
    pub(super) fn explain_loss(&self, world: &World<Cluster>, rival: &Self) -> Option<Cause> {
        let config = world.redis();
        let is_durable =
            config.persistence == Persistence::Always && !world.host_of(self.server).rejoined;
        if !self.is_lost || is_durable {
            self.dropped
        } else if config.restart_delay.is_none_or(|delay| delay < config.ttl) {
            Some(Cause::Restart(self.server))
        } else {
            let is_too_soon = rival.until.0 < self.until.0 + config.ttl.0;
            (self.is_delay_over && is_too_soon).then_some(Cause::EarlyTimer(self.server))
        }
    }
}
