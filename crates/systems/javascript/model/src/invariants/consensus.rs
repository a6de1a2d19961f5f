//! The safety of consensus. A server decides a value by replying with it, or by reporting it as
//! `decided`.

use javascript::{Completion, Json, Operation, Outcome, ServerNote};
use protocol::NodeId;
use rpds::RedBlackTreeSet;
use sim::{Sentence, World, sentence};
use system_api::{Cluster, Events, Invariant, invariant};

use super::calls::{completed, invoked};
use super::monitor;
use crate::clients::{config_of, quote};
use crate::nodes::server_notes;

const SOURCE: &str = "Paxos Made Simple §2.1";

pub(super) fn agreement() -> Invariant {
    monitor(invariant("Agreement", "Only one value is decided", SOURCE), check_agreement)
}

pub(super) fn validity() -> Invariant {
    monitor(invariant("Validity", "Only a proposed value is decided", SOURCE), check_validity)
}

/// The decision that a step shows.
fn decision<'a>(world: &World<Cluster>, events: &'a Events) -> Option<(NodeId, &'a Json)> {
    if let Some((_, Completion { server, outcome: Outcome::Ok(Some(value)), .. })) =
        completed(events)
    {
        return Some((*server, value));
    }
    // A lone server reports its decision before it is durable, and may then lose it.
    let is_alone = config_of(world.config()).servers == 1;
    server_notes(events).filter(|_| !is_alone).find_map(|(server, note)| {
        if let ServerNote::Decided(value) = note { Some((server, value)) } else { None }
    })
}

/// The first decision of a run.
#[derive(Clone)]
struct Decision {
    server: NodeId,
    value: Json,
    /// How often each server had started by then.
    boots: Vec<u32>,
}

fn check_agreement(
    first: &mut Option<Decision>,
    world: &World<Cluster>,
    events: &Events,
) -> Option<Sentence> {
    let (server, value) = decision(world, events)?;
    let roster = &world.config().roster;
    let boots = || roster.servers().filter_map(|id| Some(world.host(id)?.boots));
    let first = first.get_or_insert_with(|| Decision {
        server,
        value: value.clone(),
        boots: boots().collect(),
    });
    if first.value == *value {
        return None;
    }
    let starts = roster.servers().zip(boots()).zip(&first.boots);
    let restarted: Vec<NodeId> =
        starts.filter(|((_, now), then)| *then < now).map(|((id, _), _)| id).collect();
    let (old, new) = (quote(&first.value), quote(value));
    if first.server == server {
        let restart = if restarted.contains(&server) { ", restarted," } else { "" };
        return Some(sentence!(world, "{} decided {old}{restart} and then decided {new}", server));
    }
    let restarts = if restarted.is_empty() {
        Sentence::default()
    } else {
        sentence!(world, ", {} restarted,", roster.list(restarted))
    };
    let earlier = sentence!(world, "{} decided {old}{}", first.server, restarts);
    Some(sentence!(world, "{} and then {} decided {new}", earlier, server))
}

fn check_validity(
    proposed: &mut RedBlackTreeSet<Json>,
    world: &World<Cluster>,
    events: &Events,
) -> Option<Sentence> {
    for (_, call) in invoked(events) {
        if let Operation::Propose(value) = &call.operation {
            proposed.insert_mut(value.clone());
        }
    }
    let (server, value) = decision(world, events).filter(|(_, it)| !proposed.contains(*it))?;
    Some(sentence!(world, "{} decided {}, which no client has proposed", server, quote(value)))
}
