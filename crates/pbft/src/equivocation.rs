//! A primary that tells two stories: it gives two requests one number, and tells each half of the others
//! another one.

use std::mem;
use std::rc::Rc;

use protocol::{Effects, Micros, NodeId, NodeSet, Span};

use crate::authentication::Digest;
use crate::liar::Liar;
use crate::message::{Commit, Entry, Message, PrePrepare, Prepare, Proposal, Proposed};
use crate::node::{Node, Timer};
use crate::service::Service;

impl<S: Service> Liar<S> {
    /// Waits for a second request, so that it can swap the two. The replica comes here once for each
    /// receiver, and again if one of them misses the proposal.
    pub(crate) fn propose(
        &mut self,
        truth: &Proposed<S::Operation>,
        accomplices: NodeSet,
        out: &mut impl Effects<Node<S>>,
    ) {
        let place = |one: &Proposed<_>| (one.proposal().view, one.proposal().number);
        let last = self.untold.last().or(self.last_story.as_ref());
        if last.is_some_and(|last| place(truth) <= place(last)) {
            return;
        }
        if self.untold.is_empty() {
            out.set_timer(Timer::Lie, Span::exactly(Micros(self.config.request_timeout.0 / 4)));
        }
        self.untold.push(truth.clone());
        if self.untold.len() == 2 {
            self.tell_stories(accomplices, out);
        }
    }

    /// Tells one half of the others the truth, and the other half the other request of the two. If
    /// only one has come, that is the request before.
    pub(crate) fn tell_stories(&mut self, accomplices: NodeSet, out: &mut impl Effects<Node<S>>) {
        let stories = mem::take(&mut self.untold);
        let before = self.last_story.take().or_else(|| stories.first().cloned());
        let victims = self.others().without(accomplices);
        let half = usize::try_from(victims.count() / 2).expect("nodes are few");
        let deceived: NodeSet = victims.iter().skip(half).collect();
        for (nth, truth) in stories.iter().enumerate() {
            let other = if stories.len() == 2 { stories.get(1 - nth) } else { before.as_ref() };
            let other = other.and_then(|other| other.entry.as_ref());
            for to in self.others().iter() {
                if !deceived.contains(to) {
                    self.tell_story(to, truth, truth.entry.as_ref(), out);
                }
                if deceived.contains(to) || accomplices.contains(to) {
                    self.tell_story(to, truth, other, out);
                }
            }
        }
        self.last_story = stories.last().cloned().or(before);
    }

    /// Proposes this entry instead of the true one, and votes for it.
    fn tell_story(
        &mut self,
        to: NodeId,
        truth: &Proposed<S::Operation>,
        entry: Option<&Rc<Entry<S::Operation>>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let digest = entry.map_or(Digest::NULL, Digest::of);
        let proposal = Proposal { digest, ..truth.proposal() };
        let pre_prepare = self.key.sign(PrePrepare(proposal));
        let told = Message::PrePrepare(Proposed { pre_prepare, entry: entry.cloned() });
        if proposal != truth.proposal() {
            let truth = Message::PrePrepare(truth.clone());
            self.lied(to, Some(truth), Some(told.clone()), out);
        }
        self.tell(to, told, out);
        self.vote(to, proposal, out);
    }

    pub(crate) fn vote(&mut self, to: NodeId, proposal: Proposal, out: &mut impl Effects<Node<S>>) {
        self.tell(to, Message::Prepare(self.key.sign(Prepare(proposal))), out);
        self.tell(to, Message::Commit(self.key.sign(Commit(proposal))), out);
    }
}
