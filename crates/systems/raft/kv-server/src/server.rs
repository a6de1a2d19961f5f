//! A Raft server that applies its log to the store and replies to clients.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use kv_store::{Applied, Command, Machine, Operation, Outcome, ReadMode, Request, Serial};
use protocol::{Effects, Input, NodeId, Now, SortedMap};
use raft::{Entry, Index, NotLeader, Raft, Term};

use crate::driver::{Driver, Event};
use crate::message::Message;
use crate::node::{Duplicates, Node, Output};
use crate::note::{Note, ServerNote};
use crate::reads::PendingRead;
use crate::state_machine::KvStateMachine;

/// A client that waits for an entry to be applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PendingRequest {
    term: Term,
    client: NodeId,
    serial: Serial,
}

/// A server of the store.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub(crate) driver: Driver<KvStateMachine, PendingRead>,
    pending: SortedMap<Index, PendingRequest>,
}

impl Server {
    /// Boots a server from its disk.
    pub fn boot(
        config: Rc<raft::Config>,
        duplicates: Duplicates,
        id: NodeId,
        disk: &raft::Disk<Request>,
    ) -> Self {
        let store = KvStateMachine::new(&config, duplicates);
        Self { driver: Driver::boot(config, id, disk, store), pending: SortedMap::default() }
    }

    /// The Raft layer.
    pub const fn raft(&self) -> &Raft<Request> {
        self.driver.raft()
    }

    /// The state that its log has built so far.
    pub const fn machine(&self) -> &Machine {
        &self.driver.machine().machine
    }

    /// Index of the last entry that is applied to the machine.
    pub const fn applied(&self) -> Index {
        self.driver.applied()
    }

    /// Number of requests that wait for their entry to be applied.
    pub fn pending(&self) -> u64 {
        self.pending.len() as u64
    }

    /// Hashes the state that a model check compares.
    pub(crate) fn hash_state(&self, hasher: &mut impl Hasher) {
        let Self { driver, pending } = self;
        driver.hash_state(hasher);
        pending.hash(hasher);
    }

    /// Passes an input to Raft and handles the resulting events.
    pub(crate) fn drive(
        &mut self,
        now: Now,
        input: Input<Raft<Request>>,
        out: &mut impl Effects<Node>,
    ) {
        self.driver.step(now, input, out);
        self.handle_events(out);
    }

    /// Appends a request to the log, or redirects the client.
    pub(crate) fn request(&mut self, now: Now, request: Request, out: &mut impl Effects<Node>) {
        let Command { client, serial, .. } = *request;
        match self.raft().next_position() {
            Ok(at) => {
                let accepted = Rc::clone(&request);
                out.note(Note::Server(ServerNote::Accepted { request: accepted, index: at.index }));
                self.pending.insert(at.index, PendingRequest { term: at.term, client, serial });
                self.drive(now, Input::Command(Rc::clone(&request)), out);
                if self.raft().config().has_bug(raft::Bug::ReplyBeforeCommit) {
                    self.reply_before_commit(at.index, request, out);
                }
            }
            Err(NotLeader { leader }) => {
                out.note(Note::Server(if self.raft().is_leader() {
                    ServerNote::Transferring { client }
                } else {
                    ServerNote::Redirected { client, leader }
                }));
                // A rejection makes no durability promise, so it need not wait for the disk.
                let outcome = Outcome::NotLeader(leader);
                out.send_immediately(client, Message::Reply { serial, outcome });
            }
        }
    }

    /// An injected bug: replies to an unreplicated request as if it were applied.
    fn reply_before_commit(
        &mut self,
        index: Index,
        request: Request,
        out: &mut impl Effects<Node>,
    ) {
        // A cluster of one has committed it already.
        let Some(pending) = self.pending.remove(index) else { return };
        let mut machine = self.machine().clone();
        let answer = if request.operation == Operation::Register {
            machine.register(index.0)
        } else {
            machine.apply(request.operation)
        };
        out.note(Note::Server(ServerNote::Answered { request, answer }));
        reply(pending, Outcome::Applied(answer), out);
    }

    /// Changes the membership. Raft's notes report the result.
    pub(crate) fn change(&mut self, change: raft::Change, out: &mut impl Effects<Node>) {
        let (Ok(_) | Err(_)) = self.driver.call(out, |raft, out| raft.change(change, out));
        self.handle_events(out);
    }

    pub(crate) fn transfer(&mut self, to: NodeId, out: &mut impl Effects<Node>) {
        self.driver.call(out, |raft, out| raft.transfer(to, out));
        self.handle_events(out);
    }

    pub(crate) fn force_new_cluster(&mut self, out: &mut impl Effects<Node>) {
        self.driver.call(out, |raft, out| raft.force_new_cluster(out));
        self.handle_events(out);
    }

    pub(crate) fn handle_events(&mut self, out: &mut impl Effects<Node>) {
        while let Some(event) = self.driver.next_event(out) {
            match event {
                Event::Applied { index, entry, result } => {
                    self.on_applied(index, entry, result, out);
                }
                Event::Deposed { term: _ } => self.fail_pending(out),
                Event::ReadReady(read) => self.serve_read(read, ReadMode::ReadIndex, out),
                Event::ReadRefused(read) => read.refuse(None, out),
                Event::LeaderChanged { leader: _ } | Event::Restored => {}
            }
        }
    }

    /// Reports an applied entry, and replies to the client that waits for it.
    fn on_applied(
        &mut self,
        index: Index,
        entry: Entry<Request>,
        result: Option<Applied>,
        out: &mut impl Effects<Node>,
    ) {
        let (term, request) = (entry.term, entry.op.clone());
        let answer = result.map(Applied::answer);
        out.note(Note::Server(match (&request, result) {
            (Some(request), Some(Applied::Duplicate(answer))) => {
                ServerNote::Filtered { request: Rc::clone(request), index, answer }
            }
            _ => ServerNote::Applied { index, request: request.clone() },
        }));
        out.output(Output::Applied { index, entry });
        let Some(pending) = self.pending.remove(index) else { return };
        match (request, answer) {
            (Some(request), Some(answer)) if term == pending.term => {
                out.note(Note::Server(ServerNote::Answered { request, answer }));
                reply(pending, Outcome::Applied(answer), out);
            }
            _ => {
                out.note(Note::Server(ServerNote::GaveUp { client: pending.client, index }));
                reply(pending, Outcome::Unknown, out);
            }
        }
    }

    fn fail_pending(&mut self, out: &mut impl Effects<Node>) {
        self.refuse_reads(out);
        for (index, pending) in std::mem::take(&mut self.pending).iter() {
            out.note(Note::Server(ServerNote::GaveUp { client: pending.client, index }));
            reply(*pending, Outcome::Unknown, out);
        }
    }
}

/// Replies without waiting for the local disk: either a majority has the entry, or the outcome is
/// unknown.
fn reply(pending: PendingRequest, outcome: Outcome, out: &mut impl Effects<Node>) {
    let PendingRequest { client, serial, term: _ } = pending;
    out.send_immediately(client, Message::Reply { serial, outcome });
}
