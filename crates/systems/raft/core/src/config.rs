//! Settings of a cluster: its servers, its timeouts, and its optional rules.

use protocol::{Micros, NodeId, Span};

use crate::bug::Bug;
use crate::configuration::{Configuration, QuorumRule};
use crate::membership::Activation;
use crate::numbers::Position;

/// The settings that a server starts with.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(clippy::struct_excessive_bools, reason = "each enables an independent feature")]
pub struct Config {
    /// The servers of the initial configuration, in ascending order.
    pub members: Vec<NodeId>,
    /// The election timeout, drawn at random each time (§5.2).
    pub election: Span,
    /// The heartbeat interval.
    pub heartbeat: Micros,
    /// Whether a new leader appends a no-op entry (§8).
    pub noop: bool,
    /// The maximum number of entries per message, at least 1.
    pub batch: u64,
    /// Whether a rejection lowers `nextIndex` past all that the follower's hint rules out (§5.3),
    /// rather than by one (figure 2).
    pub skips_terms: bool,
    /// Whether elections begin with a pre-vote (thesis §9.6).
    pub pre_vote: bool,
    /// Leader stickiness: whether servers with an active leader ignore candidates (§6, last
    /// paragraph; thesis §4.2.3).
    pub ignore_candidates: bool,
    /// Whether a leader steps down when no majority responds (thesis §6.2). etcd's `CheckQuorum`
    /// combines this with leader stickiness.
    pub step_down: bool,
    /// The pipelining limit per follower (etcd's `max-inflight`), at least 1. With `None`, each
    /// message waits for the reply to the previous one, and heartbeats carry missing entries.
    pub inflight: Option<u64>,
    /// The number of applied entries between two snapshots (etcd's `snapshot-count`, at least 1).
    /// Half as many entries before a snapshot stay in the log. None for no snapshots.
    pub snapshot_count: Option<u64>,
    /// Enables lease reads (thesis §6.4.1), assuming at most this much clock drift between any two
    /// servers. Requires `ignore_candidates`.
    pub lease_drift_permille: Option<u64>,
    /// When a membership change takes effect.
    pub activation: Activation,
    /// The injected bug, if any.
    pub bug: Option<Bug>,
}

impl Config {
    /// The paper's settings, without extensions: election timeouts of 150 to 300 ms (§9.3), a
    /// heartbeat every 50 ms, and at most 8 entries per message.
    pub const fn paper(members: Vec<NodeId>) -> Self {
        Self {
            members,
            election: Span { min: Micros::from_millis(150), max: Micros::from_millis(300) },
            heartbeat: Micros::from_millis(50),
            noop: true,
            batch: 8,
            skips_terms: true,
            pre_vote: false,
            ignore_candidates: false,
            step_down: false,
            inflight: None,
            snapshot_count: None,
            lease_drift_permille: None,
            activation: Activation::OnAppend,
            bug: None,
        }
    }

    /// Whether this bug is injected.
    pub fn has_bug(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }

    /// How quorums are counted, which an injected bug can change.
    pub fn quorum_rule(&self) -> QuorumRule {
        if self.has_bug(Bug::HalfQuorum) {
            QuorumRule::Half
        } else if self.has_bug(Bug::UnionMajority) {
            QuorumRule::Union
        } else {
            QuorumRule::Majorities
        }
    }

    /// Whether a candidate's log is less up to date than a voter's: its last term is lower, or
    /// the same in a shorter log (§5.4.1).
    pub fn is_log_behind(&self, candidate_last: Position, voter_last: Position) -> bool {
        if self.has_bug(Bug::LogsNotCompared) {
            false
        } else if self.has_bug(Bug::LongerLogOnly) {
            candidate_last.index < voter_last.index
        } else {
            candidate_last < voter_last
        }
    }

    /// The configuration that a server starts with, which is empty if it is not a member.
    pub fn initial_configuration(&self, server: NodeId) -> Configuration {
        let servers = self.members.iter().copied().filter(|_| self.members.contains(&server));
        Configuration::from_voters(servers)
    }
}
