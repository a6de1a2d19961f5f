//! The test network with the nodes of Paxos.

use std::collections::BTreeSet;
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use protocol::{NodeId, NodeSet};
use synod_paxos::{Ballot, Command, Config, Learning, Node, Output, Proposal, Server, Value};
use test_net::{Links, Network};

pub(crate) struct Net(Network<Node>);

/// The node with this name: two proposers, three acceptors, two learners, and clients.
pub(crate) fn id(name: &str) -> NodeId {
    let (role, number) = name.split_at(1);
    let before = match role {
        "p" => 0,
        "a" => 2,
        "l" => 5,
        "c" => 7,
        _ => panic!("{name}: no such role"),
    };
    NodeId(before + number.parse::<u8>().expect("a name ends with a number") - 1)
}

pub(crate) fn value(text: &str) -> Value {
    text.parse().expect("a valid value")
}

/// A ballot: `ballot(2, "p1")`.
pub(crate) fn ballot(round: u32, proposer: &str) -> Ballot {
    Ballot { round, proposer: id(proposer) }
}

pub(crate) fn proposal(round: u32, proposer: &str, text: &str) -> Proposal {
    Proposal { ballot: ballot(round, proposer), value: value(text) }
}

/// Two proposers, three acceptors and two learners, each on a separate server. A refused proposer
/// begins its next ballot at once.
pub(crate) fn separate_roles() -> Config {
    let nodes = |names: &[&str]| -> NodeSet { names.iter().map(|name| id(name)).collect() };
    Config {
        proposers: nodes(&["p1", "p2"]),
        acceptors: nodes(&["a1", "a2", "a3"]),
        learners: nodes(&["l1", "l2"]),
        learning: Learning::AllToAll,
        backoff: None,
        ..Config::paper([])
    }
}

impl Net {
    /// The servers of [`separate_roles`], and two clients.
    pub(crate) fn new(config: Config) -> Self {
        let config = Rc::new(config);
        let groups = [("p", 2), ("a", 3), ("l", 2), ("c", 2)];
        let boot = move |node, disk: &_, _| Node::boot(Rc::clone(&config), node, disk);
        Self(Network::new(Links::Datagrams, &groups, boot))
    }

    pub(crate) fn server(&self, name: &str) -> &Server {
        self.node(name).and_then(Node::server).expect("the server is running")
    }

    /// Makes a client propose a value through this proposer, and delivers its request.
    pub(crate) fn propose(&mut self, client: &str, proposer: &str, text: &str) {
        self.command(client, Command::Propose { value: value(text), proposer: Some(id(proposer)) });
        self.deliver_in_order(&format!("{client}>{proposer}"));
    }

    /// The values that any server or client knows as chosen.
    pub(crate) fn learned(&self) -> BTreeSet<Value> {
        let learned = self.outputs.iter().filter_map(|(.., output)| match output {
            Output::Learned(value) | Output::Answered(value) => Some(*value),
            Output::Invoked(_) => None,
        });
        learned.collect()
    }
}

impl Deref for Net {
    type Target = Network<Node>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Net {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}
