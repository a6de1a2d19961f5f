//! The state of a node, for the inspector.

use pbft::{Adversary, Behaviour, Client, Disk, Phase, Request, SeqNo};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Config, Fields, Value, facts};
use view_model::FactGroup;

use crate::deviations::{self, Equivocation};
use crate::labels::letter;
use crate::panels::current_number;
use crate::service::{Operation, Store, result_text};
use crate::system::{Node, Replica, core_config};
use crate::{behaviours, status};

/// A subtitle and groups of facts. Facts that survive a crash have a group of their own.
pub(crate) fn node_facts(world: &World<Cluster>, node: NodeId) -> (String, Vec<FactGroup>) {
    let config = world.config();
    let mut groups = Vec::new();
    let subtitle = match world.process(node).map(Value::get) {
        None => "Down: its memory is lost",
        Some(Node::Client(client)) => {
            groups.push(facts("In memory: lost in a crash", client_facts(config, client)));
            "Client"
        }
        Some(Node::Replica(replica, adversary)) => {
            let behaviour = adversary.behaviour();
            let byzantine = behaviour.map(|it| adversary_facts(world, it, adversary));
            groups.extend(byzantine.map(|fields| facts("Byzantine behaviour", fields)));
            groups.push(facts("Replica", replica_facts(config, replica)));
            let contents = replica.state().service.0.contents();
            let entry = |(key, value)| ("Entry", format!("{key} = {value}"));
            groups.push(facts("Store", contents.map(entry).collect()));
            if behaviour.is_some() { "Byzantine replica" } else { "Replica" }
        }
    };
    if core_config(config).is_replica(node) {
        let disk: Disk<Store> = world.host(node).expect("every node has a host").disk.get();
        groups.push(facts("On disk: survives a crash", disk_facts(&disk)));
    }
    (subtitle.to_owned(), groups)
}

/// Formats a request as `A (put x 7)`.
fn request_text(request: &Request<Operation>) -> String {
    format!("{} ({})", letter(request.id), request.operation.0)
}

fn or_none(text: Option<String>) -> String {
    text.unwrap_or_else(|| "none".to_owned())
}

fn disk_facts(disk: &Disk<Store>) -> Fields {
    let number = |it: Option<SeqNo>| or_none(it.map(|number| number.0.to_string()));
    vec![
        ("View", disk.view.0.to_string()),
        ("Highest pre-prepared", number(disk.accepted.keys().last())),
        ("Highest prepared", number(disk.prepared.keys().last())),
        ("Stable checkpoint", disk.stable.number.0.to_string()),
    ]
}

fn replica_facts(config: &Config, replica: &Replica) -> Fields {
    let reached = |phase| status::highest_in_phase(replica, phase).to_string();
    let (low, high) = replica.watermarks();
    let changing = if replica.is_active() { "" } else { " (view change in progress)" };
    let pending =
        replica.pending().map(|it| request_text(it)).reduce(|all, it| format!("{all}, {it}"));
    vec![
        ("View", format!("{}{changing}", replica.view().0)),
        ("Primary", config.roster.display_name(replica.primary())),
        ("Highest pre-prepared", reached(Phase::PrePrepared)),
        ("Highest prepared", reached(Phase::Prepared)),
        ("Highest committed", reached(Phase::Committed)),
        ("Last executed", replica.state().executed.0.to_string()),
        ("Stable checkpoint", replica.stable().number.0.to_string()),
        ("Watermarks", format!("low {}, high {}", low.0, high.0)),
        ("Pending requests", or_none(pending)),
    ]
}

fn adversary_facts(
    world: &World<Cluster>,
    behaviour: Behaviour,
    adversary: &Adversary<Store>,
) -> Fields {
    let roster = &world.config().roster;
    let mut fields = vec![("Behaviour", behaviours::summary(behaviour).to_owned())];
    if let Some(found) = Equivocation::find(adversary, current_number(world)) {
        fields.push(("Equivocation", format!("#{}: {}", found.number.0, found.phrase(roster))));
    }
    let deviations = deviations::latest(roster, adversary).into_iter();
    fields.extend(deviations.map(|phrase| ("Last deviation", phrase)));
    fields
}

fn client_facts(config: &Config, client: &Client<Store>) -> Fields {
    let result = |(it, result): (_, &_)| format!("{}: {}", request_text(it), result_text(*result));
    let mut fields = vec![
        ("Outstanding request", or_none(client.pending().map(request_text))),
        ("Matching replies needed", core_config(config).replies_needed().to_string()),
        ("Primary", config.roster.display_name(client.primary())),
        ("Last result", or_none(client.last().map(result))),
    ];
    let reply = |(replica, result): (NodeId, &_)| {
        (
            "Reply",
            format!("“{}” from {}", result_text(*result), config.roster.display_name(replica)),
        )
    };
    fields.extend(client.replies().iter().map(reply));
    fields
}
