//! Tracks since when the cluster has been healthy, which is when it owes progress.
//!
//! It is healthy while no fault lasts and messages and disks are quick. A single lost, late or held
//! message, or a forced timeout, starts the count again.

use javascript::{ServerNote, Timer};
use protocol::{Micros, NodeId, NodeSet, majority};
use sim::delay::Delay;
use sim::{ActiveFaults, Event, Host, PacketId, PacketState, World, executing_node};
use system_api::{Cluster, Config, Events, Node};
use view_model::format_duration;

use crate::clients::{HEALTHY_DELAY, PROGRESS, config_of};
use crate::nodes::server_notes;
use crate::system::UserNode;

/// The longest delay under which servers must reach agreement: a fifth of Raft's usual shortest
/// election timeout (Raft §5.6).
const AGREEMENT_DELAY_MAX_US: u64 = 30_000;

/// When a cluster owes progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// While there is no fault.
    Healed,
    /// Also while a minority of the servers is down or cut off.
    Majority,
    /// Never.
    Off,
}

impl Progress {
    /// The value of the setting `progress`.
    pub fn of(config: &Config) -> Self {
        match config.settings.text(PROGRESS.key) {
            "majority" => Self::Majority,
            "off" => Self::Off,
            _ => Self::Healed,
        }
    }
}

/// The time that a healthy cluster has for progress.
pub(super) fn limit(config: &Config) -> Micros {
    config_of(config).settle
}

/// A period of health that still lasts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Healthy {
    /// The servers that run, and reach each other and the clients.
    pub(crate) servers: NodeSet,
    pub(super) since: Micros,
}

impl Healthy {
    /// Its time limit, for a sentence: `1.5 s without faults`.
    pub(super) fn describe(self, world: &World<Cluster>) -> String {
        let config = world.config();
        let is_all = self.servers.count() == u64::from(config_of(config).servers);
        let state = if is_all { "without faults" } else { "with a healthy majority" };
        format!("{} {state}", format_duration(limit(config).0))
    }
}

/// The health of a cluster, step by step.
#[derive(Clone, Debug, Default)]
pub(crate) struct Health {
    current: Option<Healthy>,
    has_held_message: bool,
    /// For each server, when its timers were due after its last step.
    timers: Vec<DueTimes>,
}

#[derive(Clone, Copy, Debug, Default)]
struct DueTimes {
    earliest: Option<Micros>,
    election: Option<Micros>,
}

impl Health {
    /// Records a step, and returns the period of health that includes it.
    pub(crate) fn observe(&mut self, world: &World<Cluster>, events: &Events) -> Option<Healthy> {
        // Only a step without events can hold or release a message.
        if events.is_empty() && world.arrived().is_none() || self.has_held_message {
            let mut packets = world.packets();
            self.has_held_message = packets.any(|(_, it)| matches!(it.state, PacketState::Held(_)));
        }
        let is_forced = self.is_forced_timeout(world, events);
        let servers = healthy_servers(world).filter(|_| !self.has_held_message);
        self.current = servers.map(|servers| {
            let lasts = |it: &Healthy| {
                it.servers == servers && !is_forced && !has_bad_message(world, events, servers)
            };
            self.current.filter(lasts).unwrap_or(Healthy { servers, since: world.now() })
        });
        self.current
    }

    /// Whether the user made a timer of a server expire early in this step.
    fn is_forced_timeout(&mut self, world: &World<Cluster>, events: &Events) -> bool {
        self.timers.resize(config_of(world.config()).servers.into(), DueTimes::default());
        let Some(node) = executing_node(events) else { return false };
        let (Some(due), Some(host)) = (self.timers.get_mut(usize::from(node.0)), world.host(node))
        else {
            return false;
        };
        let before = std::mem::replace(due, DueTimes::of(host));
        let is_early = |due: Option<Micros>| due.is_some_and(|due| world.now() < due);
        if server_notes(events).any(|(_, note)| matches!(note, ServerNote::TimedOut)) {
            return is_early(before.election);
        }
        let has_other_cause = |event: &Event<Node>| {
            matches!(event, Event::Synced { .. } | Event::Started(_) | Event::Stopped(_))
                || matches!(event, Event::TimerSet { timer, .. } if is_tick(*timer))
        };
        world.arrived().is_none()
            && is_early(before.earliest)
            && !events.iter().any(has_other_cause)
    }
}

fn is_tick(timer: system_api::Timer) -> bool {
    timer.get::<UserNode>() == Timer::Tick
}

impl DueTimes {
    fn of(host: &Host<Node>) -> Self {
        let timers = || host.timers.iter().filter(|armed| !is_tick(armed.timer));
        let election = timers().find(|armed| armed.timer.get::<UserNode>() == Timer::Election);
        Self {
            earliest: timers().map(|armed| armed.due).min(),
            election: election.map(|it| it.due),
        }
    }
}

/// The longest delay of a message or an fsync in a healthy cluster.
pub(super) fn delay_max_us(config: &Config) -> u64 {
    // This runs several times in each step, so it avoids the error of parsing the default.
    if config.settings.text(HEALTHY_DELAY.key) != HEALTHY_DELAY.default {
        return config.settings.duration_us(HEALTHY_DELAY.key).expect("it has no other keyword");
    }
    let clients = config_of(config);
    if clients.workload.needs_agreement() {
        AGREEMENT_DELAY_MAX_US
    } else {
        AGREEMENT_DELAY_MAX_US.max(clients.settle.0 / 20)
    }
}

/// Whether a message among these servers and the clients was lost or late in this step.
fn has_bad_message(world: &World<Cluster>, events: &Events, servers: NodeSet) -> bool {
    let is_inside = |node| servers.contains(node) || world.config().roster.is_client(node);
    let counts = |id: PacketId| is_inside(id.from()) && is_inside(id.to());
    let is_late = |(id, sent): (PacketId, Micros)| {
        delay_max_us(world.config()) < world.now().0 - sent.0 && counts(id)
    };
    world.arrival().is_some_and(is_late)
        || events.iter().any(|it| matches!(it, Event::Lost { packet, .. } if counts(*packet)))
}

/// The servers that owe progress now, if any do.
fn healthy_servers(world: &World<Cluster>) -> Option<NodeSet> {
    let (config, faults) = (world.config(), world.active_faults());
    if !is_quick_and_reliable(world) {
        return None;
    }
    let is_fit = |host: &Host<Node>| {
        let is_quick = |sync: sim::PendingSync| sync.due.0 - sync.began.0 <= delay_max_us(config);
        host.is_up()
            && !host.paused
            && (host.clocks.drift_ppm, host.clocks.skew_us) == (0, 0)
            && host.syncing.is_none_or(is_quick)
    };
    let fit: NodeSet = world.hosts().filter(|(_, host)| is_fit(host)).map(|(id, _)| id).collect();
    let servers: NodeSet = (0..config_of(config).servers).map(NodeId).collect();
    if fit.count() == world.node_count() as u64 && !faults.has_link_faults() {
        return Some(servers);
    }
    if Progress::of(config) != Progress::Majority {
        return None;
    }
    let reaches = |from: NodeId, to: NodeId| from == to || !faults.blocks(from, to, world.now());
    let is_silent = |node| world.host(node).is_none_or(|host| !host.is_up() || host.paused);
    let side_of = |server| fit.iter().filter(|other| reaches(server, *other)).collect::<NodeSet>();
    let is_closed = |side: NodeSet| {
        let is_apart = |other| is_silent(other) || side.iter().all(|it| !reaches(other, it));
        side.iter().all(|one| side.iter().all(|other| reaches(one, other)))
            && config.roster.clients().all(|client| side.contains(client))
            && servers.without(side).iter().all(is_apart)
    };
    let has_majority =
        |side: &NodeSet| majority(servers.count()) <= side.intersection(servers).count();
    let side = servers.iter().map(side_of).filter(has_majority).find(|side| is_closed(*side))?;
    Some(side.intersection(servers))
}

/// The longest time that a delay usually takes.
pub(super) const fn usual_max_us(delay: Delay) -> u64 {
    match delay {
        Delay::Constant { us } => us,
        Delay::Uniform { max_us, .. } => max_us,
        Delay::Exponential { min_us, mean_us } => min_us + mean_us,
    }
}

/// Whether the only faults of the network and the disks are links that are cut.
fn is_quick_and_reliable(world: &World<Cluster>) -> bool {
    let is_quick = |delay: Delay| usual_max_us(delay) <= delay_max_us(world.config());
    let ActiveFaults {
        partition: _,
        bridge: _,
        ring: _,
        isolated: _,
        cuts: _,
        flaps,
        clogs,
        selective_losses,
        duplication,
        slow_nodes,
        slow_cpus,
        delays,
        slow_disks,
        disk_stalls,
        is_clock_stopped,
        is_whiteboard: _,
    } = world.active_faults();
    let setup = world.setup();
    setup.network.loss_permille == 0
        && [setup.network.delay, setup.fsync].into_iter().all(is_quick)
        && delays.values().chain(slow_disks.values()).copied().all(is_quick)
        && (flaps.is_empty() && clogs.is_empty() && selective_losses.is_empty())
        && (slow_nodes.is_empty() && slow_cpus.is_empty() && disk_stalls.is_empty())
        && duplication.is_none()
        && !is_clock_stopped
}
