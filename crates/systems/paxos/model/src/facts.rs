//! The state of a node, for the inspector and for traces. Traces are a stored format: a reworded
//! label needs its row in `trace.rs`, and a reworded value needs `Wording::pick`.

use paxos::{Acceptor, Client, Disk, Node, Phase, Proposer, Server};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Config, Fields, Wording, facts};
use view_model::FactGroup;

use crate::notes::proposal;
use crate::system::core_config;

/// A subtitle and groups of facts. Facts that survive a crash have a group of their own.
pub(crate) fn node_facts(
    world: &World<Cluster>,
    node: NodeId,
    wording: Wording,
) -> (String, Vec<FactGroup>) {
    let config = world.config();
    let mut groups = Vec::new();
    if core_config(config).servers().contains(node) {
        let disk: Disk = world.host(node).expect("every node has a host").disk.get();
        let mut persistent = acceptor_fields(&disk.acceptor, wording);
        persistent.push(("Last round used", disk.round.to_string()));
        groups.push(facts("On disk: survives a crash", persistent));
    }
    let subtitle = match world.process(node).map(system_api::Value::get) {
        None => "Down: volatile state lost",
        Some(Node::Client(client)) => {
            let fields = client_fields(config, client, wording);
            groups.push(facts("In memory: lost in a crash", fields));
            "Client: proposes a value and learns which one is chosen"
        }
        Some(Node::Server(server)) => {
            groups.extend(server_facts(config, server, wording));
            "Server"
        }
    };
    (subtitle.to_owned(), groups)
}

fn server_facts(config: &Config, server: &Server, wording: Wording) -> Vec<FactGroup> {
    let proposer =
        server.proposer().map(|it| facts("Proposer", proposer_fields(config, it, wording)));
    let acceptor = server.acceptor().map(|it| facts("Acceptor", acceptor_fields(it, wording)));
    let learner = server.learner().map(|learner| {
        let proposals = learner.accepted().iter().map(|(it, acceptors)| {
            let acceptors = config.roster.names(acceptors.iter());
            ("Proposal", format!("{}, accepted by {acceptors}", proposal(*it)))
        });
        let learned = std::iter::once(("Learned value", wording.optional(learner.chosen())));
        facts("Learner", learned.chain(proposals).collect())
    });
    [proposer, acceptor, learner].into_iter().flatten().collect()
}

fn acceptor_fields(acceptor: &Acceptor, wording: Wording) -> Fields {
    let (promised, accepted) = (acceptor.promised(), acceptor.accepted());
    vec![
        ("Promised ballot", wording.optional(promised)),
        ("Accepted value", wording.optional(accepted.map(|it| it.value))),
        ("Accepted ballot", accepted.map_or("none".to_owned(), |it| it.ballot.to_string())),
    ]
}

fn proposer_fields(config: &Config, proposer: &Proposer, wording: Wording) -> Fields {
    let names = |nodes| wording.names(&config.roster, nodes);
    let phase = |shown, traced| ("Phase", wording.pick(shown, traced).to_owned());
    let mut fields = vec![
        ("Client's value", wording.optional(proposer.value())),
        ("Highest round seen", proposer.round().to_string()),
        ("Waiting clients", names(proposer.waiting())),
    ];
    fields.extend(match proposer.phase() {
        Phase::Idle => vec![phase("idle", "is idle")],
        Phase::BackingOff => vec![phase("backoff", "backs off")],
        Phase::Preparing { ballot, promises, reported } => vec![
            phase("1 (Prepare)", "prepares"),
            ("Ballot", ballot.to_string()),
            ("Promises from", names(promises)),
            ("Value to adopt", wording.optional(reported.map(|(it, _)| it.value))),
        ],
        Phase::Proposing(it) => vec![
            phase("2 (Accept)", "proposes"),
            ("Ballot", it.ballot.to_string()),
            ("Proposed value", it.value.to_string()),
        ],
    });
    fields
}

fn client_fields(config: &Config, client: &Client, wording: Wording) -> Fields {
    vec![
        ("Pending request", wording.optional(client.pending())),
        ("Chosen value", wording.optional(client.chosen())),
        ("Proposer", wording.name(&config.roster, client.proposer())),
    ]
}
