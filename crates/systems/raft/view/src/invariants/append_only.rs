//! Leader Append-Only (Raft figure 3): while a server leads, its log only grows at the end.

use protocol::{NodeId, SortedMap};
use raft::Term;
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events, Unhashed};

use super::{ServerLog, touched_server};
use crate::has_raft::HasRaft;

/// The log of each leader after its last step. It is not hashed: a leader's log is part of the
/// world, and a stopped server's is forgotten when it restarts.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct LeaderAppendOnly<T: HasRaft> {
    logs: Unhashed<SortedMap<NodeId, (Term, ServerLog<T>)>>,
}

impl<T: HasRaft> LeaderAppendOnly<T> {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let (node, raft) = touched_server::<T>(world, events)?;
        if !raft.is_leader() {
            self.forget(node);
            return None;
        }
        let index = self.check_leader_log(node, raft.term(), &raft.log().uncompacted())?;
        let (entry, term) = (Reference::entry(index), Reference::epoch(raft.term().0));
        Some(sentence!(world, "{} changed entry {} while it led term {}", node, entry, term))
    }

    /// Records the log of a leader. Returns the first index that changed, which is a violation.
    fn check_leader_log(&mut self, node: NodeId, term: Term, log: &ServerLog<T>) -> Option<u64> {
        let (led_term, before) = self.logs.entry(node);
        if *led_term != term {
            (*led_term, *before) = (term, log.clone());
            return None;
        }
        let common = before.common_prefix_len(log);
        let changed = common < before.len();
        if changed || common < log.len() {
            *before = log.clone();
        }
        changed.then_some(common + 1)
    }

    /// Forgets a server that does not lead.
    fn forget(&mut self, node: NodeId) {
        self.logs.remove(node);
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{BareRaft, log};
    use super::*;

    #[test]
    fn detects_rewritten_leader_log() {
        type Case<'a> = (u64, &'a [u64], &'a [u64], Option<u64>);
        let cases: [Case<'_>; 5] = [
            (2, &[1, 2], &[1, 2, 2], None),
            (2, &[1, 2], &[1, 2], None),
            (2, &[1, 1, 2], &[1, 1], Some(3)),
            (2, &[1, 1, 2], &[1, 2, 2], Some(2)),
            (3, &[1, 1, 2], &[1, 3], None),
        ];
        for (later, before, after, violation) in cases {
            let mut state = LeaderAppendOnly::<BareRaft>::default();
            assert_eq!(state.check_leader_log(NodeId(0), Term(2), &log(before)), None);
            let changed = state.check_leader_log(NodeId(0), Term(later), &log(after));
            assert_eq!(changed, violation, "{before:?} became {after:?} in term {later}");
        }
    }

    #[test]
    fn allows_follower_truncation() {
        let mut state = LeaderAppendOnly::<BareRaft>::default();
        assert_eq!(state.check_leader_log(NodeId(0), Term(2), &log(&[1, 2])), None);
        state.forget(NodeId(0));
        assert_eq!(state.check_leader_log(NodeId(0), Term(2), &log(&[1])), None);
    }
}
