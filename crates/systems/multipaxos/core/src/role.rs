//! The role of a server: it follows a leader, prepares a ballot of its own, or leads.

use std::collections::VecDeque;

use paxos::Ballot;
use protocol::{NodeId, NodeSet, SortedMap};

use crate::lease::Lease;
use crate::promises::Promises;
use crate::slot::{Proposal, Slot, Value};

/// The current role of a server. In every role, its acceptor keeps a separate ballot (PMMC §4.3).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// Follows a leader, or waits for one.
    Following {
        /// The leader, if it knows one.
        leader: Option<NodeId>,
    },
    /// Phase 1: waits for promises from a quorum.
    Preparing(Promises),
    /// Phase 2: proposes a value for each slot.
    Leading(Leadership),
}

/// The state of a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leadership {
    /// The promises for its ballot. Those of new members come later.
    pub promises: Promises,
    /// The first slot that it has not proposed yet.
    pub next: Slot,
    /// The slots that it has proposed and not found chosen yet.
    pub in_flight: SortedMap<Slot, InFlight>,
    /// The values that wait for a slot.
    pub queue: VecDeque<Value>,
    /// The lease, if leases are enabled.
    pub(crate) lease: Lease,
    /// The progress at the last heartbeat. Messages since then may still be in flight, so only what
    /// is older is presumed lost.
    pub(crate) at_last_heartbeat: LeaderProgress,
}

/// A proposal that is not known to be chosen yet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct InFlight {
    /// The proposal.
    pub proposal: Proposal,
    /// The acceptors that have accepted it.
    pub accepted: NodeSet,
}

/// A leader's last executed slot and next free slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct LeaderProgress {
    pub(crate) executed: Slot,
    pub(crate) next: Slot,
}

impl Role {
    /// The server's own ballot, unless it is a follower.
    pub const fn ballot(&self) -> Option<Ballot> {
        match self {
            Self::Following { .. } => None,
            Self::Preparing(promises) => Some(promises.ballot()),
            Self::Leading(leading) => Some(leading.promises.ballot()),
        }
    }
}
