//! The settings of a deployment, and the ids of its nodes.

use fenced_storage::Fencing;
use protocol::{Clock, Micros, NodeId, NodeSet, majority};

/// The key of the lock.
pub const LOCK_KEY: &str = "lock";
/// The key of the counter that supplies fencing tokens.
pub const FENCE_KEY: &str = "fence";
/// The name under which the Sentinels monitor the master.
pub(crate) const MASTER_NAME: &str = "mymaster";
/// The port of every server on its own host.
pub const SERVER_PORT: u16 = 6379;
/// The port of every Sentinel on its own host.
pub const SENTINEL_PORT: u16 = 26379;

/// How the servers work together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Deployment {
    /// One server.
    Single,
    /// A master with asynchronous replicas, and Sentinels for failover.
    Sentinel,
    /// Independent masters, of which a client needs a majority.
    Redlock,
}

/// When the append-only file is synced (`appendfsync`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Persistence {
    /// There is no file: a restart loses every key.
    Off,
    /// Within a second. A process crash loses nothing, a power loss the writes since the last sync.
    EverySec,
    /// Before each reply.
    Always,
}

/// An injected bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// Clients release with `DEL`.
    PlainDel,
    /// Clients release with `GET` and then `DEL`.
    GetThenDel,
    /// Clients count the whole TTL from the last reply.
    FullValidity,
    /// Servers ignore [`Config::restart_delay`].
    NoRestartDelay,
    /// Servers ignore [`Config::expiry_clock`].
    WallClockExpiry,
    /// The storage ignores fencing tokens.
    FenceUnchecked,
    /// Clients ignore the count that `WAIT` returns.
    WaitIgnored,
    /// An interrupted worker leaves its watchdog running.
    OrphanWatchdog,
    /// A worker continues after its validity time.
    ExpiryIgnored,
}

/// The settings that all nodes share. Nodes are numbered: servers, Sentinels, storage, clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// How the servers work together.
    pub deployment: Deployment,
    /// The number of Redis servers.
    pub servers: u8,
    /// The number of Sentinels.
    pub sentinels: u8,
    /// The number of clients.
    pub clients: u8,

    /// When servers sync their writes.
    pub persistence: Persistence,
    /// How long a restarted server refuses connections.
    pub restart_delay: Option<Micros>,
    /// The clock by which keys expire. Redis uses the wall clock.
    pub expiry_clock: Clock,
    /// `min-replicas-to-write`.
    pub min_replicas: u8,
    /// `min-replicas-max-lag`.
    pub max_lag: Micros,

    /// How many Sentinels must agree that the master is down.
    pub quorum: u8,
    /// `down-after-milliseconds`.
    pub down_after: Micros,
    /// `failover-timeout`.
    pub failover_timeout: Micros,

    /// The TTL of the lock, in whole milliseconds.
    pub ttl: Micros,
    /// The clock drift that clients allow for, in thousandths of the TTL.
    pub drift_permille: u64,
    /// How long a client waits for a reply.
    pub timeout: Micros,
    /// How long a client keeps trying to acquire the lock. If `None`, it tries once.
    pub acquire_timeout: Option<Micros>,
    /// The shortest delay between two attempts; the longest is twice that.
    pub retry_delay: Micros,
    /// How long a holder works before it writes and releases. If `None`, it waits for commands.
    pub work: Option<Micros>,
    /// The minimum think time between acquisitions. If `None`, the client waits for commands.
    pub think: Option<Micros>,
    /// Whether a watchdog extends the lock after each third of the TTL.
    pub watchdog: bool,
    /// How many times the watchdog may extend one acquisition.
    pub max_renewals: Option<u64>,
    /// How many replicas must acknowledge the lock (`WAIT`).
    pub wait_replicas: u8,
    /// Whether clients take fencing tokens, and the storage checks them.
    pub fencing: Fencing,

    /// The injected bug.
    pub bug: Option<Bug>,
}

impl Config {
    /// The master at the start.
    pub const FIRST_MASTER: NodeId = NodeId(0);

    /// The Redis servers.
    pub fn server_ids(&self) -> NodeSet {
        NodeSet::of_range(0..self.servers)
    }

    /// The Sentinels.
    pub fn sentinel_ids(&self) -> NodeSet {
        NodeSet::of_range(self.servers..self.storage_id().0)
    }

    /// The storage node.
    pub const fn storage_id(&self) -> NodeId {
        NodeId(self.servers + self.sentinels)
    }

    /// The clients.
    pub fn client_ids(&self) -> NodeSet {
        (1..=self.clients).map(|number| NodeId(self.storage_id().0 + number)).collect()
    }

    /// The number of a client, counted from 1.
    pub const fn client_number(&self, client: NodeId) -> u8 {
        client.0 - self.storage_id().0
    }

    /// The host name of a server or a Sentinel.
    pub(crate) fn host(&self, node: NodeId) -> String {
        match node.0.checked_sub(self.servers) {
            Some(index) => format!("sen{}", index + 1),
            None => format!("s{}", node.0 + 1),
        }
    }

    /// The server with this host name: `s1`.
    pub fn server_named(&self, host: &str) -> Option<NodeId> {
        self.server_ids().iter().find(|server| host == self.host(*server))
    }

    /// The votes that authorize a failover: a majority of the Sentinels, and at least the quorum.
    pub fn votes_needed(&self) -> u64 {
        majority(self.sentinels.into()).max(self.quorum.into())
    }

    /// The timeout that a client gives `WAIT`, which leaves time for the reply.
    pub const fn wait_timeout(&self) -> Micros {
        Micros(self.timeout.0 / 2)
    }

    /// The time between two pings, of Sentinels and of masters.
    pub fn ping_interval(&self) -> Micros {
        self.down_after.min(Micros::from_millis(1_000))
    }

    /// The part of the TTL that a client does not rely on: the drift, and 2 ms for rounding.
    pub const fn drift_allowance(&self) -> Micros {
        Micros(self.ttl.0 * self.drift_permille / 1_000 + 2_000)
    }

    pub(crate) fn has_bug(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }
}
