//! What a client is doing, as its node and its card beside the keys show it.

use std::collections::BTreeMap;

use etcd::{
    App, Cache, CallId, ClientNote, Contender, Ending, Phase, Purpose, Request, WatchResponse,
};
use lab::NodeView;
use lab::kit::Cluster;
use mvcc::Bytes;
use protocol::NodeId;
use scene::Tone;
use sim::World;

use super::line;
use crate::nodes::Nodes;
use crate::observed::Observed;
use crate::words;

/// The main occupation of a client.
pub(crate) struct Activity {
    /// In one word: `Waiting`.
    pub(crate) role: &'static str,
    pub(crate) tone: Tone,
    /// Its most important fact, which may be empty: `watches lock/4`.
    pub(crate) detail: String,
}

impl Activity {
    const fn plain(role: &'static str, detail: String) -> Self {
        Self { role, tone: Tone::Plain, detail }
    }
}

pub(crate) fn activity(world: &World<Cluster>, observed: &Observed, id: NodeId) -> Activity {
    let Some(app) = world.app(id) else {
        return match world.machine(id).boots {
            0 => Activity::plain("Starting", String::new()),
            _ => Activity { tone: Tone::Bad, ..Activity::plain("Down", String::new()) },
        };
    };
    if let Some(contender) = app.contender() {
        contending(world, contender)
    } else if let Some(cache) = app.discovery() {
        discovering(cache)
    } else if let Some(cache) = app.observer() {
        let leader = cache.oldest().map(|kv| format!("leader: {}", words::text(&kv.value)));
        Activity::plain("Observing", leader.unwrap_or_else(|| "no leader".to_owned()))
    } else if let Some(registration) = app.registration() {
        let role = if registration.lease().is_some() { "Registered" } else { "Registering" };
        Activity::plain(role, words::text(registration.key()))
    } else {
        requesting(app, observed.received(id))
    }
}

fn contending(world: &World<Cluster>, contender: &Contender) -> Activity {
    let key = contender.key().map(words::text).unwrap_or_default();
    match contender.phase() {
        Phase::Granting => Activity::plain("Contending", "requests a lease".to_owned()),
        Phase::Enqueuing => Activity::plain("Contending", "creates its key".to_owned()),
        Phase::Searching => Activity::plain("Contending", "reads the queue".to_owned()),
        Phase::Checking => Activity::plain("Contending", "checks its key".to_owned()),
        Phase::Waiting(ahead) => {
            Activity::plain("Waiting", format!("watches {}", words::text(ahead)))
        }
        Phase::Releasing => Activity::plain("Releasing", key),
        Phase::Holding | Phase::Writing { .. } => {
            let role =
                if contender.contest().purpose == Purpose::Lock { "Holding" } else { "Leading" };
            let token = contender.revision().filter(|_| world.etcd().storage.is_some());
            let (tone, detail) = match (has_lost_key(world, contender), token) {
                (true, None) => (Tone::Bad, "its key is gone".to_owned()),
                (true, Some(token)) => (Tone::Bad, format!("stale token {token}")),
                (false, None) => (Tone::Good, format!("owns {key}")),
                (false, Some(token)) => (Tone::Good, format!("token {token}")),
            };
            Activity { role, tone, detail }
        }
    }
}

/// Whether some member has applied the deletion of its key. The contender may not know.
fn has_lost_key(world: &World<Cluster>, contender: &Contender) -> bool {
    let (Some(key), Some(created)) = (contender.key(), contender.revision()) else { return false };
    let stores = world.members().map(|(_, member)| member.store());
    let mut later = stores.filter(|store| created < store.revision());
    later.any(|store| store.get(key).is_none_or(|kv| kv.create_revision != created))
}

fn discovering(cache: &Cache) -> Activity {
    let short =
        |key: &Bytes| words::text(&key.strip_prefix(&*cache.keys().key).unwrap_or(key).into());
    let list =
        |keys: &mut dyn Iterator<Item = &Bytes>| keys.map(short).collect::<Vec<_>>().join(", ");
    if cache.revision().is_none() {
        Activity::plain("Listing", words::keys(cache.keys()))
    } else if cache.pods().next().is_some() {
        Activity {
            role: "Watching",
            tone: Tone::Good,
            detail: format!("runs {}", list(&mut cache.pods())),
        }
    } else if cache.entries().len() == 0 {
        Activity::plain("Watching", "cache is empty".to_owned())
    } else {
        Activity::plain(
            "Watching",
            format!("cache: {}", list(&mut cache.entries().map(|kv| &kv.key))),
        )
    }
}

/// A client without a recipe shows what it waits for, or else what it received last.
fn requesting(app: &App, received: Option<&ClientNote>) -> Activity {
    let client = app.client();
    let role = if client.watches().is_empty() { "Client" } else { "Watching" };
    let failed = |why: &str| Activity { role, tone: Tone::Doubt, detail: why.to_owned() };
    if client.calls().any(|(call, _)| call.id != CallId::KEEP_ALIVE) {
        return Activity::plain(role, "awaits a reply".to_owned());
    }
    // The last request of a bid revokes its lease, which says less than how the bid ended.
    let received = received.filter(|note| app.ending().is_none() || !is_revocation(note));
    match (app.ending(), received) {
        (Some(Ending::Released), None) => Activity::plain(role, "released".to_owned()),
        (Some(ending), None) => failed(words::ending(ending).1),
        (_, Some(ClientNote::Completed { result: Ok(reply), .. })) => {
            Activity::plain(role, words::response(&reply.response))
        }
        (_, Some(ClientNote::Completed { result: Err(failure), .. })) => {
            failed(words::brief(*failure))
        }
        (_, Some(ClientNote::Watched { response: WatchResponse::Events(events), .. })) => {
            Activity::plain(role, words::events(&events[events.len() - 1..]))
        }
        (_, Some(_)) => failed("watch cancelled"),
        (None, None) => {
            let watched = client.watches().first().map(|open| words::keys(&open.watch.keys));
            Activity::plain(role, watched.map_or(String::new(), |keys| format!("watches {keys}")))
        }
    }
}

fn is_revocation(note: &ClientNote) -> bool {
    let ClientNote::Completed { call, .. } = note else { return false };
    matches!(*call.request, Request::Store(mvcc::Request::LeaseRevoke(_)))
}

pub(super) fn view(world: &World<Cluster>, observed: &Observed, id: NodeId) -> NodeView {
    let Activity { role, tone, detail } = activity(world, observed, id);
    let connection = world.client(id).map(|client| {
        let stream = client.watches().first().and_then(|open| open.stream);
        let member = stream.map_or(client.endpoint(), |(member, _)| member);
        let verb =
            if stream.is_some() || client.is_connected() { "connected" } else { "connecting" };
        format!("{verb} to {}", world.name(member))
    });
    let lines = [
        (!detail.is_empty()).then(|| line(detail, tone)),
        connection.map(|it| line(it, Tone::Plain)),
    ];
    let state: Vec<_> = lines.into_iter().flatten().collect();
    let caption = state.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join(" · ");
    NodeView { caption, state, ..NodeView::plain(role) }
}

/// A sentence for each lock and election: who believes that it is the holder, and how many wait.
pub(crate) fn contests(world: &World<Cluster>) -> Vec<String> {
    let mut contests: BTreeMap<&Bytes, Vec<(NodeId, &Contender)>> = BTreeMap::new();
    for (id, contender) in world.contenders() {
        contests.entry(&contender.contest().name).or_default().push((id, contender));
    }
    let sentence = |all: Vec<(NodeId, &Contender)>| {
        let title =
            if all[0].1.contest().purpose == Purpose::Lock { "lock holder" } else { "leader" };
        let holders: Vec<NodeId> =
            all.iter().filter(|(_, it)| it.phase().holds()).map(|(id, _)| *id).collect();
        let names = world.config().roster.names(holders.iter().copied());
        let who = match holders.len() {
            0 => format!("No client acts as {title}"),
            1 => format!("{names} acts as {title}"),
            _ => format!("{names} each act as {title}"),
        };
        match all.iter().filter(|(_, it)| matches!(it.phase(), Phase::Waiting(_))).count() {
            0 => format!("{who}."),
            1 => format!("{who}; 1 waits."),
            many => format!("{who}; {many} wait."),
        }
    };
    contests.into_values().map(sentence).collect()
}
