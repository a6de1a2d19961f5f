//! The three phases that give each request its sequence number: pre-prepare, prepare and commit
//! (§4.2).

use std::rc::Rc;

use protocol::{Effects, Micros, NodeId, NodeSet};

use crate::authentication::Signed;
use crate::bug::Bug;
use crate::ids::SeqNo;
use crate::message::{
    Commit, Entry, Message, PrePrepare, Prepare, Proposal, Request, SignedProposal,
};
use crate::node::{Node, Record};
use crate::note::{Note, Rejection};
use crate::proof::Certificate;
use crate::replica::Replica;
use crate::service::Service;
use crate::slot::Slot;

impl<S: Service> Replica<S> {
    /// Resends the reply to a request that was already executed. The primary proposes any other
    /// request, and a backup relays it to the primary (§4.1).
    pub(crate) fn on_request(
        &mut self,
        from: NodeId,
        request: Rc<Signed<Request<S::Operation>>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let (client, timestamp) = (request.signer(), request.timestamp);
        if self.state.has_executed(client, timestamp) {
            self.resend_reply(client, timestamp, out);
            return;
        }
        self.add_pending(&request, out);
        if self.is_primary() {
            self.propose(out);
        } else if from == client && self.is_active() {
            self.relay(request, out);
        }
    }

    pub(crate) fn relay(
        &self,
        request: Rc<Signed<Request<S::Operation>>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let (client, timestamp) = (request.signer(), request.timestamp);
        out.note(Note::Relayed { client, timestamp, primary: self.primary() });
        out.send(self.primary(), Message::Request(request));
    }

    /// Records a request as pending. A client has only one outstanding request (§4.1), so a later
    /// one replaces the earlier one.
    fn add_pending(
        &mut self,
        request: &Rc<Signed<Request<S::Operation>>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let (client, timestamp) = (request.signer(), request.timestamp);
        let pending = self.pending.iter_mut().find(|other| other.signer() == client);
        match pending {
            Some(pending) if timestamp <= pending.timestamp => return,
            Some(pending) => *pending = Rc::clone(request),
            None => self.pending.push_back(Rc::clone(request)),
        }
        out.note(Note::ReceivedRequest { client, timestamp });
    }

    /// As the primary, proposes the pending requests, as far as the watermarks allow.
    pub(crate) fn propose(&mut self, out: &mut impl Effects<Node<S>>) {
        if !self.is_primary() || !self.is_active() {
            return;
        }
        let (_, high) = self.watermarks();
        let unproposed: Vec<_> =
            self.pending.iter().filter(|request| !self.has_proposed(request)).cloned().collect();
        for request in unproposed {
            if high <= self.last_number {
                out.note(Note::ReachedWatermark { high });
                return;
            }
            self.last_number = self.last_number.next();
            self.propose_one(request, out);
        }
    }

    fn has_proposed(&self, request: &Signed<Request<S::Operation>>) -> bool {
        let proposed = self.slots.values().filter_map(|slot| slot.proposed.as_ref());
        proposed.filter_map(|proposed| proposed.entry.as_ref()).any(|entry| {
            let same_client = entry.request.signer() == request.signer();
            same_client && entry.request.timestamp == request.timestamp
        })
    }

    fn propose_one(
        &mut self,
        request: Rc<Signed<Request<S::Operation>>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let (client, timestamp) = (request.signer(), request.timestamp);
        let time = if S::USES_TIME { self.clock } else { Micros(0) };
        let entry = Entry { request, time };
        let digest = entry.digest();
        let proposal = Proposal { view: self.view, number: self.last_number, digest };
        let pre_prepare = self.key.sign(PrePrepare(proposal));
        let proposed = SignedProposal { pre_prepare, entry: Some(Rc::new(entry)) };
        out.note(Note::Proposed { proposal, client, timestamp, time });
        self.accept(proposed.clone(), out);
        self.multicast(&Message::PrePrepare(proposed), out);
    }

    /// A backup accepts a proposal of the primary, unless it has accepted another one for the same
    /// number, and multicasts a PREPARE.
    pub(crate) fn on_pre_prepare(
        &mut self,
        from: NodeId,
        proposed: SignedProposal<S::Operation>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let proposal = proposed.proposal();
        let accepted = self.slots.get(proposal.number).and_then(Slot::proposal);
        if accepted == Some(proposal) {
            return;
        }
        if let Err(reason) = self.check_pre_prepare(&proposed, accepted) {
            out.note(Note::Rejected { from, reason });
            return;
        }
        if !self.is_active() {
            self.early_proposals.insert(proposal.number, proposed);
            return;
        }
        if let Some(entry) = &proposed.entry
            && !self.state.has_executed(entry.request.signer(), entry.request.timestamp)
        {
            self.add_pending(&entry.request, out);
        }
        self.accept(proposed, out);
        self.prepare(proposal, out);
    }

    fn check_pre_prepare(
        &self,
        proposed: &SignedProposal<S::Operation>,
        accepted: Option<Proposal>,
    ) -> Result<(), Rejection> {
        let Proposal { view, number, digest } = proposed.proposal();
        let (low, high) = self.watermarks();
        if view != self.view {
            Err(Rejection::WrongView(view))
        } else if number <= low || high < number {
            Err(Rejection::OutsideWatermarks(number))
        } else if proposed.entry.is_none() || !proposed.is_valid(&self.config) {
            // Null requests come only with a new view (§4.4).
            Err(Rejection::InvalidProposal)
        } else if let Some(accepted) = accepted
            && self.is_active()
            && !self.config.has_bug(Bug::SecondProposal)
        {
            Err(Rejection::ConflictingDigest { accepted, rejected: digest })
        } else {
            Ok(())
        }
    }

    /// Puts a proposal into the log.
    pub(crate) fn accept(
        &mut self,
        proposed: SignedProposal<S::Operation>,
        out: &mut impl Effects<Node<S>>,
    ) {
        out.persist(Record::Accepted(proposed.clone()));
        let slot = self.slots.entry(proposed.proposal().number);
        slot.proposed = Some(proposed);
    }

    /// As a backup, multicasts a PREPARE for a proposal that it has accepted.
    pub(crate) fn prepare(&mut self, proposal: Proposal, out: &mut impl Effects<Node<S>>) {
        if !self.is_primary() {
            out.note(Note::Accepted { proposal });
            self.broadcast(Message::Prepare(self.key.sign(Prepare(proposal))), out);
        }
        // Votes may have arrived before the proposal.
        self.advance(proposal.number, out);
    }

    pub(crate) fn on_prepare(&mut self, prepare: Signed<Prepare>, out: &mut impl Effects<Node<S>>) {
        let (from, proposal) = (prepare.signer(), prepare.0);
        if !self.accepts_votes_for(proposal) || !self.config.counts_prepare(from, proposal.view) {
            return;
        }
        let slot = self.slots.entry(proposal.number);
        if slot.prepares.insert(prepare) {
            let have = slot.prepares.matching(proposal).count() as u64;
            let need = self.config.prepares_needed();
            out.note(Note::CountedPrepare { from, proposal, have, need });
            self.advance(proposal.number, out);
        }
    }

    pub(crate) fn on_commit(&mut self, commit: Signed<Commit>, out: &mut impl Effects<Node<S>>) {
        let (from, proposal) = (commit.signer(), commit.0);
        if !self.accepts_votes_for(proposal) {
            return;
        }
        let slot = self.slots.entry(proposal.number);
        if slot.commits.insert(commit) {
            let have = slot.commits.matching(proposal).count() as u64;
            let need = self.config.quorum();
            out.note(Note::CountedCommit { from, proposal, have, need });
            self.advance(proposal.number, out);
        }
    }

    /// Votes for a later view are kept until that view starts.
    fn accepts_votes_for(&self, proposal: Proposal) -> bool {
        let (low, high) = self.watermarks();
        self.view <= proposal.view && low < proposal.number && proposal.number <= high
    }

    /// Moves a sequence number to its next phase if it has enough votes.
    pub(crate) fn advance(&mut self, number: SeqNo, out: &mut impl Effects<Node<S>>) {
        if !self.is_active() {
            return;
        }
        let Some(slot) = self.slots.get_mut(number) else { return };
        let Some(proposed) = slot.proposed.clone() else { return };
        let proposal = proposed.proposal();
        if !slot.is_prepared() {
            let prepares: Vec<_> = slot.prepares.matching(proposal).copied().collect();
            if (prepares.len() as u64) < self.config.prepares_needed() {
                return;
            }
            let signers = prepares.iter().map(Signed::signer).collect();
            let certificate = Rc::new(Certificate { proposed: proposed.clone(), prepares });
            slot.certificate = Some(Rc::clone(&certificate));
            out.note(Note::Prepared { proposal, signers });
            out.persist(Record::Prepared(certificate));
            if !self.config.has_bug(Bug::NoCommitPhase) {
                self.broadcast(Message::Commit(self.key.sign(Commit(proposal))), out);
            }
        }
        self.try_commit(number, proposed, out);
    }

    fn try_commit(
        &mut self,
        number: SeqNo,
        proposed: SignedProposal<S::Operation>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let proposal = proposed.proposal();
        let Some(slot) = self.slots.get_mut(number) else { return };
        let signers: NodeSet = slot.commits.matching(proposal).map(Signed::signer).collect();
        let skips_phase = self.config.has_bug(Bug::NoCommitPhase);
        if slot.committed.is_none() && (skips_phase || self.config.quorum() <= signers.count()) {
            slot.committed = Some(proposed);
            let signers = if skips_phase { NodeSet::default() } else { signers };
            out.note(Note::Committed { proposal, signers });
            self.execute(out);
            let missing = self.state.executed.next();
            if missing < number {
                out.note(Note::BlockedByGap { number, missing });
            }
        }
    }
}
