//! Who leads, by one definition for all systems.
//!
//! A server leads while it has the role of leader, runs, and is in contact with a quorum of its
//! current voters that has not given up on it. Most steps cannot change that, so it is evaluated
//! only after those that can.

use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet};
use sim::{Event, Fault, Loss, World};

use super::Leadership;
use super::alerts::NO_LEADER_US_MAX;
use crate::contract::MarkKind;
use crate::status::{Role, Status};
use crate::system_view::SystemView;

/// The leadership of a run so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Leaders {
    /// The status of each node after its last note.
    statuses: Rc<Vec<Option<Status>>>,
    highest_epoch: u64,
    elections: u32,
    /// Who has led last, and in which epoch.
    last: Option<(u64, NodeId)>,
    count: u32,
    leads: bool,
    /// Since when somebody leads, or since when nobody does.
    since: Micros,
    /// The time without a leader before `since`.
    without_us: u64,
    first_elected: Option<Micros>,
    /// How many finished outages were long enough for an alert.
    long_outages: u32,
    /// When contact may next change by the passage of time alone.
    review_at: Option<Micros>,
    /// Whether some disk is slow, so that any write may change contact.
    has_slow_disk: bool,
    /// The nodes whose latest messages to the last leader were all lost, and since when.
    losing: Vec<(NodeId, Micros)>,
    /// Those of them for which that has lasted an election timeout.
    unheard: NodeSet,
}

impl Leaders {
    /// Follows the last step. `mark` is its mark on the timeline.
    pub(super) fn take_in<S: SystemView>(
        &mut self,
        world: &World<S>,
        events: &[Event<S::Node>],
        mark: Option<MarkKind>,
    ) {
        let mut may_change = self.review_at.is_some_and(|at| at <= world.now())
            || matches!(
                mark,
                Some(MarkKind::Violation | MarkKind::Role | MarkKind::Fault | MarkKind::Healed)
            );
        let mut noted = None;
        for event in events {
            match event {
                Event::Note { node, .. } => noted = Some(*node),
                Event::Started(_) | Event::Stopped(_) => may_change = true,
                Event::Wrote { .. } | Event::Synced { .. } => may_change |= self.has_slow_disk,
                Event::Lost { packet, why: Loss::Chance } if self.was_last(packet.to()) => {
                    may_change |= self.lose(packet.from(), world.now(), timeout(world));
                }
                Event::Lost { .. }
                | Event::Sent(_)
                | Event::Output { .. }
                | Event::TimerSet { .. }
                | Event::TimerCancelled { .. } => {}
            }
        }
        if !self.losing.is_empty()
            && let Some(id) = world.arrived().filter(|id| self.was_last(id.to()))
        {
            self.losing.retain(|(node, _)| *node != id.from());
            may_change |= self.unheard.contains(id.from());
            self.unheard.remove(id.from());
        }
        if let Some(node) = noted {
            may_change |= self.update(node, S::status(world, node));
        }
        if may_change {
            self.review(world);
        }
    }

    fn was_last(&self, node: NodeId) -> bool {
        self.last.is_some_and(|(_, last)| last == node)
    }

    /// Records a lost message to the leader. Returns whether its sender has just become unheard.
    fn lose(&mut self, from: NodeId, now: Micros, timeout_us: u64) -> bool {
        let Some((_, since)) = self.losing.iter().find(|(node, _)| *node == from) else {
            self.losing.push((from, now));
            return false;
        };
        timeout_us <= now.0 - since.0 && self.unheard.insert(from)
    }

    /// Records the status of a node. Returns whether it has changed.
    fn update(&mut self, node: NodeId, status: Status) -> bool {
        let place = usize::from(node.0);
        if self.statuses.get(place) == Some(&Some(status)) {
            return false;
        }
        let statuses = Rc::make_mut(&mut self.statuses);
        statuses.resize(statuses.len().max(place + 1), None);
        statuses[place] = Some(status);
        if self.highest_epoch < epoch(&status) {
            self.highest_epoch = epoch(&status);
            self.elections += 1;
        }
        true
    }

    fn review<S: SystemView>(&mut self, world: &World<S>) {
        let faults = world.active_faults();
        self.has_slow_disk = !faults.stalls.is_empty() || !faults.disks.is_empty();
        self.review_at = next_change(world);
        if world.setup().network.loss_permille == 0 && faults.losses.is_empty() {
            self.forget_losses();
        }
        let leaders = S::roster(world.config()).servers().filter_map(|node| {
            let status = S::status(world, node);
            let unheard = if self.was_last(node) { self.unheard } else { NodeSet::default() };
            let leads = status.role == Role::Leader && is_followed(world, node, &status, unheard);
            leads.then_some((epoch(&status), node))
        });
        self.lead(leaders.max(), world.now());
    }

    fn forget_losses(&mut self) {
        self.losing.clear();
        self.unheard = NodeSet::default();
    }

    /// Takes note of who leads now, with the epoch.
    fn lead(&mut self, leader: Option<(u64, NodeId)>, now: Micros) {
        if leader.is_some() && leader != self.last {
            self.count += 1;
            self.last = leader;
            self.first_elected.get_or_insert(now);
            self.forget_losses();
        }
        if leader.is_some() != self.leads {
            self.long_outages += u32::from(NO_LEADER_US_MAX < self.outage_us(now));
            self.without_us += self.outage_us(now);
            (self.leads, self.since) = (leader.is_some(), now);
        }
    }

    /// Whether somebody leads.
    pub(super) const fn leads(&self) -> bool {
        self.leads
    }

    /// How often another leader followed the first one.
    pub(super) const fn changes(&self) -> u32 {
        self.count.saturating_sub(1)
    }

    /// How long nobody has led by this time; zero while somebody does.
    pub(super) const fn outage_us(&self, now: Micros) -> u64 {
        if self.leads { 0 } else { now.0.saturating_sub(self.since.0) }
    }

    /// How many finished outages were long enough for an alert.
    pub(super) const fn long_outages(&self) -> u32 {
        self.long_outages
    }

    /// The totals at this time.
    pub(super) fn totals(&self, now: Micros) -> Leadership {
        let without_us = self.without_us + self.outage_us(now);
        Leadership {
            changes: self.changes(),
            elections: self.elections,
            without_us,
            downtime_us: self.first_elected.map_or(0, |first| without_us - first.0),
        }
    }
}

fn epoch(status: &Status) -> u64 {
    status.epoch.map_or(0, |epoch| epoch.number)
}

fn timeout<S: SystemView>(world: &World<S>) -> u64 {
    S::election_timeout(world.config()).map_or(u64::MAX, |timeout| timeout.0)
}

/// Whether a server in the role of leader runs and has a quorum behind it. One that needs no quorum
/// must be in contact with some node.
fn is_followed<S: SystemView>(
    world: &World<S>,
    leader: NodeId,
    status: &Status,
    unheard: NodeSet,
) -> bool {
    let others = world.hosts().map(|(node, _)| node).filter(|node| *node != leader);
    let mut contacts = others.filter(|node| {
        !unheard.contains(*node) && answers(world, *node) && is_connected(world, leader, *node)
    });
    if status.voters.is_empty() {
        return runs(world, leader) && contacts.next().is_some();
    }
    let voters = status.voters.union(status.joint_voters);
    let followers = contacts.filter(|node| voters.contains(*node)).filter(|node| {
        let own = S::status(world, *node);
        own.role != Role::Candidate && epoch(&own) <= epoch(status)
    });
    runs(world, leader) && status.is_quorum(followers.chain([leader]).collect())
}

/// Whether a node is up, and neither paused nor in a stall that outlasts the election timeout.
fn runs<S: SystemView>(world: &World<S>, node: NodeId) -> bool {
    world.host(node).is_some_and(|host| {
        let is_stalled = world.active_faults().stalls.contains(node)
            && host.syncing.is_some_and(|sync| timeout(world) < sync.due.0 - sync.began.0);
        host.is_up() && !host.paused && !is_stalled
    })
}

/// Whether a node runs, and its messages have not waited an election timeout for its disk.
fn answers<S: SystemView>(world: &World<S>, node: NodeId) -> bool {
    let holds_messages = world.host(node).is_some_and(|host| 0 < host.held_sends());
    let is_overdue = sync_overdue_at(world, node).is_some_and(|at| at <= world.now());
    runs(world, node) && !(holds_messages && is_overdue)
}

/// When the fsync of a slow disk will have lasted an election timeout, if it takes that long.
fn sync_overdue_at<S: SystemView>(world: &World<S>, node: NodeId) -> Option<Micros> {
    let sync = world.host(node)?.syncing.filter(|_| world.active_faults().disks.contains(node))?;
    Some(Micros(sync.began.0.saturating_add(timeout(world)))).filter(|at| *at < sync.due)
}

/// Whether messages can pass in both directions.
pub(crate) fn is_connected<S: SystemView>(world: &World<S>, one: NodeId, other: NodeId) -> bool {
    let (faults, now) = (world.active_faults(), world.now());
    let passes = |from, to| !faults.blocks(from, to, now) && !faults.clogs(from, to);
    world.setup().network.loss_permille < Fault::LOSS_PERMILLE_MAX
        && passes(one, other)
        && passes(other, one)
}

/// When a flapping link next switches, or an fsync becomes overdue.
fn next_change<S: SystemView>(world: &World<S>) -> Option<Micros> {
    let (faults, now) = (world.active_faults(), world.now());
    let switches = faults.flaps.iter().map(|(_, rhythm, since)| {
        let period = rhythm.off.0 + rhythm.on.0;
        let into = (now.0 - since.0) % period;
        Micros(now.0 - into + if into < rhythm.off.0 { rhythm.off.0 } else { period })
    });
    let overdue = faults.disks.keys().filter_map(|node| sync_overdue_at(world, node));
    switches.chain(overdue).filter(|at| now < *at).min()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nobody_leads_before_the_first_leader_and_between_two() {
        let mut leaders = Leaders::default();
        leaders.lead(None, Micros(0));
        leaders.lead(Some((1, NodeId(0))), Micros(100));
        leaders.lead(Some((1, NodeId(0))), Micros(150));
        leaders.lead(None, Micros(200));
        let totals = |it: Leadership| (it.changes, it.without_us, it.downtime_us);
        assert_eq!(totals(leaders.totals(Micros(230))), (0, 130, 30));
        leaders.lead(Some((2, NodeId(1))), Micros(300));
        assert_eq!(totals(leaders.totals(Micros(900))), (1, 200, 100));
    }
}
