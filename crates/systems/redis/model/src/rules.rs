//! The values that `rules.txt` needs beyond the fields of a note, such as why a replica is promoted.

use protocol::NodeId;
use redis::{Note, Sentinel, SentinelNote};
use sim::World;
use system_api::{Cluster, Data, data};

use crate::nodes::Nodes;

/// The values for the rule of a note, from the world before its step.
pub(crate) fn values(before: &World<Cluster>, node: NodeId, note: &Note) -> Data {
    let mut values = data! {
        quorum: u32::from(before.redis().quorum),
        votes: before.redis().votes_needed(),
        highest: before.storage().last().and_then(|write| write.fence),
    };
    if let Some(data) = before.server(node).map(redis::Server::data) {
        let lock = data.keys.lock().map(|entry| entry.value.to_string());
        values.extend(data! { offset: data.history.offset(), lock: lock });
    }
    if let Note::Sentinel(SentinelNote::Elected(_, Some(replica))) = note
        && let Some(sentinel) = before.sentinel(node)
    {
        values.extend(comparison(before, sentinel, *replica));
    }
    values
}

/// How the chosen replica compares with the others.
fn comparison(world: &World<Cluster>, sentinel: &Sentinel, chosen: NodeId) -> Data {
    let replicas: Vec<(NodeId, u64)> = sentinel.reachable_replicas().collect();
    let offsets =
        replicas.iter().map(|(id, offset)| format!("{} = {offset}", world.display_name(*id)));
    let best = replicas.iter().map(|(_, offset)| offset).max();
    let runner_up = replicas.iter().filter(|(id, _)| *id != chosen).max_by_key(|it| it.1);
    data! {
        offsets: offsets.collect::<system_api::Datum>(),
        runner_up: runner_up.map(|(id, _)| *id),
        is_tie: runner_up.map(|(_, offset)| offset) == best,
    }
}
