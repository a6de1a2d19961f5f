//! Log Matching (Raft figure 3): if two logs have an entry of the same term at the same index, they
//! are identical up to it.
//!
//! The check is inductive, over the whole history: a term and an index identify one entry and one
//! predecessor. So each new entry is checked once, however many servers and entries there are.

use std::rc::Rc;

use protocol::{Log, NodeId, SortedMap};
use raft::{Entry, Index, Position, Term};
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events, Unhashed};

use super::{ServerLog, touched_server};
use crate::has_raft::HasRaft;

/// The log of each server after its last step, and the entries of each term.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct LogMatching<T: HasRaft> {
    /// Only saves work: checking an entry again gives the same result.
    logs: Unhashed<SortedMap<NodeId, ServerLog<T>>>,
    terms: Rc<SortedMap<Term, TermEntries<T>>>,
}

/// The entries of one term, as in the first log that had them.
#[derive(Clone, Debug, Hash)]
struct TermEntries<T: HasRaft> {
    /// The index of the first one.
    first: u64,
    /// A log that ends with the last one.
    log: ServerLog<T>,
    /// The server with that log, which only the report needs.
    node: Unhashed<NodeId>,
}

/// An entry that differs from the one in another log, or follows a different entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Mismatch {
    at: Position,
    other: NodeId,
}

impl<T: HasRaft> LogMatching<T> {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let (node, raft) = touched_server::<T>(world, events)?;
        let Mismatch { at, other } = self.check_log(node, &raft.log().uncompacted())?;
        let (entry, term) = (Reference::entry(at.index.0), Reference::epoch(at.term.0));
        let conflict = sentence!(world, "its log differs from that of {} up to that index", other);
        Some(sentence!(world, "{} has entry {} of term {}, but {}", node, entry, term, conflict))
    }

    /// Checks the new entries in the log of a server.
    fn check_log(&mut self, node: NodeId, log: &ServerLog<T>) -> Option<Mismatch> {
        let before = self.logs.entry(node);
        let kept = before.common_prefix_len(log);
        if kept < log.len() || kept < before.len() {
            *before = log.clone();
        }
        (kept + 1..=log.len()).find_map(|index| self.check_entry(node, log, index))
    }

    fn check_entry(&mut self, node: NodeId, log: &ServerLog<T>, index: u64) -> Option<Mismatch> {
        let term = term_at(log, index);
        let Some(known) = self.terms.get(term) else {
            self.record(term, index, prefix(log, index), node);
            return None;
        };
        let TermEntries { first, node: Unhashed(other), .. } = *known;
        let last = known.log.len();
        let same_predecessor = term_at(log, index - 1) == term_at(&known.log, index - 1);
        let is_contiguous = same_predecessor && first <= index && index <= last + 1;
        if is_contiguous && index == last + 1 {
            self.record(term, first, prefix(log, index), node);
            return None;
        }
        let same = is_contiguous && known.log.matches_at(log, index);
        let at = Position { term, index: Index(index) };
        (!same).then_some(Mismatch { at, other })
    }

    fn record(&mut self, term: Term, first: u64, log: ServerLog<T>, node: NodeId) {
        let entries = TermEntries { first, log, node: Unhashed(node) };
        Rc::make_mut(&mut self.terms).insert(term, entries);
    }
}

/// The term at an index; 0 before the first entry and beyond the last.
fn term_at<O: Clone + Eq>(log: &Log<Entry<O>>, index: u64) -> Term {
    log.with(index, |entry| entry.term).unwrap_or_default()
}

fn prefix<O: Clone + Eq>(log: &Log<Entry<O>>, index: u64) -> Log<Entry<O>> {
    let mut log = log.clone();
    log.truncate(index);
    log
}

#[cfg(test)]
mod tests {
    use super::super::tests::{BareRaft, entry, log};
    use super::*;

    fn check(
        state: &mut LogMatching<BareRaft>,
        node: u8,
        log: &ServerLog<BareRaft>,
    ) -> Option<(u64, u8)> {
        let mismatch = state.check_log(NodeId(node), log)?;
        Some((mismatch.at.index.0, mismatch.other.0))
    }

    #[test]
    fn allows_divergence_between_terms() {
        let mut state = LogMatching::<BareRaft>::default();
        for (node, terms) in
            [(0, &[1, 1, 2][..]), (1, &[1, 1, 3]), (2, &[1]), (1, &[1, 1, 2, 2]), (0, &[1, 4])]
        {
            assert_eq!(check(&mut state, node, &log(terms)), None, "{terms:?}");
        }
    }

    #[test]
    fn detects_different_entry() {
        let mut state = LogMatching::<BareRaft>::default();
        let mut other = log(&[1]);
        other.push(entry(2, 77));
        assert_eq!(check(&mut state, 0, &log(&[1, 2])), None);
        assert_eq!(check(&mut state, 1, &other), Some((2, 0)));
    }

    #[test]
    fn detects_different_predecessor() {
        for (first, second, index) in [
            (&[1, 1, 3][..], &[1, 2, 3][..], 3),
            (&[1, 3, 3], &[1, 2, 3], 3),
            (&[1, 2, 3], &[1, 3], 2),
            (&[2, 2], &[1, 2, 2], 2),
        ] {
            let mut state = LogMatching::<BareRaft>::default();
            assert_eq!(check(&mut state, 0, &log(first)), None);
            let mismatch = check(&mut state, 1, &log(second));
            assert_eq!(mismatch, Some((index, 0)), "{first:?} and {second:?}");
        }
    }

    #[test]
    fn detects_conflict_with_truncated_entry() {
        let mut state = LogMatching::<BareRaft>::default();
        let mut other = log(&[1]);
        other.push(entry(2, 77));
        assert_eq!(check(&mut state, 0, &log(&[1, 2])), None);
        assert_eq!(check(&mut state, 0, &log(&[1])), None);
        assert_eq!(check(&mut state, 0, &other), Some((2, 0)));
    }
}
