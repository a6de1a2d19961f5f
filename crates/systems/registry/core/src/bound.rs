//! Upper bounds on how long callers keep using a crashed instance, computed from the settings.
//!
//! The bounds assume that the registry is up and reachable, that clocks do not drift, and that
//! neither self-preservation nor the eviction limit delays the eviction.

use protocol::Micros;

use crate::config::{Backend, Config, Discovery};

impl Config {
    /// The maximum time from a crash until the registry detects it, excluding network latency.
    pub fn detection_bound(&self) -> Micros {
        let lease_bound = match self.backend {
            Backend::Single | Backend::Available => self.lease().0 + self.eviction_interval.0,
            Backend::Consistent => self.lease().0,
        };
        let check_bound = self.checks.map(|it| it.failures * it.interval.0 + it.timeout.0);
        Micros(check_bound.map_or(lease_bound, |check_bound| check_bound.min(lease_bound)))
    }

    /// The maximum time from a change in the registry until every load balancer has it, excluding
    /// network latency: the sum of the cache intervals.
    pub fn propagation_bound(&self) -> Micros {
        let poll = (self.discovery == Discovery::Poll).then_some(self.poll_interval);
        let caches = [self.response_cache, poll, self.balancer_cache];
        Micros(caches.iter().flatten().map(|cache| cache.0).sum())
    }

    /// The maximum time from a crash until the last request is sent to the instance, if no message
    /// or disk write takes longer than `latency`.
    pub fn failure_window(&self, latency: Micros) -> Micros {
        let delays = match self.backend {
            // The last heartbeat, then a reply, a query and its reply.
            Backend::Single => 4,
            // The heartbeat is also replicated.
            Backend::Available => 5,
            // Raft commits the lease, the key and the revocation, and confirms the read.
            Backend::Consistent => 16,
        };
        Micros(self.detection_bound().0 + self.propagation_bound().0 + delays * latency.0)
    }
}
