//! The small Paxos as a process, with its clients and a linearizability monitor.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Canonical, Digest, Effects, Input, NodeId, Now, Process};
use sim::{Event, Sentence, World};
use verify::linearizability::{
    Completion, History, Key, Model, Operation, StateLimit, Verdict, check,
};
use verify::{Monitor, Property};

use super::super::small_paxos::{Message, SERVERS, Server, Value};
use super::{Election, SmallProtocol, SystemOf};

const CLIENTS_MAX: usize = 3;

/// The setting is the number of clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Paxos;

impl SmallProtocol for Paxos {
    type Node = Node;
    const SERVERS: u8 = SERVERS;

    fn nodes(clients: u8) -> u8 {
        SERVERS + clients
    }
    fn boot(_: u8, NodeId(id): NodeId) -> Node {
        if id < SERVERS { Node::Server(Server::new(id)) } else { Node::Client { id, replies: 0 } }
    }
    fn monitor() -> Box<dyn Monitor<SystemOf<Self>>> {
        Box::new(Linearizable::default())
    }
}

/// A server, or a client that writes and then reads.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Node {
    Server(Server),
    Client { id: u8, replies: u8 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Reply {
    Written,
    Read(Value),
}

impl Canonical for Message {
    fn canonical(&self, digest: &mut Digest) {
        let mut bits = 0_u64;
        let mut add = |byte: u8| bits = bits << 8 | u64::from(byte);
        let (kind, ballot, value) = match *self {
            Self::Put => (1, None, None),
            Self::PutOk => (2, None, None),
            Self::Get => (3, None, None),
            Self::GetOk(value) => (4, None, Some(value)),
            Self::Prepare(ballot) => (5, Some(ballot), None),
            Self::Prepared(ballot, reported) => {
                let (earlier, value) = reported.unwrap_or_default();
                [earlier.0, earlier.1].into_iter().for_each(&mut add);
                (6, Some(ballot), Some(value))
            }
            Self::Accept(ballot, value) => (7, Some(ballot), Some(value)),
            Self::Accepted(ballot) => (8, Some(ballot), None),
            Self::Decided(ballot, value) => (9, Some(ballot), Some(value)),
        };
        let (round, server) = ballot.unwrap_or_default();
        [kind, round, server, value.unwrap_or_default()].into_iter().for_each(add);
        digest.word(bits);
    }
}

impl Canonical for Reply {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(match self {
            Self::Written => 0,
            Self::Read(value) => u64::from(*value) + 1,
        });
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = Election;
    type Command = ();
    type Record = ();
    type Disk = ();
    type Output = Reply;
    type Note = ();

    fn step(&mut self, _: Now, input: Input<Self>, out: &mut impl Effects<Self>) {
        match (self, input) {
            (Self::Server(server), Input::Message { from, message }) => {
                server.receive(from.0, message, &mut |to, message| out.send(NodeId(to), message));
            }
            (Self::Client { id, .. }, Input::Start) => {
                out.send(NodeId(*id % SERVERS), Message::Put);
            }
            (Self::Client { id, replies }, Input::Message { message, .. }) => {
                match (message, *replies) {
                    (Message::PutOk, 0) => {
                        out.output(Reply::Written);
                        out.send(NodeId((*id + 1) % SERVERS), Message::Get);
                    }
                    (Message::GetOk(value), 1) => out.output(Reply::Read(value)),
                    _ => return,
                }
                *replies += 1;
            }
            (
                Self::Server(_) | Self::Client { .. },
                Input::Start
                | Input::Timer(Election)
                | Input::Command(())
                | Input::Synced(_)
                | Input::Closed { .. },
            ) => {}
        }
    }

    fn write((): &mut (), (): ()) {}
}

/// The part of a history that `stateright` compares: each client's replies, and how many replies
/// the others had when it invoked its read.
#[derive(Clone, Copy, Default, Hash)]
struct ClientState {
    replies: u8,
    before: [u8; CLIENTS_MAX],
    read: Option<Value>,
}

#[derive(Clone)]
struct Linearizable {
    clients: [ClientState; CLIENTS_MAX],
    history: Rc<History>,
}

impl Default for Linearizable {
    fn default() -> Self {
        let history = Rc::new(History::new(Model::Register));
        Self { clients: [ClientState::default(); CLIENTS_MAX], history }
    }
}

const KEY: Key = Key(verify::linearizability::Value::Null);

fn written(value: Value) -> verify::linearizability::Value {
    verify::linearizability::Value::Number(value.to_string())
}

impl Linearizable {
    /// Records a reply. Returns true if the history is no longer linearizable.
    fn on_reply(&mut self, client: NodeId, reply: Reply) -> bool {
        let replies = self.clients.map(|client_state| client_state.replies);
        let client_state = &mut self.clients[usize::from(client.0 - SERVERS)];
        client_state.replies += 1;
        let process = verify::linearizability::Process(client.0.into());
        let history = Rc::make_mut(&mut self.history);
        match reply {
            Reply::Written => {
                client_state.before = replies;
                let completed = history.complete(process, Completion::Ok(None));
                completed.and_then(|_| history.invoke(process, KEY, Operation::Read)).is_err()
            }
            Reply::Read(value) => {
                client_state.read = Some(value);
                let completed = history.complete(process, Completion::Ok(Some(written(value))));
                completed.is_err() || check(history, StateLimit::DEFAULT) != Verdict::Linearizable
            }
        }
    }
}

impl Monitor<SystemOf<Paxos>> for Linearizable {
    fn property(&self) -> Property {
        let statement = "Some order of the operations explains every reply";
        Property {
            name: "Linearizable",
            statement,
            source: "Herlihy and Wing 1990",
            reply_flaw: None,
        }
    }
    fn observe(&mut self, _: &World<SystemOf<Paxos>>, events: &[Event<Node>]) -> Option<Sentence> {
        let mut is_violated = false;
        for event in events {
            if let Event::Started(client) = event
                && SERVERS <= client.0
            {
                let process = verify::linearizability::Process(client.0.into());
                let write = Operation::Write(written(client.0));
                is_violated |= Rc::make_mut(&mut self.history).invoke(process, KEY, write).is_err();
            }
            if let Event::Output { node, output } = event {
                is_violated |= self.on_reply(*node, *output);
            }
        }
        is_violated.then(|| "no order of the operations explains what was read".into())
    }
    fn hash_state(&self, mut hasher: &mut dyn Hasher) {
        self.clients.hash(&mut hasher);
    }
    fn clone_box(&self) -> Box<dyn Monitor<SystemOf<Paxos>>> {
        Box::new(self.clone())
    }
}
