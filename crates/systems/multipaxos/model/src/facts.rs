//! The state of a node, for the inspector and for traces. Traces are a stored format: a reworded
//! label needs its row in `trace.rs`, and a reworded value needs `Wording::pick`.

use kv_store::{Answer, Client, Outcome, Phase};
use multipaxos::{Node, Replica, Role, Server, Slot};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Config, Fields, Wording, facts};
use view_model::FactGroup;

use crate::messages::outcome_text;
use crate::notes::servers;
use crate::system::{core_config, disk, server};

/// A subtitle and groups of facts. Facts that survive a crash have a group of their own.
pub(crate) fn node_facts(
    world: &World<Cluster>,
    node: NodeId,
    wording: Wording,
) -> (String, Vec<FactGroup>) {
    let config = world.config();
    let mut groups = Vec::new();
    if core_config(config).servers.contains(node) {
        let executed = server(world, node).map_or(Slot(0), |it| it.replica().executed());
        let fields = disk_fields(&disk(world, node), executed, wording);
        groups.push(facts("On disk: survives a crash", fields));
    }
    let subtitle = match world.process(node).map(system_api::Value::get) {
        None => "Down: volatile state lost",
        Some(Node::Client(client)) => {
            let fields = client_fields(config, client, wording);
            groups.push(facts("In memory: lost in a crash", fields));
            "Client: sends one request at a time"
        }
        Some(Node::Server(server)) => {
            groups.push(facts("Ballots", role_fields(config, server, wording)));
            groups.push(facts("Slots", replica_fields(server, wording)));
            "Server"
        }
    };
    (subtitle.to_owned(), groups)
}

/// Accepted slots that are already executed are omitted.
fn disk_fields(disk: &multipaxos::Disk, executed: Slot, wording: Wording) -> Fields {
    let accepted = disk.acceptor.accepted().after(executed).map(|(slot, _)| slot);
    vec![
        ("Promised ballot", wording.optional(disk.acceptor.promised())),
        ("Accepted, not executed", list(accepted)),
        ("Checkpoint slot", disk.checkpoint.executed().0.to_string()),
        ("Last round used", disk.round.to_string()),
    ]
}

fn role_fields(config: &Config, server: &Server, wording: Wording) -> Fields {
    let state = |shown, traced| ("State", wording.pick(shown, traced).to_owned());
    let promised = |by| ("Promises from", wording.names(&config.roster, by));
    match server.role() {
        Role::Following { leader } => {
            let leader = leader.map_or("unknown".to_owned(), |it| wording.name(&config.roster, it));
            vec![state("follower", "follows"), ("Leader", leader)]
        }
        Role::Preparing(promises) => vec![
            state("phase 1 (Prepare)", "prepares"),
            ("Ballot", promises.ballot().to_string()),
            promised(promises.acceptors()),
        ],
        Role::Leading(leading) => {
            let mut fields = vec![
                state("leader", "leads"),
                ("Ballot", leading.promises.ballot().to_string()),
                promised(leading.promises.acceptors()),
                ("Slots in flight", list(leading.in_flight.iter().map(|(slot, _)| slot))),
                ("Window end", server.window_end().0.to_string()),
                ("Queued commands", leading.queue.len().to_string()),
            ];
            let clock = wording.pick("(local clock)", "of its clock");
            let until = |it: protocol::Micros| format!("{} ms {clock}", it.0 / 1_000);
            fields.extend(server.lease_until().map(|it| ("Lease expiry", until(it))));
            fields
        }
    }
}

fn replica_fields(server: &Server, wording: Wording) -> Fields {
    let replica = server.replica();
    let mut fields = vec![("Executed up to slot", replica.executed().0.to_string())];
    fields.extend(gap(replica).map(|slot| ("Gap at slot", slot.0.to_string())));
    let later = replica.chosen().after(replica.executed()).map(|(slot, _)| slot);
    fields.push(("Chosen, not executed", list(later)));
    fields.push(("Members", servers(server.members())));
    let changes = replica.state().changes().after(replica.executed().next());
    let onwards = wording.pick("onwards", "on");
    let change = |(from, members): (Slot, &_)| {
        ("Next configuration", format!("{} from slot {} {onwards}", servers(*members), from.0))
    };
    fields.extend(changes.map(change));
    let contents = replica.state().machine().contents();
    fields.extend(contents.map(|(key, value)| ("Store entry", format!("{key}={value}"))));
    fields
}

/// The first slot without a learned value, if a later slot has one.
pub(crate) fn gap(replica: &Replica) -> Option<Slot> {
    let next = replica.executed().next();
    (!replica.is_chosen(next) && replica.chosen().after(next).next().is_some()).then_some(next)
}

pub(crate) fn list(slots: impl Iterator<Item = Slot>) -> String {
    let slots: Vec<String> = slots.map(|slot| slot.0.to_string()).collect();
    if slots.is_empty() { "none".to_owned() } else { slots.join(", ") }
}

fn client_fields(config: &Config, client: &Client, wording: Wording) -> Fields {
    let mut fields = match client.phase() {
        Phase::Idle => vec![("State", wording.pick("idle", "is idle").to_owned())],
        Phase::Pending { request, server, attempts, .. } => vec![
            ("Pending request", request.operation.to_string()),
            ("Server", wording.name(&config.roster, *server)),
            ("Attempts", attempts.to_string()),
        ],
    };
    fields.push(("Presumed leader", wording.name(&config.roster, client.leader_hint())));
    fields.push(("Queued operations", client.queued().to_string()));
    fields.extend(client.session().map(|session| ("Session", session.0.to_string())));
    if let Some((operation, outcome)) = client.last() {
        let outcome = match (outcome, wording) {
            (None, _) => "nothing".to_owned(),
            (Some(outcome), Wording::Inspector) => result_text(outcome),
            (Some(outcome), Wording::Trace) => outcome_text(outcome),
        };
        fields.extend([("Last operation", operation.short()), ("Result", outcome)]);
    }
    fields
}

fn result_text(outcome: Outcome) -> String {
    if let Outcome::Applied(Answer::Mismatch(found)) = outcome {
        format!("failed: the value is {}", outcome_text(Outcome::Applied(Answer::Value(found))))
    } else if outcome == Outcome::Applied(Answer::TooLong) {
        "failed: size limit exceeded".to_owned()
    } else {
        outcome_text(outcome)
    }
}
