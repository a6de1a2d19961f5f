//! The appearance of servers and clients. Colours represent ballots.

use kv_store::{Answer, Client, Outcome, Phase, ReadMode};
use multipaxos::{Acceptor, Config, Node, Note, Role, Server, Slot};
use protocol::{NodeId, NodeSet};
use scene::{Gauge, StateLine, Tally, Tone, VoteMark};
use sim::World;
use system_api::{Cluster, Evidence, Value, lease_gauge};
use view_model::NodeView;

use crate::notes::tone;
use crate::system::{core_config, disk, server};
use crate::tag::reply;

/// The appearance of a node, running or not.
pub(crate) fn node_view(world: &World<Cluster>, node: NodeId) -> NodeView {
    match world.process(node).map(Value::get) {
        Some(Node::Server(server)) => server_view(world, node, server),
        Some(Node::Client(client)) => client_view(world, client),
        None if core_config(world.config()).servers.contains(node) => {
            let is_new = world.host(node).is_none_or(|host| host.boots == 0);
            let disk = disk(world, node);
            let accepted = accepted_line(&disk.acceptor, disk.checkpoint.executed());
            NodeView {
                state: std::iter::once(promised_line(&disk.acceptor)).chain(accepted).collect(),
                ..NodeView::plain(if is_new { "Starting" } else { "Down" })
            }
        }
        None => NodeView::plain("Client"),
    }
}

fn server_view(world: &World<Cluster>, node: NodeId, server: &Server) -> NodeView {
    let members = server.members();
    let role = match server.role() {
        Role::Leading(_) => "Leader",
        Role::Preparing(_) => "Preparing",
        Role::Following { .. } if members.contains(node) => "Follower",
        Role::Following { .. } => "Learner",
    };
    let votes = match server.role() {
        Role::Preparing(promises) => {
            let has = |node| promises.acceptors().contains(node);
            let mark = |node| if has(node) { VoteMark::Granted } else { VoteMark::Pending };
            members.iter().map(mark).collect()
        }
        Role::Leading(_) | Role::Following { .. } => Vec::new(),
    };
    let executed = server.replica().executed();
    let (lease, gauge) = lease(world, node, server).unzip();
    let ballot = server.role().ballot().map_or_else(
        || StateLine::implied(promised_line(server.acceptor()).text),
        |ballot| StateLine::implied(format!("ballot {ballot}")),
    );
    let progress = accepted_line(server.acceptor(), executed).unwrap_or_else(|| {
        StateLine::commit_index(match executed {
            Slot(0) => "executed nothing".to_owned(),
            Slot(slot) => format!("executed slot {slot}"),
        })
    });
    NodeView {
        caption: format!("executed {}", executed.0).into(),
        votes,
        gauge,
        state: vec![lease.unwrap_or(ballot), progress],
        tally: tally(core_config(world.config()), server),
        ..NodeView::plain(role)
    }
}

/// Whether a server has the role of leader without the lease that its reads need.
pub(crate) fn leads_without_lease(world: &World<Cluster>, node: NodeId) -> bool {
    let Some(server) = world.process(node).map(Value::get).and_then(Node::server) else {
        return false;
    };
    core_config(world.config()).lease.is_some()
        && world.config().system.status(world, node).role == system_api::Role::Leader
        && lease(world, node, server).is_none()
}

/// The lease that a leader holds or a follower has granted, while it lasts.
pub(crate) fn lease(
    world: &World<Cluster>,
    node: NodeId,
    server: &Server,
) -> Option<(StateLine, Gauge)> {
    let config = core_config(world.config()).lease?;
    if let Some(until) = server.lease_until() {
        let gauge = lease_gauge(world, node, config.usable(), until)?;
        return Some((StateLine::strong("holds a lease", Tone::Good), gauge));
    }
    // A node has room for one line, and that of a proposer is its ballot.
    granted_lease(world, node, server).filter(|_| server.role().ballot().is_none())
}

/// The lease of another server that this one honours.
pub(crate) fn granted_lease(
    world: &World<Cluster>,
    node: NodeId,
    server: &Server,
) -> Option<(StateLine, Gauge)> {
    let config = core_config(world.config()).lease?;
    let grant = server.grant()?;
    let holder = world.display_name(grant.holder.filter(|holder| *holder != node)?);
    let gauge = lease_gauge(world, node, config.length, grant.until)?;
    Some((StateLine::plain(format!("lease for {holder}")), gauge))
}

fn promised_line(acceptor: &Acceptor) -> StateLine {
    let promised = acceptor.promised().map_or("nothing".to_owned(), |ballot| ballot.to_string());
    StateLine::plain(format!("promised {promised}"))
}

/// The last accepted slot, in the colour of its ballot, unless it is already executed.
fn accepted_line(acceptor: &Acceptor, executed: Slot) -> Option<StateLine> {
    let slot = acceptor.accepted().last().filter(|slot| executed < *slot)?;
    let ballot = acceptor.accepted().get(slot).map(|proposal| proposal.ballot);
    Some(StateLine::strong(format!("accepted slot {}", slot.0), tone(ballot)))
}

/// The promises for a server's ballot, or the acceptances of a leader's first slot in flight.
fn tally(config: &Config, server: &Server) -> Option<Tally> {
    let tally = |label, agreed: NodeSet, members: NodeSet, need| {
        Tally::new(label, agreed.intersection(members).count(), members.count(), need)
    };
    match server.role() {
        Role::Following { .. } => None,
        Role::Preparing(promises) => {
            let members = server.members();
            Some(tally("promises", promises.acceptors(), members, config.quorums.promises(members)))
        }
        Role::Leading(leading) => leading.in_flight.iter().next().map(|(slot, pending)| {
            let members = server.replica().state().members_of(slot, config);
            tally("replies", pending.accepted, members, config.quorums.acceptances(members))
        }),
    }
}

/// The quorum that a note reports as complete.
pub(crate) fn evidence(world: &World<Cluster>, node: NodeId, note: &Note) -> Option<Evidence> {
    let (Note::BecameLeader { quorum, .. } | Note::FoundChosen { quorum, .. }) = note else {
        return None;
    };
    let (quorums, members) = (&core_config(world.config()).quorums, server(world, node)?.members());
    let (label, need) = if matches!(note, Note::BecameLeader { .. }) {
        ("promises", quorums.promises(members))
    } else {
        ("replies", quorums.acceptances(members))
    };
    Some(Evidence::quorum(label, *quorum, members.count(), need))
}

fn client_view(world: &World<Cluster>, client: &Client) -> NodeView {
    let (caption, tone) = match (client.phase(), client.last()) {
        (Phase::Pending { request, server, .. }, _) => (
            format!("{} → {}", request.operation.short(), world.display_name(*server)),
            Tone::Warning,
        ),
        (Phase::Idle, Some((operation, outcome))) => {
            let tone = match outcome {
                Some(Outcome::NotLeader(_)) => Tone::Bad,
                Some(
                    Outcome::Read { mode: ReadMode::Local, .. }
                    | Outcome::Unknown
                    | Outcome::Applied(Answer::NoSession | Answer::Superseded),
                )
                | None => Tone::Warning,
                Some(Outcome::Applied(_) | Outcome::Read { .. }) => Tone::Good,
            };
            let outcome = outcome.map_or("unknown".to_owned(), |it| reply(it).into());
            (format!("{}: {outcome}", operation.short()), tone)
        }
        (Phase::Idle, None) => ("idle".to_owned(), Tone::Plain),
    };
    NodeView { caption: caption.into(), tone: Some(tone), ..NodeView::plain("Client") }
}
