//! The quorum rule by which the picture judges each side of a partition.

use protocol::{NodeSet, majority};
use scene::{QuorumVerdict, SideQuorum};
use sim::World;

use super::diagnosis::is_running;
use super::roles::leaders;
use crate::Cluster;

/// The voters of a system, and how many of them form a quorum.
#[derive(Clone, Copy, Debug)]
pub struct Electorate {
    /// What the voters are called: `acceptors`.
    pub noun: &'static str,
    /// The voters.
    pub voters: NodeSet,
    /// The size of a quorum in each phase of the protocol. They differ only with flexible quorums.
    pub sizes: [u64; 2],
    /// The old voters of a joint configuration, of which a majority is needed too. Otherwise empty.
    pub old_voters: NodeSet,
}

impl Electorate {
    /// Voters with one size of quorum.
    pub fn new(noun: &'static str, (voters, size): (NodeSet, u64)) -> Self {
        Self { noun, voters, sizes: [size; 2], old_voters: NodeSet::default() }
    }

    /// The voters of a system that elects a leader. During a membership change the sides may
    /// disagree about them, so a side with a leader is judged by that leader's configuration.
    pub fn of_election(world: &World<Cluster>, side: NodeSet) -> Option<Self> {
        let system = world.config().system;
        world.config().election()?;
        let leaders = leaders(world).intersection(side);
        let statuses = leaders.iter().map(|node| system.status(world, node));
        let latest = statuses.filter(|it| !it.voters.is_empty()).max_by_key(|it| it.epoch);
        let (current, old_voters) = if let Some(leader) = latest {
            let size = leader.quorum.unwrap_or_else(|| majority(leader.voters.count()));
            ((leader.voters, size), leader.joint_voters)
        } else {
            let mut sets = system.effective_quorums(world).into_iter();
            (sets.next()?, sets.next().unwrap_or_default().0)
        };
        Some(Self { old_voters, ..Self::new("voters", current) })
    }

    /// Counts the running voters on one side. `None` if the side has no voter.
    pub fn count(&self, world: &World<Cluster>, side: NodeSet) -> Option<SideQuorum> {
        let all = self.voters.union(self.old_voters);
        let present = all.intersection(side);
        let running: NodeSet = present.iter().filter(|node| is_running(world, *node)).collect();
        let count = |voters: NodeSet| (voters.intersection(running).count(), voters.count());
        let voters = count(self.voters);
        let old_voters = (!self.old_voters.is_empty()).then(|| count(self.old_voters));
        let has_old = old_voters.is_none_or(|(have, all)| majority(all) <= have);
        let verdict = match self.sizes.map(|size| has_old && size <= voters.0) {
            [true, true] => QuorumVerdict::Quorum,
            [true, false] => QuorumVerdict::OnlyPhase(1),
            [false, true] => QuorumVerdict::OnlyPhase(2),
            [false, false] => QuorumVerdict::NoQuorum,
        };
        let has_others = world.config().roster.servers().any(|node| !all.contains(node));
        (!present.is_empty()).then_some(SideQuorum {
            voters,
            old_voters,
            noun: has_others.then_some(self.noun),
            has_stopped_voter: running != present,
            verdict,
        })
    }
}
