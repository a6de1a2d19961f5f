//! The small Raft as a process.

use std::hash::Hasher;

use protocol::{Canonical, Digest, Effects, Input, Micros, NodeId, Now, Process, Span};
use sim::{Event, Sentence, World};
use verify::{Monitor, Property};

use super::super::small_raft::{Body, Message, SERVERS, Server, is_unsafe};
use super::{Election, SmallProtocol, SystemOf};

/// The setting is the number of servers that ask for votes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Raft;

impl SmallProtocol for Raft {
    type Node = Server;
    const SERVERS: u8 = SERVERS;

    fn nodes(_: u8) -> u8 {
        SERVERS
    }
    fn boot(candidates: u8, node: NodeId) -> Server {
        Server::new(node.0, candidates)
    }
    fn monitor() -> Box<dyn Monitor<SystemOf<Self>>> {
        Box::new(Safety)
    }
}

impl Canonical for Message {
    fn canonical(&self, digest: &mut Digest) {
        let (kind, payload) = match self.body {
            Body::RequestVote(last) => (1, last),
            Body::Vote(granted) => (2, u8::from(granted)),
            Body::Append(entry) => (3, entry.term << 4 | entry.value),
            Body::AppendReply(stored) => (4, u8::from(stored)),
        };
        digest.word(u64::from(self.term) << 16 | kind << 8 | u64::from(payload));
    }
}

impl Process for Server {
    type Message = Message;
    type Timer = Election;
    type Command = ();
    type Record = ();
    type Disk = ();
    type Output = ();
    type Note = ();

    fn step(&mut self, _: Now, input: Input<Self>, out: &mut impl Effects<Self>) {
        match input {
            Input::Start if self.is_candidate => out.set_timer(Election, Span::exactly(Micros(1))),
            Input::Timer(Election) => {
                self.campaign(&mut |to, message| out.send(NodeId(to), message));
            }
            Input::Message { from, message } => {
                self.receive(from.0, message, &mut |to, message| out.send(NodeId(to), message));
            }
            Input::Start | Input::Command(()) | Input::Synced(_) | Input::Closed { .. } => {}
        }
    }

    fn write((): &mut (), (): ()) {}
}

#[derive(Clone)]
struct Safety;

impl Monitor<SystemOf<Raft>> for Safety {
    fn property(&self) -> Property {
        let statement = "One leader in a term, one committed value";
        Property { name: "Safety", statement, source: "Raft figure 3", reply_flaw: None }
    }
    fn observe(&mut self, world: &World<SystemOf<Raft>>, _: &[Event<Server>]) -> Option<Sentence> {
        let servers = (0..SERVERS).filter_map(|node| world.process(NodeId(node)));
        is_unsafe(servers).then(|| "two leaders, or two values".into())
    }
    fn hash_state(&self, _: &mut dyn Hasher) {}
    fn clone_box(&self) -> Box<dyn Monitor<SystemOf<Raft>>> {
        Box::new(self.clone())
    }
}
