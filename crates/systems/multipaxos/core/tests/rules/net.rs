//! The test network with the nodes of Multi-Paxos.

use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use kv_store::{ClientCommand, ClientOutput, Operation, ReadMode, ShortString, Workload};
use protocol::{Micros, NodeId, NodeSet, Span};
use synod_multipaxos::{Command, Config, Message, Node, Output, Role, Server};
use test_net::{Links, Network};

pub(crate) type Packet = test_net::Packet<Node>;

pub(crate) struct Net(Network<Node>);

pub(crate) fn string(text: &str) -> ShortString {
    text.parse().expect("the string is short")
}

pub(crate) fn put(key: &str, value: &str) -> Operation {
    Operation::Put { key: string(key), value: string(value) }
}

pub(crate) fn get(key: &str) -> Operation {
    Operation::Get { key: string(key) }
}

pub(crate) fn servers(count: u8) -> NodeSet {
    (0..count).map(NodeId).collect()
}

/// A cluster in which every server is a member, with a window of three slots.
pub(crate) fn cluster(count: u8) -> Config {
    let workload = Workload {
        servers: servers(count).iter().collect(),
        think: None,
        timeout: Micros::from_millis(500),
        backoff: Micros::from_millis(20),
        attempts: 12,
        reads: ReadMode::Log,
        sessions: false,
        registers: true,
    };
    Config {
        servers: servers(count),
        members: servers(count),
        quorums: paxos::Quorums::default(),
        window: 3,
        checkpoint_every: None,
        election: Span { min: Micros::from_millis(150), max: Micros::from_millis(300) },
        heartbeat: Micros::from_millis(50),
        lease: None,
        workload: Rc::new(workload),
        bug: None,
    }
}

impl Net {
    /// The servers s1, s2 and so on, and the clients c1 to c3.
    pub(crate) fn new(config: Config) -> Self {
        let groups = [("s", config.servers.count()), ("c", 3)];
        let config = Rc::new(config);
        let boot = move |node, disk: &_, boots| Node::boot(&config, node, disk, boots);
        Self(Network::new(Links::Datagrams, &groups, boot))
    }

    pub(crate) fn server(&self, name: &str) -> &Server {
        self.node(name).and_then(Node::server).expect("the server is running")
    }

    /// Makes a server start a ballot.
    pub(crate) fn start_ballot(&mut self, server: &str) {
        self.command(server, Command::Ballot);
    }

    /// Makes a client send a request to this server, and delivers it.
    pub(crate) fn submit(&mut self, client: &str, server: &str, operation: Operation) {
        let command = ClientCommand { operation, server: Some(self.id(server)) };
        self.command(client, Command::Client(command));
        self.deliver_in_order(&format!("{client}>{server}"));
    }

    /// Elects a server with the promises of all running servers.
    pub(crate) fn elect(&mut self, server: &str) {
        self.start_ballot(server);
        self.deliver_all();
        assert!(self.is_leader(server), "{server} does not lead");
    }

    pub(crate) fn is_leader(&self, server: &str) -> bool {
        matches!(self.server(server).role(), Role::Leading(_))
    }

    /// The number of operations that clients have completed.
    pub(crate) fn replies(&self) -> usize {
        let outputs = self.outputs.iter().map(|(.., output)| output);
        outputs.filter(|it| matches!(it, Output::Client(ClientOutput::Answered { .. }))).count()
    }

    /// The slots of the Accept messages from one server to another.
    pub(crate) fn proposed_slots(&self, from: &str, to: &str) -> Vec<u64> {
        let slot = |message| if let Message::Accept(it) = message { Some(it.slot.0) } else { None };
        self.messages_between(from, to).into_iter().filter_map(slot).collect()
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
