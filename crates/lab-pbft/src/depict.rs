//! Appearance of replicas and clients. Colours stand for views.

use lab::kit::{Cluster, Config, Value};
use lab::{Narration, NodeView};
use pbft::{Adversary, Behaviour, Client, Phase};
use protocol::NodeId;
use scene::Tone;
use sim::World;

use crate::certificates::{current, progress};
use crate::service::{Store, answer};
use crate::system::{Node, Replica, byzantine, nodes, replicas};
use crate::{behaviours, facts};

/// Appearance of a node, running or not.
pub(crate) fn node_view(world: &World<Cluster>, node: NodeId) -> NodeView {
    let config = world.config();
    match world.process(node).map(Value::get) {
        Some(Node::Replica(replica, adversary)) => {
            let view = of_replica(world, replica);
            let Some(behaviour) = adversary.behaviour() else { return view };
            let role = format!("{} that lies", view.role);
            let caption = faces(world, behaviour, adversary);
            NodeView { role, caption, ..view }
        }
        Some(Node::Client(client)) => of_client(config, client),
        None if nodes(config).is_replica(node) => {
            let host = world.host(node).expect("every node has a machine");
            NodeView::plain(if host.boots == 0 { "Starting" } else { "Down" })
        }
        None => NodeView::plain("Client"),
    }
}

/// Its two faces: what it has told whom about the current number if it contradicts itself. Else its
/// lie, and the last one that it told each node.
fn faces(world: &World<Cluster>, behaviour: Behaviour, adversary: &Adversary<Store>) -> String {
    let (config, number) = (world.config(), current(world));
    let sent = adversary.sent().filter(|((_, known), _)| *known == number).last();
    let parts = if let Some((_, proposals)) = sent.filter(|(_, proposals)| 1 < proposals.len()) {
        facts::digests_sent(config, proposals)
    } else {
        let behaviours = facts::untruths(adversary).into_iter();
        let behaviours = behaviours.map(|it| facts::whom(config, &it.sent, it.to));
        std::iter::once(behaviours::short(behaviour)).chain(behaviours).collect()
    };
    parts.join(" · ")
}

fn of_replica(world: &World<Cluster>, replica: &Replica) -> NodeView {
    let role = match (replica.is_active(), replica.is_primary()) {
        (false, _) => "Between views",
        (true, true) => "Primary",
        (true, false) => "Backup",
    };
    let caption = standing(world, replica);
    NodeView { caption, ..NodeView::plain(role) }
}

/// The phase of a replica with the current number, and what it still needs.
fn standing(world: &World<Cluster>, replica: &Replica) -> String {
    let (config, number) = (nodes(world.config()), current(world));
    let executed = format!("executed {}", replica.state().executed.0);
    let Some(it) = progress(replica, number) else { return executed };
    let (prepares, commits) = (it.prepares.count(), it.commits.count());
    match it.phase {
        Phase::Empty | Phase::Executed => executed,
        Phase::PrePrepared => {
            format!("prepares {prepares}/{}", config.prepares_needed())
        }
        Phase::Prepared => format!("commits {commits}/{}", config.quorum()),
        Phase::Committed => "committed".to_owned(),
    }
}

fn of_client(config: &Config, client: &Client<Store>) -> NodeView {
    let (caption, tone) = match (client.open(), client.last()) {
        (Some(open), _) => (
            format!("{} → {}", open.operation.0, config.roster.name(client.primary())),
            Tone::Doubt,
        ),
        (None, Some((request, given))) => {
            (format!("{}: {}", request.operation.0, answer(*given)), Tone::Good)
        }
        (None, None) => ("idle".to_owned(), Tone::Plain),
    };
    NodeView { caption, tone: Some(tone), ..NodeView::plain("Client") }
}

/// Says so if more replicas lie than PBFT bears.
fn excess_faulty(world: &World<Cluster>) -> Option<String> {
    let config = nodes(world.config());
    let (behaviour, bears) =
        (byzantine(world).count() as u64, (u64::from(config.replicas) - 1) / 3);
    (bears < behaviour).then(|| {
        let names = world.config().roster.names(byzantine(world));
        format!(
            "More liars than PBFT bears: {names}. {} replicas bear {bears} (OSDI 1999, 3).",
            config.replicas
        )
    })
}

/// The narration when only the current state is known.
pub(crate) fn narrate(world: &World<Cluster>) -> Narration {
    let config = nodes(world.config());
    let running = replicas(world).count() as u64;
    let executed = replicas(world).map(|(_, replica)| replica.state().executed.0).max();
    let (headline, section) = if let Some(byzantine) = excess_faulty(world) {
        (byzantine, "3")
    } else if world.hosts().all(|(_, host)| host.boots == 0) {
        (format!("{} replicas are about to agree on an order.", config.replicas), "4")
    } else if running < config.quorum() {
        (
            format!(
                "{running} of {} replicas run, and {} are needed.",
                config.replicas,
                config.quorum()
            ),
            "4",
        )
    } else {
        let words = match executed {
            None | Some(0) => "No request is executed yet.".to_owned(),
            Some(last) => format!("The last executed number is {last}."),
        };
        (words, "4.2")
    };
    Narration { headline, detail: String::new(), rule: format!("OSDI 1999, {section}") }
}
