//! The state of each node, for the inspector and for traces.

use std::collections::BTreeSet;

use fenced_storage::Storage;
use protocol::NodeId;
use redis::{Bytes, Client, Dataset, Failover, Node, Phase, Sentinel, Server, Upstream};
use scene::TablePanel;
use sim::World;
use system_api::{Cluster, Fields, facts};
use view_model::FactGroup;

use crate::nodes::Nodes;
use crate::notes::end_reason_texts;

pub(crate) fn node_facts(world: &World<Cluster>, id: NodeId) -> (String, Vec<FactGroup>) {
    let (subtitle, memory) = match world.node(id) {
        None => ("Down: its memory is lost", Fields::new()),
        Some(Node::Server(server)) => ("Redis server", server_fields(world, server)),
        Some(Node::Sentinel(sentinel)) => ("Monitors the master", sentinel_fields(sentinel)),
        Some(Node::Storage(_, storage)) => {
            ("The resource that the lock protects", storage_fields(world, storage))
        }
        Some(Node::Client(client)) => {
            ("A worker and a redis-cli console", client_fields(world, client))
        }
    };
    let groups = [facts("In memory", memory), facts("On disk", disk_fields(world, id))];
    (subtitle.to_owned(), groups.into_iter().filter(|group| !group.facts.is_empty()).collect())
}

fn or_none(value: Option<impl ToString>) -> String {
    value.map_or("none".to_owned(), |value| value.to_string())
}

fn disk_fields(world: &World<Cluster>, id: NodeId) -> Fields {
    let (config, disk) = (world.redis(), world.disk(id));
    if config.server_ids().contains(id) {
        dataset_fields(&disk.data)
    } else if config.sentinel_ids().contains(id) {
        let vote = disk
            .sentinel
            .vote
            .map(|(epoch, it)| format!("{} in epoch {epoch}", world.display_name(it)));
        vec![
            ("Master", world.display_name(disk.sentinel.master)),
            ("Config epoch", disk.sentinel.config_epoch.to_string()),
            ("Current epoch", disk.sentinel.current_epoch.to_string()),
            ("Vote", or_none(vote)),
        ]
    } else if id == config.storage_id() {
        storage_fields(world, &disk.storage)
    } else {
        Fields::new()
    }
}

fn dataset_fields(data: &Dataset) -> Fields {
    vec![
        ("Lock", or_none(data.keys.lock().map(|lock| &lock.value))),
        ("Keys", data.keys.entries().len().to_string()),
        ("Offset", data.history.offset().to_string()),
    ]
}

fn server_fields(world: &World<Cluster>, server: &Server) -> Fields {
    let mut fields = dataset_fields(server.data());
    if let Some((master, link)) = server.upstream() {
        let link = if link == Upstream::Up { "up" } else { "down" };
        fields.extend([("Master", world.display_name(master)), ("Master link", link.to_owned())]);
    }
    fields
}

fn sentinel_fields(sentinel: &Sentinel) -> Fields {
    let status = match (sentinel.is_sdown(), sentinel.is_odown()) {
        (_, true) => "ODOWN",
        (true, false) => "SDOWN",
        (false, false) => "up",
    };
    let failover = match sentinel.failover() {
        Failover::Idle => "none",
        Failover::Scheduled => "scheduled",
        Failover::Electing(..) => "election",
        Failover::Promoting(..) => "promotion",
        Failover::BackingOff => "backoff",
    };
    vec![("Master status", status.to_owned()), ("Failover", failover.to_owned())]
}

fn storage_fields(world: &World<Cluster>, storage: &Storage) -> Fields {
    vec![
        ("Last writer", or_none(storage.last().map(|write| world.display_name(write.client)))),
        ("Fencing token", or_none(storage.last().and_then(|write| write.fence))),
    ]
}

fn client_fields(world: &World<Cluster>, client: &Client) -> Fields {
    let attempt = client.attempt();
    let granted = attempt.iter().flat_map(|it| it.granted.iter());
    let worker = match client.phase() {
        Phase::Idle => "idle",
        Phase::Acquiring => "acquiring",
        Phase::Waiting => "waiting",
        Phase::Holding => "holding",
        Phase::Writing { .. } => "writing",
        Phase::Orphaned => "stopped",
    };
    vec![
        ("Worker", worker.to_owned()),
        ("Lock token", or_none(attempt.map(|it| &it.token))),
        ("Fencing token", or_none(attempt.and_then(|it| it.fence))),
        ("Confirmed by", world.config().roster.names(granted)),
        ("Last result", or_none(client.end_reason().map(|it| end_reason_texts(it).0))),
    ]
}

/// The keys of the running servers, side by side.
pub(crate) fn keys(world: &World<Cluster>) -> TablePanel {
    let servers = world.redis().server_ids();
    let entries = |id| world.server(id).into_iter().flat_map(|server| server.data().keys.entries());
    let keys: BTreeSet<&Bytes> = servers.iter().flat_map(entries).map(|(key, _)| key).collect();
    let row = |id: NodeId| {
        let mut entries = entries(id).peekable();
        let cells = keys.iter().map(|key| entries.next_if(|(stored, _)| stored == key));
        let values = cells.map(|cell| cell.map_or(String::new(), |(_, it)| it.value.to_string()));
        (id.0, values.collect())
    };
    TablePanel {
        title: "Keys".to_owned(),
        columns: keys.iter().map(ToString::to_string).collect(),
        rows: servers.iter().map(row).collect(),
    }
}
