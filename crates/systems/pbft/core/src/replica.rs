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
use crate::note::{Note, Rejection, ViewChangeReason};
use crate::proof::StableCheckpoint;
use crate::service::Service;
use crate::slot::{Slot, SlotStatus};
use crate::state::State;
use crate::timers::{Awaited, ProgressMark};

/// A replica that follows the protocol.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica<S: Service> {
    pub(crate) config: Rc<Config>,
    pub(crate) id: NodeId,
    pub(crate) key: Key,
    /// The current view, or the one that the replica is changing to.
    pub(crate) view: View,
    /// The NEW-VIEW of the last view entered, or `None` in view 0.
    pub(crate) new_view: Option<Rc<Signed<NewView<S::Operation>>>>,
    /// The message log (§4.2).
    ///
    /// Invariant: its numbers are between the watermarks.
    pub(crate) slots: SortedMap<SeqNo, Slot<S::Operation>>,
    /// The proposals of a view that this replica has not entered yet.
    pub(crate) early_proposals: SortedMap<SeqNo, SignedProposal<S::Operation>>,
    /// The last sequence number assigned as the primary.
    pub(crate) last_number: SeqNo,
    /// The requests that are not executed yet, one per client, in arrival order.
    pub(crate) pending: VecDeque<Rc<Signed<Request<S::Operation>>>>,
    pub(crate) state: State<S>,
    pub(crate) stable: Rc<StableCheckpoint>,
    /// The states at the last stable checkpoint and at each later checkpoint.
    pub(crate) checkpoints: SortedMap<SeqNo, Rc<State<S>>>,
    pub(crate) checkpoint_votes: BTreeSet<Signed<Checkpoint>>,
    /// Each replica's VIEW-CHANGE for its highest view.
    pub(crate) view_changes: SortedMap<NodeId, Rc<Signed<ViewChange<S::Operation>>>>,
    /// The number of view changes since the last executed request.
    pub(crate) failed_view_changes: u32,
    pub(crate) awaited: Option<Awaited>,
    pub(crate) status_baseline: Option<ProgressMark>,
    /// The number of retransmission requests since the last progress.
    pub(crate) retries: u32,
    /// The wall clock at this step.
    pub(crate) clock: Micros,
    /// Messages to this replica itself. Like all others, each waits for a disk write.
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
            retries: 0,
            clock: Micros(0),
            loopback: VecDeque::new(),
            synced: WriteId(0),
        };
        replica.restore_log(disk);
        replica
    }

    /// The current view, or the one that the replica is changing to.
    pub const fn view(&self) -> View {
        self.view
    }

    /// Whether the replica has entered its view. During a view change it orders nothing (§4.4).
    pub fn is_active(&self) -> bool {
        let entered = self.new_view.as_ref().map_or(View(0), |new_view| new_view.view);
        entered == self.view
    }

    /// The primary of the current view.
    pub fn primary(&self) -> NodeId {
        self.config.primary(self.view)
    }

    /// Whether this replica is the primary of its view.
    pub fn is_primary(&self) -> bool {
        self.primary() == self.id
    }

    /// The status of each sequence number in the log.
    pub fn log(&self) -> impl Iterator<Item = (SeqNo, SlotStatus)> {
        self.slots.iter().map(|(number, slot)| (number, slot.status()))
    }

    /// The status of one sequence number, or `None` if it is not in the log.
    pub fn slot_status(&self, number: SeqNo) -> Option<SlotStatus> {
        self.slots.get(number).map(Slot::status)
    }

    /// The number of sequence numbers in the log, which the watermarks bound.
    pub fn log_size(&self) -> u64 {
        self.slots.len() as u64
    }

    /// The low and the high watermark (§4.3): numbers up to the low one are discarded, and those
    /// above the high one not accepted yet.
    pub fn watermarks(&self) -> (SeqNo, SeqNo) {
        (self.stable.number, self.config.high_watermark(self.stable.number))
    }

    /// The last stable checkpoint and its proof.
    pub fn stable(&self) -> &StableCheckpoint {
        &self.stable
    }

    /// The replicated state.
    pub const fn state(&self) -> &State<S> {
        &self.state
    }

    /// The requests that are not executed yet, in arrival order.
    pub fn pending(&self) -> impl Iterator<Item = &Signed<Request<S::Operation>>> {
        self.pending.iter().map(|request| &**request)
    }

    /// The VIEW-CHANGEs received, one per replica.
    pub fn view_changes(&self) -> impl Iterator<Item = &Signed<ViewChange<S::Operation>>> {
        self.view_changes.values().map(|view_change| &**view_change)
    }

    /// See [`Node::hash_state`].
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
            retries,
            clock: _,
            loopback,
            synced: _,
        } = self;
        (id, key, view, new_view, slots, early_proposals, last_number, pending, state, stable)
            .hash(hasher);
        (checkpoints, checkpoint_votes, view_changes, failed_view_changes).hash(hasher);
        (awaited, status_baseline, retries).hash(hasher);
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
                | Timer::Request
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
        // Writes from before a restart are either durable or lost.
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

    /// Checks that the signer is a member and that the signature is valid. Any node may relay a
    /// message that another has signed.
    fn authenticate(&self, message: &Message<S>) -> Result<(), Rejection> {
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
            // A state transfer carries its own proof.
            Message::State(..) => return Ok(()),
        };
        let is_member = if matches!(message, Message::Request(_)) {
            self.config.is_client(signer)
        } else {
            self.config.is_replica(signer)
        };
        match (is_member, is_valid) {
            (false, _) => Err(Rejection::NotMember),
            (true, false) => Err(Rejection::InvalidSignature),
            (true, true) => Ok(()),
        }
    }

    /// Sends a message to the other replicas, and to itself.
    pub(crate) fn broadcast(&mut self, message: Message<S>, out: &mut impl Effects<Node<S>>) {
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
