//! The VIEW-CHANGE and NEW-VIEW messages. The primary and the backups compute the same initial
//! proposals of a view from a quorum of VIEW-CHANGEs (§4.4).

use std::rc::Rc;

use protocol::{NodeId, NodeSet, SortedMap};

use crate::authentication::{Digest, Signed};
use crate::bug::Bug;
use crate::config::Config;
use crate::encode::{Encode, Encoder};
use crate::ids::{SeqNo, View};
use crate::message::{Entry, Proposal, SignedProposal};
use crate::note::Rejection;
use crate::proof::{Certificate, StableCheckpoint};

/// A replica's vote for a view, with proof of every request that may be committed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange<O> {
    /// The view.
    pub view: View,
    /// The last stable checkpoint: n and C in the paper.
    pub stable: Rc<StableCheckpoint>,
    /// The requests prepared after that checkpoint: P in the paper.
    pub prepared: Vec<Rc<Certificate<O>>>,
}

/// The message with which a primary starts its view.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NewView<O> {
    /// The view.
    pub view: View,
    /// A quorum of VIEW-CHANGEs: V in the paper.
    pub view_changes: Vec<Rc<Signed<ViewChange<O>>>>,
    /// The proposals computed from them: O in the paper.
    pub proposals: Vec<SignedProposal<O>>,
}

/// The starting point of a view, computed from a quorum of VIEW-CHANGEs.
#[derive(Clone, Debug)]
pub(crate) struct NewViewPlan<O> {
    /// The latest stable checkpoint: min-s in the paper.
    pub(crate) stable: Rc<StableCheckpoint>,
    /// The certificate to propose again for each later number, up to max-s in the paper. `None` is
    /// the null request.
    pub(crate) choices: Vec<(SeqNo, Option<Rc<Certificate<O>>>)>,
}

impl<O> NewViewPlan<O> {
    pub(crate) fn compute(view_changes: &[Rc<Signed<ViewChange<O>>>], config: &Config) -> Self {
        let stable = view_changes.iter().map(|view_change| &view_change.stable);
        let stable = stable.max_by_key(|stable| stable.number).expect("a quorum is not empty");
        let mut chosen: SortedMap<SeqNo, &Rc<Certificate<O>>> = SortedMap::default();
        for certificate in view_changes.iter().flat_map(|view_change| &view_change.prepared) {
            let number = certificate.proposed.proposal().number;
            if chosen.get(number).is_none_or(|best| supersedes(certificate, best, config)) {
                chosen.insert(number, certificate);
            }
        }
        let last = chosen.keys().next_back().map_or(0, |number| number.0);
        let numbers = (stable.number.0 + 1..=last).map(SeqNo);
        let choices = numbers.map(|number| (number, chosen.get(number).copied().cloned()));
        Self { stable: Rc::clone(stable), choices: choices.collect() }
    }
}

/// The highest view wins, because only its request can have been committed.
fn supersedes<O>(candidate: &Certificate<O>, other: &Certificate<O>, config: &Config) -> bool {
    let (candidate, other) = (candidate.proposed.proposal().view, other.proposed.proposal().view);
    if config.has_bug(Bug::LowestView) { candidate < other } else { other < candidate }
}

/// The digest and the entry to propose for a certificate, or those of the null request.
pub(crate) fn reproposal<O>(choice: Option<&Rc<Certificate<O>>>) -> (Digest, Option<Rc<Entry<O>>>) {
    choice.map_or((Digest::NULL, None), |certificate| {
        (certificate.proposed.proposal().digest, certificate.proposed.entry.clone())
    })
}

impl<O: Encode> ViewChange<O> {
    /// Whether all proofs are valid, and their sequence numbers are distinct and within the
    /// watermarks.
    pub(crate) fn is_valid(&self, config: &Config) -> bool {
        let last = SeqNo(self.stable.number.0 + config.window);
        let mut previous = self.stable.number;
        self.stable.is_valid(config)
            && self.prepared.iter().all(|certificate| {
                let Proposal { view, number, .. } = certificate.proposed.proposal();
                let in_order = previous < number && number <= last && view < self.view;
                previous = number;
                in_order && certificate.is_valid(config)
            })
    }
}

impl<O: Encode> NewView<O> {
    /// Recomputes the proposals, and checks that they match.
    pub(crate) fn check(
        &self,
        primary: NodeId,
        config: &Config,
    ) -> Result<NewViewPlan<O>, Rejection> {
        let valid = self.view_changes.iter().filter(|view_change| {
            view_change.view == self.view
                && config.is_replica(view_change.signer())
                && Signed::is_valid(view_change)
                && ViewChange::is_valid(view_change, config)
        });
        let replicas: NodeSet = valid.map(|view_change| view_change.signer()).collect();
        if replicas.count() < config.quorum() || replicas.count() < self.view_changes.len() as u64 {
            return Err(Rejection::TooFewViewChanges);
        }
        let plan = NewViewPlan::compute(&self.view_changes, config);
        let matches_plan = |proposed: &SignedProposal<O>, (number, choice): &(SeqNo, _)| {
            let (digest, _) = reproposal(Option::as_ref(choice));
            proposed.proposal() == Proposal { view: self.view, number: *number, digest }
                && proposed.pre_prepare.signer() == primary
                && proposed.is_valid(config)
        };
        let all_match = self.proposals.len() == plan.choices.len()
            && std::iter::zip(&self.proposals, &plan.choices)
                .all(|(proposed, choice)| matches_plan(proposed, choice));
        if all_match { Ok(plan) } else { Err(Rejection::WrongProposals) }
    }
}

impl<O> Encode for ViewChange<O> {
    fn encode(&self, sink: &mut impl Encoder) {
        (8, self.view, &self.stable, self.prepared.as_slice()).encode(sink);
    }
}

impl<O> Encode for NewView<O> {
    fn encode(&self, sink: &mut impl Encoder) {
        (9, self.view, self.view_changes.as_slice(), self.proposals.as_slice()).encode(sink);
    }
}
