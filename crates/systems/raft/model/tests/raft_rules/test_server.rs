//! A single server under test, and constructors for its messages.

use std::rc::Rc;

use protocol::{
    Effect, EffectList, Effects, Input, Micros, NodeId, NodeSet, Now, Process, WriteId,
};
use raft::{
    Append, AppendReply, AppendResult, Config, Disk, Entry, Index, Message, Note, Position, Raft,
    RequestVote, Role, Term, Timer, VoteReply,
};

/// An operation is a number.
pub(crate) type Op = Micros;
/// A server of such operations.
pub(crate) type Server = Raft<Op>;

/// The time at the start.
const NOW: Now = Now { monotonic: Micros(0), wall: Micros(0) };

/// Whether a new leader appends a no-op.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Noop {
    On,
    Off,
}

/// A server, its clock and its last write.
#[derive(Clone)]
pub(crate) struct TestServer {
    pub(crate) server: Server,
    pub(crate) now: Now,
    pub(crate) last_write: WriteId,
}

impl TestServer {
    /// Server 0 in a cluster of this size, in this term, with a log of these terms on disk.
    pub(crate) fn new(servers: u8, noop: Noop, term: u64, log: &[u64]) -> Self {
        Self::with(servers, term, log, |config| config.noop = noop == Noop::On)
    }

    /// Like [`Self::new`], with custom settings.
    pub(crate) fn with(servers: u8, term: u64, log: &[u64], set: impl Fn(&mut Config)) -> Self {
        let mut config = Config::paper((0..servers).map(NodeId).collect());
        set(&mut config);
        let mut disk = Disk { term: Term(term), ..Disk::default() };
        entries(log).into_iter().for_each(|entry| disk.log.push(entry));
        let server = Raft::boot(Rc::new(config), NodeId(0), &disk);
        let mut node = Self { server, now: NOW, last_write: WriteId(0) };
        node.step(Input::Start);
        node
    }

    /// A leader of the next term, elected by everyone, its own writes durable.
    pub(crate) fn leader(servers: u8, noop: Noop, term: u64, log: &[u64]) -> Self {
        let mut node = Self::new(servers, noop, term, log);
        node.elect();
        node
    }

    /// Elects the server unanimously, and syncs its writes.
    pub(crate) fn elect(&mut self) {
        let term = self.server.term().0 + 1;
        let peers =
            1..u8::try_from(self.server.config().members.len()).expect("the cluster is small");
        self.time_out();
        self.sync();
        peers.for_each(|voter| drop(self.receive(voter, vote_granted(term))));
        self.sync();
        assert!(self.server.is_leader());
    }

    /// Advances its clock.
    pub(crate) fn wait_ms(&mut self, ms: u64) {
        self.now.monotonic.0 += ms * 1_000;
    }

    pub(crate) fn step(&mut self, input: Input<Server>) -> Vec<Effect<Server>> {
        let now = self.now;
        self.call(|server, out| server.step(now, input, out)).1
    }

    /// Calls a method of the server, and returns its result and its effects.
    pub(crate) fn call<T>(
        &mut self,
        method: impl FnOnce(&mut Server, &mut EffectList<Server>) -> T,
    ) -> (T, Vec<Effect<Server>>) {
        let mut out = EffectList::after(self.last_write);
        let result = method(&mut self.server, &mut out);
        self.last_write = out.last_write();
        (result, out.list)
    }

    /// Expires the election timer.
    pub(crate) fn time_out(&mut self) -> Vec<Effect<Server>> {
        self.step(Input::Timer(Timer::Election))
    }

    pub(crate) fn receive(&mut self, from: u8, message: Message<Op>) -> Vec<Effect<Server>> {
        self.step(Input::Message { from: NodeId(from), message })
    }

    /// Makes all its writes durable.
    pub(crate) fn sync(&mut self) -> Vec<Effect<Server>> {
        self.step(Input::Synced(self.last_write))
    }

    pub(crate) fn terms(&self) -> Vec<u64> {
        let log = self.server.log();
        log.range(log.start() + 1, log.len()).iter().map(|entry| entry.term.0).collect()
    }

    /// The servers whose votes this candidate has counted.
    pub(crate) fn votes(&self) -> NodeSet {
        let Role::Candidate { tally, .. } = self.server.role() else { panic!("not a candidate") };
        tally.granted()
    }

    pub(crate) fn commit(&self) -> u64 {
        self.server.commit().0
    }
}

/// Applies the writes among these effects to a disk.
pub(crate) fn write_to(disk: &mut Disk<Op>, effects: Vec<Effect<Server>>) {
    for effect in effects {
        if let Effect::Persist(_, record) = effect {
            Server::write(disk, record);
        }
    }
}

/// No-ops of these terms.
pub(crate) fn entries(terms: &[u64]) -> Vec<Entry<Op>> {
    terms.iter().map(|term| Entry::noop(Term(*term))).collect()
}

/// The position with this term and index.
pub(crate) fn at(term: u64, index: u64) -> Position {
    Position { term: Term(term), index: Index(index) }
}

pub(crate) fn vote_granted(term: u64) -> Message<Op> {
    Message::VoteReply(VoteReply { term: Term(term), granted: true })
}

/// The arguments of a regular `RequestVote` or `PreVote` to a voter.
pub(crate) fn candidacy(term: u64, last: Position) -> RequestVote {
    RequestVote { term: Term(term), last, transfer: false, receiver_is_voter: true }
}

pub(crate) fn request_vote(term: u64, last: Position) -> Message<Op> {
    Message::RequestVote(candidacy(term, last))
}

/// Entries after `previous`.
pub(crate) fn append(term: u64, previous: Position, new: &[u64], commit: u64) -> Message<Op> {
    let (term, commit) = (Term(term), Index(commit));
    let entries = entries(new).into_iter().collect();
    Message::Append(Append { term, previous, entries, commit })
}

/// A reply to `AppendEntries`.
pub(crate) fn reply(term: u64, result: AppendResult) -> Message<Op> {
    Message::AppendReply(AppendReply { term: Term(term), result, to_heartbeat: false })
}

/// A reply that the log matches up to this index.
pub(crate) fn matched(term: u64, index: u64) -> Message<Op> {
    reply(term, AppendResult::Matched(Index(index)))
}

/// A reply that the log does not match.
pub(crate) fn refused(term: u64, probed: u64, hint: Position) -> Message<Op> {
    reply(term, AppendResult::Refused { probed: Index(probed), hint })
}

/// The notes among these effects.
pub(crate) fn notes(effects: &[Effect<Server>]) -> Vec<Note> {
    let note = |effect: &Effect<Server>| match effect {
        Effect::Note(note) => Some(*note),
        _ => None,
    };
    effects.iter().filter_map(note).collect()
}

/// The messages among these effects, each with the write that it waits for.
pub(crate) fn sends(effects: &[Effect<Server>]) -> Vec<(NodeId, Message<Op>, Option<WriteId>)> {
    let send = |effect: &Effect<Server>| match effect {
        Effect::Send { to, message, after } => {
            Some((*to, message.clone(), Some(*after).filter(|after| *after > WriteId(0))))
        }
        _ => None,
    };
    effects.iter().filter_map(send).collect()
}

/// The writes among these effects.
pub(crate) fn writes(effects: &[Effect<Server>]) -> Vec<WriteId> {
    let write = |effect: &Effect<Server>| match effect {
        Effect::Persist(write, _) => Some(*write),
        _ => None,
    };
    effects.iter().filter_map(write).collect()
}
