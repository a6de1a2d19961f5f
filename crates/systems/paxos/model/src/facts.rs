//! The state of a node, for the inspector and for traces. Group titles, labels and values are part
//! of the trace format, so [`TERMS`] rewords them for the inspector.

use paxos::{Acceptor, Client, Disk, Node, Phase, Proposer, Server};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Config, Fields, InspectorTerm, facts};
use view_model::FactGroup;

use crate::notes::proposal;
use crate::system::core_config;

const NONE: &[(&str, &str)] = &[("nothing", "none")];

/// The wording of the inspector.
pub(crate) const TERMS: &[InspectorTerm] = &[
    InspectorTerm::new("Promised", "Promised ballot").with_phrases(NONE),
    InspectorTerm::new("Accepted", "Accepted value").with_phrases(NONE),
    InspectorTerm::new("in ballot", "Accepted ballot"),
    InspectorTerm::new("Last round of its proposer", "Last round used"),
    InspectorTerm::new("Own value", "Client's value").with_phrases(NONE),
    InspectorTerm::new("Highest round it knows", "Highest round seen"),
    InspectorTerm::new("Wait for its answer", "Waiting clients")
        .with_phrases(&[("nobody", "none")]),
    InspectorTerm::new("Now it", "Phase").with_phrases(&[
        ("is idle", "idle"),
        ("backs off", "backoff"),
        ("prepares", "1 (Prepare)"),
        ("proposes", "2 (Accept)"),
    ]),
    InspectorTerm::new("Has promises of", "Promises from").with_phrases(&[("nobody", "none")]),
    InspectorTerm::new("Must take", "Value to adopt").with_phrases(NONE),
    InspectorTerm::new("Value", "Proposed value"),
    InspectorTerm::new("Learned", "Learned value").with_phrases(NONE),
    InspectorTerm::new("Heard of", "Proposal"),
    InspectorTerm::new("Waits for an answer about", "Pending request").with_phrases(NONE),
    InspectorTerm::new("Answered", "Chosen value").with_phrases(NONE),
];

/// A subtitle and groups of facts. Facts that survive a crash have a group of their own.
pub(crate) fn node_facts(world: &World<Cluster>, node: NodeId) -> (String, Vec<FactGroup>) {
    let config = world.config();
    let mut groups = Vec::new();
    if core_config(config).servers().contains(node) {
        let disk: Disk = world.host(node).expect("every node has a host").disk.get();
        let mut persistent = acceptor_fields(&disk.acceptor);
        persistent.push(("Last round of its proposer", disk.round.to_string()));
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
            ("Heard of", format!("{}, accepted by {acceptors}", proposal(*it)))
        });
        let learned = std::iter::once(("Learned", or_nothing(learner.chosen())));
        facts("Learner", learned.chain(proposals).collect())
    });
    [proposer, acceptor, learner].into_iter().flatten().collect()
}

pub(crate) fn or_nothing(value: Option<impl ToString>) -> String {
    value.map_or("nothing".to_owned(), |value| value.to_string())
}

fn acceptor_fields(acceptor: &Acceptor) -> Fields {
    let (promised, accepted) = (acceptor.promised(), acceptor.accepted());
    vec![
        ("Promised", or_nothing(promised)),
        ("Accepted", or_nothing(accepted.map(|it| it.value))),
        ("in ballot", accepted.map_or("none".to_owned(), |it| it.ballot.to_string())),
    ]
}

fn proposer_fields(config: &Config, proposer: &Proposer) -> Fields {
    let names = |nodes: protocol::NodeSet| config.roster.names(nodes.iter());
    let mut fields = vec![
        ("Own value", or_nothing(proposer.value())),
        ("Highest round it knows", proposer.round().to_string()),
        ("Wait for its answer", names(proposer.waiting())),
    ];
    fields.extend(match proposer.phase() {
        Phase::Idle => vec![("Now it", "is idle".to_owned())],
        Phase::BackingOff => vec![("Now it", "backs off".to_owned())],
        Phase::Preparing { ballot, promises, reported } => vec![
            ("Now it", "prepares".to_owned()),
            ("Ballot", ballot.to_string()),
            ("Has promises of", names(promises)),
            ("Must take", or_nothing(reported.map(|(it, _)| it.value))),
        ],
        Phase::Proposing(it) => vec![
            ("Now it", "proposes".to_owned()),
            ("Ballot", it.ballot.to_string()),
            ("Value", it.value.to_string()),
        ],
    });
    fields
}

fn client_fields(config: &Config, client: &Client) -> Fields {
    vec![
        ("Waits for an answer about", or_nothing(client.pending())),
        ("Answered", or_nothing(client.chosen())),
        ("Proposer", config.roster.name(client.proposer())),
    ]
}
