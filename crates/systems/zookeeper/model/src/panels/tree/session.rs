//! A client's session below the tree: the time until the leader expires it, and its state.

use protocol::NodeId;
use scene::{ActorId, Gauge, OldSession, Tone};
use sim::World;
use system_api::Cluster;
use zookeeper::{Lifetime, Link, SessionId, SessionState};

use crate::node_view::client::{last_result, orphaned_session};
use crate::observed_state::ObservedState;
use crate::system::{client, host, leader};

/// The countdown of a client's session on the leader. It continues while the client is down.
pub(super) fn gauge(
    world: &World<Cluster>,
    observed: &ObservedState,
    node: NodeId,
) -> Option<Gauge> {
    let client = client(world, node);
    let own = client.and_then(|client| Some(client.session()?.id));
    let session = own.or_else(|| orphaned_session(world, observed, node))?;
    let is_reachable = client.is_some_and(|client| client.state() == SessionState::Connected)
        && !host(world, node).paused;
    countdown(world, session, if is_reachable { Tone::Plain } else { Tone::Warning })
}

/// The session of a znode with this lifetime, if its client has left that behind.
pub(super) fn old(
    world: &World<Cluster>,
    observed: &ObservedState,
    lifetime: Lifetime,
) -> Option<OldSession> {
    let Lifetime::Ephemeral(session) = lifetime else { return None };
    if !observed.is_old(session) {
        return None;
    }
    Some(OldSession { id: session.0, gauge: countdown(world, session, Tone::Warning) })
}

fn countdown(world: &World<Cluster>, session: SessionId, tone: Tone) -> Option<Gauge> {
    let (leader_id, leader) = leader(world)?;
    let (_, tracked) = leader.leader_state()?.tracker.sessions().find(|(id, _)| *id == session)?;
    let now = host(world, leader_id).clocks.at(world.now()).monotonic;
    let remaining_us = if tracked.closing { 0 } else { tracked.deadline.0.saturating_sub(now.0) };
    // The leader rounds a deadline up to its next tick. The bar stays full for that extra time.
    let due_us = world.now().0 + remaining_us.min(tracked.timeout.0);
    Some(Gauge { label: "expires in", full_us: tracked.timeout.0, due_us, tone })
}

/// The server that a client is connected to.
pub(super) fn server(world: &World<Cluster>, node: NodeId) -> Option<ActorId> {
    if let Link::Connected(server) = client(world, node)?.link() { Some(server.0) } else { None }
}

/// The last result of a client without a recipe, then the state of its session.
pub(super) fn details(
    world: &World<Cluster>,
    observed: &ObservedState,
    node: NodeId,
) -> Vec<String> {
    let Some(client) = client(world, node) else {
        let has_ended = 0 < host(world, node).boots
            && leader(world).is_some()
            && orphaned_session(world, observed, node).is_none();
        return has_ended.then(|| "session ended".to_owned()).into_iter().collect();
    };
    // A paused or cut-off client does not know yet that its session has expired.
    let is_expired = client.session().zip(leader(world)).is_some_and(|(session, (_, leader))| {
        leader.tree().sessions().all(|(id, _)| id != session.id)
    });
    let state = match (client.state(), client.link()) {
        (SessionState::Closed, _) => "session closed".to_owned(),
        (state, _) if is_expired || state == SessionState::Lost => "session expired".to_owned(),
        (_, Link::Idle) => "disconnected".to_owned(),
        (_, Link::Connecting(server)) => format!("trying {}", world.display_name(server)),
        (_, Link::Connected(server)) => format!("session on {}", world.display_name(server)),
    };
    let result = last_result(observed, node).filter(|_| client.recipe().is_none());
    result.into_iter().chain([state]).collect()
}
