//! An equivocating primary: it assigns one sequence number to two requests, and sends each to half
//! of the backups.

use std::mem;
use std::rc::Rc;

use protocol::{Effects, Micros, NodeId, NodeSet, Span};

use crate::adversary::Adversary;
use crate::authentication::Digest;
use crate::message::{Commit, Entry, Message, PrePrepare, Prepare, Proposal, SignedProposal};
use crate::node::{Node, Timer};
use crate::service::Service;

impl<S: Service> Adversary<S> {
    /// Whether it holds a proposal back until a second request comes.
    pub const fn is_withholding(&self) -> bool {
        !self.withheld.is_empty()
    }

    /// Waits for a second request, so that the two can be swapped. This is called once for each
    /// recipient, and again for each retransmission.
    pub(crate) fn withhold_proposal(
        &mut self,
        correct: &SignedProposal<S::Operation>,
        colluders: NodeSet,
        out: &mut impl Effects<Node<S>>,
    ) {
        let position =
            |proposed: &SignedProposal<_>| (proposed.proposal().view, proposed.proposal().number);
        let last = self.withheld.last().or(self.last_equivocation.as_ref());
        if last.is_some_and(|last| position(correct) <= position(last)) {
            return;
        }
        if self.withheld.is_empty() {
            let timeout = Micros(self.config.request_timeout.0 / 4);
            out.set_timer(Timer::Byzantine, Span::exactly(timeout));
        }
        self.withheld.push(correct.clone());
        if self.withheld.len() == 2 {
            self.equivocate(colluders, out);
        }
    }

    /// Sends the correct proposals to half of the backups, and the requests swapped to the other
    /// half. If only one request has arrived, the other half gets the previous one.
    pub(crate) fn equivocate(&mut self, colluders: NodeSet, out: &mut impl Effects<Node<S>>) {
        let proposals = mem::take(&mut self.withheld);
        let previous = self.last_equivocation.take().or_else(|| proposals.first().cloned());
        let victims = self.other_replicas().without(colluders);
        let half = usize::try_from(victims.count() / 2).expect("the node count fits");
        let deceived: NodeSet = victims.iter().skip(half).collect();
        for (index, correct) in proposals.iter().enumerate() {
            let other =
                if proposals.len() == 2 { proposals.get(1 - index) } else { previous.as_ref() };
            let other = other.and_then(|other| other.entry.as_ref());
            for to in self.other_replicas().iter() {
                if !deceived.contains(to) {
                    self.send_proposal(to, correct, correct.entry.as_ref(), out);
                }
                if deceived.contains(to) || colluders.contains(to) {
                    self.send_proposal(to, correct, other, out);
                }
            }
        }
        self.last_equivocation = proposals.last().cloned().or(previous);
    }

    /// Proposes `entry` instead of the correct one, and votes for it.
    fn send_proposal(
        &mut self,
        to: NodeId,
        correct: &SignedProposal<S::Operation>,
        entry: Option<&Rc<Entry<S::Operation>>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let digest = entry.map_or(Digest::NULL, |entry| entry.digest());
        let proposal = Proposal { digest, ..correct.proposal() };
        let pre_prepare = self.key.sign(PrePrepare(proposal));
        let sent = Message::PrePrepare(SignedProposal { pre_prepare, entry: entry.cloned() });
        if proposal != correct.proposal() {
            let correct = Message::PrePrepare(correct.clone());
            self.record_deviation(to, Some(correct), Some(sent.clone()), out);
        }
        self.transmit(to, sent, out);
        self.vote(to, proposal, out);
    }

    pub(crate) fn vote(&mut self, to: NodeId, proposal: Proposal, out: &mut impl Effects<Node<S>>) {
        self.transmit(to, Message::Prepare(self.key.sign(Prepare(proposal))), out);
        self.transmit(to, Message::Commit(self.key.sign(Commit(proposal))), out);
    }
}
