//! The state of a node as traces write it (`docs/reference/trace/multipaxos.md`). Its titles,
//! labels and values are a stored format, so they do not follow the wording of the inspector.

use kv_store::{Client, Phase};
use multipaxos::{Node, Role, Server, Slot};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Config, Fields, Json, TracedStates, Tracer, facts};
use view_model::FactGroup;

use crate::facts::{gap, list};
use crate::messages::outcome_text;
use crate::notes::servers;
use crate::system::{core_config, disk, server};

/// Remembers the last traced state of each node.
#[derive(Default)]
pub(crate) struct StateTracer(TracedStates);

impl Tracer for StateTracer {
    fn state(&mut self, world: &World<Cluster>, node: NodeId) -> Option<Json> {
        self.0.diff(node, &groups(world, node))
    }
}

fn groups(world: &World<Cluster>, node: NodeId) -> Vec<FactGroup> {
    let config = world.config();
    let mut groups = Vec::new();
    if core_config(config).servers.contains(node) {
        let executed = server(world, node).map_or(Slot(0), |it| it.replica().executed());
        groups.push(facts("On disk: survives a crash", disk_fields(&disk(world, node), executed)));
    }
    match world.process(node).map(system_api::Value::get) {
        None => {}
        Some(Node::Client(client)) => {
            groups.push(facts("In memory: lost in a crash", client_fields(config, client)));
        }
        Some(Node::Server(server)) => {
            groups.push(facts("Ballots", role_fields(config, server)));
            groups.push(facts("Slots", replica_fields(server)));
        }
    }
    groups
}

/// Accepted slots that are already executed are omitted.
fn disk_fields(disk: &multipaxos::Disk, executed: Slot) -> Fields {
    let accepted = disk.acceptor.accepted().after(executed).map(|(slot, _)| slot);
    vec![
        ("Promised", disk.acceptor.promised().map_or("nothing".to_owned(), |it| it.to_string())),
        ("Accepted", list(accepted)),
        ("Checkpoint after slot", disk.checkpoint.executed().0.to_string()),
        ("Last round of its own", disk.round.to_string()),
    ]
}

fn role_fields(config: &Config, server: &Server) -> Fields {
    let state = |value: &str| ("Now it", value.to_owned());
    match server.role() {
        Role::Following { leader } => {
            let leader = leader.map_or("unknown".to_owned(), |it| config.roster.name(it));
            vec![state("follows"), ("Leader", leader)]
        }
        Role::Preparing(promises) => vec![
            state("prepares"),
            ("Own ballot", promises.ballot().to_string()),
            ("Promised by", config.roster.names(promises.acceptors().iter())),
        ],
        Role::Leading(leading) => {
            let mut fields = vec![
                state("leads"),
                ("Own ballot", leading.promises.ballot().to_string()),
                ("Promised by", config.roster.names(leading.promises.acceptors().iter())),
                ("Open", list(leading.in_flight.iter().map(|(slot, _)| slot))),
                ("May propose up to", server.window_end().0.to_string()),
                ("Values that wait", leading.queue.len().to_string()),
            ];
            let until = |it: protocol::Micros| format!("{} ms of its clock", it.0 / 1_000);
            fields.extend(server.lease_until().map(|it| ("Lease until", until(it))));
            fields
        }
    }
}

fn replica_fields(server: &Server) -> Fields {
    let replica = server.replica();
    let mut fields = vec![("Executed", replica.executed().0.to_string())];
    fields.extend(gap(replica).map(|slot| ("Lacks", slot.0.to_string())));
    let later = replica.chosen().after(replica.executed()).map(|(slot, _)| slot);
    fields.push(("Chosen, not executed", list(later)));
    fields.push(("Members", servers(server.members())));
    let changes = replica.state().changes().after(replica.executed().next());
    let change = |(from, members): (Slot, &_)| {
        ("Later members", format!("{} from slot {} on", servers(*members), from.0))
    };
    fields.extend(changes.map(change));
    let contents = replica.state().machine().contents();
    fields.extend(contents.map(|(key, value)| ("Content", format!("{key}={value}"))));
    fields
}

fn client_fields(config: &Config, client: &Client) -> Fields {
    let mut fields = match client.phase() {
        Phase::Idle => vec![("Now it", "is idle".to_owned())],
        Phase::Pending { request, server, attempts, .. } => vec![
            ("Asks for", request.operation.to_string()),
            ("Server", config.roster.name(*server)),
            ("Attempts", attempts.to_string()),
        ],
    };
    fields.push(("Believes to lead", config.roster.name(client.leader_hint())));
    fields.push(("Operations that wait", client.queued().to_string()));
    fields.extend(client.session().map(|session| ("Session", session.0.to_string())));
    if let Some((operation, outcome)) = client.last() {
        let outcome = outcome.map_or("nothing".to_owned(), outcome_text);
        fields.extend([("Ended", operation.short()), ("with", outcome)]);
    }
    fields
}
