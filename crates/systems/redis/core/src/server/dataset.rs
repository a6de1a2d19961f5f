//! A server's keys, and the history of writes that led to them.

use crate::keyspace::{Change, Keyspace};

/// Everything that a full resynchronisation replaces.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Dataset {
    /// The keys.
    pub keys: Keyspace,
    /// Which masters wrote them.
    pub history: History,
}

impl Dataset {
    /// Applies one write of the master with this replication ID.
    pub(crate) fn apply(&mut self, id: u64, changes: &[Change]) {
        self.keys.apply(changes);
        self.history.extend(id);
    }
}

/// The replication IDs of the latest masters, each with the offset of its last write. Here an
/// offset counts writes, including expiries, whereas Redis counts bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History(pub(crate) Vec<(u64, u64)>);

impl History {
    const MASTERS_MAX: usize = 32;

    /// The number of writes.
    pub fn offset(&self) -> u64 {
        self.0.last().map_or(0, |(_, offset)| *offset)
    }

    fn extend(&mut self, id: u64) {
        let offset = self.offset() + 1;
        self.0.pop_if(|(last, _)| *last == id);
        self.0.push((id, offset));
        if Self::MASTERS_MAX < self.0.len() {
            self.0.remove(0);
        }
    }

    /// How many writes of this history `other` lacks.
    pub(super) fn missing_from(&self, other: &Self) -> u64 {
        let shared = self.0.iter().rev().find_map(|(id, offset)| {
            let (_, theirs) = other.0.iter().find(|(theirs, _)| theirs == id)?;
            Some(*offset.min(theirs))
        });
        self.offset() - shared.unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_writes_missing_from_other_history() {
        let history_of = |ids: &[u64]| {
            let mut history = History::default();
            ids.iter().for_each(|id| history.extend(*id));
            history
        };
        assert_eq!(history_of(&[1, 1, 1, 1, 1]).missing_from(&history_of(&[1, 1, 2])), 3);
        assert_eq!(history_of(&[1]).missing_from(&history_of(&[1, 1, 2])), 0);
        assert_eq!(history_of(&[1, 2]).missing_from(&history_of(&[])), 2);
    }
}
