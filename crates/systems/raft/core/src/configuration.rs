//! Configurations and their quorums (Raft §6, thesis §4; etcd's `quorum` and `confchange`).
//!
//! A quorum is one majority, or two while the configuration is *joint*. The `membership` module
//! decides which configuration a server uses.

use protocol::{Canonical, Digest, NodeId, NodeSet, majority, nth_highest};

use crate::tally::VoteResult;

/// Up to this many voters are counted without allocating.
const INLINE_VOTERS: usize = 9;

/// The servers of a cluster.
///
/// Invariant: no learner votes; `demoted` servers are outgoing voters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Configuration {
    voters: NodeSet,
    outgoing: NodeSet,
    learners: NodeSet,
    demoted: NodeSet,
}

/// How quorums are counted. All variants but the first are injected bugs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumRule {
    /// A majority of the voters; while joint, of both the old and the new voters (§6).
    Majorities,
    /// Half of them, rounded down, is enough.
    Half,
    /// While joint, a single majority of the old and new voters combined.
    Union,
}

/// A membership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    /// Adds a voter, which may have been a learner.
    Add(NodeId),
    /// Adds a learner, which receives the log but does not count towards a quorum (thesis §4.2.1).
    AddLearner(NodeId),
    /// A learner becomes a voter.
    Promote(NodeId),
    /// Removes a voter or a learner.
    Remove(NodeId),
    /// Replaces all voters and learners, through a joint configuration (§6).
    Replace {
        /// The new voters.
        voters: NodeSet,
        /// The new learners.
        learners: NodeSet,
    },
}

/// Why a change is invalid in a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeError {
    /// The configuration is joint, and must be left first (§6).
    Joint,
    /// The change would have no effect.
    Unchanged,
    /// The server is not a member.
    NotMember,
    /// No voter would be left.
    NoVoters,
}

impl Configuration {
    /// A configuration of these voters and no other members.
    pub fn from_voters(voters: impl IntoIterator<Item = NodeId>) -> Self {
        Self { voters: voters.into_iter().collect(), ..Self::default() }
    }

    /// The voters; in a joint configuration, the new voters.
    pub const fn voters(&self) -> NodeSet {
        self.voters
    }

    /// The old voters of a joint configuration; otherwise empty.
    pub const fn outgoing(&self) -> NodeSet {
        self.outgoing
    }

    /// The non-voting members.
    pub const fn learners(&self) -> NodeSet {
        self.learners
    }

    /// Whether a quorum needs two majorities.
    pub const fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Whether there are no voters, as on a server that has not joined a cluster yet.
    pub const fn is_empty(&self) -> bool {
        self.voters.is_empty()
    }

    /// Whether this server is an old or a new voter.
    pub const fn is_voter(&self, node: NodeId) -> bool {
        self.voters.contains(node) || self.outgoing.contains(node)
    }

    /// All voters, old and new.
    pub fn all_voters(&self) -> NodeSet {
        self.voters.union(self.outgoing)
    }

    /// All voters and learners.
    pub fn members(&self) -> NodeSet {
        self.all_voters().union(self.learners)
    }

    /// Whether these servers form a quorum.
    pub fn has_quorum(&self, rule: QuorumRule, nodes: NodeSet) -> bool {
        self.vote_result(rule, nodes, NodeSet::default()) == VoteResult::Won
    }

    /// The result of granted and refused votes. Only votes of voters count.
    pub fn vote_result(&self, rule: QuorumRule, granted: NodeSet, refused: NodeSet) -> VoteResult {
        let mut result = VoteResult::Won;
        for (voters, need) in self.majorities(rule) {
            let lost = voters.count() - voters.intersection(refused).count() < need;
            if voters.is_empty() || lost {
                return VoteResult::Lost;
            }
            if voters.intersection(granted).count() < need {
                result = VoteResult::Pending;
            }
        }
        result
    }

    /// The highest value that a quorum has reached, such as the commit index given each match
    /// index.
    pub fn quorum_value(&self, rule: QuorumRule, value_of: &dyn Fn(NodeId) -> u64) -> u64 {
        let part = |(voters, need): (NodeSet, u64)| {
            let quorum_size = usize::try_from(need).unwrap_or(usize::MAX);
            let mut inline = [0; INLINE_VOTERS];
            let mut count = 0;
            for (slot, node) in inline.iter_mut().zip(voters.iter()) {
                (*slot, count) = (value_of(node), count + 1);
            }
            if count as u64 == voters.count() {
                return nth_highest(&mut inline[..count], quorum_size).unwrap_or(0);
            }
            let mut values: Vec<u64> = voters.iter().map(value_of).collect();
            nth_highest(&mut values, quorum_size).unwrap_or(0)
        };
        self.majorities(rule).map(part).min().unwrap_or(0)
    }

    /// The number of voters among `nodes`, and the number needed. In a joint configuration, both
    /// refer to the voter set that is further from its majority.
    pub fn vote_count(&self, rule: QuorumRule, nodes: NodeSet) -> (u64, u64) {
        let count = |(voters, need): (NodeSet, u64)| (voters.intersection(nodes).count(), need);
        let counts = self.majorities(rule).map(count);
        counts.max_by_key(|(have, need)| need.saturating_sub(*have)).unwrap_or((0, 1))
    }

    /// The configuration after a change. Checks only the change itself, not whether a leader may
    /// make it now.
    pub fn apply(&self, change: Change) -> Result<Self, ChangeError> {
        if self.is_joint() {
            return Err(ChangeError::Joint);
        }
        let mut next = *self;
        match change {
            Change::AddLearner(node) if self.is_voter(node) => return Err(ChangeError::Unchanged),
            Change::Promote(node) | Change::Remove(node) if !self.members().contains(node) => {
                return Err(ChangeError::NotMember);
            }
            Change::Add(node) | Change::Promote(node) => {
                next.learners.remove(node);
                next.voters.insert(node);
            }
            Change::AddLearner(node) => {
                next.learners.insert(node);
            }
            Change::Remove(node) => {
                next.learners.remove(node);
                next.voters.remove(node);
            }
            Change::Replace { voters, learners } => next = self.enter_joint(voters, learners),
        }
        if next.voters.is_empty() {
            return Err(ChangeError::NoVoters);
        }
        if next == *self || (next.is_joint() && next.leave_joint() == *self) {
            return Err(ChangeError::Unchanged);
        }
        Ok(next)
    }

    /// The joint configuration for a transition to these voters and learners. An old voter that
    /// becomes a learner keeps its vote until that configuration is left (etcd's `LearnersNext`).
    fn enter_joint(&self, voters: NodeSet, learners: NodeSet) -> Self {
        let learners = learners.without(voters);
        let demoted = learners.intersection(self.voters);
        Self { voters, outgoing: self.voters, learners: learners.without(demoted), demoted }
    }

    /// The configuration that follows a joint one (§6, `C_new`).
    #[must_use]
    pub fn leave_joint(&self) -> Self {
        let learners = self.learners.union(self.demoted);
        Self { voters: self.voters, learners, ..Self::default() }
    }

    /// Each voter set with the size of its majority. The old voters come last.
    pub fn majorities(&self, rule: QuorumRule) -> impl Iterator<Item = (NodeSet, u64)> + use<> {
        let (first, second) = match rule {
            QuorumRule::Majorities | QuorumRule::Half => (self.voters, self.outgoing),
            QuorumRule::Union => (self.all_voters(), NodeSet::default()),
        };
        let sets = std::iter::once(first).chain((!second.is_empty()).then_some(second));
        sets.map(move |voters| (voters, rule.needed(voters.count())))
    }
}

impl QuorumRule {
    /// The number of voters that must agree, out of `voters`.
    pub const fn needed(self, voters: u64) -> u64 {
        match self {
            Self::Majorities | Self::Union => majority(voters),
            Self::Half if voters < 2 => 1,
            Self::Half => voters / 2,
        }
    }
}

impl Canonical for Configuration {
    fn canonical(&self, digest: &mut Digest) {
        for set in [self.voters, self.outgoing, self.learners, self.demoted] {
            set.canonical(digest);
        }
    }
}

impl Canonical for Change {
    fn canonical(&self, digest: &mut Digest) {
        let (kind, node) = match self {
            Self::Add(node) => (1, node),
            Self::AddLearner(node) => (2, node),
            Self::Promote(node) => (3, node),
            Self::Remove(node) => (4, node),
            Self::Replace { voters, learners } => {
                digest.word(5);
                voters.canonical(digest);
                learners.canonical(digest);
                return;
            }
        };
        digest.word(kind);
        node.canonical(digest);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MAJORITIES: QuorumRule = QuorumRule::Majorities;

    fn set(bits: u32) -> NodeSet {
        (0..32).filter(|bit| bits & 1 << bit != 0).map(NodeId).collect()
    }

    /// The configuration with these bit masks of voters and learners.
    fn with(voters: u32, learners: u32) -> Configuration {
        Configuration { voters: set(voters), learners: set(learners), ..Configuration::default() }
    }

    /// Every configuration of up to five new and five old voters, with every size of overlap. Each
    /// comes with the bit masks of its voter sets.
    fn small_configurations() -> Vec<(Configuration, Vec<u32>)> {
        let mut all = Vec::new();
        for voters in 1..=5_u32 {
            for outgoing in 0..=5_u32 {
                for shared in 0..=voters.min(outgoing) {
                    let new = (1 << voters) - 1;
                    let old = ((1 << outgoing) - 1) << (voters - shared);
                    let configuration = Configuration { outgoing: set(old), ..with(new, 0) };
                    let voter_sets = if old == 0 { vec![new] } else { vec![new, old] };
                    all.push((configuration, voter_sets));
                }
            }
        }
        all
    }

    #[test]
    fn quorum_value_beyond_inline_capacity() {
        for voters in [1, 8, 9, 10, 31] {
            let configuration = Configuration::from_voters((0..voters).map(NodeId));
            let value_of = |node: NodeId| u64::from(node.0 * 7 % 31);
            let mut sorted: Vec<u64> = (0..voters).map(|node| value_of(NodeId(node))).collect();
            sorted.sort_unstable();
            let median = sorted[(usize::from(voters) - 1) / 2];
            assert_eq!(configuration.quorum_value(MAJORITIES, &value_of), median, "{voters}");
        }
    }

    /// The definition of a win: in each half, more servers agree than do not.
    fn wins(voter_sets: &[u32], agree: u32) -> bool {
        voter_sets.iter().all(|half| (half & agree).count_ones() > (half & !agree).count_ones())
    }

    fn subsets(set: u32) -> impl Iterator<Item = u32> {
        let mut next = Some(set);
        std::iter::from_fn(move || {
            let part = next?;
            next = (part != 0).then(|| (part - 1) & set);
            Some(part)
        })
    }

    #[test]
    fn vote_result_matches_brute_force() {
        for (configuration, voter_sets) in small_configurations() {
            let members = voter_sets.iter().fold(0, |all, half| all | half);
            for granted in subsets(members) {
                for refused in subsets(members & !granted) {
                    let undecided = members & !granted & !refused;
                    let expected = if wins(&voter_sets, granted) {
                        VoteResult::Won
                    } else if subsets(undecided).any(|more| wins(&voter_sets, granted | more)) {
                        VoteResult::Pending
                    } else {
                        VoteResult::Lost
                    };
                    let result = configuration.vote_result(MAJORITIES, set(granted), set(refused));
                    assert_eq!(
                        result, expected,
                        "{voter_sets:?}: {granted:b} for, {refused:b} not"
                    );
                }
            }
        }
    }

    #[test]
    fn quorum_value_matches_brute_force() {
        for (configuration, voter_sets) in small_configurations() {
            let members = voter_sets.iter().fold(0_u32, |all, half| all | half);
            let count = members.count_ones();
            for number in 0..3_u64.pow(count) {
                let at = |node: NodeId| number / 3_u64.pow(u32::from(node.0)) % 3;
                let has = |value: u64| {
                    let nodes = (0..10_u8).filter(|node| members & 1 << node != 0);
                    nodes
                        .filter(|node| at(NodeId(*node)) >= value)
                        .fold(0, |set, node| set | 1 << node)
                };
                let expected = (0..3).rev().find(|value| wins(&voter_sets, has(*value)));
                let value = configuration.quorum_value(MAJORITIES, &at);
                assert_eq!(Some(value), expected, "{voter_sets:?}: {number}");
            }
        }
    }

    #[test]
    fn joint_quorums_intersect_both_sides() {
        for (joint, voter_sets) in small_configurations() {
            let members = voter_sets.iter().fold(0, |all, half| all | half);
            for quorum in subsets(members).filter(|part| joint.has_quorum(MAJORITIES, set(*part))) {
                for half in &voter_sets {
                    let is_disjoint = with(*half, 0).has_quorum(MAJORITIES, set(half & !quorum));
                    assert!(!is_disjoint, "{voter_sets:?}: {quorum:b}");
                }
            }
        }
    }

    #[test]
    fn learners_and_non_members_never_count() {
        let configuration = with(0b00111, 0b11000);
        for (granted, refused) in [(0b11001, 0), (0, 0b1111_1000)] {
            let result = configuration.vote_result(MAJORITIES, set(granted), set(refused));
            assert_eq!(result, VoteResult::Pending);
        }
        assert_eq!(configuration.quorum_value(MAJORITIES, &|node| u64::from(node.0)), 1);
        assert_eq!(with(0, 0).vote_result(MAJORITIES, set(1), set(0)), VoteResult::Lost);
    }

    #[test]
    fn buggy_rules_allow_disjoint_quorums() {
        let four = Configuration::from_voters(set(0b1111).iter());
        assert!(four.has_quorum(QuorumRule::Half, set(0b0011)));
        assert!(four.has_quorum(QuorumRule::Half, set(0b1100)));
        let three = Configuration::from_voters(set(0b111).iter());
        let voters = set(0b11111);
        let joint = three.apply(Change::Replace { voters, learners: set(0) }).unwrap();
        assert!(joint.has_quorum(QuorumRule::Union, set(0b11001)));
        assert!(!joint.has_quorum(MAJORITIES, set(0b11001)));
        assert!(three.has_quorum(MAJORITIES, set(0b00110)), "disjoint from 0, 3 and 4");
    }

    #[test]
    fn applies_or_rejects_changes() {
        let three = Configuration::from_voters(set(0b111).iter());
        let learner = with(0b111, 0b1000);
        let [s0, s1, s3, s4] = [0, 1, 3, 4].map(NodeId);
        for (before, change, after) in [
            (three, Change::Add(s3), Ok(with(0b1111, 0))),
            (three, Change::Add(s0), Err(ChangeError::Unchanged)),
            (three, Change::AddLearner(s3), Ok(learner)),
            (three, Change::AddLearner(s0), Err(ChangeError::Unchanged)),
            (learner, Change::AddLearner(s3), Err(ChangeError::Unchanged)),
            (learner, Change::Promote(s3), Ok(with(0b1111, 0))),
            (learner, Change::Promote(s0), Err(ChangeError::Unchanged)),
            (learner, Change::Promote(s4), Err(ChangeError::NotMember)),
            (learner, Change::Remove(s3), Ok(three)),
            (three, Change::Remove(s1), Ok(with(0b101, 0))),
            (three, Change::Remove(s4), Err(ChangeError::NotMember)),
            (with(1, 0b10), Change::Remove(s0), Err(ChangeError::NoVoters)),
        ] {
            assert_eq!(before.apply(change), after, "{change:?} of {before:?}");
        }
        let change = Change::Replace { voters: set(0b11010), learners: set(0b00100) };
        let joint = three.apply(change).unwrap();
        assert!(joint.is_joint() && joint.is_voter(NodeId(2)), "a demoted server still votes");
        assert_eq!(joint.apply(Change::Add(NodeId(9))), Err(ChangeError::Joint));
        assert_eq!(joint.leave_joint(), with(0b11010, 0b00100));
        let same = Change::Replace { voters: set(0b111), learners: set(0) };
        assert_eq!(three.apply(same), Err(ChangeError::Unchanged));
    }

    #[test]
    fn joint_vote_count_reports_side_further_from_quorum() {
        let three = Configuration::from_voters(set(0b111).iter());
        let change = Change::Replace { voters: set(0b1111_1000), learners: set(0) };
        let joint = three.apply(change).unwrap();
        for (nodes, expected) in [(0b111, (0, 3)), (0b1111_1000, (0, 2)), (0b11_1001, (1, 2))] {
            assert_eq!(joint.vote_count(MAJORITIES, set(nodes)), expected, "{nodes:b}");
        }
        assert_eq!(three.vote_count(MAJORITIES, set(0b1001)), (1, 2));
    }
}
