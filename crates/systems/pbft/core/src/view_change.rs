//! View changes: a replica that times out votes for the next view, whose primary starts it once a
//! quorum has voted (§4.4).

use std::mem;
use std::rc::Rc;

use protocol::{Effects, NodeId, NodeSet};

use crate::authentication::Signed;
use crate::ids::View;
use crate::message::{Message, PrePrepare, Proposal, SignedProposal};
use crate::new_view::{NewView, NewViewPlan, ViewChange, reproposal};
use crate::node::{Node, Record};
use crate::note::{Note, Rejection, ViewChangeReason};
use crate::replica::Replica;
use crate::service::Service;

impl<S: Service> Replica<S> {
    /// Leaves the current view. The replica orders nothing until it enters the next one.
    pub(crate) fn change_view(
        &mut self,
        view: View,
        reason: ViewChangeReason,
        out: &mut impl Effects<Node<S>>,
    ) {
        assert!(self.view < view, "views only grow");
        self.view = view;
        self.failed_view_changes = self.failed_view_changes.saturating_add(1);
        self.early_proposals.clear();
        out.persist(Record::View(view));
        self.send_view_change(reason, out);
    }

    /// Multicasts the last stable checkpoint, and the prepared certificates since then.
    pub(crate) fn send_view_change(
        &mut self,
        reason: ViewChangeReason,
        out: &mut impl Effects<Node<S>>,
    ) {
        let (view, stable) = (self.view, self.stable.number);
        let last = stable.0 + self.config.window;
        let slots = self.slots.iter().filter(|(number, _)| number.0 <= last);
        let prepared: Vec<_> = slots.filter_map(|(_, slot)| slot.certificate.clone()).collect();
        let proposals = prepared.iter().map(|it| it.proposed.proposal()).collect();
        out.note(Note::StartedViewChange { view, reason, stable, prepared: proposals });
        let stable = Rc::clone(&self.stable);
        let view_change = self.key.sign(ViewChange { view, stable, prepared });
        self.broadcast(Message::ViewChange(Rc::new(view_change)), out);
    }

    pub(crate) fn on_view_change(
        &mut self,
        view_change: Rc<Signed<ViewChange<S::Operation>>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let (from, view) = (view_change.signer(), view_change.view);
        let is_known = self.view_changes.get(from).is_some_and(|last| view <= last.view);
        if is_known || view < self.view || (view == self.view && self.is_active()) {
            return;
        }
        if !ViewChange::is_valid(&view_change, &self.config) {
            out.note(Note::Rejected { from, reason: Rejection::InvalidProof });
            return;
        }
        self.view_changes.insert(from, view_change);
        let have = self.view_changes.values().filter(|vote| vote.view == view).count() as u64;
        out.note(Note::CountedViewChange { from, view, have, need: self.config.quorum() });
        self.join_view_change(out);
        self.try_start_view(out);
    }

    /// Joins f + 1 other replicas in the lowest view that they have voted for, because at least one
    /// of them is correct (§4.5.2).
    fn join_view_change(&mut self, out: &mut impl Effects<Node<S>>) {
        let ahead = || self.view_changes.values().filter(|vote| self.view < vote.view);
        let signers: NodeSet = ahead().map(|vote| vote.signer()).collect();
        let lowest = ahead().map(|vote| vote.view).min();
        if let Some(lowest) = lowest.filter(|_| self.config.weak_quorum() <= signers.count()) {
            self.change_view(lowest, ViewChangeReason::Joined(signers), out);
        }
    }

    /// The number of replicas that have voted for this replica's view or a later one.
    pub(crate) fn view_change_votes(&self) -> u64 {
        self.view_changes.values().filter(|vote| self.view <= vote.view).count() as u64
    }

    /// As the primary, starts a view once a quorum that includes this replica has voted for it.
    fn try_start_view(&mut self, out: &mut impl Effects<Node<S>>) {
        let votes = self.view_changes.values().filter(|vote| vote.view == self.view);
        let view_changes: Vec<_> = votes.cloned().collect();
        let has_quorum = self.config.quorum() <= view_changes.len() as u64
            && view_changes.iter().any(|vote| vote.signer() == self.id);
        if !has_quorum || !self.is_primary() || self.is_active() {
            return;
        }
        let (view, plan) = (self.view, NewViewPlan::compute(&view_changes, &self.config));
        let propose = |(number, choice): &(_, Option<_>)| {
            let (digest, entry) = reproposal(choice.as_ref());
            let proposal = Proposal { view, number: *number, digest };
            SignedProposal { pre_prepare: self.key.sign(PrePrepare(proposal)), entry }
        };
        let proposals = plan.choices.iter().map(propose).collect();
        let new_view = Rc::new(self.key.sign(NewView { view, view_changes, proposals }));
        out.note(Note::SentNewView {
            view,
            signers: new_view.view_changes.iter().map(|vote| vote.signer()).collect(),
            stable: plan.stable.number,
            proposals: new_view.proposals.iter().map(SignedProposal::proposal).collect(),
        });
        self.enter_view(&new_view, &plan, out);
    }

    /// As a backup, enters a view if its proposals follow from its VIEW-CHANGEs.
    pub(crate) fn on_new_view(
        &mut self,
        from: NodeId,
        new_view: &Rc<Signed<NewView<S::Operation>>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let (view, primary) = (new_view.view, new_view.signer());
        if view < self.view || (view == self.view && self.is_active()) {
            return;
        }
        let plan = if primary == self.config.primary(view) {
            NewView::check(new_view, primary, &self.config)
        } else {
            Err(Rejection::InvalidProposal)
        };
        match plan {
            Ok(plan) => {
                let proposals = new_view.proposals.iter().map(SignedProposal::proposal).collect();
                out.note(Note::EnteredView { view, primary, proposals });
                self.enter_view(new_view, &plan, out);
            }
            Err(reason) => out.note(Note::Rejected { from, reason }),
        }
    }

    /// Starts the log of a view with its initial proposals. Then handles the proposals that arrived
    /// early, and the pending requests.
    fn enter_view(
        &mut self,
        new_view: &Rc<Signed<NewView<S::Operation>>>,
        plan: &NewViewPlan<S::Operation>,
        out: &mut impl Effects<Node<S>>,
    ) {
        self.view = new_view.view;
        self.cancel_request_timer(out);
        self.new_view = Some(Rc::clone(new_view));
        self.view_changes.retain(|_, vote| new_view.view < vote.view);
        self.slots.values_mut().for_each(|slot| slot.proposed = None);
        out.persist(Record::NewView(Rc::clone(new_view)));
        if self.is_primary() {
            self.multicast(&Message::NewView(Rc::clone(new_view)), out);
        }
        let last = new_view.proposals.last().map_or(plan.stable.number, |it| it.proposal().number);
        self.last_number = last.max(self.stable.number);
        for proposed in &new_view.proposals {
            // Everything up to this replica's stable checkpoint is already final.
            if self.stable.number < proposed.proposal().number {
                self.accept(proposed.clone(), out);
                self.prepare(proposed.proposal(), out);
            }
        }
        if self.stable.number < plan.stable.number {
            self.stabilise(Rc::clone(&plan.stable), out);
        }
        for proposed in mem::take(&mut self.early_proposals).values() {
            self.on_pre_prepare(self.primary(), proposed.clone(), out);
        }
        self.resubmit_pending(out);
    }

    /// Submits the pending requests to the new primary.
    fn resubmit_pending(&mut self, out: &mut impl Effects<Node<S>>) {
        if self.is_primary() {
            self.propose(out);
        } else {
            self.pending.iter().for_each(|request| self.relay(Rc::clone(request), out));
        }
    }
}
