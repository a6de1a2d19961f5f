//! Everything about a node, for the inspector and for traces.

use lab::FactGroup;
use lab::kit::{Cluster, Config, Fields, facts};
use pbft::{Adversary, Behaviour, Client, Digest, Disk, Number, Phase};
use protocol::{NodeId, NodeSet, SortedMap};
use sim::World;

use crate::note::short;
use crate::service::{Store, answer};
use crate::system::{Message, Node, Replica, nodes};
use crate::{behaviours, status, trace};

/// A subtitle and groups of facts. Facts that survive a crash have a group of their own.
pub(crate) fn of_node(world: &World<Cluster>, node: NodeId) -> (String, Vec<FactGroup>) {
    let config = world.config();
    let mut groups = Vec::new();
    let subtitle =
        match world.process(node).map(lab::kit::Value::get) {
            None => "Down: its memory is gone",
            Some(Node::Client(client)) => {
                groups.push(facts("In memory: lost in a crash", of_client(config, client)));
                "Client"
            }
            Some(Node::Replica(replica, adversary)) => {
                groups.extend(adversary.behaviour().map(|behaviour| {
                    facts("Two faces", of_adversary(config, behaviour, adversary))
                }));
                groups.push(facts("Replica", of_replica(config, replica)));
                let contents = replica.state().service.0.contents();
                let value = |(key, value)| ("Has", format!("{key} = {value}"));
                groups.push(facts("Store", contents.map(value).collect()));
                if adversary.behaviour().is_some() { "Replica that lies" } else { "Replica" }
            }
        };
    if nodes(config).is_replica(node) {
        let disk: Disk<Store> = world.host(node).expect("every node has a machine").disk.get();
        groups.push(facts("On disk: survives a crash", of_disk(&disk)));
    }
    (subtitle.to_owned(), groups)
}

fn last(numbers: impl Iterator<Item = Number>) -> String {
    numbers.last().map_or("none".to_owned(), |number| number.0.to_string())
}

fn of_disk(disk: &Disk<Store>) -> Fields {
    vec![
        ("Last accepted number", last(disk.accepted.keys())),
        ("Last prepared number", last(disk.prepared.keys())),
        ("Last stable checkpoint", disk.stable.number.0.to_string()),
    ]
}

fn of_replica(config: &Config, replica: &Replica) -> Fields {
    let reached = |phase| status::reached(replica, phase).to_string();
    let (low, high) = replica.watermarks();
    let view = replica.view().0;
    let view = match replica.is_active() {
        true => ("View", view.to_string()),
        false => ("Now it", format!("wants view {view}")),
    };
    let waiting = replica.waiting().map(|request| {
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
        ("Waits for", waiting.collect::<Vec<_>>().join(", ")),
    ]
}

/// What it told whom: its votes for the last numbers, and its last lie to each node.
fn of_adversary(config: &Config, behaviour: Behaviour, adversary: &Adversary<Store>) -> Fields {
    let mut fields = vec![("Its lie", behaviours::traced(behaviour))];
    let sent: Vec<_> = adversary.sent().collect();
    for ((view, number), proposals) in sent[sent.len().saturating_sub(4)..].iter().rev() {
        let proposals = digests_sent(config, proposals).join("; ");
        fields.push(("Told", format!("number {} in view {}: {proposals}", number.0, view.0)));
    }
    for Untruth { sent, correct, to } in untruths(adversary) {
        let to = config.roster.names(to.iter());
        fields.push(("Last lie", format!("{sent} to {to}, instead of {correct}")));
    }
    fields
}

/// Which digest it told whom: `02e6 → s2 s3`.
pub(crate) fn digests_sent(config: &Config, sent: &SortedMap<Digest, NodeSet>) -> Vec<String> {
    let mut sent: Vec<(Digest, &NodeSet)> = sent.iter().collect();
    sent.sort_by_key(|(_, nodes)| nodes.iter().next());
    let story = |(digest, nodes): (Digest, &NodeSet)| whom(config, &short(digest), *nodes);
    sent.into_iter().map(story).collect()
}

/// `this → s2 s3`
pub(crate) fn whom(config: &Config, sent: &str, nodes: NodeSet) -> String {
    let names: Vec<String> = nodes.iter().map(|node| config.roster.name(node)).collect();
    format!("{sent} → {}", names.join(" "))
}

/// The last lie to some nodes.
pub(crate) struct Untruth {
    pub(crate) sent: String,
    correct: String,
    pub(crate) to: NodeSet,
}

/// The last lie to each node. Where several nodes were told the same, they stand together.
pub(crate) fn untruths(adversary: &Adversary<Store>) -> Vec<Untruth> {
    let label = |message: &Option<Message>| {
        let label = message.as_ref().map(trace::label);
        label.map_or("nothing".to_owned(), |label| format!("“{label}”"))
    };
    let mut all: Vec<Untruth> = Vec::new();
    for (node, behaviour) in adversary.last_deviations().iter() {
        let (sent, correct) = (label(&behaviour.sent), label(&behaviour.correct));
        match all.iter_mut().find(|known| (&known.sent, &known.correct) == (&sent, &correct)) {
            Some(known) => _ = known.to.insert(node),
            None => all.push(Untruth { sent, correct, to: [node].into_iter().collect() }),
        }
    }
    all
}

fn of_client(config: &Config, client: &Client<Store>) -> Fields {
    let open = client.open().map_or("nothing".to_owned(), |open| open.operation.0.to_string());
    let last = client.last();
    let mut fields = vec![
        ("Waits for an answer to", open),
        ("Equal replies that it needs", nodes(config).replies_needed().to_string()),
        ("Primary", config.roster.name(client.primary())),
        ("Answered", last.map_or("nothing".to_owned(), |(_, given)| answer(*given))),
        ("Done", last.map_or(0, |(request, _)| request.timestamp.0).to_string()),
    ];
    let reply = |(replica, given): (NodeId, &_)| {
        ("Reply", format!("“{}” of {}", answer(*given), config.roster.name(replica)))
    };
    fields.extend(client.replies().iter().map(reply));
    fields
}
