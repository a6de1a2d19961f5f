//! Rules that can be switched off, one at a time, to see what they are for.

/// A rule of Zab that this ensemble does not keep.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// A server acknowledges data before it is on its disk (ZOOKEEPER-3911, 4646, 4785).
    AckBeforeDisk,
    /// Votes compare the counter of the last zxid and not its epoch, and a leader does not ask
    /// whether a follower is ahead of it (`totalOrderPredicate`, `waitForEpochAck`).
    CounterOnly,
    /// A follower keeps transactions that its leader does not have (`LearnerHandler.syncFollower`:
    /// TRUNC).
    NoTrunc,
    /// A leader continues without a quorum of live followers (`Leader.lead`, the check each tick).
    ServeWithoutQuorum,
}
