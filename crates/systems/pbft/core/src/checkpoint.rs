//! Stable checkpoints, which let replicas discard their logs, and state transfer to lagging
//! replicas (§4.3).

use std::rc::Rc;

use protocol::{Effects, NodeId};

use crate::authentication::Signed;
use crate::message::{Checkpoint, Message};
use crate::node::{Node, Record};
use crate::note::{Note, Rejection};
use crate::proof::StableCheckpoint;
use crate::replica::Replica;
use crate::service::Service;
use crate::state::State;

impl<S: Service> Replica<S> {
    pub(crate) fn take_checkpoint(&mut self, out: &mut impl Effects<Node<S>>) {
        let (number, digest) = (self.state.executed, self.state.digest());
        let state = Rc::new(self.state.clone());
        self.checkpoints.insert(number, Rc::clone(&state));
        out.note(Note::TookCheckpoint { number, digest });
        out.persist(Record::Checkpoint(state));
        let checkpoint = self.key.sign(Checkpoint { number, digest });
        self.broadcast(Message::Checkpoint(checkpoint), out);
    }

    pub(crate) fn on_checkpoint(
        &mut self,
        checkpoint: Signed<Checkpoint>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let (from, Checkpoint { number, digest }) = (checkpoint.signer(), *checkpoint);
        if number <= self.stable.number || !self.store_checkpoint_vote(checkpoint) {
            return;
        }
        let matching = self.checkpoint_votes.iter().filter(|vote| ***vote == *checkpoint);
        let proof: Vec<_> = matching.copied().collect();
        let (have, need) = (proof.len() as u64, self.config.quorum());
        out.note(Note::CountedCheckpoint { from, number, digest, have, need });
        if need <= have {
            self.stabilise(Rc::new(StableCheckpoint { number, digest, proof }), out);
        }
    }

    /// Stores a CHECKPOINT message, and returns whether it is new. The latest ones of each replica
    /// are kept, up to one window's worth, because a lagging replica must learn of later
    /// checkpoints.
    fn store_checkpoint_vote(&mut self, checkpoint: Signed<Checkpoint>) -> bool {
        let is_new = self.checkpoint_votes.insert(checkpoint);
        let from_signer =
            self.checkpoint_votes.iter().filter(|vote| vote.signer() == checkpoint.signer());
        let kept_max = self.config.window / self.config.checkpoint_interval + 1;
        if kept_max < from_signer.clone().count() as u64 {
            let oldest = from_signer.min_by_key(|vote| vote.number).copied();
            oldest.iter().for_each(|oldest| _ = self.checkpoint_votes.remove(oldest));
        }
        is_new && self.checkpoint_votes.contains(&checkpoint)
    }

    /// Advances the watermarks to a new stable checkpoint, and discards everything before it.
    pub(crate) fn stabilise(
        &mut self,
        stable: Rc<StableCheckpoint>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let number = stable.number;
        assert!(self.stable.number < number, "watermarks only grow");
        let signers = stable.proof.iter().map(Signed::signer).collect();
        out.note(Note::Stable { number, signers });
        out.persist(Record::Stable(Rc::clone(&stable)));
        self.slots.retain(|slot, _| number < slot);
        self.early_proposals.retain(|slot, _| number < slot);
        self.checkpoints.retain(|checkpoint, _| number <= checkpoint);
        self.checkpoint_votes.retain(|vote| number < vote.number);
        self.last_number = self.last_number.max(number);
        let own_digest = self.checkpoints.get(number).map(|state| state.digest());
        if let Some(own_digest) = own_digest.filter(|own_digest| *own_digest != stable.digest) {
            out.note(Note::Diverged { number, own_digest, stable: stable.digest });
        }
        self.stable = stable;
        self.propose(out);
    }

    /// Installs the state of a stable checkpoint, if this replica is behind it.
    pub(crate) fn on_state(
        &mut self,
        from: NodeId,
        stable: Rc<StableCheckpoint>,
        state: &Rc<State<S>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let number = stable.number;
        let is_behind = self.state.executed < number;
        if !is_behind && number <= self.stable.number {
            return;
        }
        if !stable.is_valid(&self.config) {
            out.note(Note::Rejected { from, reason: Rejection::InvalidProof });
            return;
        }
        if is_behind && (state.executed != number || state.digest() != stable.digest) {
            out.note(Note::Rejected { from, reason: Rejection::WrongState });
            return;
        }
        if is_behind {
            out.note(Note::InstalledState { from, number });
            self.state = (**state).clone();
            self.checkpoints.insert(number, Rc::clone(state));
            out.persist(Record::Checkpoint(Rc::clone(state)));
            self.drop_executed_requests();
        }
        if self.stable.number < number {
            self.stabilise(stable, out);
        }
        self.execute(out);
    }
}
