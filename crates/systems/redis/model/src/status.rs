//! The typed status of each node, and the role aliases and conditions for scenario scripts.

use protocol::{NodeId, majority};
use redis::{Client, Deployment, Failover, Node, Phase, Sentinel, SentinelConfig, Upstream};
use sim::World;
use system_api::{Cluster, Epoch, Fields, NodeConditions, Role, RoleAlias, Status};

use crate::nodes::Nodes;

pub(crate) const ROLE_ALIASES: &[RoleAlias] = &[
    RoleAlias { name: "master", find: master },
    RoleAlias { name: "leader", find: master },
    RoleAlias { name: "primary", find: master },
    RoleAlias { name: "replica", find: replica },
    RoleAlias { name: "holder", find: |world| world.holders().next() },
];

/// An example condition for each of [`condition_values`]. Saved runs store these keywords.
pub(crate) const NODE_CONDITIONS: &[NodeConditions] = &[
    NodeConditions {
        prefixes: &["c"],
        examples: &[
            "idle",
            "acquires",
            "waits",
            "holds",
            "writes",
            "renewals 1",
            "answered",
            "master s1",
        ],
    },
    NodeConditions {
        prefixes: &["s"],
        examples: &["lock c1", "lock free", "leads", "follows s1", "serves"],
    },
    NodeConditions {
        prefixes: &["sen"],
        examples: &["sdown", "odown", "campaigns", "promotes", "master s1"],
    },
    NodeConditions { prefixes: &["db"], examples: &["written c1"] },
];

pub(crate) fn node_status(world: &World<Cluster>, id: NodeId) -> Status {
    let (role, epoch) = match world.node(id) {
        _ if world.redis().client_ids().contains(id) => (Role::Client, None),
        None => (Role::Down, None),
        Some(Node::Server(server)) if world.redis().deployment == Deployment::Sentinel => {
            match server.master() {
                None => (Role::Leader, config_epoch(world, id)),
                Some(_) => (Role::Follower, None),
            }
        }
        Some(Node::Sentinel(sentinel)) => {
            let is_candidate = matches!(sentinel.failover(), Failover::Electing(..));
            let role = if is_candidate { Role::Candidate } else { Role::Other };
            (role, Some(sentinel.state().current_epoch))
        }
        Some(_) => (Role::Other, None),
    };
    // Epoch 0 is the time before the first failover.
    Status { epoch: epoch.filter(|epoch| 0 < *epoch).map(Epoch::new), ..Status::new(role) }
}

/// The configuration of a Sentinel, read from its disk while it is down.
pub(crate) fn sentinel_config(world: &World<Cluster>, id: NodeId) -> SentinelConfig {
    world.sentinel(id).map_or_else(|| world.disk(id).sentinel, Sentinel::state)
}

/// Whether the Sentinels have made another server the master since this one, even one that is down.
pub(crate) fn is_replaced(world: &World<Cluster>, master: NodeId) -> bool {
    let own = config_epoch(world, master);
    world.redis().server_ids().iter().any(|other| own < config_epoch(world, other))
}

/// The highest epoch in which a Sentinel considers this server the master, or is promoting it.
fn config_epoch(world: &World<Cluster>, server: NodeId) -> Option<u64> {
    let epoch = |id| match (world.sentinel(id).map(Sentinel::failover), sentinel_config(world, id))
    {
        (Some(Failover::Promoting(epoch, chosen)), _) if chosen == server => Some(epoch),
        (_, config) => (config.master == server).then_some(config.config_epoch),
    };
    world.redis().sentinel_ids().iter().filter_map(epoch).max()
}

/// Whether a master accepts writes and is in use: a client that can reach it considers it the
/// master, or a majority of the Sentinels does. Clients never discover a master that only claims
/// the role.
pub(crate) fn accepts_writes(world: &World<Cluster>, master: NodeId) -> bool {
    let is_writable = world.server(master).is_some_and(|server| {
        !server.is_in_restart_delay() && server.write_error(world.clocks(master)).is_none()
    });
    let uses = |id: &NodeId| {
        let sentinel_master = || world.sentinel(*id).map(|it| it.state().master);
        world.client(*id).map(Client::master).or_else(sentinel_master) == Some(master)
            && system_api::outage(world, *id, [master].into_iter().collect()).is_none()
    };
    let (clients, sentinels) = (world.redis().client_ids(), world.redis().sentinel_ids());
    is_writable
        && (clients.iter().any(|id| uses(&id))
            || majority(sentinels.count()) <= sentinels.iter().filter(uses).count() as u64)
}

/// The running servers that consider themselves masters.
pub(crate) fn masters(world: &World<Cluster>) -> impl Iterator<Item = NodeId> {
    let is_master = |id: &NodeId| world.server(*id).is_some_and(|it| it.master().is_none());
    world.redis().server_ids().iter().filter(is_master)
}

/// The running master of the highest epoch; in Redlock the first one.
pub(crate) fn master(world: &World<Cluster>) -> Option<NodeId> {
    masters(world).min_by_key(|id| std::cmp::Reverse(config_epoch(world, *id)))
}

fn replica(world: &World<Cluster>) -> Option<NodeId> {
    let is_replica = |id: &NodeId| world.server(*id).is_some_and(|it| it.master().is_some());
    world.redis().server_ids().iter().find(is_replica)
}

pub(crate) fn condition_values(world: &World<Cluster>, id: NodeId) -> Fields {
    let flag = |key, holds: bool| holds.then(|| (key, String::new()));
    let named = |key, node: Option<NodeId>| node.map(|node| (key, world.name(node)));
    let values = match world.node(id) {
        None => vec![],
        Some(Node::Client(client)) => vec![
            flag("idle", client.phase() == Phase::Idle),
            flag("acquires", client.phase() == Phase::Acquiring),
            flag("waits", client.phase() == Phase::Waiting),
            flag("holds", client.phase().holds_lock()),
            flag("writes", matches!(client.phase(), Phase::Writing { .. })),
            flag("answered", client.console().next_back().is_some_and(|it| it.reply.is_some())),
            client.attempt().map(|attempt| ("renewals", attempt.renewals.to_string())),
            named("master", Some(client.master())),
        ],
        Some(Node::Server(server)) => {
            let synced = server.upstream().filter(|(_, link)| *link == Upstream::Up);
            let holder = server.data().keys.lock().map(|lock| world.name(lock.writer));
            vec![
                Some(("lock", holder.unwrap_or_else(|| "free".to_owned()))),
                flag("leads", server.master().is_none()),
                flag("serves", !server.is_in_restart_delay()),
                named("follows", synced.map(|(master, _)| master)),
            ]
        }
        Some(Node::Sentinel(sentinel)) => vec![
            flag("sdown", sentinel.is_sdown()),
            flag("odown", sentinel.is_odown()),
            flag("campaigns", matches!(sentinel.failover(), Failover::Electing(..))),
            flag("promotes", matches!(sentinel.failover(), Failover::Promoting(..))),
            named("master", Some(sentinel.state().master)),
        ],
        Some(Node::Storage(_, storage)) => {
            vec![named("written", storage.last().map(|it| it.client))]
        }
    };
    values.into_iter().flatten().collect()
}
