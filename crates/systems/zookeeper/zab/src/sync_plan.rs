//! Decides how a leader synchronises a learner: each case of `LearnerHandler.syncFollower` and
//! `queueCommittedProposals`, as a pure function.

use protocol::Log;

use crate::ids::Zxid;
use crate::store::{Entry, zxid_at};

/// The history of the leader, from which it plans a synchronisation.
#[derive(Clone, Debug)]
pub struct LeaderHistory<'a, T: Clone + Eq> {
    /// Its log.
    pub log: &'a Log<Entry<T>>,
    /// Entries after this index, and up to `last`, are in memory (`committedLog`).
    pub first: u64,
    /// The last committed entry.
    pub last: u64,
    /// The last zxid that it has processed; the beginning of its epoch if nothing came after that
    /// (`lastProcessedZxid`).
    pub processed: Zxid,
    /// The most entries that may come from the disk.
    pub disk_log: u64,
}

/// How a leader synchronises a learner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SyncPlan {
    /// The learner keeps its log, and gets the entries that it lacks.
    Diff {
        /// The leader's last committed transaction.
        committed: Zxid,
        /// Entries after this index follow.
        after: u64,
    },
    /// The learner drops everything after one transaction, and gets the entries that it lacks.
    Trunc {
        /// The last transaction that it keeps.
        to: Zxid,
        /// Entries after this index follow.
        after: u64,
    },
    /// The learner gets the whole state.
    Snap,
}

impl<T: Clone + Eq> LeaderHistory<'_, T> {
    /// The plan for a learner whose last transaction is `peer`.
    ///
    /// A zxid that only begins an epoch is in no log, so it is never a reason to drop anything.
    pub fn plan(&self, peer: Zxid) -> SyncPlan {
        let in_memory = self.first < self.last;
        let min = if in_memory { zxid_at(self.log, self.first + 1) } else { None };
        let max = if in_memory { zxid_at(self.log, self.last) } else { None };
        let (min, max) = (min.unwrap_or(self.processed), max.unwrap_or(self.processed));
        if self.processed == peer {
            return SyncPlan::Diff { committed: peer, after: self.last };
        }
        if max < peer && !peer.begins_epoch() {
            return SyncPlan::Trunc { to: max, after: self.last };
        }
        if min <= peer && peer <= max {
            return self.plan_from(self.first, peer, max);
        }
        if peer < min && self.is_on_disk(peer) {
            return self.plan_from(self.log.start(), peer, max);
        }
        SyncPlan::Snap
    }

    /// True if the log on disk continues from `peer` without a gap and within its limit.
    fn is_on_disk(&self, peer: Zxid) -> bool {
        let oldest = zxid_at(self.log, self.log.start() + 1);
        let from_disk = self.first.saturating_sub(crate::store::index_of(self.log, peer));
        oldest.is_some_and(|oldest| oldest <= peer) && from_disk <= self.disk_log
    }

    /// Looks for the learner's last transaction among the entries after this index.
    fn plan_from(&self, from: u64, peer: Zxid, max: Zxid) -> SyncPlan {
        let mut previous = None;
        for index in from + 1..=self.last {
            let Some(zxid) = zxid_at(self.log, index) else { continue };
            if zxid < peer {
                previous = Some(zxid);
                continue;
            }
            if zxid == peer {
                return SyncPlan::Diff { committed: max, after: index };
            }
            if peer.begins_epoch() {
                return SyncPlan::Diff { committed: max, after: index - 1 };
            }
            // Never TRUNC across epochs: the learner could not do it.
            return match previous {
                Some(to) if zxid.epoch() == peer.epoch() => {
                    SyncPlan::Trunc { to, after: index - 1 }
                }
                Some(_) | None => SyncPlan::Snap,
            };
        }
        if peer.begins_epoch() {
            return SyncPlan::Diff { committed: max, after: self.last };
        }
        SyncPlan::Snap
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::Epoch;

    fn zxid(epoch: u32, counter: u32) -> Zxid {
        Zxid::new(Epoch(epoch), counter)
    }

    fn log(zxids: &[(u32, u32)]) -> Log<Entry<()>> {
        let mut log = Log::default();
        zxids
            .iter()
            .for_each(|(epoch, counter)| log.push(Entry { zxid: zxid(*epoch, *counter), txn: () }));
        log
    }

    fn diff(committed: (u32, u32), after: u64) -> SyncPlan {
        SyncPlan::Diff { committed: zxid(committed.0, committed.1), after }
    }

    fn trunc(to: (u32, u32), after: u64) -> SyncPlan {
        SyncPlan::Trunc { to: zxid(to.0, to.1), after }
    }

    #[test]
    fn every_case_of_sync_follower() {
        let log = log(&[(1, 1), (1, 2), (1, 3), (1, 5), (2, 1), (2, 2)]);
        let history = |first, last, processed, disk_log| LeaderHistory {
            log: &log,
            first,
            last,
            processed,
            disk_log,
        };
        let in_memory = || history(0, 6, zxid(2, 2), 100);
        for (history, peer, plan, case) in [
            (in_memory(), (2, 2), diff((2, 2), 6), "equal: an empty diff"),
            (in_memory(), (2, 1), diff((2, 2), 5), "within memory: what is missing"),
            (in_memory(), (1, 3), diff((2, 2), 3), "also across epochs"),
            (in_memory(), (2, 7), trunc((2, 2), 6), "ahead: back to the leader's last"),
            (
                in_memory(),
                (1, 4),
                trunc((1, 3), 3),
                "a transaction of its own: back to the one before",
            ),
            (in_memory(), (1, 9), SyncPlan::Snap, "never back across epochs"),
            (in_memory(), (2, 0), diff((2, 2), 4), "the beginning of an epoch is in no log"),
            (in_memory(), (3, 0), SyncPlan::Snap, "nor is one that the leader does not know"),
            (
                in_memory(),
                (0, 0),
                SyncPlan::Snap,
                "an empty learner: no log reaches back to nothing",
            ),
            (
                history(4, 6, zxid(2, 2), 100),
                (1, 2),
                diff((2, 2), 2),
                "older: from the disk as well",
            ),
            (history(4, 6, zxid(2, 2), 2), (1, 2), diff((2, 2), 2), "so many as the limit allows"),
            (history(4, 6, zxid(2, 2), 1), (1, 2), SyncPlan::Snap, "and no more"),
            (history(4, 6, zxid(2, 2), 0), (1, 2), SyncPlan::Snap, "or none"),
            (history(4, 6, zxid(2, 2), 100), (1, 4), trunc((1, 3), 3), "back with the disk's help"),
            (
                history(6, 6, zxid(3, 0), 100),
                (3, 0),
                diff((3, 0), 6),
                "nothing in memory, and equal",
            ),
            (
                history(6, 6, zxid(3, 0), 100),
                (3, 4),
                trunc((3, 0), 6),
                "nothing in memory, and ahead",
            ),
            (
                history(6, 6, zxid(3, 0), 100),
                (2, 2),
                diff((3, 0), 6),
                "nothing in memory: the disk",
            ),
        ] {
            assert_eq!(history.plan(zxid(peer.0, peer.1)), plan, "{peer:?}: {case}");
        }
    }

    #[test]
    fn what_is_compacted_is_a_gap() {
        let mut log = log(&[(1, 1), (1, 2), (1, 3), (1, 4)]);
        log.compact(2);
        let history =
            LeaderHistory { log: &log, first: 3, last: 4, processed: zxid(1, 4), disk_log: 100 };
        assert_eq!(history.plan(zxid(1, 3)), diff((1, 4), 3));
        assert_eq!(
            history.plan(zxid(1, 2)),
            SyncPlan::Snap,
            "the oldest entry on disk is after it"
        );
    }
}
