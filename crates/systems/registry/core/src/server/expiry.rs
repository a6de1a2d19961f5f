//! The scan for expired leases. The single server marks an instance critical and removes it later.
//! A peer evicts immediately, within the limits of Eureka's `AbstractInstanceRegistry.evict`.

use protocol::{Effects, Micros, NodeSet, Now, Span};

use super::{Entry, Server};
use crate::caller::pick_random;
use crate::config::{Bug, Config};
use crate::node::{Node, Timer};
use crate::note::{HealthCause, RemovalReason, ServerNote};

/// The heartbeats that a peer received in the last [`Config::renewal_window`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Renewals {
    /// The number received, directly or through other peers.
    pub received: u64,
    /// The number that the registered instances should send.
    pub expected: u64,
    /// With self-preservation, eviction requires more than this number.
    pub threshold: u64,
}

/// The state of self-preservation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct SelfPreservation {
    pub(super) is_enabled: bool,
    /// The heartbeats in the current window.
    pub(super) count: u64,
    /// The heartbeats in the last complete window.
    last_count: Option<u64>,
}

impl SelfPreservation {
    pub(super) const fn new(config: &Config) -> Self {
        Self { is_enabled: config.self_preservation, count: 0, last_count: None }
    }
}

impl Server {
    /// The heartbeats of the last window. `None` during the first window, and on the single server.
    pub fn renewals(&self) -> Option<Renewals> {
        let (config, registered) = (&self.config, self.entries.len() as u64);
        Some(Renewals {
            received: self.preservation.last_count?,
            expected: registered * config.renewal_window().0 / config.expected_heartbeat.0,
            threshold: config.renewal_threshold(registered),
        })
    }

    /// Whether self-preservation is switched on.
    pub const fn has_self_preservation(&self) -> bool {
        self.preservation.is_enabled
    }

    /// Whether self-preservation would stop a scan from evicting now.
    pub fn is_preserving(&self) -> bool {
        self.preservation.is_enabled
            && !self.config.has_bug(Bug::NoSelfPreservation)
            && !self.entries.is_empty()
            && self.renewals().is_some_and(|it| it.received <= it.threshold)
    }

    pub(super) fn close_renewal_window(&mut self, out: &mut impl Effects<Node>) {
        self.preservation.last_count = Some(std::mem::take(&mut self.preservation.count));
        out.set_timer(Timer::RenewalWindow, Span::exactly(self.config.renewal_window()));
    }

    pub(super) fn scan(&mut self, now: Now, out: &mut impl Effects<Node>) {
        out.set_timer(Timer::Eviction, Span::exactly(self.config.eviction_interval));
        let expired = self.select(|entry| {
            let (monotonic, wall) = entry.renewed;
            let (renewed, now) = match self.config.has_bug(Bug::WallClockExpiry) {
                false => (monotonic, now.monotonic),
                true => (wall, now.wall),
            };
            renewed.0 + self.config.lease().0 < now.0
        });
        if self.is_peer() {
            return self.evict(now, expired, out);
        }
        for instance in expired.iter() {
            if let Some(entry) = self.entries.get_mut(instance) {
                entry.is_expired = true;
            }
            self.update_health(now, instance, HealthCause::Ttl, out);
        }
        let Some(Micros(limit)) = self.config.deregister_after else { return };
        let overdue = self
            .select(|it| it.critical_since.is_some_and(|since| since.0 + limit <= now.monotonic.0));
        overdue.iter().for_each(|instance| self.remove(instance, RemovalReason::Critical, out));
    }

    /// Evicts in random order, so that a limited scan does not empty one service first.
    fn evict(&mut self, now: Now, mut expired: NodeSet, out: &mut impl Effects<Node>) {
        if expired.is_empty() {
            return;
        }
        if let Some(renewals) = self.renewals().filter(|_| self.is_preserving()) {
            return out.note(ServerNote::Preserved(expired, renewals).into());
        }
        let limit = match self.config.has_bug(Bug::NoSelfPreservation) {
            false => self.config.eviction_limit(self.entries.len() as u64),
            true => expired.count(),
        };
        for round in 0..limit {
            let salt = (self.id, now.monotonic, round);
            let Some(instance) = pick_random(expired, salt) else { break };
            expired.remove(instance);
            self.remove(instance, RemovalReason::Expired, out);
        }
        if !expired.is_empty() {
            out.note(ServerNote::EvictionLimited(expired).into());
        }
    }

    pub(super) fn select(&self, matches: impl Fn(&Entry) -> bool) -> NodeSet {
        self.entries.iter().filter(|(_, entry)| matches(entry)).map(|(id, _)| id).collect()
    }
}
