//! The status of a free run: where things stand now. Of the past it tells only a violation.

use protocol::{NodeId, NodeSet};
use sim::Sentence;

use crate::{LaneValue, Topic};

/// At most two claims, each with its clause.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunStatus(pub Vec<(StatusClaim, Sentence)>);

/// What one sentence of a status says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StatusClaim {
    /// An invariant was violated in this step.
    Violation(u64),
    /// The system says what is in the way.
    Diagnosis,
    /// This client is down, but the servers still have its session, lease or key.
    Lingers(NodeId),
    /// This client has no reply to the user's request.
    Waits(NodeId),
    /// A lane about the clients has this value.
    Lane(Topic, LaneValue),
    /// How the servers stand.
    Servers {
        /// The working leader.
        leader: Option<NodeId>,
        /// Others that act as one.
        stale: NodeSet,
        /// The members that are down.
        down: NodeSet,
        /// The nodes that reach nobody on the larger side of the network.
        cut_off: NodeSet,
        /// How many links between the other nodes are cut.
        cut_links: usize,
    },
    /// What the data is, and who has it.
    Data(Copies),
}

/// Some data, and the nodes that have it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Copies {
    /// `x = 7`. Empty if nothing is stored, or if no running server knows what is.
    pub value: String,
    /// The nodes that have it.
    pub holders: NodeSet,
    /// Whether it is a write that has not taken effect.
    pub is_pending: bool,
}

impl RunStatus {
    /// Its sentences.
    pub fn text(&self) -> Sentence {
        Sentence::join(self.0.iter().map(|(_, clause)| clause.clone().finished()), " ")
    }

    /// Whether it tells of something that must never happen.
    pub fn is_unsafe(&self) -> bool {
        self.0.iter().any(|(claim, _)| {
            matches!(
                claim,
                StatusClaim::Violation(_) | StatusClaim::Lane(_, LaneValue::Conflict(_))
            )
        })
    }
}
