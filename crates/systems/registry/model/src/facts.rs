//! The state of each node, for the inspector and for traces.

use protocol::{NodeId, NodeSet};
use raft_view::HasRaft;
use registry::{Backend, Caller, Endpoint, Instance, InstancePhase, Node, Server};
use run_format::duration::show_us;
use scene::TablePanel;
use sim::World;
use system_api::{Cluster, Fields, facts};
use view_model::{Fact, FactGroup};

use crate::messages::health;
use crate::nodes::Nodes;
use crate::notes::behaviour;
use crate::system::Registry;

pub(crate) const fn phase(phase: InstancePhase) -> &'static str {
    match phase {
        InstancePhase::Stopped => "stopped",
        InstancePhase::Starting => "starting",
        InstancePhase::Serving => "serving",
        InstancePhase::Draining => "draining",
    }
}

pub(crate) fn inspect(world: &World<Cluster>, id: NodeId) -> (String, Vec<FactGroup>) {
    let service = || world.registry().service_name(world.registry().service_of(id));
    let (subtitle, memory) = match world.node(id) {
        None if Registry::servers(world.config()).contains(id) => {
            return raft_view::facts::<Registry>(world, id);
        }
        None => return ("Down: its memory is lost".to_owned(), Vec::new()),
        Some(Node::Server(server)) => ("Registry server".to_owned(), server_fields(world, server)),
        Some(Node::Member(_)) => {
            let (subtitle, mut groups) = raft_view::facts::<Registry>(world, id);
            groups.extend(Some(registrations(world, id)).filter(|group| !group.facts.is_empty()));
            return (subtitle, groups);
        }
        Some(Node::Instance(it)) => {
            (format!("Instance of {}", service()), instance_fields(world, it))
        }
        Some(Node::Caller(it)) => (format!("Caller of {}", service()), caller_fields(world, it)),
    };
    let groups = [facts("In memory", memory), registrations(world, id)];
    (subtitle, groups.into_iter().filter(|group| !group.facts.is_empty()).collect())
}

fn names(world: &World<Cluster>, nodes: NodeSet) -> String {
    if nodes.is_empty() { "none".to_owned() } else { world.config().roster.names(nodes.iter()) }
}

#[expect(clippy::fn_params_excessive_bools, reason = "it formats a boolean")]
fn yes_or_no(value: bool) -> String {
    if value { "yes" } else { "no" }.to_owned()
}

/// The table of a registry node, with one field per instance.
fn registrations(world: &World<Cluster>, id: NodeId) -> FactGroup {
    let fact = |Endpoint { registration: it, health: state }| {
        let service = world.registry().service_name(it.service);
        let parts = [&**service, &it.address, health(state), &it.metadata];
        let value =
            parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ");
        Fact { label: world.display_name(it.instance), value, changed: false }
    };
    let facts = world.rows(id).into_iter().map(|row| fact(row.endpoint)).collect();
    FactGroup { title: "Registrations".to_owned(), facts }
}

fn server_fields(world: &World<Cluster>, server: &Server) -> Fields {
    let config = world.registry();
    let mut fields = vec![
        ("Answers queries", yes_or_no(server.is_ready())),
        ("Watchers", names(world, server.watchers().map(|(caller, _)| caller).collect())),
    ];
    if config.response_cache.is_some() {
        let cached = config.service_ids().flat_map(|it| server.served(it).instances().iter());
        fields.push(("Response cache", names(world, cached.collect())));
    }
    if config.backend == Backend::Available {
        let mode = match server.has_self_preservation() {
            true if server.is_preserving() => "active",
            true => "inactive",
            false => "disabled",
        };
        let heartbeats = server.renewals().map_or("not counted yet".to_owned(), |it| {
            format!("{} of {} expected, threshold {}", it.received, it.expected, it.threshold)
        });
        fields.extend([("Self-preservation", mode.to_owned()), ("Heartbeats", heartbeats)]);
    }
    fields
}

fn instance_fields(world: &World<Cluster>, instance: &Instance) -> Fields {
    let registration = instance.registration();
    let metadata = Some(&*registration.metadata).filter(|it| !it.is_empty());
    vec![
        ("Phase", phase(instance.phase()).to_owned()),
        ("Behaviour", behaviour(instance.behaviour()).to_owned()),
        ("Address", registration.address.clone()),
        ("Metadata", metadata.unwrap_or("none").to_owned()),
        ("Incarnation", registration.incarnation.to_string()),
        ("Believes it is registered", yes_or_no(instance.is_registered())),
        ("Registry node", world.display_name(instance.server())),
        ("Requests received", instance.requests().to_string()),
    ]
}

fn caller_fields(world: &World<Cluster>, caller: &Caller) -> Fields {
    let mut fields = vec![("Registry node", world.display_name(caller.server()))];
    if let Some(list) = caller.cached() {
        fields.extend([
            ("Cached list", names(world, list.listing.passing())),
            ("Index", list.listing.index.to_string()),
            ("Received at", show_us(list.received.0)),
        ]);
    }
    fields.extend([
        ("Load balancer", names(world, caller.targets())),
        ("Ejected", names(world, caller.ejected())),
        ("Waits for", names(world, caller.attempts().map(|attempt| attempt.to).collect())),
    ]);
    fields
}

/// The instances with their addresses, metadata and load.
pub(crate) fn instances(world: &World<Cluster>) -> TablePanel {
    let config = world.registry();
    let row = |id: NodeId| {
        let instance = world.instance(id);
        let texts = vec![
            config.service_name(config.service_of(id)).to_string(),
            config.address(id),
            instance.map_or_default(|it| it.registration().metadata.to_string()),
            instance.map_or_default(|it| it.requests().to_string()),
        ];
        (id.0, texts)
    };
    TablePanel {
        title: "Instances".to_owned(),
        columns: ["service", "address", "metadata", "requests"].map(str::to_owned).into(),
        rows: config.instance_ids().iter().map(row).collect(),
    }
}
