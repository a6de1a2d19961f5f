//! Bugs that can be injected, one at a time, to show why each rule is needed.

/// An injected bug: a rule of Paxos that the cluster violates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// An acceptor replies to Prepare without promising anything: it still accepts proposals of
    /// lower ballots (§2.2, phase 1b).
    PrepareNotPromised,
    /// A proposer proposes its own value, though acceptors reported others (§2.2, P2c).
    ReportsIgnored,
    /// A proposer takes the reported value with the lowest ballot instead of the highest (§2.2,
    /// P2c).
    LowestReport,
    /// An acceptor keeps its promise and its accepted proposal in memory only (§2.5).
    AcceptorForgets,
    /// All proposers use the same ballots (§2.5), and an acceptor promises a ballot again (§2.2,
    /// phase 1b).
    BallotsCollide,
    /// A learner treats a value as chosen once a quorum has accepted it, each acceptor under any
    /// ballot (§2.2).
    BallotsMixed,
    /// An acceptor that accepts a ballot above its promise does not raise the promise, so a lower
    /// ballot can still overwrite the acceptance (§2.2, P2c).
    AcceptWithoutPromise,
    /// A proposer keeps its round in memory only, so it uses a ballot again after a restart (§2.5).
    BallotReused,
}
