//! Why a cluster cannot make progress, from its state and its faults alone.

use protocol::{NodeId, NodeSet};
use scene::Order;
use sim::delay::Delay;
use sim::{Fault, System, World};
use view_model::format_duration;

use super::roles::{leaders, with_role};
use crate::{Cluster, Role};

/// A quorum that a system needs, with the terms that a diagnosis uses for it.
#[derive(Clone, Copy, Debug)]
pub struct Quorum {
    /// The voters.
    pub voters: NodeSet,
    /// How many of them are needed.
    pub size: u64,
    /// The nodes that may collect their votes.
    pub collectors: NodeSet,
    /// The voters in a sentence: `servers`.
    pub noun: &'static str,
    /// Their replies at the start of a sentence: `Votes`.
    pub votes: &'static str,
    /// The name of [`Description::peer_timeout`](super::Description::peer_timeout).
    pub timeout: &'static str,
}

/// The diagnosis of a system whose servers elect a leader among themselves.
pub fn diagnose_election(world: &World<Cluster>, timeout: &'static str) -> Option<String> {
    let system = world.config().system;
    // With flexible quorums, a leader needs fewer servers than an election.
    let is_followed = |leader: NodeId| {
        let status = system.status(world, leader);
        is_running(world, leader) && status.is_quorum(contacts(world, leader))
    };
    if leaders(world).iter().any(is_followed) {
        return None;
    }
    let mut quorums = system.effective_quorums(world).into_iter();
    quorums.find_map(|(voters, size)| {
        // Observers and learners run too, but do not count.
        let has_others = world.config().roster.servers().any(|server| !voters.contains(server));
        let noun = if has_others { "voters" } else { "servers" };
        Quorum { timeout, ..Quorum::new(noun, (voters, size)) }.diagnose(world)
    })
}

impl Quorum {
    /// Voters that collect each other's votes, given with the size of their quorum.
    pub const fn new(noun: &'static str, (voters, size): (NodeSet, u64)) -> Self {
        Self { voters, size, collectors: voters, noun, votes: "Votes", timeout: "election timeout" }
    }

    /// Why it cannot be formed at all, or not in time.
    pub fn diagnose(&self, world: &World<Cluster>) -> Option<String> {
        self.shortfall(world)
            .map(|reason| format!("No quorum: {reason}"))
            .or_else(|| self.delay(world))
    }

    /// Why it cannot be formed at all, as the second half of a sentence.
    pub fn shortfall(&self, world: &World<Cluster>) -> Option<String> {
        let Self { voters, size, noun, .. } = *self;
        let total = voters.count();
        let up: NodeSet = voters.iter().filter(|node| is_up(world, *node)).collect();
        let running: NodeSet = up.iter().filter(|node| is_running(world, *node)).collect();
        if let Some(only) = voters.first().filter(|_| total == 1 && running.is_empty()) {
            let state = if up.is_empty() { "down" } else { "paused" };
            return Some(format!("{}, the only voter, is {state}", world.display_name(only)));
        }
        for (count, state) in [(up.count(), "up"), (running.count(), "up and not paused")] {
            if count < size {
                let verb = if count == 1 { "is" } else { "are" };
                return Some(format!("{count} of {total} {noun} {verb} {state}"));
            }
        }
        let collectors = || self.collectors.iter().filter(|node| is_running(world, *node));
        let reach = collectors().map(|node| contacts(world, node).intersection(voters).count());
        (reach.max()? < size).then(|| {
            if world.active_faults().partition.is_empty() || self.collectors != voters {
                format!("fewer than {size} of {total} {noun} can be reached")
            } else if running == voters {
                format!("no side of the partition has {size} of {total} {noun}")
            } else {
                format!("no side of the partition has {size} of {total} {noun} running")
            }
        })
    }

    /// During an election, the mean delay that keeps the votes from arriving before the timeout.
    fn delay(&self, world: &World<Cluster>) -> Option<String> {
        with_role(world, |role| role == Role::Candidate).next()?;
        if !leaders(world).is_empty() {
            return None;
        }
        let (faults, setup, config) = (world.active_faults(), world.setup(), world.config());
        let limit_us = config.system.peer_timeout(config)?.0;
        let for_quorum = |delay_us: &dyn Fn(NodeId) -> u64| {
            let running = self.voters.iter().filter(|node| is_running(world, *node));
            let mut total: Vec<u64> = running.map(delay_us).collect();
            total.order_by(Ord::cmp);
            total.get(usize::try_from(self.size).ok()?.checked_sub(1)?).copied()
        };
        let fsync_us = for_quorum(&|node| {
            mean_us(
                *faults
                    .disk_stalls
                    .get(node)
                    .or(faults.slow_disks.get(node))
                    .unwrap_or(&setup.fsync),
            )
        })?;
        let collectors = self.collectors.iter().filter(|node| is_running(world, *node));
        let trip_us =
            collectors.filter_map(|a| for_quorum(&|b| round_trip_us(world, a, b))).min()?;
        let Self { votes, timeout, .. } = self;
        if limit_us < fsync_us {
            let fsync = format_duration(fsync_us);
            Some(format!("{votes} wait {fsync} for fsync, longer than the {timeout}"))
        } else {
            let trip = (limit_us < trip_us).then(|| format_duration(trip_us))?;
            Some(format!("A round trip takes {trip}, longer than the {timeout}"))
        }
    }
}

/// Why a node cannot serve any of `users`: `down`, `paused` or `unreachable`.
pub fn outage(world: &World<Cluster>, node: NodeId, users: NodeSet) -> Option<&'static str> {
    if !is_up(world, node) {
        Some("down")
    } else if !is_running(world, node) {
        Some("paused")
    } else {
        let is_cut_off = users.iter().all(|user| !is_connected(world, node, user));
        (is_cut_off && !users.is_empty()).then_some("unreachable")
    }
}

/// A node that is about to start counts as up.
fn is_up(world: &World<Cluster>, node: NodeId) -> bool {
    world.host(node).is_some_and(|host| host.is_up() || host.boots == 0)
}

pub(super) fn is_running(world: &World<Cluster>, node: NodeId) -> bool {
    is_up(world, node) && world.host(node).is_some_and(|host| !host.paused)
}

/// The running nodes that exchange messages with this one, including itself.
pub(super) fn contacts(world: &World<Cluster>, node: NodeId) -> NodeSet {
    let running = world.hosts().map(|(other, _)| other).filter(|other| is_running(world, *other));
    running.filter(|other| *other == node || is_connected(world, node, *other)).collect()
}

/// The mean round-trip time between two nodes, in microseconds.
pub fn round_trip_us<S: System>(world: &World<S>, a: NodeId, b: NodeId) -> u64 {
    let faults = world.active_faults();
    let delay = faults.delay(a, b).unwrap_or(world.setup().network.delay);
    if a == b { 0 } else { 2 * mean_us(delay.scaled(faults.slowdown(a, b))) }
}

const fn mean_us(delay: Delay) -> u64 {
    match delay {
        Delay::Constant { us } => us,
        Delay::Uniform { min_us, max_us } => min_us.midpoint(max_us),
        Delay::Exponential { min_us, mean_us } => min_us + mean_us,
    }
}

/// Whether messages can pass in both directions.
fn is_connected(world: &World<Cluster>, one: NodeId, other: NodeId) -> bool {
    can_deliver(world, one, other) && can_deliver(world, other, one)
}

/// Whether no fault blocks or clogs the link in this direction.
pub fn can_deliver(world: &World<Cluster>, from: NodeId, to: NodeId) -> bool {
    let faults = world.active_faults();
    world.setup().network.loss_permille < Fault::LOSS_PERMILLE_MAX
        && !faults.blocks(from, to, world.now())
        && !faults.clogs(from, to)
}
