//! What each replica and client is waiting for. The page shows it under "Why not?".

use pbft::{Adversary, Behaviour, Client, Phase, SeqNo, Signed, SlotStatus};
use protocol::{NodeId, NodeSet};
use sim::{Sentence, World, sentence};
use system_api::{Cluster, Exchange, Quorum, Requirement, Wait, outage};

use crate::panels::phase;
use crate::service::Store;
use crate::system::{Node, Replica, adversary, byzantine, core_config, replica};

const REQUEST: Exchange =
    Exchange { request: ("request", &["request"]), reply: ("reply", &["reply"]) };
const PRE_PREPARE: Exchange = Exchange::unsolicited("PRE-PREPARE", &["pre-prepare"]);
const PREPARE: Exchange = Exchange::unsolicited("PREPARE", &["prepare"]);
const COMMIT: Exchange = Exchange::unsolicited("COMMIT", &["commit"]);
const VIEW_CHANGE: Exchange = Exchange::unsolicited("VIEW-CHANGE", &["view-change"]);
const NEW_VIEW: Exchange = Exchange::unsolicited("NEW-VIEW", &["new-view"]);

pub(crate) fn node_wait(world: &World<Cluster>, node: NodeId) -> Option<Wait> {
    let mut wait = match world.process(node)?.get::<Node>() {
        Node::Client(client) => client_wait(world, node, client)?,
        Node::Replica(local, _) if local.is_active() => ordering_wait(world, node, local)?,
        Node::Replica(local, _) => view_change_wait(world, node, local),
    };
    // What such a replica believes says nothing about what it sends.
    for requirement in &mut wait.requirements {
        for faulty in byzantine(world) {
            let state = if is_silent(world, faulty) { "is silent" } else { "is Byzantine" };
            requirement.obstacles.retain(|(other, _)| *other != faulty);
            requirement.obstacles.push((faulty, state.to_owned()));
        }
    }
    Some(wait)
}

fn client_wait(world: &World<Cluster>, node: NodeId, client: &Client<Store>) -> Option<Wait> {
    client.pending()?;
    let (config, replies) = (core_config(world.config()), client.replies());
    let matching = |result| -> NodeSet {
        replies.iter().filter(|(_, other)| *other == result).map(|(from, _)| from).collect()
    };
    let have = replies.values().map(matching).max_by_key(|it| it.count()).unwrap_or_default();
    let quorum = (config.replicas(), config.replies_needed());
    let requirement = Requirement::quorum("Matching replies".to_owned(), quorum, have, REQUEST)
        .with_obstacles(&|from| replies.get(from).map(|_| "sent a different result".to_owned()));
    let wait = Wait::reply(world, node, client.primary(), REQUEST);
    Some(Wait { requirements: vec![requirement], ..wait })
}

/// The wait for the lowest sequence number that the replica has not executed.
fn ordering_wait(world: &World<Cluster>, node: NodeId, local: &Replica) -> Option<Wait> {
    let (config, name) = (core_config(world.config()), world.display_name(node));
    let (number, primary) = (local.state().executed.next(), config.primary(local.view()));
    let Some(status) = local.slot_status(number).filter(|it| it.phase != Phase::Empty) else {
        let is_expected = local.slot_status(number).is_some() || local.pending().next().is_some();
        let question = format!("Why is {name} not pre-prepared?");
        return (is_expected && node != primary)
            .then(|| Wait::on(world, question, primary, PRE_PREPARE));
    };
    let accepted = format!("The PRE-PREPARE for sequence number {}", number.0);
    let satisfied = |label: &str| Requirement { need: 0, ..Requirement::any(label, [], PREPARE) };
    let backups = config.replicas().iter().filter(|it| *it != primary).collect();
    let prepares = (backups, config.prepares_needed());
    let prepares =
        Requirement::quorum("Matching PREPAREs".to_owned(), prepares, status.prepares, PREPARE);
    let (goal, requirements) = match status.phase {
        Phase::PrePrepared => {
            let prepares = prepares.with_obstacles(&|it| obstacle(world, it, number, &status));
            (format!("is {name} not prepared"), vec![satisfied(&accepted), prepares])
        }
        Phase::Prepared => {
            let (label, quorum) =
                ("Matching COMMITs".to_owned(), (config.replicas(), config.quorum()));
            let commits = Requirement::quorum(label, quorum, status.commits, COMMIT)
                .with_obstacles(&|it| obstacle(world, it, number, &status));
            let requirements = vec![satisfied(&accepted), satisfied("Matching PREPAREs"), commits];
            (format!("has {name} not committed"), requirements)
        }
        Phase::Empty | Phase::Committed | Phase::Executed => return None,
    };
    Some(Wait { question: format!("Why {goal}?"), requirements, depends_on: NodeSet::default() })
}

/// Why `other` has not sent the vote that a replica with this status needs.
fn obstacle(
    world: &World<Cluster>,
    other: NodeId,
    number: SeqNo,
    status: &SlotStatus,
) -> Option<String> {
    let peer = replica(world, other)?;
    let text = match phase(world, peer, number) {
        _ if status.contradictions.contains(other) => "voted for another request",
        _ if !peer.is_active() => "has moved to a view change",
        Phase::Empty => "has not accepted a PRE-PREPARE",
        Phase::PrePrepared if status.phase == Phase::Prepared => "is not prepared",
        Phase::PrePrepared | Phase::Prepared | Phase::Committed | Phase::Executed => return None,
    };
    Some(text.to_owned())
}

fn view_change_wait(world: &World<Cluster>, node: NodeId, local: &Replica) -> Wait {
    let (config, view) = (core_config(world.config()), local.view());
    let have = local.view_changes().filter(|it| it.view == view).map(Signed::signer).collect();
    let label = format!("VIEW-CHANGEs for view {}", view.0);
    let votes = Requirement::quorum(label, (config.replicas(), config.quorum()), have, VIEW_CHANGE)
        .with_obstacles(&|other| {
            let peer_view = replica(world, other)?.view();
            (peer_view != view).then(|| format!("is in view {}", peer_view.0))
        });
    let mut wait = Wait::new(
        format!("Why has {} not entered view {}?", world.display_name(node), view.0),
        votes,
    );
    let primary = Some(config.primary(view)).filter(|it| *it != node);
    let new_view =
        primary.map(|it| Requirement::any("The NEW-VIEW of the primary", [it], NEW_VIEW));
    wait.requirements.extend(new_view);
    wait
}

pub(crate) fn diagnosis(world: &World<Cluster>) -> Option<String> {
    let config = core_config(world.config());
    let replicas = Quorum::new("replicas", (config.replicas(), config.quorum()));
    let diagnosis = Quorum { timeout: "view-change timeout", ..replicas }.diagnose(world);
    diagnosis.or_else(|| silence(world))
}

/// Says so if the primary is lost while no backup expects anything of it.
pub(crate) fn unnoticed_loss(world: &World<Cluster>) -> Option<Sentence> {
    let replicas = core_config(world.config()).replicas();
    let running = || replicas.iter().filter_map(|node| replica(world, node));
    let primary = running().next()?.primary();
    let state = outage(world, primary, replicas.without([primary].into_iter().collect()))?;
    let is_idle = world.hosts().all(|(node, _)| node_wait(world, node).is_none());
    (is_idle && running().all(|local| local.primary() == primary)).then(|| {
        sentence!(
            world,
            "{} is {state}, but no request is waiting, so no backup times out",
            primary
        )
    })
}

/// Says so if the replicas that run are a quorum only with those that stay silent.
fn silence(world: &World<Cluster>) -> Option<String> {
    let config = core_config(world.config());
    let is_running = |node: &NodeId| outage(world, *node, NodeSet::default()).is_none();
    let running: NodeSet = config.replicas().iter().filter(is_running).collect();
    let silent: NodeSet = running.iter().filter(|node| is_silent(world, *node)).collect();
    let (left, total) = (running.without(silent).count(), config.replicas().count());
    if config.quorum() <= left {
        return None;
    }
    let who = match silent.count() {
        1 => format!("{} is", world.display_name(silent.first()?)),
        count => format!("{count} are"),
    };
    let verb = if left == 1 { "takes" } else { "take" };
    Some(format!("No quorum: {left} of {total} replicas {verb} part, and {who} silent"))
}

fn is_silent(world: &World<Cluster>, node: NodeId) -> bool {
    adversary(world, node).and_then(Adversary::behaviour) == Some(Behaviour::Silent)
}
