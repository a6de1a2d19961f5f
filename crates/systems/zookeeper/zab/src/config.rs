//! Settings of an ensemble: its servers, its limits, and the rule that is switched off.

use protocol::{Micros, NodeId, NodeSet, majority};

use crate::bug::Bug;

/// The settings that a server starts with, with their names in `zoo.cfg` if they have one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The voters (`server.n=…:participant`).
    pub voters: NodeSet,
    /// Voters whose vote weighs nothing (`weight.n=0`): they count for no quorum and never lead.
    pub zero_weight: NodeSet,
    /// Servers that learn, and neither vote nor acknowledge (`peerType=observer`).
    pub observers: NodeSet,
    /// `tickTime`, the unit of all limits.
    pub tick: Micros,
    /// `initLimit`: ticks for each step until a leader is established.
    pub init_limit: u32,
    /// `syncLimit`: ticks of silence after which leader and learner give each other up.
    pub sync_limit: u32,
    /// `finalizeWait`: an election ends when no better vote has come for so long.
    pub finalize_wait: Micros,
    /// `minNotificationInterval`: the first silence after which a vote is sent again; doubles.
    pub notification_min: Micros,
    /// `maxNotificationInterval`: the longest such silence.
    pub notification_max: Micros,
    /// The wait before a learner tries again to connect to a leader that refused it
    /// (`leaderConnectDelayDuringRetryMs`: 100 ms).
    pub connect_retry_delay: Micros,
    /// The number of tries to connect.
    pub connect_attempts: u32,
    /// `commitLogCount`: the committed transactions that are kept in memory for followers.
    pub committed_log: u64,
    /// The most transactions that are read from the log on disk for one follower. If it needs more,
    /// or if this is 0, it gets a snapshot (`snapshotSizeFactor`, which counts bytes).
    pub disk_log: u64,
    /// The counter that epoch 1 begins with. It is 0, except to show what happens when the counter
    /// is used up. All later epochs begin at 0.
    pub counter_start: u32,
    /// The rule that is switched off, if one is.
    pub bug: Option<Bug>,
}

impl Config {
    /// The settings that ZooKeeper comes with, for these voters: ticks of two seconds, `initLimit`
    /// 10, `syncLimit` 5, 500 committed transactions in memory.
    pub fn with_defaults(voters: impl IntoIterator<Item = NodeId>) -> Self {
        Self {
            voters: voters.into_iter().collect(),
            zero_weight: NodeSet::default(),
            observers: NodeSet::default(),
            tick: Micros::from_millis(2_000),
            init_limit: 10,
            sync_limit: 5,
            finalize_wait: Micros::from_millis(200),
            notification_min: Micros::from_millis(200),
            notification_max: Micros::from_millis(60_000),
            connect_retry_delay: Micros::from_millis(100),
            connect_attempts: 5,
            committed_log: 500,
            disk_log: 10_000,
            counter_start: 0,
            bug: None,
        }
    }

    /// Is this rule switched off?
    pub fn has_bug(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }

    /// True if these servers are a quorum: more than half of all voters with weight (`QuorumMaj`).
    pub fn is_quorum(&self, servers: NodeSet) -> bool {
        let weighted = self.voters.without(self.zero_weight);
        servers.intersection(weighted).count() >= majority(weighted.count())
    }

    /// The number of voters in a quorum.
    pub fn quorum(&self) -> u64 {
        majority(self.voters.without(self.zero_weight).count())
    }

    /// All servers.
    pub const fn servers(&self) -> NodeSet {
        self.voters.union(self.observers)
    }

    /// The length of this many ticks.
    pub const fn ticks(&self, ticks: u32) -> Micros {
        Micros(self.tick.0 * ticks as u64)
    }
}
