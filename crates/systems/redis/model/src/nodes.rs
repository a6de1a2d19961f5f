//! Typed access to the nodes of a world.

use std::rc::Rc;

use fenced_storage::Storage;
use protocol::{Micros, NodeId, Now};
use redis::{Client, Config, Disk, Entry, Node, Sentinel, Server, Timer};
use sim::{Host, World};
use system_api::Cluster;

use crate::system::Redis;

/// The configuration that the nodes boot with.
pub(crate) fn core_config(config: &system_api::Config) -> &Config {
    config.nodes::<Rc<Config>>()
}

/// Accessors for a world of this system. A node that is down has no process.
pub(crate) trait Nodes {
    fn redis(&self) -> &Config;
    fn host_of(&self, id: NodeId) -> &Host<system_api::Node>;
    fn clocks(&self, id: NodeId) -> Now;
    /// The monotonic clock minus global time. Only its changes within one boot are meaningful.
    fn drift_us(&self, id: NodeId) -> i64;

    fn node(&self, id: NodeId) -> Option<&Node> {
        self.host_of(id).process.as_deref().map(system_api::Value::get)
    }

    fn disk(&self, id: NodeId) -> Disk {
        self.host_of(id).disk.get()
    }

    fn server(&self, id: NodeId) -> Option<&Server> {
        if let Node::Server(server) = self.node(id)? { Some(server) } else { None }
    }

    fn sentinel(&self, id: NodeId) -> Option<&Sentinel> {
        if let Node::Sentinel(sentinel) = self.node(id)? { Some(sentinel) } else { None }
    }

    fn client(&self, id: NodeId) -> Option<&Client> {
        if let Node::Client(client) = self.node(id)? { Some(client) } else { None }
    }

    /// The state of the storage, read from its disk while it is down.
    fn storage(&self) -> Storage {
        let id = self.redis().storage_id();
        if let Some(Node::Storage(_, storage)) = self.node(id) {
            *storage
        } else {
            self.disk(id).storage
        }
    }

    /// The lock that `GET` would find on this server.
    fn lock(&self, id: NodeId) -> Option<&Entry> {
        let server = self.server(id)?;
        server.data().keys.lock().filter(|lock| !lock.is_expired(server.time_ms(self.clocks(id))))
    }

    /// The TTL of an entry of this server, in milliseconds.
    fn ttl_ms(&self, id: NodeId, entry: &Entry) -> Option<u64> {
        let remaining = entry.expires_ms? - self.server(id)?.time_ms(self.clocks(id));
        Some(remaining.max(0).cast_unsigned())
    }

    /// When this timer of a node fires, if it is set.
    fn due(&self, id: NodeId, timer: Timer) -> Option<Micros> {
        let mut timers = self.host_of(id).timers.iter();
        timers.find(|armed| armed.timer.get::<Redis>() == timer).map(|armed| armed.due)
    }

    /// The clients that are in their critical section, paused or not.
    fn holders(&self) -> impl Iterator<Item = NodeId> {
        let holds = |id: &NodeId| self.client(*id).is_some_and(|it| it.phase().holds_lock());
        self.redis().client_ids().iter().filter(holds)
    }
}

impl Nodes for World<Cluster> {
    fn redis(&self) -> &Config {
        core_config(self.config())
    }

    fn host_of(&self, id: NodeId) -> &Host<system_api::Node> {
        self.host(id).expect("every node has a host")
    }

    fn clocks(&self, id: NodeId) -> Now {
        self.host_of(id).clocks.at(self.now())
    }

    fn drift_us(&self, id: NodeId) -> i64 {
        self.clocks(id).monotonic.0.cast_signed() - self.now().0.cast_signed()
    }
}
