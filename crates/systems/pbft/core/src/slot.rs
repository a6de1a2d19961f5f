//! The part of a replica's message log for one sequence number (§4.2).

use std::collections::BTreeSet;
use std::rc::Rc;

use protocol::NodeSet;

use crate::authentication::{Digest, Signed};
use crate::message::{Commit, Prepare, Proposal, SignedProposal};
use crate::proof::Certificate;

/// The messages about one sequence number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Slot<O> {
    /// The PRE-PREPARE accepted in the current view.
    pub(crate) proposed: Option<SignedProposal<O>>,
    pub(crate) prepares: Votes<Prepare>,
    pub(crate) commits: Votes<Commit>,
    /// The latest prepared certificate, from any view.
    pub(crate) certificate: Option<Rc<Certificate<O>>>,
    /// The committed proposal, which holds in all later views.
    pub(crate) committed: Option<SignedProposal<O>>,
    pub(crate) is_executed: bool,
}

/// The status of a sequence number at a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlotStatus {
    /// The proposal accepted in the current view.
    pub proposal: Option<Proposal>,
    /// The digest committed in this view or an earlier one.
    pub committed: Option<Digest>,
    /// The replicas whose PREPAREs match the proposal.
    pub prepares: NodeSet,
    /// The replicas whose COMMITs match the proposal.
    pub commits: NodeSet,
    /// The replicas that voted for another digest in the same view.
    pub contradictions: NodeSet,
    /// The phase reached.
    pub phase: Phase,
}

/// The phases of a request at a replica (§4.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    /// No PRE-PREPARE is accepted yet.
    Empty,
    /// The PRE-PREPARE is accepted.
    PrePrepared,
    /// 2f backups have sent matching PREPAREs.
    Prepared,
    /// 2f + 1 replicas have sent matching COMMITs.
    Committed,
    /// The request is executed.
    Executed,
}

impl<O> Default for Slot<O> {
    fn default() -> Self {
        Self {
            proposed: None,
            prepares: Votes(BTreeSet::new()),
            commits: Votes(BTreeSet::new()),
            certificate: None,
            committed: None,
            is_executed: false,
        }
    }
}

impl<O> Slot<O> {
    /// The proposal accepted in the current view.
    pub(crate) fn proposal(&self) -> Option<Proposal> {
        self.proposed.as_ref().map(SignedProposal::proposal)
    }

    /// Whether the proposal accepted in the current view is prepared.
    pub(crate) fn is_prepared(&self) -> bool {
        let prepared = self.certificate.as_ref().map(|certificate| certificate.proposed.proposal());
        prepared.is_some() && prepared == self.proposal()
    }

    pub(crate) fn status(&self) -> SlotStatus {
        let proposal = self.proposal();
        let votes = |proposal| {
            let prepares = self.prepares.matching(proposal).map(Signed::signer).collect();
            let commits = self.commits.matching(proposal).map(Signed::signer).collect();
            let conflicting =
                self.prepares.conflicting(proposal).union(self.commits.conflicting(proposal));
            (prepares, commits, conflicting)
        };
        let (prepares, commits, contradictions) = proposal.map_or_else(Default::default, votes);
        let committed = self.committed.as_ref().map(|it| it.proposal().digest);
        SlotStatus { proposal, committed, prepares, commits, contradictions, phase: self.phase() }
    }

    fn phase(&self) -> Phase {
        if self.is_executed {
            Phase::Executed
        } else if self.committed.is_some() {
            Phase::Committed
        } else if self.is_prepared() {
            Phase::Prepared
        } else if self.proposed.is_some() {
            Phase::PrePrepared
        } else {
            Phase::Empty
        }
    }
}

/// The PREPAREs or COMMITs for one sequence number, from the last view in which each replica voted.
///
/// Invariant: there are at most two votes per replica. A correct replica votes once per view. The
/// second vote of an equivocating one is kept, because either may match.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Votes<T>(BTreeSet<Signed<T>>);

impl<T: Copy + Ord + Into<Proposal>> Votes<T> {
    /// Stores a vote, and returns whether it is new.
    pub(crate) fn insert(&mut self, vote: Signed<T>) -> bool {
        let view = |vote: &Signed<T>| -> _ { Into::<Proposal>::into(**vote).view };
        let same_signer = || self.0.iter().filter(|other| other.signer() == vote.signer());
        let in_view = same_signer().filter(|other| view(other) == view(&vote)).count();
        if same_signer().any(|other| view(&vote) < view(other)) || 2 <= in_view {
            return false;
        }
        self.0.retain(|other| other.signer() != vote.signer() || view(other) == view(&vote));
        self.0.insert(vote)
    }

    /// The replicas that have voted.
    pub(crate) fn voters(&self) -> NodeSet {
        self.0.iter().map(Signed::signer).collect()
    }

    /// The replicas that have voted for another digest in the view of a proposal.
    fn conflicting(&self, proposal: Proposal) -> NodeSet {
        let conflicts = |vote: &&Signed<T>| {
            let vote: Proposal = (***vote).into();
            vote.view == proposal.view && vote.digest != proposal.digest
        };
        self.0.iter().filter(conflicts).map(Signed::signer).collect()
    }

    /// The votes for a proposal.
    pub(crate) fn matching(&self, proposal: Proposal) -> impl Iterator<Item = &Signed<T>> {
        self.0.iter().filter(move |vote| Into::<Proposal>::into(***vote) == proposal)
    }
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;

    use super::*;
    use crate::authentication::Key;
    use crate::ids::{SeqNo, View};

    #[test]
    fn keeps_two_votes_of_latest_view() {
        let mut votes = Votes(BTreeSet::new());
        let proposal = |view: u64, digest: u64| Proposal {
            view: View(view),
            number: SeqNo(1),
            digest: Digest::of(&digest),
        };
        let mut vote =
            |view, digest| votes.insert(Key::new(NodeId(1)).sign(Prepare(proposal(view, digest))));
        assert!(vote(1, 7) && !vote(1, 7), "a repeated vote is not new");
        assert!(vote(1, 8) && !vote(1, 9));
        assert!(vote(2, 9) && !vote(1, 8));
        let count = |view, digest| votes.matching(proposal(view, digest)).count();
        assert_eq!((count(1, 7), count(1, 8), count(2, 9)), (0, 0, 1));
    }
}
