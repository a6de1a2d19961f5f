//! Votes, their order, and the last one of each voter (`FastLeaderElection.totalOrderPredicate`).

use protocol::{Canonical, Digest, NodeId, NodeSet, SortedMap};

use crate::bug::Bug;
use crate::config::Config;
use crate::ids::{Epoch, Round, Zxid};

/// A vote: a candidate and how much history it has. Votes are compared in this order: the later
/// epoch, then the higher zxid, then the higher server number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    /// The candidate's current epoch (`peerEpoch`): that of the last leader it synchronised with,
    /// not the last one it accepted.
    pub epoch: Epoch,
    /// The last transaction in its log.
    pub zxid: Zxid,
    /// The candidate.
    pub leader: NodeId,
}

/// The state that a server reports (`QuorumPeer.ServerState`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ServerState {
    /// It looks for a leader.
    Looking,
    /// It follows, or tries to.
    Following,
    /// It leads, or tries to.
    Leading,
    /// It observes, or tries to.
    Observing,
}

/// A vote as it was received.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ReceivedVote {
    /// The vote.
    pub vote: Vote,
    /// The election round in which it was given (`electionEpoch`).
    pub round: Round,
    /// The state of the voter.
    pub server_state: ServerState,
}

/// The last vote received from each voter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct VoteSet(SortedMap<NodeId, ReceivedVote>);

impl Vote {
    /// True if this vote is better than `other`. Votes for a non-voter or a voter without weight
    /// never are. Any other vote is better than none.
    pub fn beats(self, other: Option<Self>, config: &Config) -> bool {
        if config.zero_weight.contains(self.leader) || !config.voters.contains(self.leader) {
            return false;
        }
        let Some(other) = other else { return true };
        if config.has_bug(Bug::CounterOnly) {
            return (self.zxid.counter(), self.leader) > (other.zxid.counter(), other.leader);
        }
        self > other
    }
}

impl ReceivedVote {
    /// True if both votes agree (`Vote.equals`). Between servers that have found their leader, only
    /// the leader and its epoch must agree: their first votes may differ (ZOOKEEPER-1805).
    fn agrees(&self, other: &Self) -> bool {
        if self.server_state == ServerState::Looking || other.server_state == ServerState::Looking {
            return (self.vote, self.round) == (other.vote, other.round);
        }
        (self.vote.leader, self.vote.epoch) == (other.vote.leader, other.vote.epoch)
    }
}

impl VoteSet {
    /// Records the vote of a voter, and replaces the one before.
    pub fn insert(&mut self, voter: NodeId, received: ReceivedVote) {
        self.0.insert(voter, received);
    }

    /// Forgets all votes.
    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// All votes, by voter.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &ReceivedVote)> {
        self.0.iter()
    }

    /// The last vote of a voter.
    pub fn get(&self, voter: NodeId) -> Option<&ReceivedVote> {
        self.0.get(voter)
    }

    /// The voters that agree with this vote.
    pub fn supporters(&self, vote: &ReceivedVote) -> NodeSet {
        self.0
            .iter()
            .filter(|(_, received)| vote.agrees(received))
            .map(|(voter, _)| voter)
            .collect()
    }
}

impl ServerState {
    const fn number(self) -> u64 {
        match self {
            Self::Looking => 1,
            Self::Following => 2,
            Self::Leading => 3,
            Self::Observing => 4,
        }
    }
}

impl Canonical for Vote {
    fn canonical(&self, digest: &mut Digest) {
        self.epoch.canonical(digest);
        self.zxid.canonical(digest);
        self.leader.canonical(digest);
    }
}

impl Canonical for ServerState {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(self.number());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn vote(epoch: u32, zxid_epoch: u32, counter: u32, leader: u8) -> Vote {
        let zxid = Zxid::new(Epoch(zxid_epoch), counter);
        Vote { epoch: Epoch(epoch), zxid, leader: NodeId(leader) }
    }

    fn config() -> Config {
        let mut config = Config::with_defaults([0, 1, 2, 3].map(NodeId));
        config.zero_weight.insert(NodeId(3));
        config
    }

    #[test]
    fn the_epoch_decides_then_the_zxid_then_the_number() {
        for (better, worse, case) in [
            (vote(2, 1, 1, 0), vote(1, 1, 9, 2), "a later current epoch beats a longer log"),
            (vote(2, 2, 1, 0), vote(2, 1, 9, 2), "a later epoch of the zxid beats its counter"),
            (vote(2, 2, 5, 0), vote(2, 2, 4, 2), "in one epoch the higher counter"),
            (vote(2, 2, 5, 1), vote(2, 2, 5, 0), "with the same history the higher number"),
        ] {
            assert!(better.beats(Some(worse), &config()), "{case}");
            assert!(!worse.beats(Some(better), &config()), "{case}, and not the other way round");
        }
        assert!(
            !vote(1, 1, 1, 1).beats(Some(vote(1, 1, 1, 1)), &config()),
            "not better than itself"
        );
        assert!(vote(0, 0, 0, 0).beats(None, &config()), "any vote is better than none");
    }

    #[test]
    fn a_server_without_weight_never_wins() {
        assert!(!vote(9, 9, 9, 3).beats(Some(vote(0, 0, 0, 0)), &config()));
        assert!(!vote(9, 9, 9, 3).beats(None, &config()));
        assert!(!vote(9, 9, 9, 7).beats(None, &config()), "nor does who is no voter");
    }

    #[test]
    fn with_the_flaw_a_long_old_log_beats_a_short_new_one() {
        let buggy = Config { bug: Some(Bug::CounterOnly), ..config() };
        assert!(vote(1, 1, 9, 0).beats(Some(vote(2, 2, 1, 1)), &buggy));
    }

    #[test]
    fn settled_votes_agree_on_leader_and_epoch_alone() {
        let received =
            |vote, round, server_state| ReceivedVote { vote, round: Round(round), server_state };
        let mut votes = VoteSet::default();
        votes.insert(NodeId(0), received(vote(1, 1, 1, 2), 3, ServerState::Following));
        votes.insert(NodeId(1), received(vote(1, 1, 7, 2), 4, ServerState::Leading));
        votes.insert(NodeId(2), received(vote(1, 1, 1, 2), 3, ServerState::Looking));
        let out_of_election =
            votes.supporters(&received(vote(1, 0, 0, 2), 9, ServerState::Leading));
        assert_eq!(out_of_election, [NodeId(0), NodeId(1)].into_iter().collect());
        let looking = votes.supporters(&received(vote(1, 1, 1, 2), 3, ServerState::Looking));
        assert_eq!(looking, [NodeId(0), NodeId(2)].into_iter().collect());
    }
}
