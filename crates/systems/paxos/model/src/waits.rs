//! What proposers, learners and clients wait for.

use paxos::{Ballot, Learning, Node, Phase, Proposer, Server};
use protocol::{NodeId, NodeSet};
use sim::World;
use system_api::{Cluster, Exchange, Quorum, Requirement, Value, Wait};

use crate::system::core_config;

const PROPOSE: Exchange =
    Exchange { request: ("request", &["propose"]), reply: ("reply", &["chosen"]) };
const PREPARE: Exchange =
    Exchange { request: ("Prepare", &["prepare"]), reply: ("Promise", &["promise", "refused"]) };
const ACCEPT: Exchange =
    Exchange { request: ("Accept", &["accept"]), reply: ("acceptance", &["accepted", "refused"]) };
const CHOSEN: Exchange = Exchange::unsolicited("chosen value", &["chosen"]);

pub(crate) fn wait(world: &World<Cluster>, node: NodeId) -> Option<Wait> {
    match world.process(node)?.get::<Node>() {
        Node::Client(client) => {
            client.pending().map(|_| Wait::reply(world, node, client.proposer(), PROPOSE))
        }
        Node::Server(server) => server_wait(world, node, server),
    }
}

fn server_wait(world: &World<Cluster>, node: NodeId, server: &Server) -> Option<Wait> {
    let (config, name) = (core_config(world.config()), world.display_name(node));
    let votes = |label, need, have, exchange, ballot: Ballot| {
        Requirement::quorum(label, (config.acceptors, need), have, exchange).with_obstacles(
            &|acceptor| {
                let acceptor = world.process(acceptor).map(Value::get).and_then(Node::server)?;
                let higher = acceptor.acceptor()?.promised().filter(|it| ballot < *it)?;
                Some(format!("has promised the higher ballot {higher}"))
            },
        )
    };
    let phase = server.proposer().map_or(Phase::Idle, Proposer::phase);
    if let Phase::Preparing { ballot, promises, .. } = phase {
        let label = format!("Promises for ballot {ballot}");
        let promises = votes(label, config.promises_needed(), promises, PREPARE, ballot);
        return Some(Wait::new(format!("Why has {name} not proposed a value?"), promises));
    }
    let learner = server.learner().filter(|it| it.chosen().is_none())?;
    let proposal = if let Phase::Proposing(proposal) = phase {
        proposal
    } else {
        *learner.accepted().iter().max_by_key(|(_, acceptors)| acceptors.count())?.0
    };
    let question = format!("Why has {name} not learned a value?");
    let first = config.learners.first()?;
    if config.learning == Learning::Distinguished && first != node {
        return Some(Wait::on(world, question, first, CHOSEN));
    }
    let have: NodeSet = learner.accepted().get(&proposal).copied().unwrap_or_default();
    let label = format!("Acceptances of {} in ballot {}", proposal.value, proposal.ballot);
    let acceptances = votes(label, config.acceptances_needed(), have, ACCEPT, proposal.ballot);
    Some(Wait::new(question, acceptances))
}

pub(crate) fn diagnosis(world: &World<Cluster>) -> Option<String> {
    let config = core_config(world.config());
    let acceptors =
        Quorum::new("acceptors", (config.acceptors, config.quorums.both(config.acceptors)));
    let (votes, timeout) = ("Promises", "ballot timeout");
    Quorum { collectors: config.proposers, votes, timeout, ..acceptors }.diagnose(world)
}
