//! The counters of a run.
//!
//! Invariant: the size of [`Counts`] does not grow with the run, because each checkpoint holds one.

use protocol::{Micros, NodeId, NodeSet};
use sim::{Event, Step, World};
use system_api::{Cluster, Config, Node};
use verify::Run;
use view_model::{Durations, MarkKind, Metrics, RequestEvent, Requests, Topic};

use super::alerts::PENDING_US_MAX;
use super::outages::Outages;
use crate::observe::lanes::LaneTracker;

/// The counters of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Counts {
    /// The nodes whose disks and round trips count: see [`cluster`].
    cluster: NodeSet,
    /// How many nodes are not clients.
    servers: usize,
    /// The number of messages of each kind.
    sent: Vec<(&'static str, u32)>,
    lost: u32,
    disk_writes: u32,
    requests: Requests,
    /// The pending requests: client, request number and time of invocation.
    pending: Vec<(NodeId, u64, Micros)>,
    /// How many finished requests were pending long enough for an alert.
    pub(super) long_waits: u32,
    pub(super) request_latencies: Durations,
    pub(super) fsyncs: Durations,
    /// The round-trip times between servers.
    pub(super) round_trips: Durations,
    /// The latency of the last message between two servers, by sender and receiver.
    last_latencies: Vec<Option<u32>>,
    pub(crate) lanes: LaneTracker,
    pub(super) outages: Outages,
    /// The totals of the system-specific counters.
    totals: Vec<u64>,
}

impl Counts {
    /// The counters at the start of a run.
    pub(crate) fn new(config: &Config) -> Self {
        let (cluster, nodes) = (cluster(config), config.roster.servers().count());
        Self {
            cluster,
            lanes: LaneTracker::new(config),
            sent: config.message_kinds().iter().map(|kind| (*kind, 0)).collect(),
            last_latencies: vec![None; nodes * nodes],
            totals: vec![0; config.system.counters(config).len()],
            servers: nodes,
            ..Self::default()
        }
    }

    /// Counts the events of the last step. `mark` is its mark on the timeline.
    pub(crate) fn observe(
        &mut self,
        run: &Run<Cluster>,
        step: &Step<Node>,
        events: &[Event<Node>],
        mark: Option<MarkKind>,
    ) {
        let (world, system) = (run.world(), run.world().config().system);
        for event in events {
            match event {
                Event::Sent(id) => {
                    if let Some(packet) = world.packet(*id) {
                        self.record_send(system.message_kind(&packet.message));
                    }
                }
                Event::Lost { .. } => self.lost += 1,
                Event::Synced { node, began, .. } if self.cluster.contains(*node) => {
                    self.disk_writes += 1;
                    self.fsyncs.add(world.now().0 - began.0);
                }
                Event::Output { node, output } => {
                    if let Some((number, request)) = system.request_event(output) {
                        self.record_request((*node, number), request, world.now());
                    }
                }
                Event::Stopped(node) => self.pending.retain(|(client, ..)| client != node),
                Event::Note { .. }
                | Event::Started(_)
                | Event::Wrote { .. }
                | Event::Synced { .. }
                | Event::TimerSet { .. }
                | Event::TimerCancelled { .. } => {}
            }
        }
        self.record_arrival(world);
        if !self.totals.is_empty() {
            system.update_counters(world, run.observed(), events, &mut self.totals);
        }
        self.lanes.observe(run, step, events, mark);
        if self.lanes.has_changed()
            && let Some(value) = self.lanes.value(&Topic::Leader)
        {
            self.outages.record(value, world.now());
        }
    }

    fn record_send(&mut self, kind: &'static str) {
        // Equal constants mostly have one address, which is quicker to compare than their text.
        let index = self.sent.iter().position(|(known, _)| std::ptr::eq(*known, kind));
        let index = index.or_else(|| self.sent.iter().position(|(known, _)| *known == kind));
        match index {
            Some(index) => self.sent[index].1 += 1,
            // A user's program may compute a kind. The number of its kinds is limited.
            None => self.sent.push((kind, 1)),
        }
    }

    fn record_request(&mut self, request_id: (NodeId, u64), event: RequestEvent, now: Micros) {
        if event == RequestEvent::Invoked {
            self.pending.push((request_id.0, request_id.1, now));
            return;
        }
        let index =
            self.pending.iter().position(|(node, number, _)| (*node, *number) == request_id);
        let latency_us = index.map(|index| now.0 - self.pending.swap_remove(index).2.0);
        self.long_waits += u32::from(latency_us.is_some_and(|us| PENDING_US_MAX < us));
        match event {
            RequestEvent::Invoked => {}
            RequestEvent::Succeeded => {
                self.requests.succeeded += 1;
                latency_us.into_iter().for_each(|us| self.request_latencies.add(us));
            }
            RequestEvent::Rejected => self.requests.rejected += 1,
            RequestEvent::Indeterminate => self.requests.indeterminate += 1,
        }
    }

    /// Measures a message between two servers that arrived in the last step. With the last one in the
    /// other direction it is a round trip.
    fn record_arrival(&mut self, world: &World<Cluster>) {
        let Some((id, sent)) = world.arrival() else { return };
        let is_member = |node| self.cluster.contains(node);
        if !is_member(id.from()) || !is_member(id.to()) || id.from() == id.to() {
            return;
        }
        let nodes = self.servers;
        let index = |from: NodeId, to: NodeId| usize::from(from.0) * nodes + usize::from(to.0);
        let us = world.now().0 - sent.0;
        self.last_latencies[index(id.from(), id.to())] =
            Some(u32::try_from(us).unwrap_or(u32::MAX));
        if let Some(back) = self.last_latencies[index(id.to(), id.from())] {
            self.round_trips.add(us + u64::from(back));
        }
    }

    /// The total of a system-specific counter.
    pub(crate) fn total(&self, index: usize) -> u64 {
        self.totals[index]
    }

    /// The number of rejected and indeterminate requests.
    pub(super) const fn failed(&self) -> u32 {
        self.requests.rejected + self.requests.indeterminate
    }

    /// The number of pending requests.
    pub(super) fn pending(&self) -> u32 {
        u32::try_from(self.pending.len()).expect("clients are few")
    }

    /// How long the oldest pending request has waited by this time, in microseconds.
    pub(super) fn longest_pending_us(&self, now: Micros) -> u64 {
        self.pending.iter().map(|(.., since)| now.0.saturating_sub(since.0)).max().unwrap_or(0)
    }

    /// How many messages were sent, and how many were lost.
    pub(super) fn messages(&self) -> [u32; 2] {
        [self.sent.iter().map(|(_, count)| count).sum(), self.lost]
    }

    /// The metrics up to this time.
    pub(crate) fn metrics(&self, now: Micros) -> Metrics {
        Metrics {
            sent: self.sent.iter().copied().filter(|(_, count)| 0 < *count).collect(),
            lost: self.lost,
            disk_writes: self.disk_writes,
            requests: Requests {
                median_us: self.request_latencies.percentile(50),
                p99_us: self.request_latencies.percentile(99),
                ..self.requests
            },
            stalls: self.lanes.stalls().map(|stalls| stalls.longest(now)),
            leader: (self.lanes.value(&Topic::Leader))
                .map(|_| self.outages.totals(self.lanes.leader.elections, now)),
            counters: Vec::new(),
        }
    }
}

/// The voters, and the servers with disks that work with them, such as separate Paxos proposers. A
/// storage service that only clients use is not part of the cluster.
fn cluster(config: &Config) -> NodeSet {
    let roster = &config.roster;
    let works_with_voters = |node: NodeId| {
        let is_linked =
            |voter: NodeId| config.system.has_link(config, node.min(voter), node.max(voter));
        roster.has_disk(node) && roster.voters().any(is_linked)
    };
    roster.servers().filter(|node| works_with_voters(*node)).chain(roster.voters()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn response_completes_matching_request() {
        let mut counts = Counts::default();
        let (c1, c2) = (NodeId(3), NodeId(4));
        counts.record_request((c1, 1), RequestEvent::Invoked, Micros(0));
        counts.record_request((c2, 1), RequestEvent::Invoked, Micros(10));
        counts.record_request((c1, 1), RequestEvent::Succeeded, Micros(50));
        counts.record_request((c2, 1), RequestEvent::Indeterminate, Micros(60));
        let latencies = &counts.request_latencies;
        assert_eq!((latencies.count(), latencies.percentile(50)), (1, Some(50)));
        assert!(counts.pending.is_empty());
        assert_eq!((counts.requests.succeeded, counts.requests.indeterminate), (1, 1));
    }
}
