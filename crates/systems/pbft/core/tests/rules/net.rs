//! A test network of PBFT nodes. Replicas and clients are each numbered from 0.

use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use protocol::NodeId;
use synod_pbft::{Behaviour, Client, Config, Replica};
use test_net::{Links, Network};

use crate::register::{Operation, Register};

pub(crate) type Node = synod_pbft::Node<Register>;
pub(crate) type Message = synod_pbft::Message<Register>;
pub(crate) type Note = synod_pbft::Note<Register>;
pub(crate) type Output = synod_pbft::Output<Register>;
pub(crate) type Command = synod_pbft::Command<Register>;
pub(crate) type Packet = test_net::Packet<Node>;

pub(crate) struct Net {
    pub config: Rc<Config>,
    network: Network<Node>,
}

impl Net {
    pub(crate) fn new(config: Config) -> Self {
        let groups = [("s", config.replicas.into()), ("c", config.clients.into())];
        let config = Rc::new(config);
        let shared = Rc::clone(&config);
        let boot = move |node, disk: &_, _| Node::boot(Rc::clone(&shared), node, disk);
        Self { config, network: Network::new(Links::Datagrams, &groups, boot) }
    }

    pub(crate) fn replica(&self, id: u8) -> &Replica<Register> {
        self.node(id).and_then(Node::replica).expect("the replica is running")
    }

    pub(crate) fn client_id(&self, index: u8) -> NodeId {
        NodeId(self.config.replicas + index)
    }

    pub(crate) fn client(&self, index: u8) -> &Client<Register> {
        self.node(self.client_id(index)).and_then(Node::client).expect("the client is running")
    }

    /// Makes a client send a request.
    pub(crate) fn submit(&mut self, client: u8, operation: Operation) {
        let client = self.client_id(client);
        self.command(client, Command::Request(operation));
    }

    pub(crate) fn make_byzantine(&mut self, replica: u8, behaviour: Behaviour) {
        self.command(replica, Command::Byzantine(behaviour));
    }

    /// Makes two clients send conflicting requests, and runs for this many milliseconds.
    pub(crate) fn race_clients(&mut self, ms: u64) {
        self.submit(0, Operation::Add(1));
        self.submit(1, Operation::Swap(5));
        self.run_ms(ms);
    }

    /// Makes a client send a request, and waits for the result.
    pub(crate) fn execute(&mut self, client: u8, operation: Operation) -> u64 {
        let before = self.results(client).len();
        self.submit(client, operation);
        for _ in 0..1_000 {
            if let Some(result) = self.results(client).get(before) {
                return *result;
            }
            self.run_ms(10);
        }
        panic!("{operation:?} did not complete");
    }

    /// The results that a client has accepted, in order.
    pub(crate) fn results(&self, client: u8) -> Vec<u64> {
        let completed = |output: &Output| match output {
            Output::Completed(_, result) => Some(*result),
            Output::Executed { .. } | Output::Invoked(..) => None,
        };
        self.outputs_of(self.client_id(client), 0).filter_map(completed).collect()
    }
}

impl Deref for Net {
    type Target = Network<Node>;

    fn deref(&self) -> &Self::Target {
        &self.network
    }
}

impl DerefMut for Net {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.network
    }
}
