//! Bugs that can be injected, one at a time, to show why each rule is needed.

/// An injected bug: a rule of Multi-Paxos that the cluster violates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// An acceptor replies to Prepare without promising anything: it still accepts proposals of
    /// lower ballots (§2.2, phase 1b).
    PrepareNotPromised,
    /// A new leader proposes new commands for all slots, though acceptors reported others (§3;
    /// §2.2, P2c).
    ReportsIgnored,
    /// A new leader takes the reported value with the lowest ballot of each slot instead of the
    /// highest (§2.2, P2c; PMMC §2, `pmax`).
    LowestReport,
    /// An acceptor keeps its promise and its accepted proposals in memory only (§2.5).
    AcceptorForgets,
    /// All servers use the same ballots (§2.5).
    BallotsCollide,
    /// A new leader treats slots that an acceptor has compacted as free (PMMC §4.2).
    CheckpointIgnored,
    /// A request that is chosen for two slots is executed twice (PMMC figure 1, `perform`).
    DuplicatesExecuted,
    /// An acceptor promises a higher ballot before the lease that it granted has expired (PMMC
    /// §4.4).
    LeaseIgnored,
    /// A membership change takes effect in the next slot instead of a window later (§3).
    ImmediateReconfiguration,
}
