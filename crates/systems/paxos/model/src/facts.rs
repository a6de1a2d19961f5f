//! The state of a node, for the inspector.

use paxos::{Acceptor, Client, Disk, Node, Phase, Proposer, Server};
use protocol::{NodeId, NodeSet};
use sim::World;
use system_api::{Cluster, Config, Fields, facts};
use view_model::FactGroup;

use crate::notes::proposal;
use crate::system::core_config;

/// A subtitle and groups of facts. Facts that survive a crash have a group of their own.
pub(crate) fn node_facts(world: &World<Cluster>, node: NodeId) -> (String, Vec<FactGroup>) {
    let config = world.config();
    let mut groups = Vec::new();
    if core_config(config).servers().contains(node) {
        let disk: Disk = world.host(node).expect("every node has a host").disk.get();
        let mut persistent = acceptor_fields(&disk.acceptor);
        persistent.push(("Last round used", disk.round.to_string()));
        groups.push(facts("On disk: survives a crash", persistent));
    }
    let subtitle = match world.process(node).map(system_api::Value::get) {
        None => "Down: volatile state lost",
        Some(Node::Client(client)) => {
            groups.push(facts("In memory: lost in a crash", client_fields(config, client)));
            "Client: proposes a value and learns which one is chosen"
        }
        Some(Node::Server(server)) => {
            groups.extend(server_facts(config, server));
            "Server"
        }
    };
    (subtitle.to_owned(), groups)
}

fn server_facts(config: &Config, server: &Server) -> Vec<FactGroup> {
    let proposer = server.proposer().map(|it| facts("Proposer", proposer_fields(config, it)));
    let acceptor = server.acceptor().map(|it| facts("Acceptor", acceptor_fields(it)));
    let learner = server.learner().map(|learner| {
        let proposals = learner.accepted().iter().map(|(it, acceptors)| {
            let acceptors = config.roster.names(acceptors.iter());
            ("Proposal", format!("{}, accepted by {acceptors}", proposal(*it)))
        });
        let learned = std::iter::once(("Learned value", or_none(learner.chosen())));
        facts("Learner", learned.chain(proposals).collect())
    });
    [proposer, acceptor, learner].into_iter().flatten().collect()
}

fn or_none(value: Option<impl ToString>) -> String {
    value.map_or("none".to_owned(), |value| value.to_string())
}

fn acceptor_fields(acceptor: &Acceptor) -> Fields {
    let (promised, accepted) = (acceptor.promised(), acceptor.accepted());
    vec![
        ("Promised ballot", or_none(promised)),
        ("Accepted value", or_none(accepted.map(|it| it.value))),
        ("Accepted ballot", or_none(accepted.map(|it| it.ballot))),
    ]
}

fn proposer_fields(config: &Config, proposer: &Proposer) -> Fields {
    let names =
        |nodes: NodeSet| or_none((!nodes.is_empty()).then(|| config.roster.names(nodes.iter())));
    let mut fields = vec![
        ("Client's value", or_none(proposer.value())),
        ("Highest round seen", proposer.round().to_string()),
        ("Waiting clients", names(proposer.waiting())),
    ];
    fields.extend(match proposer.phase() {
        Phase::Idle => vec![("Phase", "idle".to_owned())],
        Phase::BackingOff => vec![("Phase", "backoff".to_owned())],
        Phase::Preparing { ballot, promises, reported } => vec![
            ("Phase", "1 (Prepare)".to_owned()),
            ("Ballot", ballot.to_string()),
            ("Promises from", names(promises)),
            ("Value to adopt", or_none(reported.map(|(it, _)| it.value))),
        ],
        Phase::Proposing(it) => vec![
            ("Phase", "2 (Accept)".to_owned()),
            ("Ballot", it.ballot.to_string()),
            ("Proposed value", it.value.to_string()),
        ],
    });
    fields
}

fn client_fields(config: &Config, client: &Client) -> Fields {
    vec![
        ("Pending request", or_none(client.pending())),
        ("Chosen value", or_none(client.chosen())),
        ("Proposer", config.roster.display_name(client.proposer())),
    ]
}
