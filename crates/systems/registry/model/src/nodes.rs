//! Typed access to the nodes of a world.

use std::rc::Rc;

use protocol::{Micros, NodeId};
use registry::{Caller, Config, Instance, Member, Node, Row, Server, Timer};
use sim::{Host, World};
use system_api::Cluster;

use crate::system::Registry;

/// The configuration that the nodes boot with.
pub(crate) fn core_config(config: &system_api::Config) -> &Config {
    config.nodes::<Rc<Config>>()
}

/// Accessors for a world that runs the registry. A node that is down has no process.
pub(crate) trait Nodes {
    fn registry(&self) -> &Config;
    fn host_of(&self, id: NodeId) -> &Host<system_api::Node>;
    /// The monotonic clock of a node.
    fn clock(&self, id: NodeId) -> Micros;

    fn node(&self, id: NodeId) -> Option<&Node> {
        self.host_of(id).process.as_deref().map(system_api::Value::get)
    }

    fn server(&self, id: NodeId) -> Option<&Server> {
        if let Node::Server(server) = self.node(id)? { Some(server) } else { None }
    }

    fn member(&self, id: NodeId) -> Option<&Member> {
        if let Node::Member(member) = self.node(id)? { Some(member) } else { None }
    }

    fn instance(&self, id: NodeId) -> Option<&Instance> {
        if let Node::Instance(instance) = self.node(id)? { Some(instance) } else { None }
    }

    fn caller(&self, id: NodeId) -> Option<&Caller> {
        if let Node::Caller(caller) = self.node(id)? { Some(caller) } else { None }
    }

    /// The table of a registry node.
    fn rows(&self, id: NodeId) -> Vec<Row> {
        self.node(id).map_or_default(Node::rows)
    }

    /// The age of a timestamp from this node's clock, in microseconds.
    fn age_us(&self, id: NodeId, timestamp: Micros) -> u64 {
        self.clock(id).0.saturating_sub(timestamp.0)
    }

    /// When this timer of a node was set.
    fn timer_set_at(&self, id: NodeId, timer: Timer) -> Option<Micros> {
        let mut timers = self.host_of(id).timers.iter();
        timers.find(|it| it.timer.get::<Registry>() == timer).map(|it| it.set_at)
    }
}

impl Nodes for World<Cluster> {
    fn registry(&self) -> &Config {
        core_config(self.config())
    }

    fn host_of(&self, id: NodeId) -> &Host<system_api::Node> {
        self.host(id).expect("every node has a host")
    }

    fn clock(&self, id: NodeId) -> Micros {
        self.host_of(id).clocks.at(self.now()).monotonic
    }
}
