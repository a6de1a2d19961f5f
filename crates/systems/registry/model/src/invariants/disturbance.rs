//! Disturbances, which delay the removal of a dead instance beyond the computed window.
//!
//! They are effects, such as a lost message or a late timer, and not faults. So a fault without a
//! relevant effect does not make a violation expected.

use protocol::{Micros, NodeId, NodeSet, SortedMap};
use registry::{CallerNote, Config, Note, ServerNote};
use sim::{Event, PacketId, World};
use system_api::{Cluster, Events, Unhashed};

use crate::nodes::Nodes;
use crate::system::Registry;

/// A broken assumption of Completeness.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Disturbance {
    Preserved(NodeId),
    EvictionLimited(NodeId),
    Down(NodeId),
    Unreachable(NodeId, NodeId),
    SlowLink(NodeId, NodeId),
    SlowNode(NodeId),
    NoLeader(NodeId),
}

impl Disturbance {
    /// Whether it can delay this caller's list. A disturbance of another caller cannot.
    fn affects(self, config: &Config, caller: NodeId) -> bool {
        let is_other = |node| node != caller && config.caller_ids().contains(node);
        match self {
            Self::Unreachable(from, to) | Self::SlowLink(from, to) => {
                !is_other(from) && !is_other(to)
            }
            Self::SlowNode(node) => !is_other(node),
            Self::Preserved(_) | Self::EvictionLimited(_) | Self::Down(_) | Self::NoLeader(_) => {
                true
            }
        }
    }

    pub(super) fn explain(self, world: &World<Cluster>) -> String {
        let name = |node| world.name(node);
        match self {
            Self::Preserved(server) => {
                format!("{} suspended eviction for self-preservation.", name(server))
            }
            Self::EvictionLimited(server) => {
                format!("More leases expired than {} may evict in one scan.", name(server))
            }
            Self::Down(server) => format!("{} was down.", name(server)),
            Self::Unreachable(from, to) => format!("{} could not reach {}.", name(from), name(to)),
            Self::SlowLink(from, to) => {
                format!("A message from {} to {} was delayed.", name(from), name(to))
            }
            Self::SlowNode(node) => {
                format!("{} was paused, or its processor, disk or clock was slow.", name(node))
            }
            Self::NoLeader(member) => {
                format!("{} knew no leader, and a new leader restarts every lease.", name(member))
            }
        }
    }
}

/// The last disturbances of a run.
#[derive(Clone, Default, Hash)]
pub(super) struct Disturbances {
    /// The last decision not to evict each instance. It takes precedence as an explanation.
    suspensions: SortedMap<NodeId, (Micros, Disturbance)>,
    /// The last other disturbance that affects the list of each caller.
    others: SortedMap<NodeId, (Micros, Disturbance)>,
    /// The next timer of each server and caller. A step after that time shows that it was late.
    /// The clock does not advance in a model check, so no timer is ever late there.
    next_timers: Unhashed<Vec<(Micros, NodeId)>>,
}

impl Disturbances {
    /// The longest time that a message or a disk write may take without being a disturbance.
    pub(super) const fn latency_limit(config: &Config) -> Micros {
        Micros(config.registry_timeout.0 / 10)
    }

    pub(super) fn observe(&mut self, world: &World<Cluster>, events: &Events) {
        let (config, now) = (world.registry(), world.now());
        let mut failed_query = None;
        for (node, note) in system_api::notes::<Note>(events) {
            if let Note::Server(ServerNote::Preserved(kept, _)) = note {
                self.suspend(now, *kept, Disturbance::Preserved(node));
            } else if let Note::Server(ServerNote::EvictionLimited(kept)) = note {
                self.suspend(now, *kept, Disturbance::EvictionLimited(node));
            } else if let Note::Caller(CallerNote::RegistryUnavailable(server)) = note {
                failed_query = Some(Disturbance::Unreachable(node, *server));
            }
        }
        let late = self.next_timers.iter().filter(|(due, _)| *due < now);
        let found: Vec<Disturbance> = machine_disturbances(world)
            .chain(failed_query)
            .chain(late.map(|(_, node)| Disturbance::SlowNode(*node)))
            .chain(loss_disturbances(config, events))
            .chain(world.arrival().and_then(|arrival| delay_disturbance(world, arrival)))
            .chain(leader_disturbance(world))
            .collect();
        for caller in config.caller_ids().iter() {
            if let Some(disturbance) = found.iter().find(|it| it.affects(config, caller)) {
                self.others.insert(caller, (now, *disturbance));
            }
        }

        let hosts = world.hosts().filter(|(id, _)| !config.instance_ids().contains(*id));
        self.next_timers.clear();
        self.next_timers.extend(
            hosts.filter_map(|(id, host)| Some((host.timers.iter().map(|it| it.due).min()?, id))),
        );
    }

    fn suspend(&mut self, now: Micros, instances: NodeSet, disturbance: Disturbance) {
        for instance in instances.iter() {
            self.suspensions.insert(instance, (now, disturbance));
        }
    }

    /// A disturbance that can still keep this dead instance in this caller's list. After one, a
    /// restarted server may refuse reads for a TTL, and a caller may wait for a lost watch and try
    /// every server.
    ///
    /// The messages in flight can be many, so they are scanned only as a last resort.
    pub(super) fn recent(
        &mut self,
        world: &World<Cluster>,
        window: Micros,
        instance: NodeId,
        caller: NodeId,
    ) -> Option<Disturbance> {
        let config = world.registry();
        let Config { ttl, poll_interval, registry_timeout, servers, .. } = *config;
        let recovery = ttl.0 + 2 * poll_interval.0 + u64::from(servers) * registry_timeout.0;
        let within = |span: u64| move |(at, _): &&(Micros, _)| world.now().0 <= at.0 + span;
        let suspension = self.suspensions.get(instance).filter(within(window.0));
        let known = suspension.or(self.others.get(caller).filter(within(window.0 + recovery)));
        known.map(|(_, it)| *it).or_else(|| {
            let delayed = world
                .packets()
                .filter_map(|(id, packet)| delay_disturbance(world, (id, packet.sent)))
                .find(|it| it.affects(config, caller))?;
            self.others.insert(caller, (world.now(), delayed));
            Some(delayed)
        })
    }
}

fn machine_disturbances(world: &World<Cluster>) -> impl Iterator<Item = Disturbance> {
    let config = world.registry();
    let limit = Disturbances::latency_limit(config);
    let nodes = config.server_ids().union(config.caller_ids());
    world.hosts().filter(move |(id, _)| nodes.contains(*id)).filter_map(move |(id, host)| {
        let is_disk_slow = host.syncing.is_some_and(|sync| limit.0 < sync.due.0 - sync.began.0);
        if !host.is_up() && host.boots > 0 && config.server_ids().contains(id) {
            Some(Disturbance::Down(id))
        } else {
            (host.paused || host.clocks.drift_ppm < 0 || is_disk_slow)
                .then_some(Disturbance::SlowNode(id))
        }
    })
}

/// Whether a message is to a server, or from one to anything but an instance.
fn concerns_lists(config: &Config, id: PacketId) -> bool {
    let servers = config.server_ids();
    servers.contains(id.to())
        || servers.contains(id.from()) && !config.instance_ids().contains(id.to())
}

/// A lost heartbeat cannot keep an instance in a list, but a late one can.
fn loss_disturbances(config: &Config, events: &Events) -> impl Iterator<Item = Disturbance> {
    events.iter().filter_map(|event| {
        let Event::Lost { packet: id, .. } = event else { return None };
        let is_relevant = concerns_lists(config, *id) && !config.instance_ids().contains(id.from());
        is_relevant.then(|| Disturbance::Unreachable(id.from(), id.to()))
    })
}

fn delay_disturbance(
    world: &World<Cluster>,
    (id, sent): (PacketId, Micros),
) -> Option<Disturbance> {
    let config = world.registry();
    let is_late = sent.0 + Disturbances::latency_limit(config).0 < world.now().0;
    (is_late && concerns_lists(config, id)).then(|| Disturbance::SlowLink(id.from(), id.to()))
}

/// An etcd member without a leader.
fn leader_disturbance(world: &World<Cluster>) -> Option<Disturbance> {
    let (member, _) =
        raft_view::servers::<Registry>(world).find(|(_, raft)| raft.leader().is_none())?;
    Some(Disturbance::NoLeader(member))
}
