//! The learner (§2.3).

use protocol::{Effects, NodeId, NodeSet};
use rpds::RedBlackTreeMap;

use crate::ballot::Proposal;
use crate::bug::Bug;
use crate::config::Config;
use crate::node::{Node, Output};
use crate::note::Note;
use crate::value::Value;

/// A learner. It has no disk, because a chosen value can always be learned again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Learner {
    /// This map grows with every ballot of a livelock, so checkpoints share it.
    accepted: RedBlackTreeMap<Proposal, NodeSet>,
    chosen: Option<Value>,
}

impl Learner {
    /// The chosen value, once it is learned.
    pub const fn chosen(&self) -> Option<Value> {
        self.chosen
    }

    /// The acceptors that have accepted each proposal, as far as it knows.
    pub const fn accepted(&self) -> &RedBlackTreeMap<Proposal, NodeSet> {
        &self.accepted
    }

    /// Counts an acceptor that has accepted a proposal. Returns the value once a quorum has
    /// accepted the same proposal: then it is chosen. A later ballot chooses it again.
    pub(crate) fn count(
        &mut self,
        acceptor: NodeId,
        proposal: Proposal,
        config: &Config,
        out: &mut impl Effects<Node>,
    ) -> Option<Value> {
        let mut quorum = self.accepted.get(&proposal).copied().unwrap_or_default();
        if !quorum.insert(acceptor) {
            return None;
        }
        self.accepted.insert_mut(proposal, quorum);
        if config.has_bug(Bug::BallotsMixed) {
            quorum = self.supporters_in_any_ballot(proposal.value);
        }
        let (have, need) = (quorum.count(), config.acceptances_needed());
        out.note(Note::CountedAccepted { acceptor, proposal, have, need });
        if have != need {
            return None;
        }
        out.note(Note::FoundChosen { proposal, quorum });
        Some(proposal.value)
    }

    fn supporters_in_any_ballot(&self, value: Value) -> NodeSet {
        let sets = self.accepted.iter().filter(|(proposal, _)| proposal.value == value);
        sets.fold(NodeSet::default(), |all, (_, acceptors)| all.union(*acceptors))
    }

    /// Learns the chosen value, and reports it if it is new.
    pub(crate) fn learn(&mut self, value: Value, out: &mut impl Effects<Node>) {
        if self.chosen != Some(value) {
            self.chosen = Some(value);
            out.output(Output::Learned(value));
        }
    }
}
