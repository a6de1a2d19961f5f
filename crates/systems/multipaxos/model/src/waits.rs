//! What servers and clients wait for.

use kv_store::Phase;
use multipaxos::{Node, Role, Server};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Exchange, Requirement, Wait};

use crate::system::{core_config, server};

const REQUEST: Exchange =
    Exchange { request: ("request", &["request", "read"]), reply: ("reply", &["reply"]) };
const PREPARE: Exchange =
    Exchange { request: ("Prepare", &["prepare"]), reply: ("Promise", &["promise", "refused"]) };
const ACCEPT: Exchange =
    Exchange { request: ("Accept", &["accept"]), reply: ("acceptance", &["accepted", "refused"]) };
const HEARTBEAT: Exchange = Exchange::unsolicited("heartbeat", &["heartbeat", "accept"]);

pub(crate) fn wait(world: &World<Cluster>, node: NodeId) -> Option<Wait> {
    match world.process(node)?.get::<Node>() {
        Node::Server(server) => server_wait(world, node, server),
        Node::Client(client) => match client.phase() {
            Phase::Pending { server, .. } => Some(Wait::reply(world, node, *server, REQUEST)),
            Phase::Idle => None,
        },
    }
}

fn server_wait(world: &World<Cluster>, node: NodeId, local: &Server) -> Option<Wait> {
    let (config, name) = (core_config(world.config()), world.display_name(node));
    let (question, requirement) = match local.role() {
        Role::Following { .. } if !local.members().contains(node) => return None,
        Role::Following { leader } => return Wait::leader(world, node, *leader, HEARTBEAT),
        Role::Preparing(promises) => {
            let label = format!("Promises for ballot {}", promises.ballot());
            let quorum = (local.members(), config.quorums.promises(local.members()));
            let requirement = Requirement::quorum(label, quorum, promises.acceptors(), PREPARE);
            (format!("Why is {name} not the leader?"), requirement)
        }
        Role::Leading(leading) => {
            let (slot, pending) = leading.in_flight.iter().next()?;
            let members = local.replica().state().members_of(slot, config);
            let label = format!("Acceptances for slot {}", slot.0);
            let quorum = (members, config.quorums.acceptances(members));
            let requirement = Requirement::quorum(label, quorum, pending.accepted, ACCEPT);
            (format!("Why has {name} not decided slot {}?", slot.0), requirement)
        }
    };
    let ballot = local.role().ballot()?;
    let superseded = |acceptor| {
        let higher = server(world, acceptor)?.acceptor().promised().filter(|it| ballot < *it)?;
        Some(format!("has promised the higher ballot {higher}"))
    };
    Some(Wait::new(question, requirement.with_obstacles(&superseded)))
}
