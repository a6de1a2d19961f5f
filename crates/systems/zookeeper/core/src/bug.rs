//! Rules that can be switched off, one at a time, to show why they are needed. Those of Zab are in
//! [`zab::Bug`].

/// A rule of ZooKeeper or of its recipes that is switched off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// One counter for the whole tree numbers sequential nodes (`PrepRequestProcessor` has one for
    /// each parent).
    GlobalSequence,
    /// A waiter watches the node before its own without checking that it still exists (recipe for
    /// locks, step 5).
    ListThenWatch,
    /// A client whose node is the lowest leads, even if another session owns that node
    /// (CURATOR-696).
    IgnoreOwner,
    /// A client that has lost its connection keeps leading, or keeps its lock (Curator,
    /// `LeaderSelector`, error handling).
    ActWhileSuspended,
    /// A server serves a client that has seen newer transactions than the server has
    /// (`ZooKeeperServer`: "client must try another server").
    ServeAheadClient,
    /// A server without a heartbeat from a client for its timeout ends the session, even if the
    /// client is at another server (only the leader has a `SessionTrackerImpl`).
    FollowerExpiry,
}
