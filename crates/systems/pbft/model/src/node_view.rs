//! How replicas and clients are drawn, and the narration of the current state.

use pbft::{Adversary, Behaviour, Client, Disk, Phase, Request};
use protocol::NodeId;
use scene::{StateLine, Tally, Tone, clip};
use sim::World;
use system_api::{Cluster, Config, Value};
use view_model::NodeView;

use crate::behaviours;
use crate::deviations::{Equivocation, format_nodes};
use crate::labels::{digest_tone, letter, request_label, tone};
use crate::panels::{current_number, last_executed, phase, phase_name, request_at};
use crate::service::{Operation, Store, result_text};
use crate::system::{Node, Replica, core_config};

/// See [`StateLine::text`].
const LINE_MAX: usize = 20;

/// The view of a node, whether it is running or down.
pub(crate) fn node_view(world: &World<Cluster>, node: NodeId) -> NodeView {
    let config = world.config();
    let mut view = match world.process(node).map(Value::get) {
        Some(Node::Replica(replica, adversary)) => match adversary.behaviour() {
            Some(behaviour) => byzantine_view(world, replica, adversary, behaviour),
            None => replica_view(world, node, replica),
        },
        Some(Node::Client(client)) => client_view(config, client),
        None if core_config(config).is_replica(node) => stopped_view(world, node),
        None => NodeView::plain("Client"),
    };
    view.caption = view.state.iter().map(|line| &line.text).collect();
    view.mark = crate::status::node_status(world, node).epoch.map(|view| format!("v{view}"));
    for line in &mut view.state {
        line.text = clip(std::mem::take(&mut line.text), LINE_MAX);
    }
    view
}

fn replica_view(world: &World<Cluster>, node: NodeId, replica: &Replica) -> NodeView {
    let role = match (replica.is_active(), replica.is_primary()) {
        (false, _) => "View change",
        (true, true) => "Primary",
        (true, false) => "Backup",
    };
    let line = phase_line(world, replica);
    // A colour identifies a request, never a view.
    let (tone, tally) = (Some(line.tone), quorum_tally(world, replica));
    let second = proof_line(node, replica).or_else(|| later_line(world, replica));
    let second = second.or_else(|| gap_line(world, replica));
    let state = [line].into_iter().chain(second).collect();
    NodeView { tone, state, tally, ..NodeView::plain(role) }
}

/// The last request that a replica has executed, if that follows the current sequence number.
fn later_line(world: &World<Cluster>, replica: &Replica) -> Option<StateLine> {
    let current = current_number(world);
    let (number, digest) = last_executed(replica).pop().filter(|it| current < it.0)?;
    let text = format!("{} executed", request_label(digest, number));
    Some(StateLine::strong(text, digest_tone(digest)))
}

/// The earlier sequence number that keeps a replica from executing the current one.
fn gap_line(world: &World<Cluster>, replica: &Replica) -> Option<StateLine> {
    let (current, next) = (current_number(world), replica.state().executed.0 + 1);
    let is_stuck = replica.slot_status(current)?.phase == Phase::Committed && next < current.0;
    is_stuck.then(|| StateLine::strong(format!("#{next} comes first"), Tone::Plain))
}

/// The last request that the VIEW-CHANGE of a replica proves to be prepared.
fn proof_line(node: NodeId, replica: &Replica) -> Option<StateLine> {
    let own = replica.view_changes().find(|it| it.signer() == node);
    let proposal = own.filter(|_| !replica.is_active())?.prepared.last()?.proposed.proposal();
    let text = format!("proof: {} prepared", request_label(proposal.digest, proposal.number));
    Some(StateLine::strong(text, digest_tone(proposal.digest)))
}

/// The phase of the current sequence number at a replica.
fn phase_line(world: &World<Cluster>, replica: &Replica) -> StateLine {
    if !replica.is_active() {
        return StateLine::plain(format!("moving to view {}", replica.view().0));
    }
    let number = current_number(world);
    if let Some(digest) = request_at(replica, number) {
        let phase = phase_name(phase(world, replica, number));
        let text = format!("{} {phase}", request_label(digest, number));
        return StateLine::strong(text, digest_tone(digest));
    }
    match (replica.pending().next(), replica.state().executed.0) {
        (Some(request), _) => StateLine::plain(format!("waiting for {}", letter(request.id))),
        (None, 0) => StateLine::implied("nothing executed"),
        (None, last) => StateLine::plain(format!("executed #{last}")),
    }
}

/// The messages that a replica needs for its next step.
fn quorum_tally(world: &World<Cluster>, replica: &Replica) -> Option<Tally> {
    let config = core_config(world.config());
    let all = u64::from(config.replicas);
    if !replica.is_active() {
        let votes = replica.view_changes().filter(|it| it.view == replica.view());
        return Some(Tally::new("votes", votes.count() as u64, all, config.quorum()));
    }
    let status = replica.slot_status(current_number(world))?;
    match status.phase {
        Phase::PrePrepared => {
            Some(Tally::new("prepares", status.prepares.count(), all - 1, config.prepares_needed()))
        }
        Phase::Prepared => {
            Some(Tally::new("commits", status.commits.count(), all, config.quorum()))
        }
        Phase::Empty | Phase::Committed | Phase::Executed => None,
    }
}

/// Shows the behaviour, and below it the recipients if the replica treats them differently.
fn byzantine_view(
    world: &World<Cluster>,
    replica: &Replica,
    adversary: &Adversary<Store>,
    behaviour: Behaviour,
) -> NodeView {
    let (roster, number) = (&world.config().roster, current_number(world));
    let equivocation = Equivocation::find(adversary, number).filter(|it| it.number == number);
    let detail = if let Some(equivocation) = equivocation {
        let arrows = equivocation.arrows(roster);
        let fits = arrows.chars().count() <= LINE_MAX;
        StateLine::plain(if fits { arrows } else { format!("sent {}", equivocation.requests()) })
    } else if let Behaviour::Omit(to) = behaviour {
        StateLine::plain(format!("none to {}", format_nodes(roster, to)))
    } else if let Behaviour::Censor(clients) = behaviour {
        StateLine::plain(format!("ignores {}", format_nodes(roster, clients)))
    } else {
        phase_line(world, replica)
    };
    let is_primary = replica.is_active() && replica.is_primary();
    NodeView {
        tone: Some(Tone::Bad),
        state: vec![StateLine::strong(behaviours::summary(behaviour), Tone::Bad), detail],
        ..NodeView::plain(if is_primary { "Byzantine primary" } else { "Byzantine" })
    }
}

/// A replica that is not running shows what is on its disk.
fn stopped_view(world: &World<Cluster>, node: NodeId) -> NodeView {
    let host = world.host(node).expect("every node has a host");
    if host.boots == 0 {
        return NodeView::plain("Starting");
    }
    let disk: Disk<Store> = host.disk.get();
    let mut state = vec![StateLine::plain(format!("on disk: view {}", disk.view.0))];
    state.extend(disk.prepared.values().last().map(|certificate| {
        let proposal = certificate.proposed.proposal();
        let text = format!("{} prepared", request_label(proposal.digest, proposal.number));
        StateLine::strong(text, digest_tone(proposal.digest))
    }));
    NodeView { state, ..NodeView::plain("Down") }
}

fn client_view(config: &Config, client: &Client<Store>) -> NodeView {
    let request = |it: &Request<Operation>| {
        StateLine::strong(format!("{}: {}", letter(it.id), it.operation.0), tone(it.id))
    };
    let (state, tally, tone) = match (client.pending(), client.last()) {
        (Some(pending), _) => {
            let replies = || client.replies().values();
            let matching = replies().map(|reply| replies().filter(|other| reply == *other).count());
            let have = matching.max().unwrap_or(0) as u64;
            let config = core_config(config);
            let tally =
                Tally::new("replies", have, config.replicas.into(), config.replies_needed());
            (vec![request(pending)], Some(tally), Tone::Warning)
        }
        (None, Some((last, result))) => {
            let text = result_text(*result);
            let named = format!("result: {text}");
            let result =
                StateLine::plain(if named.chars().count() <= LINE_MAX { named } else { text });
            (vec![request(last), result], None, Tone::Good)
        }
        (None, None) => (vec![StateLine::implied("idle")], None, Tone::Plain),
    };
    NodeView { state, tally, tone: Some(tone), ..NodeView::plain("Client") }
}
