//! A test network of ZooKeeper nodes. Servers and clients are each numbered from 0.

use std::ops::{Deref, DerefMut};

use protocol::NodeId;
use synod_zookeeper::{
    Client, ClientCommand, Config, EventKind, Node, Op, Outcome, Output, Server, SessionState,
    command,
};
use test_net::{Links, Network};

/// A watch event that a client received: the watcher, the kind and the path.
pub(crate) type Notification = (String, EventKind, String);

pub(crate) struct Net {
    pub(crate) config: Config,
    network: Network<Node>,
}

impl Net {
    /// Boots the servers, and the clients after them.
    pub(crate) fn new(config: Config) -> Self {
        let groups = [("s", config.zab.servers().count()), ("c", config.clients.into())];
        let shared = config.clone();
        let boot = move |node, disk: &_, boots| Node::boot(&shared, node, disk, boots);
        Self { config, network: Network::new(Links::Streams, &groups, boot) }
    }

    pub(crate) fn servers(&self) -> u8 {
        u8::try_from(self.config.zab.servers().count()).expect("few servers")
    }

    pub(crate) fn server(&self, id: u8) -> &Server {
        self.node(id).and_then(Node::server).expect("the server is running")
    }

    pub(crate) fn client(&self, index: u8) -> &Client {
        let id = self.servers() + index;
        self.node(id).and_then(Node::client).expect("the client is running")
    }

    pub(crate) fn leader(&self) -> Option<u8> {
        let leads = |id: &u8| self.node(*id).is_some() && self.server(*id).zab().leads();
        (0..self.servers()).filter(leads).max_by_key(|id| self.server(*id).zab().current())
    }

    /// Drops proposals and commits from one server to another, but not its pings, as if they were
    /// far behind in the stream.
    pub(crate) fn drop_commits(&mut self, from: u8, to: u8) {
        self.drop_filter = Box::new(move |packet| {
            (packet.from.0, packet.to.0) == (from, to)
                && ["proposal", "commit"].contains(&packet.message.kind())
        });
    }

    /// Whether this client is the leader or lock holder.
    pub(crate) fn is_holder(&self, index: u8) -> bool {
        let recipe = self.client(index).recipe().and_then(|recipe| recipe.contender());
        recipe.is_some_and(|contender| contender.state == synod_zookeeper::ContenderState::Holding)
    }

    /// Gives a client a command, without waiting for the result.
    pub(crate) fn submit(&mut self, index: u8, text: &str) {
        let server = |name: &str| {
            let number: u8 = name.strip_prefix('s')?.parse().ok()?;
            number.checked_sub(1).map(NodeId)
        };
        let command =
            command::parse(text, &server).unwrap_or_else(|error| panic!("{text}: {error}"));
        self.command(index, command);
    }

    pub(crate) fn command(&mut self, index: u8, command: ClientCommand) {
        let client = self.servers() + index;
        self.network.command(client, command);
    }

    /// Gives a client a command, and returns the result that it has after 50 ms.
    pub(crate) fn call(&mut self, index: u8, text: &str) -> Outcome {
        let from = self.outputs.len();
        self.submit(index, text);
        self.run_ms(50);
        self.first_result_since(index, from).unwrap_or_else(|| panic!("{text}: no reply"))
    }

    /// Runs each command in turn, and expects it to succeed.
    pub(crate) fn call_all(&mut self, index: u8, commands: &[&str]) {
        for text in commands {
            self.call(index, text).unwrap_or_else(|code| panic!("{text}: {code:?}"));
        }
    }

    /// Gives a client a command, and runs for this many milliseconds.
    pub(crate) fn submit_and_run(&mut self, index: u8, text: &str, ms: u64) {
        self.submit(index, text);
        self.run_ms(ms);
    }

    /// The outputs of a client from output index `from` on.
    fn client_outputs(&self, index: u8, from: usize) -> impl Iterator<Item = &Output> {
        self.outputs_of(self.servers() + index, from)
    }

    pub(crate) fn first_result_since(&self, index: u8, from: usize) -> Option<Outcome> {
        self.results_since(index, from).into_iter().next()
    }

    pub(crate) fn results_since(&self, index: u8, from: usize) -> Vec<Outcome> {
        let results = self.client_outputs(index, from).filter_map(|output| match output {
            Output::Completed { outcome, .. } => Some(outcome.clone()),
            _ => None,
        });
        results.collect()
    }

    pub(crate) fn events_since(&self, index: u8, from: usize) -> Vec<Notification> {
        let events = self.client_outputs(index, from).filter_map(|output| match output {
            Output::Notified { watcher, event } => {
                Some((watcher.to_string(), event.kind, event.path.to_string()))
            }
            _ => None,
        });
        events.collect()
    }

    /// The session states of a client, in order.
    pub(crate) fn session_states(&self, index: u8) -> Vec<SessionState> {
        let session_states = self.client_outputs(index, 0).filter_map(|output| match output {
            Output::StateChanged(state) => Some(*state),
            _ => None,
        });
        session_states.collect()
    }

    /// The paths in a server's tree that clients created.
    pub(crate) fn paths(&self, id: u8) -> Vec<String> {
        let paths = self.server(id).tree().nodes().map(|(path, _)| path.to_string());
        paths.filter(|path| path != "/" && !path.starts_with("/zookeeper")).collect()
    }

    /// The number of a client's requests that match a predicate.
    pub(crate) fn count_requests(&self, index: u8, predicate: impl Fn(&Op) -> bool) -> u64 {
        let matches =
            |output: &&Output| matches!(output, Output::Invoked { op, .. } if predicate(op));
        self.client_outputs(index, 0).filter(matches).count() as u64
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
