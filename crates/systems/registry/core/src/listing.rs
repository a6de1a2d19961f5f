//! Registrations, and the instance lists that the registry returns to callers.

use std::fmt;
use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet};

use crate::config::ServiceId;

/// One run of an instance's process. Later runs compare greater.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Incarnation {
    /// The number of the machine's boot, starting at 1.
    pub boot: u32,
    /// The number of the process start within that boot, starting at 1.
    pub start: u32,
}

impl fmt::Display for Incarnation {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}.{}", self.boot, self.start)
    }
}

/// The record that an instance registers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Registration {
    /// The instance.
    pub instance: NodeId,
    /// The incarnation of its process.
    pub incarnation: Incarnation,
    /// The service that it provides.
    pub service: ServiceId,
    /// The host and port.
    pub address: String,
    /// Free text, such as `version=2`.
    pub metadata: Rc<str>,
}

/// The health of a registered instance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Health {
    /// Healthy, so callers may use the instance.
    Passing,
    /// The TTL has expired, or the health check is not passing.
    Critical,
}

/// A registered instance.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Endpoint {
    /// The registration.
    pub registration: Rc<Registration>,
    /// The current health.
    pub health: Health,
}

/// The instances of one service at one index.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Listing {
    /// The service.
    pub service: ServiceId,
    /// The server's change counter, starting at 1, like Consul's index. For etcd, the revision.
    pub index: u64,
    /// The instances, sorted by node ID.
    pub endpoints: Rc<[Endpoint]>,
}

impl Listing {
    /// All instances.
    pub fn instances(&self) -> NodeSet {
        self.endpoints.iter().map(|it| it.registration.instance).collect()
    }

    /// The instances that are passing.
    pub fn passing(&self) -> NodeSet {
        let passing = self.endpoints.iter().filter(|it| it.health == Health::Passing);
        passing.map(|it| it.registration.instance).collect()
    }
}

/// One instance in a server's table, for any backend.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The instance and its health.
    pub endpoint: Endpoint,
    /// When the lease expires, by the server's monotonic clock. `None` on an etcd follower.
    pub expires: Option<Micros>,
}
