//! Any node of a cluster as one process.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Effects, Input, Nested, NodeId, Now, Process};
use storage::{Fencing, Outcome, Storage};

use crate::client::{Client, ClientCommand, ClientNote, ClientOutput, ClientTimer};
use crate::config::Config;
use crate::member::{Applied, Member, MemberNote, MemberTimer};
use crate::message::{Message, Op};

/// A node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// A member, or a spare.
    Member(Box<Member>),
    /// The resource that a lock protects.
    Storage(Fencing, Storage),
    /// A client.
    Client(Box<Client>),
}

/// A timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Of a member.
    Member(MemberTimer),
    /// Of a client.
    Client(ClientTimer),
}

/// A command from a person.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// To a client.
    Client(ClientCommand),
}

/// What a node reports.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Output {
    /// A member applied an entry.
    Applied(Applied),
    /// A client's calls, watches and leases.
    Client(ClientOutput),
}

/// Something that a node did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// A member.
    Member(MemberNote),
    /// A client.
    Client(ClientNote),
    /// The storage node accepted or rejected a write.
    Storage(storage::Write, Outcome),
}

/// A write to a disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// Of a member.
    Raft(raft::Record<Op>),
    /// The state of the storage node.
    Storage(Storage),
}

/// A disk. Each kind of node uses its own field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// A member's log, vote and snapshot.
    pub raft: raft::Disk<Op>,
    /// The state of the storage node.
    pub storage: Storage,
}

impl Node {
    /// Boots a node from its disk; `incarnation` counts its boots from 0.
    pub fn boot(config: &Config, id: NodeId, disk: &Disk, incarnation: u32) -> Self {
        if config.member.ids().contains(id) {
            Self::Member(Box::new(Member::boot(Rc::clone(&config.member), id, &disk.raft)))
        } else if let Some(fencing) = config.storage.filter(|_| config.storage_id() == Some(id)) {
            Self::Storage(fencing, disk.storage)
        } else {
            let first = config.first_endpoint(id);
            Self::Client(Box::new(Client::boot(Rc::clone(&config.client), id, first, incarnation)))
        }
    }

    /// The member, if this node is one.
    pub fn member(&self) -> Option<&Member> {
        if let Self::Member(member) = self { Some(member) } else { None }
    }

    /// The client, if this node is one.
    pub fn client(&self) -> Option<&Client> {
        if let Self::Client(client) = self { Some(client) } else { None }
    }

    /// Hashes the state that a model check compares.
    pub fn view(&self, hasher: &mut impl Hasher) {
        match self.member() {
            Some(member) => member.view(hasher),
            None => self.hash(hasher),
        }
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Record = Record;
    type Disk = Disk;
    type Output = Output;
    type Note = Note;

    fn step(&mut self, now: Now, input: Input<Self>, out: &mut impl Effects<Self>) {
        match self {
            Self::Member(member) => {
                let timer = |timer| if let Timer::Member(it) = timer { Some(it) } else { None };
                let Some(input) = narrow(input, timer, |_| None) else { return };
                step_nested(&mut **member, now, input, Output::Applied, out);
            }
            Self::Client(client) => {
                let timer = |timer| if let Timer::Client(it) = timer { Some(it) } else { None };
                let command = |Command::Client(command)| Some(command);
                let Some(input) = narrow(input, timer, command) else { return };
                step_nested(&mut **client, now, input, Output::Client, out);
            }
            Self::Storage(fencing, storage) => {
                let Input::Message { from, message: Message::Write(write) } = input else { return };
                let outcome = storage.write(*fencing, write);
                if outcome == Outcome::Accepted {
                    out.persist(Record::Storage(*storage));
                }
                out.note(Note::Storage(write, outcome));
                out.send(from, Message::Written(write, outcome));
            }
        }
    }

    fn write(disk: &mut Disk, record: Record) {
        match record {
            Record::Raft(record) => Member::write(&mut disk.raft, record),
            Record::Storage(storage) => disk.storage = storage,
        }
    }
}

/// The input for a nested process; none for a timer or a command of another one.
pub(crate) fn narrow<Q: Process<Message = Message>>(
    input: Input<Node>,
    timer: impl FnOnce(Timer) -> Option<Q::Timer>,
    command: impl FnOnce(Command) -> Option<Q::Command>,
) -> Option<Input<Q>> {
    Some(match input {
        Input::Start => Input::Start,
        Input::Message { from, message } => Input::Message { from, message },
        Input::Timer(it) => Input::Timer(timer(it)?),
        Input::Command(it) => Input::Command(command(it)?),
        Input::Synced(write) => Input::Synced(write),
        Input::Closed { peer } => Input::Closed { peer },
    })
}

/// Steps a nested process, and reports its outputs as the node's.
fn step_nested<Q: Process<Message = Message>>(
    process: &mut Q,
    now: Now,
    input: Input<Q>,
    wrap: fn(Q::Output) -> Output,
    out: &mut impl Effects<Node>,
) where
    Record: From<Q::Record>,
    Note: From<Q::Note>,
    Timer: From<Q::Timer>,
{
    let mut inner = Nested::within(out);
    process.step(now, input, &mut inner);
    for output in inner.into_outputs() {
        out.output(wrap(output));
    }
}

impl From<MemberTimer> for Timer {
    fn from(timer: MemberTimer) -> Self {
        Self::Member(timer)
    }
}

impl From<ClientTimer> for Timer {
    fn from(timer: ClientTimer) -> Self {
        Self::Client(timer)
    }
}

impl From<MemberNote> for Note {
    fn from(note: MemberNote) -> Self {
        Self::Member(note)
    }
}

impl From<ClientNote> for Note {
    fn from(note: ClientNote) -> Self {
        Self::Client(note)
    }
}

impl From<raft::Record<Op>> for Record {
    fn from(record: raft::Record<Op>) -> Self {
        Self::Raft(record)
    }
}
