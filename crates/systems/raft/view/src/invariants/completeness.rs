//! Leader Completeness (Raft figure 3): an entry is in the logs of all leaders after the term in
//! which it was first committed. The entry's own term does not suffice: a leader of a later term
//! may lack an entry that only an even later leader commits (see the test).

use std::rc::Rc;

use protocol::{NodeId, SortedMap};
use raft::{Index, Term};
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events};

use super::{ServerLog, touched_server};
use crate::has_raft::HasRaft;

/// The committed entries with the terms of their commitment, and each leader's log at its election.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct LeaderCompleteness<T: HasRaft> {
    leaders: Rc<SortedMap<Term, (NodeId, ServerLog<T>)>>,
    committed: ServerLog<T>,
    /// Entries up to this index were first committed in this term or before; both increase.
    commits: Rc<Vec<(u64, Term)>>,
}

/// A leader without a committed entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct MissingEntry {
    leader: NodeId,
    term: Term,
    entry: Index,
    committed_in: Term,
}

impl<T: HasRaft> LeaderCompleteness<T> {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let (node, raft) = touched_server::<T>(world, events)?;
        let log = raft.log().uncompacted();
        let at_election =
            if raft.is_leader() { self.on_leader(raft.term(), node, &log) } else { None };
        let at_commit = self.on_commit(raft.commit().0, &log, raft.term());
        let MissingEntry { leader, term, entry, committed_in } = at_election.or(at_commit)?;
        let [term, committed_in] = [term.0, committed_in.0].map(Reference::epoch);
        let entry = Reference::entry(entry.0);
        let lost =
            sentence!(world, "entry {}, which was committed in term {}", entry, committed_in);
        Some(sentence!(world, "{} was elected in term {} without {}", leader, term, lost))
    }

    /// Checks a leader that is seen for the first time in a term, with its log at election.
    fn on_leader(&mut self, term: Term, node: NodeId, log: &ServerLog<T>) -> Option<MissingEntry> {
        if self.leaders.contains(term) {
            return None;
        }
        Rc::make_mut(&mut self.leaders).insert(term, (node, log.clone()));
        let (needed, _) = *self.commits.iter().rev().find(|(_, commit)| *commit < term)?;
        self.first_missing(term, needed)
    }

    /// Checks the leaders of later terms when a server commits its log up to `index`.
    fn on_commit(&mut self, index: u64, log: &ServerLog<T>, term: Term) -> Option<MissingEntry> {
        if index <= self.committed.len() {
            return None;
        }
        self.committed = log.clone();
        self.committed.truncate(index);
        let commits = Rc::make_mut(&mut self.commits);
        match commits.last_mut() {
            Some((last, last_term)) if *last_term == term => *last = index,
            _ => commits.push((index, term)),
        }
        let later = self.leaders.after(term);
        later.map(|(later, _)| later).find_map(|later| self.first_missing(later, index))
    }

    /// The first of the committed entries up to `needed` that the leader of a term did not have.
    fn first_missing(&self, term: Term, needed: u64) -> Option<MissingEntry> {
        let (leader, log) = self.leaders.get(term)?;
        let common = log.common_prefix_len(&self.committed);
        let entry = Index(common + 1);
        let (_, committed_in) = *self.commits.iter().find(|(up_to, _)| entry.0 <= *up_to)?;
        (common < needed).then_some(MissingEntry { leader: *leader, term, entry, committed_in })
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{BareRaft, log};
    use super::*;

    #[test]
    fn detects_missing_entry_at_election() {
        for (terms, term, missing) in [
            (&[1, 2, 2][..], 3, None),
            (&[1, 2, 2, 2], 3, None),
            (&[1, 2], 3, Some(3)),
            (&[1, 1, 1], 3, Some(2)),
            (&[], 3, Some(1)),
            (&[1], 2, None),
        ] {
            let mut state = LeaderCompleteness::<BareRaft>::default();
            assert_eq!(state.on_commit(1, &log(&[1]), Term(1)), None);
            assert_eq!(state.on_commit(3, &log(&[1, 2, 2]), Term(2)), None);
            let found = state.on_leader(Term(term), NodeId(4), &log(terms));
            assert_eq!(found.map(|found| found.entry.0), missing, "{terms:?} leads {term}");
        }
    }

    #[test]
    fn detects_missing_entry_at_late_commit() {
        let mut state = LeaderCompleteness::<BareRaft>::default();
        assert_eq!(state.on_leader(Term(3), NodeId(2), &log(&[1])), None);
        assert_eq!(state.on_commit(1, &log(&[1, 2]), Term(2)), None, "the leader has entry 1");
        let expected = MissingEntry {
            leader: NodeId(2),
            term: Term(3),
            entry: Index(2),
            committed_in: Term(2),
        };
        assert_eq!(state.on_commit(2, &log(&[1, 2]), Term(2)), Some(expected));
    }

    #[test]
    fn ignores_entries_appended_after_election() {
        let mut state = LeaderCompleteness::<BareRaft>::default();
        assert_eq!(state.on_leader(Term(3), NodeId(2), &log(&[1])), None);
        assert_eq!(state.on_leader(Term(3), NodeId(2), &log(&[1, 2])), None);
        assert!(state.on_commit(2, &log(&[1, 2]), Term(2)).is_some());
    }

    /// S1 leads term 2 and appends e2; S3 leads term 3 with the votes of 3 and 2 and appends e3; S1
    /// leads term 4 and commits e2 with an entry of its own. S3 still believes that it leads term
    /// 3, which is later than e2's term, without e2. This is correct.
    #[test]
    fn allows_stale_leader_missing_later_commit() {
        let mut state = LeaderCompleteness::<BareRaft>::default();
        assert_eq!(state.on_leader(Term(2), NodeId(0), &log(&[])), None);
        assert_eq!(state.on_leader(Term(3), NodeId(2), &log(&[])), None);
        assert_eq!(state.on_leader(Term(4), NodeId(0), &log(&[2])), None);
        assert_eq!(state.on_commit(2, &log(&[2, 4]), Term(4)), None);
        assert_eq!(state.on_leader(Term(3), NodeId(2), &log(&[3])), None, "it still leads term 3");
    }
}
