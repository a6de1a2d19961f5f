//! The configuration of a cluster: its nodes, its timeouts and its quorum sizes.

use protocol::{Micros, NodeId, NodeSet, Span};

use crate::bug::Bug;
use crate::ids::{RequestId, SeqNo, Timestamp, View};

/// The configuration of a node. Replicas have the lowest node ids, and clients the next ones.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The number of replicas. It takes four to tolerate one Byzantine fault.
    pub replicas: u8,
    /// The number of clients.
    pub clients: u8,
    /// A replica takes a checkpoint after each request whose number is a multiple of this (§4.3).
    pub checkpoint_interval: u64,
    /// How far sequence numbers may run ahead of the last stable checkpoint (§4.3). At least the
    /// checkpoint interval.
    pub window: u64,
    /// How long a backup waits for a request to be executed before it starts a view change (§4.4).
    /// It doubles with each view in which nothing is executed, up to ten times (§4.5.2).
    pub request_timeout: Micros,
    /// How long a client waits for a result before it broadcasts its request (§4.1).
    pub client_timeout: Micros,
    /// How long a stalled replica waits before it requests retransmission. It doubles with each
    /// unsuccessful attempt, up to four times.
    pub status_interval: Micros,
    /// A client's think time between generated requests. If `None`, it sends requests only on
    /// command.
    pub think_time: Option<Span>,
    /// The injected bug, if any.
    pub bug: Option<Bug>,
}

impl Config {
    /// A configuration without an injected bug. Checkpoints are ten times as frequent as in the
    /// paper's example (§4.3), so that a short run has some.
    pub const fn with_defaults(replicas: u8, clients: u8) -> Self {
        Self {
            replicas,
            clients,
            checkpoint_interval: 10,
            window: 20,
            request_timeout: Micros::from_millis(500),
            client_timeout: Micros::from_millis(600),
            status_interval: Micros::from_millis(150),
            think_time: None,
            bug: None,
        }
    }

    /// Whether this bug is injected.
    pub fn has_bug(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }

    /// The number of Byzantine faults tolerated: f (§3).
    pub fn faults_max(&self) -> u64 {
        let others = u64::from(self.replicas) - 1;
        if self.has_bug(Bug::TooFewReplicas) { others / 2 } else { others / 3 }
    }

    /// The size of a quorum: 2f + 1 of 3f + 1 replicas. Two quorums of any number of replicas share
    /// f + 1, so at least one is correct (§4).
    pub fn quorum(&self) -> u64 {
        let replicas = u64::from(self.replicas);
        if self.has_bug(Bug::TooFewReplicas) {
            replicas - self.faults_max()
        } else {
            u64::midpoint(replicas, self.faults_max()) + 1
        }
    }

    /// The size of a weak certificate: f + 1 replicas, so at least one is correct (§4).
    pub fn weak_quorum(&self) -> u64 {
        self.faults_max() + 1
    }

    /// The number of PREPAREs that a request needs besides its PRE-PREPARE: 2f (§4.2).
    pub fn prepares_needed(&self) -> u64 {
        self.quorum() - 1
    }

    /// The number of matching replies that a client needs (§4.1).
    pub fn replies_needed(&self) -> u64 {
        if self.has_bug(Bug::FirstReply) { 1 } else { self.weak_quorum() }
    }

    /// The primary of a view (§4).
    pub fn primary(&self, view: View) -> NodeId {
        let number = view.0 % u64::from(self.replicas);
        NodeId(u8::try_from(number).expect("the remainder is below the replica count"))
    }

    /// All replicas.
    pub fn replicas(&self) -> NodeSet {
        NodeSet::of_range(0..self.replicas)
    }

    /// The first f + 1 replicas: one Byzantine fault more than is tolerated (§3).
    pub fn excess_faulty(&self) -> NodeSet {
        self.replicas().iter().take_while(|node| u64::from(node.0) <= self.faults_max()).collect()
    }

    /// Whether this node is a replica.
    pub const fn is_replica(&self, node: NodeId) -> bool {
        node.0 < self.replicas
    }

    /// All clients.
    pub(crate) fn clients(&self) -> impl Iterator<Item = NodeId> {
        (self.replicas..self.replicas + self.clients).map(NodeId)
    }

    /// Whether this node is a client.
    pub const fn is_client(&self, node: NodeId) -> bool {
        self.replicas <= node.0 && node.0 - self.replicas < self.clients
    }

    /// The id of a request. The first requests of all clients come first, then their second ones.
    pub fn request_id(&self, client: NodeId, timestamp: Timestamp) -> RequestId {
        let earlier = timestamp.0.saturating_sub(1) * u64::from(self.clients);
        let id = earlier + u64::from(client.0 - self.replicas);
        RequestId(u32::try_from(id).unwrap_or(u32::MAX))
    }

    /// Whether this replica's PREPARE counts in this view. The primary's does not (§4.2).
    pub(crate) fn counts_prepare(&self, replica: NodeId, view: View) -> bool {
        let is_backup = self.primary(view) != replica;
        self.is_replica(replica) && (is_backup || self.has_bug(Bug::PrimaryPrepares))
    }

    /// The highest sequence number that may be used after this stable checkpoint (§4.3).
    pub(crate) fn high_watermark(&self, stable: SeqNo) -> SeqNo {
        let window = if self.has_bug(Bug::NoWatermarks) { u64::MAX / 2 } else { self.window };
        SeqNo(stable.0 + window)
    }

    /// The timeout after this many view changes without progress (§4.5.2).
    pub(crate) fn view_change_timeout(&self, view_changes: u32) -> Micros {
        Micros(self.request_timeout.0 << view_changes.saturating_sub(1).min(10))
    }

    /// The retransmission interval after this many requests without progress.
    pub(crate) fn status_timeout(&self, attempts: u32) -> Micros {
        Micros(self.status_interval.0 << attempts.min(4))
    }

    /// How long a slow Byzantine replica delays its messages: just under the view-change timeout.
    pub(crate) const fn byzantine_delay(&self) -> Micros {
        Micros(self.request_timeout.0 / 4 * 3)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quorums_share_correct_replica() {
        for (replicas, byzantine, quorum) in
            [(4, 1, 3), (5, 1, 4), (6, 1, 4), (7, 2, 5), (8, 2, 6), (10, 3, 7), (13, 4, 9)]
        {
            let config = Config::with_defaults(replicas, 1);
            assert_eq!((config.faults_max(), config.quorum()), (byzantine, quorum), "{replicas}");
            assert!(u64::from(replicas) + byzantine < 2 * quorum, "two quorums share f + 1");
            assert!(quorum <= u64::from(replicas) - byzantine, "the correct replicas are a quorum");
        }
    }

    #[test]
    fn view_change_timeout_doubles() {
        let config = Config::with_defaults(4, 1);
        for (view_changes, factor) in [(0, 1), (1, 1), (2, 2), (3, 4), (11, 1024), (u32::MAX, 1024)]
        {
            let timeout_us = config.view_change_timeout(view_changes).0;
            assert_eq!(timeout_us, config.request_timeout.0 * factor);
        }
    }
}
