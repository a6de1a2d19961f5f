//! The invariant that a healthy cluster answers requests.
//!
//! Each type of request is judged on its own, so that answering only reads is not enough. Unless the
//! workload needs agreement, so is each server.

use std::collections::BTreeMap;

use javascript::{Call, ClientConfig, ErrorCode, Operation, Outcome, Workload};
use protocol::{Micros, NodeId};
use sim::{Sentence, World, sentence};
use system_api::{Cluster, Events, Invariant, invariant};

use super::calls::{completed, invoked};
use super::health::{self, Health, Healthy};
use super::monitor;
use crate::clients::{config_of, error_text};
use crate::nodes::report;

pub(super) fn availability(workload: Workload) -> Invariant {
    let declaration = if workload == Workload::Consensus {
        let statement = "A healthy cluster decides on a value";
        invariant("Termination", statement, "Paxos Made Simple §2.4")
    } else {
        invariant("Availability", "A healthy cluster answers requests", "Gilbert and Lynch 2002")
    };
    monitor(declaration, Availability::check)
}

/// How many requests of one type must go unanswered. With fewer, a client may just have been unlucky
/// in its search for the leader.
pub(super) fn attempts_needed(config: ClientConfig) -> u32 {
    if config.workload.needs_agreement() { u32::from(config.servers) + 1 } else { 3 }
}

#[derive(Clone, Default)]
struct Availability {
    health: Health,
    period: Option<Healthy>,
    /// The requests of this period since the last answer, by type and server.
    unanswered: BTreeMap<(&'static str, Option<NodeId>), Unanswered>,
}

#[derive(Clone, Copy)]
struct Unanswered {
    since: Micros,
    count: u32,
    last_error: Option<(NodeId, ErrorCode)>,
}

impl Availability {
    fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let period = self.health.observe(world, events);
        if std::mem::replace(&mut self.period, period) != period {
            self.unanswered.clear();
        }
        let (period, config) = (period?, config_of(world.config()));
        let class = |call: &Call| {
            (call.operation.kind(), (!config.workload.needs_agreement()).then_some(call.server))
        };
        if let Some((_, end)) = completed(events) {
            let is_confirmed =
                end.call.operation == Operation::Topology && end.outcome != Outcome::TimedOut;
            if end.is_answer() || is_confirmed {
                self.unanswered.remove(&class(&end.call));
            } else if let Outcome::Error(code) = end.outcome
                && let Some(unanswered) = self.unanswered.get_mut(&class(&end.call))
            {
                unanswered.last_error = Some((end.server, code));
            }
        }
        for (client, call) in
            invoked(events).filter(|(_, call)| period.servers.contains(call.server))
        {
            let new = Unanswered { since: world.now(), count: 0, last_error: None };
            let unanswered = self.unanswered.entry(class(call)).or_insert(new);
            let is_overdue = unanswered.since.0 + health::limit(world.config()).0 <= world.now().0;
            if is_overdue && attempts_needed(config) <= unanswered.count {
                return Some(explain(world, period, client, call, unanswered.last_error));
            }
            unanswered.count += 1;
        }
        None
    }
}

fn explain(
    world: &World<Cluster>,
    period: Healthy,
    client: NodeId,
    call: &Call,
    last_error: Option<(NodeId, ErrorCode)>,
) -> Sentence {
    let (kind, time) = (call.operation.kind(), period.describe(world));
    if !config_of(world.config()).workload.needs_agreement() {
        let Some(error) = last_error.map(|(_, code)| error_text(code)) else {
            return sentence!(
                world,
                "{} waits for {}, which has answered no “{kind}” in {time}",
                client,
                call.server
            );
        };
        return sentence!(
            world,
            "{} still answers the “{kind}” of {} with {error} after {time}",
            call.server,
            client
        );
    }
    let reports = || period.servers.iter().filter_map(|id| Some((id, report(world, id)?)));
    let cause = match (reports().find(|(_, report)| report.is_leader()), last_error) {
        (Some((leader, _)), _) => sentence!(world, ", although {} leads", leader),
        (None, _) if reports().any(|(_, report)| report.is_candidate()) => {
            ": no candidate has won an election".into()
        }
        (None, Some((server, code))) => {
            sentence!(world, ": {} replies with {}", server, error_text(code))
        }
        (None, None) => ": no server replies".into(),
    };
    sentence!(world, "{} waits for a “{kind}”, but none has succeeded in {time}{}", client, cause)
}
