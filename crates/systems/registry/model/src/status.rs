//! The status of each node, and the role selectors and conditions that scenario scripts can use.

use protocol::{NodeId, NodeSet};
use raft_view::HasRaft;
use registry::{Caller, Health, InstancePhase, Node, Server};
use sim::World;
use system_api::{Cluster, Fields, NodeConditions, Role, RoleAlias, Status};

use crate::facts::phase;
use crate::messages::health;
use crate::nodes::Nodes;
use crate::system::Registry;

pub(crate) const ROLE_ALIASES: &[RoleAlias] = &[
    RoleAlias { name: "instance", find: |world| in_phase(world, InstancePhase::Serving) },
    RoleAlias { name: "spare", find: |world| in_phase(world, InstancePhase::Stopped) },
];

/// An example of each predicate on a node that scripts can wait for: see [`condition_values`].
pub(crate) const NODE_CONDITIONS: &[NodeConditions] = &[
    NodeConditions {
        prefixes: &["r"],
        examples: &[
            "passing i1",
            "critical i1",
            "lacks i1",
            "serves i1",
            "ready",
            "leads",
            "preserves",
        ],
    },
    NodeConditions {
        prefixes: &["i"],
        examples: &["stopped", "starting", "serving", "draining", "registered"],
    },
    NodeConditions {
        prefixes: &["c"],
        examples: &["lists i1", "uses i1", "avoids i1", "ejects i1", "calls i1"],
    },
];

pub(crate) fn status(world: &World<Cluster>, id: NodeId) -> Status {
    if Registry::servers(world.config()).contains(id) {
        return raft_view::status::<Registry>(world, id);
    }
    Status::new(match world.node(id) {
        _ if world.registry().caller_ids().contains(id) => Role::Client,
        None => Role::Down,
        Some(_) => Role::Other,
    })
}

fn in_phase(world: &World<Cluster>, target: InstancePhase) -> Option<NodeId> {
    let matches = |id: &NodeId| world.instance(*id).is_some_and(|it| it.phase() == target);
    world.registry().instance_ids().iter().find(matches)
}

pub(crate) fn condition_values(world: &World<Cluster>, id: NodeId) -> Fields {
    match world.node(id) {
        None => Fields::new(),
        Some(Node::Server(server)) => {
            [table_fields(world, id), server_fields(world, server)].concat()
        }
        Some(Node::Member(it)) => {
            let state = flags([("ready", it.is_ready()), ("leads", it.etcd().raft().is_leader())]);
            [table_fields(world, id), state].concat()
        }
        Some(Node::Instance(it)) => {
            flags([(phase(it.phase()), true), ("registered", it.is_registered())])
        }
        Some(Node::Caller(caller)) => caller_fields(world, caller),
    }
}

fn flags<const N: usize>(all: [(&'static str, bool); N]) -> Fields {
    all.into_iter().filter(|(_, holds)| *holds).map(|(key, _)| (key, String::new())).collect()
}

/// One field for each instance in each set.
fn instance_fields<const N: usize>(
    world: &World<Cluster>,
    sets: [(&'static str, NodeSet); N],
) -> Fields {
    let values = |(key, set): (_, NodeSet)| set.iter().map(move |id| (key, world.name(id)));
    sets.into_iter().flat_map(values).collect()
}

fn table_fields(world: &World<Cluster>, id: NodeId) -> Fields {
    let rows = world.rows(id);
    let [passing, critical] = [Health::Passing, Health::Critical].map(|target| {
        let rows = rows.iter().filter(|row| row.endpoint.health == target);
        (health(target), rows.map(|row| row.endpoint.registration.instance).collect::<NodeSet>())
    });
    let absent = world.registry().instance_ids().without(passing.1).without(critical.1);
    instance_fields(world, [passing, critical, ("lacks", absent)])
}

fn server_fields(world: &World<Cluster>, server: &Server) -> Fields {
    let served = world.registry().service_ids().flat_map(|it| server.served(it).passing().iter());
    let state = flags([("ready", server.is_ready()), ("preserves", server.is_preserving())]);
    [instance_fields(world, [("serves", served.collect())]), state].concat()
}

fn caller_fields(world: &World<Cluster>, caller: &Caller) -> Fields {
    let listed = caller.cached().map_or_default(|list| list.listing.passing());
    let sets = [
        ("lists", listed),
        ("uses", caller.targets()),
        ("avoids", world.registry().instance_ids().without(caller.targets())),
        ("ejects", caller.ejected()),
        ("calls", caller.attempts().map(|attempt| attempt.to).collect()),
    ];
    instance_fields(world, sets)
}
