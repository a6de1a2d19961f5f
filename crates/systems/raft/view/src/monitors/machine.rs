//! State Machine Safety (Raft figure 3) over the whole history: all servers apply the same entry at
//! an index as the first one. If that one only repeated an answer, because its sessions know the
//! request (thesis 6.3), all do.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::SortedSet;
use raft::{Entry, Index};
use sim::{Event, World};
use system_api::{Cluster, Node, notes, outputs};
use verify::{ChangeSet, Monitor, Property};

use super::{OUTPUT, ServerLog, touched_server};
use crate::depict::entry_text;
use crate::has_raft::HasRaft;

/// The first entry applied at each index.
#[derive(Clone, Debug, Default)]
pub(super) struct StateMachineSafety<T: HasRaft> {
    first: ServerLog<T>,
    /// Indexes where the first server only repeated an answer. Copies share them until the next.
    repeated: Rc<SortedSet<Index>>,
}

/// The effect of an entry on a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Effect {
    /// Its operation was applied.
    Applied,
    /// An earlier answer was repeated.
    Repeated,
}

/// A violation by an applied entry.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Violation<O> {
    /// Another one was applied at this index before.
    Differs(Entry<O>),
    /// No server has applied the entry before it.
    Skips,
    /// The entry had this other effect on the first server.
    OtherEffect(Effect),
}

impl<T: HasRaft> StateMachineSafety<T> {
    /// Checks an entry that a server applied.
    fn applied(
        &mut self,
        index: Index,
        entry: &Entry<T::Op>,
        effect: Effect,
    ) -> Option<Violation<T::Op>> {
        match self.first.with(index.0, |first| first == entry) {
            Some(true) => {
                let repeated = self.repeated.contains(index);
                let first = if repeated { Effect::Repeated } else { Effect::Applied };
                (first != effect).then_some(Violation::OtherEffect(first))
            }
            Some(false) => self.first.get(index.0).map(Violation::Differs),
            None if index.0 == self.first.len() + 1 => {
                self.first.push(entry.clone());
                if effect == Effect::Repeated {
                    Rc::make_mut(&mut self.repeated).insert(index, ());
                }
                None
            }
            None => Some(Violation::Skips),
        }
    }

    /// Shares the storage of this log, so that equal entries are not stored twice.
    fn share(&mut self, log: &ServerLog<T>) {
        self.first = log.clone();
        self.first.truncate(0);
    }
}

fn describe<T: HasRaft>(entry: &Entry<T::Op>) -> String {
    format!("“{}” of term {}", entry_text::<T>(entry), entry.term.0)
}

impl<T: HasRaft> Monitor<Cluster> for StateMachineSafety<T> {
    fn property(&self) -> Property {
        Property {
            name: "State Machine Safety",
            words: "Every server applies the same entries in the same order",
            source: "Raft Figure 3, §5.4.3",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        outputs(events).find_map(|(node, output)| {
            let (index, entry) = T::applied(output)?;
            if self.first.is_empty()
                && let Some((_, raft)) = touched_server::<T>(world, events)
            {
                self.share(&raft.log().history());
            }
            let repeats = notes(events).any(|(_, note)| T::skipped(note) == Some(index));
            let effect = if repeats { Effect::Repeated } else { Effect::Applied };
            let wrong = self.applied(index, entry, effect)?;
            let (name, new, at) = (world.name(node), describe::<T>(entry), index.0);
            Some(match wrong {
                Violation::Differs(first) => {
                    format!("{name} applied {new} at index {at}, where {} was applied", describe::<T>(&first))
                }
                Violation::OtherEffect(Effect::Applied) => {
                    format!("{name} did not apply {new} at index {at}, which another server applied")
                }
                Violation::OtherEffect(Effect::Repeated) => {
                    format!("{name} applied {new} at index {at}, which another server did not apply")
                }
                Violation::Skips => format!("{name} applied {new} at index {at}, but no server has applied the previous entry"),
            })
        })
    }

    fn looks_at(&self) -> ChangeSet {
        OUTPUT
    }

    fn remember(&self, into: &mut dyn Hasher) {
        (&self.first, &self.repeated).hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{Plain, entry, log};
    use super::*;

    #[test]
    fn another_entry_at_an_index_is_seen_and_so_is_a_gap() {
        for (index, applied, wrong) in [
            (2, entry(1, 2), None),
            (3, entry(2, 3), None),
            (2, entry(1, 9), Some(Violation::Differs(entry(1, 2)))),
            (1, entry(2, 1), Some(Violation::Differs(entry(1, 1)))),
            (4, entry(2, 4), Some(Violation::Skips)),
        ] {
            let mut seen = StateMachineSafety::<Plain>::default();
            assert_eq!(seen.applied(Index(1), &entry(1, 1), Effect::Applied), None);
            assert_eq!(seen.applied(Index(2), &entry(1, 2), Effect::Applied), None);
            assert_eq!(
                seen.applied(Index(index), &applied, Effect::Applied),
                wrong,
                "{applied:?} at {index}"
            );
        }
    }

    #[test]
    fn an_entry_that_is_applied_here_and_only_answered_there_is_seen() {
        for first in [Effect::Applied, Effect::Repeated] {
            for (second, wrong) in [
                (
                    Effect::Applied,
                    (first != Effect::Applied).then_some(Violation::OtherEffect(first)),
                ),
                (
                    Effect::Repeated,
                    (first != Effect::Repeated).then_some(Violation::OtherEffect(first)),
                ),
            ] {
                let mut seen = StateMachineSafety::<Plain>::default();
                assert_eq!(seen.applied(Index(1), &entry(1, 1), first), None);
                assert_eq!(seen.applied(Index(1), &entry(1, 1), second), wrong, "{first:?}");
            }
        }
    }

    #[test]
    fn what_the_first_server_did_is_part_of_its_memory() {
        let memory = |effect: Effect| {
            let mut seen = StateMachineSafety::<Plain>::default();
            seen.applied(Index(1), &entry(1, 1), effect);
            let mut hasher = std::hash::DefaultHasher::new();
            seen.remember(&mut hasher);
            hasher.finish()
        };
        assert_ne!(memory(Effect::Applied), memory(Effect::Repeated));
    }

    #[test]
    fn sharing_a_log_takes_nothing_from_it_for_granted() {
        let mut seen = StateMachineSafety::<Plain>::default();
        seen.share(&log(&[1, 1]));
        assert_eq!(seen.applied(Index(1), &entry(3, 1), Effect::Applied), None);
        assert_eq!(
            seen.applied(Index(1), &entry(1, 1), Effect::Applied),
            Some(Violation::Differs(entry(3, 1)))
        );
    }
}
