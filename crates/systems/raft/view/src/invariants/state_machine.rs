//! State Machine Safety (Raft figure 3) over the whole history: all servers apply the same entry at
//! an index as the first one. If that server skipped the entry as a duplicate of a request
//! (Raft thesis §6.3), all do.

use std::rc::Rc;

use protocol::SortedSet;
use raft::{Entry, Index};
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events, notes, outputs};

use super::{ServerLog, touched_server};
use crate::has_raft::HasRaft;
use crate::node_view::entry_text;

/// The first entry applied at each index.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct StateMachineSafety<T: HasRaft> {
    first: ServerLog<T>,
    /// The indices that the first server skipped as duplicates.
    deduplicated: Rc<SortedSet<Index>>,
}

/// The effect of an entry on a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Effect {
    /// Its operation was applied.
    Applied,
    /// It was a duplicate, so the earlier reply was repeated.
    Deduplicated,
}

/// A violation by an applied entry.
#[derive(Clone, Debug, PartialEq, Eq)]
enum ApplyViolation<O> {
    /// A different entry was applied at this index before.
    Differs(Entry<O>),
    /// No server has applied the entry before it.
    Gap,
    /// The entry had this other effect on the first server.
    DifferentEffect(Effect),
}

impl<T: HasRaft> StateMachineSafety<T> {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        // Collected once, because a restarted server applies its whole log in one step.
        let skipped: SortedSet<Index> =
            notes(events).filter_map(|(_, note)| Some((T::skipped(note)?, ()))).collect();
        outputs(events).find_map(|(node, output)| {
            let (index, entry) = T::applied(output)?;
            if self.first.is_empty()
                && let Some((_, raft)) = touched_server::<T>(world, events)
            {
                self.share_storage(&raft.log().uncompacted());
            }
            let is_duplicate = skipped.contains(index);
            let effect = if is_duplicate { Effect::Deduplicated } else { Effect::Applied };
            let violation = self.check_applied(index, entry, effect)?;
            let (new, at) = (describe::<T>(entry), Reference::entry(index.0));
            let (verb, conflict) = match violation {
                ApplyViolation::Differs(first) => {
                    ("applied", format!("where {} was applied", describe::<T>(&first)))
                }
                ApplyViolation::DifferentEffect(Effect::Applied) => {
                    ("did not apply", "which another server applied".to_owned())
                }
                ApplyViolation::DifferentEffect(Effect::Deduplicated) => {
                    ("applied", "which another server did not apply".to_owned())
                }
                ApplyViolation::Gap => {
                    ("applied", "but no server has applied the previous entry".to_owned())
                }
            };
            Some(sentence!(world, "{} {verb} {new} at index {}, {conflict}", node, at))
        })
    }

    /// Checks an entry that a server applied.
    fn check_applied(
        &mut self,
        index: Index,
        entry: &Entry<T::Op>,
        effect: Effect,
    ) -> Option<ApplyViolation<T::Op>> {
        match self.first.with(index.0, |first| first == entry) {
            Some(true) => {
                let deduplicated = self.deduplicated.contains(index);
                let first = if deduplicated { Effect::Deduplicated } else { Effect::Applied };
                (first != effect).then_some(ApplyViolation::DifferentEffect(first))
            }
            Some(false) => self.first.get(index.0).map(ApplyViolation::Differs),
            None if index.0 == self.first.len() + 1 => {
                self.first.push(entry.clone());
                if effect == Effect::Deduplicated {
                    Rc::make_mut(&mut self.deduplicated).insert(index, ());
                }
                None
            }
            None => Some(ApplyViolation::Gap),
        }
    }

    /// Shares the storage of this log, so that equal entries are not stored twice.
    fn share_storage(&mut self, log: &ServerLog<T>) {
        self.first = log.clone();
        self.first.truncate(0);
    }
}

fn describe<T: HasRaft>(entry: &Entry<T::Op>) -> String {
    format!("“{}” of term {}", entry_text::<T>(entry), entry.term.0)
}

#[cfg(test)]
mod tests {
    use std::hash::{Hash, Hasher};

    use super::super::tests::{BareRaft, entry, log};
    use super::*;

    #[test]
    fn detects_different_entry_or_gap() {
        for (index, applied, violation) in [
            (2, entry(1, 2), None),
            (3, entry(2, 3), None),
            (2, entry(1, 9), Some(ApplyViolation::Differs(entry(1, 2)))),
            (1, entry(2, 1), Some(ApplyViolation::Differs(entry(1, 1)))),
            (4, entry(2, 4), Some(ApplyViolation::Gap)),
        ] {
            let mut state = StateMachineSafety::<BareRaft>::default();
            assert_eq!(state.check_applied(Index(1), &entry(1, 1), Effect::Applied), None);
            assert_eq!(state.check_applied(Index(2), &entry(1, 2), Effect::Applied), None);
            let found = state.check_applied(Index(index), &applied, Effect::Applied);
            assert_eq!(found, violation, "{applied:?} at {index}");
        }
    }

    #[test]
    fn detects_inconsistent_deduplication() {
        for first in [Effect::Applied, Effect::Deduplicated] {
            for second in [Effect::Applied, Effect::Deduplicated] {
                let violation = (first != second).then_some(ApplyViolation::DifferentEffect(first));
                let mut state = StateMachineSafety::<BareRaft>::default();
                assert_eq!(state.check_applied(Index(1), &entry(1, 1), first), None);
                let found = state.check_applied(Index(1), &entry(1, 1), second);
                assert_eq!(found, violation, "{first:?}");
            }
        }
    }

    #[test]
    fn hash_includes_deduplication() {
        let hash = |effect: Effect| {
            let mut state = StateMachineSafety::<BareRaft>::default();
            state.check_applied(Index(1), &entry(1, 1), effect);
            let mut hasher = std::hash::DefaultHasher::new();
            state.hash(&mut hasher);
            hasher.finish()
        };
        assert_ne!(hash(Effect::Applied), hash(Effect::Deduplicated));
    }

    #[test]
    fn borrowing_log_memory_copies_no_entries() {
        let mut state = StateMachineSafety::<BareRaft>::default();
        state.share_storage(&log(&[1, 1]));
        assert_eq!(state.check_applied(Index(1), &entry(3, 1), Effect::Applied), None);
        let found = state.check_applied(Index(1), &entry(1, 1), Effect::Applied);
        assert_eq!(found, Some(ApplyViolation::Differs(entry(3, 1))));
    }
}
