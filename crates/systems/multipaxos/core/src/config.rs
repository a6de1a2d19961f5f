//! Settings of a cluster: its servers, their timeouts, and its optional rules.

use std::rc::Rc;

use kv_store::Workload;
use paxos::{Ballot, Quorums};
use protocol::{Micros, NodeId, NodeSet, Span};

use crate::bug::Bug;

/// The settings that a node starts with.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The servers. They have the lowest node numbers; clients follow.
    pub servers: NodeSet,
    /// The servers that are acceptors at the start. The others learn and execute only.
    pub members: NodeSet,
    /// The quorum size of each phase. A lease needs a phase 2 quorum, which intersects every
    /// quorum that could elect another leader.
    pub quorums: Quorums,
    /// How many slots a leader may propose beyond the last executed one, at least 1: the α of the
    /// paper (§3).
    pub window: u64,
    /// The number of executed slots between checkpoints, which compact those slots (PMMC §4.2).
    /// With `None`, a checkpoint is saved only when new members take over.
    pub checkpoint_every: Option<u64>,
    /// The time without a leader after which a server starts a ballot.
    pub election: Span,
    /// The time between two heartbeats of a leader.
    pub heartbeat: Micros,
    /// Leases for reads. None if every read takes a slot.
    pub lease: Option<LeaseConfig>,
    /// Settings of the clients.
    pub workload: Rc<Workload>,
    /// The injected bug, if any.
    pub bug: Option<Bug>,
}

/// The settings of leader leases (PMMC §4.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LeaseConfig {
    /// The time for which an acceptor promises no ballot of another server. A ballot
    /// that begins earlier cannot succeed, so election timeouts should be longer.
    pub length: Micros,
    /// One clock may run faster than another by this many thousandths.
    pub drift_permille: u64,
}

impl LeaseConfig {
    /// The time for which the leader may rely on a lease, by its own clock.
    pub const fn usable(self) -> Micros {
        Micros(self.length.0 * 1_000 / (1_000 + self.drift_permille))
    }
}

impl Config {
    /// Whether this bug is injected.
    pub fn has_bug(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }

    /// The ballot of a server in a round.
    pub(crate) fn ballot(&self, round: u32, server: NodeId) -> Ballot {
        let common = self.servers.first().filter(|_| self.has_bug(Bug::BallotsCollide));
        Ballot { round, proposer: common.unwrap_or(server) }
    }

    /// The number of slots after a change of members in which the old ones still decide (§3).
    pub(crate) fn members_delay(&self) -> u64 {
        if self.has_bug(Bug::ImmediateReconfiguration) { 1 } else { self.window }
    }
}
