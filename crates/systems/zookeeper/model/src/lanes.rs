//! The lanes of ZooKeeper: who holds and who waits in each election or lock, and the sessions.

use protocol::NodeId;
use sim::World;
use system_api::{Claim, Cluster, Events, Observed, Reading, SessionLog, contention, notes};
use view_model::{Resource, ResourceKind, SessionKind};
use zookeeper::{ContenderState, LockKind, Note, ServerNote};

use crate::observed_state::ObservedState;
use crate::system::{client, servers};
use crate::{format, tags};

pub(crate) fn read(
    world: &World<Cluster>,
    observed: &Observed,
    events: &Events,
    sessions: &mut SessionLog,
) -> Vec<Reading> {
    let newest = servers(world).map(|(_, server)| server).max_by_key(|server| server.applied());
    for (_, note) in notes(events) {
        if let Note::Server(
            ServerNote::Expired { session } | ServerNote::ExpiredLocally { session },
        ) = note
        {
            let znodes = newest.into_iter().flat_map(|server| server.tree().ephemerals(*session));
            sessions.record_expiry(session.0, znodes.map(format::short_path).collect());
        }
    }
    if let Some((server, observed)) = newest.zip(observed.custom.get::<ObservedState>()) {
        let owned =
            |(session, _): (zookeeper::SessionId, u64)| Some((session.0, observed.owner(session)?));
        sessions.update(server.applied().0, server.tree().sessions().filter_map(owned));
    }
    // A client whose session has expired is in no queue any more, whatever it believes.
    let has_expired = |node: NodeId| {
        let session = client(world, node).and_then(|client| client.session());
        session.zip(newest).is_some_and(|(session, server)| {
            server.tree().sessions().all(|(open, _)| open != session.id)
        })
    };
    let claims = world.config().roster.clients().filter_map(|node| claim(world, node));
    let claims =
        claims.filter(|(node, _, claim)| !matches!(claim, Claim::Waits(_)) || !has_expired(*node));
    let mut readings = contention(world, claims);
    readings.extend(sessions.reading(SessionKind::Session));
    readings
}

/// What a client believes, which may be outdated: it learns late that its session has expired.
fn claim(world: &World<Cluster>, node: NodeId) -> Option<(NodeId, Resource, Claim)> {
    let contender = client(world, node)?.recipe()?.contender().filter(|it| !it.is_over())?;
    let kind = match contender.lock_kind {
        LockKind::Leader | LockKind::Herd => ResourceKind::Election,
        LockKind::Lock | LockKind::ReadLock | LockKind::WriteLock => ResourceKind::Lock,
    };
    let claim = if let ContenderState::Waiting(path) = &contender.state {
        Claim::Waits(Some(tags::znode(path)))
    } else if contender.state != ContenderState::Holding {
        Claim::Waits(None)
    } else if contender.lock_kind == LockKind::ReadLock {
        Claim::Shares
    } else {
        Claim::Holds
    };
    Some((node, Resource { kind, name: contender.root.to_string().into() }, claim))
}
