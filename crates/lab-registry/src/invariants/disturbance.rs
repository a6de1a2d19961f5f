//! What delays the removal of a dead instance beyond the computed window.
//!
//! It judges effects, such as a lost message or a late timer, and not faults. So a fault that
//! touches nothing relevant excuses nothing.

use std::hash::{Hash, Hasher};

use lab::kit::Cluster;
use protocol::{Micros, NodeId};
use registry::{CallerNote, Config, Note, ServerNote};
use sim::{Event, PacketId, World};

use super::Events;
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
#[derive(Clone, Default)]
pub(super) struct Disturbances {
    /// The last decision not to evict. It is the better explanation, so it is kept apart.
    suspension: Option<(Micros, Disturbance)>,
    other: Option<(Micros, Disturbance)>,
    /// The next timer of a server or a caller. A step after that time shows that it was late.
    next_timer: Option<(Micros, NodeId)>,
}

/// For model checks. Time stands still in them, so no timer is ever late.
impl Hash for Disturbances {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { suspension, other, next_timer: _ } = self;
        (suspension, other).hash(hasher);
    }
}

impl Disturbances {
    /// The longest time that a message or a disk write may take without being a disturbance.
    pub(super) const fn latency_limit(config: &Config) -> Micros {
        Micros(config.registry_timeout.0 / 10)
    }

    pub(super) fn observe(&mut self, world: &World<Cluster>, events: Events<'_>) {
        let now = world.now();
        let mut found = None;
        for (node, note) in lab::kit::notes::<Note>(events) {
            if let Note::Server(ServerNote::Preserved(..)) = note {
                self.suspension = Some((now, Disturbance::Preserved(node)));
            } else if let Note::Server(ServerNote::EvictionLimited(_)) = note {
                self.suspension = Some((now, Disturbance::EvictionLimited(node)));
            } else if let Note::Caller(CallerNote::RegistryUnavailable(server)) = note {
                found = Some(Disturbance::Unreachable(node, *server));
            }
        }
        let late = self.next_timer.filter(|(due, _)| *due < now);
        let found = of_machines(world)
            .or(found)
            .or(late.map(|(_, node)| Disturbance::SlowNode(node)))
            .or_else(|| of_losses(world.registry(), events))
            .or_else(|| of_delay(world, world.arrival()?))
            .or_else(|| of_leader(world));
        self.other = found.map(|it| (now, it)).or(self.other);

        let instances = world.registry().instance_ids();
        let hosts = world.hosts().filter(|(id, _)| !instances.contains(*id));
        self.next_timer =
            hosts.flat_map(|(id, host)| host.timers.iter().map(move |it| (it.due, id))).min();
    }

    /// A disturbance that can still keep a dead instance in a list. After one, a restarted server
    /// may refuse reads for a TTL, and a caller may wait for a lost watch and try every server.
    ///
    /// Only without one does it look at the messages in flight, which can be many.
    pub(super) fn recent(&mut self, world: &World<Cluster>, window: Micros) -> Option<Disturbance> {
        let Config { ttl, poll_interval, registry_timeout, servers, .. } = *world.registry();
        let recovery = ttl.0 + 2 * poll_interval.0 + u64::from(servers) * registry_timeout.0;
        let within = |span: u64| move |(at, _): &(Micros, _)| world.now().0 <= at.0 + span;
        let suspension = self.suspension.filter(within(window.0));
        let known = suspension.or(self.other.filter(within(window.0 + recovery)));
        known.map(|(_, it)| it).or_else(|| {
            let delayed =
                world.packets().find_map(|(id, packet)| of_delay(world, (id, packet.sent)))?;
            self.other = Some((world.now(), delayed));
            Some(delayed)
        })
    }
}

fn of_machines(world: &World<Cluster>) -> Option<Disturbance> {
    let config = world.registry();
    let limit = Disturbances::latency_limit(config);
    let nodes = config.server_ids().union(config.caller_ids());
    world.hosts().filter(|(id, _)| nodes.contains(*id)).find_map(|(id, host)| {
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
fn of_losses(config: &Config, events: Events<'_>) -> Option<Disturbance> {
    events.iter().find_map(|event| {
        let Event::Lost { packet: id, .. } = event else { return None };
        let matters = concerns_lists(config, *id) && !config.instance_ids().contains(id.from());
        matters.then(|| Disturbance::Unreachable(id.from(), id.to()))
    })
}

fn of_delay(world: &World<Cluster>, (id, sent): (PacketId, Micros)) -> Option<Disturbance> {
    let config = world.registry();
    let is_late = sent.0 + Disturbances::latency_limit(config).0 < world.now().0;
    (is_late && concerns_lists(config, id)).then(|| Disturbance::SlowLink(id.from(), id.to()))
}

/// An etcd member that knows no leader.
fn of_leader(world: &World<Cluster>) -> Option<Disturbance> {
    let (member, _) =
        raft_view::servers::<Registry>(world).find(|(_, raft)| raft.leader().is_none())?;
    Some(Disturbance::NoLeader(member))
}
