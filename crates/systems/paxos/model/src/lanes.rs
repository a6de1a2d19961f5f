//! The lanes of Paxos: the chosen value, and the servers that have learned it.

use paxos::Node;
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Observed, Reading, Value};
use view_model::{LaneValue, Proposal, Topic};

use crate::invariants::History;
use crate::system::core_config;

/// A value is chosen once a quorum has accepted it, even if no node knows that yet.
pub(crate) fn read(world: &World<Cluster>, observed: &Observed) -> Vec<Reading> {
    let value = observed.custom.get().map_or(LaneValue::Idle, chosen);
    let has_learned = |id: &NodeId| {
        let server = world.process(*id).map(Value::get).and_then(Node::server);
        server.and_then(|server| server.learner()?.chosen()).is_some()
    };
    let learned = core_config(world.config()).servers().iter().filter(has_learned).collect();
    vec![(Topic::Chosen, value), (Topic::Learned, LaneValue::of_nodes(learned))]
}

fn chosen(history: &History) -> LaneValue {
    let values: Vec<Proposal> = history
        .choices()
        .map(|choice| Proposal {
            value: choice.value.to_string(),
            ballot: choice.ballot.to_string(),
        })
        .collect();
    // Given acceptances may have overwritten those that chose a value.
    let is_undecided = history.has_proposal() && history.given.is_empty();
    match (values.is_empty(), is_undecided) {
        (false, _) => LaneValue::Chosen(values.into()),
        (true, true) => LaneValue::Nobody,
        (true, false) => LaneValue::Idle,
    }
}
