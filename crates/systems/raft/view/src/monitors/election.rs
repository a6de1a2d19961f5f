//! Election Safety (Raft figure 3) over the whole history: the leader of each term is remembered,
//! so that a second one is found even if the first has stepped down.

use std::hash::{Hash, Hasher};
use std::marker::PhantomData;
use std::rc::Rc;

use protocol::{NodeId, SortedMap};
use raft::Term;
use sim::{Event, World};
use system_api::{Cluster, Node};
use verify::{ChangeSet, Monitor, Property};

use super::{LEADERSHIP, touched_server};
use crate::has_raft::HasRaft;

/// The leader of each term. Copies share the map until the next election.
#[derive(Clone, Debug, Default)]
pub(super) struct ElectionSafety<T: HasRaft> {
    leaders: Rc<SortedMap<Term, NodeId>>,
    system: PhantomData<T>,
}

impl<T: HasRaft> ElectionSafety<T> {
    /// Records the leader of a term. Returns an earlier leader of the term, which is a violation.
    fn leads(&mut self, term: Term, node: NodeId) -> Option<NodeId> {
        if let Some(first) = self.leaders.get(term) {
            return Some(*first).filter(|first| *first != node);
        }
        Rc::make_mut(&mut self.leaders).insert(term, node);
        None
    }
}

impl<T: HasRaft> Monitor<Cluster> for ElectionSafety<T> {
    fn property(&self) -> Property {
        Property {
            name: "Election Safety",
            words: "At most one leader per term",
            source: "Raft Figure 3, §5.2",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let (node, raft) = touched_server::<T>(world, events).filter(|(_, raft)| raft.leads())?;
        let first = self.leads(raft.term(), node)?;
        let (first, second) = (world.name(first), world.name(node));
        Some(format!(
            "{second} was elected in term {}, in which {first} was already elected",
            raft.term().0
        ))
    }

    fn looks_at(&self) -> ChangeSet {
        LEADERSHIP
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.leaders.hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::Plain;
    use super::*;

    #[test]
    fn a_second_leader_of_a_term_is_seen_even_after_the_first_has_gone() {
        let mut seen = ElectionSafety::<Plain>::default();
        for (term, node, violation) in
            [(1, 0, None), (1, 0, None), (2, 1, None), (4, 0, None), (2, 1, None), (2, 2, Some(1))]
        {
            let first = seen.leads(Term(term), NodeId(node));
            assert_eq!(first, violation.map(NodeId), "{node} leads {term}");
        }
    }
}
