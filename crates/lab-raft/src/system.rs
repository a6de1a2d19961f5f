//! The cluster as the simulator and the verifier see it.

use std::hash::Hasher;

use protocol::{Log, NodeId};
use raft::Entry;
use sim::saved::SavedRun;
use sim::{Choice, DiskOf, Event, System, World};
use verify::{ActionError, ChangeSet, Monitor, Subject};

use crate::assumptions;
use crate::config::ClusterConfig;
use crate::kinds;
use crate::monitors;
use crate::script::{self, Condition};

/// Raft servers with a key-value store on top, and clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster;

impl System for Cluster {
    type Config = ClusterConfig;
    type Node = kv::Node;

    fn nodes(config: &ClusterConfig) -> u8 {
        config.servers + config.clients
    }

    fn name(config: &ClusterConfig, node: NodeId) -> String {
        config.roster.name(node)
    }

    fn kinds(_: &Self::Config) -> &'static [&'static str] {
        kinds::ALL
    }

    fn kind(message: &kv::Message) -> &'static str {
        kinds::of(message)
    }

    fn lost_disk(config: &ClusterConfig, node: NodeId) -> Option<&'static str> {
        (node.0 < config.servers).then_some(
            "A server that lost its disk must not rejoin under the same name: it may have forgotten \
             a vote (Raft thesis §3.8)",
        )
    }

    fn boot(
        config: &ClusterConfig,
        node: NodeId,
        disk: &DiskOf<Self>,
        incarnation: u32,
    ) -> kv::Node {
        kv::Node::boot(&config.store, node, disk, incarnation)
    }

    fn view(node: &kv::Node, hasher: &mut impl Hasher) {
        node.view(hasher);
    }
}

impl Subject for Cluster {
    type SystemRef = ();
    type Condition = Condition;

    fn read((): (), run: &SavedRun) -> Result<ClusterConfig, String> {
        ClusterConfig::read(&run.config)
    }

    fn condition(config: &ClusterConfig, words: &str) -> Result<Condition, String> {
        script::condition(config, words)
    }

    fn holds(condition: &Condition, world: &World<Self>, events: &[Event<Self::Node>]) -> bool {
        script::holds(*condition, world, events)
    }

    fn choice(world: &World<Self>, words: &str) -> Result<Choice<Self::Node>, ActionError> {
        script::choice(world, words)
    }

    fn monitors(config: &ClusterConfig) -> Vec<Box<dyn Monitor<Self>>> {
        monitors::all(config)
    }

    fn broken_assumption(world: &World<Self>) -> Option<String> {
        assumptions::broken(world)
    }

    type ObservedState = monitors::ObservedState;

    fn changes(
        seen: &mut Self::ObservedState,
        world: &World<Self>,
        events: &[Event<Self::Node>],
    ) -> ChangeSet {
        seen.changes(world, events)
    }
}

/// The server of this number, if it runs.
pub(crate) fn server(world: &World<Cluster>, node: NodeId) -> Option<&kv::Server> {
    world.process(node)?.server()
}

/// Every server that runs, with its number.
pub(crate) fn servers(world: &World<Cluster>) -> impl Iterator<Item = (NodeId, &kv::Server)> {
    let numbers = (0..world.config().servers).map(NodeId);
    numbers.filter_map(|node| Some((node, server(world, node)?)))
}

/// The leader: of all servers that run and lead, the one with the highest term.
pub(crate) fn leader(world: &World<Cluster>) -> Option<(NodeId, &kv::Server)> {
    let leading = servers(world).filter(|(_, server)| server.raft().leads());
    leading.max_by_key(|(_, server)| server.raft().term())
}

/// A server's log; if the server is down, the log on its disk.
pub(crate) fn log_of(world: &World<Cluster>, node: NodeId) -> &Log<Entry<kv::Request>> {
    match server(world, node) {
        Some(server) => server.raft().log(),
        None => &world.host(node).expect("every node has a machine").disk.log,
    }
}
