//! What nodes have compared and counted on the current branch, when its clients were answered, and when
//! its links were cut. It is part of the history, so the picture marks the same however a position is reached.

use std::collections::VecDeque;

use protocol::{Micros, NodeId};
use sim::{ActiveFaults, Event, World};
use system_api::{Cluster, Evidence, Message, Node};
use verify::linearizability::{Completion, HasHistory, HistoryEvent, Operation};

use crate::observe::replay::Moment;

/// The number of findings that are kept. The oldest are dropped first.
const FINDINGS_MAX: usize = 16_384;
/// The number of latest records that a picture considers.
const RECENT_MAX: usize = 64;

#[derive(Default)]
pub(crate) struct EvidenceLog {
    findings: VecDeque<Finding>,
    /// The requests and replies of the clients.
    calls: VecDeque<CallEvent>,
    /// The faults after each change of them.
    faults: Vec<(Moment, ActiveFaults)>,
}

/// The evidence of one note.
pub(crate) struct Finding {
    pub(crate) moment: Moment,
    pub(crate) node: NodeId,
    pub(crate) evidence: Evidence,
}

/// The start or the end of a client's operation.
struct CallEvent {
    step: u64,
    client: NodeId,
    event: HistoryEvent,
}

impl EvidenceLog {
    /// Records a new step, which had these events.
    pub(super) fn record(&mut self, world: &World<Cluster>, events: &[Event<Node>]) {
        for event in events {
            if let Event::Output { node, output } = event {
                self.record_call(world, *node, output);
            }
            let Event::Note { node, note } = event else { continue };
            let Some(evidence) = world.config().system.evidence(world, *node, note) else {
                continue;
            };
            if self.findings.len() == FINDINGS_MAX {
                self.findings.pop_front();
            }
            self.findings.push_back(Finding { moment: moment(world), node: *node, evidence });
        }
    }

    fn record_call(&mut self, world: &World<Cluster>, client: NodeId, output: &Message) {
        let Some(mut event) = Cluster::history_event(output) else { return };
        if let HistoryEvent::Concurrent(_, inner) = event {
            event = *inner;
        }
        if self.calls.len() == FINDINGS_MAX {
            self.calls.pop_front();
        }
        self.calls.push_back(CallEvent { step: world.steps(), client, event });
    }

    /// The step of a client's last reply within this many steps, unless it has made a request since.
    pub(crate) fn last_reply(&self, client: NodeId, steps: u64) -> Option<u64> {
        let last = self.recent_calls(steps).find(|call| call.client == client)?;
        matches!(last.event, HistoryEvent::Complete(_)).then_some(last.step)
    }

    /// Whether a client's reply in this step is to a read, and has a value after which another was
    /// written.
    pub(crate) fn has_read_old_value(&self, client: NodeId, step: u64) -> bool {
        let mut own = self.recent_calls(step).filter(|call| call.client == client);
        let (Some(reply), Some(request)) = (own.next(), own.next()) else { return false };
        let (
            HistoryEvent::Invoke(key, Operation::Read),
            HistoryEvent::Complete(Completion::Ok(Some(result))),
        ) = (&request.event, &reply.event)
        else {
            return false;
        };
        let mut written = self.recent_calls(request.step).filter_map(|call| {
            let HistoryEvent::Invoke(own, Operation::Write(value)) = &call.event else {
                return None;
            };
            (own == key).then_some(value)
        });
        written.next().is_some_and(|latest| latest != result) && written.any(|old| old == result)
    }

    /// The latest requests and replies within this many steps, newest first.
    fn recent_calls(&self, steps: u64) -> impl Iterator<Item = &CallEvent> {
        let end = self.calls.partition_point(|call| call.step <= steps);
        self.calls.range(..end).rev().take(RECENT_MAX)
    }

    /// Records a new step that may have changed the faults.
    pub(super) fn record_faults(&mut self, world: &World<Cluster>) {
        if self.faults.last().is_none_or(|(_, faults)| faults != world.active_faults()) {
            self.faults.push((moment(world), world.active_faults().clone()));
        }
    }

    /// Forgets all after this many steps.
    pub(super) fn truncate(&mut self, steps: u64) {
        self.findings.truncate(self.findings.partition_point(|it| it.moment.step <= steps));
        self.calls.truncate(self.calls.partition_point(|call| call.step <= steps));
        self.faults.truncate(self.faults.partition_point(|(moment, _)| moment.step <= steps));
    }

    /// The latest findings within this many steps, newest first.
    pub(crate) fn recent(&self, steps: u64) -> impl Iterator<Item = &Finding> {
        let end = self.findings.partition_point(|finding| finding.moment.step <= steps);
        self.findings.range(..end).rev().take(RECENT_MAX)
    }

    /// Since when a link has been cut, if it is at this moment.
    pub(crate) fn cut_since(&self, from: NodeId, to: NodeId, now: Moment) -> Option<Micros> {
        let end = self.faults.partition_point(|(moment, _)| moment.step <= now.step);
        let recent = self.faults[..end].iter().rev().take(RECENT_MAX);
        let (first, _) = recent.take_while(|(_, faults)| faults.blocks(from, to, now.at)).last()?;
        Some(first.at)
    }
}

fn moment(world: &World<Cluster>) -> Moment {
    Moment { step: world.steps(), at: world.now() }
}
