//! The configuration of a deployment, and its node ID assignment.

use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet};

/// The registry implementation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Backend {
    /// A single in-memory server, modelled on Consul.
    Single,
    /// An etcd cluster: each instance holds a key with a lease.
    Consistent,
    /// Eureka-style peers that replicate asynchronously.
    Available,
}

/// How callers keep their lists up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Discovery {
    /// Callers fetch the list every [`Config::poll_interval`].
    Poll,
    /// The registry reports changes: blocking queries, or an etcd watch.
    Watch,
}

/// How a caller chooses among instances.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Balancing {
    /// Round robin.
    RoundRobin,
    /// Uniformly at random.
    Random,
    /// Power of two choices: of two random instances, the one with fewer requests in flight.
    TwoChoices,
}

/// Active health checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct HealthChecks {
    /// The time between two checks of an instance.
    pub interval: Micros,
    /// How long the registry waits for a reply. It is shorter than the interval.
    pub timeout: Micros,
    /// Consecutive failures that make an instance critical.
    pub failures: u64,
    /// Consecutive successes that make an instance passing.
    pub successes: u64,
}

/// Outlier ejection: a caller stops using an instance that keeps failing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ejection {
    /// Consecutive failures that eject an instance.
    pub failures: u64,
    /// How long it stays ejected.
    pub duration: Micros,
}

/// An injected bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// A heartbeat for an unknown instance registers it, even after a deregistration.
    HeartbeatResurrects,
    /// Watchers are not notified when an instance recovers.
    SilentRecovery,
    /// Leases are measured by the wall clock.
    WallClockExpiry,
    /// Peers ignore self-preservation and the eviction limit.
    NoSelfPreservation,
    /// A new instance is passing before its first health check.
    InitiallyPassing,
    /// Callers also use instances that their list marks as critical.
    IgnoreHealth,
    /// Callers accept the reply to a query that has timed out.
    LateReply,
    /// Callers add instances to their list, but never remove any.
    MergeLists,
    /// An evicted instance does not register again.
    NoReregistration,
}

/// An index into [`Config::services`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ServiceId(pub u8);

/// The settings of all nodes. IDs are assigned in order: servers, instances, spares, callers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent settings")]
pub struct Config {
    /// The registry implementation.
    pub backend: Backend,
    /// The number of registry servers; 1 for [`Backend::Single`].
    pub servers: u8,
    /// The number of instances that run from the start.
    pub instances: u8,
    /// The number of spare instances, which wait for [`Command::Start`](crate::Command::Start).
    pub spares: u8,
    /// The number of callers.
    pub callers: u8,
    /// The service names, at least one. Instances and callers are assigned to them round robin.
    pub services: Vec<Rc<str>>,
    /// The default metadata that instances register with.
    pub metadata: Rc<str>,

    /// The time between two heartbeats of an instance.
    pub heartbeat: Micros,
    /// How long a starting instance returns 503. With active health checks it registers
    /// immediately, and otherwise after this time.
    pub startup: Micros,
    /// An additional delay before an instance first registers.
    pub register_delay: Micros,
    /// How long a stopping instance keeps serving after it begins to deregister.
    pub drain: Micros,
    /// The response time of a slow instance.
    pub slow_latency: Micros,
    /// How long instances and callers wait for the registry before they try another server.
    pub registry_timeout: Micros,

    /// How long a lease lasts without a heartbeat. See [`Self::lease`].
    pub ttl: Micros,
    /// The time between two scans for expired leases. Not for [`Backend::Consistent`].
    pub eviction_interval: Micros,
    /// [`Backend::Single`]: how long an instance stays critical before removal. `None` keeps it.
    pub deregister_after: Option<Micros>,
    /// [`Backend::Single`]: active health checks.
    pub checks: Option<HealthChecks>,
    /// Whether a restarted server rejects reads until it has caught up: from a leader, from a peer,
    /// or else by waiting one TTL for instances to register again.
    pub read_guard: bool,

    /// [`Backend::Available`]: the refresh interval of the response cache.
    pub response_cache: Option<Micros>,
    /// [`Backend::Available`]: whether eviction stops while too few heartbeats arrive.
    pub self_preservation: bool,
    /// [`Backend::Available`]: eviction needs more than this percentage (below 100) of the expected
    /// heartbeats. A scan also keeps at least this percentage of the instances, rounded down.
    pub renewal_percent: u64,
    /// [`Backend::Available`]: the heartbeat interval that servers assume.
    pub expected_heartbeat: Micros,
    /// [`Backend::Available`]: whether a lease lasts twice its TTL, as in Eureka's `Lease.renew`.
    pub doubled_lease: bool,

    /// [`Backend::Consistent`]: whether members serve reads from their local state.
    pub stale_reads: bool,
    /// [`Backend::Consistent`]: the settings of the members, from [`etcd_config`](crate::etcd_config).
    pub etcd: Rc<etcd::MemberConfig>,

    /// How callers keep their lists up to date.
    pub discovery: Discovery,
    /// The time between two polls, and the maximum time for which a watch sends nothing.
    pub poll_interval: Micros,
    /// The refresh interval of the load balancer's own copy of the list, if it has one.
    pub balancer_cache: Option<Micros>,
    /// How callers choose among instances.
    pub balancing: Balancing,
    /// The time between two requests of a caller. With `None`, requests are sent only on command.
    pub request_interval: Option<Micros>,
    /// How long a caller waits for an instance.
    pub request_timeout: Micros,
    /// How many other instances a caller tries after a failure.
    pub retries: u64,
    /// Outlier ejection.
    pub ejection: Option<Ejection>,

    /// The injected bug.
    pub bug: Option<Bug>,
}

impl Config {
    /// The registry servers.
    pub fn server_ids(&self) -> NodeSet {
        NodeSet::of_range(0..self.servers)
    }

    /// The instances, including the spares.
    pub fn instance_ids(&self) -> NodeSet {
        NodeSet::of_range(self.servers..self.first_caller())
    }

    /// The callers.
    pub fn caller_ids(&self) -> NodeSet {
        NodeSet::of_range(self.first_caller()..self.first_caller() + self.callers)
    }

    /// Whether this node is a spare instance, which is initially stopped.
    pub const fn is_spare(&self, node: NodeId) -> bool {
        self.servers + self.instances <= node.0 && node.0 < self.first_caller()
    }

    /// All services.
    pub fn service_ids(&self) -> impl Iterator<Item = ServiceId> + use<> {
        (0..=u8::MAX).take(self.services.len()).map(ServiceId)
    }

    /// The service that an instance provides, or that a caller uses.
    pub fn service_of(&self, node: NodeId) -> ServiceId {
        let count = u8::try_from(self.services.len()).expect("the service count fits in u8");
        ServiceId(self.index_in_group(node) % count)
    }

    /// The name of a service.
    pub fn service_name(&self, service: ServiceId) -> &Rc<str> {
        &self.services[usize::from(service.0)]
    }

    /// The server that an instance or a caller tries first.
    pub const fn preferred_server(&self, node: NodeId) -> NodeId {
        NodeId(self.index_in_group(node) % self.servers)
    }

    /// The address of an instance.
    pub fn address(&self, instance: NodeId) -> String {
        format!("10.0.0.{}:8080", self.index_in_group(instance) + 1)
    }

    /// How long a server keeps a lease without a heartbeat. etcd grants whole seconds, and at least
    /// one and a half election timeouts.
    pub fn lease(&self) -> Micros {
        match self.backend {
            Backend::Consistent => {
                Micros(self.ttl.0.div_ceil(1_000_000).max(self.etcd.minimum_ttl()) * 1_000_000)
            }
            Backend::Available if self.doubled_lease => Micros(2 * self.ttl.0),
            Backend::Available | Backend::Single => self.ttl,
        }
    }

    /// The period over which a peer counts heartbeats: a minute with Eureka's defaults.
    pub fn renewal_window(&self) -> Micros {
        self.eviction_interval.max(Micros(2 * self.expected_heartbeat.0))
    }

    /// The number of heartbeats per window at or below which self-preservation stops eviction.
    pub fn renewal_threshold(&self, registered: u64) -> u64 {
        registered * self.renewal_window().0 * self.renewal_percent
            / (100 * self.expected_heartbeat.0)
    }

    /// The maximum number of instances that a peer may evict in one scan.
    pub const fn eviction_limit(&self, registered: u64) -> u64 {
        registered - registered * self.renewal_percent / 100
    }

    /// Whether the indexes of two servers are comparable. Each Eureka peer has its own index.
    pub fn shares_index(&self, one: NodeId, other: NodeId) -> bool {
        one == other || self.backend == Backend::Consistent
    }

    pub(crate) fn has_bug(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }

    const fn first_caller(&self) -> u8 {
        self.servers + self.instances + self.spares
    }

    /// The zero-based index of an instance or a caller within its group.
    pub(crate) const fn index_in_group(&self, node: NodeId) -> u8 {
        node.0 - if node.0 < self.first_caller() { self.servers } else { self.first_caller() }
    }
}
