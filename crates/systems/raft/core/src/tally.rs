//! The votes of one candidacy (Raft §5.2).

use protocol::{NodeId, NodeSet};

use crate::configuration::{Configuration, QuorumRule};

/// The voters of a candidate. Duplicate replies are ignored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tally {
    granted: NodeSet,
    refused: NodeSet,
    /// Duplicate votes, which are counted only with an injected bug.
    duplicates: u64,
}

/// One server's vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Vote {
    /// The vote was granted.
    Granted,
    /// The vote was refused.
    Refused,
}

/// The result of the votes so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VoteResult {
    /// A majority of all servers has granted its vote.
    Won,
    /// So many refused that no majority is left.
    Lost,
    /// The election is undecided.
    Pending,
}

impl Tally {
    /// Records a vote. Only the first vote of each server counts.
    pub const fn record(&mut self, voter: NodeId, vote: Vote) {
        if self.granted.contains(voter) || self.refused.contains(voter) {
            return;
        }
        match vote {
            Vote::Granted => self.granted.insert(voter),
            Vote::Refused => self.refused.insert(voter),
        };
    }

    /// Counts a duplicate vote, which is an injected bug.
    pub const fn record_duplicate(&mut self) {
        self.duplicates += 1;
    }

    /// The number of votes received and needed. In a joint configuration, both refer to the voter
    /// set that is further from its majority.
    pub fn vote_count(self, configuration: &Configuration, rule: QuorumRule) -> (u64, u64) {
        let (have, need) = configuration.vote_count(rule, self.granted);
        (have + self.duplicates, need)
    }

    /// The result in this configuration.
    pub fn result(self, configuration: &Configuration, rule: QuorumRule) -> VoteResult {
        // The injected bug counts replies instead of voters.
        let voters = configuration.all_voters().count();
        if self.duplicates > 0 && self.granted.count() + self.duplicates >= rule.needed(voters) {
            return VoteResult::Won;
        }
        configuration.vote_result(rule, self.granted, self.refused)
    }

    /// The servers that granted their vote.
    pub const fn granted(self) -> NodeSet {
        self.granted
    }

    /// The servers that refused their vote.
    pub const fn refused(self) -> NodeSet {
        self.refused
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn majority_decides_result() {
        let cases: [(u8, &[u8], &[u8], VoteResult); 9] = [
            (1, &[0], &[], VoteResult::Won),
            (2, &[0], &[], VoteResult::Pending),
            (2, &[0, 1], &[], VoteResult::Won),
            (2, &[0], &[1], VoteResult::Lost),
            (4, &[0, 1], &[], VoteResult::Pending),
            (4, &[0, 1, 2], &[3], VoteResult::Won),
            (5, &[0, 1], &[2, 3], VoteResult::Pending),
            (5, &[0, 1], &[2, 3, 4], VoteResult::Lost),
            (5, &[0, 1, 1, 1], &[], VoteResult::Pending),
        ];
        let voters = |servers: u8| Configuration::from_voters((0..servers).map(NodeId));
        for (servers, granted, refused, result) in cases {
            let mut tally = Tally::default();
            granted.iter().for_each(|voter| tally.record(NodeId(*voter), Vote::Granted));
            refused.iter().for_each(|voter| tally.record(NodeId(*voter), Vote::Refused));
            let actual = tally.result(&voters(servers), QuorumRule::Majorities);
            assert_eq!(actual, result, "{granted:?} of {servers}");
        }
    }

    #[test]
    fn first_vote_is_final() {
        let mut tally = Tally::default();
        tally.record(NodeId(1), Vote::Refused);
        tally.record(NodeId(1), Vote::Granted);
        assert!(tally.granted().is_empty() && tally.refused().contains(NodeId(1)));
    }
}
