//! The state of each node, for the inspector and for traces.

use etcd::{App, Cache, Member, Watcher};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Fields, facts};
use view_model::{FactGroup, format_duration};

use crate::display;
use crate::nodes::Nodes;
use crate::system::Etcd;

/// The maximum number of list items shown in one field.
const LIST_MAX: usize = 8;

pub(crate) fn inspect(world: &World<Cluster>, id: NodeId) -> (String, Vec<FactGroup>) {
    if world.etcd().member.ids().contains(id) {
        let (subtitle, raft) = raft_view::facts::<Etcd>(world, id);
        let store = world.member(id).map(|member| facts("Store", member_fields(world, id, member)));
        return (subtitle, store.into_iter().chain(raft).collect());
    }
    match world.app(id) {
        Some(app) => (
            "An application with an etcdctl console".to_owned(),
            vec![facts("Client", client_fields(world, app)), facts("Recipes", recipe_fields(app))],
        ),
        None if world.config().roster.is_client(id) => {
            ("Down: its memory is lost".to_owned(), Vec::new())
        }
        None => {
            let last = world.storage(id).last();
            let fields = vec![
                ("Last writer", list(last.map(|write| world.display_name(write.client)))),
                ("Fencing token", list(last.and_then(|write| write.fence))),
            ];
            ("The resource that the lock protects".to_owned(), vec![facts("On disk", fields)])
        }
    }
}

fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let mut items = items.into_iter();
    let shown: Vec<String> = items.by_ref().take(LIST_MAX).map(|it| it.to_string()).collect();
    match items.count() {
        _ if shown.is_empty() => "none".to_owned(),
        0 => shown.join("; "),
        more => format!("{}; {more} more", shown.join("; ")),
    }
}

fn member_fields(world: &World<Cluster>, id: NodeId, member: &Member) -> Fields {
    let (store, names) = (member.store(), |node| world.display_name(node));
    let leases = store.leases().map(|(lease, it)| {
        let remaining = world.lease_remaining(id, lease).map(|remaining| {
            format!(", {} left", format_duration(remaining.0 / 100_000 * 100_000))
        });
        format!("{lease}: TTL {} s{}", it.ttl, remaining.unwrap_or_default())
    });
    let watches = member.watchers().iter().map(|Watcher { caller, watch, .. }| {
        format!("{} on {}", names(caller.client), display::keys(&watch.keys))
    });
    let pending = member.pending().map(|(caller, it)| {
        format!("{} of {}", display::request(it, &names), names(caller.client))
    });
    vec![
        ("Revision", store.revision().to_string()),
        ("Compacted revision", list(Some(store.compacted()).filter(|it| 0 < *it))),
        ("Keys", store.keys().len().to_string()),
        ("Leases", list(leases)),
        ("Watches", list(watches)),
        ("Pending requests", list(pending)),
    ]
}

fn client_fields(world: &World<Cluster>, app: &App) -> Fields {
    let (client, names) = (app.client(), |node| world.display_name(node));
    let watches = client.watches().iter().map(|open| {
        let from = match open.watch.start {
            0 => "now".to_owned(),
            start => format!("revision {start}"),
        };
        let member = open.stream.map_or("no member".to_owned(), |(member, _)| names(member));
        format!("{} from {from}, on {member}", display::keys(&open.watch.keys))
    });
    let calls = client.calls().map(|(call, _)| display::request(&call.request, &names).to_string());
    vec![
        ("Endpoint", names(client.endpoint())),
        ("Open requests", list(calls)),
        ("Watches", list(watches)),
        ("Leases kept alive", list(client.leases())),
    ]
}

fn recipe_fields(app: &App) -> Fields {
    let contender = app.contender();
    let leader = app.observer().and_then(Cache::oldest);
    let cached = app.discovery().into_iter().flat_map(Cache::entries);
    vec![
        ("Lock or election key", list(contender.and_then(|it| it.key()).map(display::text))),
        ("Fencing token", list(contender.and_then(etcd::Contender::revision))),
        ("Last bid", list(app.end_reason().map(|reason| display::end_reason(reason).1))),
        ("Observed leader", list(leader.map(|kv| display::text(&kv.value)))),
        ("Registered key", list(app.registration().map(|it| display::text(it.key())))),
        ("Cache", list(cached.map(|kv| display::key_value(&kv.key, &kv.value)))),
        ("Cache revision", list(app.discovery().and_then(Cache::revision))),
    ]
}
