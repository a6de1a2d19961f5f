//! The typed status of a node, and the values that script conditions test. Their keys are stored in
//! saved runs.

use paxos::{Acceptor, Ballot, Node, Phase, Proposer};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Epoch, Fields, Role, Status, Value};

use crate::notes::or_nothing;
use crate::system::{core_config, disk};

/// The epoch of an acceptor is its last promise; that of a pure proposer is its current ballot.
pub(crate) fn status(world: &World<Cluster>, node: NodeId) -> Status {
    if world.config().roster.is_client(node) {
        return Status::new(Role::Client);
    }
    let (role, ballot) = match world.process(node).map(Value::get).and_then(Node::server) {
        None => (Role::Down, disk(world, node).acceptor.promised()),
        Some(server) => {
            let (role, own) = match server.proposer().map(Proposer::phase) {
                Some(Phase::Preparing { ballot, .. }) => (Role::Candidate, Some(ballot)),
                Some(Phase::Proposing(proposal)) => (Role::Leader, Some(proposal.ballot)),
                Some(Phase::Idle | Phase::BackingOff) | None => (Role::Other, None),
            };
            (role, server.acceptor().map_or(own, Acceptor::promised))
        }
    };
    let config = core_config(world.config());
    let quorum = Some(config.acceptances_needed());
    Status { epoch: ballot.map(epoch), voters: config.acceptors, quorum, ..Status::new(role) }
}

fn epoch(ballot: Ballot) -> Epoch {
    Epoch::ballot(ballot.rank(), ballot.round, ballot.proposer.0 + 1)
}

/// A promise or an acceptance counts in memory and on disk.
pub(crate) fn condition_values(world: &World<Cluster>, node: NodeId) -> Fields {
    let acceptor_values = |acceptor: &Acceptor| {
        let accepted = acceptor.accepted().map(|proposal| proposal.value);
        [("promised", or_nothing(acceptor.promised())), ("accepted", or_nothing(accepted))]
    };
    let mut values = Fields::new();
    if world.config().roster.has_disk(node) {
        values.extend(acceptor_values(&disk(world, node).acceptor));
    }
    match world.process(node).map(Value::get) {
        None => {}
        Some(Node::Client(client)) => values.push(("answered", or_nothing(client.chosen()))),
        Some(Node::Server(server)) => {
            values.extend(server.acceptor().into_iter().flat_map(acceptor_values));
            values
                .extend(server.learner().map(|learner| ("learned", or_nothing(learner.chosen()))));
            match server.proposer().map(Proposer::phase) {
                Some(Phase::Preparing { .. }) => values.push(("prepares", String::new())),
                Some(Phase::Proposing(_)) => values.push(("proposes", String::new())),
                Some(Phase::Idle | Phase::BackingOff) | None => {}
            }
        }
    }
    values
}
