//! The data, as the status of the playground tells it.

use paxos::{Disk, Node, Server};
use protocol::{NodeId, NodeSet};
use sim::{Sentence, World, sentence};
use system_api::{Cluster, Observed};
use view_model::Copies;

use crate::invariants::History;
use crate::system::core_config;

/// What the acceptors have, as the picture shows it. Beside a chosen value, one that has lost is the news.
pub(crate) fn copies(world: &World<Cluster>, observed: &Observed) -> (Copies, Sentence) {
    let acceptors = core_config(world.config()).acceptors;
    let accepted = |node: NodeId| match world.process(node) {
        Some(process) => process.get::<Node>().server()?.acceptor()?.accepted(),
        None => world.host(node)?.disk.get::<Disk>().acceptor.accepted(),
    };
    let chosen: Vec<_> =
        observed.custom.get().into_iter().flat_map(History::chosen_values).collect();
    let notable = acceptors
        .iter()
        .filter_map(accepted)
        .max_by_key(|proposal| (!chosen.contains(&proposal.value), proposal.ballot));
    let Some(value) = notable.map(|proposal| proposal.value) else {
        let copies = Copies { value: String::new(), holders: acceptors, is_pending: false };
        return (copies, "no acceptor has accepted a value".into());
    };
    let holders: NodeSet = acceptors
        .iter()
        .filter(|node| accepted(*node).is_some_and(|proposal| proposal.value == value))
        .collect();
    let names = world.config().roster.list(holders.iter());
    let verb = if holders.count() == 1 { "holds" } else { "hold" };
    let is_unaware = |node: &NodeId| {
        let server = world.process(*node).and_then(|process| process.get::<Node>().server());
        let learner = server.filter(|server| server.proposer().is_none()).and_then(Server::learner);
        learner.is_some_and(|learner| learner.chosen().is_none())
    };
    let unaware = world.config().roster.servers().find(is_unaware);
    let clause = if let Some(learner) = unaware.filter(|_| chosen.contains(&value)) {
        sentence!(world, "{} {verb} {value}, but {} has not learned it", names, learner)
    } else if chosen.is_empty() || chosen.contains(&value) {
        sentence!(world, "{} {verb} {value}", names)
    } else {
        sentence!(world, "{} still {verb} {value}, which is not chosen", names)
    };
    (Copies { value: value.to_string(), holders, is_pending: false }, clause)
}
