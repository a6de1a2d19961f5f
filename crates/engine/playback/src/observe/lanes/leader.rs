//! Reads the lane of the leader, by one definition for all systems.
//!
//! A server leads while it has the role of leader, runs, is in contact with a quorum of its current
//! voters that has not given up on it, and commits what it proposes. Most steps cannot change that,
//! so it is evaluated only after those that can.

use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet};
use sim::{Event, LossReason, World};
use system_api::{Cluster, LeaderElection, Node, Role, Status, can_deliver, round_trip_us};
use view_model::{LaneValue, MarkKind};

use super::STALL_US_MAX;

/// Follows the leadership and the commits of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct LeaderReader {
    /// The number of entries that some server knew to be committed. None if servers have no log.
    pub(crate) committed: Option<u64>,
    /// The nodes that may have changed since `committed` was last updated.
    changed: NodeSet,
    /// The status of each node after its last note.
    statuses: Rc<Vec<Option<Status>>>,
    highest_epoch: u64,
    /// How many epochs were begun, whether or not they got a leader.
    pub(crate) elections: u32,
    /// The epoch and the id of the latest leader.
    last: Option<(u64, NodeId)>,
    /// Whether the last leader has a quorum behind it.
    has_quorum: bool,
    /// Whether it also commits.
    commits: bool,
    /// The other servers that have the role of leader, in no later epoch.
    stale: NodeSet,
    /// When contact may next change by the passage of time alone.
    reevaluate_at: Option<Micros>,
    /// The nodes in a long fsync. While there is one, any write may change contact.
    slow_disks: NodeSet,
    /// Whether the last leader needs no quorum, so that any note may change whether it serves.
    is_appointed: bool,
    /// The leaders that need no quorum. Any of their steps may change whether they accept writes.
    appointed: NodeSet,
    /// Set while a leader has proposed something that is not committed.
    backlog: Option<Backlog>,
    /// The nodes whose latest messages to the last leader were all lost, and since when.
    lossy_peers: Vec<(NodeId, Micros)>,
    /// Those of them for which that has lasted an election timeout.
    timed_out_peers: NodeSet,
}

/// The wait for the next commit. It outlasts a leader, so a series of leaders that commit nothing is
/// one outage.
#[derive(Clone, Copy, Debug)]
struct Backlog {
    /// The most entries that any server knew to be committed when it began.
    committed: Option<u64>,
    /// The latest leader, and how many it knew of.
    of_leader: (NodeId, Option<u64>),
    /// When it will have lasted too long.
    deadline: Micros,
}

impl LeaderReader {
    /// Whether there has been a leader.
    pub(super) const fn has_had_leader(&self) -> bool {
        self.last.is_some()
    }

    /// The value of the leader's lane.
    pub(super) const fn value(&self) -> LaneValue {
        let (Some((epoch, node)), true) = (self.last, self.has_quorum) else {
            return LaneValue::Nobody;
        };
        // The epoch of an appointed leader is not its own, and may change while it serves.
        let epoch = if self.is_appointed { 0 } else { epoch };
        if self.commits {
            LaneValue::Leader { node, epoch }
        } else {
            LaneValue::Stuck { node, epoch }
        }
    }

    /// The deposed leaders that have not noticed it.
    pub(super) const fn stale(&self) -> NodeSet {
        self.stale
    }

    /// Reads the last step, which `node` took unless it was a fault. `mark` is its mark on the
    /// timeline. Returns whether the lanes may have changed.
    pub(super) fn observe(
        &mut self,
        world: &World<Cluster>,
        node: Option<NodeId>,
        events: &[Event<Node>],
        mark: Option<MarkKind>,
    ) -> bool {
        self.count_commits(world, node, events);
        if world.config().election().is_none() {
            return false;
        }
        let may_change = self.may_change(world, events, mark)
            || node.is_some_and(|node| self.appointed.contains(node));
        if may_change {
            self.reevaluate(world);
        }
        let has_committed = self.backlog.take_if(|it| it.committed != self.committed).is_some();
        if may_change || has_committed || node.is_some_and(|node| self.is_latest_leader(node)) {
            self.track_backlog(world);
        }
        let commits = self.backlog.is_none_or(|it| world.now() < it.deadline);
        std::mem::replace(&mut self.commits, commits) != commits || may_change
    }

    fn count_commits(
        &mut self,
        world: &World<Cluster>,
        node: Option<NodeId>,
        events: &[Event<Node>],
    ) {
        match node {
            Some(node) => _ = self.changed.insert(node),
            None => self.changed = world.hosts().map(|(node, _)| node).collect(),
        }
        if events.iter().any(|event| matches!(event, Event::Note { .. })) {
            for node in std::mem::take(&mut self.changed).iter() {
                self.committed = self.committed.max(committed_at(world, node));
            }
        }
    }

    /// Whether the last step may have changed who has a quorum behind it.
    fn may_change(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        mark: Option<MarkKind>,
    ) -> bool {
        let mut may_change = self.reevaluate_at.is_some_and(|at| at <= world.now())
            || matches!(
                mark,
                Some(MarkKind::Violation | MarkKind::Role | MarkKind::Fault | MarkKind::Healed)
            );
        let mut noted = None;
        for event in events {
            match event {
                Event::Note { node, .. } => noted = Some(*node),
                Event::Started(_) | Event::Stopped(_) => may_change = true,
                Event::Wrote { node, .. } | Event::Synced { node, .. } => {
                    may_change |= !self.slow_disks.is_empty() || long_sync(world, *node).is_some();
                }
                Event::Lost { packet, reason: LossReason::Random }
                    if self.is_latest_leader(packet.to()) =>
                {
                    may_change |= self.record_loss(packet.from(), world.now(), timeout(world));
                }
                Event::Lost { .. }
                | Event::Sent(_)
                | Event::Output { .. }
                | Event::TimerSet { .. }
                | Event::TimerCancelled { .. } => {}
            }
        }
        if !self.lossy_peers.is_empty()
            && let Some(id) = world.arrived().filter(|id| self.is_latest_leader(id.to()))
        {
            self.lossy_peers.retain(|(node, _)| *node != id.from());
            may_change |= self.timed_out_peers.contains(id.from());
            self.timed_out_peers.remove(id.from());
        }
        if let Some(node) = noted {
            may_change |=
                self.update(node, world.config().system.status(world, node)) || self.is_appointed;
        }
        may_change
    }

    fn is_latest_leader(&self, node: NodeId) -> bool {
        self.last.is_some_and(|(_, last)| last == node)
    }

    /// Records a lost message to the leader. Returns whether its sender has just timed out.
    fn record_loss(&mut self, from: NodeId, now: Micros, timeout_us: u64) -> bool {
        let Some((_, since)) = self.lossy_peers.iter().find(|(node, _)| *node == from) else {
            self.lossy_peers.push((from, now));
            return false;
        };
        timeout_us <= now.0 - since.0 && self.timed_out_peers.insert(from)
    }

    /// Records the status of a node. Returns whether it has changed.
    fn update(&mut self, node: NodeId, status: Status) -> bool {
        let index = usize::from(node.0);
        if self.statuses.get(index) == Some(&Some(status)) {
            return false;
        }
        let statuses = Rc::make_mut(&mut self.statuses);
        statuses.resize(statuses.len().max(index + 1), None);
        statuses[index] = Some(status);
        if self.highest_epoch < epoch(&status) {
            self.highest_epoch = epoch(&status);
            self.elections += 1;
        }
        true
    }

    fn reevaluate(&mut self, world: &World<Cluster>) {
        let faults = world.active_faults();
        let nodes = world.hosts().map(|(node, _)| node);
        self.slow_disks = nodes.filter(|node| long_sync(world, *node).is_some()).collect();
        self.reevaluate_at = next_change(world, self.slow_disks);
        if world.setup().network.loss_permille == 0 && faults.selective_losses.is_empty() {
            self.clear_losses();
        }
        let mut appointed = NodeSet::default();
        let leaders = world.config().roster.servers().filter_map(|node| {
            let status = world.config().system.status(world, node);
            if status.role == Role::Leader && status.voters.is_empty() {
                appointed.insert(node);
            }
            let timed_out =
                if self.is_latest_leader(node) { self.timed_out_peers } else { NodeSet::default() };
            let leads = status.role == Role::Leader
                && world.config().election().is_some_and(|it| it.accepts_writes(world, node))
                && has_quorum(world, node, &status, timed_out);
            leads.then_some(((epoch(&status), node), status.voters.is_empty()))
        });
        let leader = leaders.max();
        self.appointed = appointed;
        self.has_quorum = leader.is_some();
        if let Some((leader, is_appointed)) = leader {
            let is_same =
                self.last == Some(leader) || is_appointed && self.is_latest_leader(leader.1);
            if !is_same {
                self.clear_losses();
            }
            self.is_appointed = is_appointed;
            self.last = Some(leader);
        }
        self.stale =
            world.config().roster.servers().filter(|it| self.is_stale(world, *it)).collect();
    }

    fn is_stale(&self, world: &World<Cluster>, node: NodeId) -> bool {
        let Some((latest, leader)) = self.last else { return false };
        let status = world.config().system.status(world, node);
        // Appointed leaders share an epoch, as do two that violate Election Safety.
        let is_behind = epoch(&status) < latest || epoch(&status) == latest && self.has_quorum;
        status.role == Role::Leader && node != leader && is_behind
    }

    /// Begins, continues or ends the wait for a commit.
    fn track_backlog(&mut self, world: &World<Cluster>) {
        let Some((_, leader)) = self.last.filter(|_| self.has_quorum) else { return };
        let log = world.config().system.spec().log.zip(world.process(leader));
        let has_uncommitted = log.is_some_and(|(log, process)| log.has_uncommitted(process));
        self.backlog = has_uncommitted.then(|| {
            let known = committed_at(world, leader);
            let waiting =
                self.backlog.filter(|it| it.of_leader.0 != leader || it.of_leader.1 == known);
            let new = || Micros(world.now().0.saturating_add(commit_limit_us(world)));
            let deadline = waiting.map_or_else(new, |it| it.deadline);
            Backlog { committed: self.committed, of_leader: (leader, known), deadline }
        });
    }

    fn clear_losses(&mut self) {
        self.lossy_peers.clear();
        self.timed_out_peers = NodeSet::default();
    }
}

/// How many entries a node knows to be committed. None if it is down or has no log.
fn committed_at(world: &World<Cluster>, node: NodeId) -> Option<u64> {
    world.config().system.spec().log?.committed(world.process(node)?)
}

fn epoch(status: &Status) -> u64 {
    status.epoch.map_or(0, |epoch| epoch.number)
}

fn timeout(world: &World<Cluster>) -> u64 {
    world.config().system.peer_timeout(world.config()).map_or(u64::MAX, |timeout| timeout.0)
}

/// How long a commit may take: an election timeout, or a second if that is longer.
fn commit_limit_us(world: &World<Cluster>) -> u64 {
    timeout(world).max(STALL_US_MAX)
}

/// Whether a server in the role of leader runs and has a quorum behind it. One that needs no quorum
/// must be in contact with some node, and must not wait for its own disk.
fn has_quorum(world: &World<Cluster>, leader: NodeId, status: &Status, timed_out: NodeSet) -> bool {
    let others = || world.hosts().map(|(node, _)| node).filter(|node| *node != leader);
    let reached: NodeSet = others()
        .filter(|node| is_responsive(world, *node) && can_deliver(world, leader, *node))
        .filter(|node| round_trip_us(world, leader, *node) <= commit_limit_us(world))
        .collect();
    let senders: NodeSet = others()
        .filter(|node| !timed_out.contains(*node) && can_deliver(world, *node, leader))
        .collect();
    let contacts = reached.intersection(senders);
    if !is_running(world, leader) {
        return false;
    }
    if status.voters.is_empty() {
        let waits_for_disk = holds_messages(world, leader) && long_sync(world, leader).is_some();
        return !waits_for_disk && !contacts.is_empty();
    }
    let voters = status.voters.union(status.joint_voters);
    let follows = |node: &NodeId| {
        let peer = world.config().system.status(world, *node);
        peer.role != Role::Candidate && epoch(&peer) <= epoch(status)
    };
    let followers: NodeSet = reached.intersection(voters).iter().filter(follows).collect();
    status.is_quorum(followers.intersection(senders).iter().chain([leader]).collect())
        || world.config().election().is_some_and(LeaderElection::followers_commit)
            && !senders.is_empty()
            && status.is_quorum(followers)
}

/// Whether a node is up, and neither paused nor blocked by a long fsync.
fn is_running(world: &World<Cluster>, node: NodeId) -> bool {
    world.host(node).is_some_and(|host| {
        let is_stalled = long_sync(world, node).is_some()
            && (world.active_faults().disk_stalls.contains(node)
                || world.config().election().is_some_and(LeaderElection::blocks_on_fsync));
        host.is_up() && !host.paused && !is_stalled
    })
}

/// Whether a node runs, and its messages have not waited too long for its disk.
fn is_responsive(world: &World<Cluster>, node: NodeId) -> bool {
    let is_overdue = long_sync(world, node).is_some_and(|at| at <= world.now());
    is_running(world, node) && !(is_overdue && holds_messages(world, node))
}

fn holds_messages(world: &World<Cluster>, node: NodeId) -> bool {
    world.host(node).is_some_and(|host| 0 < host.pending_send_count())
}

/// When the current fsync of a node becomes overdue, if it takes that long: after an election
/// timeout, or a second if that is shorter.
fn long_sync(world: &World<Cluster>, node: NodeId) -> Option<Micros> {
    let sync = world.host(node)?.syncing?;
    Some(Micros(sync.began.0 + timeout(world).min(STALL_US_MAX))).filter(|at| *at <= sync.due)
}

/// When a flapping link next switches, or an fsync becomes overdue.
fn next_change(world: &World<Cluster>, slow_disks: NodeSet) -> Option<Micros> {
    let (faults, now) = (world.active_faults(), world.now());
    let switches = faults.flaps.iter().map(|(_, flap, since)| {
        let period = flap.off.0 + flap.on.0;
        let into = (now.0 - since.0) % period;
        Micros(now.0 - into + if into < flap.off.0 { flap.off.0 } else { period })
    });
    let overdue = slow_disks.iter().filter_map(|node| long_sync(world, node));
    switches.chain(overdue).filter(|at| now < *at).min()
}
