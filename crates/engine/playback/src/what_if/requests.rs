//! The clients' requests in a what-if run, and how they fared.

use protocol::{Micros, NodeId};
use scene::Order;
use sim::{Event, World};
use system_api::Cluster;
use view_model::RequestEvent;

use crate::metrics::{Access, Stalls};

/// The requests in the order of their invocation.
#[derive(Clone, Default)]
pub(super) struct RequestLog(Vec<Request>);

#[derive(Clone, Copy)]
struct Request {
    /// The client, and its number for the request.
    id: (NodeId, u64),
    access: Access,
    invoked: Micros,
    end: Option<(Micros, RequestEvent)>,
}

/// Which requests count.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    Writes,
    All,
}

/// How the requests in an interval fared. Durations are in microseconds.
#[derive(Default)]
pub(super) struct Summary {
    pub(super) succeeded: usize,
    /// How many got an error, or have waited too long for a reply.
    pub(super) unserved: usize,
    /// How many of those got an error.
    pub(super) failed: usize,
    /// How many of the errors leave the outcome unknown.
    pub(super) unknown: usize,
    pub(super) slowest_us: u64,
    /// The longest time in which clients tried without success.
    pub(super) stall_us: u64,
    /// The time since the last success, if a request has gone unserved since and none succeeds later.
    pub(super) stopped_us: Option<u64>,
}

impl Scope {
    fn covers(self, request: &Request) -> bool {
        self == Self::All || request.access == Access::Write
    }
}

impl RequestLog {
    /// Records the events of the last step.
    pub(super) fn record(&mut self, world: &World<Cluster>, events: &[Event<system_api::Node>]) {
        let (system, now) = (world.config().system, world.now());
        for event in events {
            let Event::Output { node, output } = event else { continue };
            let Some((number, event)) = system.request_event(output) else { continue };
            let id = (*node, number);
            if event == RequestEvent::Invoked {
                let access = if system.begins_read(output) { Access::Read } else { Access::Write };
                self.0.push(Request { id, access, invoked: now, end: None });
            } else if let Some(request) = self.0.iter_mut().rfind(|it| it.id == id) {
                request.end.get_or_insert((now, event));
            }
        }
    }

    pub(super) fn forget_finished(&mut self) {
        self.0.retain(|it| it.end.is_none());
    }

    pub(super) fn has_write(&self, until: Micros) -> bool {
        self.0.iter().any(|it| it.access == Access::Write && it.invoked <= until)
    }

    /// The last end of a request that was invoked by this time.
    pub(super) fn last_end(&self, invoked_by: Micros) -> Option<Micros> {
        self.0.iter().filter(|it| it.invoked <= invoked_by).filter_map(|it| Some(it.end?.0)).max()
    }

    /// Sums up an interval. A request that is pending at its end counts only if it is older than
    /// `timeout_us`.
    pub(super) fn summary(
        &self,
        scope: Scope,
        [from, to]: [Micros; 2],
        timeout_us: u64,
    ) -> Summary {
        let (mut summary, mut changes) = (Summary::default(), Vec::new());
        let (mut last_success, mut last_unserved) = (from, None);
        let counts = |it: &&Request| it.invoked <= to && scope.covers(it);
        for (number, request) in (0..).zip(self.0.iter().filter(counts)) {
            let id = (request.id.0, number);
            changes.push((request.invoked.max(from), id, RequestEvent::Invoked));
            let end = request.end.filter(|(at, _)| *at <= to);
            changes.extend(end.map(|(at, event)| (at, id, event)));
            match end {
                Some((at, RequestEvent::Succeeded)) => {
                    summary.succeeded += 1;
                    summary.slowest_us = summary.slowest_us.max(at.0 - request.invoked.0);
                    last_success = last_success.max(at);
                }
                None if to.0 - request.invoked.0 <= timeout_us => {}
                Some(_) | None => {
                    summary.unserved += 1;
                    summary.failed += usize::from(end.is_some());
                    summary.unknown +=
                        usize::from(matches!(end, Some((_, RequestEvent::Indeterminate))));
                    last_unserved = last_unserved.max(Some(end.map_or(to, |(at, _)| at)));
                }
            }
        }
        changes.order_by_key(|(at, ..)| *at);
        let mut stalls = Stalls::default();
        for (at, id, event) in changes {
            if event == RequestEvent::Invoked {
                stalls.begin(id, Access::Write, at);
            } else {
                stalls.end(id, event, at);
            }
        }
        let resumes =
            |it: &Request| matches!(it.end, Some((at, RequestEvent::Succeeded)) if to < at);
        let has_stopped = last_unserved.is_some_and(|at| last_success <= at)
            && !self.0.iter().filter(|it| scope.covers(it)).any(resumes);
        let stopped_us = Some(to.0 - last_success.0).filter(|us| has_stopped && timeout_us < *us);
        Summary { stall_us: stalls.longest(to).all_clients_us, stopped_us, ..summary }
    }
}
