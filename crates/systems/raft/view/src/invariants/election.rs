//! Election Safety (Raft figure 3) over the whole history: the leader of each term is remembered,
//! so that a second one is found even if the first has stepped down.

use std::rc::Rc;

use protocol::{NodeId, SortedMap};
use raft::Term;
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events};

use super::touched_server;
use crate::has_raft::HasRaft;

/// The leader of each term. Copies share the map until the next election.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct ElectionSafety {
    leaders: Rc<SortedMap<Term, NodeId>>,
}

impl ElectionSafety {
    pub(super) fn check<T: HasRaft>(
        &mut self,
        world: &World<Cluster>,
        events: &Events,
    ) -> Option<Sentence> {
        let (node, raft) =
            touched_server::<T>(world, events).filter(|(_, raft)| raft.is_leader())?;
        let first = self.on_leader(raft.term(), node)?;
        let term = Reference::epoch(raft.term().0);
        let elected = sentence!(world, "{} was elected in term {}", node, term);
        Some(sentence!(world, "{}, in which {} was already elected", elected, first))
    }

    /// Records the leader of a term. Returns an earlier leader of the term, which is a violation.
    fn on_leader(&mut self, term: Term, node: NodeId) -> Option<NodeId> {
        if let Some(first) = self.leaders.get(term) {
            return Some(*first).filter(|first| *first != node);
        }
        Rc::make_mut(&mut self.leaders).insert(term, node);
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_second_leader_in_term() {
        let mut state = ElectionSafety::default();
        for (term, node, violation) in
            [(1, 0, None), (1, 0, None), (2, 1, None), (4, 0, None), (2, 1, None), (2, 2, Some(1))]
        {
            let first = state.on_leader(Term(term), NodeId(node));
            assert_eq!(first, violation.map(NodeId), "{node} leads {term}");
        }
    }
}
