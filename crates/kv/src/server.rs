//! A Raft server that applies its log to a machine and answers clients.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Effects, Input, Nested, NodeId, Now, Process, SortedMap};
use raft::{Entry, Index, NotLeader, Raft, ReadId, Term};
use store::{Applied, Command, Machine, Operation, Outcome, Request, Serial, Sessions};

use crate::message::Message;
use crate::node::{Node, Output, Repeats};
use crate::note::{Note, ServerNote};
use crate::reading::Reading;

/// A client that waits for an entry to be applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    term: Term,
    client: NodeId,
    serial: Serial,
}

/// A server of the store.
///
/// Invariant: `machine` is the result of applying the entries up to `applied` to an empty one. It
/// is rebuilt, or loaded from a snapshot, exactly when the commit index is.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub(crate) raft: Raft<Request>,
    pub(crate) machine: Machine,
    pub(crate) applied: Index,
    waiting: SortedMap<Index, Waiting>,
    repeats: Repeats,
    pub(crate) readings: SortedMap<ReadId, (Reading, Option<Index>)>,
}

impl Server {
    /// Boots a server from its disk.
    pub fn boot(
        config: Rc<raft::Config>,
        repeats: Repeats,
        id: NodeId,
        disk: &raft::Disk<Request>,
    ) -> Self {
        let raft = Raft::boot(config, id, disk);
        let (machine, applied) = match &disk.snapshot {
            Some(snapshot) => (Machine::load(&snapshot.state), snapshot.last.index),
            None => (Machine::default(), Index(0)),
        };
        let (waiting, readings) = (SortedMap::default(), SortedMap::default());
        Self { raft, machine, applied, waiting, repeats, readings }
    }

    /// Its Raft side.
    pub const fn raft(&self) -> &Raft<Request> {
        &self.raft
    }

    /// The state that its log has built so far.
    pub const fn machine(&self) -> &Machine {
        &self.machine
    }

    /// Index of the last entry that is applied to the machine.
    pub const fn applied(&self) -> Index {
        self.applied
    }

    /// Number of clients that wait for an answer from this server.
    pub fn waiting(&self) -> u64 {
        self.waiting.len() as u64
    }

    /// See [`Node::view`]. The machine follows from the log and the commit index.
    pub(crate) fn view(&self, hasher: &mut impl Hasher) {
        self.raft.view(hasher);
        for (index, waiting) in self.waiting.iter() {
            (index, waiting.term, waiting.client).hash(hasher);
        }
        for (reading, index) in self.readings.values() {
            (reading.client, reading.key, index).hash(hasher);
        }
    }

    /// Passes an input to the Raft side and handles its outputs.
    pub(crate) fn drive(
        &mut self,
        now: Now,
        input: Input<Raft<Request>>,
        out: &mut impl Effects<Node>,
    ) {
        let mut inner = Nested::within(out);
        self.raft.step(now, input, &mut inner);
        let outputs = inner.into_outputs();
        self.take(outputs, out);
    }

    /// Appends a request to the log, or redirects the client.
    pub(crate) fn request(&mut self, now: Now, request: Request, out: &mut impl Effects<Node>) {
        let Command { client, serial, .. } = *request;
        match self.raft.next_position() {
            Ok(at) => {
                let accepted = Rc::clone(&request);
                out.note(Note::Server(ServerNote::Accepted { request: accepted, index: at.index }));
                self.waiting.insert(at.index, Waiting { term: at.term, client, serial });
                self.drive(now, Input::Command(Rc::clone(&request)), out);
                if self.raft.config().breaks(raft::Flaw::AnswerBeforeCommit) {
                    self.answer_early(at.index, request, out);
                }
            }
            Err(NotLeader { leader }) => {
                out.note(Note::Server(if self.raft.leads() {
                    ServerNote::Transferring { client }
                } else {
                    ServerNote::Redirected { client, leader }
                }));
                // A refusal promises nothing, so it need not wait for the disk.
                let outcome = Outcome::NotLeader(leader);
                out.send_at_once(client, Message::Reply { serial, outcome });
            }
        }
    }

    /// Answers a request that no other server has yet, as if it were applied now.
    fn answer_early(&mut self, index: Index, request: Request, out: &mut impl Effects<Node>) {
        // A cluster of one has committed it already.
        let Some(waiting) = self.waiting.remove(index) else { return };
        let mut machine = self.machine.clone();
        let answer = if request.operation == Operation::Register {
            machine.register(index.0)
        } else {
            machine.apply(request.operation)
        };
        out.note(Note::Server(ServerNote::Answered { request, answer }));
        answer_client(waiting, Outcome::Applied(answer), out);
    }

    /// Asks the Raft side to change the membership; its notes report the result.
    pub(crate) fn change(&mut self, change: raft::Change, out: &mut impl Effects<Node>) {
        let mut inner = Nested::within(out);
        let (Ok(_) | Err(_)) = self.raft.change(change, &mut inner);
        let outputs = inner.into_outputs();
        self.take(outputs, out);
    }

    /// Asks the Raft side to transfer its leadership.
    pub(crate) fn transfer(&mut self, to: NodeId, out: &mut impl Effects<Node>) {
        let mut inner = Nested::within(out);
        self.raft.transfer(to, &mut inner);
        let outputs = inner.into_outputs();
        self.take(outputs, out);
    }

    /// Makes this server a cluster of its own.
    pub(crate) fn force_new_cluster(&mut self, out: &mut impl Effects<Node>) {
        let mut inner = Nested::within(out);
        self.raft.force_new_cluster(&mut inner);
        let outputs = inner.into_outputs();
        self.take(outputs, out);
    }

    /// Handles the outputs of the Raft side.
    pub(crate) fn take(
        &mut self,
        outputs: Vec<raft::Output<Request>>,
        out: &mut impl Effects<Node>,
    ) {
        if outputs.is_empty() {
            return;
        }
        for output in outputs {
            match output {
                raft::Output::Committed { index, entry } => self.apply(index, entry, out),
                raft::Output::Deposed { term: _ } => self.give_up(out),
                raft::Output::Restored { snapshot } => {
                    self.machine = Machine::load(&snapshot.state);
                    self.applied = snapshot.last.index;
                }
                raft::Output::ReadReady { read, index } => self.may_read(read, index),
                raft::Output::ReadRefused { read } => self.refuse_read(read, out),
                raft::Output::NotLeader(_) => {}
            }
        }
        self.answer_reads(out);
        if self.raft.needs_snapshot(self.applied) {
            self.save_snapshot(out);
        }
    }

    fn save_snapshot(&mut self, out: &mut impl Effects<Node>) {
        let sessions = if self.raft.config().breaks(raft::Flaw::SessionsNotSaved) {
            Sessions::Forgotten
        } else {
            Sessions::Saved
        };
        let state = self.machine.save(sessions);
        let mut inner = Nested::within(out);
        self.raft.save_snapshot(self.applied, state, &mut inner);
        assert!(inner.into_outputs().is_empty(), "saving commits nothing");
    }

    fn apply(&mut self, index: Index, entry: Entry<Request>, out: &mut impl Effects<Node>) {
        assert_eq!(index, self.applied.next(), "entries are applied in order");
        self.applied = index;
        let (term, request) = (entry.term, entry.op.clone());
        let result = request.as_deref().map(|command| self.run(index, command));
        let answer = result.map(Applied::answer);
        out.note(Note::Server(match (&request, result) {
            (Some(request), Some(Applied::Before(answer))) => {
                ServerNote::Filtered { request: Rc::clone(request), index, answer }
            }
            _ => ServerNote::Applied { index, request: request.clone() },
        }));
        out.output(Output::Applied { index, entry });
        let Some(waiting) = self.waiting.remove(index) else { return };
        match (request, answer) {
            (Some(request), Some(answer)) if term == waiting.term => {
                out.note(Note::Server(ServerNote::Answered { request, answer }));
                answer_client(waiting, Outcome::Applied(answer), out);
            }
            _ => {
                out.note(Note::Server(ServerNote::GaveUp { client: waiting.client, index }));
                answer_client(waiting, Outcome::Unknown, out);
            }
        }
    }

    fn run(&mut self, index: Index, command: &Command) -> Applied {
        let Command { client: _, serial, operation, session } = *command;
        match (operation, session) {
            (Operation::Register, _) => Applied::Now(self.machine.register(index.0)),
            (_, Some(id)) if self.repeats == Repeats::Filtered => {
                self.machine.apply_once(index.0, id, serial, operation)
            }
            (_, _) => Applied::Now(self.machine.apply(operation)),
        }
    }

    fn give_up(&mut self, out: &mut impl Effects<Node>) {
        self.refuse_reads(out);
        for (index, waiting) in std::mem::take(&mut self.waiting).iter() {
            out.note(Note::Server(ServerNote::GaveUp { client: waiting.client, index }));
            answer_client(*waiting, Outcome::Unknown, out);
        }
    }
}

/// Answers without waiting for this disk: a majority has the entry, or the answer promises nothing.
fn answer_client(waiting: Waiting, outcome: Outcome, out: &mut impl Effects<Node>) {
    let Waiting { client, serial, term: _ } = waiting;
    out.send_at_once(client, Message::Reply { serial, outcome });
}
