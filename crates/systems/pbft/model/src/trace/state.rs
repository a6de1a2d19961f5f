//! The state of a node as traces write it. All labels and values are a stored format.

use pbft::{Adversary, Behaviour, Client, Digest, Disk, Phase, SeqNo};
use protocol::{NodeId, NodeSet, SortedMap};
use sim::World;
use system_api::{Cluster, Config, Fields, Value};

use super::messages::label;
use crate::notes::short_digest;
use crate::service::{Store, stored_result};
use crate::system::{Message, Node, Replica, core_config};
use crate::{behaviours, deviations, status};

/// The groups of fields of a node, each with its title.
pub(super) fn groups(world: &World<Cluster>, node: NodeId) -> Vec<(&'static str, Fields)> {
    let config = world.config();
    let mut groups = Vec::new();
    match world.process(node).map(Value::get) {
        None => {}
        Some(Node::Client(client)) => {
            groups.push(("In memory: lost in a crash", client_fields(config, client)));
        }
        Some(Node::Replica(replica, adversary)) => {
            let behaviour = adversary.behaviour();
            groups
                .extend(behaviour.map(|it| ("Two faces", adversary_fields(config, it, adversary))));
            groups.push(("Replica", replica_fields(config, replica)));
            let contents = replica.state().service.0.contents();
            let value = |(key, value)| ("Has", format!("{key} = {value}"));
            groups.push(("Store", contents.map(value).collect()));
        }
    }
    if core_config(config).is_replica(node) {
        let disk: Disk<Store> = world.host(node).expect("every node has a host").disk.get();
        groups.push(("On disk: survives a crash", disk_fields(&disk)));
    }
    groups
}

fn last_number(numbers: impl Iterator<Item = SeqNo>) -> String {
    numbers.last().map_or("none".to_owned(), |number| number.0.to_string())
}

fn disk_fields(disk: &Disk<Store>) -> Fields {
    vec![
        ("Last accepted number", last_number(disk.accepted.keys())),
        ("Last prepared number", last_number(disk.prepared.keys())),
        ("Last stable checkpoint", disk.stable.number.0.to_string()),
    ]
}

fn replica_fields(config: &Config, replica: &Replica) -> Fields {
    let reached = |phase| status::highest_in_phase(replica, phase).to_string();
    let (low, high) = replica.watermarks();
    let view = replica.view().0;
    let view = match replica.is_active() {
        true => ("View", view.to_string()),
        false => ("Now it", format!("wants view {view}")),
    };
    let pending = replica.pending().map(|request| {
        format!("{} of {}", request.operation.0, config.roster.name(request.signer()))
    });
    vec![
        view,
        ("Primary", config.roster.name(replica.primary())),
        ("Accepted", reached(Phase::PrePrepared)),
        ("Prepared", reached(Phase::Prepared)),
        ("Committed", reached(Phase::Committed)),
        ("Executed", replica.state().executed.0.to_string()),
        ("Stable", replica.stable().number.0.to_string()),
        ("Numbers that it takes", format!("{} to {}", low.0 + 1, high.0)),
        ("Waits for", pending.collect::<Vec<_>>().join(", ")),
    ]
}

/// The replica's votes for the latest sequence numbers, and its last deviation towards each node.
fn adversary_fields(config: &Config, behaviour: Behaviour, adversary: &Adversary<Store>) -> Fields {
    let mut fields = vec![("Its lie", behaviours::trace_name(behaviour))];
    let sent: Vec<_> = adversary.sent().collect();
    for ((view, number), digests) in sent.iter().rev().take(4) {
        let digests = digests_sent(config, digests);
        fields.push(("Told", format!("number {} in view {}: {digests}", number.0, view.0)));
    }
    let label = |message: &Option<Message>| message.as_ref().map_or("nothing".to_owned(), label);
    let groups = deviations::grouped(adversary, |it| (label(&it.sent), label(&it.correct)));
    for ((sent, correct), to) in groups {
        let to = config.roster.names(to.iter());
        fields.push(("Last lie", format!("{sent} to {to}, instead of {correct}")));
    }
    fields
}

/// Formats digests and their recipients as `02e6 → s2; 533f → s3 s4`.
fn digests_sent(config: &Config, sent: &SortedMap<Digest, NodeSet>) -> String {
    let mut sent: Vec<(Digest, &NodeSet)> = sent.iter().collect();
    sent.sort_by_key(|(_, nodes)| nodes.first());
    let part = |(digest, nodes): (Digest, &NodeSet)| {
        let names: Vec<String> = nodes.iter().map(|node| config.roster.name(node)).collect();
        format!("{} → {}", short_digest(digest), names.join(" "))
    };
    sent.into_iter().map(part).collect::<Vec<_>>().join("; ")
}

fn client_fields(config: &Config, client: &Client<Store>) -> Fields {
    let pending =
        client.pending().map_or("nothing".to_owned(), |pending| pending.operation.0.to_string());
    let last = client.last();
    let mut fields = vec![
        ("Waits for an answer to", pending),
        ("Equal replies that it needs", core_config(config).replies_needed().to_string()),
        ("Primary", config.roster.name(client.primary())),
        ("Answered", last.map_or("nothing".to_owned(), |(_, result)| stored_result(*result))),
        ("Done", last.map_or(0, |(request, _)| request.timestamp.0).to_string()),
    ];
    let reply = |(replica, result): (NodeId, &_)| {
        ("Reply", format!("{} of {}", stored_result(*result), config.roster.name(replica)))
    };
    fields.extend(client.replies().iter().map(reply));
    fields
}
