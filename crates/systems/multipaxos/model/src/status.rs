//! The typed status of a node, and the values that script conditions test. Their keys are stored in
//! saved runs.

use multipaxos::{Node, Server, Slot};
use paxos::Ballot;
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Epoch, Fields, Role, Status, Value};

use crate::facts::{gap, list};
use crate::notes::servers;
use crate::system::{core_config, disk, server};

/// The epoch of a server is the last ballot that its acceptor has promised.
pub(crate) fn status(world: &World<Cluster>, node: NodeId) -> Status {
    if world.config().roster.is_client(node) {
        return Status::new(Role::Client);
    }
    let Some(server) = server(world, node) else {
        let epoch = disk(world, node).acceptor.promised().map(epoch);
        return Status { epoch, ..Status::new(Role::Down) };
    };
    let role = match server.role() {
        multipaxos::Role::Leading(_) => Role::Leader,
        multipaxos::Role::Preparing(_) => Role::Candidate,
        multipaxos::Role::Following { .. } => Role::Follower,
    };
    let epoch = server.acceptor().promised().map(epoch);
    let quorum = Some(core_config(world.config()).quorums.acceptances(server.members()));
    Status { epoch, voters: server.members(), quorum, ..Status::new(role) }
}

fn epoch(ballot: Ballot) -> Epoch {
    Epoch::ballot(ballot.rank(), ballot.round, ballot.proposer.0 + 1)
}

/// A promise or an acceptance counts once it is on disk.
pub(crate) fn condition_values(world: &World<Cluster>, node: NodeId) -> Fields {
    let mut values = match world.process(node).map(Value::get) {
        None => Fields::new(),
        Some(Node::Server(server)) => server_values(server),
        Some(Node::Client(client)) => {
            client.last().iter().map(|(operation, _)| ("ended", operation.short())).collect()
        }
    };
    if world.config().roster.has_disk(node) {
        let acceptor = disk(world, node).acceptor;
        let executed = server(world, node).map_or(Slot(0), |it| it.replica().executed());
        values.extend([
            ("promised", acceptor.promised().map_or("nothing".to_owned(), |it| it.to_string())),
            ("accepted", list(acceptor.accepted().after(executed).map(|(slot, _)| slot))),
        ]);
    }
    values
}

fn server_values(server: &Server) -> Fields {
    let mut values = match server.role() {
        multipaxos::Role::Following { .. } => vec![("follows", String::new())],
        multipaxos::Role::Preparing(_) => vec![("prepares", String::new())],
        multipaxos::Role::Leading(leading) => vec![
            ("leads", String::new()),
            ("open", list(leading.in_flight.iter().map(|(slot, _)| slot))),
        ],
    };
    values.push(("executed", server.replica().executed().0.to_string()));
    values.push(("members", servers(server.members())));
    values.extend(gap(server.replica()).map(|slot| ("lacks", slot.0.to_string())));
    values
}
