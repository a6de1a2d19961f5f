//! Rules that can be switched off, one at a time, to see what they are for.

/// A rule of PBFT that this cluster does not keep.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Flaw {
    /// The cluster takes itself to bear as many liars as it would bear crashes: one of three
    /// replicas, two of five. Its quorums are what remains without them (3).
    TooFewReplicas,
    /// The prepare message of a primary counts as one of the 2f that make a request prepared (4.2).
    PrimaryPrepares,
    /// A backup accepts a second proposal for a number that has one in the same view (4.2).
    SecondProposal,
    /// A new view takes the request that prepared in the lowest view instead of the highest (4.4).
    LowestView,
    /// A replica executes a request once it is committed, though lower numbers are missing (4.2).
    OutOfOrder,
    /// A client accepts the first reply instead of f + 1 equal ones (4.1).
    FirstReply,
    /// A replica accepts any sequence number, however high (4.2).
    NoWatermarks,
    /// The first f + 1 replicas lie: each tells two stories, and they vote for both. This is no rule
    /// for replicas but what the protocol assumes about them (3).
    TooManyFaults,
}
