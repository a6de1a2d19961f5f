//! The disk of a server, and functions on logs (`FileTxnLog`, `FileSnap`, `acceptedEpoch` and
//! `currentEpoch`).

use std::fmt::Debug;
use std::hash::Hash;
use std::rc::Rc;

use protocol::{Canonical, Log, Slice};

use crate::ids::{Epoch, Zxid};

/// The traits that transactions and snapshots need. Every type with these traits has this one.
pub trait Payload: Clone + Debug + Eq + Hash + Canonical + 'static {}

impl<T: Clone + Debug + Eq + Hash + Canonical + 'static> Payload for T {}

/// A transaction and its number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry<T> {
    /// Its number.
    pub zxid: Zxid,
    /// The transaction.
    pub txn: T,
}

/// The state after the transactions up to `zxid`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot<S> {
    /// The last transaction in it, or the beginning of an epoch.
    pub zxid: Zxid,
    /// The number of log entries in it.
    pub index: u64,
    /// The owner's state.
    pub state: S,
}

/// The whole state of a leader, sent to a learner that is too far behind (SNAP).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SnapImage<T: Clone + Eq + Hash, S> {
    /// The last zxid in this state (`lastProcessedZxid` of the leader).
    pub zxid: Zxid,
    /// The last snapshot; none for an empty state.
    pub snapshot: Option<Rc<Snapshot<S>>>,
    /// The entries committed after the snapshot; all before are compacted.
    pub log: Log<Entry<T>>,
}

/// The state that survives a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<T: Clone + Eq + Hash, S> {
    /// The last epoch that it promised to take part in (Zab: f.p).
    pub accepted: Epoch,
    /// The last epoch whose leader it synchronised with (Zab: f.a).
    pub current: Epoch,
    /// Its log.
    pub log: Log<Entry<T>>,
    /// The last snapshot. The log begins at or before its end.
    pub snapshot: Option<Rc<Snapshot<S>>>,
}

/// One write to the [`Disk`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record<T: Clone + Eq + Hash, S> {
    /// The accepted epoch.
    Accepted(Epoch),
    /// The current epoch.
    Current(Epoch),
    /// Entries after `kept`. They replace everything that followed it.
    Entries {
        /// The log is unchanged up to here.
        kept: u64,
        /// The new entries.
        entries: Slice<Entry<T>>,
    },
    /// A snapshot that this server made.
    Snapshot {
        /// The snapshot.
        snapshot: Rc<Snapshot<S>>,
        /// The log is compacted up to here.
        start: u64,
    },
    /// A leader's state, which replaces log and snapshot (`takeSnapshot` at NEWLEADER).
    Installed(Rc<SnapImage<T, S>>),
}

impl<T: Clone + Eq + Hash, S> Disk<T, S> {
    /// Applies one write.
    pub fn write(&mut self, record: Record<T, S>) {
        match record {
            Record::Accepted(epoch) => self.accepted = epoch,
            Record::Current(epoch) => self.current = epoch,
            Record::Entries { kept, entries } => {
                self.log.truncate(kept);
                self.log.extend(&entries, 0);
            }
            Record::Snapshot { snapshot, start } => {
                self.log.compact(start);
                self.snapshot = Some(snapshot);
            }
            Record::Installed(image) => {
                self.log = image.log.clone();
                self.snapshot.clone_from(&image.snapshot);
            }
        }
    }
}

impl<T: Clone + Eq + Hash, S> Default for Disk<T, S> {
    fn default() -> Self {
        Self { accepted: Epoch(0), current: Epoch(0), log: Log::default(), snapshot: None }
    }
}

/// The number of the entry at an index; none if it is compacted or beyond the end.
pub(crate) fn zxid_at<T: Clone + Eq>(log: &Log<Entry<T>>, index: u64) -> Option<Zxid> {
    log.with(index, |entry| entry.zxid)
}

/// The number of the last entry, compacted or not; 0 for an empty log.
pub(crate) fn last_zxid<T: Clone + Eq>(log: &Log<Entry<T>>) -> Zxid {
    let compacted = || log.last_compacted(|entry| entry.zxid);
    zxid_at(log, log.len()).or_else(compacted).unwrap_or_default()
}

/// The last index whose entry has at most this number; the end of the compacted part if all are
/// higher.
pub(crate) fn index_of<T: Clone + Eq>(log: &Log<Entry<T>>, zxid: Zxid) -> u64 {
    let (mut low, mut high) = (log.start(), log.len());
    while low < high {
        let middle = low + (high - low).div_ceil(2);
        if zxid_at(log, middle).is_some_and(|found| found <= zxid) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    low
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_found_by_their_numbers() {
        let mut log = Log::default();
        for (epoch, counter) in [(1, 1), (1, 2), (3, 1), (3, 2), (4, 1)] {
            log.push(Entry { zxid: Zxid::new(Epoch(epoch), counter), txn: () });
        }
        let find =
            |log: &Log<Entry<()>>, epoch, counter| index_of(log, Zxid::new(Epoch(epoch), counter));
        for (epoch, counter, index) in
            [(0, 9, 0), (1, 1, 1), (1, 9, 2), (2, 0, 2), (3, 1, 3), (3, 5, 4), (4, 1, 5), (9, 9, 5)]
        {
            assert_eq!(find(&log, epoch, counter), index, "{epoch}:{counter}");
        }
        log.compact(2);
        assert_eq!((find(&log, 1, 1), find(&log, 3, 1)), (2, 3), "not before what is compacted");
    }
}
