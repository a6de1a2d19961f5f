//! Bugs that can be injected, one at a time, to show why each rule is needed.

/// An injected bug in PBFT.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// f and the quorums are sized for crash faults: f is one of three replicas, two of five (§3).
    TooFewReplicas,
    /// The primary's PREPARE counts as one of the 2f that make a request prepared (§4.2).
    PrimaryPrepares,
    /// A backup accepts a second PRE-PREPARE for the same view and sequence number (§4.2).
    SecondProposal,
    /// A new view takes the request that prepared in the lowest view instead of the highest (§4.4).
    LowestView,
    /// A replica executes a request once it is committed, though lower numbers are missing (§4.2).
    OutOfOrder,
    /// A client accepts the first reply instead of waiting for f + 1 matching ones (§4.1).
    FirstReply,
    /// A replica accepts any sequence number, however high (§4.2).
    NoWatermarks,
    /// The first f + 1 replicas collude to equivocate. This breaks an assumption of the protocol,
    /// not one of its rules (§3).
    TooManyFaults,
    /// A replica executes a request once it is prepared, and sends no COMMIT (§4.2).
    NoCommitPhase,
}
