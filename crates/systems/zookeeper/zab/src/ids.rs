//! Epochs, transaction numbers, election rounds and connections.

use std::fmt;

use protocol::{Canonical, Digest};

/// An epoch: a period with at most one leader (Zab §III). Epoch 0 is before the first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Epoch(pub u32);

impl Epoch {
    /// The next epoch.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

/// The number of a transaction: its epoch in the high half, a counter in the low half.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Zxid(pub u64);

impl Zxid {
    /// The zxid with this epoch and this counter.
    pub const fn new(epoch: Epoch, counter: u32) -> Self {
        Self((epoch.0 as u64) << 32 | counter as u64)
    }

    /// The epoch in which it was proposed.
    pub const fn epoch(self) -> Epoch {
        Epoch((self.0 >> 32) as u32)
    }

    /// Its place in that epoch.
    pub const fn counter(self) -> u32 {
        #[expect(clippy::cast_possible_truncation, reason = "the low half is meant")]
        let counter = self.0 as u32;
        counter
    }

    /// True if it marks the beginning of an epoch, and is no transaction.
    pub const fn begins_epoch(self) -> bool {
        self.counter() == 0
    }

    /// The next zxid of its epoch; none if the counter is used up (ZOOKEEPER-1277: the last value
    /// of the counter is never given out).
    pub const fn next(self) -> Option<Self> {
        let next = Self(self.0 + 1);
        if next.counter() == u32::MAX { None } else { Some(next) }
    }
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:#x}", self.0)
    }
}

/// The number of an election round: `logicalclock` of `FastLeaderElection`. It is not on disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Round(pub u64);

/// The number of a learner's connection to a leader. A learner never uses one twice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Connection {
    /// The number of the learner's boot.
    pub incarnation: u32,
    /// The number of the connection since that boot, from 1 on.
    pub sequence: u32,
}

impl Canonical for Epoch {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(u64::from(self.0));
    }
}

impl Canonical for Zxid {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(self.0);
    }
}

impl Canonical for Round {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(self.0);
    }
}

impl Canonical for Connection {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(u64::from(self.incarnation) << 32 | u64::from(self.sequence));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_epoch_is_above_any_counter() {
        let last = Zxid::new(Epoch(1), u32::MAX);
        assert!(last < Zxid::new(Epoch(2), 0));
        assert_eq!((last.epoch(), last.counter()), (Epoch(1), u32::MAX));
        assert_eq!(Zxid::new(Epoch(1), 3).to_string(), "0x100000003");
    }

    #[test]
    fn the_last_counter_is_never_given_out() {
        let next = |counter| Zxid::new(Epoch(1), counter).next();
        assert_eq!(next(0), Some(Zxid::new(Epoch(1), 1)));
        assert_eq!(next(u32::MAX - 2), Some(Zxid::new(Epoch(1), u32::MAX - 1)));
        assert_eq!(next(u32::MAX - 1), None);
    }
}
