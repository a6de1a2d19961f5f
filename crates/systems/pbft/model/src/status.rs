//! The role and view of a node, and the values that script conditions test, by stored name.

use pbft::Phase;
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Epoch, Fields, Role, Status, Value};

use crate::service::stored_result;
use crate::system::{Node, Replica, core_config};

/// The epoch of a replica is its view. If it runs as two copies, a primary among them counts.
pub(crate) fn node_status(world: &World<Cluster>, node: NodeId) -> Status {
    let Some(Node::Replica(replica, adversary)) = world.process(node).map(Value::get) else {
        let is_client = world.config().roster.is_client(node);
        return Status::new(if is_client { Role::Client } else { Role::Down });
    };
    let leads = |replica: &Replica| replica.is_active() && replica.is_primary();
    let replica = adversary.twin().filter(|twin| leads(twin) && !leads(replica)).unwrap_or(replica);
    let role = match (replica.is_active(), replica.is_primary()) {
        (false, _) => Role::Candidate,
        (true, true) => Role::Leader,
        (true, false) => Role::Follower,
    };
    Status {
        epoch: Some(Epoch::new(replica.view().0)),
        voters: core_config(world.config()).replicas(),
        quorum: Some(core_config(world.config()).quorum()),
        is_byzantine: adversary.behaviour().is_some(),
        ..Status::new(role)
    }
}

pub(crate) fn condition_values(world: &World<Cluster>, node: NodeId) -> Fields {
    match world.process(node).map(Value::get) {
        None => Fields::new(),
        Some(Node::Client(client)) => vec![
            (
                "answered",
                client.last().map_or("nothing".to_owned(), |(_, result)| stored_result(*result)),
            ),
            ("done", client.last().map_or(0, |(request, _)| request.timestamp.0).to_string()),
        ],
        Some(Node::Replica(replica, _)) => {
            let numbers = [
                (if replica.is_active() { "view" } else { "wants view" }, replica.view().0),
                ("accepted", highest_in_phase(replica, Phase::PrePrepared)),
                ("prepared", highest_in_phase(replica, Phase::Prepared)),
                ("committed", highest_in_phase(replica, Phase::Committed)),
                ("executed", replica.state().executed.0),
                ("stable", replica.stable().number.0),
            ];
            numbers.map(|(key, number)| (key, number.to_string())).into()
        }
    }
}

/// The highest sequence number that has reached this phase at a replica.
pub(crate) fn highest_in_phase(replica: &Replica, phase: Phase) -> u64 {
    let reached = replica.log().filter(|(_, status)| phase <= status.phase);
    let last = reached.map(|(number, _)| number).last().unwrap_or_default();
    last.max(replica.state().executed).0
}
