//! Phase 1: the promises for one ballot, and what the acceptors reported with them (§2.2, §3).

use paxos::Ballot;
use protocol::{NodeId, NodeSet, SortedMap};

use crate::bug::Bug;
use crate::config::Config;
use crate::message::Promise;
use crate::slot::{Proposal, Slot};

/// The promises for a ballot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Promises {
    ballot: Ballot,
    acceptors: NodeSet,
    /// The last slot that an acceptor has compacted, and that acceptor.
    compacted: Option<(Slot, NodeId)>,
    /// The last slot that any of them has accepted a proposal for, or compacted.
    last: Slot,
    /// For each slot not proposed yet, the highest report, and the acceptor that made it.
    reported: SortedMap<Slot, (Proposal, NodeId)>,
}

impl Promises {
    pub(crate) fn new(ballot: Ballot) -> Self {
        let (acceptors, reported) = (NodeSet::default(), SortedMap::default());
        Self { ballot, acceptors, compacted: None, last: Slot(0), reported }
    }

    /// The ballot.
    pub const fn ballot(&self) -> Ballot {
        self.ballot
    }

    /// The acceptors that have promised it.
    pub const fn acceptors(&self) -> NodeSet {
        self.acceptors
    }

    /// The last slot that an acceptor has compacted, and that acceptor. All slots up to it are
    /// chosen, so they must be learned and not proposed (PMMC §4.2).
    pub const fn compacted(&self) -> Option<(Slot, NodeId)> {
        self.compacted
    }

    /// The last slot that any of them has accepted a proposal for, or compacted.
    pub const fn last(&self) -> Slot {
        self.last
    }

    /// Adds a promise. Of several reports for a slot, the one with the highest ballot counts (P2c).
    /// Returns false if it has that promise already.
    pub(crate) fn add(&mut self, acceptor: NodeId, promise: &Promise, config: &Config) -> bool {
        if !self.acceptors.insert(acceptor) {
            return false;
        }
        if self.compacted.is_none_or(|(slot, _)| slot < promise.compacted)
            && promise.compacted != Slot(0)
            && !config.has_bug(Bug::CheckpointIgnored)
        {
            self.compacted = Some((promise.compacted, acceptor));
            self.last = self.last.max(promise.compacted);
        }
        let ignores_reports = config.has_bug(Bug::ReportsIgnored);
        for proposal in promise.accepted.iter().filter(|_| !ignores_reports) {
            self.last = self.last.max(proposal.slot);
            let best = self.reported.get(proposal.slot);
            if best.is_none_or(|(best, _)| outranks(proposal, best, config)) {
                self.reported.insert(proposal.slot, (proposal.clone(), acceptor));
            }
        }
        true
    }

    /// Takes the highest report for a slot. Earlier slots are proposed already.
    pub(crate) fn take(&mut self, slot: Slot) -> Option<(Proposal, NodeId)> {
        self.reported.retain(|reported, _| slot <= reported);
        self.reported.remove(slot)
    }

    /// Whether a quorum of these members has promised the ballot.
    pub(crate) fn has_quorum(&self, members: NodeSet, config: &Config) -> bool {
        config.quorums.promises(members) <= self.acceptors.intersection(members).count()
    }
}

fn outranks(report: &Proposal, best: &Proposal, config: &Config) -> bool {
    if config.has_bug(Bug::LowestReport) {
        report.ballot < best.ballot
    } else {
        best.ballot < report.ballot
    }
}
