//! How nodes are drawn. An instance shows its actual state. Registry nodes and callers show their
//! own view of the instances, with stale entries marked.

use protocol::{NodeId, NodeSet};
use registry::{
    Backend, Behaviour, Caller, Discovery, Health, Instance, InstancePhase, Member, Node, Row,
    Server, Timer,
};
use scene::{DirectoryEntry, Gauge, StateLine, Tone, Usage, clip};
use sim::World;
use system_api::Cluster;
use view_model::NodeView;

use crate::ground_truth;
use crate::messages::health;
use crate::nodes::Nodes;
use crate::notes::behaviour;
use crate::system::Registry;

/// The maximum length of the service name and of the metadata beside an instance.
const NAME_MAX: usize = 12;

pub(crate) fn node_view(world: &World<Cluster>, id: NodeId) -> NodeView {
    let config = world.registry();
    let view = match world.node(id) {
        Some(Node::Server(server)) => server_view(world, id, server),
        Some(Node::Member(member)) => member_view(world, id, member),
        Some(Node::Instance(instance)) => instance_view(world, id, instance),
        Some(Node::Caller(caller)) => caller_view(world, id, caller),
        None => NodeView::plain(if world.host_of(id).boots == 0 { "Starting" } else { "Down" }),
    };
    if config.server_ids().contains(id) {
        NodeView { entries: table(world, id), ..view }
    } else if config.caller_ids().contains(id) {
        NodeView { entries: cached_list(world, id), ..view }
    } else {
        view
    }
}

/// Whole seconds, rounded down.
fn age(us: u64) -> String {
    format!("{} s old", us / 1_000_000)
}

/// The table of a registry node, with a slot for every instance.
fn table(world: &World<Cluster>, id: NodeId) -> Vec<Option<DirectoryEntry>> {
    let (config, rows) = (world.registry(), world.rows(id));
    let entry = |instance| {
        let Row { endpoint, expires } =
            rows.iter().find(|row| row.endpoint.registration.instance == instance)?;
        let is_passing = endpoint.health == Health::Passing;
        let gauge = expires.map(|expires| Gauge {
            label: "",
            full_us: config.lease().0,
            due_us: (world.now().0 + expires.0).saturating_sub(world.clock(id).0),
            tone: if is_passing { Tone::Good } else { Tone::Plain },
        });
        Some(DirectoryEntry {
            name: world.name(instance),
            shown_name: world.display_name(instance),
            status: health(endpoint.health),
            tone: if is_passing { Tone::Good } else { Tone::Bad },
            is_stale: is_passing && ground_truth::instance_fault(world, instance).is_some(),
            gauge,
        })
    };
    config.instance_ids().iter().map(entry).collect()
}

fn server_view(world: &World<Cluster>, id: NodeId, server: &Server) -> NodeView {
    let config = world.registry();
    let warning = |text: &str| StateLine::strong(text, Tone::Warning);
    let line = if !server.is_ready() {
        warning("refuses queries")
    } else if server.is_preserving() {
        warning("self-preservation")
    } else if let Some(refreshed) = world.timer_set_at(id, Timer::ResponseCache) {
        let lags =
            config.service_ids().any(|it| server.served(it).index != server.listing(it).index);
        let text = format!("cache {}", age(world.now().0 - refreshed.0));
        StateLine { tone: if lags { Tone::Warning } else { Tone::Plain }, ..StateLine::plain(text) }
    } else {
        let passing = config.service_ids().map(|it| server.listing(it).passing().count());
        StateLine::plain(format!("{} passing", passing.sum::<u64>()))
    };
    let role = if config.backend == Backend::Available { "Peer" } else { "Registry" };
    NodeView { state: vec![line], used_links: peers(world, id), ..NodeView::plain(role) }
}

fn member_view(world: &World<Cluster>, id: NodeId, member: &Member) -> NodeView {
    let raft = member.etcd().raft();
    let line = match raft.leader() {
        _ if !member.is_ready() => StateLine::strong("refuses queries", Tone::Warning),
        None => StateLine::strong("no leader", Tone::Warning),
        Some(_) => StateLine::plain(format!("revision {}", member.etcd().store().revision())),
    };
    let role = raft_view::node_view::<Registry>(world, id).role;
    NodeView { state: vec![line], used_links: peers(world, id), ..NodeView::plain(&role) }
}

fn peers(world: &World<Cluster>, id: NodeId) -> Vec<(u8, Usage)> {
    let others = world.registry().server_ids().iter().filter(|peer| *peer != id);
    others.map(|peer| (peer.0, Usage::Control)).collect()
}

fn instance_view(world: &World<Cluster>, id: NodeId, instance: &Instance) -> NodeView {
    let (config, registration) = (world.registry(), instance.registration());
    let service = clip(config.service_name(registration.service).to_string(), NAME_MAX);
    let is_spare = registration.incarnation.start == 0;
    let is_paused = world.host_of(id).paused;
    let (state, tone) = match (instance.phase(), instance.behaviour()) {
        (InstancePhase::Stopped, _) if is_spare => ("spare", Tone::Plain),
        (InstancePhase::Stopped, _) => ("stopped", Tone::Plain),
        (InstancePhase::Starting, _) => ("starting", Tone::Warning),
        (_, it @ (Behaviour::Failing | Behaviour::Hanging)) => (behaviour(it), Tone::Bad),
        (InstancePhase::Draining, _) => ("draining", Tone::Warning),
        (InstancePhase::Serving, Behaviour::Slow) => ("slow", Tone::Warning),
        (InstancePhase::Serving, Behaviour::Healthy) if is_paused => ("", Tone::Plain),
        (InstancePhase::Serving, Behaviour::Healthy) if !instance.is_registered() => {
            ("registering", Tone::Good)
        }
        (InstancePhase::Serving, Behaviour::Healthy) => ("", Tone::Good),
    };
    let is_running = instance.phase() != InstancePhase::Stopped;
    let metadata = clip(registration.metadata.to_string(), NAME_MAX);
    let line = (is_running && !metadata.is_empty()).then(|| StateLine::plain(metadata));
    NodeView {
        tone: Some(tone),
        state: line.into_iter().collect(),
        used_links: is_running
            .then_some((instance.server().0, Usage::Control))
            .into_iter()
            .collect(),
        ..NodeView::plain(if state.is_empty() { &service } else { state })
    }
}

/// The instances that receive a caller's requests. Ejections are ignored if all are ejected.
pub(crate) fn active_targets(caller: &Caller) -> NodeSet {
    let admitted = caller.targets().without(caller.ejected());
    if admitted.is_empty() { caller.targets() } else { admitted }
}

/// The list of a caller, with a slot for every instance of its service.
fn cached_list(world: &World<Cluster>, id: NodeId) -> Vec<Option<DirectoryEntry>> {
    let (config, caller) = (world.registry(), world.caller(id));
    let active_targets = caller.map_or_default(active_targets);
    let cached = caller.and_then(|it| Some(it.cached()?.listing.passing().union(it.targets())));
    let entry = |instance| {
        let is_used = active_targets.contains(instance);
        cached?.contains(instance).then(|| DirectoryEntry {
            name: world.name(instance),
            shown_name: world.display_name(instance),
            status: if is_used { "" } else { "unused" },
            tone: if is_used { Tone::Good } else { Tone::Warning },
            is_stale: is_used && ground_truth::request_fault(world, id, instance).is_some(),
            gauge: None,
        })
    };
    let is_same_service = |instance: &NodeId| config.service_of(*instance) == config.service_of(id);
    config.instance_ids().iter().filter(is_same_service).map(entry).collect()
}

fn caller_view(world: &World<Cluster>, id: NodeId, caller: &Caller) -> NodeView {
    let config = world.registry();
    let mut state = vec![match caller.cached() {
        None => StateLine::plain("no list yet"),
        Some(list) if list.listing.passing().is_empty() => {
            StateLine::strong("empty list", Tone::Bad)
        }
        Some(list) => StateLine::plain(format!("list {}", age(world.age_us(id, list.received)))),
    }];
    if let Some(list) = caller.balancer_list().filter(|_| config.balancer_cache.is_some()) {
        state.push(StateLine::plain(format!("balancer {}", age(world.age_us(id, list.received)))));
    }
    let usage = |to: NodeId| {
        let fails = ground_truth::request_fault(world, id, to).is_some();
        (to.0, if fails { Usage::Failures } else { Usage::Requests })
    };
    let used_links =
        active_targets(caller).iter().map(usage).chain([(caller.server().0, Usage::Control)]);
    let role = match caller.ejected().count() {
        0 if caller.discovery() == Discovery::Watch => "watching".to_owned(),
        0 => "Caller".to_owned(),
        1 => format!("ejected {}", world.config().roster.names(caller.ejected().iter())),
        count => format!("ejected {count}"),
    };
    NodeView { state, used_links: used_links.collect(), ..NodeView::plain(&role) }
}
