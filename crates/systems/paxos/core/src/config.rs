//! Settings of a cluster: the roles of its servers, its timeouts, and its optional rules.

use protocol::{Micros, NodeId, NodeSet, Span};

use crate::ballot::Ballot;
use crate::bug::Bug;
use crate::quorums::Quorums;

/// The settings that a node starts with. Servers have the lowest node numbers, clients the next.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The servers that propose; at least one. They also learn, to know when to stop.
    pub proposers: NodeSet,
    /// The servers that accept; at least one.
    pub acceptors: NodeSet,
    /// The servers that learn; at least one.
    pub learners: NodeSet,
    /// The quorum size of each phase.
    pub quorums: Quorums,
    /// The recipients of Accepted messages.
    pub learning: Learning,
    /// The interval at which a learner without a chosen value requests a ballot (§2.3). With
    /// `None`, it does so only on command.
    pub poll_interval: Option<Span>,
    /// The time after which a proposer gives up a ballot and starts the next one.
    pub ballot_timeout: Micros,
    /// The maximum random backoff after a proposer's first refused ballot (§2.4). It doubles with
    /// each further ballot, up to six times, and ballot timeouts grow by the same amount. With
    /// `None`, a refused proposer retries immediately and with a fixed timeout, so two proposers
    /// can livelock.
    pub backoff: Option<Micros>,
    /// The time after which a client proposes its default value. None if it acts only on command.
    pub think_time: Option<Span>,
    /// The time after which a client without a reply tries the next proposer.
    pub client_timeout: Micros,
    /// The injected bug, if any.
    pub bug: Option<Bug>,
}

/// The recipients of Accepted messages (§2.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Learning {
    /// Each acceptor notifies every learner.
    AllToAll,
    /// Each acceptor notifies the first learner, which announces the chosen value to the others.
    /// While it is down, no value is learned.
    Distinguished,
    /// Each acceptor notifies only the proposer. A learner has to request a ballot.
    OnRequest,
}

impl Config {
    /// Settings in which every server plays all roles (§2.5): all acceptors notify all learners,
    /// and refused proposers back off randomly.
    pub fn paper(servers: impl IntoIterator<Item = NodeId>) -> Self {
        let servers = servers.into_iter().collect();
        Self {
            proposers: servers,
            acceptors: servers,
            learners: servers,
            quorums: Quorums::default(),
            learning: Learning::AllToAll,
            poll_interval: None,
            ballot_timeout: Micros::from_millis(200),
            backoff: Some(Micros::from_millis(50)),
            think_time: None,
            client_timeout: Micros::from_millis(1_000),
            bug: None,
        }
    }

    /// All servers.
    pub const fn servers(&self) -> NodeSet {
        self.proposers.union(self.acceptors).union(self.learners)
    }

    /// The number of promises that phase 1 needs.
    pub fn promises_needed(&self) -> u64 {
        self.quorums.promises(self.acceptors)
    }

    /// The number of acceptances that choose a value.
    pub fn acceptances_needed(&self) -> u64 {
        self.quorums.acceptances(self.acceptors)
    }

    /// Whether this bug is injected.
    pub fn has_bug(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }

    /// The nodes that an acceptor notifies when it accepts this proposer's proposal.
    pub(crate) fn accepted_recipients(&self, proposer: NodeId) -> NodeSet {
        match self.learning {
            Learning::AllToAll => self.proposers.union(self.learners),
            Learning::Distinguished => self.learners.first().into_iter().collect(),
            Learning::OnRequest => [proposer].into_iter().collect(),
        }
    }

    /// The nodes to which this learner announces the chosen value.
    pub(crate) fn chosen_recipients(&self, learner: NodeId) -> NodeSet {
        if self.learning == Learning::Distinguished && self.learners.first() == Some(learner) {
            self.proposers.union(self.learners)
        } else {
            NodeSet::default()
        }
    }

    /// The ballot of a proposer in a round.
    pub(crate) fn ballot(&self, round: u32, proposer: NodeId) -> Ballot {
        let common = self.proposers.first().filter(|_| self.has_bug(Bug::BallotsCollide));
        Ballot { round, proposer: common.unwrap_or(proposer) }
    }

    /// The next proposer by number, and the first one after the last.
    pub(crate) fn proposer_after(&self, node: NodeId) -> NodeId {
        let next = self.proposers.iter().find(|proposer| *proposer > node);
        next.or_else(|| self.proposers.first()).expect("a cluster has a proposer")
    }

    /// The timeout of a proposer's nth ballot, counted from 1.
    pub(crate) fn ballot_span(&self, nth: u32) -> Span {
        let extra = self.backoff_span(nth).map_or(0, |wait| wait.max.0);
        Span { min: self.ballot_timeout, max: Micros(self.ballot_timeout.0 + extra) }
    }

    /// The backoff after the nth ballot, counted from 1, is refused.
    pub(crate) fn backoff_span(&self, nth: u32) -> Option<Span> {
        let longest = |first: Micros| Micros(first.0 << (nth - 1).min(6));
        self.backoff.map(|first| Span { min: Micros(0), max: longest(first) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backoff_doubles_up_to_six_times() {
        let config = Config { backoff: Some(Micros(10)), ..Config::paper([NodeId(0)]) };
        for (nth, longest) in [(1, 10), (2, 20), (3, 40), (7, 640), (8, 640), (u32::MAX, 640)] {
            let (wait, ballot) = (config.backoff_span(nth), config.ballot_span(nth));
            assert_eq!(wait, Some(Span { min: Micros(0), max: Micros(longest) }), "ballot {nth}");
            assert_eq!(ballot.max.0 - ballot.min.0, longest, "ballot {nth}");
        }
    }
}
