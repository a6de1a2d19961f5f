//! The driver between Raft and a state machine: it applies committed entries in order, saves and
//! restores snapshots, and holds reads until their read index is applied.
//!
//! It is independent of clients. The process that owns it forwards each input, and then takes
//! [`Event`]s until none is left. An entry is applied only when its event is taken, so the owner
//! sees the machine as it is right after that entry, and may propose or read while it handles the
//! event.

use std::collections::VecDeque;
use std::fmt::Debug;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Canonical, Effects, Input, Nested, NodeId, Now, Process, SortedMap};
use raft::{Entry, Index, Raft, ReadId, State, Term};

/// A deterministic service that Raft replicates (Raft §2).
pub trait StateMachine: Clone + Debug + Eq + Hash {
    /// The operation in a log entry.
    type Op: Clone + Debug + Eq + Hash + Canonical + 'static;
    /// The result of an operation.
    type Result;

    /// Applies the operation of the committed entry at this index.
    fn apply(&mut self, index: Index, op: &Self::Op) -> Self::Result;

    /// Encodes the state for a snapshot. Equal states have equal encodings. `previous` is the state
    /// that this machine last saved or restored, and may share its parts with the new one.
    fn save(&self, previous: Option<&State>) -> State;

    /// Replaces the state with one that [`Self::save`] encoded.
    fn restore(&mut self, state: &State);
}

/// A process whose messages, writes, notes and timers include those of Raft.
pub trait Owner<O: Clone + Eq>:
    Process<
        Message: From<raft::Message<O>>,
        Record: From<raft::Record<O>>,
        Note: From<raft::Note>,
        Timer: From<raft::Timer>,
    >
{
}

/// What a driver reports to its owner. `R` is the owner's description of a read.
#[derive(Debug)]
pub enum Event<M: StateMachine, R> {
    /// The known leader has changed. This event precedes the others of a step.
    LeaderChanged {
        /// The new leader, perhaps this server; none if it knows none.
        leader: Option<NodeId>,
    },
    /// This leader stepped down. Its uncommitted entries may never be committed.
    Deposed {
        /// The term that it led.
        term: Term,
    },
    /// An entry was applied.
    Applied {
        /// The entry's index.
        index: Index,
        /// The entry.
        entry: Entry<M::Op>,
        /// The result of its operation; none for a no-op or a configuration.
        result: Option<M::Result>,
    },
    /// The leader's snapshot replaced the machine. The entries that it covers have no events.
    Restored,
    /// The machine is recent enough to serve this read (thesis §6.4).
    ReadReady(R),
    /// This read failed, because the server knows no leader to ask for the read index.
    ReadRefused(R),
}

/// A Raft server with the state machine that its log builds.
///
/// Invariant: `machine` is the result of applying the entries up to `applied` to the initial one.
/// Once all events are taken, `applied` is the commit index.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Driver<M: StateMachine, R> {
    raft: Raft<M::Op>,
    machine: M,
    applied: Index,
    /// The pending reads, each with its read index once that is known.
    reads: SortedMap<ReadId, (R, Option<Index>)>,
    /// The leader that was last reported to the owner.
    leader: Option<NodeId>,
    /// The outputs of Raft that have not become events yet.
    outputs: VecDeque<raft::Output<M::Op>>,
}

impl<M: StateMachine, R> Driver<M, R> {
    /// Boots a server from its disk. The snapshot there, if any, replaces the initial `machine`.
    pub fn boot(
        config: Rc<raft::Config>,
        id: NodeId,
        disk: &raft::Disk<M::Op>,
        mut machine: M,
    ) -> Self {
        if let Some(snapshot) = &disk.snapshot {
            machine.restore(&snapshot.state);
        }
        let raft = Raft::boot(config, id, disk);
        let (applied, reads) = (raft.commit(), SortedMap::default());
        Self { raft, machine, applied, reads, leader: None, outputs: VecDeque::new() }
    }

    /// The Raft server.
    pub const fn raft(&self) -> &Raft<M::Op> {
        &self.raft
    }

    /// The state that the log has built so far.
    pub const fn machine(&self) -> &M {
        &self.machine
    }

    /// The machine as a snapshot would hold it now.
    pub fn save(&self) -> State {
        self.machine.save(self.raft.snapshot().map(|snapshot| &snapshot.state))
    }

    /// The index of the last applied entry.
    pub const fn applied(&self) -> Index {
        self.applied
    }

    /// The pending reads, ordered by id.
    pub fn reads(&self) -> impl Iterator<Item = (ReadId, &R)> {
        self.reads.iter().map(|(id, (read, _))| (id, read))
    }

    /// Hashes the state that a model check compares.
    pub fn hash_state(&self, hasher: &mut impl Hasher)
    where
        R: Hash,
    {
        // Between steps, the last two are Raft's leader and an empty queue.
        let Self { raft, machine, applied, reads, leader: _, outputs: _ } = self;
        raft.hash_state(hasher);
        (machine, applied, reads).hash(hasher);
    }

    /// Calls a method of Raft, such as [`Raft::propose`], [`Raft::change`] or [`Raft::transfer`].
    pub fn call<P: Owner<M::Op>, E: Effects<P>, T>(
        &mut self,
        out: &mut E,
        method: impl FnOnce(&mut Raft<M::Op>, &mut Nested<'_, P, Raft<M::Op>, E>) -> T,
    ) -> T {
        let mut inner = Nested::new(out);
        let result = method(&mut self.raft, &mut inner);
        let outputs = inner.into_outputs();
        if !outputs.is_empty() {
            self.outputs.extend(outputs);
        }
        result
    }

    /// Passes an input to Raft.
    pub fn step<P: Owner<M::Op>>(
        &mut self,
        now: Now,
        input: Input<Raft<M::Op>>,
        out: &mut impl Effects<P>,
    ) {
        self.call(out, |raft, out| raft.step(now, input, out));
    }

    /// Begins a linearizable read; a follower asks its leader for the read index (thesis §6.4). No
    /// event follows if a message is lost. The read may then be retried with the same id, which
    /// must be unique in the cluster.
    pub fn read<P: Owner<M::Op>>(
        &mut self,
        now: Now,
        id: ReadId,
        read: R,
        out: &mut impl Effects<P>,
    ) {
        self.reads.insert(id, (read, None));
        self.call(out, |raft, out| raft.read_index(now, id, out));
    }

    /// Cancels a read, and returns it if it was pending.
    pub fn cancel_read(&mut self, id: ReadId) -> Option<R> {
        self.reads.remove(id).map(|(read, _)| read)
    }

    /// Takes the next event. After the last one, it saves a snapshot if one is due.
    pub fn next_event<P: Owner<M::Op>>(
        &mut self,
        out: &mut impl Effects<P>,
    ) -> Option<Event<M, R>> {
        if self.leader != self.raft.leader() {
            self.leader = self.raft.leader();
            return Some(Event::LeaderChanged { leader: self.leader });
        }
        while let Some(output) = self.outputs.pop_front() {
            if let Some(event) = self.handle(output) {
                return Some(event);
            }
        }
        if let Some(read) = self.take_ready_read() {
            return Some(Event::ReadReady(read));
        }
        if self.raft.needs_snapshot(self.applied) {
            let (applied, state) = (self.applied, self.save());
            self.call(out, |raft, out| raft.save_snapshot(applied, state, out));
        }
        None
    }

    fn handle(&mut self, output: raft::Output<M::Op>) -> Option<Event<M, R>> {
        match output {
            raft::Output::Committed { index, entry } => {
                assert_eq!(index, self.applied.next(), "entries are applied in order");
                self.applied = index;
                let result = entry.op.as_ref().map(|op| self.machine.apply(index, op));
                Some(Event::Applied { index, entry, result })
            }
            raft::Output::Restored { snapshot } => {
                self.machine.restore(&snapshot.state);
                self.applied = snapshot.last.index;
                Some(Event::Restored)
            }
            raft::Output::Deposed { term } => Some(Event::Deposed { term }),
            raft::Output::ReadReady { read, index } => {
                if let Some((_, needed)) = self.reads.get_mut(read) {
                    *needed = Some(index);
                }
                None
            }
            raft::Output::ReadRefused { read } => self.cancel_read(read).map(Event::ReadRefused),
            raft::Output::NotLeader(_) => None,
        }
    }

    fn take_ready_read(&mut self) -> Option<R> {
        let is_ready = |needed: Option<Index>| needed.is_some_and(|index| index <= self.applied);
        let (id, _) = self.reads.iter().find(|(_, (_, needed))| is_ready(*needed))?;
        self.cancel_read(id)
    }
}
