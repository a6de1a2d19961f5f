//! Bugs that can be injected, one at a time, to show why each rule is needed. Those of Zab are in
//! [`zab::Bug`].

/// An injected bug in ZooKeeper or in its recipes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// One global counter numbers all sequential znodes (`PrepRequestProcessor` has one per
    /// parent).
    GlobalSequence,
    /// A waiter watches its predecessor without checking that it still exists (lock recipe, step
    /// 5).
    ListThenWatch,
    /// A client leads with the lowest znode even if another session owns it (CURATOR-696).
    IgnoreOwner,
    /// A client that has lost its connection keeps leading, or keeps its lock (Curator,
    /// `LeaderSelector`, error handling).
    HoldWhileSuspended,
    /// A server serves a client that has seen newer transactions than the server has
    /// (`ZooKeeperServer`: "client must try another server").
    ServeAheadClient,
    /// Any server expires a session whose heartbeats it no longer receives, even if the client has
    /// moved to another server (only the leader has a `SessionTrackerImpl`).
    FollowerExpiry,
}
