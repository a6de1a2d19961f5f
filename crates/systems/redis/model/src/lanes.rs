//! The lanes of a Redis lock: who holds and who waits, whose key the masters have, and the masters.

use protocol::{NodeId, NodeSet, majority};
use redis::{Deployment, LOCK_KEY, Note, Persistence, Phase, ServerNote};
use sim::{Sentence, World, sentence};
use system_api::{Claim, Cluster, Events, Reading, SessionLog, contention, notes};
use view_model::{LaneValue, Resource, ResourceKind, SessionKind, Topic};

use crate::nodes::Nodes;
use crate::status;

pub(crate) fn read(world: &World<Cluster>, events: &Events, keys: &mut SessionLog) -> Vec<Reading> {
    let owners = key_owners(world);
    for (_, note) in notes(events) {
        // In Redlock a key can expire on a minority, and the client still has the lock.
        if let Note::Server(ServerNote::Expired(key)) = note
            && !owners.contains(key.writer)
        {
            keys.record_expiry(key.writer.0.into(), Vec::new());
        }
    }
    // A key may be on the disk of a master that is down, which shows only at its restart.
    let is_on_disk =
        world.redis().persistence != Persistence::Off && status::masters(world).next().is_none();
    if !is_on_disk {
        keys.update(0, owners.iter().map(|client| (client.0.into(), client)));
    }

    let lock = Resource { kind: ResourceKind::Lock, name: LOCK_KEY.into() };
    let claims = world.redis().client_ids().iter();
    let mut readings =
        contention(world, claims.filter_map(|it| Some((it, lock.clone(), claim(world, it)?))));
    // The run is about the lock, even before a client wants it.
    if readings.is_empty() {
        readings.push((Topic::Holder(lock), LaneValue::Idle));
    }
    readings.extend(keys.reading(SessionKind::Key));
    // Under Sentinel the master is the leader, which playback reads.
    if world.redis().deployment != Deployment::Sentinel {
        let masters = serving_masters(world);
        let value = if masters.is_empty() { LaneValue::Nobody } else { LaneValue::Nodes(masters) };
        readings.push((Topic::Masters, value));
    }
    readings
}

fn claim(world: &World<Cluster>, client: NodeId) -> Option<Claim> {
    match world.client(client)?.phase() {
        Phase::Holding | Phase::Writing { .. } => Some(Claim::Holds),
        Phase::Acquiring | Phase::Waiting => Some(Claim::Waits(None)),
        Phase::Idle | Phase::Orphaned => None,
    }
}

/// The clients whose key keeps others from the lock. In Redlock that takes so many masters that the
/// running rest is no majority.
fn key_owners(world: &World<Cluster>) -> NodeSet {
    let owner = |server| Some(world.server(server)?.data().keys.lock()?.writer);
    let config = world.redis();
    if config.deployment != Deployment::Redlock {
        return status::master(world).and_then(owner).into_iter().collect();
    }
    let masters: NodeSet = status::masters(world).collect();
    let blocks = |client: &NodeId| {
        let others = masters.iter().filter(|it| owner(*it) != Some(*client)).count() as u64;
        others < masters.count() && others < majority(config.servers.into())
    };
    config.client_ids().iter().filter(blocks).collect()
}

/// The masters that run, and that some client can reach.
fn serving_masters(world: &World<Cluster>) -> NodeSet {
    let serves = |id: &NodeId| {
        world.server(*id).is_some_and(|server| !server.is_in_restart_delay())
            && system_api::outage(world, *id, world.redis().client_ids()).is_none()
    };
    status::masters(world).filter(serves).collect()
}

/// A master that refuses writes, or a holder that cannot write to the storage.
pub(crate) fn impairment(world: &World<Cluster>) -> Option<Sentence> {
    if let Some(master) = status::master(world)
        && let Some(refusal) = crate::waits::refusal(world, master)
    {
        return Some(sentence!(world, "{} {refusal}", master));
    }
    let storage = world.redis().storage_id();
    let state = system_api::outage(world, storage, world.redis().client_ids())?;
    Some(sentence!(world, "{} is {state}, so no client can write to it", storage))
}
