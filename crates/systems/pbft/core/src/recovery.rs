//! Recovery from lost messages and restarts, which the paper leaves to the implementation (§4.4:
//! "obtain missing information from another replica"). Here a stalled replica multicasts its
//! status, and the others retransmit what it lacks.

use std::rc::Rc;

use protocol::{Effects, NodeId};

use crate::ids::SeqNo;
use crate::message::{Checkpoint, Commit, Message, Prepare, Status};
use crate::node::{Disk, Node};
use crate::note::Note;
use crate::replica::Replica;
use crate::service::Service;
use crate::state::State;

impl<S: Service> Replica<S> {
    /// Multicasts this replica's status if it has made no progress since the timer was set. Also
    /// resends its VIEW-CHANGE, or relays its pending requests again.
    pub(crate) fn request_retransmission(&mut self, out: &mut impl Effects<Node<S>>) {
        if self.status_baseline.take() != Some(self.progress_mark()) {
            self.retries = 0;
            return;
        }
        self.retries = self.retries.saturating_add(1);
        let (view, executed) = (self.view, self.state.executed);
        out.note(Note::RequestedRetransmission { view, executed });
        let (is_active, stable) = (self.is_active(), self.stable.number);
        let status = self.key.sign(Status { view, is_active, stable, executed });
        self.multicast(&Message::Status(status), out);
        if !is_active {
            let own_vote = self.view_changes.get(self.id).cloned();
            own_vote.into_iter().for_each(|vote| self.multicast(&Message::ViewChange(vote), out));
        } else if !self.is_primary() {
            self.pending.iter().for_each(|request| self.relay(Rc::clone(request), out));
        }
    }

    /// Sends another replica what it lacks, according to its status.
    pub(crate) fn retransmit(&self, to: NodeId, status: Status, out: &mut impl Effects<Node<S>>) {
        let stable = self.stable.number;
        if status.stable.min(status.executed) < stable
            && let Some(state) = self.checkpoints.get(stable)
        {
            out.note(Note::SentState { to, number: stable });
            out.send(to, Message::State(Rc::clone(&self.stable), Rc::clone(state)));
        }
        let own_votes = self.checkpoint_votes.iter().filter(|vote| vote.signer() == self.id);
        own_votes.for_each(|vote| out.send(to, Message::Checkpoint(*vote)));
        if !self.is_active() {
            return;
        }
        if (status.view, status.is_active) < (self.view, true) {
            let new_view = self.new_view.iter().cloned();
            new_view.for_each(|new_view| out.send(to, Message::NewView(new_view)));
        } else if status.view == self.view {
            self.send_log(to, status.executed, out);
        }
    }

    /// Sends the proposals after a sequence number, with this replica's votes on them. Null
    /// requests are skipped, because they came with NEW-VIEW.
    fn send_log(&self, to: NodeId, after: SeqNo, out: &mut impl Effects<Node<S>>) {
        for slot in self.slots.after(after).map(|(_, slot)| slot) {
            let Some(proposed) = &slot.proposed else { continue };
            let proposal = proposed.proposal();
            if proposed.entry.is_some() {
                out.send(to, Message::PrePrepare(proposed.clone()));
            }
            let is_own = |signer: NodeId| signer == self.id;
            let prepare = slot.prepares.matching(proposal).find(|vote| is_own(vote.signer()));
            prepare.into_iter().for_each(|vote| out.send(to, Message::Prepare(*vote)));
            let commit = slot.commits.matching(proposal).find(|vote| is_own(vote.signer()));
            commit.into_iter().for_each(|vote| out.send(to, Message::Commit(*vote)));
        }
    }

    /// Rebuilds the log from disk, and signs this replica's votes again.
    pub(crate) fn restore_log(&mut self, disk: &Disk<S>) {
        let later = self.checkpoints.iter().filter(|(number, _)| self.stable.number < *number);
        let sign = |(number, state): (SeqNo, &Rc<State<S>>)| {
            self.key.sign(Checkpoint { number, digest: state.digest() })
        };
        self.checkpoint_votes = later.map(sign).collect();
        for (number, certificate) in disk.prepared.iter() {
            self.slots.entry(number).certificate = Some(Rc::clone(certificate));
        }
        for proposed in disk.accepted.values() {
            let proposal = proposed.proposal();
            if !self.is_active() || proposal.view != self.view {
                continue;
            }
            let is_primary = self.is_primary();
            let slot = self.slots.entry(proposal.number);
            slot.proposed = Some(proposed.clone());
            slot.is_executed = proposal.number <= self.state.executed;
            if !is_primary {
                slot.prepares.insert(self.key.sign(Prepare(proposal)));
            }
            if slot.is_prepared() {
                slot.commits.insert(self.key.sign(Commit(proposal)));
            }
            self.last_number = self.last_number.max(proposal.number);
        }
    }
}
