//! The appearance of each node. Each client has a colour, which its lock shares.

use fenced_storage::Fencing;
use protocol::{NodeId, majority};
use redis::{
    Attempt, Client, Deployment, FENCE_KEY, Failover, LOCK_KEY, Node, Phase, Sentinel, Server,
    Timer, Upstream,
};
use scene::{Gauge, Standing, Tally, Thing, Tone, VoteMark};
use sim::World;
use system_api::Cluster;
use view_model::NodeView;

use crate::lock_history::LockHistory;
use crate::nodes::Nodes;
use crate::notes::{duration, end_reason_texts};
use crate::status;

pub(crate) fn node_view(world: &World<Cluster>, locks: &LockHistory, id: NodeId) -> NodeView {
    let config = world.redis();
    let view = match world.node(id) {
        Some(Node::Server(server)) => server_view(world, locks, id, server),
        Some(Node::Sentinel(sentinel)) => sentinel_view(world, sentinel),
        Some(Node::Client(client)) => client_view(world, id, client),
        Some(Node::Storage(fencing, _)) => storage_view(world, locks, *fencing),
        None => NodeView::plain(if world.host_of(id).boots == 0 { "Starting" } else { "Down" }),
    };
    let tone = view.tone.or(Some(Tone::Plain));
    if config.client_ids().contains(id) {
        NodeView { tone: Some(colour(world, id)), ..view }
    } else if config.sentinel_ids().contains(id) {
        NodeView { tone, ..view }
    } else {
        let is_storage = !config.server_ids().contains(id);
        let thing = match world.lock(id) {
            _ if is_storage => Thing::Write,
            Some(_) => Thing::Lock,
            None => Thing::OpenLock,
        };
        NodeView { is_storage, thing: Some(thing), mark: Some(String::new()), tone, ..view }
    }
}

fn colour(world: &World<Cluster>, client: NodeId) -> Tone {
    Tone::of_client(world.redis().client_number(client).into())
}

fn joined(parts: impl IntoIterator<Item = Option<String>>) -> scene::Parts {
    parts.into_iter().flatten().collect()
}

fn server_view(
    world: &World<Cluster>,
    locks: &LockHistory,
    id: NodeId,
    server: &Server,
) -> NodeView {
    let plain = match server.master() {
        Some(master) => NodeView {
            role: format!("Replica of {}", world.display_name(master)),
            role_noun: Some("Replica".to_owned()),
            ..NodeView::default()
        },
        None => NodeView {
            standing: status::is_replaced(world, id).then_some(Standing::Deposed),
            ..NodeView::plain("Master")
        },
    };
    if let Some((due, delay)) = world.due(id, Timer::RestartDelay).zip(world.redis().restart_delay)
    {
        let gauge = Gauge { label: "back in", full_us: delay.0, due_us: due.0, tone: Tone::Plain };
        let headline = "restart delay".to_owned();
        return NodeView { headline, gauge: Some(gauge), ..plain };
    }
    let lock = world.lock(id);
    let gauge = lock.and_then(|lock| {
        Some(Gauge {
            label: "expires in",
            full_us: gauge_us(lock.expires_ms?.abs_diff(lock.since_ms)),
            due_us: world.now().0 + gauge_us(world.ttl_ms(id, lock)?),
            tone: colour(world, lock.writer),
        })
    });
    let skew_us = world.host_of(id).clocks.skew_us;
    let sign = if skew_us < 0 { '−' } else { '+' };
    let (replication, is_loss) = match (server.upstream(), locks.discarded.get(id)) {
        (None, _) => {
            (server.write_error(world.clocks(id)).map(|_| "rejects writes".to_owned()), false)
        }
        (Some((_, Upstream::Down | Upstream::Syncing)), _) => (Some("link down".to_owned()), false),
        (_, None | Some(0)) => (None, false),
        (_, Some(1)) => (Some("lost 1 write".to_owned()), true),
        (_, Some(writes)) => (Some(format!("lost {writes} writes")), true),
    };
    // While the lock is still missing, the loss is all that matters about a replica.
    let loss = replication.as_ref().filter(|_| is_loss && lock.is_none());
    let state = loss.map(|text| scene::StateLine::strong(text, Tone::Bad)).into_iter().collect();
    let offender = locks.tampered.get(id);
    NodeView {
        headline: lock.map_or("lock is free".to_owned(), |it| {
            format!("lock = {}", world.display_name(it.writer))
        }),
        tone: lock.map(|lock| colour(world, lock.writer)),
        caption: joined([
            (skew_us != 0).then(|| format!("clock {sign}{}", duration(skew_us.unsigned_abs()))),
            replication,
            lock.filter(|lock| lock.expires_ms.is_none()).map(|_| "no TTL".to_owned()),
            first_value(server),
        ]),
        alert: offender
            .map_or(String::new(), |it| format!("not {}'s lock", world.display_name(*it))),
        gauge,
        state,
        ..plain
    }
}

/// The first key that is not part of the lock, so that servers with different data look different.
fn first_value(server: &Server) -> Option<String> {
    let mut entries = server.data().keys.entries();
    let (key, entry) = entries.find(|(key, _)| ![LOCK_KEY, FENCE_KEY].contains(&&*key.text()))?;
    Some(format!("{key} = {}", entry.value))
}

/// A TTL from the console can have any length, but a frame's numbers must stay exact in JavaScript.
fn gauge_us(ms: u64) -> u64 {
    ms.min(1 << 42) * 1_000
}

fn sentinel_view(world: &World<Cluster>, sentinel: &Sentinel) -> NodeView {
    let (config, state) = (world.redis(), sentinel.state());
    let master = world.display_name(state.master);
    let tally = |label, have, need| Some(Tally::new(label, have, config.sentinels.into(), need));
    let reports = tally("agree", sentinel.down_reports(), config.quorum.into());
    let (role, tally) = match sentinel.failover() {
        Failover::Electing(_, votes) => {
            ("candidate".to_owned(), tally("votes", votes.count(), config.votes_needed()))
        }
        Failover::Promoting(_, replica) => {
            (format!("promotes {}", world.display_name(replica)), None)
        }
        _ if sentinel.is_odown() => (format!("{master} ODOWN"), reports),
        _ if sentinel.is_sdown() => (format!("{master} SDOWN"), reports),
        Failover::Idle | Failover::Scheduled | Failover::BackingOff => {
            (format!("master is {master}"), None)
        }
    };
    let mark = Some(format!("e{}", state.current_epoch));
    let tone = sentinel.is_sdown().then_some(Tone::Warning);
    NodeView { tally, mark, tone, ..NodeView::plain(&role) }
}

fn client_view(world: &World<Cluster>, id: NodeId, client: &Client) -> NodeView {
    let (config, attempt) = (world.redis(), client.attempt());
    let (role, standing) = match client.phase() {
        Phase::Idle => ("idle", None),
        Phase::Acquiring => ("requests the lock", None),
        Phase::Waiting => ("waits to retry", None),
        Phase::Orphaned => ("only its watchdog runs", None),
        _ if attempt.is_some_and(|attempt| is_lost(world, attempt)) => {
            ("thinks it holds the lock", Some(Standing::Deposed))
        }
        Phase::Holding | Phase::Writing { .. } => ("holds the lock", Some(Standing::Leader)),
    };
    let Some(attempt) = attempt else {
        let caption = client.end_reason().map_or("", |it| end_reason_texts(it).1).into();
        return NodeView { caption, ..NodeView::plain(role) };
    };
    let (is_redlock, masters) = (config.deployment == Deployment::Redlock, config.servers.into());
    let vote = |server| match server {
        _ if attempt.granted.contains(server) => VoteMark::Granted,
        _ if attempt.denied.union(attempt.failed).contains(server) => VoteMark::Refused,
        _ => VoteMark::Pending,
    };
    let alert = match world.holders().count() {
        _ if client.phase() == Phase::Orphaned && 0 < attempt.renewals => {
            "orphaned lock".to_owned()
        }
        2 if client.phase().holds_lock() => "two holders".to_owned(),
        holders @ 3.. if client.phase().holds_lock() => format!("{holders} holders"),
        _ => String::new(),
    };
    NodeView {
        caption: attempt.fence.iter().map(|fence| format!("token {fence}")).collect(),
        tally: is_redlock
            .then(|| Tally::new("locks", attempt.granted.count(), masters, majority(masters))),
        votes: config.server_ids().iter().filter(|_| is_redlock).map(vote).collect(),
        gauge: attempt.valid_until.map(|_| Gauge {
            label: "valid for",
            full_us: config.ttl.0,
            due_us: world.due(id, Timer::Validity).unwrap_or(world.now()).0,
            tone: colour(world, id),
        }),
        alert,
        standing,
        ..NodeView::plain(role)
    }
}

/// Whether the running masters would grant the lock to another client, or have done so.
fn is_lost(world: &World<Cluster>, attempt: &Attempt) -> bool {
    let lacks = |id: &NodeId| {
        world.server(*id).is_some_and(|server| !server.is_in_restart_delay())
            && world.lock(*id).is_none_or(|lock| lock.value != attempt.token)
    };
    if world.redis().deployment == Deployment::Redlock {
        majority(world.redis().servers.into())
            <= status::masters(world).filter(lacks).count() as u64
    } else {
        status::master(world).as_ref().is_some_and(lacks)
    }
}

fn storage_view(world: &World<Cluster>, locks: &LockHistory, fencing: Fencing) -> NodeView {
    let last = world.storage().last();
    let rejected = locks.writes.rejected.and_then(|write| write.fence);
    let caption = match (fencing, last.and_then(|write| write.fence), rejected) {
        (Fencing::Off, None, _) => String::new(),
        (Fencing::Off, Some(fence), _) => format!("token {fence}, unchecked"),
        (Fencing::On, None, _) => "fencing on".to_owned(),
        (Fencing::On, Some(fence), None) => format!("fencing: token ≥ {fence}"),
        (Fencing::On, Some(fence), Some(low)) => format!("rejected {low} < {fence}"),
    };
    NodeView {
        headline: last.map_or("no write yet".to_owned(), |it| {
            format!("last write: {}", world.display_name(it.client))
        }),
        tone: last.map(|write| colour(world, write.client)),
        alert: if locks.writes.is_stale() { "stale write" } else { "" }.to_owned(),
        caption: caption.into(),
        ..NodeView::plain("Storage")
    }
}
