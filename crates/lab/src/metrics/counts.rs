//! The counters of a run.
//!
//! Invariant: the size of [`Counts`] does not grow with the run, because each checkpoint holds one.

use protocol::{Micros, NodeId, NodeSet};
use sim::{Event, World};
use verify::Run;

use super::{Leadership, Metrics, RequestEvent, Requests, Times};
use crate::contract::MarkKind;
use crate::status::{Role, Status};
use crate::system_view::SystemView;

/// The counters of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Counts {
    /// By kind, in the order of [`sim::System::kinds`].
    sent: Vec<u32>,
    lost: u32,
    disk_writes: u32,
    requests: Requests,
    /// The requests that wait for an answer: the client, its number, and when it asked first.
    open: Vec<(NodeId, u64, Micros)>,
    /// How long answers took.
    pub(super) waits: Times,
    /// How long disks took to make writes durable.
    pub(super) fsyncs: Times,
    /// How long messages took from a server to another and back.
    pub(super) round_trips: Times,
    /// How long the last message between two servers took, by sender and receiver.
    travels: Vec<Option<u32>>,
    /// The number of entries that some server knew to be committed. None if servers have no log.
    pub(super) committed: Option<u64>,
    /// Who has led last, and in which epoch.
    leader: Option<(u64, NodeId)>,
    leaders: u32,
    /// The voters of that leader. A membership change can give it a majority, or take it away.
    voters: [NodeSet; 2],
    /// Since when somebody leads, or since when nobody does.
    since: Micros,
    leads: bool,
    without_us: u64,
    /// The system's own counters.
    totals: Vec<u64>,
}

impl Counts {
    /// Counts the events of the last step. `mark` is its mark on the timeline.
    pub(crate) fn take_in<S: SystemView>(
        &mut self,
        run: &Run<S>,
        events: &[Event<S::Node>],
        mark: Option<MarkKind>,
    ) {
        let world = run.world();
        let mut may_lead = matches!(
            mark,
            Some(MarkKind::Violation | MarkKind::Role | MarkKind::Fault | MarkKind::Healed)
        );
        let mut has_said = false;
        for event in events {
            match event {
                Event::Sent(id) => {
                    let kind = world.packet(*id).map(|packet| S::kind(&packet.message));
                    self.send(S::kinds(world.config()), kind);
                }
                Event::Lost { .. } => self.lost += 1,
                Event::Synced { began, .. } => {
                    self.disk_writes += 1;
                    self.fsyncs.add(world.now().0 - began.0);
                }
                Event::Output { node, output } => {
                    if let Some((number, request)) = S::request(output) {
                        self.request((*node, number), request, world.now());
                    }
                }
                Event::Started(_) => may_lead = true,
                Event::Stopped(node) => {
                    self.open.retain(|(client, ..)| client != node);
                    may_lead = true;
                }
                Event::Wrote { .. } | Event::TimerSet { .. } | Event::TimerCancelled { .. } => {}
                Event::Note { .. } => has_said = true,
            }
        }
        self.arrive(world);
        self.totals.resize(S::counters(world.config()).len(), 0);
        S::count(world, run.seen(), events, &mut self.totals);
        if has_said {
            self.committed = self.committed.max(S::committed(world));
            if let Some((_, node)) = self.leader {
                let status = S::status(world, node);
                let voters = [status.voters, status.joint_voters];
                may_lead |= std::mem::replace(&mut self.voters, voters) != voters;
            }
        }
        if may_lead && S::has_leader(world.config()) {
            self.lead(leader(world), world.now());
        }
    }

    fn send(&mut self, kinds: &[&'static str], kind: Option<&'static str>) {
        self.sent.resize(kinds.len(), 0);
        let place = kinds.iter().position(|known| Some(*known) == kind);
        place.into_iter().for_each(|place| self.sent[place] += 1);
    }

    fn request(&mut self, which: (NodeId, u64), event: RequestEvent, now: Micros) {
        if event == RequestEvent::Asked {
            self.open.push((which.0, which.1, now));
            return;
        }
        let place = self.open.iter().position(|(node, number, _)| (*node, *number) == which);
        let asked = place.map(|place| self.open.swap_remove(place).2);
        match event {
            RequestEvent::Asked => {}
            RequestEvent::Answered => {
                self.requests.answered += 1;
                asked.into_iter().for_each(|asked| self.waits.add(now.0 - asked.0));
            }
            RequestEvent::Refused => self.requests.refused += 1,
            RequestEvent::Unknown => self.requests.unknown += 1,
        }
    }

    /// Measures a message between two servers that arrived in the last step. With the last one in the
    /// other direction it is a round trip.
    fn arrive<S: SystemView>(&mut self, world: &World<S>) {
        let Some((id, sent)) = world.arrival() else { return };
        let is_server = |node| !S::roster(world.config()).is_client(node);
        if !is_server(id.from()) || !is_server(id.to()) || id.from() == id.to() {
            return;
        }
        let nodes = world.hosts().count();
        let place = |from: NodeId, to: NodeId| usize::from(from.0) * nodes + usize::from(to.0);
        self.travels.resize(nodes * nodes, None);
        let us = world.now().0 - sent.0;
        self.travels[place(id.from(), id.to())] = Some(u32::try_from(us).unwrap_or(u32::MAX));
        if let Some(back) = self.travels[place(id.to(), id.from())] {
            self.round_trips.add(us + u64::from(back));
        }
    }

    /// Takes note of who leads now, with the epoch.
    fn lead(&mut self, leader: Option<(u64, NodeId)>, now: Micros) {
        if leader.is_some() && leader != self.leader {
            self.leaders += 1;
            self.leader = leader;
        }
        if leader.is_some() != self.leads {
            self.without_us = self.without_us_at(now);
            (self.leads, self.since) = (leader.is_some(), now);
        }
    }

    fn without_us_at(&self, now: Micros) -> u64 {
        let last = if self.leads { 0 } else { now.0.saturating_sub(self.since.0) };
        self.without_us + last
    }

    /// The total of one of the system's own counters.
    pub(crate) fn total(&self, index: usize) -> u64 {
        self.totals.get(index).copied().unwrap_or(0)
    }

    /// How many requests of clients were refused, or ended without an answer.
    pub(super) const fn failed(&self) -> u32 {
        self.requests.refused + self.requests.unknown
    }

    /// How many requests of clients wait for an answer.
    pub(super) fn pending(&self) -> u32 {
        u32::try_from(self.open.len()).expect("clients are few")
    }

    /// Whether a running leader reaches a majority, and how often leadership changed.
    pub(super) const fn leadership(&self) -> (bool, u32) {
        (self.leads, self.leaders.saturating_sub(1))
    }

    /// How many messages were sent, and how many were lost.
    pub(super) fn messages(&self) -> [u32; 2] {
        [self.sent.iter().sum(), self.lost]
    }

    /// What was counted up to this time, for a system with a leader and these kinds of messages.
    pub(crate) fn metrics(&self, kinds: &[&'static str], now: Micros) -> Metrics {
        let sent = kinds.iter().copied().zip(self.sent.iter().copied());
        let (_, changes) = self.leadership();
        let leader = Leadership { changes, without_us: self.without_us_at(now) };
        Metrics {
            sent: sent.filter(|(_, count)| 0 < *count).collect(),
            lost: self.lost,
            disk_writes: self.disk_writes,
            requests: Requests {
                median_us: self.waits.within(50),
                p99_us: self.waits.within(99),
                ..self.requests
            },
            leader: Some(leader),
            counters: Vec::new(),
        }
    }
}

/// The leader of the highest epoch that runs and reaches a majority of its voters.
fn leader<S: SystemView>(world: &World<S>) -> Option<(u64, NodeId)> {
    let leaders = S::roster(world.config()).servers().filter_map(|node| {
        let status = S::status(world, node);
        let leads = status.role == Role::Leader && reaches_majority(world, node, &status);
        leads.then(|| (status.epoch.map_or(0, |epoch| epoch.number), node))
    });
    leaders.max()
}

fn reaches_majority<S: SystemView>(world: &World<S>, node: NodeId, status: &Status) -> bool {
    let runs = |node| world.host(node).is_some_and(|host| host.is_up() && !host.paused);
    let (faults, now) = (world.active_faults(), world.now());
    let reached = S::roster(world.config()).servers().filter(|other| {
        let open = !faults.blocks(node, *other, now) && !faults.blocks(*other, node, now);
        *other == node || (runs(*other) && open)
    });
    runs(node) && status.is_majority(reached.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_ends_the_request_of_its_number_only() {
        let mut counts = Counts::default();
        let (c1, c2) = (NodeId(3), NodeId(4));
        counts.request((c1, 1), RequestEvent::Asked, Micros(0));
        counts.request((c2, 1), RequestEvent::Asked, Micros(10));
        counts.request((c1, 1), RequestEvent::Answered, Micros(50));
        counts.request((c2, 1), RequestEvent::Unknown, Micros(60));
        assert_eq!((counts.waits.count(), counts.waits.within(50)), (1, Some(50)));
        assert!(counts.open.is_empty());
        assert_eq!((counts.requests.answered, counts.requests.unknown), (1, 1));
    }

    #[test]
    fn nobody_leads_before_the_first_leader_and_between_two() {
        let mut counts = Counts::default();
        counts.lead(None, Micros(0));
        counts.lead(Some((1, NodeId(0))), Micros(100));
        counts.lead(Some((1, NodeId(0))), Micros(150));
        counts.lead(None, Micros(200));
        let leader = |now| counts.metrics(&[], Micros(now)).leader.expect("it has one");
        assert_eq!(leader(230), Leadership { changes: 0, without_us: 130 });
        counts.lead(Some((2, NodeId(1))), Micros(300));
        let leader = counts.metrics(&[], Micros(900)).leader;
        assert_eq!(leader, Some(Leadership { changes: 1, without_us: 200 }));
    }
}
