//! The causes that can keep a dead instance in a caller's list for longer than the computed bound.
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
pub(super) enum DelayCause {
    Preserved(NodeId),
    EvictionLimited(NodeId),
    Down(NodeId),
    Unreachable(NodeId, NodeId),
    SlowLink(NodeId, NodeId),
    SlowNode(NodeId),
    NoLeader(NodeId),
}

impl DelayCause {
    /// Whether it can delay this caller's list. What only another caller suffers cannot.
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
        let name = |node| world.display_name(node);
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

/// The latest causes of delay in a run.
#[derive(Clone, Default, Hash)]
pub(super) struct DelayCauses {
    /// The last decision not to evict each instance. It takes precedence as an explanation.
    suspensions: SortedMap<NodeId, (Micros, DelayCause)>,
    /// The last other cause that affects the list of each caller.
    others: SortedMap<NodeId, (Micros, DelayCause)>,
    /// The next timer of each server and caller. A step after that time shows that it was late.
    /// The clock does not advance in a model check, so no timer is ever late there.
    next_timers: Unhashed<Vec<(Micros, NodeId)>>,
}

impl DelayCauses {
    /// The longest time that a message or a disk write may take without counting as late.
    pub(super) const fn latency_limit(config: &Config) -> Micros {
        Micros(config.registry_timeout.0 / 10)
    }

    pub(super) fn observe(&mut self, world: &World<Cluster>, events: &Events) {
        let (config, now) = (world.registry(), world.now());
        let mut failed_query = None;
        for (node, note) in system_api::notes::<Note>(events) {
            if let Note::Server(ServerNote::Preserved(kept, _)) = note {
                self.suspend(now, *kept, DelayCause::Preserved(node));
            } else if let Note::Server(ServerNote::EvictionLimited(kept)) = note {
                self.suspend(now, *kept, DelayCause::EvictionLimited(node));
            } else if let Note::Caller(CallerNote::RegistryUnavailable(server)) = note {
                failed_query = Some(DelayCause::Unreachable(node, *server));
            }
        }
        let late = self.next_timers.iter().filter(|(due, _)| *due < now);
        let found: Vec<DelayCause> = from_hosts(world)
            .chain(failed_query)
            .chain(late.map(|(_, node)| DelayCause::SlowNode(*node)))
            .chain(from_losses(config, events))
            .chain(world.arrival().and_then(|arrival| from_late_message(world, arrival)))
            .chain(from_missing_leader(world))
            .collect();
        for caller in config.caller_ids().iter() {
            if let Some(cause) = found.iter().find(|it| it.affects(config, caller)) {
                self.others.insert(caller, (now, *cause));
            }
        }

        let instances = config.instance_ids();
        let hosts = world.hosts().filter(|(id, _)| !instances.contains(*id));
        self.next_timers.clear();
        self.next_timers.extend(
            hosts.filter_map(|(id, host)| Some((host.timers.iter().map(|it| it.due).min()?, id))),
        );
    }

    fn suspend(&mut self, now: Micros, instances: NodeSet, cause: DelayCause) {
        for instance in instances.iter() {
            self.suspensions.insert(instance, (now, cause));
        }
    }

    /// A cause that can still keep this dead instance in this caller's list. After one, a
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
    ) -> Option<DelayCause> {
        let config = world.registry();
        let Config { ttl, poll_interval, registry_timeout, servers, .. } = *config;
        let recovery = ttl.0 + 2 * poll_interval.0 + u64::from(servers) * registry_timeout.0;
        let within = |span: u64| move |(at, _): &&(Micros, _)| world.now().0 <= at.0 + span;
        let suspension = self.suspensions.get(instance).filter(within(window.0));
        let known = suspension.or(self.others.get(caller).filter(within(window.0 + recovery)));
        known.map(|(_, it)| *it).or_else(|| {
            let delayed = world
                .packets()
                .filter_map(|(id, packet)| from_late_message(world, (id, packet.sent)))
                .find(|it| it.affects(config, caller))?;
            self.others.insert(caller, (world.now(), delayed));
            Some(delayed)
        })
    }
}

fn from_hosts(world: &World<Cluster>) -> impl Iterator<Item = DelayCause> {
    let config = world.registry();
    let limit = DelayCauses::latency_limit(config);
    let nodes = config.server_ids().union(config.caller_ids());
    world.hosts().filter(move |(id, _)| nodes.contains(*id)).filter_map(move |(id, host)| {
        let is_disk_slow = host.syncing.is_some_and(|sync| limit.0 < sync.due.0 - sync.began.0);
        if !host.is_up() && host.boots > 0 && config.server_ids().contains(id) {
            Some(DelayCause::Down(id))
        } else {
            (host.paused || host.clocks.drift_ppm < 0 || is_disk_slow)
                .then_some(DelayCause::SlowNode(id))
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
fn from_losses(config: &Config, events: &Events) -> impl Iterator<Item = DelayCause> {
    events.iter().filter_map(|event| {
        let Event::Lost { packet: id, .. } = event else { return None };
        let is_relevant = concerns_lists(config, *id) && !config.instance_ids().contains(id.from());
        is_relevant.then(|| DelayCause::Unreachable(id.from(), id.to()))
    })
}

fn from_late_message(world: &World<Cluster>, (id, sent): (PacketId, Micros)) -> Option<DelayCause> {
    let config = world.registry();
    let is_late = sent.0 + DelayCauses::latency_limit(config).0 < world.now().0;
    (is_late && concerns_lists(config, id)).then(|| DelayCause::SlowLink(id.from(), id.to()))
}

/// An etcd member without a leader.
fn from_missing_leader(world: &World<Cluster>) -> Option<DelayCause> {
    let (member, _) =
        raft_view::servers::<Registry>(world).find(|(_, raft)| raft.leader().is_none())?;
    Some(DelayCause::NoLeader(member))
}
