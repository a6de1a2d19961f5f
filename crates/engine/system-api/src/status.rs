//! The typed status of a node. Crowns, colours, metrics and role aliases are derived from it, never
//! the reverse.

use std::fmt;

use protocol::{NodeSet, majority};
use scene::{Standing, Tone};

/// The state of a node in terms that all systems share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Status {
    /// Its role, as the node itself sees it.
    pub role: Role,
    /// Its term, ballot or view. None before the first one, and in a system without epochs.
    pub epoch: Option<Epoch>,
    /// The current voters, as far as it knows. Empty if it needs no quorum to lead.
    pub voters: NodeSet,
    /// The second set of voters of a joint configuration. Otherwise empty.
    pub joint_voters: NodeSet,
    /// How many voters a leader needs, if that is not a majority.
    pub quorum: Option<u64>,
    /// Whether it deviates from the protocol on purpose.
    pub is_byzantine: bool,
}

/// The role of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// A leader, a primary, or a proposer that has its promises.
    Leader,
    /// It has won an election, and must synchronise its followers before it leads.
    LeaderElect,
    /// It takes part in an election or a view change.
    Candidate,
    /// A follower, a backup or a replica.
    Follower,
    /// Any other running server, such as an observer or a storage node.
    Other,
    /// A server that is not running.
    Down,
    /// A client, running or not.
    Client,
}

/// A term, a ballot or a view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Epoch {
    /// Its rank among all epochs, which also selects its colour.
    pub number: u64,
    ballot: Option<(u32, u8)>,
}

impl Epoch {
    /// An epoch that is written as its number.
    pub const fn new(number: u64) -> Self {
        Self { number, ballot: None }
    }

    /// An epoch that is written as `round.proposer`.
    pub const fn ballot(number: u64, round: u32, proposer: u8) -> Self {
        Self { number, ballot: Some((round, proposer)) }
    }
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.ballot {
            Some((round, proposer)) => write!(f, "{round}.{proposer}"),
            None => self.number.fmt(f),
        }
    }
}

impl Status {
    /// A correct node with this role, no epoch and no voters.
    pub fn new(role: Role) -> Self {
        let (voters, joint_voters) = Default::default();
        Self { role, epoch: None, voters, joint_voters, quorum: None, is_byzantine: false }
    }

    /// How many of its voters may fail before they lack a quorum.
    pub fn failures_tolerated(&self) -> u64 {
        self.voters.count().saturating_sub(self.quorum_of(self.voters))
    }

    fn quorum_of(&self, voters: NodeSet) -> u64 {
        self.quorum.unwrap_or_else(|| majority(voters.count()))
    }

    /// Whether these nodes include a quorum of each set of voters.
    pub fn is_quorum(&self, nodes: NodeSet) -> bool {
        [self.voters, self.joint_voters].into_iter().all(|voters| {
            voters.is_empty() || self.quorum_of(voters) <= voters.intersection(nodes).count()
        })
    }

    /// The standing that its node believes it has.
    pub const fn standing(&self) -> Standing {
        match self.role {
            Role::Leader | Role::LeaderElect => Standing::Leader,
            Role::Candidate => Standing::Candidate,
            Role::Follower | Role::Other | Role::Down | Role::Client => Standing::Ordinary,
        }
    }

    /// The colour of its epoch.
    pub fn tone(&self) -> Tone {
        self.epoch.map_or(Tone::Plain, |epoch| Tone::Term(epoch.number))
    }
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;

    use super::*;

    #[test]
    fn joint_quorum_needs_both_majorities() {
        let set = |nodes: &[u8]| nodes.iter().copied().map(NodeId).collect();
        let mut status = Status::new(Role::Leader);
        assert!(status.is_quorum(set(&[0])));
        status.voters = set(&[0, 1, 2]);
        assert!(status.is_quorum(set(&[0, 1])) && !status.is_quorum(set(&[0, 3, 4])));
        status.joint_voters = set(&[2, 3, 4]);
        assert!(status.is_quorum(set(&[0, 2, 3])) && !status.is_quorum(set(&[0, 1, 2])));
    }
}
