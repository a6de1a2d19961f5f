//! The learner (2.3).

use protocol::{Effects, NodeId, NodeSet, SortedMap};

use crate::ballot::Proposal;
use crate::config::Config;
use crate::flaw::Flaw;
use crate::node::{Node, Output};
use crate::note::Note;
use crate::value::Value;

/// A learner. It has no disk, because a chosen value can always be learned again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Learner {
    accepted: SortedMap<Proposal, NodeSet>,
    chosen: Option<Value>,
}

impl Learner {
    /// The chosen value, if it knows that.
    pub const fn chosen(&self) -> Option<Value> {
        self.chosen
    }

    /// The acceptors that have accepted each proposal, as far as it knows.
    pub const fn accepted(&self) -> &SortedMap<Proposal, NodeSet> {
        &self.accepted
    }

    /// Counts an acceptor that has accepted a proposal. Returns the value once a quorum has accepted
    /// the same proposal: then it is chosen. A later ballot chooses it again.
    pub(crate) fn count(
        &mut self,
        acceptor: NodeId,
        proposal: Proposal,
        config: &Config,
        out: &mut impl Effects<Node>,
    ) -> Option<Value> {
        if !self.accepted.entry(proposal).insert(acceptor) {
            return None;
        }
        let quorum = self.supporters(proposal, config);
        let (have, need) = (quorum.count(), config.acceptances_needed());
        out.note(Note::CountedAccepted { acceptor, proposal, have, need });
        if have != need {
            return None;
        }
        out.note(Note::FoundChosen { proposal, quorum });
        Some(proposal.value)
    }

    fn supporters(&self, proposal: Proposal, config: &Config) -> NodeSet {
        let counts = |other: Proposal| {
            other == proposal || config.breaks(Flaw::BallotsMixed) && other.value == proposal.value
        };
        let sets = self.accepted.iter().filter(|(other, _)| counts(*other));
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
