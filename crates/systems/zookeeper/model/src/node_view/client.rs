//! How a client is drawn: its role in a recipe, its last result, its watch and its session.

use protocol::NodeId;
use scene::{Standing, StateLine, Tone, clip};
use sim::World;
use system_api::Cluster;
use view_model::NodeView;
use zookeeper::{
    Client, ContenderState, Lifetime, Link, LockKind, Op, Participation, RecipeState, Response,
    Server, SessionId, SessionState,
};

use crate::observed_state::{ConsoleLine, ObservedState};
use crate::system::{host, leader, server};
use crate::{format, tags};

/// The maximum length of a state line, in characters.
const LINE_MAX: usize = 20;

pub(super) fn running(
    world: &World<Cluster>,
    observed: &ObservedState,
    node: NodeId,
    client: &Client,
) -> NodeView {
    let (role, tone) = role(client);
    let connection = session_line(world, node, client);
    let (activity, last) = match client.recipe() {
        Some(_) if client.state() == SessionState::Lost => (None, None),
        Some(recipe) => (recipe_step(&recipe.state), None),
        None => (last_result(observed, node).map(line), watch_line(world, node, client)),
    };
    // The connection may have a display name, which the layout wraps and never cuts.
    let last = last.map_or_else(|| StateLine::plain(connection.clone()), line);
    let is_connected = client.state() == SessionState::Connected && client.recipe().is_none();
    let reply = is_connected.then(|| format::last_reply(observed, node)).flatten();
    NodeView {
        tone: Some(tone),
        standing: standing(world, client),
        state: activity.into_iter().chain([last]).collect(),
        caption: reply.unwrap_or(connection).into(),
        ..NodeView::plain(role)
    }
}

/// That of a client which believes that it leads or holds a lock. It is wrong once the leading
/// server no longer has its znode.
fn standing(world: &World<Cluster>, client: &Client) -> Option<Standing> {
    let RecipeState::Contender(contender) = &client.recipe()?.state else { return None };
    if contender.state != ContenderState::Holding {
        return None;
    }
    let session = client.session().map(|session| session.id);
    let is_lost = |(_, leader): (NodeId, &Server)| {
        let znode = contender.own_path.as_ref().and_then(|path| leader.tree().get(path));
        znode.is_none_or(|znode| session.map(Lifetime::Ephemeral) != Some(znode.lifetime))
    };
    Some(if leader(world).is_some_and(is_lost) { Standing::Deposed } else { Standing::Leader })
}

/// A crashed client shows how long its session outlives it.
pub(super) fn down(world: &World<Cluster>, observed: &ObservedState, node: NodeId) -> NodeView {
    let role = if host(world, node).boots == 0 { "Starting" } else { "Down" };
    let expires_in =
        orphaned_session(world, observed, node).and_then(|session| expiry_text(world, session));
    NodeView {
        tone: Some(Tone::Plain),
        state: expires_in.iter().map(StateLine::plain).collect(),
        caption: expires_in.iter().collect(),
        ..NodeView::plain(role)
    }
}

fn line(text: String) -> StateLine {
    StateLine::plain(clip(text, LINE_MAX))
}

/// The znode that a contender watches, or else the one that it owns.
fn recipe_step(recipe: &RecipeState) -> Option<StateLine> {
    let RecipeState::Contender(contender) = recipe else { return None };
    if let ContenderState::Waiting(path) = &contender.state {
        return Some(line(format!("watches {}", tags::znode(path))));
    }
    let owns = line(format!("owns {}", tags::znode(contender.own_path.as_ref()?)));
    let is_holder = contender.state == ContenderState::Holding;
    Some(if is_holder { StateLine::strong(owns.text, Tone::Good) } else { owns })
}

/// The last reply or watch notification that a client has received.
pub(crate) fn last_result(observed: &ObservedState, node: NodeId) -> Option<String> {
    let is_received = |line: &&ConsoleLine| !matches!(line, ConsoleLine::Request(_, _, None, _));
    Some(match observed.console(node).filter(is_received).last()? {
        ConsoleLine::Notification(event) => tags::notification(event, LINE_MAX).into(),
        ConsoleLine::Request(_, op, outcome, _) => match (&**op, outcome.as_ref()?) {
            (Op::Get { path, .. }, Ok(Response::Data { data, .. })) if !data.is_empty() => {
                format!("read {} = {data}", tags::znode(path))
            }
            (_, Ok(Response::Done | Response::Stat(_))) => tags::request(op).into(),
            (_, outcome) => tags::reply(outcome).into(),
        },
    })
}

/// A znode that a connected client watches on its server.
fn watch_line(world: &World<Cluster>, node: NodeId, client: &Client) -> Option<String> {
    let Link::Connected(server_id) = client.link() else { return None };
    let mut watches = server(world, server_id)?.watches().all();
    let (path, ..) = watches.find(|(_, watcher, _)| *watcher == node)?;
    Some(format!("watches {}", tags::znode(path)))
}

/// The client's server, or the time left on its session while it sends no heartbeats.
fn session_line(world: &World<Cluster>, node: NodeId, client: &Client) -> String {
    let is_silent = client.state() == SessionState::Suspended || host(world, node).paused;
    let expires_in =
        client.session().filter(|_| is_silent).and_then(|it| expiry_text(world, it.id));
    expires_in.unwrap_or_else(|| match (client.state(), client.link()) {
        (SessionState::Closed, _) => "session closed".to_owned(),
        (SessionState::Lost, _) => "session expired".to_owned(),
        (_, Link::Idle) => "disconnected".to_owned(),
        (_, Link::Connecting(server)) => format!("connecting to {}", world.display_name(server)),
        (_, Link::Connected(server)) => format!("connected to {}", world.display_name(server)),
    })
}

/// The session of a crashed client, while the leader still has it.
pub(crate) fn orphaned_session(
    world: &World<Cluster>,
    observed: &ObservedState,
    node: NodeId,
) -> Option<SessionId> {
    let last = observed.current_session(node)?;
    leader(world)?.1.tree().sessions().map(|(session, _)| session).find(|session| *session == last)
}

/// The time until the leader expires a session that stays silent, by the leader's clock. None
/// without a leader that tracks the session.
pub(crate) fn expiry_text(world: &World<Cluster>, session: SessionId) -> Option<String> {
    let (node, leader) = leader(world)?;
    let tracker = &leader.leader_state()?.tracker;
    let (_, tracked) = tracker.sessions().find(|(id, _)| *id == session)?;
    if tracked.closing {
        return Some("session closing".to_owned());
    }
    let now = host(world, node).clocks.at(world.now()).monotonic;
    let tenths = tracked.deadline.0.saturating_sub(now.0).div_ceil(100_000);
    Some(format!("expires in {}.{} s", tenths / 10, tenths % 10))
}

/// Whether a connected client waits for its turn in a recipe.
pub(crate) fn is_waiting(client: &Client) -> bool {
    let is_queued = client.recipe().is_some_and(|recipe| match &recipe.state {
        RecipeState::Contender(it) => {
            matches!(it.state, ContenderState::Waiting(_) | ContenderState::Watching(_))
        }
        RecipeState::Participant(it) => it.participation != Participation::Left && !it.done,
    });
    is_queued && client.state() == SessionState::Connected
}

/// The role that a client believes it has, and its colour.
pub(crate) fn role(client: &Client) -> (&'static str, Tone) {
    let connected = client.state() == SessionState::Connected;
    let offline = match client.state() {
        SessionState::Suspended => ("Suspended", Tone::Warning),
        SessionState::Lost => ("Expired", Tone::Bad),
        SessionState::None | SessionState::Connected | SessionState::Closed => {
            ("Client", Tone::Plain)
        }
    };
    let Some(recipe) = client.recipe() else { return offline };
    match &recipe.state {
        RecipeState::Contender(contender) => match (&contender.state, contender.lock_kind) {
            (ContenderState::Holding, LockKind::Leader | LockKind::Herd) => ("Leading", Tone::Good),
            (
                ContenderState::Holding,
                LockKind::Lock | LockKind::ReadLock | LockKind::WriteLock,
            ) => ("Lock holder", Tone::Good),
            (ContenderState::Waiting(_) | ContenderState::Watching(_), _) if connected => {
                ("Waiting", Tone::Plain)
            }
            (ContenderState::Released, _) => ("Released", Tone::Plain),
            (ContenderState::Releasing, _) if connected => ("Releasing", Tone::Plain),
            _ if connected => ("Contending", Tone::Plain),
            _ => offline,
        },
        RecipeState::Participant(participant)
            if participant.participation == Participation::Left =>
        {
            ("Left", Tone::Plain)
        }
        RecipeState::Participant(participant) => match (participant.done, connected) {
            (true, _) if participant.is_over() => ("Done", Tone::Good),
            (true, true) => ("Member", Tone::Good),
            (false, true) => ("Waiting", Tone::Plain),
            (true | false, false) => offline,
        },
    }
}
