//! A correct replica: its state, and the dispatch of each input.

use std::collections::{BTreeSet, VecDeque};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Effects, Input, Micros, NodeId, Now, SortedMap, WriteId};

use crate::authentication::{Key, Signed};
use crate::config::Config;
use crate::ids::{SeqNo, View};
use crate::message::{Checkpoint, Message, Request, SignedProposal};
use crate::new_view::{NewView, ViewChange};
use crate::node::{Command, Disk, Node, Timer};
use crate::note::{Note, RejectReason, ViewChangeReason};
use crate::proof::StableCheckpoint;
use crate::service::Service;
use crate::slot::{Slot, SlotStatus};
use crate::state::State;
use crate::timers::{Awaited, ProgressMark};

/// A replica that does what the paper says.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica<S: Service> {
    pub(crate) config: Rc<Config>,
    pub(crate) id: NodeId,
    pub(crate) key: Key,
    /// Its view, or the one that it wants to move to.
    pub(crate) view: View,
    /// The last view that has begun, unless that is the first.
    pub(crate) new_view: Option<Rc<Signed<NewView<S::Operation>>>>,
    /// The log of the paper (4.2).
    ///
    /// Invariant: its numbers are between the watermarks.
    pub(crate) slots: SortedMap<SeqNo, Slot<S::Operation>>,
    /// The proposals of a view that has not begun for this replica yet.
    pub(crate) early_proposals: SortedMap<SeqNo, SignedProposal<S::Operation>>,
    /// The last number that it has given to a request as the primary.
    pub(crate) last_number: SeqNo,
    /// The requests that are not executed yet, one of each client, in the order of their arrival.
    pub(crate) pending: VecDeque<Rc<Signed<Request<S::Operation>>>>,
    pub(crate) state: State<S>,
    pub(crate) stable: Rc<StableCheckpoint>,
    /// Its states at the last stable checkpoint and at each later one.
    pub(crate) checkpoints: SortedMap<SeqNo, Rc<State<S>>>,
    pub(crate) checkpoint_votes: BTreeSet<Signed<Checkpoint>>,
    /// The view change of each replica for the highest view that it wants.
    pub(crate) view_changes: SortedMap<NodeId, Rc<Signed<ViewChange<S::Operation>>>>,
    /// The number of view changes since it last executed a request.
    pub(crate) failed_view_changes: u32,
    pub(crate) awaited: Option<Awaited>,
    pub(crate) status_baseline: Option<ProgressMark>,
    /// The number of retransmission requests since it last made progress.
    pub(crate) status_attempts: u32,
    /// Its time of day at this step.
    pub(crate) clock: Micros,
    /// Messages to itself, with the write that each waits for, like those to the others.
    loopback: VecDeque<(WriteId, Message<S>)>,
    synced: WriteId,
}

impl<S: Service> Replica<S> {
    /// Starts a replica from its disk.
    pub(crate) fn boot(config: Rc<Config>, id: NodeId, disk: &Disk<S>) -> Self {
        let state = disk.checkpoints.values().last();
        let mut replica = Self {
            config,
            id,
            key: Key::new(id),
            view: disk.view,
            new_view: disk.new_view.clone(),
            slots: SortedMap::default(),
            early_proposals: SortedMap::default(),
            last_number: disk.stable.number,
            pending: VecDeque::new(),
            state: state.map_or_else(State::default, |state| (**state).clone()),
            stable: Rc::clone(&disk.stable),
            checkpoints: disk.checkpoints.clone(),
            checkpoint_votes: BTreeSet::new(),
            view_changes: SortedMap::default(),
            failed_view_changes: 0,
            awaited: None,
            status_baseline: None,
            status_attempts: 0,
            clock: Micros(0),
            loopback: VecDeque::new(),
            synced: WriteId(0),
        };
        replica.restore_log(disk);
        replica
    }

    /// Its view, or the one that it wants to move to.
    pub const fn view(&self) -> View {
        self.view
    }

    /// Has its view begun? If not, it takes part in no ordering (4.4).
    pub fn is_active(&self) -> bool {
        let entered = self.new_view.as_ref().map_or(View(0), |new_view| new_view.view);
        entered == self.view
    }

    /// The primary of its view.
    pub fn primary(&self) -> NodeId {
        self.config.primary(self.view)
    }

    /// Is it the primary of its view?
    pub fn is_primary(&self) -> bool {
        self.primary() == self.id
    }

    /// How far each sequence number between the watermarks is.
    pub fn log(&self) -> impl Iterator<Item = (SeqNo, SlotStatus)> {
        self.slots.iter().map(|(number, slot)| (number, slot.status()))
    }

    /// The progress of one sequence number. None if it is not in the log.
    pub fn slot_status(&self, number: SeqNo) -> Option<SlotStatus> {
        self.slots.get(number).map(Slot::status)
    }

    /// How many sequence numbers its log has: at most as many as there are between the watermarks.
    pub fn log_size(&self) -> u64 {
        self.slots.len() as u64
    }

    /// The low and the high watermark (4.3): numbers up to the low one are discarded, and those
    /// above the high one not accepted yet.
    pub fn watermarks(&self) -> (SeqNo, SeqNo) {
        (self.stable.number, self.config.high_watermark(self.stable.number))
    }

    /// The last stable checkpoint and its proof.
    pub fn stable(&self) -> &StableCheckpoint {
        &self.stable
    }

    /// The numbers of its own checkpoints that are not discarded, the last stable one included.
    pub fn checkpoints(&self) -> impl Iterator<Item = SeqNo> {
        self.checkpoints.keys()
    }

    /// The replicated state.
    pub const fn state(&self) -> &State<S> {
        &self.state
    }

    /// The requests that it waits for, in the order of their arrival.
    pub fn pending(&self) -> impl Iterator<Item = &Signed<Request<S::Operation>>> {
        self.pending.iter().map(|request| &**request)
    }

    /// The view changes that it has counted, one of each replica.
    pub fn view_changes(&self) -> impl Iterator<Item = &Signed<ViewChange<S::Operation>>> {
        self.view_changes.values().map(|view_change| &**view_change)
    }

    /// See [`Node::view`].
    pub(crate) fn hash_state(&self, hasher: &mut impl Hasher) {
        // Each step sets the clock before it reads it.
        let Self {
            config: _,
            id,
            key,
            view,
            new_view,
            slots,
            early_proposals,
            last_number,
            pending,
            state,
            stable,
            checkpoints,
            checkpoint_votes,
            view_changes,
            failed_view_changes,
            awaited,
            status_baseline,
            status_attempts,
            clock: _,
            loopback,
            synced: _,
        } = self;
        (id, key, view, new_view, slots, early_proposals, last_number, pending, state, stable)
            .hash(hasher);
        (checkpoints, checkpoint_votes, view_changes, failed_view_changes).hash(hasher);
        (awaited, status_baseline, status_attempts).hash(hasher);
        loopback.iter().for_each(|(_, message)| message.hash(hasher));
    }

    pub(crate) fn step(
        &mut self,
        now: Now,
        input: Input<Node<S>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        self.clock = now.wall;
        match input {
            Input::Start => self.start(out),
            Input::Message { from, message } => self.receive(from, message, out),
            Input::Timer(Timer::View) => self.on_view_timeout(out),
            Input::Timer(Timer::Status) => self.request_retransmission(out),
            Input::Command(Command::ChangeView) => {
                self.change_view(self.view.next(), ViewChangeReason::Commanded, out);
            }
            Input::Synced(write) => self.synced = write,
            Input::Timer(
                Timer::Byzantine
                | Timer::Think
                | Timer::ClientTimeout
                | Timer::TwinView
                | Timer::TwinStatus,
            )
            | Input::Command(Command::Request(_) | Command::Byzantine(_) | Command::Honest)
            | Input::Closed { .. } => {}
        }
        self.deliver_loopback(out);
        self.update_timers(out);
    }

    fn start(&mut self, out: &mut impl Effects<Node<S>>) {
        // Writes from before a restart are on its disk or lost.
        self.synced = out.last_write();
        out.note(Note::Started { view: self.view, executed: self.state.executed });
        if !self.is_active() {
            self.send_view_change(ViewChangeReason::Restarted, out);
        }
    }

    fn receive(&mut self, from: NodeId, message: Message<S>, out: &mut impl Effects<Node<S>>) {
        if let Err(reason) = self.authenticate(&message) {
            out.note(Note::Rejected { from, reason });
            return;
        }
        match message {
            Message::Request(request) => self.on_request(from, request, out),
            Message::PrePrepare(proposed) => self.on_pre_prepare(from, proposed, out),
            Message::Prepare(prepare) => self.on_prepare(prepare, out),
            Message::Commit(commit) => self.on_commit(commit, out),
            Message::Checkpoint(checkpoint) => self.on_checkpoint(checkpoint, out),
            Message::ViewChange(view_change) => self.on_view_change(view_change, out),
            Message::NewView(new_view) => self.on_new_view(from, &new_view, out),
            Message::Status(status) => self.retransmit(status.signer(), *status, out),
            Message::State(stable, state) => self.on_state(from, stable, &state, out),
            // Replies are for clients.
            Message::Reply(_) => {}
        }
    }

    /// Is the message from a client or replica, and has that one signed it? Any node may pass on
    /// what another has signed.
    fn authenticate(&self, message: &Message<S>) -> Result<(), RejectReason> {
        let (signer, is_valid) = match message {
            Message::Request(request) => (request.signer(), Signed::is_valid(request)),
            Message::PrePrepare(proposed) => {
                (proposed.pre_prepare.signer(), proposed.pre_prepare.is_valid())
            }
            Message::Prepare(prepare) => (prepare.signer(), prepare.is_valid()),
            Message::Commit(commit) => (commit.signer(), commit.is_valid()),
            Message::Reply(reply) => (reply.signer(), reply.is_valid()),
            Message::Checkpoint(checkpoint) => (checkpoint.signer(), checkpoint.is_valid()),
            Message::ViewChange(change) => (change.signer(), Signed::is_valid(change)),
            Message::NewView(new_view) => (new_view.signer(), Signed::is_valid(new_view)),
            Message::Status(status) => (status.signer(), status.is_valid()),
            // It brings its proof along.
            Message::State(..) => return Ok(()),
        };
        let is_member = if matches!(message, Message::Request(_)) {
            self.config.is_client(signer)
        } else {
            self.config.is_replica(signer)
        };
        match (is_member, is_valid) {
            (false, _) => Err(RejectReason::NotMember),
            (true, false) => Err(RejectReason::InvalidSignature),
            (true, true) => Ok(()),
        }
    }

    /// Sends a message to the other replicas, and to itself.
    pub(crate) fn multicast_with_self(
        &mut self,
        message: Message<S>,
        out: &mut impl Effects<Node<S>>,
    ) {
        self.multicast(&message, out);
        self.loopback.push_back((out.last_write(), message));
    }

    /// Sends a message to the other replicas.
    pub(crate) fn multicast(&self, message: &Message<S>, out: &mut impl Effects<Node<S>>) {
        let mut others = self.config.replicas();
        others.remove(self.id);
        others.iter().for_each(|to| out.send(to, message.clone()));
    }

    fn deliver_loopback(&mut self, out: &mut impl Effects<Node<S>>) {
        let synced = self.synced;
        while let Some((_, message)) = self.loopback.pop_front_if(|(write, _)| *write <= synced) {
            self.receive(self.id, message, out);
        }
    }
}
